// The row above the page. It holds the library's chips and, on a phone, Back and the person's button.
import type { VNode } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { useLocation } from 'preact-iso';
import { IconButton } from '../../components/controls.tsx';
import { goBack } from '../../components/navigate.ts';
import { frame as words } from '../../locales/texts.ts';
import { AccountButton } from '../profiles/account-button.tsx';
import './header.css';
import { Logo } from './logo.tsx';
import { currentIf, isLibraryPage, LIBRARY_CHIPS, useDownloadedOnly, rememberLibraryPage } from './places.ts';
import { TitleBar } from './title-bar.tsx';

export const BackButton = (): VNode => <IconButton icon="back" label={words.back} onClick={goBack} />;

function LibraryChips({ path }: { readonly path: string }): VNode {
  const isDownloadedOnly = useDownloadedOnly();
  const row = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    rememberLibraryPage(path);
    const nav = row.current as HTMLElement;
    // The row has no size yet while Now playing, which hides it, is still on the screen.
    const observer = new ResizeObserver(() => {
      const chip = nav.querySelector<HTMLElement>('[aria-current]');
      if (chip) nav.scrollTo(chip.offsetLeft - (nav.clientWidth - chip.offsetWidth) / 2, 0);
    });
    observer.observe(nav);
    return () => observer.disconnect();
  }, [path]);
  return (
    <nav class="shelves" aria-label={words.library} ref={row}>
      {Object.entries(LIBRARY_CHIPS).map(([place, name]) => (
        <a
          key={place}
          class="chip"
          href={isDownloadedOnly && place !== '/stations' ? `${place}?downloaded=1` : place}
          aria-current={currentIf(path === place)}
        >
          {name}
        </a>
      ))}
    </nav>
  );
}

export function Header(): VNode {
  const { path } = useLocation();
  const hasChips = isLibraryPage(path);
  return (
    <>
      <TitleBar />
      <header class={`top ${hasChips ? '' : 'slim'}`}>
        <span class="slim">{path === '/' ? <Logo /> : <BackButton />}</span>
        {hasChips && <LibraryChips path={path} />}
        <span class="slim push">
          <AccountButton />
        </span>
      </header>
    </>
  );
}
