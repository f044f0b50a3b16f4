// Opening a file costs more than reading 64 KiB of it, and a stream reads a song in a hundred steps. So files stay open
// for a while: the least recently used is closed when there are too many, all others after a pause. A file is never
// closed under somebody who is reading it.
import { codeOf } from '../lib/errors.ts';
import { OPEN_FILES_MAX } from '../lib/limits.ts';
import type { Millis } from '../lib/time.ts';
import type { FileHandle } from './gate/fs.ts';

/** Longer than the pause between a player's requests; shorter than a person waits for "the disk is in use" to go away. */
const IDLE_MS: Millis = 10_000;
/** Long reads are split, so that each call meets its gate's deadline even over a slow connection. */
const READ_BYTES_MAX = 1024 * 1024;

interface Slot {
  readonly handle: Promise<FileHandle>;
  users: number;
  idleSince: Millis;
  /** Set once nobody new may use it; called when the last user has gone. */
  dropped?: () => void;
}

export class OpenFiles {
  /** In order of use. */
  readonly #slots = new Map<string, Slot>();
  #sweep: NodeJS.Timeout | undefined;
  readonly #idleMs: Millis;

  constructor(idleMs = IDLE_MS) {
    this.#idleMs = idleMs;
  }

  /** @param key names the file, and the version of it when an older one may still be open */
  async use<T>(key: string, open: () => Promise<FileHandle>, work: (handle: FileHandle) => Promise<T>): Promise<T> {
    let slot = this.#slots.get(key);
    this.#slots.delete(key);
    slot ??= { handle: open(), users: 0, idleSince: 0 };
    this.#slots.set(key, slot);
    slot.users++;
    try {
      this.#trim();
      return await work(await slot.handle);
    } catch (error) {
      // The next user opens it anew: this one may have been deleted, or its disk unplugged.
      if (this.#slots.get(key) === slot) void this.drop(key);
      throw error;
    } finally {
      slot.users--;
      slot.idleSince = performance.now();
      if (slot.users === 0) slot.dropped?.();
      this.#sweep ??= setTimeout(() => this.#closeIdle(), this.#idleMs).unref();
    }
  }

  /** Resolves when the file is closed, which waits for those who are reading it. */
  async drop(key: string): Promise<void> {
    const slot = this.#slots.get(key);
    if (slot === undefined) return;
    this.#slots.delete(key);
    if (slot.users > 0) await new Promise<void>((resolve) => (slot.dropped = resolve));
    await slot.handle.then((handle) => handle.close()).catch(() => {});
  }

  async close(): Promise<void> {
    clearTimeout(this.#sweep);
    await Promise.all([...this.#slots.keys()].map((key) => this.drop(key)));
  }

  get size(): number {
    return this.#slots.size;
  }

  #trim(): void {
    for (const [key, slot] of this.#slots) {
      if (this.#slots.size <= OPEN_FILES_MAX) return;
      if (slot.users === 0) void this.drop(key);
    }
  }

  #closeIdle(): void {
    const now = performance.now();
    for (const [key, slot] of this.#slots) if (slot.users === 0 && now - slot.idleSince >= this.#idleMs / 2) void this.drop(key);
    this.#sweep = this.#slots.size === 0 ? undefined : setTimeout(() => this.#closeIdle(), this.#idleMs).unref();
  }
}

/** Exactly `length` bytes from `position`, or fewer where the file ends. */
export const readAt = (handle: FileHandle, position: number, length: number): Promise<Buffer> =>
  readInto(handle, position, Buffer.allocUnsafe(length));

/** Like `readAt`, into a given buffer. @returns the part that was filled */
export async function readInto(handle: FileHandle, position: number, bytes: Buffer): Promise<Buffer> {
  let filled = 0;
  while (filled < bytes.byteLength) {
    const length = Math.min(READ_BYTES_MAX, bytes.byteLength - filled);
    const { bytesRead } = await handle.read(bytes, filled, length, position + filled);
    if (bytesRead === 0) break;
    filled += bytesRead;
  }
  return bytes.subarray(0, filled);
}

export async function writeAt(handle: FileHandle, position: number, bytes: Uint8Array): Promise<void> {
  let written = 0;
  while (written < bytes.byteLength) {
    const { bytesWritten } = await handle.write(bytes, written, bytes.byteLength - written, position + written);
    written += bytesWritten;
  }
}

/** Too many open files say nothing about the one that was to be opened. */
export const isShortage = (error: unknown): boolean => ['EMFILE', 'ENFILE'].includes(codeOf(error) ?? '');
