// The orders in which a playlist can be shown.
import type { PlaylistSort } from '../api/playlists.ts';
import { remembering } from '../collections/remembering.ts';
import { compareSortTexts } from './collation.ts';
import { sortText } from './names.ts';

type Key = 'title' | 'artist' | 'album' | 'disc' | 'track' | 'addedAt' | 'durationMs';

/** Only the first key can be reversed, so that an album's tracks stay in order. Ties keep the playlist's order. */
const KEYS: Readonly<Record<PlaylistSort, readonly Key[]>> = {
  title: ['title', 'artist'],
  artist: ['artist', 'album', 'disc', 'track'],
  album: ['album', 'disc', 'track'],
  added: ['addedAt'],
  duration: ['durationMs'],
};

type Sortable = Readonly<Record<Key, string | number>>;
export type SortValues = readonly (string | number)[];

/** An order in two parts, so that each row's texts are prepared only once. */
export function playlistOrder(
  sort: PlaylistSort,
  descending: boolean,
): readonly [valuesOf: (row: Sortable) => SortValues, compare: (a: SortValues, b: SortValues) => number] {
  const keys = KEYS[sort];
  const textOf = remembering((text: string) => sortText(text));
  return [
    (row) => keys.map((key) => row[key]).map((value) => (typeof value === 'string' ? textOf(value) : value)),
    (a, b) => {
      for (let i = 0; i < keys.length; i += 1) {
        const x = a[i] ?? 0;
        const y = b[i] ?? 0;
        const order = typeof x === 'string' ? compareSortTexts(x, y as string) : x - (y as number);
        if (order !== 0) return order * (descending && i === 0 ? -1 : 1);
      }
      return 0;
    },
  ];
}

export function sortedRows<Row extends Sortable>(
  rows: readonly Row[],
  sort: PlaylistSort,
  descending: boolean,
): readonly Row[] {
  const [valuesOf, compare] = playlistOrder(sort, descending);
  const keyed = rows.map((row) => ({ row, values: valuesOf(row) }));
  return keyed.sort((a, b) => compare(a.values, b.values)).map(({ row }) => row);
}
