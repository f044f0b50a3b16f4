// Reads from the first of several sources that delivers. A source whose disk stalls stays in the race while the next
// one is tried, because the disk may only be spinning up and there may be no copy.
import { setTimeout as delay } from 'node:timers/promises';
import { codeOf, DISK_IS_AWAY, PeerError, unwrapped } from '../../lib/errors.ts';
import type { Millis } from '../../lib/time.ts';
import { NotResponding } from '../gate/gate.ts';
import { gateOf } from '../gate/gates.ts';

/** The head start that the next source gets over a disk that is already slow. Without it, a read of every chunk would
 *  queue up on that disk. */
const HEAD_START_MS: Millis = 50;

export interface Race {
  /** Lets the next source start. */
  stalled(): void;
  /** Whether another source has delivered. */
  isOver(): boolean;
}

/** Resolves to null if it doesn't have what is wanted. */
export type ReadSource<T> = (race: Race) => Promise<T | null>;

/** Names no path, because it is sent to other computers. */
export const diskAway = (cause?: unknown): PeerError => new PeerError('UNREADABLE', DISK_IS_AWAY, { cause });

export const isDiskAway = (error: unknown): boolean => codeOf(error) === 'UNREADABLE';

/**
 * @param outer is told when only stalled sources are left
 * @throws if no source delivers and one has failed: `diskAway` if that was a reason, or else the last error
 */
export function firstToRead<T>(sources: readonly ReadSource<T>[], outer?: Race): Promise<T | null> {
  return new Promise((resolve, reject) => {
    let started = 0;
    let running = 0;
    let hasDelivered = false;
    let failure: unknown;
    const isOver = (): boolean => hasDelivered || outer?.isOver() === true;

    const advance = (): void => {
      if (hasDelivered) return;
      const source = isOver() ? undefined : sources[started];
      if (source) void run(source);
      else if (running > 0) outer?.stalled();
      else if (failure) reject(failure);
      else resolve(null);
    };
    const run = async (source: ReadSource<T>): Promise<void> => {
      const place = ++started;
      running += 1;
      try {
        const found = await source({ isOver, stalled: () => void (place === started && advance()) });
        if (found !== null) {
          hasDelivered = true;
          return resolve(found);
        }
      } catch (error) {
        if (!isDiskAway(failure)) failure = error;
      }
      running -= 1;
      if (place === started || running === 0) advance();
    };
    advance();
  });
}

/** Whether the disk of this path is slow or away. */
export const isStalled = (path: string): boolean => (gateOf(path)?.presence ?? 'present') !== 'present';

/** A source that reads at this path. */
export function diskSource<T>(path: string | undefined, read: () => Promise<T | null>): ReadSource<T> {
  const gate = path === undefined ? undefined : gateOf(path);
  if (!gate) return read;
  return async (race) => {
    if (gate.presence === 'slow') {
      race.stalled();
      await delay(HEAD_START_MS);
      if (race.isOver()) return null;
    }
    const stopListening = gate.onChange(() => race.stalled());
    try {
      const found = await read();
      if (found === null && gate.presence === 'away') throw diskAway();
      return found;
    } catch (error) {
      throw unwrapped(error) instanceof NotResponding ? diskAway(error) : error;
    } finally {
      stopListening();
    }
  };
}

/** Waits for work that a listener can do without. @returns null as soon as its disk stalls; the work continues */
export function skipIfSlow<T>(path: string | undefined, work: Promise<T>): Promise<T | null> {
  const gate = path === undefined ? undefined : gateOf(path);
  if (!gate) return work;
  return new Promise((resolve, reject) => {
    if (gate.presence !== 'present') resolve(null);
    const stopListening = gate.onChange(() => resolve(null));
    void work.then(resolve, reject).finally(stopListening);
  });
}
