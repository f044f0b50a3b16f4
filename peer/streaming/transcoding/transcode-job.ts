// Transcodes one song with ffmpeg into a file, which any number of listeners can read meanwhile at their own pace.
import type { Millis } from '../../../lib/time.ts';
import type { TranscodedFile } from '../../../storage/cache/transcoded-songs.ts';
import { skipIfSlow } from '../../../storage/files/first-to-read.ts';
import type { Demand } from '../ffmpeg/schedule.ts';

/** Beyond this fraction, the job runs to completion even without listeners. */
const NEARLY_DONE = 0.8;
/** The tolerance by which ffmpeg's input may be shorter than the song's stated duration. */
const SHORTER_MS: Millis = 1_000;

interface TranscodeJobOptions {
  readonly file: TranscodedFile;
  readonly folder: string;
  readonly durationMs: Millis;
  readonly expectedBytes: number;
  /** The request that the job is started for. The caller must also pass it to `read`. */
  readonly demand: Demand;
  /** Runs ffmpeg until it finishes or the signal aborts. */
  readonly run: (demands: Iterable<Demand>, signal: AbortSignal) => AsyncGenerator<Uint8Array, Millis>;
}

/**
 * `kept`: the whole song is cached. `noRoom`: only part of it was written, because the cache is full or its disk has stalled.
 * `short`: everything readable was written, but it is too short to cache.
 */
export type Outcome = 'kept' | 'noRoom' | 'short';

export class TranscodeJob {
  /** Rejects if ffmpeg can't read the song. */
  readonly outcome: Promise<Outcome>;
  readonly #options: TranscodeJobOptions;
  readonly #stop = new AbortController();
  readonly #waiting = new Set<() => void>();
  readonly #listeners = new Set<Demand>();
  #isOver = false;
  #closed: Promise<void> | undefined;

  constructor(options: TranscodeJobOptions) {
    this.#options = options;
    this.#listeners.add(options.demand);
    this.outcome = this.#transcode().finally(() => {
      this.#isOver = true;
      this.#wake();
      this.#closeUnused();
    });
    this.outcome.catch(() => undefined); // listeners handle the error
  }

  /** Whether another listener can join: false once the job has finished or was aborted. */
  get isOpen(): boolean {
    return !this.#isOver && !this.#stop.signal.aborted;
  }

  get bytes(): number {
    return this.#options.file.bytes;
  }

  async #transcode(): Promise<Outcome> {
    const { file, folder, durationMs, run } = this.#options;
    const output = run(this.#listeners, this.#stop.signal);
    for (;;) {
      const { done, value } = await output.next();
      // If the provider goes offline mid-song, the result is too short to cache.
      if (done && value < durationMs - SHORTER_MS) return 'short';
      if (done) return (await file.keep()) ? 'kept' : 'short';
      if (!(await skipIfSlow(folder, file.write(value)))) {
        await output.return(0);
        return 'noRoom';
      }
      this.#wake();
    }
  }

  #wake(): void {
    for (const wake of this.#waiting) wake();
    this.#waiting.clear();
  }

  #leave(demand: Demand): void {
    this.#listeners.delete(demand);
    const { file, expectedBytes } = this.#options;
    if (this.#listeners.size === 0 && file.bytes < NEARLY_DONE * expectedBytes) this.#stop.abort();
    this.#closeUnused();
  }

  #closeUnused(): void {
    if (this.#isOver && this.#listeners.size === 0) this.#closed ??= this.#options.file.close();
  }

  /** Aborts the job and waits for it to clean up. */
  async close(): Promise<void> {
    this.#stop.abort();
    await this.outcome.catch(() => undefined);
    await this.#closed;
  }

  /** Streams the output from the start, following it as it grows. `outcome` says whether it was complete. */
  async *read(demand: Demand, signal: AbortSignal): AsyncGenerator<Uint8Array, void> {
    const { file } = this.#options;
    this.#listeners.add(demand);
    // A reader that has disconnected may never ask for another part, so `finally` isn't enough.
    const leave = (): void => {
      this.#leave(demand);
      this.#wake();
    };
    signal.addEventListener('abort', leave);
    try {
      for (let at = 0; !signal.aborted && !this.#closed;) {
        if (at < file.bytes) {
          const part = await file.read(at);
          at += part.byteLength;
          yield part;
        } else if (this.#isOver) return;
        else await new Promise<void>((resolve) => this.#waiting.add(resolve));
      }
    } finally {
      signal.removeEventListener('abort', leave);
      this.#leave(demand);
    }
  }
}
