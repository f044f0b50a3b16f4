// Songs like one song, each with its reason.
import { useRoute } from 'preact-iso';
import type { SongJson } from '../../../lib/api/songs.ts';
import { useQuery } from '../../api/use-query.ts';
import { api, isNotFound } from '../../api/client.ts';
import { profile } from '../../api/session.ts';
import { PlayButton } from '../../widgets/library/play-button.tsx';
import { playNext } from '../../widgets/song-list/song-menu.ts';
import { Button } from '../../components/controls.tsx';
import { NotFound, EmptyState } from '../../components/empty-state.tsx';
import { showError } from '../../components/toast.tsx';
import { artistOf, titleOf, headingClass } from '../../components/names.ts';
import { current } from '../../state/player/now.ts';
import { playSongs } from '../../state/player/player.ts';
import { near as words } from '../../locales/later-texts.ts';
import { common, radio } from '../../locales/texts.ts';
import { WhyThis } from '../../widgets/recommendations/why.tsx';
import { SongList } from '../../widgets/song-list/song-list.tsx';
import { startSongRadio } from '../../state/player/radio.ts';

const SONGS = 30;
/** Songs of a path, both ends included. */
const STEPS = 7;

/** Plays songs next that lead from the current one to another, each a little closer to it. */
async function leadTo(song: SongJson): Promise<void> {
  const from = current.peek();
  if (from === undefined) return;
  const path = await api('GET /api/songs/:id/path', {
    params: { id: from.id },
    query: { to: song.id, limit: STEPS, profile: profile.peek() },
  });
  playNext(path.slice(1).map((step) => step.song));
}

const Waiting = () => (
  <section aria-busy="true">
    <p class="soft">{words.like}</p>
    <h1 class="huge">
      <span class="waiting">Name of it</span>
    </h1>
    <p class="actions" />
  </section>
);

export function Similar() {
  const { id = '' } = useRoute().params;
  const { value: song, error } = useQuery('GET /api/songs/:id', { params: { id } }, []).value;
  const found = useQuery(
    'GET /api/songs/:id/similar',
    { params: { id }, query: { limit: SONGS, profile: profile.value } },
    [],
  ).value.value;
  if (error !== undefined && (song === undefined || isNotFound(error)))
    return <NotFound error={error} title={words.gone} text={words.goneMore} href="/songs" others={common.songsPage} />;
  if (song === undefined) return <Waiting />;
  const source = { name: words.likeOf(titleOf(song)), href: `/like/${id}` };
  const songs = found?.map((one) => one.song) ?? [];
  return (
    <>
      <section>
        <p class="soft">{words.like}</p>
        <h1 class={`huge ${headingClass(titleOf(song))}`} dir="auto">
          {titleOf(song)}
        </h1>
        <div class="line wrap actions">
          <PlayButton
            source={source}
            disabled={songs.length === 0}
            play={() => playSongs(songs, { source, isShuffled: false })}
          />
          <Button icon="radio" onClick={() => startSongRadio(song)}>
            {radio.fromIt}
          </Button>
          {current.value !== undefined && !current.value.isStation && current.value.id !== id && (
            <Button icon="next" onClick={() => void leadTo(song).catch(showError)}>
              {words.lead}
            </Button>
          )}
          <span class="soft" dir="auto">
            {artistOf(song)}
          </span>
        </div>
      </section>
      {found?.length === 0 ? (
        <EmptyState title={words.none} text={words.noneMore} />
      ) : (
        <div class="because">
          <SongList
            songs={(found ?? []).map(({ song, reason }) => ({ ...song, reason }))}
            source={source}
            hasHeadings
            more={(one) => <WhyThis reason={one.reason} song={one} />}
          />
        </div>
      )}
    </>
  );
}
