// How long somebody waits who wants to switch a machine off: as long as songs go over to others, and not much longer.
import type { LeavingJson } from './api/copies.ts';
import { STUCK_MS } from './hand-over.ts';
import type { Millis } from './time.ts';

/** Like STUCK_MS, while others are fetching, from wherever: one large song takes long. */
export const SLOW_MS: Millis = 300_000;

type Facts = Pick<LeavingJson, 'total' | 'unconfirmed' | 'others' | 'inSync' | 'scanning'>;

export class LeaveWait {
  #least = Number.POSITIVE_INFINITY;
  #leastTotal = Number.POSITIVE_INFINITY;
  #progressAt: Millis = 0;

  /** What the machine says now. `stuck`: it will not come to an end by waiting. `withdrawn`: it does not say any more that it leaves. */
  step(leaving: Facts & Pick<LeavingJson, 'leaving' | 'underWay' | 'verification'>, now: Millis): 'done' | 'waiting' | 'stuck' | 'withdrawn' {
    const { total, unconfirmed, underWay, scanning } = leaving;
    // others rely on it again, whatever they have
    if (!leaving.leaving) return 'withdrawn';
    if (isDone(leaving)) return 'done';
    // only the sum says that it goes on: that others have room, or fetch something, does not
    const left = total + unconfirmed;
    if (left < this.#least) this.#progressAt = now;
    // A song that has been copied may wait a long time to be verified, so copying it is progress too.
    if (total < this.#leastTotal) this.#progressAt = now;
    this.#leastTotal = scanning ? Number.POSITIVE_INFINITY : Math.min(this.#leastTotal, total);
    // what a scan finds is more to do, and no step back
    this.#least = scanning ? Number.POSITIVE_INFINITY : Math.min(this.#least, left);
    const isWorking = underWay > 0 || (leaving.verification?.waiting ?? 0) > 0;
    return now - this.#progressAt > (isWorking ? SLOW_MS : STUCK_MS) ? 'stuck' : 'waiting';
  }
}

/** May the machine be switched off? Without another one there is nobody to have what it has. */
export const isDone = ({ total, unconfirmed, others, inSync, scanning }: Facts): boolean => others > 0 && inSync > 0 && total === 0 && unconfirmed === 0 && !scanning;

/** This normally passes, because a computer reports its damaged originals and is then given copies of them. */
export const isOnlyDamageLeft = ({ total, unconfirmed, verification }: Pick<LeavingJson, 'total' | 'unconfirmed' | 'verification'>): boolean =>
  total === 0 && unconfirmed > 0 && unconfirmed === verification?.damaged;
