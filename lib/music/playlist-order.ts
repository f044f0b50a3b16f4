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

export function sortedRows<Row extends Readonly<Record<Key, string | number>>>(
  rows: readonly Row[],
  sort: PlaylistSort,
  descending: boolean,
): readonly Row[] {
  const keys = KEYS[sort];
  const textOf = remembering((text: string) => sortText(text));
  const keyed = rows.map((row) => ({
    row,
    values: keys
      .map((key): string | number => row[key])
      .map((value) => (typeof value === 'string' ? textOf(value) : value)),
  }));
  keyed.sort((a, b) => {
    for (let i = 0; i < keys.length; i += 1) {
      const x = a.values[i] ?? 0;
      const y = b.values[i] ?? 0;
      const order = typeof x === 'string' ? compareSortTexts(x, y as string) : x - (y as number);
      if (order !== 0) return order * (descending && i === 0 ? -1 : 1);
    }
    return 0;
  });
  return keyed.map(({ row }) => row);
}
