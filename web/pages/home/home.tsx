// The home page.
import { useRef } from 'preact/hooks';
import type { AlbumJson } from '../../../lib/api/library.ts';
import type { QueryOf } from '../../api/client.ts';
import { useQuery } from '../../api/use-query.ts';
import { isFromDownloads } from '../../api/offline.ts';
import { profile, session } from '../../api/session.ts';
import { status } from '../../api/status.ts';
import { AlbumTile } from '../../widgets/library/album-tile.tsx';
import { onlyBooks } from '../../state/library/book-progress.ts';
import { BooksOr } from '../../widgets/library/book-shelf.tsx';
import { Favourites } from './favourites.tsx';
import { MixesShelf } from '../../widgets/recommendations/mixes-shelf.tsx';
import { useRowKeys } from '../../components/lists/row-keys.ts';
import { SkeletonTile } from '../../components/lists/tile.tsx';
import { common, home as words } from '../../locales/texts.ts';
import { lazyModule } from '../../components/lazy-module.ts';
import { JoinBanner } from './join-banner.tsx';
import { notSuggested } from '../../state/library/marks.ts';
import { isFirstRun } from '../../state/first-run.ts';
import { ContinueListening } from './continue-listening.tsx';
import './home.css';
import { othersListening, ListeningNow } from './listening-now.tsx';
import { ErrorBoundary, lazy } from 'preact-iso';
import { showError } from '../../components/toast.tsx';
import { NewSongs } from './new-songs.tsx';
import { Shortcuts } from './shortcuts.tsx';
import type { RecentSourceJson } from '../../../lib/api/plays.ts';
import { SourceTile, withAlbums } from './recent-sources.tsx';

const ALBUMS = 6;
const DAY_MS = 24 * 60 * 60_000;

/** The same albums all day long, and others tomorrow. */
const seedOfDay = (): number => Math.floor(Date.now() / DAY_MS);

/** @param albums undefined while they are loading */
const AlbumShelf = ({ albums }: { readonly albums: readonly AlbumJson[] | undefined }) => {
  const list = useRef<HTMLUListElement>(null);
  useRowKeys(list, true);
  return (
    <ul class="home-albums" ref={list}>
      {albums === undefined
        ? Array.from({ length: ALBUMS }, (_, i) => (
            <li key={i}>
              <SkeletonTile />
            </li>
          ))
        : albums.map((album) => (
            <li key={album.id}>
              <AlbumTile album={album} />
            </li>
          ))}
    </ul>
  );
};

type Albums = readonly AlbumJson[] | undefined;

/** A shelf's albums, without those that the shelves above it show. Undefined until all of them have loaded. */
function useShelf(query: QueryOf<'GET /api/albums'>, above: Albums, hidden?: ReadonlySet<string>): Albums {
  const { value } = useQuery('GET /api/albums', { query: { ...query, books: 'without' } }).value;
  const wanted = value?.albums.filter(({ id }) => !hidden?.has(id));
  return above && wanted?.filter(({ id }) => !above.some((one) => one.id === id)).slice(0, ALBUMS);
}

function RecentlyPlayed({ sources }: { readonly sources: readonly RecentSourceJson[] }) {
  const list = useRef<HTMLUListElement>(null);
  useRowKeys(list, true);
  return (
    <section>
      <div class="heading">
        <h2>{isFromDownloads.value ? common.downloadsPage : words.recent}</h2>
        {isFromDownloads.value ? <a href="/downloads">{words.allNew}</a> : <a href="/history">{words.history}</a>}
      </div>
      <ul class="home-albums" ref={list}>
        {sources.map((source) => (
          <li key={source.href}>
            <SourceTile source={source} />
          </li>
        ))}
      </ul>
    </section>
  );
}

const loadWelcome = lazyModule(() => import('./welcome.tsx'));
const Welcome = lazy(() => loadWelcome().then((module) => module.Welcome));
const loadRestoreCard = lazyModule(() => import('../../widgets/restore/restore-card.tsx'));
const RestoreCard = lazy(() => loadRestoreCard().then((module) => module.HomeRestoreCard));
const loadUnreadable = lazyModule(() => import('../../widgets/setup/unreadable-folders.tsx'));
const UnreadableFolders = lazy(() => loadUnreadable().then((module) => module.UnreadableFoldersNotice));

/** For this long after the page opens, a section may still appear at the top and push the others down. */
const OPENING_MS = 1_500;

export function Home() {
  // New plays appear on the next visit, so that the page doesn't move while someone is using it.
  const history = useQuery('GET /api/history/recent', { query: { profile: profile.value, limit: ALBUMS } }, []).value;
  const recent = history.value;
  const played = recent ? withAlbums(recent).slice(0, ALBUMS) : [];
  const playedAlbums = (recent ?? history.error) && played.flatMap(({ album }) => album ?? []);

  const newest = useShelf({ order: 'newest', limit: 2 * ALBUMS }, playedAlbums);
  const random = useShelf(
    { order: 'random', seed: seedOfDay(), limit: (notSuggested.value.size > 0 ? 12 : 3) * ALBUMS },
    newest && playedAlbums?.concat(newest),
    notSuggested.value,
  );

  const openedAt = useRef(performance.now());
  /** Whether ListeningNow is near the top. If it appears later, it goes lower, so as not to move what is tapped. */
  const soundsOnTop = useRef(false);
  if (othersListening.value.length > 0 && performance.now() - openedAt.current < OPENING_MS) soundsOnTop.current = true;

  if (!isFromDownloads.value && (status.value === undefined || status.value.catalog.indexingPercent != null))
    return null;
  if (isFirstRun.value && !isFromDownloads.value)
    return (
      <ErrorBoundary onError={showError}>
        <Welcome />
      </ErrorBoundary>
    );

  return (
    <>
      <ErrorBoundary>{session.value?.machine && <RestoreCard />}</ErrorBoundary>
      <ErrorBoundary>
        {session.value?.machine && Boolean(status.value?.catalog.unreadableFolders) && <UnreadableFolders />}
      </ErrorBoundary>
      <JoinBanner />
      <Shortcuts recent={recent?.sources ?? []} />
      <ContinueListening key={profile.value} recent={played} />
      {soundsOnTop.current && <ListeningNow />}
      {played.length > 0 && <RecentlyPlayed sources={played} />}
      <MixesShelf />
      {newest?.length !== 0 && (
        <section>
          <div class="heading">
            <h2>{words.newAlbums}</h2>
            <a href="/albums?order=newest">{words.allNew}</a>
          </div>
          <AlbumShelf albums={newest} />
        </section>
      )}
      {newest?.length === 0 && onlyBooks(playedAlbums ?? []).length === playedAlbums?.length && (
        <BooksOr>
          <NewSongs />
        </BooksOr>
      )}
      {!soundsOnTop.current && <ListeningNow />}
      <Favourites />
      {random?.length !== 0 && (
        <section>
          <div class="heading">
            <h2>{words.chance}</h2>
            <span class="soft small">{words.chanceMore}</span>
          </div>
          <AlbumShelf albums={random} />
        </section>
      )}
      <h1 class="unseen">{common.home}</h1>
    </>
  );
}
