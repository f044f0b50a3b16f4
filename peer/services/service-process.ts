// A child process for work that doesn't fit the heap of a service thread. It starts with the first job and exits soon
// after the last, so an idle peer pays nothing for it.
import { type ChildProcess, fork } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { PeerError } from '../../lib/errors.ts';
import type { Millis } from '../../lib/time.ts';

/** The process answers each request with one of these. */
export type ProcessReply = { readonly value: unknown } | { readonly failure: string };

/** One run of the process. It remembers what earlier jobs sent to it. */
export interface Connection<Request> {
  /** @throws PeerError ROLE_UNAVAILABLE if the process fails, hangs or exits */
  ask(request: Request): Promise<unknown>;
}

export interface ServiceProcessOptions {
  readonly script: URL;
  readonly onFailed: (why: string) => void;
  /** Tests replace these. */
  readonly idleMs?: Millis;
  readonly hangMs?: Millis;
}

const IDLE_MS: Millis = 5_000;
/** The longest request takes seconds for a million songs, and far longer on a busy Raspberry Pi. */
const HANG_MS: Millis = 120_000;

export class ServiceProcess<Request extends object> {
  readonly #options: ServiceProcessOptions;
  #running: { readonly child: ChildProcess; readonly connection: Connection<Request> } | undefined;
  #idleTimer: NodeJS.Timeout | undefined;
  #lastJob: Promise<unknown> = Promise.resolve();
  #isClosed = false;

  constructor(options: ServiceProcessOptions) {
    this.#options = options;
  }

  /** The process id while it is running. */
  get pid(): number | undefined {
    return this.#running?.child.pid;
  }

  /** Runs jobs one after the other. A job that fails is repeated once, in a new process.
   *  @throws PeerError CLOSED after `close`; otherwise the error of the second attempt */
  run<T>(job: (connection: Connection<Request>) => Promise<T>): Promise<T> {
    const done = this.#lastJob.then(() => this.#attempt(job).catch(() => this.#attempt(job)));
    this.#lastJob = done.catch(() => undefined);
    return done;
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.#end();
    await this.#lastJob;
  }

  async #attempt<T>(job: (connection: Connection<Request>) => Promise<T>): Promise<T> {
    if (this.#isClosed) throw new PeerError('CLOSED', 'the service has stopped');
    clearTimeout(this.#idleTimer);
    try {
      this.#running ??= this.#start();
      const result = await job(this.#running.connection);
      this.#idleTimer = setTimeout(() => this.#end(), this.#options.idleMs ?? IDLE_MS).unref();
      return result;
    } catch (error) {
      this.#end();
      if (!this.#isClosed) this.#options.onFailed((error as Error).message);
      throw error;
    }
  }

  #start(): { readonly child: ChildProcess; readonly connection: Connection<Request> } {
    const child = fork(fileURLToPath(this.#options.script), {
      // The peer's own options may open a port for a debugger.
      execArgv: [],
      env: { ...process.env, NODE_OPTIONS: '' },
      serialization: 'advanced',
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
    });
    // 'close' follows an error too.
    child.on('error', () => {});
    child.on('close', () => {
      if (this.#running?.child === child) this.#running = undefined;
    });
    return { child, connection: { ask: (request) => this.#ask(child, request) } };
  }

  #ask(child: ChildProcess, request: Request): Promise<unknown> {
    return new Promise((resolve, reject) => {
      const onReply = (reply: ProcessReply): void => {
        clearTimeout(hang);
        child.off('message', onReply).off('close', onClose);
        if ('failure' in reply) reject(new PeerError('ROLE_UNAVAILABLE', `its process ${reply.failure}`));
        else resolve(reply.value);
      };
      const onClose = (): void => onReply({ failure: 'exited unexpectedly' });
      const hang = setTimeout(() => onReply({ failure: 'stopped responding' }), this.#options.hangMs ?? HANG_MS);
      child.on('message', onReply).on('close', onClose);
      if (child.connected) child.send(request, (error) => error && onClose());
      else onClose();
    });
  }

  #end(): void {
    clearTimeout(this.#idleTimer);
    this.#running?.child.kill('SIGKILL');
    this.#running = undefined;
  }
}
