// Runs ffmpeg, which a machine may have or not. Its processes are few, and end with whoever reads them.
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { availableParallelism } from 'node:os';
import { PeerError } from '../../../lib/errors.ts';
import { outputOf, spawn } from '../../../lib/launcher/spawn.ts';
import type { Millis } from '../../../lib/time.ts';
import { FORMATS, type FormatName } from './formats.ts';

/** A listener who takes this long for one part plays it, and the process sleeps most of the time. */
const PLAYS_MS: Millis = 1_000;
/** A process that falls silent for this long is waiting for a disk or a computer, and needs no core. */
const SILENT_MS: Millis = 2_000;
/** Of what ffmpeg says, its progress included. */
const SAID_CHARACTERS = 4_096;
const ENCODERS_TIMEOUT_MS: Millis = 10_000;

/** The input is on this machine, where no proxy leads. */
const environment = (): NodeJS.ProcessEnv => ({ ...process.env, no_proxy: '*' });

const cancelled = (cause?: unknown): PeerError => new PeerError('CANCELLED', 'the listener disconnected', { cause });

export class Ffmpeg {
  readonly #atOnce: number;
  readonly #waiting = new Set<() => void>();
  readonly #children = new Set<ChildProcess>();
  readonly #closed = new AbortController();
  #working = 0;
  #formats: ReadonlySet<FormatName> | undefined;

  constructor({ atOnce = availableParallelism() }: { readonly atOnce?: number } = {}) {
    this.#atOnce = atOnce;
  }

  /** Formats that it can make here; none where it is missing. Somebody may install it while we run. */
  async formats(): Promise<ReadonlySet<FormatName>> {
    if (this.#formats) return this.#formats;
    try {
      const stdout = await outputOf('ffmpeg', ['-hide_banner', '-encoders'], ENCODERS_TIMEOUT_MS);
      const encoders = new Set(stdout.split('\n').map((line) => line.trim().split(/\s+/)[1]));
      this.#formats = new Set(
        (Object.keys(FORMATS) as FormatName[]).filter((name) => encoders.has(FORMATS[name].encoder)),
      );
      return this.#formats;
    } catch {
      return new Set();
    }
  }

  async isInstalled(): Promise<boolean> {
    await this.formats();
    return this.#formats !== undefined;
  }

  /** What ffmpeg writes. It waits while as many work as there are cores, and is ended when the reader stops.
   *  @returns how much of the song it has read, in milliseconds
   *  @throws PeerError UNREADABLE */
  async *run(options: readonly string[], signal: AbortSignal): AsyncGenerator<Uint8Array, Millis> {
    const stop = AbortSignal.any([signal, this.#closed.signal]);
    const release = await this.#turn(stop);
    const child = spawn('ffmpeg', options, {
      stdio: ['ignore', 'pipe', 'pipe'],
      env: environment(),
      windowsHide: true,
    });
    const ended = once(child, 'close') as Promise<[number | null]>;
    ended.catch(() => undefined); // told below
    const kill = (): void => void child.kill('SIGKILL');
    stop.addEventListener('abort', kill, { once: true });
    if (stop.aborted) kill();
    this.#children.add(child);
    let said = '';
    child.stderr.setEncoding('utf8').on('data', (text: string) => (said = (said + text).slice(-SAID_CHARACTERS)));
    let silence: NodeJS.Timeout | undefined;
    try {
      for await (const part of child.stdout) {
        silence = silence?.refresh() ?? setTimeout(release, SILENT_MS).unref();
        const plays = setTimeout(release, PLAYS_MS).unref();
        yield part as Buffer;
        clearTimeout(plays);
      }
      const [code] = await ended;
      stop.throwIfAborted();
      if (code !== 0) throw new Error(said.split('\n').find((line) => !/^\w+=/.test(line)) || `it exited with ${code}`);
      return Number([...said.matchAll(/out_time_us=(\d+)/g)].at(-1)?.[1] ?? 0) / 1_000;
    } catch (cause) {
      if (stop.aborted) throw cancelled(cause);
      throw new PeerError('UNREADABLE', `ffmpeg cannot read this song: ${(cause as Error).message}`, { cause });
    } finally {
      clearTimeout(silence);
      stop.removeEventListener('abort', kill);
      kill();
      release();
      this.#children.delete(child);
    }
  }

  /** Waits for its turn. @returns to be called when the work is done; a second call does nothing
   *  @throws PeerError CANCELLED */
  async #turn(signal: AbortSignal): Promise<() => void> {
    if (signal.aborted) throw cancelled();
    if (this.#working < this.#atOnce) this.#working++;
    else await this.#wait(signal);
    let isDone = false;
    return () => {
      if (isDone) return;
      isDone = true;
      const [next] = this.#waiting;
      if (next) next();
      else this.#working--;
    };
  }

  /** Resolves when somebody hands a turn over. */
  #wait(signal: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
      const leave = (): void => {
        this.#waiting.delete(begin);
        reject(cancelled());
      };
      const begin = (): void => {
        this.#waiting.delete(begin);
        signal.removeEventListener('abort', leave);
        resolve();
      };
      this.#waiting.add(begin);
      signal.addEventListener('abort', leave, { once: true });
    });
  }

  /** Ends all processes, and waits for their end. Listeners may take longer to notice. */
  async close(): Promise<void> {
    const running = [...this.#children].filter(
      ({ pid, exitCode, signalCode }) => pid && (exitCode ?? signalCode) === null,
    );
    const ends = running.map((child) => once(child, 'exit'));
    this.#closed.abort();
    await Promise.all(ends);
  }
}
