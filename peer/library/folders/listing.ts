// Finds the tracks that the files of a directory lead to.
import { sortedIndexes, type Steps } from '../../../lib/async/in-turns.ts';
import type { LibrarySong } from '../../../storage/library/album-artist-genre.ts';
import type { Library } from '../../../storage/library/library.ts';
import { COLUMN } from '../../../storage/library/table/columns.ts';
import { discOf, inPlayingOrder } from '../../../storage/library/track-order.ts';
import { compareNames } from './directories.ts';
import type { ShownFile } from './piece.ts';

export interface ListedFile {
  /** The file's name, without its extension. */
  readonly name: string;
  /** The row of its track. */
  readonly row: number;
}

/** The entry on a file's own album, or all tracks of its cue sheet in order. */
function entriesOfFile({ song, file }: ShownFile, library: Library): readonly LibrarySong[] {
  const live = library.glanceAt(song).filter((entry) => entry.is('live'));
  if (live.length < 2) return live;

  return live
    .filter((entry) => library.originalFilesOf(entry).some((original) => original.file === file))
    .sort((a, b) => (a.excerpt?.startFrames ?? 0) - (b.excerpt?.startFrames ?? 0));
}

/** The files that the library lists. A cue sheet's image is there once for each of its tracks. */
export const listedIn = (files: readonly ShownFile[], library: Library): ListedFile[] =>
  files.flatMap((file) => {
    const name = file.name.normalize().replace(/\.[^.]*$/, '');
    return entriesOfFile(file, library).map((entry) => ({ name, row: entry.cell(COLUMN.leader) || entry.row }));
  });

/** The rows in their album's order, if they are one whole album. Whole discs count too, because an album with a
 *  folder for each disc is played folder by folder. */
function inAlbumOrder(rows: ReadonlySet<number>, library: Library): number[] | undefined {
  const [first = 0] = rows;
  const album = library.glanceAtRow(first).album?.of;
  if (!album || album.isOthers || album.songs.size < rows.size) return undefined;

  const discs = new Set(Array.from(rows, (row) => discOf(library.glanceAtRow(row))));
  const onDiscs = [...album.songs].filter((song) => discs.has(discOf(song)));
  if (onDiscs.length !== rows.size || !onDiscs.every(({ row }) => rows.has(row))) return undefined;
  return inPlayingOrder(album.songs)
    .filter(({ row }) => rows.has(row))
    .map(({ row }) => row);
}

/** The rows of a folder's tracks: a whole album in its own order, and anything else in the order of the files' names.
 *  Each track is listed once. */
export function* rowsInOrder(listed: readonly ListedFile[], library: Library): Steps<number[]> {
  const ofAlbum = inAlbumOrder(new Set(listed.map(({ row }) => row)), library);
  if (ofAlbum) return ofAlbum;

  const at = (i: number): ListedFile => listed[i] as ListedFile;
  // Without a tie-break, the order of two files with one name would depend on which register arrived first.
  const audioAt = (i: number): string => library.glanceAtRow(at(i).row).audio;
  const compare = (a: number, b: number): number =>
    compareNames(at(a).name, at(b).name) || compareNames(audioAt(a), audioAt(b));
  const order = yield* sortedIndexes(listed.length, compare);

  // A copy has none of the spare capacity that spreading leaves.
  return [...new Set(Array.from(order, (i) => at(i).row))].slice();
}
