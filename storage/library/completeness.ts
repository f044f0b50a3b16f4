// Which of several descriptions of one sound people see: the one that most was written into. It is a total order over what is described,
// so that every machine chooses the same.
import type { FileDescription } from '../../lib/music/song.ts';

/** Fields that people miss. Genre and year are junk too often to count. */
const filledIn = ({ tags: { title, artist, album, track } }: FileDescription): number =>
  [title, artist, album, track].filter((value) => value !== '' && value !== 0).length;

/** Release 0.1 marks no guesses: there a title without anything else is the name of its file. */
function guessedIn({ details: { guessed } }: FileDescription, filled: number): number {
  const fields = guessed.filter((field) => ['title', 'artist', 'album', 'track'].includes(field)).length;
  return fields > 0 ? fields : filled === 1 ? 1 : 0;
}

/** @returns below 0 when `a` is the fuller one: by what tags say, then by what names say, then by the latest edit */
export function compareCompleteness(a: FileDescription, b: FileDescription): number {
  const [filledA, filledB] = [filledIn(a), filledIn(b)];
  const [guessedA, guessedB] = [guessedIn(a, filledA), guessedIn(b, filledB)];
  const difference =
    filledB - guessedB - (filledA - guessedA) || guessedB - guessedA || b.details.changedMs - a.details.changedMs;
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
