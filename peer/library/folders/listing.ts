// Finds the tracks that the files of a directory lead to.
import { sortedIndexes, type Steps } from '../../../lib/async/in-turns.ts';
import type { LibrarySong } from '../../../storage/library/album-artist-genre.ts';
import type { Library } from '../../../storage/library/library.ts';
import { COLUMN } from '../../../storage/library/table/columns.ts';
import { compareNames, type Directory } from './directories.ts';
import { filesIn, type Piece, type ShownFile } from './piece.ts';

export interface ListedFile {
  /** The file's name, without its extension. */
  readonly name: string;
  /** The row of its track. */
  readonly row: number;
}

/** A few milliseconds of work. */
const PIECES_PER_STEP = 16;

/** The entry on a file's own album, or all tracks of its cue sheet in order. */
function entriesOfFile({ audio, fileStart }: ShownFile, library: Library): readonly LibrarySong[] {
  const live = library.glanceAt(audio).filter((entry) => entry.is('live'));
  if (live.length < 2) return live;

  return live
    .filter((entry) => library.originalFilesOf(entry).some(({ file }) => file.startsWith(fileStart)))
    .sort((a, b) => (a.excerpt?.startFrames ?? 0) - (b.excerpt?.startFrames ?? 0));
}

/** The files of a piece that the library lists. A cue sheet's image is there once for each of its tracks. */
export const listedIn = (piece: Piece, library: Library): ListedFile[] =>
  filesIn(piece).flatMap((file) => {
    const name = file.name.normalize().replace(/\.[^.]*$/, '');
    return entriesOfFile(file, library).map((entry) => ({ name, row: entry.cell(COLUMN.leader) || entry.row }));
  });

/** The rows of a directory's own tracks, in the order of their files' names. Each track is listed once. */
export function* rowsOf({ pieces = [] }: Directory, library: Library): Steps<number[]> {
  const listed: ListedFile[] = [];
  for (const [i, piece] of pieces.entries()) {
    listed.push(...listedIn(piece, library));
    if ((i + 1) % PIECES_PER_STEP === 0) yield;
  }

  const at = (i: number): ListedFile => listed[i] as ListedFile;
  // Without a tie-break, the order of two files with one name would depend on which register arrived first.
  const audioAt = (i: number): string => library.glanceAtRow(at(i).row).audio;
  const compare = (a: number, b: number): number =>
    compareNames(at(a).name, at(b).name) || compareNames(audioAt(a), audioAt(b));
  const order = yield* sortedIndexes(listed.length, compare);

  // A copy has none of the spare capacity that spreading leaves.
  return [...new Set(Array.from(order, (i) => at(i).row))].slice();
}
