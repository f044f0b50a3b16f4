// Tells music from audiobooks by song id, for everything that reads plays. Histories are long and are read often, so
// the answers are kept until a book is added, changed or removed.
import type { SongId } from '../../lib/ids.ts';
import { isAudiobook, isAudiobookGenre } from './audiobooks.ts';
import type { Library } from './library.ts';

/** A song that the library doesn't know counts as music. */
export type MusicTest = (song: SongId) => boolean;

interface Answers {
  version: number;
  readonly isMusic: MusicTest;
  /** The rows of the songs that were found to be books. */
  readonly bookRows: ReadonlySet<number>;
}

const answersByLibrary = new WeakMap<Library, Answers>();

function newAnswers(library: Library): Answers {
  const known = new Map<SongId, boolean>();
  const bookRows = new Set<number>();

  const isMusic: MusicTest = (id) => {
    const answer = known.get(id);
    if (answer !== undefined) return answer;

    const song = library.song(id) ?? library.entry(id);
    if (song === undefined) return true;

    // A deleted file belongs to no track, so only its own tags are left.
    const isBook = song.exists ? isAudiobook(song) : song.tags.genre.some(isAudiobookGenre);
    if (isBook) bookRows.add(song.row);
    known.set(id, !isBook);
    return !isBook;
  };
  return { version: library.version, isMusic, bookRows };
}

function areOutdated({ version, bookRows }: Answers, library: Library): boolean {
  if (version === library.version) return false;

  const changed = library.changesSince(version)?.songs;
  return !changed || [...changed].some((row) => bookRows.has(row) || isAudiobook(library.trackAt(row)));
}

/** Returns the same function for as long as its answers hold. Don't keep it across an `await`. */
export function musicTestOf(library: Library): MusicTest {
  const kept = answersByLibrary.get(library);
  const answers = kept && !areOutdated(kept, library) ? kept : newAnswers(library);
  answers.version = library.version;
  answersByLibrary.set(library, answers);
  return answers.isMusic;
}
