// A child process for work that would stall the peer or outgrow its heap. It starts with the first job and is killed
// soon after the last, because an idle one costs about 100 MB.
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { setPriority } from 'node:os';
import { fileURLToPath } from 'node:url';
import { spawn } from '../launcher/spawn.ts';
import type { Millis } from '../time.ts';

export interface HelperProcessOptions {
  readonly script: URL;
  /** A request fails after this long without a message from the process. */
  readonly hangMs: Millis;
  readonly idleMs?: Millis | undefined;
  readonly heapMibMax?: number;
  /** The child's scheduling priority, from `os.constants.priority`. Defaults to the peer's own. */
  readonly priority?: number;
}

/** A connection to the running process, which remembers what earlier jobs sent to it. */
export interface Connection<Request, Reply> {
  /**
   * @param isProgress picks out messages that only restart the hang timer
   * @throws ProcessFailure
   */
  ask(request: Request, isProgress?: (reply: Reply) => boolean): Promise<Reply>;
}

export class ProcessFailure extends Error {}

/** By default V8 lets up to 48 MiB of new objects pile up, which a computer with 512 MiB can't spare twice. */
const YOUNG_GENERATION = '--max-semi-space-size=4';
/** Makes glibc return large buffers to the system, instead of keeping them for each thread. Other systems ignore it. */
const ALLOCATOR = { MALLOC_ARENA_MAX: '1', MALLOC_MMAP_THRESHOLD_: String(2 ** 20) };
const IDLE_MS: Millis = 5_000;
/** A process that is blocked on a dead disk only exits when the disk responds, so `close` gives up on it. */
const CLOSE_MS: Millis = 1_000;

export class HelperProcess<Request extends object, Reply> {
  readonly #options: HelperProcessOptions;
  #running: { readonly child: ChildProcess; readonly connection: Connection<Request, Reply> } | undefined;
  #idleTimer: NodeJS.Timeout | undefined;

  constructor(options: HelperProcessOptions) {
    this.#options = options;
  }

  /** The process id while it is running. */
  get pid(): number | undefined {
    return this.#running?.child.pid;
  }

  /** Runs a job, starting the process if necessary. Jobs must not overlap. A job that throws kills the process. */
  async use<T>(job: (connection: Connection<Request, Reply>) => Promise<T>): Promise<T> {
    clearTimeout(this.#idleTimer);
    const { child, connection } = (this.#running ??= this.#start());
    // Only a busy process keeps the program alive.
    child.ref();
    child.channel?.ref();
    try {
      const result = await job(connection);
      if (!child.killed) release(child);
      this.#idleTimer = setTimeout(() => this.#kill(), this.#options.idleMs ?? IDLE_MS).unref();
      return result;
    } catch (error) {
      if (!child.killed) release(child);
      this.#kill();
      throw error;
    }
  }

  /** Kills the process and waits for it to exit. */
  async close(): Promise<void> {
    const child = this.#running?.child;
    this.#kill();
    if (child?.pid === undefined) return;
    child.ref();
    await once(child, 'close', { signal: AbortSignal.timeout(CLOSE_MS) }).catch(() => undefined);
    release(child);
  }

  #start(): { readonly child: ChildProcess; readonly connection: Connection<Request, Reply> } {
    const { script, hangMs, heapMibMax, priority } = this.#options;
    // The peer's own options are not inherited, because they may open a port for a debugger.
    const nodeOptions = [YOUNG_GENERATION, ...(heapMibMax === undefined ? [] : [`--max-old-space-size=${heapMibMax}`])];
    const child = spawn(process.execPath, [...nodeOptions, fileURLToPath(script)], {
      env: { ...process.env, NODE_OPTIONS: '', ...ALLOCATOR },
      serialization: 'advanced',
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
    });
    // 'close' follows an error too.
    child.on('error', () => {});
    child.on('close', () => {
      if (this.#running?.child === child) this.#running = undefined;
    });
    child.once('spawn', () => {
      try {
        if (priority !== undefined && child.pid !== undefined) setPriority(child.pid, priority);
      } catch {
        // The process runs at the peer's priority instead.
      }
    });
    return { child, connection: { ask: (request, isProgress) => ask(child, request, hangMs, isProgress) } };
  }

  #kill(): void {
    clearTimeout(this.#idleTimer);
    this.#running?.child.kill('SIGKILL');
    this.#running = undefined;
  }
}

function release(child: ChildProcess): void {
  child.unref();
  child.channel?.unref();
}

function ask<Reply>(
  child: ChildProcess,
  request: object,
  hangMs: Millis,
  isProgress?: (reply: Reply) => boolean,
): Promise<Reply> {
  return new Promise((resolve, reject) => {
    const finish = (): void => {
      clearTimeout(hang);
      child.off('message', onReply).off('close', onClose);
    };
    const fail = (reason: string): void => {
      finish();
      reject(new ProcessFailure(reason));
    };
    const onReply = (reply: Reply): void => {
      if (isProgress?.(reply)) return void hang.refresh();
      finish();
      resolve(reply);
    };
    const onClose = (): void => fail('exited unexpectedly');
    const hang = setTimeout(() => fail('stopped responding'), hangMs);
    child.on('message', onReply).on('close', onClose);
    if (child.connected) child.send(request, (error) => error && onClose());
    else onClose();
  });
}
