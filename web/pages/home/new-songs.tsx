// The newest songs, on the Home page of a library whose files have no album tags.
import { ErrorBoundary, lazy } from 'preact-iso';
import { useQuery } from '../../api/use-query.ts';
import { home as words } from '../../locales/texts.ts';
import { lazyModule } from '../../components/lazy-module.ts';

const loadList = lazyModule(() => import('../../widgets/song-list/song-list.tsx'));
const SongList = lazy(() => loadList().then((module) => module.SongList));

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
      <ErrorBoundary>
        <SongList songs={songs} source={{ name: words.newAlbums, href: '/' }} columns="home-favourites" />
      </ErrorBoundary>
    </section>
  );
}
