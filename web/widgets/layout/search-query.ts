// The search query, shared by the sidebar's field and the search page's.
import { signal } from '@preact/signals';
import { navigate } from '../../components/navigate.ts';
import { currentAddress, replaceAddress } from '../../storage/address.ts';

/** Whether to play what is found first, as soon as it is there. */
export const isFirstWanted = signal(false);

const inAddress = (): string =>
  currentAddress().pathname === '/search' ? (currentAddress().searchParams.get('q') ?? '') : '';

export const searched = signal(inAddress());

export type SearchKind = 'all' | 'songs' | 'albums' | 'artists' | 'playlists';
export const searchKind = signal<SearchKind>('all');

/** Follows what is typed. The address keeps the words, for a link and for the way back. */
export function searchFor(words: string): void {
  // A new search starts with every kind of result.
  if (inAddress() === '') searchKind.value = 'all';
  searched.value = words;
  isFirstWanted.value = false;
  const address = `/search?${new URLSearchParams({ q: words })}`;
  if (currentAddress().pathname === '/search') replaceAddress(address);
  else if (words !== '') navigate(address);
}

/** Takes the words of a link, or of the page before. */
export function readAddress(): void {
  if (inAddress() !== searched.peek()) isFirstWanted.value = false;
  searched.value = inAddress();
}

addEventListener('popstate', readAddress);
