// Shortens the titles of a file's chapters until they fit. Such titles often differ only at their end, as in
// "Book One, Part Two, Day 17", so the parts that they share go first.
import { groupBy } from '../../../lib/collections/group-by.ts';

/** Splits a title into pieces that give the title again when they are joined. */
type Split = (title: string) => string[];

const phrasesOf: Split = (title) => title.split(/(?<=[,:;.|/–—-] )/);
/** Chinese and Japanese have no spaces, so numbers and ideographs are words too. */
const wordsOf: Split = (title) => title.match(/(?:\p{N}+|\p{sc=Han}|[^\s\p{N}\p{sc=Han}]+)[\s\p{P}]*/gu) ?? [];

const ELLIPSIS = '…';
const ELLIPSIS_BYTES = Buffer.byteLength(ELLIPSIS);
/** Fewer bytes than this say nothing before an ellipsis. */
const HEAD_BYTES_MIN = 3;

function startOf(text: string, bytes: number): string {
  const { read } = new TextEncoder().encodeInto(text, new Uint8Array(Math.max(0, bytes)));
  return text.slice(0, read).trimEnd();
}

/** Drops the pieces that at least this many titles have. A title that has no others stays whole. */
function withoutShared(titles: readonly string[], split: Split, sharersMin: number): string[] {
  const pieces = titles.map(split);
  const sharers = new Map<string, number>();
  for (const own of pieces) for (const piece of new Set(own)) sharers.set(piece, (sharers.get(piece) ?? 0) + 1);

  return pieces.map((own) => {
    // A piece is only dropped once, so that "Book 1, Day 1, Thaw" keeps the number of its day.
    const shared = new Set(own.filter((piece) => (sharers.get(piece) ?? 0) >= sharersMin));
    const rest = own.filter((piece) => !shared.delete(piece)).join('');
    return rest.replace(/[\s,:;|/–—-]{1,4}$/, '') || own.join('');
  });
}

/** Cuts titles that begin alike in the middle, so that "Deuteronomy 12" becomes "Deuteron…12". */
function cutApart(alike: readonly string[], bytes: number): string[] {
  const differences = alike.length > 1 ? withoutShared(alike, wordsOf, alike.length) : [''];
  const textBytes = bytes - ELLIPSIS_BYTES;

  return alike.map((title, i) => {
    const tail = startOf(differences[i] ?? '', textBytes - HEAD_BYTES_MIN);
    const head = startOf(title, textBytes - Buffer.byteLength(tail));
    return textBytes < HEAD_BYTES_MIN ? '' : `${head}${ELLIPSIS}${tail}`;
  });
}

function cutTo(titles: readonly string[], bytes: number): string[] {
  const long = new Set(titles.filter((title) => Buffer.byteLength(title) > bytes));
  const cut = new Map<string, string>();
  for (const alike of groupBy(long, (title) => startOf(title, bytes - ELLIPSIS_BYTES)).values())
    for (const [i, short] of cutApart(alike, bytes).entries()) cut.set(alike[i] as string, short);
  return titles.map((title) => cut.get(title) ?? title);
}

/** @returns the titles in their order; empty ones if nothing else fits */
export function shortenTitles(
  whole: readonly string[],
  fits: (titles: readonly string[]) => boolean,
): readonly string[] {
  let titles = whole;
  // A majority is enough, because "Opening credits" shares nothing with the chapters after it.
  const majority = Math.floor(whole.length / 2) + 1;
  for (const split of [phrasesOf, wordsOf]) {
    if (fits(titles)) return titles;
    const shorter = withoutShared(titles, split, majority);
    if (new Set(shorter).size === new Set(titles).size) titles = shorter;
  }
  if (fits(titles)) return titles;

  // A binary search finds the greatest length that fits.
  let fitting = 0;
  let tooLong = Math.max(...titles.map((title) => Buffer.byteLength(title)));
  while (tooLong - fitting > 1) {
    const bytes = Math.floor((fitting + tooLong) / 2);
    if (fits(cutTo(titles, bytes))) fitting = bytes;
    else tooLong = bytes;
  }
  return cutTo(titles, fitting);
}
