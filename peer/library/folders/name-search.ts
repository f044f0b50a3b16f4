// Finds shown folders by their names, and songs by words that are only in the names of their files. As in every search,
// each typed word has to begin a word.
import type { Steps } from '../../../lib/async/in-turns.ts';
import type { LibrarySong } from '../../../storage/library/album-artist-genre.ts';
import { findableWords, matching } from '../../../storage/library/matching.ts';
import { wantedWords } from '../../../storage/library/search/words.ts';
import { compareNames, type Directory } from './directories.ts';
import type { FolderView } from './folder-view.ts';
import { type ListedFile, listedIn } from './listing.ts';
import type { NameWords, Piece } from './piece.ts';

/** A typed word and its spelling without umlauts, each with a space before it. */
type Wanted = readonly (readonly string[])[];

/** Each is a few milliseconds of work. */
const FOLDERS_PER_STEP = 1_024;
const PIECES_PER_STEP = 32;

/** Nearly every name begins with a disc and track number, and nobody searches for those. */
const TRACK_NUMBER = /^(?:\d{1,2}[-.])?\d{1,3}(?:[ ._-]+|$)/;
const NO_WORDS: NameWords = { own: '', tags: '' };

const wantedIn = (query: string): Wanted => wantedWords(query).map((spellings) => spellings.map((word) => ` ${word}`));

/** Whether the first text has at least one of the words, and the second has any that it lacks. */
function hasWords(own: string, others: () => string, wanted: Wanted): boolean {
  const lacking = wanted.filter((spellings) => !spellings.some((word) => own.includes(word)));
  if (lacking.length === wanted.length) return false;
  const rest = lacking.length > 0 ? others() : '';
  return lacking.every((spellings) => spellings.some((word) => rest.includes(word)));
}

/** The best matches by name come first. They are followed by folders that have some of the words in their parents. */
export function* findFolders(view: FolderView, query: string): Steps<Directory[]> {
  const wanted = wantedIn(query);
  const wordsAbove = ({ path }: Directory): string => path.map(({ words }) => words).join('');

  const found: Directory[] = [];
  for (const [i, directory] of view.top.withAllBelow().entries()) {
    if (hasWords(directory.words, () => wordsAbove(directory), wanted) && view.totalOf(directory) > 0)
      found.push(directory);
    if ((i + 1) % FOLDERS_PER_STEP === 0) yield;
  }
  return [...new Set([...matching(found, query, 0), ...found])];
}

const split = (words: string): string[] => words.split(' ').slice(1);
const joinDistinct = (words: readonly string[]): string => ['', ...new Set(words)].join(' ');

function wordsOfFile({ name }: ListedFile, track: LibrarySong): NameWords {
  const stem = name.replace(TRACK_NUMBER, '');
  if (stem === '' || stem === track.title) return NO_WORDS;

  const tags = findableWords(track.title, track.credit.text, track.albumTags.name);
  const own = split(findableWords(stem)).filter((word) => !tags.includes(` ${word}`));
  return own.length > 0 ? { own: joinDistinct(own), tags } : NO_WORDS;
}

function filesWithWords(piece: Piece, { library }: FolderView): (ListedFile & NameWords)[] {
  const files = listedIn(piece, library).map((file) => ({
    ...file,
    ...wordsOfFile(file, library.glanceAtRow(file.row)),
  }));
  return files.filter(({ own }) => own !== '');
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
export function* findByFileName(view: FolderView, { words, limit, isFoundAlready }: FileNameQuery): Steps<number[]> {
  const wanted = wantedIn(words);
  const matches = ({ own, tags }: NameWords): boolean => hasWords(own, () => tags, wanted);
  const isWanted = (row: number): boolean => view.covers(row) && !isFoundAlready(view.library.glanceAtRow(row));

  const rows = new Set<number>();
  let piecesRead = 0;
  for (const directory of view.top.withAllBelow()) {
    for (const piece of directory.pieces ?? []) {
      if (piece.words && !matches(piece.words)) continue;
      const files = filesWithWords(piece, view);
      piece.words ??= combine(files);

      for (const { row } of files.filter(matches).sort((a, b) => compareNames(a.name, b.name)))
        if (isWanted(row) && rows.add(row).size === limit) return [...rows];
      if (++piecesRead % PIECES_PER_STEP === 0) yield;
    }
  }
  return [...rows];
}
