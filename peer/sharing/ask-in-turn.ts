// Asks one machine after another for the same thing, and also asks the next one if the last is silent for a while. So a
// machine that has just frozen only delays a song by a tenth of a second.
import { codeOf, PeerError } from '../../lib/errors.ts';
import type { PeerId } from '../../lib/ids.ts';
import type { Clock, Millis } from '../../lib/time.ts';
import { isDiskAway } from '../../storage/files/first-to-read.ts';
import type { ChunkLink } from '../transport/paths.ts';
import { DISTANT_PATIENCE, NEARBY_SILENT_MS, SILENT_MS } from './provider.ts';
import { NOT_OVERDUE } from './reach.ts';
import { isFinal } from './requests.ts';
import { unavailable } from './waiting.ts';

/** The time to wait for a provider to return, or for another one to announce its copy. */
export const PROVIDERS_WAIT_MS: Millis = 5_000;
/** The longest wait without progress, for machines that respond but never deliver. */
export const STALL_MS: Millis = 30_000;
export const CHECK_MS: Millis = 20;
const RETRY_MS: Millis = 250;
/** A shared reason for aborting, because the default one captures a stack trace each time. */
export const NO_LONGER_NEEDED = new PeerError('CANCELLED', 'the request is no longer needed');

export interface InTurn<T> {
  /** Machines that can be asked now. */
  readonly links: () => readonly ChunkLink[];
  /** @param heard call this whenever part of the answer arrives
   *  @returns undefined if the answer is wrong, and that machine is then not asked again */
  readonly ask: (link: ChunkLink, signal: AbortSignal, heard: () => void) => Promise<T | undefined>;
  readonly clock: Clock;
  /** How long to wait for a machine that has it, or for one to return. */
  readonly patienceMs?: Millis;
  readonly signal: AbortSignal;
}

/** @throws PeerError SONG_UNAVAILABLE if no machine delivers it, CANCELLED when `signal` aborts */
export function askInTurn<T>(options: InTurn<T>): Promise<T> {
  return new Promise((resolve, reject) => new Turns(options, resolve, reject).start());
}

/** The state of one call of `askInTurn`. */
class Turns<T> {
  readonly #options: InTurn<T>;
  readonly #resolve: (answer: T) => void;
  readonly #reject: (error: PeerError) => void;
  /** The requests in flight. */
  readonly #requests = new Set<AbortController>();
  #nearbyRequests = 0;
  /** The time at which each machine may be asked again. */
  readonly #retryAt = new Map<PeerId, Millis>();
  /** The time at which a request was last sent or timed out. */
  #askedAt: Millis;
  /** The time at which part of an answer last arrived. */
  #partAt: Millis;
  /** The time of the latest request or part of an answer. */
  #silentSince: Millis;
  /** The latest error, unless an earlier one said that a disk is away. */
  #cause: unknown;
  #cancelTimer: (() => void) | undefined;
  #isOver = false;

  constructor(options: InTurn<T>, resolve: (answer: T) => void, reject: (error: PeerError) => void) {
    this.#options = options;
    this.#resolve = resolve;
    this.#reject = reject;
    this.#silentSince = this.#askedAt = this.#partAt = options.clock.now();
  }

  start(): void {
    const { signal } = this.#options;
    signal.addEventListener('abort', this.#cancel, { once: true });
    if (signal.aborted) this.#cancel();
    else this.#check();
  }

  /** Gives up, asks another machine, or waits for the next check. */
  readonly #check = (): void => {
    const { clock, patienceMs = PROVIDERS_WAIT_MS } = this.#options;
    this.#cancelTimer?.();

    const now = clock.now();
    const hasWaitedTooLong = now - this.#askedAt >= patienceMs || now - this.#partAt >= STALL_MS;
    if (this.#requests.size === 0 && hasWaitedTooLong) {
      this.#stop();
      return this.#reject(unavailable(this.#cause));
    }

    const next = this.#isTimeToAsk(now) ? this.#nextLink(now) : undefined;
    this.#cancelTimer = clock.after(CHECK_MS, this.#check);
    if (next !== undefined) void this.#ask(next);
  };

  /** Each further request waits longer, because asking more machines doesn't help if our own connection is slow. */
  #isTimeToAsk(now: Millis): boolean {
    const running = this.#requests.size;
    const silentMs = SILENT_MS * (running > this.#nearbyRequests ? DISTANT_PATIENCE : 1);
    return running === 0 || now - this.#silentSince >= silentMs * 3 ** (running - 1);
  }

  /** Prefers machines on this LAN, and then those that aren't overdue. */
  #nextLink(now: Millis): ChunkLink | undefined {
    const ready = this.#options.links().filter(({ peer }) => (this.#retryAt.get(peer) ?? 0) <= now);
    const mayLeaveLan = this.#nearbyRequests === 0 || now - this.#silentSince >= NEARBY_SILENT_MS;
    const inOrder = [...NOT_OVERDUE.links(ready), ...ready];
    return inOrder.find(({ distant }) => !distant) ?? (mayLeaveLan ? inOrder[0] : undefined);
  }

  async #ask(link: ChunkLink): Promise<void> {
    const { ask, clock } = this.#options;
    // Aborting cancels the rest of a request when one part of it has failed.
    const request = new AbortController();
    this.#requests.add(request);
    if (!link.distant) this.#nearbyRequests += 1;
    this.#silentSince = this.#askedAt = clock.now();
    this.#retryAt.set(link.peer, Number.POSITIVE_INFINITY);

    try {
      const answer = await ask(link, request.signal, () => (this.#silentSince = this.#partAt = clock.now()));
      if (answer !== undefined && !this.#isOver) {
        this.#stop();
        return this.#resolve(answer);
      }
    } catch (error) {
      if (!isDiskAway(this.#cause)) this.#cause = error;
      // The wait starts again, or a disk that is spinning up would only get the time of one request.
      if (codeOf(error) === 'TIMED_OUT') this.#askedAt = clock.now();
      if (!isFinal(codeOf(error))) this.#retryAt.set(link.peer, clock.now() + RETRY_MS);
    } finally {
      if (!link.distant) this.#nearbyRequests -= 1;
      this.#requests.delete(request);
      request.abort(NO_LONGER_NEEDED);
    }

    if (!this.#isOver) this.#check();
  }

  readonly #cancel = (): void => {
    this.#stop();
    this.#reject(new PeerError('CANCELLED', 'the request is no longer needed'));
  };

  #stop(): void {
    this.#cancelTimer?.();
    this.#options.signal.removeEventListener('abort', this.#cancel);
    this.#isOver = true;
    for (const request of this.#requests) request.abort(NO_LONGER_NEEDED);
  }
}
