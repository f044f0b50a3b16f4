// The files that one register lists in a directory. They are packed into two strings, because an object for each file
// would take four times the memory.
import { hash } from 'node:crypto';
import { ID_BYTES, type PeerId, type SongId } from '../../../lib/ids.ts';
import type { ShownFolder } from '../../../lib/protocol/folder-registers.ts';
import type { RegisterId } from '../../../storage/operation-batch.ts';
import { hashOf } from '../../../storage/library/names.ts';
import { CELL_DIGITS } from '../../../storage/library/table/cells.ts';

export interface Piece {
  /** See `digestOf`. */
  readonly register: string;
  readonly computer: PeerId;
  /** A character for each byte of each file's `audio` and `fileStart`. */
  readonly ids: string;
  readonly names: string;
  /** Changes with the register's value. */
  readonly checksum: number;
  /** Set by the first search that needs them, and cleared when its songs change. */
  words: NameWords | undefined;
}

/** Search words, each with a space before it. */
export interface NameWords {
  /** The words that are only in a file's name. */
  readonly own: string;
  readonly tags: string;
}

export interface ShownFile {
  readonly name: string;
  readonly audio: SongId;
  /** The first digits of the file's id, which are enough to tell it from other files with its audio. */
  readonly fileStart: string;
}

const FILE_BYTES = ID_BYTES + CELL_DIGITS / 2;
/** No file system allows this in a name. */
const SEPARATOR = '\0';

/** A short name for a register. */
export const digestOf = ({ origin, key }: RegisterId): string => hash('sha256', origin + key, 'binary');

export function pack(register: RegisterId, { path, files }: ShownFolder): Piece {
  const ids = files.map(({ song, file }) => song + file.slice(0, CELL_DIGITS)).join('');
  const names = files.map(({ name }) => name.replaceAll(SEPARATOR, '')).join(SEPARATOR);
  return {
    register: digestOf(register),
    computer: register.origin,
    ids: Buffer.from(ids, 'hex').toString('latin1'),
    names,
    checksum: hashOf([path, names, ids].join(SEPARATOR)),
    words: undefined,
  };
}

export function filesIn({ ids, names }: Piece): ShownFile[] {
  if (ids === '') return [];

  const bytes = Buffer.from(ids, 'latin1');
  return names.split(SEPARATOR).map((name, i) => ({
    name,
    audio: bytes.toString('hex', i * FILE_BYTES, i * FILE_BYTES + ID_BYTES) as SongId,
    fileStart: bytes.toString('hex', i * FILE_BYTES + ID_BYTES, (i + 1) * FILE_BYTES),
  }));
}

/** A quick test for pieces that have one of some audios. It compares three bytes, so it may err towards yes. */
export function mayHaveAny(audios: Iterable<SongId>): (piece: Piece) => boolean {
  const starts = new Set(Array.from(audios, (audio) => Number.parseInt(audio.slice(0, 6), 16)));
  return ({ ids }) => {
    for (let at = 0; at < ids.length; at += FILE_BYTES)
      if (starts.has((ids.charCodeAt(at) << 16) | (ids.charCodeAt(at + 1) << 8) | ids.charCodeAt(at + 2))) return true;
    return false;
  };
}
