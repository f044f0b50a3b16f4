// The order of an album's songs, for every list. Track numbers decide where they can. Books and podcasts often have
// none, or the same one on every file, and then the numbers in the file names decide. The dates of a podcast's
// episodes, and the parts that a book's album tags name, come before all of these.
import { groupBy } from '../../lib/collections/group-by.ts';
import { compareSortTexts } from '../../lib/music/collation.ts';
import { inDateOrder } from './spoken/episode-order.ts';
import { inPartOrder } from './spoken/joined-folder.ts';
import { COLUMN } from './table/columns.ts';
import { positionCell, type Row } from './table/row.ts';

interface OrderedDisc<T> {
  readonly songs: readonly T[];
  /** `tracks` if every song has a track number of its own, `mostly tracks` if at least half do, and otherwise `names`. */
  readonly orderedBy: 'tracks' | 'mostly tracks' | 'names';
}

const YEAR_DIGITS = 4;

const trackOf = (song: Row): number => song.cell(COLUMN.track);

/** A song without a disc number is on the first disc. */
export const discOf = (song: Row): number => Math.max(song.disc, 1);

/** The numbers in a song's file name. If none were stored, the name began with the track number, or had none. */
export function numbersOf(song: Row): number[] {
  const stored = song.nameNumbers;
  return stored.length === 0 && trackOf(song) > 0 ? [trackOf(song)] : stored;
}

function compareNumbers(a: readonly number[], b: readonly number[]): number {
  const at = a.findIndex((number, i) => number !== b[i]);
  if (at < 0 || at >= b.length) return a.length - b.length;
  return (a[at] as number) - (b[at] as number);
}

/** A year alone doesn't count, or it would shuffle the songs of a compilation. */
function fullDateOf({ albumTags: { releaseDate = '', originalReleaseDate = '' } }: Row): string {
  return [releaseDate, originalReleaseDate].find((date) => date.length > YEAR_DIGITS) ?? '';
}

/** The songs of a disc that lack a track number or share one. */
export function withoutOwnNumber<T extends Row>(disc: readonly T[]): T[] {
  return [...groupBy(disc, trackOf)].flatMap(([track, songs]) => (track === 0 || songs.length > 1 ? songs : []));
}

/** File names order a disc if more than half of its songs lack a track number or share one. */
export function orderingOf(disc: readonly Row[]): OrderedDisc<Row>['orderedBy'] {
  const unordered = withoutOwnNumber(disc).length;
  if (unordered === 0) return 'tracks';
  return 2 * unordered > disc.length ? 'names' : 'mostly tracks';
}

function orderDisc<T extends Row>(songs: readonly T[]): OrderedDisc<T> {
  const orderedBy = orderingOf(songs);
  if (orderedBy === 'tracks') return { orderedBy, songs: songs.toSorted((a, b) => trackOf(a) - trackOf(b)) };

  const keyed = songs.map((song) => ({
    song,
    leadingTrack: orderedBy === 'names' ? 0 : trackOf(song),
    numbers: numbersOf(song),
    date: fullDateOf(song),
    title: song.title,
  }));
  keyed.sort(
    (a, b) =>
      a.leadingTrack - b.leadingTrack ||
      compareNumbers(a.numbers, b.numbers) ||
      compareSortTexts(a.date, b.date) ||
      compareSortTexts(a.title, b.title) ||
      (a.song.id < b.song.id ? -1 : 1),
  );

  return { orderedBy, songs: keyed.map(({ song }) => song) };
}

/** @param songs all tracks of an album, each as its best encoding */
function orderedDiscs<T extends Row>(songs: Iterable<T>): OrderedDisc<T>[] {
  const discs = [...groupBy(songs, discOf)].sort(([a], [b]) => a - b);
  return discs.map(([, disc]) => orderDisc(disc));
}

const inSpokenOrder = <T extends Row>(songs: readonly T[]): T[] => inDateOrder(inPartOrder(songs));

export const inPlayingOrder = <T extends Row>(songs: Iterable<T>): T[] =>
  inSpokenOrder(orderedDiscs(songs).flatMap((disc) => disc.songs));

/** The value of `COLUMN.position` for those of an album's tracks whose numbers don't give their order. */
export function positionCellsOf<T extends Row>(songs: Iterable<T>): ReadonlyMap<T, number> {
  const discs = orderedDiscs(songs);
  const byNumbers = discs.flatMap((disc) => disc.songs);
  const ordered = inSpokenOrder(byNumbers);

  if (ordered.some((song, i) => song !== byNumbers[i])) {
    const replaces = ordered.some(({ disc }) => disc > 0) ? 'discAndTrack' : 'track';
    return new Map(ordered.map((song, i) => [song, positionCell(i + 1, replaces)]));
  }

  const cells = new Map<T, number>();
  for (const { songs: disc, orderedBy } of discs) {
    if (orderedBy === 'tracks') continue;
    const replaces = orderedBy === 'names' ? 'track' : 'nothing';
    for (const [i, song] of disc.entries()) cells.set(song, positionCell(i + 1, replaces));
  }
  return cells;
}

/** Compares songs of one album by the positions that grouping gave them, for lists that lack the album's other songs. */
export const byPosition = (a: Row, b: Row): number => a.shownDisc - b.shownDisc || a.position - b.position;
