// Tells apart the books and shows that have the same artist and album name. Music has grouping/editions.ts, which would
// take a show's seasons for editions, and a series of whole books for the tracks of one album.
import { groupBy } from '../../../lib/collections/group-by.ts';
import { haveOtherConductors } from '../grouping/conductors.ts';
import { editionsOf } from '../grouping/editions.ts';
import { areSameTrack, CANDIDATES_MAX } from '../grouping/same-recording.ts';
import { isInMergedAlbum } from '../grouping/versions.ts';
import { COLUMN } from '../table/columns.ts';
import type { Row } from '../table/row.ts';
import { linkedFoldersOf } from './shared-folders.ts';
import { wholeBookMarkOf, wholeBooksAmong } from './whole-books.ts';

export interface SpokenEdition<T> {
  /** The most telling one comes first. */
  readonly songs: readonly T[];
  /** Only for a whole book: the text that tells it from the others. */
  readonly mark?: string;
}

const existingFirst = (a: Row, b: Row): number =>
  Number(b.exists) - Number(a.exists) || a.place - b.place || (a.id < b.id ? -1 : 1);

/** Puts each item into the first group whose first item it fits. */
function gathered<T>(items: readonly T[], fits: (item: T, first: T) => boolean): T[][] {
  const groups: T[][] = [];
  for (const item of items) {
    const group = groups.slice(0, CANDIDATES_MAX).find(([first]) => fits(item, first as T));
    if (group) group.push(item);
    else groups.push([item]);
  }
  return groups;
}

/** Each whole book, with its encodings. */
function wholeBookEditions<T extends Row>(books: readonly T[]): SpokenEdition<T>[] {
  const namesakes = [...groupBy(books, ({ titleHash }) => titleHash).values()];
  const encodings = namesakes.flatMap((some) => gathered(some, areSameTrack));
  return encodings.map((songs) => ({ songs, mark: wholeBookMarkOf(songs[0] as T) }));
}

const narratorsOf = (song: Row): string => song.albumTags.narrators?.join() ?? '';

/** A folder is one reading, even with a narrator for each story, unless it has its parts twice in different voices. */
function readingsInFolder<T extends Row>(songs: readonly T[]): (readonly T[])[] {
  const positions = [...groupBy(songs, ({ place, titleHash }) => `${place} ${titleHash}`).values()];
  const repeated = positions.filter(([first, ...rest]) => rest.some((song) => haveOtherConductors(first, song)));
  const hasTwoReadings = repeated.length > 1 && 2 * repeated.length > positions.length;
  return hasTwoReadings ? [...groupBy(songs, narratorsOf).values()] : [songs];
}

/** Folders are different readings if they name narrators, and have none in common. */
function byReading<T extends Row>(parts: readonly T[]): (readonly T[])[] {
  if (new Set(parts.map(narratorsOf).filter(Boolean)).size < 2) return [parts];

  const folderOf = linkedFoldersOf(parts);
  const folders = [...groupBy(parts, (song) => folderOf(song) || song.cell(COLUMN.folder)).values()];
  const readings = folders.flatMap(readingsInFolder).map((songs) => {
    const voices = [...groupBy(songs, narratorsOf)].flatMap(([narrators, [song]]) => (narrators ? [song] : []));
    return { songs, voices: voices.slice(0, CANDIDATES_MAX) };
  });
  const groups = gathered(readings, ({ voices }, first) =>
    voices.length + first.voices.length === 0
      ? true
      : voices.some((voice) => first.voices.some((other) => !haveOtherConductors(voice, other))),
  );
  return groups.map((group) => group.flatMap(({ songs }) => songs));
}

/** Puts each of a book's own folders into the first edition that has a file of it. Its track numbers may repeat. */
function withWholeFolders<T extends Row>(editions: readonly (readonly T[])[]): T[][] {
  const folderOf = linkedFoldersOf(editions.flat());
  const editionOfFolder = new Map<string, number>();
  const placed = editions.flatMap((songs, edition) =>
    songs.map((song) => {
      const folder = folderOf(song);
      if (folder !== '' && !editionOfFolder.has(folder)) editionOfFolder.set(folder, edition);
      return { song, edition: editionOfFolder.get(folder) ?? edition };
    }),
  );
  return [...groupBy(placed, ({ edition }) => edition).values()].map((some) => some.map(({ song }) => song));
}

/** @param entries spoken recordings with one artist and album name. Their order makes no difference. */
export function spokenEditionsOf<T extends Row>(entries: readonly T[]): SpokenEdition<T>[] {
  const sorted = entries.toSorted(existingFirst);
  if (sorted.length === 1 || sorted.every((song) => song.is('episode'))) return [{ songs: sorted }];

  const books = [...wholeBooksAmong(sorted)].filter((song) => !isInMergedAlbum(song));
  const isWhole = new Set(books);
  const parts = sorted.filter((song) => !isWhole.has(song));
  const readings = parts.some(isInMergedAlbum) ? [parts] : byReading(parts);

  const inParts = readings.flatMap((reading) => withWholeFolders(editionsOf(reading)));
  return [...inParts.map((songs) => ({ songs })), ...wholeBookEditions(books)];
}
