// The newest songs, on the Home page of a library whose files have no album tags.
import { useQuery } from '../../api/use-query.ts';
import { home as words } from '../../locales/texts.ts';
import { SongList } from '../../widgets/song-list/song-list.tsx';

const SONGS = 12;

export function NewSongs() {
  const query = { order: 'added', descending: true, limit: SONGS } as const;
  const songs = useQuery('GET /api/songs', { query }).value.value?.songs ?? [];
  if (songs.length === 0) return null;
  return (
    <section>
      <div class="heading">
        <h2>{words.newAlbums}</h2>
        <a href="/songs?order=-added">{words.allNew}</a>
      </div>
      <SongList songs={songs} source={{ name: words.newAlbums, href: '/' }} columns="home-favourites" />
    </section>
  );
}
