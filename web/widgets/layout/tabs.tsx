// The phone's tabs. Each returns to the page that it was left on, and a second tap goes to its first page.
import type { ComponentChildren, VNode } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { useLocation } from 'preact-iso';
import { keepScrolling } from '../../components/keep-scrolling.ts';
import { Icon } from '../../components/icon.tsx';
import { lacksComputer } from '../../components/needs-computer.tsx';
import { withQuery } from '../../components/navigate.ts';
import { common, frame as words } from '../../locales/texts.ts';
import { currentAddress, relative } from '../../storage/address.ts';
import { currentIf, isInLibrary, isLibraryPage, libraryHref } from './places.ts';
import { searched } from './search-query.ts';
import { SmallHouse } from './small-house.tsx';

type Tab = 'home' | 'search' | 'library' | 'house';

interface Place {
  readonly address: string;
  readonly scrollY: number;
}

const OWN_PAGES: Readonly<Record<string, Tab>> = {
  '/': 'home',
  '/search': 'search',
  '/restore': 'house',
  '/recovery': 'house',
};

const leftAt = new Map<Tab, Place>();
let lastTab: Tab | undefined;

/** An album or any other page belongs to the tab from which it was opened. */
function tabOf(path: string): Tab {
  if (isLibraryPage(path)) return 'library';
  if (path.startsWith('/house')) return 'house';
  return OWN_PAGES[path] ?? history.state?.tab ?? lastTab ?? (isInLibrary(path) ? 'library' : 'home');
}

export function Tabs(): VNode {
  const { path, url } = useLocation();
  const current = tabOf(path);
  useLayoutEffect(() => {
    lastTab = current;
    history.replaceState({ ...history.state, tab: current }, '');
    const place = leftAt.get(current);
    leftAt.delete(current);
    return place?.address === url ? keepScrolling(() => scrollTo(0, place.scrollY)) : undefined;
  }, [url]);

  function switchTo(tab: Tab): void {
    if (tab === current) return scrollTo(0, 0);
    leftAt.set(current, { address: relative(currentAddress()), scrollY });
    lastTab = tab;
  }

  function link(tab: Tab, firstPage: string, icon: ComponentChildren, name: string): VNode {
    const { address = url } = leftAt.get(tab) ?? {};
    const href = tab === current || address === url ? firstPage : address;
    return (
      <a href={href} aria-current={currentIf(tab === current)} onClick={() => switchTo(tab)}>
        {icon}
        {name}
      </a>
    );
  }

  return (
    <nav class="tabs night slim" aria-label={words.pages}>
      {link('home', '/', <Icon name="home" />, common.home)}
      {link('search', withQuery('/search', { q: searched.value || undefined }), <Icon name="search" />, common.search)}
      {link('library', libraryHref(path), <Icon name="album" />, words.library)}
      {!lacksComputer() && link('house', '/house', <SmallHouse />, common.housePage)}
    </nav>
  );
}
