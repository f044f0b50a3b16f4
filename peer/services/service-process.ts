// Runs a service's jobs in a child process, for work that doesn't fit the heap of a service thread.
import { messageOf, PeerError } from '../../lib/errors.ts';
import { HelperProcess, type Connection as HelperConnection } from '../../lib/system/helper-process.ts';
import { SerialQueue } from '../../lib/async/serial-queue.ts';
import type { Millis } from '../../lib/time.ts';

/** The process answers each request with one of these. */
export type ProcessReply = { readonly value: unknown } | { readonly failure: string };

/** A connection to the running process, which remembers what earlier jobs sent to it. */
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

/** The longest request takes seconds for a million songs, and far longer on a busy Raspberry Pi. */
const HANG_MS: Millis = 120_000;

export class ServiceProcess<Request extends object> {
  readonly #helper: HelperProcess<Request, ProcessReply>;
  readonly #jobs = new SerialQueue();
  /** Jobs recognise a run of the process by its connection, so each run gets only one. */
  readonly #connections = new WeakMap<object, Connection<Request>>();
  readonly #onFailed: (why: string) => void;
  #isClosed = false;

  constructor({ script, onFailed, idleMs, hangMs = HANG_MS }: ServiceProcessOptions) {
    this.#helper = new HelperProcess({ script, idleMs, hangMs });
    this.#onFailed = onFailed;
  }

  /** The process id while it is running. */
  get pid(): number | undefined {
    return this.#helper.pid;
  }

  /** Runs jobs one after the other. A job that fails is repeated once, in a new process.
   *  @throws PeerError CLOSED after `close`; otherwise the error of the second attempt */
  run<T>(job: (connection: Connection<Request>) => Promise<T>): Promise<T> {
    return this.#jobs.run(() => this.#attempt(job).catch(() => this.#attempt(job)));
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#helper.close();
    await this.#jobs.settled();
  }

  async #attempt<T>(job: (connection: Connection<Request>) => Promise<T>): Promise<T> {
    if (this.#isClosed) throw new PeerError('CLOSED', 'the service has stopped');
    try {
      return await this.#helper.use((running) => {
        const connection = this.#connections.getOrInsertComputed(running, () => ({
          ask: (request: Request) => valueOf(running, request),
        }));
        return job(connection);
      });
    } catch (error) {
      if (!this.#isClosed) this.#onFailed(messageOf(error));
      throw error;
    }
  }
}

async function valueOf<Request>(running: HelperConnection<Request, ProcessReply>, request: Request): Promise<unknown> {
  const reply = await running.ask(request).catch((error: unknown) => ({ failure: messageOf(error) }));
  if ('failure' in reply) throw new PeerError('ROLE_UNAVAILABLE', `its process ${reply.failure}`);
  return reply.value;
}
