// Decides where the songs of two merged albums go. If both have other songs under the same numbers, as the halves of a
// book that are each numbered from 1 do, the discs of one follow those of the other.
import { groupBy } from '../../lib/collections/group-by.ts';
import type { LibrarySong } from '../../storage/library/album-artist-genre.ts';
import { partNameOf } from '../../storage/library/grouping/parts.ts';
import { fitSamePosition } from '../../storage/library/grouping/same-recording.ts';
import { mergedDiscOf } from '../../storage/library/manual-grouping.ts';
import { splitPart } from '../../storage/library/spoken/part-numbers.ts';
import { discOf } from '../../storage/library/track-order.ts';

/** An album's songs in the order of playing. */
type Songs = readonly LibrarySong[];
type Disc = readonly [LibrarySong, ...LibrarySong[]];

const NUMBERS = /\d+/g;
/** A longer number is a year or part of the name. */
const LAST_SMALL_NUMBER = /(?<!\d)(\d{1,3})\D*$/;

/** The number in the name of a song's album, as in "Part Two" or "Vol. 2", or 0. A merge replaces the name, so it
 *  records the number for any further merge. */
export function volumeOf({ albumTags: { name, edition } }: LibrarySong): number {
  return mergedDiscOf(edition)?.volume ?? (splitPart(name).part || Number(LAST_SMALL_NUMBER.exec(name)?.[1] ?? 0));
}

/** Its disc and track, or else the numbers in its file's name. Empty if it has neither. */
const numberOf = (song: LibrarySong): string =>
  song.place > 0 ? `${discOf(song)} ${song.shownTrack}` : partNameOf(song);

/** Two rips of one album have the same songs under most numbers, and become encodings of the same tracks instead. */
function doNumbersClash(one: Songs, other: Songs): boolean {
  const byNumber = groupBy(one, numberOf);
  byNumber.delete('');

  const shared = other.filter((song) => byNumber.has(numberOf(song)));
  const agreeing = shared.filter((song) => byNumber.get(numberOf(song))?.some((each) => fitSamePosition(each, song)));
  return 2 * agreeing.length < shared.length;
}

/** Compares titles that differ only in their numbers, such as "Chapter 4" and "Chapter 1". */
function compareTitles({ title: a }: LibrarySong, { title: b }: LibrarySong): number {
  const areAlike = a.replace(NUMBERS, '') === b.replace(NUMBERS, '');
  return areAlike ? a.localeCompare(b, 'en', { numeric: true }) : 0;
}

/** The first of these that tells two discs apart decides: the albums' names, their places in a series, and the
 *  titles. */
function isEarlier([a]: Disc, [b]: Disc): boolean {
  const compareBy = (rankOf: (song: LibrarySong) => number): number => rankOf(a) && rankOf(b) && rankOf(a) - rankOf(b);
  const seriesPartOf = ({ albumTags }: LibrarySong): number =>
    Number((albumTags.series ?? albumTags.impliedSeries)?.part) || 0;
  return (compareBy(volumeOf) || compareBy(seriesPartOf) || compareTitles(a, b)) < 0;
}

/** Each album keeps its own order, and `other` goes last unless something says that it is earlier. */
function discsInOrder(one: Songs, other: Songs): Disc[] {
  const waiting: Disc[] = [...groupBy(other, discOf).values()];
  const discs: Disc[] = [];
  for (const disc of groupBy(one, discOf).values()) {
    while (waiting[0] && isEarlier(waiting[0], disc)) discs.push(waiting.shift() as Disc);
    discs.push(disc);
  }
  return [...discs, ...waiting];
}

/** The disc of each song after a merge. Empty if the songs can stay where they are. */
export function discsAfterMerge(one: Songs, other: Songs): ReadonlyMap<LibrarySong, number> {
  if (!doNumbersClash(one, other)) return new Map();
  return new Map(discsInOrder(one, other).flatMap((disc, i) => disc.map((song) => [song, i + 1] as const)));
}
