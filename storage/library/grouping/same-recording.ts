// The rules for whether two entries are the same recording. When in doubt they say no: a duplicate in a list is a
// nuisance, but a wrong merge hides a song.
import { COLUMN } from '../table/columns.ts';
import type { Row } from '../table/row.ts';
import { haveOtherConductors } from './conductors.ts';
import { bareTitleHash, creditSameGuests } from './guests.ts';
import { areMergedSongs, isInMergedAlbum } from './versions.ts';

/** Encoders add silence, and rippers place the gap between tracks differently. */
export const LENGTH_TOLERANCE_MS = 2_000;
/** Without a track number, the length is all that tells two songs with one title apart. */
const UNNUMBERED_TOLERANCE_MS = 1_000;
/** Masterings of one recording differ in their fades and pauses. More than this is a wrong tag. */
const IDENTIFIED_TOLERANCE_MS = 15_000;

/** More entries than this with the same tags or id are a tagging accident, and none of them are matched. */
export const CANDIDATES_MAX = 64;

const lengthsAgree = (a: Row, b: Row, toleranceMs: number): boolean =>
  Math.abs(a.durationMs - b.durationMs) <= toleranceMs;

/** Compares a 64-bit value, which takes two cells. A missing value equals nothing. */
const haveEqual = (a: Row, b: Row, column: typeof COLUMN.match | typeof COLUMN.recording): boolean =>
  a.cell(column) !== 0 && a.cell(column) === b.cell(column) && a.cell(column, 1) === b.cell(column, 1);

export const hasRecordingId = (song: Row): boolean => song.cell(COLUMN.recording) !== 0;

/** Entries can only be the same track if they share one of these keys. */
export const matchKeysOf = (song: Row): string[] =>
  hasRecordingId(song) ? [`t${bareTitleHash(song)}`, `r${song.cell(COLUMN.recording)}`] : [`t${bareTitleHash(song)}`];

/** Whether someone has merged the song or its album by hand, which replaces its recording id or overrules it. */
const isMerged = (song: Row): boolean => isInMergedAlbum(song) || areMergedSongs(song, song);

export const haveDifferentIds = (a: Row, b: Row): boolean =>
  hasRecordingId(a) && hasRecordingId(b) && !haveEqual(a, b, COLUMN.recording) && !isMerged(a) && !isMerged(b);

/** Whether MusicBrainz ids, or a merge by hand, say that two entries are the same recording. An id that was pasted
 *  onto all tracks of an album does not count. */
export function haveSameId(a: Row, b: Row): boolean {
  if (!haveEqual(a, b, COLUMN.recording)) return false;
  if (areMergedSongs(a, b)) return true;
  const albumKey = a.cell(COLUMN.albumKey);
  const areNeighbours = albumKey !== 0 && albumKey === b.cell(COLUMN.albumKey) && a.place !== b.place;
  if ((areNeighbours || a.is('versioned') || b.is('versioned')) && a.titleHash !== b.titleHash) return false;
  return lengthsAgree(a, b, IDENTIFIED_TOLERANCE_MS);
}

/** Whether the lengths agree and no recording ids contradict that. The audio itself isn't compared. */
function soundAlike(a: Row, b: Row): boolean {
  const toleranceMs = a.place > 0 && b.place > 0 ? LENGTH_TOLERANCE_MS : UNNUMBERED_TOLERANCE_MS;
  return a.durationMs > 0 && lengthsAgree(a, b, toleranceMs) && !haveDifferentIds(a, b);
}

/** Whether two entries name different conductors. A recording id or a merge by hand outweighs the names, which may
 *  be in different scripts. */
export const areOtherPerformances = (a: Row, b: Row): boolean =>
  haveOtherConductors(a, b) && !haveSameId(a, b) && !(isInMergedAlbum(a) && isInMergedAlbum(b));

/** Whether the files' own tags, before any correction, name the same artist, title, album and position. */
export const haveSameFileTags = (a: Row, b: Row): boolean => haveEqual(a, b, COLUMN.match) && soundAlike(a, b);

/** Whether both have track numbers and differ in disc or track, unless they were merged by hand. */
export const areAtOtherPlaces = (a: Row, b: Row): boolean =>
  a.place > 0 && b.place > 0 && a.place !== b.place && !areMergedSongs(a, b);

/** Whether two entries of one album are encodings of the same track. */
export function areSameTrack(a: Row, b: Row): boolean {
  if (areAtOtherPlaces(a, b)) return false;
  if (haveSameId(a, b)) return true;
  const haveSameTitle = a.titleHash === b.titleHash || creditSameGuests(a, b);
  const haveSameNames = haveSameTitle && a.cell(COLUMN.artistHash) === b.cell(COLUMN.artistHash);
  return haveSameNames && !a.is('vague') && !b.is('vague') && soundAlike(a, b) && !areOtherPerformances(a, b);
}

export const haveSameTitleAndLength = (a: Row, b: Row): boolean =>
  a.titleHash === b.titleHash && lengthsAgree(a, b, LENGTH_TOLERANCE_MS);

/** Whether two entries at the same position look like the same track list. This is weaker than `areSameTrack`. */
export function fitSamePosition(a: Row, b: Row): boolean {
  // Guests are only compared with a deleted file, because joining two existing albums would change their ids.
  const haveSameTitle = a.titleHash === b.titleHash || (a.exists !== b.exists && creditSameGuests(a, b));
  return haveSameId(a, b) || (haveSameTitle && lengthsAgree(a, b, LENGTH_TOLERANCE_MS) && !areOtherPerformances(a, b));
}
