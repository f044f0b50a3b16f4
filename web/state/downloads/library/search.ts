// Finds downloads by words. Unlike a computer's search, it needs no index and tolerates no typos.
import type { SongJson } from '../../../../lib/api/songs.ts';
import { fold } from '../../../../lib/music/fold.ts';
import { NOT_IN_NAMES, plainName } from '../../../../lib/music/names.ts';

/** Scripts that put no spaces between words, so that a match may begin anywhere. */
const UNSPACED = /[\p{sc=Han}\p{scx=Hira}\p{sc=Hang}\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}\p{sc=Myanmar}]/u;
const SIGNS = /[^\p{L}\p{N}\p{M} ]+/gu;

/** Puts a space before each word. "AC/DC" is found by "dc" and by "acdc", and "!!!" by itself. */
function findable(text: string): string {
  const folded = ` ${fold(text)}`;
  return /[^a-z0-9 ]/.test(folded) ? folded + folded.replace(SIGNS, ' ') + folded.replace(SIGNS, '') : folded;
}

const known = new WeakMap<object, string>();

/** Whether each word of a query begins a word of an item. */
function matcher<T extends object>(query: string, textOf: (item: T) => string): (item: T) => boolean {
  const typed = fold(query).trim();
  if (typed === '') return () => true;
  const words = typed.split(NOT_IN_NAMES).filter((word) => word !== '' && word !== 'and');
  const wanted = (words.length > 0 ? words : [typed]).map((word) => (UNSPACED.test(word) ? word : ` ${word}`));
  return (item) => {
    const text = known.get(item) ?? findable(textOf(item));
    known.set(item, text);
    return wanted.every((word) => text.includes(word));
  };
}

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
