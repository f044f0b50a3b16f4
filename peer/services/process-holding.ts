// Holds a role, which is a shared task leased to this peer, whose service works in a child process (service-process.ts)
// instead of a thread. The main thread answers the role's calls, because only it has the data that the process needs.
import { PeerError } from '../../lib/errors.ts';
import { SERVICE_CALLS_MAX } from '../../lib/limits.ts';
import { compareTokens, type FencingToken, type Role } from '../../lib/protocol/roles.ts';
import type { Millis } from '../../lib/time.ts';
import type { HoldingOptions } from './holding.ts';
import type { ServiceState } from './service.ts';
import { FAILURES_MAX } from './supervisor.ts';

export interface ProcessService {
  /** The same contract as `Service.handle`. */
  handle(method: string, params: unknown): Promise<unknown>;
  isRunning(): boolean;
  /** Reports each failure of the process. @returns a function that stops the reports */
  watch(onFailed: (why: string) => void): () => void;
}

type Options = Omit<HoldingOptions, 'program' | 'context'> & { readonly service: ProcessService };

export class ProcessHolding {
  readonly role: Role;
  token: FencingToken;
  readonly #options: Options;
  readonly #unwatch: () => void;
  #failures: readonly Millis[] = [];
  #calls = 0;

  constructor(options: Options) {
    this.#options = options;
    this.role = options.role;
    this.token = options.token;
    this.#unwatch = options.service.watch((why) => this.#failed(why));
  }

  async call(method: string, params: unknown): Promise<unknown> {
    if (this.#calls >= SERVICE_CALLS_MAX) throw new PeerError('BUSY', `the ${this.role} service is overloaded`);
    this.#calls += 1;
    try {
      return await this.#options.service.handle(method, params);
    } finally {
      this.#calls -= 1;
    }
  }

  /** A process that fails is replaced at once, so there is no unhealthy state. */
  async health(): Promise<ServiceState> {
    return { healthy: true, running: this.#options.service.isRunning() };
  }

  renew(token: FencingToken): void {
    if (compareTokens(token, this.token) > 0) this.token = token;
  }

  /** Jobs under way may finish, since it is safe for two peers to do them. */
  async stop(): Promise<void> {
    this.#unwatch();
  }

  end(): Promise<void> {
    return this.stop();
  }

  #failed(why: string): void {
    const { clock, times, onFailed, onGaveUp } = this.#options;
    const now = clock.now();
    this.#failures = [...this.#failures.filter((at) => now - at < times.forgetMs), now];
    onFailed(why);
    if (this.#failures.length >= FAILURES_MAX) onGaveUp(why);
  }
}
