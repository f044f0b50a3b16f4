// An open file whose calls pass through a gate (gate.ts). It holds a plain descriptor, which any thread can use.
import type { Stats, TimeLike } from 'node:fs';
import type { Call } from './calls.ts';
import type { Gate } from './gate.ts';

/** The part of Node's FileHandle that we use. */
export type FileHandle = Pick<GatedFile, keyof GatedFile>;

/** Long writes are split, so that each call meets the gate's deadline even over a slow connection. */
const WRITE_BYTES_MAX = 1024 * 1024;

export class GatedFile {
  readonly #gate: Pick<Gate, 'run'>;
  readonly #descriptor: number;
  readonly #pending = new Set<Promise<unknown>>();
  #hasWritten = false;
  #closing: Promise<void> | undefined;

  constructor(gate: Pick<Gate, 'run'>, descriptor: number) {
    this.#gate = gate;
    this.#descriptor = descriptor;
  }

  /** After a failure, `into` must not be used again: a read that was given up may still fill it. */
  async read(
    into: Uint8Array,
    offset: number,
    length: number,
    position: number | null,
  ): Promise<{ bytesRead: number }> {
    return { bytesRead: await this.#call('read', into.subarray(offset, offset + length), 0, length, position) };
  }

  async write(
    bytes: Uint8Array,
    offset = 0,
    length = bytes.byteLength - offset,
    position: number | null = null,
  ): Promise<{ bytesWritten: number }> {
    return { bytesWritten: await this.#call('write', bytes.subarray(offset, offset + length), 0, length, position) };
  }

  /** Writes everything at the current position. */
  async appendFile(contents: Uint8Array | string): Promise<void> {
    const bytes = typeof contents === 'string' ? Buffer.from(contents) : contents;
    for (let at = 0; at < bytes.byteLength;)
      at += (await this.write(bytes.subarray(at, at + WRITE_BYTES_MAX))).bytesWritten;
  }

  stat(): Promise<Stats> {
    return this.#call('fstat');
  }

  sync(): Promise<void> {
    return this.#call('fsync');
  }

  datasync(): Promise<void> {
    return this.#call('fdatasync');
  }

  truncate(length = 0): Promise<void> {
    return this.#call('ftruncate', length);
  }

  utimes(atime: TimeLike, mtime: TimeLike): Promise<void> {
    return this.#call('futimes', atime, mtime);
  }

  chmod(mode: number): Promise<void> {
    return this.#call('fchmod', mode);
  }

  chown(uid: number, gid: number): Promise<void> {
    return this.#call('fchown', uid, gid);
  }

  /** Waits for the calls in progress, because the system gives a closed descriptor's number to the next file. */
  close(): Promise<void> {
    return (this.#closing ??= Promise.allSettled(this.#pending).then(async () => {
      await this.#gate.run({ name: 'close', args: [this.#descriptor], isFlush: this.#hasWritten });
    }));
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #call<T>(name: Call['name'], ...args: unknown[]): Promise<T> {
    if (this.#closing) throw Object.assign(new Error('file closed'), { code: 'EBADF', syscall: name });
    this.#hasWritten ||= name === 'write';
    const isFlush = name === 'fsync' || name === 'fdatasync';
    const result = this.#gate.run({ name, args: [this.#descriptor, ...args], isFlush });
    this.#pending.add(result);
    try {
      return (await result) as T;
    } finally {
      this.#pending.delete(result);
    }
  }
}
