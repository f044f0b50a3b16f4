// Finds the parts of a recording: files with the same tags and length that are different songs. A splitter copies a
// book's tags to every part, and a radio recorder gives each week's show the same title. Files of one format in one
// folder are therefore different songs, unless the folder has a second rip of an album.
import { groupBy } from '../../../lib/collections/group-by.ts';
import { COLUMN } from '../table/columns.ts';
import type { Row } from '../table/row.ts';
import { discOf, numbersOf } from '../track-order.ts';
import { areSameTrack, CANDIDATES_MAX, LENGTH_TOLERANCE_MS, matchKeysOf } from './same-recording.ts';
import { areMergedSongs, areOtherVersions, isInMergedAlbum } from './versions.ts';

export const isPart = (song: Row): boolean => song.cell(COLUMN.part) !== 0;

/** A shelf is a folder together with a format, and an entry is on one for each folder that has a file of it. A
 *  high-resolution FLAC is another format. */
function shelvesOf(song: Row): string[] {
  const folders = song.columns.texts.at(song.cell(COLUMN.allFolders));
  const { codec, bitsPerSample } = song.format;
  return folders === '' ? [] : folders.split(' ').map((folder) => `${folder} ${codec} ${bitsPerSample}`);
}

/** Whether two entries have different audio, and files of one format in one folder. */
export function areNeighbours(a: Row, b: Row): boolean {
  const shelves = shelvesOf(a);
  return shelvesOf(b).some((shelf) => shelves.includes(shelf)) && a.storedId !== b.storedId;
}

export const areMergedByHand = (a: Row, b: Row): boolean =>
  areMergedSongs(a, b) ||
  (isInMergedAlbum(a) && isInMergedAlbum(b) && a.cell(COLUMN.fileAlbum) !== b.cell(COLUMN.fileAlbum));

/** The name that tells one part from the others; empty if there is none. */
export function partNameOf(song: Row): string {
  const numbers = numbersOf(song);
  return numbers.length === 0 ? '' : `${discOf(song)} ${numbers.join()}`;
}

/** Whether the names have other numbers in the same places, and no track numbers say that the files are the same. This
 *  happens with a folder for each episode, and when a deleted part is restored to another folder. */
export function areNumberedAsSeries(a: Row, b: Row): boolean {
  if ((a.place > 0 && b.place > 0) || a.format.codec !== b.format.codec) return false;

  const first = numbersOf(a);
  const second = numbersOf(b);
  return first.length === second.length && first.join() !== second.join();
}

/** Whether two entries must stay apart as different parts or episodes. Tags and lengths prove nothing about a part,
 *  so it only matches a file elsewhere whose name has the same numbers. */
export function areOtherParts(a: Row, b: Row): boolean {
  if (areMergedByHand(a, b)) return false;
  if (!isPart(a) && !isPart(b)) return areNumberedAsSeries(a, b);
  return areNeighbours(a, b) || partNameOf(a) === '' || partNameOf(a) !== partNameOf(b);
}

/** The size of the largest group of lengths that would pass for equal. */
function mostEqualLengths(songs: readonly Row[]): number {
  const lengths = songs.map(({ durationMs }) => durationMs).sort((a, b) => a - b);
  let most = 0;
  let first = 0;

  for (const [last, length] of lengths.entries()) {
    while (length - (lengths[first] as number) > LENGTH_TOLERANCE_MS) first += 1;
    most = Math.max(most, last - first + 1);
  }
  return most;
}

/** A second rip repeats number, title and length, among tracks whose titles and lengths differ.
 *  @param songs the files of one format in one folder */
function hasSecondRip(songs: readonly Row[]): boolean {
  const numbered = songs.filter(({ place }) => place > 0).sort((a, b) => (a.id < b.id ? -1 : 1));
  const places = [...groupBy(numbered, ({ place }) => place).values()];
  const tracks = places.map(([first]) => first);

  // Two songs of an album may have one title or length by chance, but half of them don't.
  const isRare = (equal: number): boolean => equal === 1 || 2 * equal < tracks.length;
  const titles = [...groupBy(tracks, ({ titleHash }) => titleHash).values()];
  const doTracksDiffer =
    tracks.length > 1 && isRare(mostEqualLengths(tracks)) && titles.every(({ length }) => isRare(length));

  // If the numbers start again for each part of a book, an equal length is a coincidence.
  const repeated = places.filter(({ length }) => length > 1);
  const agreeing = repeated.filter(([first, ...others]) => others.some((other) => areSameTrack(first, other)));

  return doTracksDiffer && 2 * agreeing.length > repeated.length;
}

/** Groups of files that may look alike, each sorted by length. */
function candidateGroups<T extends Row>(songs: readonly T[]): T[][] {
  const keyed = songs.flatMap((song) => matchKeysOf(song).map((key) => ({ key, song })));
  const groups = [...groupBy(keyed, ({ key }) => key).values()].map((group) => group.map(({ song }) => song));

  // A file without a number may look like one at any position.
  return groups
    .flatMap((group) =>
      group.some(({ place }) => place === 0) ? [group] : [...groupBy(group, ({ place }) => place).values()],
    )
    .filter(({ length }) => length > 1)
    .map((group) => group.sort((a, b) => a.durationMs - b.durationMs || (a.id < b.id ? -1 : 1)));
}

const lookAlike = (a: Row, b: Row): boolean =>
  a.storedId !== b.storedId && areSameTrack(a, b) && !areOtherVersions(a, b) && !areMergedByHand(a, b);

/** A deleted file may have been replaced by one in its folder, but not by one whose name has other numbers. */
const isOtherEpisode = (deleted: Row, existing: Row): boolean =>
  deleted.nameNumbers.length > 0 && partNameOf(existing) !== '' && partNameOf(deleted) !== partNameOf(existing);

/** @param songs the files of one format in one folder */
function partsOnShelf<T extends Row>(songs: readonly T[]): T[] {
  const groups = candidateGroups(songs);
  if (groups.length === 0) return [];

  // Deleted files have no say about the existing ones.
  const existingAreRips = hasSecondRip(songs.filter((song) => song.exists));
  const deletedAreRips = hasSecondRip(songs);
  const showsPart = (song: T, other: T): boolean => {
    if (!other.exists || !lookAlike(song, other)) return false;
    const isRip = song.place > 0 && song.place === other.place && (song.exists ? existingAreRips : deletedAreRips);
    return !isRip && (song.exists || isOtherEpisode(song, other));
  };

  return groups.flatMap((group) =>
    group.filter((song, i) =>
      group.slice(Math.max(0, i - CANDIDATES_MAX), i + CANDIDATES_MAX).some((other) => showsPart(song, other)),
    ),
  );
}

/** @param entries those of one album, or the songs on no album that have the same tags */
export function partsAmong<T extends Row>(entries: readonly T[]): Set<T> {
  const shelved = entries.flatMap((song) => shelvesOf(song).map((shelf) => ({ shelf, song })));
  const shelves = [...groupBy(shelved, ({ shelf }) => shelf).values()];
  return new Set(shelves.flatMap((shelf) => partsOnShelf(shelf.map(({ song }) => song))));
}
