// Lets yauzl read an archive through the gate of its folder (storage/gate), which gives up on a disk that hangs.
import { Readable } from 'node:stream';
import yauzl from 'yauzl';
import type { FileHandle } from '../../../storage/gate/fs.ts';
import { readAt } from '../../../storage/open-files.ts';

const BLOCK_BYTES = 256 * 1024;

export class ZipReader extends yauzl.RandomAccessReader {
  readonly #file: FileHandle;

  /** The caller closes the file. */
  constructor(file: FileHandle) {
    super();
    this.#file = file;
  }

  override _readStreamForRange(start: number, end: number): Readable {
    return Readable.from(this.#blocks(start, end), { objectMode: false });
  }

  async *#blocks(start: number, end: number): AsyncGenerator<Buffer> {
    for (let at = start; at < end;) {
      const block = await readAt(this.#file, at, Math.min(BLOCK_BYTES, end - at));
      if (block.byteLength === 0) return;
      at += block.byteLength;
      yield block;
    }
  }
}
