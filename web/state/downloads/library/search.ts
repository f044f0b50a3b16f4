// Finds downloads by words. Unlike a computer's search, it needs no index and tolerates no typos.
import type { SongJson } from '../../../../lib/api/songs.ts';
import { plainName } from '../../../../lib/music/names.ts';
import { matcher } from '../../../../lib/music/word-matcher.ts';

const textOfSong = ({ title, artist, album, albumArtist }: SongJson): string =>
  `${title} ${artist} ${album} ${albumArtist}`;

export const songMatcher = (query = ''): ((song: SongJson) => boolean) => matcher(query, textOfSong, { respace: true });

/** Ranks the matches: exact names, names that begin with the query, other matches, and last those that only match once
 *  a space is added or removed. */
function bestFirst<T extends object>(
  items: readonly T[],
  query: string,
  { nameOf, textOf }: Readonly<Record<'nameOf' | 'textOf', (item: T) => string>>,
): T[] {
  const plain = plainName(query);
  const isAsTyped = matcher(query, textOf);
  const ranks: [T[], T[], T[], T[]] = [[], [], [], []];
  for (const item of items.filter(matcher(query, textOf, { respace: true }))) {
    const name = plain && plainName(nameOf(item));
    ranks[name === plain ? 0 : name.startsWith(plain) ? 1 : isAsTyped(item) ? 2 : 3].push(item);
  }
  return ranks.flat();
}

export const foundSongs = (songs: readonly SongJson[], query: string): SongJson[] =>
  bestFirst(songs, query, { nameOf: ({ title }) => title, textOf: textOfSong });

export const named = <T extends { readonly name: string; readonly artist?: string }>(
  items: readonly T[],
  query = '',
): T[] =>
  bestFirst(items, query, { nameOf: ({ name }) => name, textOf: ({ name, artist = '' }) => `${name} ${artist}` });
