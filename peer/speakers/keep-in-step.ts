// Keeps a loudspeaker at the place that the other ones of the house play. Small distances go by speed, which nobody
// hears. A jump costs up to 10 ms of silence, so it is for large ones.
import type { Millis } from '../../lib/time.ts';
import type { Place } from './output.ts';

/** Order to mpv. A speed holds until the next correction. */
export type Correction =
  | { readonly kind: 'speed'; readonly speed: number }
  | { readonly kind: 'jump'; readonly seconds: number };

/** Readings behind one correction. A single one may be wrong on a busy machine. */
const READINGS = 3;
/** Distance that makes an echo, and that speed needs 3 s for. */
const JUMP_MS: Millis = 30;
/** Time from a jump to its sound. */
const SEEK_MS: Millis = 10;
/** Distance that needs no correction. */
const NEAR_MS: Millis = 3;
/** Time in which speed makes up for a small distance. mpv hears of a speed 0.3 s before a listener does. */
const CATCH_UP_MS: Millis = 2_000;
/** A sixth of a semitone. */
const SPEED_CHANGE_MAX = 0.01;

/** Serves one track, or several that follow without a gap. Wants about five readings a second. */
export class KeepInStep {
  #distancesMs: readonly Millis[] = [];
  /** Distance that is worth a jump. It doubles until a jump ends near, or a slow machine would stutter for ever. */
  #jumpMs = JUMP_MS;

  /** @param should any moment, with the place that should be heard then */
  correct({ should, heard }: { readonly should: Place; readonly heard: Place }): Correction {
    const due = should.seconds + (heard.atMs - should.atMs) / 1_000;
    this.#distancesMs = [...this.#distancesMs, (heard.seconds - due) * 1_000].slice(-READINGS);
    if (this.#distancesMs.length < READINGS) return { kind: 'speed', speed: 1 };
    const distanceMs = this.#distancesMs.toSorted((a, b) => a - b)[(READINGS - 1) / 2] as Millis;
    if (Math.abs(distanceMs) > this.#jumpMs) {
      this.#jumpMs *= 2;
      this.#distancesMs = [];
      return { kind: 'jump', seconds: due + SEEK_MS / 1_000 };
    }
    if (Math.abs(distanceMs) < JUMP_MS / 2) this.#jumpMs = JUMP_MS;
    const change = Math.abs(distanceMs) < NEAR_MS ? 0 : distanceMs / CATCH_UP_MS;
    return { kind: 'speed', speed: 1 - Math.max(-SPEED_CHANGE_MAX, Math.min(SPEED_CHANGE_MAX, change)) };
  }
}
