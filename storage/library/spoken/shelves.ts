// The folders in which uploads and restores put books and podcasts. A *shelf* is a folder such as Audiobooks or
// Podcasts. It may be a file's only sign, and the folder below it may be all that joins the files of a book or show.
import { type AddedGenre, isAudiobookGenre, isPodcastGenre } from '../../../lib/playback/resumable.ts';
import { hasBackupName } from '../../disks/backup-root.ts';
import { genreOfFolder } from './signs.ts';

export type Shelf = `${AddedGenre}s`;

/** Room for an author, a series, a book and a disc. A shelf further up is likely to be a coincidence. */
export const FOLDERS_BELOW_SHELF_MAX = 4;

/** The shelf on which a file with these genres stays what it is. Music has none. */
export function shelfFor(genres: readonly string[]): Shelf | undefined {
  if (!genres.some(isAudiobookGenre)) return undefined;
  return genres.some(isPodcastGenre) ? 'Podcasts' : 'Audiobooks';
}

export const isShelf = (folder: string): boolean => genreOfFolder(folder) !== undefined;

/** Whether both folders are for books, or both for podcasts. */
export const areLikeShelves = (a: string, b: string): boolean => isShelf(a) && genreOfFolder(a) === genreOfFolder(b);

/** The end of a path from its nearest shelf on. It is empty if there is no shelf, or a backup comes between. */
export function fromShelf(folders: readonly string[]): string[] {
  const nearest = folders.findLastIndex((folder) => isShelf(folder) || hasBackupName(folder));
  return isShelf(folders[nearest] ?? '') ? folders.slice(nearest) : [];
}
