// The dates of a podcast's episodes, and the order that they give. Hosts name files by ids or titles, and track numbers
// start again with a season, so a full date counts for more than any other number.
import { compareSortTexts } from '../../../lib/music/collation.ts';
import type { Row } from '../table/row.ts';

const DAY = /^(19|20)\d\d-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])$/;
const DAY_WITHOUT_SEPARATORS = /^(\d{4})(\d\d)(\d\d)$/;

/** An episode's day as YYYY-MM-DD: the one in its tags, or else in its file name, as in "2026-03-14 Salt.mp3" or
 *  "20260314 Salt.mp3". Books and music have none. */
export function episodeDateOf(song: Row | undefined): string | undefined {
  if (!song?.is('episode')) return undefined;

  const { releaseDate = '', originalReleaseDate = '' } = song.albumTags;
  const numbers = song.nameNumbers.map((number) => String(number).padStart(2, '0'));
  const separated = numbers.map((_, i) => numbers.slice(i, i + 3).join('-'));
  const packed = numbers.map((number) => number.replace(DAY_WITHOUT_SEPARATORS, '$1-$2-$3'));
  return [releaseDate, originalReleaseDate, ...separated, ...packed].find((date) => DAY.test(date));
}

/** Sorts the episodes that have dates among themselves. Everything else keeps its place in the list.
 *  @param songs in the order of their numbers, which also decides between episodes of one day */
export function inDateOrder<T extends Row>(songs: readonly T[]): T[] {
  const dated = songs.flatMap((song, index) => {
    const date = episodeDateOf(song);
    return date === undefined ? [] : [{ song, index, date }];
  });
  const places = dated.map(({ index }) => index);
  dated.sort((a, b) => compareSortTexts(a.date, b.date));

  const ordered = [...songs];
  for (const [i, { song }] of dated.entries()) ordered[places[i] as number] = song;
  return ordered;
}
