// Finds downloads by words. Unlike a computer's search, it needs no index and tolerates no typos.
import type { AlbumJson } from '../../../../lib/api/library.ts';
import type { SongJson } from '../../../../lib/api/songs.ts';
import { ownDiscTitle } from '../../../../lib/music/disc-title.ts';
import { nameRanker, typedName } from '../../../../lib/music/searched-names.ts';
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
  const isEmpty = typedName(query) === '';
  const rankOf = nameRanker(query);
  const isAsTyped = matcher(query, textOf);
  const ranks: [T[], T[], T[], T[]] = [[], [], [], []];
  for (const item of items.filter(matcher(query, textOf, { respace: true }))) {
    const rank = isEmpty ? 0 : rankOf({ name: nameOf(item) });
    ranks[rank < 2 || isAsTyped(item) ? rank : 3].push(item);
  }
  return ranks.flat();
}

export const foundSongs = (songs: readonly SongJson[], query: string): SongJson[] =>
  bestFirst(songs, query, { nameOf: ({ title }) => title, textOf: textOfSong });

type Named = Pick<AlbumJson, 'name'> & Partial<Pick<AlbumJson, 'artist' | 'discTitles' | 'narrators' | 'series'>>;

const textOfNamed = ({ name, artist, series, narrators = [], discTitles = [] }: Named): string =>
  [name, artist, series?.name, ...narrators, ...discTitles.map(({ title }) => ownDiscTitle(title))].join(' ');

export const named = <T extends Named>(items: readonly T[], query = ''): T[] =>
  bestFirst(items, query, { nameOf: ({ name }) => name, textOf: textOfNamed });
