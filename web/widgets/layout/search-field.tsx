// The field that searches everything, as somebody types.
import type { VNode } from 'preact';
import { useLocation } from 'preact-iso';
import { api } from '../../api/client.ts';
import { common } from '../../locales/texts.ts';
import { Icon } from '../../components/icon.tsx';
import { goBack, navigate } from '../../components/navigate.ts';
import { currentAddress } from '../../storage/address.ts';
import { isFirstWanted, readAddress, searched, searchFor } from './search-query.ts';

let isWarm = false;

/** Has the machine make its lists of names before the first key is pressed. With 100,000 songs they take it half a
 *  second. */
function warmUp(): void {
  if (isWarm) return;
  isWarm = true;
  api('GET /api/search', { query: { q: 'a', limit: 1, groups: true } }).catch(() => (isWarm = false));
}

/** On a wide screen, the field is also the way to the genres. */
function openSearch(): void {
  if (currentAddress().pathname === '/search') return;
  navigate('/search');
  readAddress();
}

const press = (event: KeyboardEvent): void => {
  if (event.key === 'Escape') {
    searchFor('');
    (event.currentTarget as HTMLElement).blur();
    goBack();
  } else if (event.key === 'ArrowDown') {
    event.preventDefault();
    document.querySelector<HTMLElement>('.search-results :is(a, button, .song)')?.focus();
  } else if (event.key === 'Enter') {
    event.preventDefault();
    isFirstWanted.value = true;
  }
};

export function SearchField({ class: more = '' }: { readonly class?: string }): VNode {
  // The words belong to the results, so the field is empty on other pages.
  const words = useLocation().path === '/search' ? searched.value : '';
  return (
    <label class={`field ${more}`}>
      <Icon name="search" />
      <input
        type="search"
        placeholder={common.search}
        aria-label={common.searchLibrary}
        value={words}
        autocomplete="off"
        spellcheck={false}
        onInput={({ currentTarget }) => searchFor(currentTarget.value)}
        onFocus={warmUp}
        onClick={openSearch}
        onKeyDown={press}
      />
      <kbd>{words === '' ? '/' : 'Esc'}</kbd>
    </label>
  );
}
