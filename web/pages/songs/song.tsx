// The page that a link to a song opens.
import type { VNode } from 'preact';
import { useRoute } from 'preact-iso';
import { useQuery } from '../../api/use-query.ts';
import { Cover } from '../../components/cover.tsx';
import { NotFound } from '../../components/empty-state.tsx';
import { headingClass, titleOf } from '../../components/names.ts';
import { common, songs as words } from '../../locales/texts.ts';
import '../../widgets/playlists/playlist.css';
import { AlbumLink } from '../../widgets/song-list/links.tsx';
import { SongList } from '../../widgets/song-list/song-list.tsx';

export function Song(): VNode | undefined {
  const { id = '' } = useRoute().params;
  const { value: song, error } = useQuery('GET /api/songs/:id', { params: { id } }, ['catalog', 'members']).value;
  if (!song)
    return (
      error && (
        <NotFound error={error} title={words.gone} text={words.goneMore} href="/songs" others={common.songsPage} />
      )
    );
  const name = titleOf(song);
  return (
    <>
      <section class="playlist-head">
        <Cover id={song.cover} name={song.album || name} pixels={800} />
        <div>
          <h1 class={headingClass(name)} dir="auto">
            {name}
          </h1>
          <p class="soft">
            <AlbumLink song={song} />
          </p>
        </div>
      </section>
      <SongList songs={[song]} source={{ name, href: `/songs/${id}` }} />
    </>
  );
}
