// The files in each named library, such as Kids, as the computers' `holding/library/` registers list them.
import type { FileId, SongId } from '../../lib/ids.ts';
import { isNamedLibrary, libraryIdOf } from '../../lib/music/libraries.ts';
import { LIBRARY_FILES, LIBRARY_FILES_KEY, type LibraryFiles } from '../../lib/protocol/folder-registers.ts';
import type { Operation } from '../../lib/protocol/operation.ts';
import type { Archive } from './snapshot/archive.ts';
import { Cells, ID_CELLS } from './table/cells.ts';
import { COLUMN } from './table/columns.ts';
import { RowIndex } from './table/row-index.ts';
import type { Row } from './table/row.ts';

export const LIBRARY_FILES_PREFIX = LIBRARY_FILES_KEY.prefix({});

const MARK = { audio: 0, file: ID_CELLS, library: 2 * ID_CELLS };

interface Register {
  readonly name: string;
  readonly rows: readonly number[];
}

export interface MarkedFile {
  readonly file: FileId;
  readonly library: number;
}

/** @returns undefined for a register that is cleared, or that only a newer version can read */
function filesIn({ key, value }: Operation): LibraryFiles | undefined {
  try {
    return value && LIBRARY_FILES_KEY.parse(key) ? LIBRARY_FILES.decode(value) : undefined;
  } catch {
    return undefined;
  }
}

export class NamedLibraries {
  readonly #marks = new Cells(MARK.library + 1);
  /** An index skips rows whose key is 0, so an id that happens to begin with zeros gets the key 1. */
  readonly #byAudio = new RowIndex((row) => this.#marks.get(row, MARK.audio) || 1);
  /** The registers by their origin and key. */
  #registers = new Map<string, Register>();
  #names: ReadonlyMap<number, string> | undefined;

  get isEmpty(): boolean {
    return this.#registers.size === 0;
  }

  /** The name of each library, by its id. If folders spell a name differently, all computers choose the same one. */
  get names(): ReadonlyMap<number, string> {
    if (this.#names) return this.#names;
    const spellings = new Set(Array.from(this.#registers.values(), ({ name }) => name));
    const lastToFirst = [...spellings].sort().reverse();
    return (this.#names = new Map(lastToFirst.map((name) => [libraryIdOf(name), name])));
  }

  /** The files with an entry's audio that are in a library. They may belong to another album. */
  filesWithAudioOf(entry: Row): MarkedFile[] {
    const marks = this.#marks;
    return this.#byAudio
      .rowsWith(entry.cell(COLUMN.audio) || 1)
      .filter((row) => marks.hasId(row, MARK.audio, entry.audio))
      .map((row) => ({
        file: marks.idAt<FileId>(row, MARK.file),
        library: marks.get(row, MARK.library),
      }));
  }

  /** The audio of each file that is in a library. */
  *audios(): Generator<SongId> {
    for (const { rows } of this.#registers.values())
      for (const row of rows) yield this.#marks.idAt<SongId>(row, MARK.audio);
  }

  /** Takes in one register. @returns the audios that it listed before, or lists now */
  set(operation: Operation): SongId[] {
    const key = operation.origin + operation.key;
    const before = (this.#registers.get(key)?.rows ?? []).map((row) => this.#remove(row));
    this.#registers.delete(key);
    this.#names = undefined;

    const listed = filesIn(operation);
    const library = listed && libraryIdOf(listed.name);
    if (!listed || !library || !isNamedLibrary(library)) return before;

    const rows = listed.files.map(({ song, file }) => this.#add(song, { file, library }));
    this.#registers.set(key, { name: listed.name, rows });
    return [...before, ...listed.files.map(({ song }) => song)];
  }

  persist(archive: Archive): void {
    for (const part of [this.#marks, this.#byAudio]) part.persist(archive);
    this.#registers = new Map(archive.value([...this.#registers]));
  }

  #add(audio: SongId, { file, library }: MarkedFile): number {
    const row = this.#marks.addRow();
    this.#marks.setId(row, MARK.audio, audio);
    this.#marks.setId(row, MARK.file, file);
    this.#marks.set(row, MARK.library, library);
    this.#byAudio.add(row);
    return row;
  }

  #remove(row: number): SongId {
    const audio = this.#marks.idAt<SongId>(row, MARK.audio);
    this.#byAudio.remove(row);
    this.#marks.removeRow(row);
    return audio;
  }
}
