// Chooses which of several descriptions of the same audio is shown: the one with the most complete tags. The order is
// total, so that every machine chooses the same one.
import type { FileDescription } from '../../lib/music/song.ts';
import { isAudiobookGenre } from '../../lib/playback/resumable.ts';

/** Counts the filled fields that matter to users. Genre and year are too often junk to count. */
const filledIn = ({ tags: { title, artist, album, track } }: FileDescription): number =>
  [title, artist, album, track].filter((value) => value !== '' && value !== 0).length;

/** Release 0.1 doesn't mark guesses. In its descriptions, a title without other fields came from the file name. */
function guessedIn({ details: { guessed } }: FileDescription, filled: number): number {
  const fields = guessed.filter((field) => ['title', 'artist', 'album', 'track'].includes(field)).length;
  return fields > 0 ? fields : filled === 1 ? 1 : 0;
}

/** Releases up to 0.8 don't read "Part 2" as a disc, and only one copy of a book may lie in an Audiobooks folder. The
 *  time of a copy must not decide which reading of a file is shown, or an album would be made of both. */
function compareReadings(a: FileDescription, b: FileDescription): number {
  const hasDiscFromPath = ({ details }: FileDescription): number => Number(details.guessed.includes('disc'));
  const isBook = ({ tags }: FileDescription): number => Number(tags.genre.some(isAudiobookGenre));
  if (a.file !== b.file) return 0;
  const movements = b.details.movements.length - a.details.movements.length;
  return hasDiscFromPath(b) - hasDiscFromPath(a) || isBook(b) - isBook(a) || movements;
}

/** @returns a negative number if `a` is more complete: by tagged fields, then guessed fields, then the latest edit */
export function compareCompleteness(a: FileDescription, b: FileDescription): number {
  const filledA = filledIn(a);
  const filledB = filledIn(b);
  const guessedA = guessedIn(a, filledA);
  const guessedB = guessedIn(b, filledB);
  const difference =
    filledB - guessedB - (filledA - guessedA) ||
    guessedB - guessedA ||
    // Releases before 0.4 describe the same file without its version.
    Math.sign(b.details.trackVersion.length) - Math.sign(a.details.trackVersion.length) ||
    compareReadings(a, b) ||
    b.details.changedMs - a.details.changedMs;
  if (difference !== 0) return difference;
  const [textA, textB] = [a, b].map(({ file, tags }) => file + JSON.stringify(tags)) as [string, string];
  return textA < textB ? -1 : textA > textB ? 1 : 0;
}

export const mostComplete = (descriptions: readonly FileDescription[]): FileDescription | undefined =>
  descriptions.reduce<FileDescription | undefined>(
    (best, each) => (best === undefined || compareCompleteness(each, best) < 0 ? each : best),
    undefined,
  );

/** Whether a file's title comes from its tags, rather than from its name. */
export const hasTitleTag = (file: FileDescription): boolean =>
  !file.details.guessed.includes('title') && filledIn(file) > 1;
