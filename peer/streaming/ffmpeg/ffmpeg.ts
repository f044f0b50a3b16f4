// Runs ffmpeg, which may not be installed. The number of processes is limited, and each is killed if its reader stops.
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { availableParallelism, totalmem } from 'node:os';
import { PeerError } from '../../../lib/errors.ts';
import { outputOf, spawn } from '../../../lib/launcher/spawn.ts';
import { FFMPEG_PROCESSES_MAX, MEMORY_BYTES_PER_FFMPEG } from '../../../lib/limits.ts';
import { type Clock, type Millis, systemClock } from '../../../lib/time.ts';
import { FORMATS, type FormatName } from './formats.ts';
import type { Capacity, Demand } from './schedule.ts';
import { type Turn, Turns } from './turns.ts';

/** How much is kept of the end of ffmpeg's stderr, which has its errors and its progress reports. */
const SAID_CHARACTERS = 4_096;
const ENCODERS_TIMEOUT_MS: Millis = 10_000;

/** ffmpeg reads its input over HTTP from this computer, so it must not use a proxy. */
const environment = (): NodeJS.ProcessEnv => ({ ...process.env, no_proxy: '*' });

const cancelled = (cause?: unknown): PeerError => new PeerError('CANCELLED', 'the listener disconnected', { cause });

function affordableProcesses(): number {
  const memoryBytes = Math.min(totalmem(), process.constrainedMemory() || Infinity);
  return Math.min(FFMPEG_PROCESSES_MAX, Math.floor(memoryBytes / MEMORY_BYTES_PER_FFMPEG));
}

interface RunOptions {
  /** The requests that the run serves. They may change while it lasts. */
  readonly demands: Iterable<Demand>;
  /** The output's highest average bitrate. Without it, a listener always counts as about to run out of audio. */
  readonly kbps?: number | undefined;
  readonly signal: AbortSignal;
}

export class Ffmpeg {
  readonly #turns: Turns;
  readonly #children = new Set<ChildProcess>();
  readonly #closed = new AbortController();
  #formats: ReadonlySet<FormatName> | undefined;

  constructor({
    cores = availableParallelism(),
    processes = affordableProcesses(),
    clock = systemClock,
  }: Partial<Capacity> & { readonly clock?: Clock } = {}) {
    this.#turns = new Turns({ cores, processes }, clock);
  }

  /** The formats that ffmpeg can encode; none if it is missing. Its absence isn't cached, since it may be installed
   *  later. */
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

  /** Yields ffmpeg's output. The process runs when `schedule` gives it a turn, and is killed when the reader stops.
   *  @returns how much of the song it has read, in milliseconds
   *  @throws PeerError BUSY, CANCELLED, UNREADABLE */
  async *run(options: readonly string[], { demands, kbps, signal }: RunOptions): AsyncGenerator<Uint8Array, Millis> {
    const stop = AbortSignal.any([signal, this.#closed.signal]);
    if (stop.aborted) throw cancelled();

    const turn = this.#turns.join(demands);
    // A reader that has disconnected may never ask for another part, so `finally` isn't enough.
    stop.addEventListener('abort', turn.end, { once: true });
    try {
      await turn.wait();
      if (stop.aborted) throw cancelled();
      return yield* this.#output(options, { turn, kbps, stop });
    } finally {
      stop.removeEventListener('abort', turn.end);
      turn.end();
    }
  }

  async *#output(
    options: readonly string[],
    { turn, kbps = Infinity, stop }: Pick<RunOptions, 'kbps'> & { readonly turn: Turn; readonly stop: AbortSignal },
  ): AsyncGenerator<Uint8Array, Millis> {
    const child = spawn('ffmpeg', options, {
      stdio: ['ignore', 'pipe', 'pipe'],
      env: environment(),
      windowsHide: true,
    });
    const ended = once(child, 'close') as Promise<[number | null]>;
    ended.catch(() => undefined); // the error is thrown where `ended` is awaited

    const kill = (): void => void child.kill('SIGKILL');
    stop.addEventListener('abort', kill, { once: true });
    // The turn ends with the process, because reading the remaining output needs no core.
    child.once('exit', turn.end);
    this.#children.add(child);

    let said = '';
    child.stderr.setEncoding('utf8').on('data', (text: string) => (said = (said + text).slice(-SAID_CHARACTERS)));

    try {
      for await (const part of child.stdout) {
        yield part as Buffer;
        await turn.wait(((part as Buffer).byteLength * 8) / kbps);
      }

      const [code] = await ended;
      stop.throwIfAborted();
      // Progress reports have the form key=value, so the first other line is the error message.
      if (code !== 0) throw new Error(said.split('\n').find((line) => !/^\w+=/.test(line)) || `it exited with ${code}`);
      return Number([...said.matchAll(/out_time_us=(\d+)/g)].at(-1)?.[1] ?? 0) / 1_000;
    } catch (cause) {
      if (stop.aborted) throw cancelled(cause);
      throw new PeerError('UNREADABLE', `ffmpeg cannot read this song: ${(cause as Error).message}`, { cause });
    } finally {
      stop.removeEventListener('abort', kill);
      kill();
      this.#children.delete(child);
    }
  }

  /** Kills all processes, and waits until they have exited. Their readers may take longer to notice. */
  async close(): Promise<void> {
    const running = [...this.#children].filter(
      ({ pid, exitCode, signalCode }) => pid && (exitCode ?? signalCode) === null,
    );
    const ends = running.map((child) => once(child, 'exit'));
    this.#closed.abort();
    await Promise.all(ends);
  }
}
