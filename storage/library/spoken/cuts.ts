// Finds the books that were cut into files again, as when their parts became one M4B. A cut is a list of files that
// hold a whole book. Deleted files are a former cut of a book if they have its author, title and length.
import { groupBy } from '../../../lib/collections/group-by.ts';
import type { SongId } from '../../../lib/ids.ts';
import { isAtEnd } from '../../../lib/playback/resumable.ts';
import type { Millis } from '../../../lib/time.ts';
import type { LibrarySong } from '../album-artist-genre.ts';
import { haveOtherConductors } from '../grouping/conductors.ts';
import { LENGTH_TOLERANCE_MS } from '../grouping/same-recording.ts';
import { COLUMN } from '../table/columns.ts';
import { discOf, inPlayingOrder } from '../track-order.ts';

/** Encoders pad each file, and joining files keeps or drops that silence. */
const PADDING_MS: Millis = 150;

/** A recording, with its start and end counted from the start of its book. */
export interface Span {
  readonly id: SongId;
  readonly startMs: Millis;
  readonly endMs: Millis;
}

export interface Cut {
  readonly files: readonly Span[];
  readonly lengthMs: Millis;
}

/** A file of a book that was cut again. */
export interface RecutFile extends Span {
  readonly cut: Cut;
  /** The files that the library lists. */
  readonly current: Cut;
  /** The current cut, and then the former ones. */
  readonly allCuts: readonly Cut[];
}

export interface PositionInFile {
  readonly song: SongId;
  readonly positionMs: Millis;
}

/** The moment in one cut that lies at this offset in another. The last second of a file counts as the start of the
 *  next, because a place there would start its file again. */
export function sameMomentIn(to: Cut, from: Cut, offsetMs: Millis): PositionInFile {
  const scaledMs = Math.min(Math.round((offsetMs * to.lengthMs) / from.lengthMs), to.lengthMs);
  const { id, startMs } = to.files.find(({ endMs }) => !isAtEnd(scaledMs, endMs)) ?? (to.files.at(-1) as Span);
  return { song: id, positionMs: Math.max(0, scaledMs - startMs) };
}

type Songs = readonly LibrarySong[];

const lengthOf = (songs: Songs): Millis => songs.reduce((sum, { durationMs }) => sum + durationMs, 0);

/** The track number of a whole book may be its place in a series. */
function beginsBook([first, second]: Songs): boolean {
  if (!first) return false;
  return (first.is('chaptered') && !second) || (first.cell(COLUMN.track) <= 1 && discOf(first) === 1);
}

/** Splitters make parts of equal length, so the deleted half of a book must not pass for a cut of its other half. */
function areCutsOfOneBook(a: Songs, b: Songs): boolean {
  if (a.length === b.length || !beginsBook(a) || !beginsBook(b)) return false;
  if ([...a, ...b].some(({ durationMs }) => durationMs === 0)) return false;
  if (haveOtherConductors(a[0] as LibrarySong, b[0] as LibrarySong)) return false;

  const toleranceMs = LENGTH_TOLERANCE_MS + PADDING_MS * Math.max(a.length, b.length);
  return Math.abs(lengthOf(a) - lengthOf(b)) <= toleranceMs;
}

/** The ways in which deleted files may belong together, in the order in which they are tried. */
const GROUPINGS: readonly ((song: LibrarySong) => string)[] = [
  (song) => song.id,
  (song) => `${song.cell(COLUMN.folder)} ${song.format.codec}`,
  () => '',
];

/** @param idOf gives the id that stands for an entry's recording */
function toCut(songs: Songs, idOf: (song: LibrarySong) => SongId): Cut {
  let lengthMs = 0;
  const files = songs.map((song) => ({ id: idOf(song), startMs: lengthMs, endMs: (lengthMs += song.durationMs) }));
  return { files, lengthMs };
}

/** The files of all cuts of the books that were cut again, by the ids of their recordings.
 *  @param entries those that have or had one album artist and album name */
export function recutFilesAmong(entries: Songs, idOf: (song: LibrarySong) => SongId): ReadonlyMap<SongId, RecutFile> {
  const found = new Map<SongId, RecutFile>();
  const parts = entries.filter((song) => song.is('spoken') && !song.is('episode'));
  const unclaimed = new Set(parts.filter((song) => !song.exists));
  if (unclaimed.size === 0) return found;

  const listed = parts.filter((song) => song.is('live') && song.cell(COLUMN.leader) === 0);
  const books = groupBy(
    listed.sort((a, b) => (a.id < b.id ? -1 : 1)),
    (song) => song.cell(COLUMN.albumId),
  );

  for (const songs of books.values()) {
    const book = inPlayingOrder(songs);
    const current = toCut(book, idOf);
    const allCuts = [current];

    for (const keyOf of GROUPINGS) {
      for (const group of groupBy(unclaimed, keyOf).values()) {
        const former = inPlayingOrder(new Map(group.map((song) => [idOf(song), song])).values());
        if (!areCutsOfOneBook(former, book)) continue;

        allCuts.push(toCut(former, idOf));
        for (const song of group) unclaimed.delete(song);
      }
    }

    // A recording that is in several cuts, such as the opening credits, counts for the first.
    for (const cut of allCuts.length > 1 ? allCuts : [])
      for (const file of cut.files) found.getOrInsert(file.id, { ...file, cut, current, allCuts });
  }
  return found;
}
