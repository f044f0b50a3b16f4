// Keeps long recordings, such as DJ sets, out of radio, mixes and autoplay, unless those start from one.
import type { Millis } from '../time.ts';
import { LONG_MS } from './resumable.ts';

interface Timed {
  readonly durationMs: Millis;
}

export const isLong = (recording: Timed | undefined): boolean => (recording?.durationMs ?? 0) >= LONG_MS;

/** A radio doesn't start from long recordings just because its genre has one DJ set. A mix has no seeds. */
export const startsFromLong = (seeds: readonly Timed[]): boolean => seeds.length > 0 && seeds.every(isLong);
