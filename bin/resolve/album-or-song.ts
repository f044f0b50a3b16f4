// Tells whether words mean an album or a song. A search for songs also matches their album's name, which suits `play`,
// but would let a command that changes songs pick one of the album at random.
import type { AlbumJson } from '../../lib/api/library.ts';
import type { SongJson } from '../../lib/api/songs.ts';
import { NOT_IN_NAMES } from '../../lib/music/names.ts';
import { foldTyped, isTypedName } from '../../lib/music/searched-names.ts';
import { inEitherSpelling } from '../../lib/music/typed-letters.ts';
import type { Client } from '../client.ts';
import { isIdOf, search } from './albums.ts';
import { bestSong, songById } from './songs.ts';

/** The number of search results in which a name is looked for. */
const CANDIDATES = 100;
/** Part of a name may match many albums, so only the best are offered. */
const PARTIAL_MATCHES_MAX = 5;

export interface Meaning {
  /** False if the words only describe `albums`. */
  readonly isSong: boolean;
  /** The albums that the words may mean. If they name a song, these are the albums with the same name. */
  readonly albums: readonly AlbumJson[];
}

/** An ID or a whole title wins, then an album's whole name, then part of a title, then part of an album's name. */
export async function albumOrSong(client: Client, words: readonly string[]): Promise<Meaning> {
  const typed = words.join(' ');
  const [first = ''] = words;
  if (typed.trim() === '' || isIdOf('albums', first) || (await songById(client, first)))
    return { isSong: true, albums: [] };

  const { items: found } = await search(client, 'albums', { q: typed }, CANDIDATES);
  if (found.length === 0) return { isSong: true, albums: [] };

  const named = found.filter((album) => isWholeName(album, typed));
  const { best, isExact } = bestSong((await client.search(typed, CANDIDATES)).songs, typed);
  if (isExact || named.length > 0) return { isSong: isExact, albums: named };
  if (best && isPartOfTitle(best, typed)) return { isSong: true, albums: [] };
  return { isSong: false, albums: found.slice(0, PARTIAL_MATCHES_MAX) };
}

const isWholeName = ({ name, artist }: AlbumJson, typed: string): boolean =>
  [name, `${artist} ${name}`, `${name} ${artist}`].some((one) => isTypedName(one, typed));

const wordsOf = (text: string): string[] => foldTyped(text).split(NOT_IN_NAMES).filter(Boolean);
const isIn = inEitherSpelling((text, word) => wordsOf(text).some((one) => one.startsWith(foldTyped(word))));

/** Whether the words come from the song's title, apart from any that name its artist. */
function isPartOfTitle({ title, artist }: SongJson, typed: string): boolean {
  const rest = typed.split(NOT_IN_NAMES).filter((word) => word !== '' && !isIn(artist, word));
  return rest.length > 0 && rest.every((word) => isIn(title, word));
}
