// The locations of an entry's files, from the registers. Several computers may have one file, each in its own folder
// and under its own name, and releases up to 0.8 describe it without the numbers in that name.
import type { FileDescription } from '../../lib/music/song.ts';
import { hashOf } from './names.ts';
import type { Holding } from './song-view.ts';

export interface FilePlaces {
  /** A short hash of each folder, sorted and joined by spaces. */
  readonly folders: string;
  /** The numbers in the file's name, joined by spaces. */
  readonly nameNumbers: string;
  /** Whether its files are deleted, and it was a different song from one in its folder with the same tags and
   *  length. See `FileDescription.wasPart`. */
  readonly wasPart: boolean;
}

const isGone = ({ goneAtMs }: FileDescription): boolean => goneAtMs !== undefined;

const isSameFile = (a: FileDescription, b: FileDescription): boolean =>
  a.file === b.file && a.excerpt?.index === b.excerpt?.index && isGone(a) === isGone(b);

const folderOf = ({ description: { details } }: Holding): string =>
  details.folder === '' ? '' : (hashOf(details.folder) >>> 0).toString(36);

/** @param files the entry's files
 *  @param holdings all registers of their audio */
export function placesOf(files: readonly FileDescription[], holdings: readonly Holding[]): FilePlaces {
  const places = holdings
    .filter(({ description }) => files.some((file) => isSameFile(file, description)))
    .map((holding) => ({
      folder: folderOf(holding),
      numbers: holding.description.details.nameNumbers?.join(' ') ?? '',
    }));

  // Sorting by folder makes all songs of an album take their numbers from the same set of names.
  places.sort((a, b) => (`${a.folder} ${a.numbers}` < `${b.folder} ${b.numbers}` ? -1 : 1));

  return {
    folders: [...new Set(places.map(({ folder }) => folder))].join(' ').trim(),
    nameNumbers: places.find(({ numbers }) => numbers !== '')?.numbers ?? '',
    wasPart: files.every(isGone) && holdings.some(({ description }) => description.wasPart),
  };
}
