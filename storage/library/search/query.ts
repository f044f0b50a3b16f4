// What a person asked for, as terms that all have to match, and for each word of the catalog how well it matches each term.
import { QUERY_CHARACTERS_MAX, QUERY_WORDS_MAX } from '../../../lib/limits.ts';
import type { Vocabulary } from './vocabulary.ts';
import { isAnd, JOINING_PREFIX, wordsOf } from './words.ts';

/** How a word of the catalog matches a term; the greater the better. */
export const NONE = 0;
export const TWO_TYPOS = 1;
export const ONE_TYPO = 2;
export const PREFIX = 3;
export const EXACT = 4;

/** One word of the query, with its other spellings: `ac/dc` is (ac or acdc) and (dc or acdc), `rock and` is rock and (and or &). */
export type Term = readonly [word: string, ...joined: string[]];

/** A term for each word of a query. */
export function termsInOrder(query: string): Term[] {
  const { words, joined } = wordsOf(query.slice(0, QUERY_CHARACTERS_MAX));
  return words.slice(0, QUERY_WORDS_MAX).map((word, i) => {
    const spellings = joined.filter(({ first, count }) => i >= first && i < first + count).map((spelling) => spelling.word);
    if (i > 0 && isAnd(word)) spellings.push(JOINING_PREFIX);
    return [word, ...spellings];
  });
}

/** A word said twice asks for no more than once. */
export const distinct = (terms: readonly Term[]): Term[] => [...new Map(terms.map((term) => [term.join(' '), term])).values()];

/** The different terms of a query. */
export const termsOf = (query: string): Term[] => distinct(termsInOrder(query));

/** A term looked up in the vocabulary. */
export interface Match {
  /** By the number of a word: NONE to EXACT. */
  readonly qualities: Uint8Array;
  /** The words that match at all. */
  readonly words: readonly number[];
}

/** @param options.typos also words with typing errors, but never in place of a better match
 *  @param options.isWhole only the very word, which the vocabulary has, and none that begins with it
 *  @param options.qualities zeros for all words */
export function matchTerm(
  term: Term,
  vocabulary: Vocabulary,
  { typos, isWhole, qualities }: { readonly typos: boolean; readonly isWhole: boolean; readonly qualities: Uint8Array },
): Match {
  const words: number[] = [];
  const note = (word: number, quality: number): void => {
    const known = qualities[word] as number;
    if (known === NONE) words.push(word);
    if (quality > known) qualities[word] = quality;
  };
  if (isWhole) note(vocabulary.find(term[0]), EXACT);
  else for (const spelling of term) vocabulary.withPrefix(spelling, (word, exact) => note(word, exact ? EXACT : PREFIX));
  if (typos) vocabulary.near(term[0], (word, errors) => note(word, errors === 1 ? ONE_TYPO : TWO_TYPOS));
  return { qualities, words };
}
