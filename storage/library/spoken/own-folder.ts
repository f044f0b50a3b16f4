// Finds the folder that stands for a book or show. Only the scanner sees paths, so it announces the folder's id.
import { genreOfFolder } from './signs.ts';
import { DISC, GENERIC_FOLDERS, keyBeforeBrackets, MIXED_FOLDERS } from '../../scanner/tags/path-words.ts';

/** A book may be called "1984", so only a show has subfolders for years. */
const NUMBERED = /^(?:(?:season|series|staffel|saison|temporada|stagione|seizoen|сезон|s) ?)?(\d{1,2})$/i;
const YEAR = /^(?:19|20)\d\d$/;
/** These hold many books or shows, although they are no sign of any. */
const SHELVES = /^(?:my)?(?:books|bucher|libros|livres|libation|audible|episodes|shows|saved|favou?rites|unsorted)$/;

export interface OwnFolder {
  /** Whether the folder stands for one book or show, unlike a music folder or one called Audiobooks. */
  readonly isOwn: boolean;
  /** Whether the file is in a numbered subfolder of it. */
  readonly isInSubfolder: boolean;
  /** The subfolder's number, unless that is a year; otherwise 0. */
  readonly disc: number;
  /** The file's path without such a subfolder. */
  readonly name: string;
}

/** Whether a folder's name may be that of one book, show or series. */
export function isOwnFolder(name: string | undefined): boolean {
  if (name === undefined || genreOfFolder(name)) return false;
  const key = keyBeforeBrackets(name);
  return !GENERIC_FOLDERS.has(key) && !MIXED_FOLDERS.has(key) && !SHELVES.test(key);
}

/** @param name a spoken file's path below its music folder */
export function ownFolderOf(name: string, { isEpisode }: { readonly isEpisode: boolean }): OwnFolder {
  const names = name.split(/[\\/]/);
  const folder = names.at(-2) ?? '';
  const disc = Number(NUMBERED.exec(folder)?.[1] ?? 0);

  const isNumbered = disc > 0 || (isEpisode && YEAR.test(folder));
  if (isNumbered && isOwnFolder(names.at(-3)))
    return { isOwn: true, isInSubfolder: true, disc, name: names.toSpliced(-2, 1).join('/') };

  // A year directly in Podcasts holds the episodes of any show.
  if (isEpisode && YEAR.test(folder)) return { isOwn: false, isInSubfolder: false, disc: 0, name };

  // The scanner gives a folder such as "CD2" the id of the one above it.
  return { isOwn: isOwnFolder(names.at(DISC.test(folder) ? -3 : -2)), isInSubfolder: false, disc: 0, name };
}
