// Filters a list by typed words, without an index.
import { QUERY_WORDS_MAX } from '../limits.ts';
import { NOT_IN_NAMES } from './names.ts';
import { hasSpacing, spacingsOf } from './spacings.ts';
import { foldTyped } from './searched-names.ts';
import { bothSpellings, writtenOut } from './typed-letters.ts';

/** Scripts that put no spaces between words, so that a match may begin anywhere. */
const UNSPACED = /[\p{sc=Han}\p{scx=Hira}\p{sc=Hang}\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}\p{sc=Myanmar}]/u;
const SIGNS = /[^\p{L}\p{N}\p{M} ]+/gu;

/** Puts a space before each word. "AC/DC" is found by "dc" and by "acdc", and "!!!" by itself. */
function findable(text: string): string {
  const folded = ` ${bothSpellings(text).map(foldTyped).join(' ')}`;
  return /[^a-z0-9 ]/.test(folded) ? folded + folded.replace(SIGNS, ' ') + folded.replace(SIGNS, '') : folded;
}

function wordsIn(typed: string): string[] {
  const words = typed.split(NOT_IN_NAMES).filter((word) => word !== '' && word !== 'and');
  return words.length > 0 ? words : [typed];
}

const asBeginning = (word: string): string => (UNSPACED.test(word) ? word : ` ${word}`);

/** Caches each item's searchable text. It is shared by all matchers, so they must derive the same text from an item. */
const known = new WeakMap<object, string>();

/** Whether each word of a query begins a word of an item.
 *  @param options.respace whether to forgive a space more or less */
export function matcher<T extends object>(
  query: string,
  textOf: (item: T) => string,
  { respace = false } = {},
): (item: T) => boolean {
  const typed = foldTyped(query).trim();
  if (typed === '') return () => true;
  const words = wordsIn(typed);
  const spelled = wordsIn(foldTyped(writtenOut(query)).trim());
  const wanted = words.map((word, i) => [...new Set([word, spelled[i] ?? word])].map(asBeginning));
  const spacings = respace ? spacingsOf(words.slice(0, QUERY_WORDS_MAX)) : [];
  const spacingsByWord = wanted.map((_, i) => spacings.filter(({ first, last }) => first === i || last === i));

  return (item) => {
    const text = known.get(item) ?? findable(textOf(item));
    known.set(item, text);
    return wanted.every(
      (spellings, i) =>
        spellings.some((word) => text.includes(word)) || spacingsByWord[i]?.some((one) => hasSpacing(text, one)),
    );
  };
}
