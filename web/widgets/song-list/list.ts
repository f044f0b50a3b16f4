// The description of a list of songs. Pages differ only in this; how a list looks and reacts is the same everywhere.
import type { ComponentChildren } from 'preact';
import type { SongJson } from '../../../lib/api/songs.ts';
import type { Pages } from '../../components/lists/pages.ts';

/** Items that are fetched as they are needed. */
export interface LongItems<T> extends Pick<Pages<T>, 'at' | 'total' | 'version' | 'want'> {
  between(first: number, last: number): Promise<readonly T[]>;
  /** Needed by lists whose items can be moved. */
  indexOf?(key: string): number;
}

export const longItemsOf = <T>(pages: Pages<T>): LongItems<T> => ({
  total: pages.total,
  version: pages.version,
  at: (index) => pages.at(index),
  want: (first, last) => pages.want(first, last),
  between: (first, last) => pages.slice(first, last - first + 1),
});

export interface Move<T> {
  readonly item: T;
  readonly from: number;
  readonly to: number;
}

export interface List<T> {
  readonly items: readonly T[] | LongItems<T>;
  readonly label: string;
  keyOf(item: T): string;
  /** Null if the library no longer has the song. */
  songOf(item: T): SongJson | null;
  onPlay(item: T, index: number): void;
  /** Called once a row's heart has liked or unliked its song. */
  readonly onLike?: () => void;
  /** Carries out the moves one after the other. Without it, the order is fixed. */
  readonly onMove?: ((moves: readonly Move<T>[]) => void) | undefined;
  readonly remove?:
    | { readonly label: string; readonly worksOffline?: boolean; act(items: readonly T[]): void }
    | undefined;
  /** Set if moving and removing need no computer. */
  readonly worksOffline?: boolean;
  /** Default: whether its song is the one that is playing. */
  isCurrent?(item: T): boolean;
  /** The known details of a song that the library no longer has. */
  missing?(item: T): { readonly title: string; readonly detail: ComponentChildren; readonly durationMs: number };
  /** The track number, for rows without a cover. */
  numberOf?(item: T): number;
  /** Default: the artists, in rows with a cover. */
  detail?(item: T): ComponentChildren;
  /** Further cells after the names. */
  columns?(item: T): ComponentChildren;
  /** Content in front of the duration. */
  more?(item: T): ComponentChildren;
  /** A heading above the row, in short lists. */
  heading?(item: T, index: number): ComponentChildren;
  /** The title to show, if a heading already says a part of it. */
  shortTitle?(item: T): string | undefined;
  classOf?(item: T): string;
  /** Words to highlight in the titles. */
  readonly marked?: string | undefined;
}

export interface Picked<T> {
  readonly item: T;
  readonly index: number;
}

export const isShort = <T>(items: List<T>['items']): items is readonly T[] => Array.isArray(items);

export const lengthOf = <T>({ items }: List<T>): number => (isShort(items) ? items.length : items.total.value);

export const itemAt = <T>({ items }: List<T>, index: number): T | undefined =>
  isShort(items) ? items[index] : items.at(index);

/** Undefined if the list can't tell, and -1 if the item is gone. */
export function indexOfKey<T>(list: List<T>, key: string): number | undefined {
  const { items } = list;
  return isShort(items) ? items.findIndex((item) => list.keyOf(item) === key) : items.indexOf?.(key);
}

export const songsOf = <T>(list: List<T>, picked: readonly Picked<T>[]): SongJson[] =>
  picked.flatMap(({ item }) => list.songOf(item) ?? []);

/** The moves that bring some items together in one gap, in their order.
 *  @param gap the number of items in front of it, before any is moved */
export function movesInto<T>(picked: readonly Picked<T>[], gap: number): Move<T>[] {
  const above = picked.filter(({ index }) => index < gap).reverse();
  const below = picked.filter(({ index }) => index >= gap);
  return [
    ...above.map(({ item, index }, i) => ({ item, from: index, to: gap - 1 - i })),
    ...below.map(({ item, index }, i) => ({ item, from: index, to: gap + i })),
  ].filter(({ from, to }) => from !== to);
}
