// Collects the clues in the locations of an entry's files: their folders, and the numbers in their names. The parts of
// an audiobook may all have the same tags and length, and only these clues show that they are different songs rather
// than duplicates (grouping/parts.ts), and in which order they play.
//
// The clues come from every computer's holding, because each may have the same file in its own folder and under its own
// name.
import type { FileDescription } from '../../lib/music/song.ts';
import { hashOf } from './names.ts';
import type { Holding } from './song-view.ts';

export interface FilePlaces {
  /** A short hash of each folder, sorted and joined by spaces. */
  readonly folders: string;
  /** The ids of the folders that stand for a book or show, sorted. */
  readonly ownFolders: readonly string[];
  /** The numbers in the file's name, joined by spaces. Empty if no computer has reported any. */
  readonly nameNumbers: string;
  /** Whether the entry is a deleted part, such as one of an audiobook. The remaining parts look like the same song, and
   *  this keeps them from passing for its replacement. */
  readonly isDeletedPart: boolean;
}

const isGone = ({ goneAtMs }: FileDescription): boolean => goneAtMs !== undefined;

const isSameFile = (a: FileDescription, b: FileDescription): boolean =>
  a.file === b.file && a.excerpt?.index === b.excerpt?.index && isGone(a) === isGone(b);

const folderHashOf = ({ description: { details } }: Holding): string =>
  details.folder === '' ? '' : (hashOf(details.folder) >>> 0).toString(36);

/** @param files the entry's files
 *  @param holdings every computer's descriptions of files with their audio */
export function placesOf(files: readonly FileDescription[], holdings: readonly Holding[]): FilePlaces {
  const places = holdings
    .filter(({ description }) => files.some((file) => isSameFile(file, description)))
    .map((holding) => ({
      folder: folderHashOf(holding),
      own: holding.description.details.hasOwnFolder && holding.description.details.folder,
      numbers: holding.description.details.nameNumbers?.join(' ') ?? '',
    }));

  // Sorting by folder makes all songs of an album take their numbers from the same set of names.
  places.sort((a, b) => (`${a.folder} ${a.numbers}` < `${b.folder} ${b.numbers}` ? -1 : 1));

  const folders = [...new Set(places.map(({ folder }) => folder))].join(' ').trim();
  const ownFolders = [...new Set(places.flatMap(({ own }) => own ?? []))].sort();
  // Releases up to 0.8 don't report the numbers, so the first holding may lack them.
  const nameNumbers = places.find(({ numbers }) => numbers !== '')?.numbers ?? '';
  // A deletion records `wasPart` for the audio rather than for one file, so the record of any of its files counts.
  const isDeletedPart = files.every(isGone) && holdings.some(({ description }) => description.wasPart);

  return { folders, ownFolders, nameNumbers, isDeletedPart };
}
