// The main navigation: a sidebar on large screens, and tabs on phones.
import { useEffect } from 'preact/hooks';
import { useLocation } from 'preact-iso';
import { isGuest } from '../../api/session.ts';
import { computers } from '../../api/status.ts';
import { IconButton } from '../../components/controls.tsx';
import { Icon, type IconName } from '../../components/icon.tsx';
import { party } from '../../state/player/party.ts';
import { common, frame as words, party as partyWords } from '../../locales/texts.ts';
import { AccountButton } from '../profiles/account-button.tsx';
import { SearchField } from './search-field.tsx';
import { Logo } from './logo.tsx';
import './sidebar.css';
import { SmallHouse } from './small-house.tsx';
import { goBack, withQuery } from '../../components/navigate.ts';
import { store, stored } from '../../api/stored.ts';
import { searched } from './search-query.ts';
import { SidebarPlaylists } from './sidebar-playlists.tsx';
import { lacksComputer } from '../../components/needs-computer.tsx';

type Place = readonly [path: string, icon: IconName, name: string];

const LIBRARY: readonly Place[] = [
  ['/albums', 'album', common.albumsPage],
  ['/artists', 'artist', common.artistsPage],
  ['/songs', 'song', common.songsPage],
  ['/genres', 'genre', common.genresPage],
  ['/stations', 'wave', common.stationsPage],
];
const HOME: Place = ['/', 'home', common.home];
const SEARCH: Place = ['/search', 'search', common.search];
const PLAYLISTS: Place = ['/playlists', 'list', common.playlistsPage];
const LIKED: Place = ['/liked', 'heart', common.likedPage];
const DOWNLOADS: Place = ['/downloads', 'download', common.downloadsPage];
const HISTORY: Place = ['/history', 'clock', common.historyPage];
const LIBRARY_PATHS = [...LIBRARY, PLAYLISTS, LIKED].map(([path]) => path);
const TAB_PATHS = new Set(['/', '/search', '/house', ...LIBRARY_PATHS]);
const LAST_LIBRARY_PAGE = 'library-page';

/** Guests can't like songs. */
const liked = (): readonly Place[] => (isGuest.value ? [] : [LIKED]);

const isAt = (path: string, place: string): boolean =>
  place === '/' ? path === '/' : path === place || path.startsWith(`${place}/`);
/** The party has its place here while it is on. */
const places = (): readonly Place[] => [
  HOME,
  SEARCH,
  ...LIBRARY,
  PLAYLISTS,
  ...liked(),
  HISTORY,
  DOWNLOADS,
  ...(isGuest.value ? [] : [['/alarms', 'alarm', common.alarmsPage] as const]),
  ...(party.value.queue === null ? [] : [['/party', 'spark', partyWords.title] as const]),
];
const mark = (isHere: boolean): { 'aria-current'?: 'page' } => (isHere ? { 'aria-current': 'page' } : {});

const countOn = (): string =>
  lacksComputer()
    ? words.outOfReach
    : words.on(computers.value.filter(({ isOnline }) => isOnline).length, computers.value.length);

const SettingsButton = () => (
  <a class="icon-button push" href="/settings" aria-label={common.settingsPage} title={common.settingsPage}>
    <Icon name="settings" />
  </a>
);

export function Sidebar() {
  const { path } = useLocation();
  return (
    <>
      <aside class="side wide">
        <div class="brand">
          <Logo />
          <span>spotify-peer</span>
          <SettingsButton />
          <AccountButton />
        </div>
        <SearchField />
        <nav class="side-nav" aria-label={words.library}>
          {places().map(([place, icon, name]) => (
            <a
              key={place}
              class={place === '/search' || place === '/playlists' ? 'rail-only' : ''}
              href={place}
              {...mark(isAt(path, place))}
            >
              <Icon name={icon} />
              {name}
            </a>
          ))}
        </nav>
        <SidebarPlaylists path={path} />
        <a
          class="side-house"
          href="/house"
          {...mark(isAt(path, '/house'))}
          aria-label={`${common.housePage}, ${countOn()}`}
        >
          <span>
            {common.housePage} <span class="soft">{countOn()}</span>
          </span>
          <SmallHouse />
        </a>
      </aside>
      <header class="top slim">
        {TAB_PATHS.has(path) ? <Logo /> : <IconButton icon="back" label={words.back} onClick={goBack} />}
        <SettingsButton />
        <a class="icon-button push" href="/downloads" aria-label={common.downloadsPage}>
          <Icon name="download" />
        </a>
        {!isGuest.value && (
          <a class="icon-button push" href="/alarms" aria-label={common.alarmsPage}>
            <Icon name="alarm" />
          </a>
        )}
        <AccountButton />
      </header>
    </>
  );
}

export function Tabs() {
  const { path } = useLocation();
  const isLibrary = LIBRARY_PATHS.some((place) => isAt(path, place));
  const isLibraryList = LIBRARY_PATHS.includes(path);
  useEffect(() => {
    if (isLibraryList) store(LAST_LIBRARY_PAGE, path);
  }, [path]);
  const libraryPage = isLibraryList ? path : (stored(LAST_LIBRARY_PAGE) ?? '/albums');
  return (
    <nav class="tabs night slim" aria-label={words.pages}>
      <a href="/" {...mark(path === '/')}>
        <Icon name="home" />
        {common.home}
      </a>
      <a href={withQuery('/search', { q: searched.value || undefined })} {...mark(isAt(path, '/search'))}>
        <Icon name="search" />
        {common.search}
      </a>
      <a href={libraryPage} {...mark(isLibrary)}>
        <Icon name="album" />
        {words.library}
      </a>
      <a href="/house" {...mark(isAt(path, '/house'))}>
        <SmallHouse />
        {words.house}
      </a>
    </nav>
  );
}

/** Links to the other library pages, on phones. */
export function LibraryTabs() {
  const { path } = useLocation();
  return (
    <nav class="shelves slim" aria-label={words.library}>
      {[PLAYLISTS, ...liked(), ...LIBRARY].map(([place, , name]) => (
        <a key={place} class="chip" href={place} {...mark(isAt(path, place))}>
          {name}
        </a>
      ))}
    </nav>
  );
}
