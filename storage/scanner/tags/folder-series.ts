// Finds a book's series in its folders, as in "Author/Series/Book 1 - Title". The house sees the series even if the
// folders' names are private, so a path has to fit this pattern closely. Only its end counts, because uploads, restores
// and backup disks put other folders above the author's.
import type { Series } from '../../../lib/music/extended-tags.ts';
import { fold, isSame } from '../../../lib/music/fold.ts';
import type { FileDescription } from '../../../lib/music/song.ts';
import { isBook } from '../../library/spoken/book-details.ts';
import { isOwnFolder, ownFolderOf } from '../../library/spoken/own-folder.ts';
import { partIn } from './book-tags.ts';
import { cleanText } from './clean-text.ts';
import { DISC, withoutGuests } from './path-words.ts';

/** A number in a series has at most three digits, so that a year is none. */
const NUMBER = String.raw`\d{1,3}(?:[.,]\d{1,2}|-\d{1,3})?`;
const YEAR = String.raw`(?:19|20)\d\d`;
const WORD = String.raw`(?:book|bk|vol(?:ume|umen)?|band|buch|folge|libro|livre|tom[eo]|boek|книга|том)\.?[ _]?#?|#`;

/** Matches "Book 2.5 - Title", "Vol. 2" and "1999 - Book 2 - Title". */
const AFTER_WORD = new RegExp(String.raw`^(?:${YEAR} - )?(?:${WORD})(${NUMBER})(?![\p{L}\p{N}])`, 'iu');
/** Matches "1 - Title", "1. Title" and "01 Title", but not the title "12 Rules". */
const BARE = new RegExp(String.raw`^(?=0\d|[\d.,-]+(?:[ _]?[-–—][ _]|[.)] ))(${NUMBER})[-–—.)_ ]`, 'u');
const ONLY_YEAR = new RegExp(`^${YEAR}$`);

/** Equal for "Una Brook" and "Brook, Una". */
const authorKeyOf = (name: string): string => (fold(name).match(/[\p{L}\p{N}]+/gu) ?? []).sort().join(' ');

function isTaggedAuthor(folder: string, { tags, details }: FileDescription): boolean {
  const credits = (['albumArtist', 'artist'] as const).filter((field) => !details.guessed.includes(field));
  const names = credits.flatMap((field) => [tags[field], withoutGuests(tags[field])]);
  return names.some((name) => name !== '' && authorKeyOf(name) === authorKeyOf(folder));
}

/** The folders that lead to a file's book, without those of its discs or parts. */
function foldersOfBook(path: string): string[] {
  const folders = ownFolderOf(path, { isEpisode: false }).name.split(/[\\/]/).slice(0, -1);
  return folders.slice(0, folders.findLastIndex((folder) => !DISC.test(folder)) + 1);
}

function seriesInPath(path: string, book: FileDescription): Series | undefined {
  const [author, series, folder] = foldersOfBook(path.normalize('NFC')).slice(-3);
  if (!author || !series || !folder || !isTaggedAuthor(author, book)) return undefined;
  if (!isOwnFolder(series) || ONLY_YEAR.test(series) || isSame(series, author)) return undefined;

  // "Title/01 - Prologue" holds a chapter, whereas "Dune/1 - Dune" is the book that a series is named after.
  const { album } = book.tags;
  const isChapter = isSame(series, album) && !isSame(folder.replace(BARE, ''), album);
  const number = AFTER_WORD.exec(folder)?.[1] ?? (isChapter ? undefined : BARE.exec(folder)?.[1]);

  const name = cleanText(series);
  const part = number && partIn(number);
  return name && part ? { name, part } : undefined;
}

/**
 * Adds the series that a book's folders name, unless its tags name one.
 * @param path below its music folder
 * @param tracks those of its cue sheet, which may be all that names the author or the genre
 */
export function withFolderSeries(
  file: FileDescription,
  path: string,
  tracks: readonly FileDescription[] = [],
): FileDescription {
  const { details } = file;
  const book = tracks[0] ?? file;
  if (details.series || details.impliedSeries || !isBook(book.tags)) return file;

  const impliedSeries = seriesInPath(path, book);
  return impliedSeries ? { ...file, details: { ...details, impliedSeries } } : file;
}
