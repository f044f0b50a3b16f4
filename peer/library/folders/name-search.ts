// Finds shown folders by their names, and songs by words that are only in the names of their files. As in every search,
// each typed word has to begin a word.
import type { Steps } from '../../../lib/async/in-turns.ts';
import type { LibrarySong } from '../../../storage/library/album-artist-genre.ts';
import type { Library } from '../../../storage/library/library.ts';
import { findableWords, matching } from '../../../storage/library/matching.ts';
import { wantedWords } from '../../../storage/library/search/words.ts';
import { compareNames, type Directory } from './directories.ts';
import type { FolderView } from './folder-view.ts';
import { type ListedFile, listedIn } from './listing.ts';
import { type NameWords, type Piece, withFiles } from './piece.ts';

/** A typed word and its spelling without umlauts, each with a space before it. */
type Wanted = readonly (readonly string[])[];

/** A few milliseconds of work. */
const FOLDERS_PER_STEP = 1_024;

/** Nearly every name begins with a disc and track number, and nobody searches for those. */
const TRACK_NUMBER = /^(?:\d{1,2}[-.])?\d{1,3}(?:[ ._-]+|$)/;
const NO_WORDS: NameWords = { own: '', tags: '' };

const wantedIn = (query: string): Wanted =>
  wantedWords(query).map((spellings) => Array.from(new Set(spellings), (word) => ` ${word}`));

function hasWord(text: string, spellings: readonly string[]): boolean {
  for (const word of spellings) if (text.includes(word)) return true;
  return false;
}

/** Whether the first text has at least one of the words, and the second has any that it lacks. */
function hasWords(own: string, others: () => string, wanted: Wanted): boolean {
  if (!wanted.some((spellings) => hasWord(own, spellings))) return false;
  const lacking = wanted.filter((spellings) => !hasWord(own, spellings));
  const rest = lacking.length > 0 ? others() : '';
  return lacking.every((spellings) => hasWord(rest, spellings));
}

/** The best matches by name come first. They are followed by folders that have some of the words in their parents. */
export function* findFolders(view: FolderView, query: string): Steps<Directory[]> {
  const wanted = wantedIn(query);
  const wordsAbove = ({ path }: Directory): string => path.map(({ words }) => words).join('');

  const found: Directory[] = [];
  for (const [i, directory] of view.allDirectories.entries()) {
    if (hasWords(directory.words, () => wordsAbove(directory), wanted) && view.totalOf(directory) > 0)
      found.push(directory);
    if ((i + 1) % FOLDERS_PER_STEP === 0) yield;
  }
  return [...new Set([...matching(found, query, 0), ...found])];
}

const split = (words: string): string[] => words.split(' ').slice(1);
const joinDistinct = (words: readonly string[]): string => ['', ...new Set(words)].join(' ');

const withoutNumber = ({ name }: ListedFile): string => name.replace(TRACK_NUMBER, '');

/** Spares later searches the files that are named after their titles. @returns undefined if they have to be read */
export const wordsIfNone = (files: readonly ListedFile[], library: Library): NameWords | undefined =>
  files.every((file) => withoutNumber(file) === library.glanceAtRow(file.row).title) ? NO_WORDS : undefined;

function withWords(file: ListedFile, library: Library): ListedFile & NameWords {
  const track = library.glanceAtRow(file.row);
  const tags = findableWords(track.title, track.credit.text, track.albumTags.name);
  const own = split(findableWords(withoutNumber(file))).filter((word) => !tags.includes(` ${word}`));
  return { ...file, own: joinDistinct(own), tags };
}

/** The words of several files together. Files that are named after their tags, as most are, take no memory. */
function combine(files: readonly NameWords[]): NameWords {
  if (files.length === 0) return NO_WORDS;
  return {
    own: joinDistinct(files.flatMap(({ own }) => split(own))),
    tags: joinDistinct(files.flatMap(({ tags }) => split(tags))),
  };
}

export interface FileNameQuery {
  readonly words: string;
  readonly limit: number;
  /** Whether a track is among the results of the search by tags. */
  readonly isFoundAlready: (track: LibrarySong) => boolean;
}

/** The rows of the tracks that need a word of their file's name to match. The other words may be in their tags. */
export async function findByFileName(
  view: FolderView,
  { words, limit, isFoundAlready }: FileNameQuery,
): Promise<number[]> {
  const { library, store } = view;
  const wanted = wantedIn(words);
  const matches = ({ own, tags }: NameWords): boolean => hasWords(own, () => tags, wanted);
  const isWanted = (piece: Piece, row: number): boolean =>
    view.coversIn([piece], row) && !isFoundAlready(library.glanceAtRow(row));

  const candidates: Piece[] = [];
  for (const { pieces = [] } of view.allDirectories)
    for (const piece of pieces)
      if (piece.words !== NO_WORDS && (!piece.words || matches(piece.words))) candidates.push(piece);

  const rows = new Set<number>();
  for await (const { piece, files } of withFiles(candidates, store)) {
    const named = listedIn(files, library)
      .map((file) => withWords(file, library))
      .filter(({ own }) => own !== '');
    piece.words ??= combine(named);

    for (const { row } of named.filter(matches).sort((a, b) => compareNames(a.name, b.name)))
      if (isWanted(piece, row) && rows.add(row).size === limit) return [...rows];
  }
  return [...rows];
}
