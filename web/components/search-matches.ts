// Words that somebody types, found in names. Capitals and accents do not count.
import { bothSpellings, inEitherSpelling, unifyArabic, writtenOut } from '../../lib/music/typed-letters.ts';

export const plain = (text: string): string => unifyArabic(text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase());

type Spelling = (text: string) => string;
const plainWrittenOut: Spelling = (text) => plain(writtenOut(text));
const SPELLINGS = [plain, plainWrittenOut];

/** Each word of a text with the signs behind it, and the signs before the first one. */
const WORDS = /^[^\p{L}\p{N}]+|[\p{L}\p{N}][\p{L}\p{N}\p{M}]*[^\p{L}\p{N}]*/gu;

interface Part {
  readonly text: string;
  readonly isFound: boolean;
}

/** Splits a text into beginnings of its words that were searched, and the rest. */
export function partsOf(text: string, searched: string): readonly Part[] {
  const wanted = plain(bothSpellings(searched).join(' '))
    .split(/\s+/)
    .filter(Boolean)
    .sort((a, b) => b.length - a.length);
  return (text.match(WORDS) ?? []).flatMap((word) => {
    const begins = (one: string, spell: Spelling): boolean => spell(word).startsWith(one);
    const found = wanted.find((one) => SPELLINGS.some((spell) => begins(one, spell)));
    if (found === undefined) return [{ text: word, isFound: false }];
    const spell = begins(found, plain) ? plain : plainWrittenOut;
    // An accent may be a sign of its own, which stays with its letter.
    let end = 0;
    while (end < word.length && (spell(word.slice(0, end)).length < found.length || /^\p{M}/u.test(word.slice(end))))
      end += 1;
    return [
      { text: word.slice(0, end), isFound: true },
      { text: word.slice(end), isFound: false },
    ];
  });
}

/** Whether a text contains every word of a filter. */
export const containsWords = inEitherSpelling((text, filter) => {
  const within = plain(text);
  return plain(filter)
    .split(/\s+/)
    .every((word) => within.includes(word));
});

/** Whether each searched word begins a word of a name. */
export const beginsWords = inEitherSpelling((name, searched) => {
  const split = (text: string): string[] => plain(text).match(/[\p{L}\p{N}]+/gu) ?? [];
  const words = split(name);
  const wanted = split(searched);
  return wanted.length > 0 && wanted.every((one) => words.some((word) => word.startsWith(one)));
});
