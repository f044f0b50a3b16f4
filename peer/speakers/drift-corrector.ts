// Keeps a speaker in sync with the other devices of its queue. A small drift is corrected by an inaudible change of
// speed, and a large one by a jump, which costs up to 10 ms of silence. Browsers schedule their audio themselves, so
// they correct a drift in their own engine, with tighter limits.
import type { Millis } from '../../lib/time.ts';
import type { Place } from './output.ts';

/** A command for mpv. A speed holds until the next correction. */
export type Correction =
  | { readonly kind: 'speed'; readonly speed: number }
  | { readonly kind: 'jump'; readonly seconds: number };

/** A correction uses the median of this many readings, since one may be wrong on a busy computer. */
const READINGS = 3;
/** A larger drift is heard as an echo, and would take over 3 s to correct by speed. */
const JUMP_MS: Millis = 30;
/** Time from a jump to its sound. */
const SEEK_MS: Millis = 10;
/** A smaller drift needs no correction. */
const NEAR_MS: Millis = 3;
/** A change of speed corrects a drift over this time. The change is heard 0.3 s after mpv is told. */
const CATCH_UP_MS: Millis = 2_000;
/** A sixth of a semitone. */
const SPEED_CHANGE_MAX = 0.01;

/** Serves one track, or several that follow without a gap. Expects about five readings a second. */
export class DriftCorrector {
  #driftsMs: readonly Millis[] = [];
  /** The drift that is worth a jump. It doubles until a jump lands close, or a slow computer would stutter forever. */
  #jumpMs = JUMP_MS;

  /** @param should the position that should be heard at some moment, which need not be the moment of `heard` */
  correct({ should, heard }: { readonly should: Place; readonly heard: Place }): Correction {
    const due = should.seconds + (heard.atMs - should.atMs) / 1_000;
    this.#driftsMs = [...this.#driftsMs, (heard.seconds - due) * 1_000].slice(-READINGS);
    if (this.#driftsMs.length < READINGS) return { kind: 'speed', speed: 1 };
    const driftMs = this.#driftsMs.toSorted((a, b) => a - b)[(READINGS - 1) / 2] as Millis;
    if (Math.abs(driftMs) > this.#jumpMs) {
      this.#jumpMs *= 2;
      this.#driftsMs = [];
      return { kind: 'jump', seconds: due + SEEK_MS / 1_000 };
    }
    if (Math.abs(driftMs) < JUMP_MS / 2) this.#jumpMs = JUMP_MS;
    const change = Math.abs(driftMs) < NEAR_MS ? 0 : driftMs / CATCH_UP_MS;
    return { kind: 'speed', speed: 1 - Math.max(-SPEED_CHANGE_MAX, Math.min(SPEED_CHANGE_MAX, change)) };
  }
}
