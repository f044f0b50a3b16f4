// The main navigation on large screens.
import type { VNode } from 'preact';
import { useLocation } from 'preact-iso';
import { isGuest } from '../../api/session.ts';
import { computers } from '../../api/status.ts';
import { Icon, type IconName } from '../../components/icon.tsx';
import { party } from '../../state/player/party.ts';
import { common, frame as words, party as partyWords } from '../../locales/texts.ts';
import { AccountButton } from '../profiles/account-button.tsx';
import { SearchField } from './search-field.tsx';
import { Logo } from './logo.tsx';
import './sidebar.css';
import { SmallHouse } from './small-house.tsx';
import { SidebarPlaylists } from './sidebar-playlists.tsx';
import { lacksComputer } from '../../components/needs-computer.tsx';
import { BackButton } from './header.tsx';
import { currentIf, isAt, isInLibrary, libraryHref } from './places.ts';

const link = (href: string, icon: IconName, name: string, isHere: boolean): VNode => (
  <a href={href} aria-current={currentIf(isHere)}>
    <Icon name={icon} />
    {name}
  </a>
);

const countOn = (): string =>
  words.on(computers.value.filter(({ isOnline }) => isOnline).length, computers.value.length);

export function Sidebar(): VNode {
  const { path } = useLocation();
  return (
    <aside class="side wide">
      <div class="brand">
        <Logo />
        <span>spotify-peer</span>
        <BackButton />
        <AccountButton />
      </div>
      <SearchField />
      <nav class="side-nav" aria-label={words.pages}>
        {link('/', 'home', common.home, path === '/')}
        {link('/search', 'search', common.search, path === '/search')}
        {link(libraryHref(path), 'album', words.library, isInLibrary(path) && path !== '/liked')}
        {!isGuest.value && link('/liked', 'heart', common.likedPage, path === '/liked')}
        {party.value.queue !== null &&
          !lacksComputer() &&
          link('/party', 'spark', partyWords.title, isAt(path, '/party'))}
      </nav>
      <SidebarPlaylists path={path} />
      <a
        class="side-house"
        href="/house"
        hidden={lacksComputer()}
        aria-current={currentIf(isAt(path, '/house'))}
        aria-label={`${common.housePage}, ${countOn()}`}
      >
        <span>
          {common.housePage} <span class="soft">{countOn()}</span>
        </span>
        <SmallHouse />
      </a>
    </aside>
  );
}
