// Reads the first bytes of the many files of a cache at a start. A trip to the thread pool costs several times as much
// as a read from an SSD, so files are read directly for as long as the disk proves to be that quick.
import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { setImmediate } from 'node:timers/promises';
import type { Millis } from '../../lib/time.ts';
import { open } from '../gate/fs.ts';
import { gateOf } from '../gate/gates.ts';
import { readAt } from '../open-files.ts';

/** A read that takes longer has waited for a spinning or a network disk. */
const QUICK_MS: Millis = 1;
/** The number of files that go through the thread pool after a slow read. */
const POOLED_FILES = 32;
/** Direct reads block the event loop, so it gets a turn once they have taken this long. */
const TURN_MS: Millis = 10;

export interface Head {
  /** Fewer than were asked for if the file is shorter. */
  readonly bytes: Buffer;
  readonly fileBytes: number;
}

export class HeadReader {
  readonly #open: typeof open;
  #pooledFiles: number;
  #blockedMs: Millis = 0;
  #pause: Promise<void> | undefined;

  constructor(fs: { readonly open: typeof open }) {
    this.#open = fs.open;
    // Only the real file system can be read directly.
    this.#pooledFiles = fs.open === open ? 0 : Infinity;
  }

  async read(path: string, length: number): Promise<Head> {
    await this.#pause;
    // A disk behind a gate (../gate/gate.ts) may hang, so it is never read directly.
    if (this.#pooledFiles-- > 0 || gateOf(path)) return this.#readPooled(path, length);
    const startedAt = performance.now();
    try {
      return readDirectly(path, length);
    } finally {
      const tookMs = performance.now() - startedAt;
      if (tookMs > QUICK_MS) this.#pooledFiles = POOLED_FILES;
      this.#blockedMs += tookMs;
      if (this.#blockedMs > TURN_MS) [this.#blockedMs, this.#pause] = [0, setImmediate()];
    }
  }

  async #readPooled(path: string, length: number): Promise<Head> {
    await using handle = await this.#open(path, 'r');
    return { bytes: await readAt(handle, 0, length), fileBytes: (await handle.stat()).size };
  }
}

function readDirectly(path: string, length: number): Head {
  const fd = openSync(path, 'r');
  try {
    const bytes = Buffer.allocUnsafe(length);
    let filled = 0;
    for (let read = -1; read !== 0 && filled < length; filled += read)
      read = readSync(fd, bytes, filled, length - filled, filled);
    return { bytes: bytes.subarray(0, filled), fileBytes: fstatSync(fd).size };
  } finally {
    closeSync(fd);
  }
}
