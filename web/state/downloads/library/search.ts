// Finds downloads by words. Unlike a computer's search, it needs no index and tolerates no typos.
import type { SongJson } from '../../../../lib/api/songs.ts';
import { plainName } from '../../../../lib/music/names.ts';
import { matcher } from '../../../../lib/music/word-matcher.ts';

export const songMatcher = (query = ''): ((song: SongJson) => boolean) =>
  matcher(query, ({ title, artist, album, albumArtist }) => `${title} ${artist} ${album} ${albumArtist}`);

/** Exact matches come first, then those whose names begin with the query. */
export function bestFirst<T>(items: readonly T[], query: string, nameOf: (item: T) => string): T[] {
  const plain = plainName(query);
  const ranks: [T[], T[], T[]] = [[], [], []];
  for (const item of items) {
    const name = plain && plainName(nameOf(item));
    ranks[name === plain ? 0 : name.startsWith(plain) ? 1 : 2].push(item);
  }
  return ranks.flat();
}

export const named = <T extends { readonly name: string; readonly artist?: string }>(
  items: readonly T[],
  query = '',
): T[] =>
  bestFirst(items.filter(matcher(query, ({ name, artist = '' }) => `${name} ${artist}`)), query, ({ name }) => name);
