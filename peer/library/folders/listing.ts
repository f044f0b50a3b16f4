// Finds the tracks that the files of a directory lead to.
import { inTurns, sortedIndexes } from '../../../lib/async/in-turns.ts';
import type { LibrarySong } from '../../../storage/library/album-artist-genre.ts';
import type { Catalog } from '../../../storage/library/catalog.ts';
import type { Library } from '../../../storage/library/library.ts';
import { cellOf } from '../../../storage/library/table/cells.ts';
import { COLUMN } from '../../../storage/library/table/columns.ts';
import { compareNames, type Directory } from './directories.ts';
import { filesIn, type ShownFile } from './piece.ts';

export interface ListingSources {
  readonly library: Library;
  readonly catalog: Pick<Catalog, 'uncorrected'>;
}

export interface ListedFile {
  /** The file's name, without its extension. */
  readonly name: string;
  /** The row of its track. */
  readonly row: number;
}

/** The tracks of a directory's own files, in the order of their names. A track is listed for each file that has it. */
export async function listFiles({ pieces = [] }: Directory, sources: ListingSources): Promise<ListedFile[]> {
  const listed: ListedFile[] = [];
  for (const file of pieces.flatMap(filesIn)) {
    const live = sources.library.glanceAt(file.audio).filter((entry) => entry.is('live'));
    const name = file.name.normalize().replace(/\.[^.]*$/, '');
    for (const entry of live.length > 1 ? await entriesOfFile(file, live, sources) : live)
      listed.push({ name, row: entry.cell(COLUMN.leader) || entry.row });
  }

  const at = (i: number): ListedFile => listed[i] as ListedFile;
  // Without a tie-break, the order of two files with one name would depend on which register arrived first.
  const idAt = (i: number): string => sources.library.glanceAtRow(at(i).row).audio;
  const compare = (a: number, b: number): number =>
    compareNames(at(a).name, at(b).name) || compareNames(idAt(a), idAt(b));
  return Array.from(await inTurns(sortedIndexes(listed.length, compare)), at);
}

/** Chooses among the entries of a file's audio: all tracks of its cue sheet, or else the one on the file's album. */
async function entriesOfFile(
  { fileStart }: ShownFile,
  entries: readonly LibrarySong[],
  { catalog }: ListingSources,
): Promise<readonly LibrarySong[]> {
  if (entries.some((entry) => entry.is('cueTrack')))
    return entries.toSorted((a, b) => (a.excerpt?.startFrames ?? 0) - (b.excerpt?.startFrames ?? 0));

  const shown = entries.find((entry) => entry.cell(COLUMN.shownFile) === cellOf(fileStart));
  if (shown) return [shown];

  // The library only knows one file of each entry, so the others have to be read.
  for (const entry of entries)
    if ((await catalog.uncorrected(entry.id)).some(({ file }) => file.startsWith(fileStart))) return [entry];
  return [];
}
