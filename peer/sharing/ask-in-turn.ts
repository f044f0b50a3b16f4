// Asks one machine after the other for the same thing, the next one also when the last says nothing for a while. So a machine that
// froze a moment ago delays a song by a tenth of a second.
import { codeOf, PeerError } from '../../lib/errors.ts';
import type { PeerId } from '../../lib/ids.ts';
import type { Clock, Millis } from '../../lib/time.ts';
import { isDiskAway } from '../../storage/files/first-to-read.ts';
import type { ChunkLink } from '../transport/paths.ts';
import { DISTANT_PATIENCE, NEARBY_SILENT_MS, SILENT_MS } from './provider.ts';
import { NOT_OVERDUE } from './reach.ts';
import { isFinal } from './requests.ts';
import { unavailable } from './waiting.ts';

/** A provider may return, or another one announce its copy. */
export const PROVIDERS_WAIT_MS: Millis = 5_000;
/** Machines that answer, and never with what is right, are given up too. */
export const STALL_MS: Millis = 30_000;
export const LOOK_MS: Millis = 20;
const RETRY_MS: Millis = 250;
/** A shared reason for aborting, because the default one captures a stack trace each time. */
export const NO_LONGER_NEEDED = new PeerError('CANCELLED', 'the request is no longer needed');

export interface InTurn<T> {
  /** Machines that can be asked now. */
  readonly links: () => readonly ChunkLink[];
  /** @param heard to be called whenever a part has come @returns undefined where the answer is wrong: that machine is asked no more */
  readonly ask: (link: ChunkLink, signal: AbortSignal, heard: () => void) => Promise<T | undefined>;
  readonly clock: Clock;
  /** How long to wait for a machine that has it, or for one to return. */
  readonly patienceMs?: Millis;
  readonly signal: AbortSignal;
}

/** @throws PeerError SONG_UNAVAILABLE when nobody gives it, CANCELLED when `signal` aborts */
export function askInTurn<T>({ links, ask, clock, patienceMs = PROVIDERS_WAIT_MS, signal }: InTurn<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    let isOver = false;
    const requests = new Set<AbortController>();
    const restsUntil = new Map<PeerId, Millis>();
    let running = 0;
    let runningNearby = 0;

    let heardAt = clock.now();
    /** When somebody could be asked, and when a part of an answer came. */
    let askedAt = heardAt;
    let partAt = heardAt;

    let cause: unknown;
    let callOff = (): void => {};

    const end = (settle: () => void): void => {
      callOff();
      signal.removeEventListener('abort', cancel);
      isOver = true;
      for (const request of requests) request.abort(NO_LONGER_NEEDED);
      settle();
    };
    const cancel = (): void => end(() => reject(new PeerError('CANCELLED', 'the request is no longer needed')));

    const begin = async (link: ChunkLink): Promise<void> => {
      // Calls off what is left of a request when one part of it has failed.
      const request = new AbortController();
      requests.add(request);
      running += 1;
      if (!link.distant) runningNearby += 1;
      heardAt = askedAt = clock.now();
      restsUntil.set(link.peer, Number.POSITIVE_INFINITY);

      try {
        const answer = await ask(link, request.signal, () => (heardAt = partAt = clock.now()));
        if (answer !== undefined && !isOver) return end(() => resolve(answer));
      } catch (error) {
        if (!isDiskAway(cause)) cause = error;
        // The patience starts again, or a disk that is spinning up would only get the time of one request.
        if (codeOf(error) === 'TIMED_OUT') askedAt = clock.now();
        if (!isFinal(codeOf(error))) restsUntil.set(link.peer, clock.now() + RETRY_MS);
      } finally {
        running -= 1;
        if (!link.distant) runningNearby -= 1;
        requests.delete(request);
        request.abort(NO_LONGER_NEEDED);
      }

      if (!isOver) look();
    };

    const look = (): void => {
      callOff();
      const now = clock.now();
      if (running === 0 && (now - askedAt >= patienceMs || now - partAt >= STALL_MS)) {
        return end(() => reject(unavailable(cause)));
      }

      // Each further one waits longer: a slow line of our own is not made faster by asking more of them.
      const silentMs = SILENT_MS * (running > runningNearby ? DISTANT_PATIENCE : 1);
      const isTime = running === 0 || now - heardAt >= silentMs * 3 ** (running - 1);
      const ready = isTime ? links().filter(({ peer }) => (restsUntil.get(peer) ?? 0) <= now) : [];
      const mayLeaveLan = runningNearby === 0 || now - heardAt >= NEARBY_SILENT_MS;
      const inOrder = [...NOT_OVERDUE.links(ready), ...ready];
      const next = inOrder.find(({ distant }) => !distant) ?? (mayLeaveLan ? inOrder[0] : undefined);

      callOff = clock.after(LOOK_MS, look);
      if (next !== undefined) void begin(next);
    };

    signal.addEventListener('abort', cancel, { once: true });
    if (signal.aborted) cancel();
    else look();
  });
}
