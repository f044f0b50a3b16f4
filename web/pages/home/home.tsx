// The home page.
import { useRef } from 'preact/hooks';
import type { AlbumJson } from '../../../lib/api/library.ts';
import type { QueryOf } from '../../api/client.ts';
import { useAnswer } from '../../api/use-query.ts';
import { profile } from '../../api/session.ts';
import { status } from '../../api/status.ts';
import { AlbumTile } from '../../widgets/library/album-tile.tsx';
import { Favourites } from './favourites.tsx';
import { MixesShelf } from '../../widgets/recommendations/mixes-shelf.tsx';
import { useRowKeys } from '../../components/lists/row-keys.ts';
import { WaitingTile } from '../../components/lists/tile.tsx';
import { common, home as words } from '../../locales/texts.ts';
import { later } from '../../components/later.ts';
import { JoinBanner } from './join-banner.tsx';
import { isFirstRun } from '../../state/first-run.ts';
import { GoOn } from './go-on.tsx';
import './home.css';
import { othersListening, SoundingNow } from './sounding-now.tsx';
import { ErrorBoundary, lazy } from 'preact-iso';
import { tellTrouble } from '../../components/toast.tsx';
import { Shortcuts } from './shortcuts.tsx';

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
              <WaitingTile />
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

const AlbumRow = ({ query }: { readonly query: QueryOf<'GET /api/albums'> }) => (
  <AlbumShelf albums={useAnswer('GET /api/albums', { query: { ...query, limit: ALBUMS } }).value.value?.albums} />
);

/** New plays appear on the next visit, so that the page doesn't move while someone is using it. */
function RecentlyPlayed() {
  const query = { profile: profile.value, limit: ALBUMS };
  const albums = useAnswer('GET /api/history/recent', { query }, []).value.value?.albums ?? [];
  if (albums.length === 0) return null;
  return (
    <section>
      <div class="heading">
        <h2>{words.recent}</h2>
        <a href="/history">{words.history}</a>
      </div>
      <AlbumShelf albums={albums} />
    </section>
  );
}

const loadWelcome = later(() => import('./welcome.tsx'));
const Welcome = lazy(() => loadWelcome().then((module) => module.Welcome));

/** Time in which a page that opens may still move. */
const OPENING_MS = 1_500;

export function Home() {
  const openedAt = useRef(performance.now());
  /** Music that begins later must not push the page down under a finger, so it shows further below. */
  const soundsOnTop = useRef(false);
  if (othersListening.value.length > 0 && performance.now() - openedAt.current < OPENING_MS) soundsOnTop.current = true;
  if (status.value === undefined || status.value.catalog.indexingPercent != null) return null;
  if (isFirstRun.value)
    return (
      <ErrorBoundary onError={tellTrouble}>
        <Welcome />
      </ErrorBoundary>
    );
  return (
    <>
      <JoinBanner />
      <Shortcuts />
      <GoOn key={profile.value} />
      {soundsOnTop.current && <SoundingNow />}
      <RecentlyPlayed />
      <MixesShelf />
      <section>
        <div class="heading">
          <h2>{words.newAlbums}</h2>
          <a href="/albums?order=newest">{words.allNew}</a>
        </div>
        <AlbumRow query={{ order: 'newest' }} />
      </section>
      {!soundsOnTop.current && <SoundingNow />}
      <Favourites />
      <section>
        <div class="heading">
          <h2>{words.chance}</h2>
          <span class="soft small">{words.chanceMore}</span>
        </div>
        <AlbumRow query={{ order: 'random', seed: seedOfDay() }} />
      </section>
      <h1 class="unseen">{common.home}</h1>
    </>
  );
}
