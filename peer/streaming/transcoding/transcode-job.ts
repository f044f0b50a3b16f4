// One song on its way through ffmpeg to the disk, and those who listen to it meanwhile, each at its own speed.
import type { Millis } from '../../../lib/time.ts';
import type { TranscodedFile } from '../../../storage/cache/transcoded-songs.ts';

/** From here on it is finished, although nobody listens any more. */
const NEARLY = 0.8;
/** What ffmpeg read may be this much shorter than the song claims to be. */
const SHORTER_MS: Millis = 1_000;

interface MakingOptions {
  readonly file: TranscodedFile;
  readonly durationMs: Millis;
  readonly expectedBytes: number;
  /** Starts ffmpeg, until the signal aborts. */
  readonly run: (signal: AbortSignal) => AsyncGenerator<Uint8Array, Millis>;
}

/** `kept`: the whole song is on the disk. `noRoom`: only a part of it is, because the disk or the cache is full.
 *  `short`: all that could be read is there, and it is too little to keep. */
export type Outcome = 'kept' | 'noRoom' | 'short';

export class TranscodeJob {
  /** Rejects where ffmpeg cannot read the song. */
  readonly outcome: Promise<Outcome>;
  readonly #options: MakingOptions;
  readonly #stop = new AbortController();
  readonly #waiting = new Set<() => void>();
  #listeners = 0;
  #isOver = false;
  #closed: Promise<void> | undefined;

  constructor(options: MakingOptions) {
    this.#options = options;
    this.outcome = this.#make().finally(() => {
      this.#isOver = true;
      this.#wake();
      this.#closeUnused();
    });
    this.outcome.catch(() => undefined); // told to whoever listens
  }

  /** May somebody else listen? Not once it was given up. */
  get isOpen(): boolean {
    return !this.#isOver && !this.#stop.signal.aborted;
  }

  async #make(): Promise<Outcome> {
    const { file, durationMs, run } = this.#options;
    const output = run(this.#stop.signal);
    for (;;) {
      const { done, value } = await output.next();
      // A machine that goes while its song is read makes the result too short to keep.
      if (done && value < durationMs - SHORTER_MS) return 'short';
      if (done) return (await file.keep()) ? 'kept' : 'short';
      if (!(await file.write(value))) {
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

  #leave(): void {
    this.#listeners--;
    const { file, expectedBytes } = this.#options;
    if (this.#listeners === 0 && file.bytes < NEARLY * expectedBytes) this.#stop.abort();
    this.#closeUnused();
  }

  #closeUnused(): void {
    if (this.#isOver && this.#listeners === 0) this.#closed ??= this.#options.file.close();
  }

  /** Resolves when nothing of it is open any more. */
  async close(): Promise<void> {
    this.#stop.abort();
    await this.outcome.catch(() => undefined);
    await this.#closed;
  }

  /** All that is written, from the beginning, and then what comes. `outcome` tells whether that was everything. */
  async *read(signal: AbortSignal): AsyncGenerator<Uint8Array, void> {
    const { file } = this.#options;
    this.#listeners++;
    const wake = (): void => this.#wake();
    signal.addEventListener('abort', wake);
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
      signal.removeEventListener('abort', wake);
      this.#leave();
    }
  }
}
