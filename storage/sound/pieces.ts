// Reads the pieces of a song that are analysed: ten of 3 s, spread evenly. Together they tell nearly as much as the
// whole song, and cost a tenth. Short songs are read whole.
import { closeSync, constants, fstatSync, openSync } from 'node:fs';
import { PeerError } from '../../lib/errors.ts';
import { pathOnDisk } from '../../lib/system/path-bytes.ts';
import { readFully } from '../scanner/byte-source.ts';
import type { AnalysisStage, SoundFile } from './messages.ts';

export const PIECES = 10;
export const PIECE_SECONDS = 3;
/** A song below this length is read whole. */
export const WHOLE_SECONDS_MAX = 40;
/** The limit for a song that is read whole: 40 s of WAV with 96 kHz and 24 bits. */
const WHOLE_BYTES_MAX = 24_000_000;
/** The most that is read from the beginning of a song whose duration is unknown. */
const UNKNOWN_LENGTH_BYTES = 1_000_000;

export interface Piece {
  readonly bytes: Buffer;
  /** Whether the piece starts at the beginning of the audio. */
  readonly first: boolean;
}

export const isReadWhole = ({ durationMs }: SoundFile): boolean => durationMs < WHOLE_SECONDS_MAX * 1000;

/** A music file that is open. */
export class SongBytes {
  readonly file: SoundFile;
  readonly descriptor: number;
  readonly onProgress: (doing: AnalysisStage) => void;

  /** @throws PeerError FILE_CHANGED, and errors of the disk */
  constructor(file: SoundFile, onProgress: (doing: AnalysisStage) => void) {
    this.file = file;
    this.onProgress = onProgress;
    onProgress('reading');
    this.descriptor = openSync(pathOnDisk(file.path), constants.O_RDONLY | (constants.O_NONBLOCK ?? 0));
    const { prefixBytes, payloadBytes, suffixBytes } = file;
    if (fstatSync(this.descriptor).size === prefixBytes + payloadBytes + suffixBytes) return;
    this.close();
    throw new PeerError('FILE_CHANGED', 'has changed since it was scanned');
  }

  /** Bytes in front of the sound: headers and tags. */
  prefix(): Buffer {
    return this.#read(0, this.file.prefixBytes);
  }

  /** @param align a piece begins at a multiple of this many bytes */
  *pieces({ align = 1 } = {}): Generator<Piece> {
    const { prefixBytes, payloadBytes, durationMs } = this.file;
    if (isReadWhole(this.file)) {
      const bytes = Math.min(payloadBytes, durationMs > 0 ? WHOLE_BYTES_MAX : UNKNOWN_LENGTH_BYTES);
      yield { bytes: this.#read(prefixBytes, bytes), first: true };
      return;
    }
    const length = Math.ceil((payloadBytes * PIECE_SECONDS * 1000) / durationMs);
    for (let i = 0; i < PIECES; i++) {
      const start = Math.floor((((i + 0.5) / PIECES) * payloadBytes - length / 2) / align) * align;
      yield { bytes: this.#read(prefixBytes + start, length), first: false };
    }
  }

  /** @throws errors of the disk, if any part of the audio can't be read */
  readThrough(): void {
    const { prefixBytes, payloadBytes } = this.file;
    for (let at = 0; at < payloadBytes; at += UNKNOWN_LENGTH_BYTES)
      this.#read(prefixBytes + at, Math.min(UNKNOWN_LENGTH_BYTES, payloadBytes - at));
  }

  close(): void {
    closeSync(this.descriptor);
  }

  #read(offset: number, length: number): Buffer {
    this.onProgress('reading');
    const bytes = Buffer.allocUnsafe(length);
    const read = readFully(this.descriptor, bytes, { offset, length });
    this.onProgress('decoding');
    return bytes.subarray(0, read);
  }
}
