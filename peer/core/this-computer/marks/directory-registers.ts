// Works out the registers that announce one directory. Only what is built here ever leaves the computer.
import { createHmac } from 'node:crypto';
import { sep } from 'node:path';
import { crc32 } from 'node:zlib';
import { EPOCH_BYTES, ID_BYTES } from '../../../../lib/ids.ts';
import { VALUE_BYTES_MAX } from '../../../../lib/limits.ts';
import { libraryIdOf } from '../../../../lib/music/libraries.ts';
import {
  LIBRARY_FILES,
  LIBRARY_FILES_KEY,
  SHOWN_FOLDER,
  SHOWN_FOLDER_KEY,
} from '../../../../lib/protocol/folder-registers.ts';
import type { Value } from '../../../../lib/protocol/operation.ts';
import { displayPath } from '../../../../lib/system/path-bytes.ts';
import type { SongFile } from '../../../../storage/file-store.ts';
import { isBelow } from '../../../../storage/scanner/folders/is-below.ts';
import type { LibraryMark } from '../../settings/settings-format.ts';

/** The marks that count at the moment. All paths are real paths. */
export interface Marks {
  readonly musicFolders: readonly string[];
  readonly shown: readonly string[];
  readonly libraries: readonly LibraryMark[];
  /** Keys the directories' ids, so that nobody can check a guessed name against one. */
  readonly secret: string;
}

/** The numbers of this many halvings fit into a key. */
const SPLITS_MAX = 18;
/** Each file takes at least its two ids. */
const PIECE_FILES_MAX = VALUE_BYTES_MAX / (2 * ID_BYTES);

export const isAtOrBelow = (path: string, folder: string): boolean => path === folder || isBelow(path, folder);

/** The innermost of these folders that contains the path. */
export function nearest(folders: readonly string[], path: string): string | undefined {
  return folders.filter((folder) => isAtOrBelow(path, folder)).sort((a, b) => b.length - a.length)[0];
}

/** The two kinds have different ids, or a library's registers would reveal when a directory was hidden. */
const idOf = (kind: 'folder' | 'library', directory: string, { secret }: Pick<Marks, 'secret'>): string =>
  createHmac('sha256', secret).update(`${kind}\0${directory}`).digest().toString('hex', 0, EPOCH_BYTES);

/** The beginning of the keys of a directory's library registers. */
export const libraryPrefixOf = (directory: string, marks: Pick<Marks, 'secret'>): string =>
  LIBRARY_FILES_KEY.prefix({ directory: idOf('library', directory, marks) });

/** The beginnings of the keys of all registers that this directory can have. */
export const prefixesOf = (directory: string, marks: Marks): string[] => [
  SHOWN_FOLDER_KEY.prefix({ directory: idOf('folder', directory, marks) }),
  libraryPrefixOf(directory, marks),
];

interface Packing<File> {
  readonly encode: (files: File[]) => Value;
  readonly hashOf: (file: File) => number;
}

/** Halves the files by their hashes until each part fits into a register, so that a new file changes only one piece of
 *  a large directory. The halves of piece N are 2N + 1 and 2N + 2. A file whose path alone is too long is left out. */
function* piecesOf<File>(files: File[], packing: Packing<File>, piece = 0, splits = 0): Generator<[string, Value]> {
  if (files.length === 0) return;
  const value = files.length <= PIECE_FILES_MAX ? packing.encode(files) : undefined;
  if (value && value.byteLength <= VALUE_BYTES_MAX) return yield [String(piece), value];
  if (splits === SPLITS_MAX) return;

  for (const bit of [0, 1]) {
    const half = files.filter((file) => ((packing.hashOf(file) >>> splits) & 1) === bit);
    yield* piecesOf(half, packing, 2 * piece + 1 + bit, splits + 1);
  }
}

function libraryOf(directory: string, { libraries }: Marks): LibraryMark | undefined {
  const marked = libraries.map(({ path }) => path);
  return libraries[marked.indexOf(nearest(marked, directory) ?? '')];
}

function* shownRegisters(directory: string, songs: readonly SongFile[], marks: Marks): Generator<[string, Value]> {
  // A music folder inside another has its own switch.
  const root = nearest(marks.musicFolders, directory);
  if (root === undefined || !marks.shown.includes(root)) return;

  const path = directory.slice(root.length).split(sep).filter(Boolean).map(displayPath);
  const files = songs.map(({ name, song, file }) => ({ name: displayPath(name), song, file, hash: crc32(name) }));
  const mark = libraryOf(directory, marks);
  const library = mark && libraryIdOf(mark.name);
  const id = idOf('folder', directory, marks);
  const pieces = piecesOf(files, {
    encode: (some) => SHOWN_FOLDER.encode({ path, files: some, library }),
    hashOf: ({ hash }) => hash,
  });
  for (const [piece, value] of pieces) yield [SHOWN_FOLDER_KEY.of({ directory: id, piece }), value];
}

function* libraryRegisters(directory: string, songs: readonly SongFile[], marks: Marks): Generator<[string, Value]> {
  const library = libraryOf(directory, marks);
  if (!library) return;

  const files = [...new Map(songs.map((song) => [song.file, song])).values()];
  const id = idOf('library', directory, marks);
  const pieces = piecesOf(files, {
    // The files are sorted by id, because their order would say something about their names.
    encode: (some) => LIBRARY_FILES.encode({ name: library.name, files: some.sort(byFileId) }),
    hashOf: ({ file }) => Number.parseInt(file.slice(0, 6), 16),
  });
  for (const [piece, value] of pieces) yield [LIBRARY_FILES_KEY.of({ directory: id, piece }), value];
}

const byFileId = (a: SongFile, b: SongFile): number => (a.file < b.file ? -1 : 1);

/** The keys and values for the songs that lie directly in a directory. */
export function* registersOf(directory: string, songs: readonly SongFile[], marks: Marks): Generator<[string, Value]> {
  yield* shownRegisters(directory, songs, marks);
  yield* libraryRegisters(directory, songs, marks);
}
