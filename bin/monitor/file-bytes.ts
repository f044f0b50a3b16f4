// Reads a file sequentially, in pieces of the sizes that the caller asks for.
import { closeSync, openSync, readSync } from 'node:fs';

const READ_BYTES = 256 * 1024;

export class FileBytes {
  /** Bytes taken so far. */
  offset = 0;
  readonly #file: number;
  #rest = Buffer.alloc(0);

  constructor(path: string) {
    this.#file = openSync(path, 'r');
  }

  /** @returns the next `count` bytes, or undefined if fewer are left */
  take(count: number): Buffer | undefined {
    while (this.#rest.byteLength < count) {
      const chunk = Buffer.allocUnsafe(READ_BYTES);
      const read = readSync(this.#file, chunk);
      if (read === 0) return undefined;
      this.#rest = Buffer.concat([this.#rest, chunk.subarray(0, read)]);
    }
    const taken = this.#rest.subarray(0, count);
    this.#rest = this.#rest.subarray(count);
    this.offset += count;
    return taken;
  }

  close(): void {
    closeSync(this.#file);
  }
}
