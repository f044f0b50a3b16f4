// The part of a directory that one register lists. Its files' names and ids stay in the database until they are needed,
// because they would double the memory that the tree takes.
import type { PeerId, SongId } from '../../../lib/ids.ts';
import { SHOWN_FOLDER, type ShownFolder } from '../../../lib/protocol/folder-registers.ts';
import { expectGarbage } from '../../../lib/system/heap-size.ts';
import { hashOf } from '../../../storage/library/names.ts';
import type { RegisterId } from '../../../storage/operation-batch.ts';
import type { OperationStore } from '../../../storage/operation-store.ts';
import { readable } from '../../user-data/base/merge.ts';

export interface Piece {
  readonly origin: PeerId;
  readonly key: string;
  /** The id of the named library that its directory is in, if any. */
  readonly library: number | undefined;
  /** The first bytes of each file's audio id, with a character for each byte. */
  readonly audioStarts: string;
  /** Changes with the register's value. */
  readonly checksum: number;
  /** Undefined until a search needs them, and again when its songs change. */
  words: NameWords | undefined;
}

/** Search words, each with a space before it. */
export interface NameWords {
  /** The words that are only in a file's name. */
  readonly own: string;
  readonly tags: string;
}

export type ShownFile = ShownFolder['files'][number];
export type PieceStore = Pick<OperationStore, 'held'>;

export interface PieceWithFiles {
  readonly piece: Piece;
  readonly files: readonly ShownFile[];
}

const START_BYTES = 3;
/** Some 10 ms of work. */
const PIECES_PER_READ = 32;

const startOf = (audio: SongId): string => audio.slice(0, 2 * START_BYTES);

export const pieceOf = ({ origin, key }: RegisterId, { path, files, library }: ShownFolder): Piece => ({
  origin,
  // A copy frees the database's row, which the key is a slice of.
  key: Buffer.from(key).toString(),
  library,
  audioStarts: Buffer.from(files.map(({ song }) => startOf(song)).join(''), 'hex').toString('latin1'),
  checksum: hashOf([path, ...files.map(({ name, file }) => name + file)].join('/') + (library ?? '')),
  words: undefined,
});

/** Reads the files of some pieces, in their order. Other work gets a turn between reads. */
export async function* withFiles(pieces: readonly Piece[], store: PieceStore): AsyncGenerator<PieceWithFiles> {
  for (let first = 0; first < pieces.length; first += PIECES_PER_READ) {
    const some = pieces.slice(first, first + PIECES_PER_READ);
    const registers = await store.held(some);
    if (first > 0) expectGarbage();
    for (const [i, piece] of some.entries()) {
      const value = registers[i]?.value;
      yield { piece, files: (value && readable(value, SHOWN_FOLDER.decode))?.files ?? [] };
    }
  }
}

/** A quick test for pieces that have one of some audios. It may err towards yes. */
export function mayHaveAny(audios: Iterable<SongId>): (piece: Piece) => boolean {
  const wanted = new Set(Array.from(audios, (audio) => Number.parseInt(startOf(audio), 16)));
  return ({ audioStarts: bytes }) => {
    for (let at = 0; at < bytes.length; at += START_BYTES)
      if (wanted.has((bytes.charCodeAt(at) << 16) | (bytes.charCodeAt(at + 1) << 8) | bytes.charCodeAt(at + 2)))
        return true;
    return false;
  };
}
