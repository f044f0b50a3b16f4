// The current person's listening history: the songs they played last, and their most played music.
import { useLocation } from 'preact-iso';
import type { RecentJson } from '../../../lib/api/plays.ts';
import { profile } from '../../api/session.ts';
import { useQuery } from '../../api/use-query.ts';
import { EmptyState, LoadError } from '../../components/empty-state.tsx';
import { history as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { day, timeOrDate } from '../../locales/format.ts';
import { ArtistLinks } from '../../widgets/song-list/links.tsx';
import { SongList } from '../../widgets/song-list/song-list.tsx';
import './history.css';
import { MostPlayed } from './most-played.tsx';

const RECENT_SONGS = 100;

const Recent = ({ songs }: Pick<RecentJson, 'songs'>) => (
  <section>
    <h2 class="unseen">{words.recent}</h2>
    <SongList
      songs={songs.map(({ song, playedAtMs }) => ({ ...song, playedAtMs }))}
      source={{ name: words.recent, href: '/history' }}
      detail={(song) => (
        <>
          <span class="history-note number">{timeOrDate(song.playedAtMs)}</span> · <ArtistLinks song={song} />
        </>
      )}
      heading={({ playedAtMs }, i) => {
        const later = songs[i - 1];
        return later && day(later.playedAtMs) === day(playedAtMs) ? undefined : day(playedAtMs);
      }}
    />
    {songs.length === RECENT_SONGS && <p class="history-end soft small">{words.latest(RECENT_SONGS)}</p>}
  </section>
);

function Content({ isTop }: { readonly isTop: boolean }) {
  // The top lists only need the times of the first and last play.
  const query = { profile: profile.value, limit: isTop ? 1 : RECENT_SONGS, everyPlay: true };
  const { value, error } = useQuery('GET /api/history/recent', { query }, ['catalog', 'ownPlays']).value;
  if (value === undefined) return error === undefined ? <div aria-busy="true" /> : <LoadError error={error} />;
  if (value.firstPlayedAtMs === null) return <EmptyState title={words.none} text={words.noneMore} />;
  if (!isTop) return <Recent songs={value.songs} />;
  return <MostPlayed since={value.firstPlayedAtMs} latest={value.songs[0]?.playedAtMs ?? 0} />;
}

export function History() {
  const isTop = useLocation().path === '/history/top';
  return (
    <div class="history">
      <h1>{common.historyPage}</h1>
      <nav class="line wrap" aria-label={common.historyPage}>
        <a class="chip" href="/history" aria-current={isTop ? undefined : 'page'}>
          {words.recent}
        </a>
        <a class="chip" href="/history/top" aria-current={isTop ? 'page' : undefined}>
          {words.top}
        </a>
      </nav>
      <Content isTop={isTop} />
    </div>
  );
}
