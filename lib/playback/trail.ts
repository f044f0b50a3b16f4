// A bookmark's trail says where the place was during its last five minutes of plain listening. It shows how far the
// place has moved while a device was away (trips.ts).
import type { Millis, WallClock } from '../time.ts';
import { LONG_JUMP_MS } from './jumps.ts';
import type { Bookmark, Step } from './marks.ts';
import { START_MS } from './resumable.ts';

/** A device reports once a minute, and music apps every few seconds. */
export const TRAIL_STEPS_MAX = 8;

/** Undefined if the bookmark was changed without its trail, as by Mark as unfinished. */
export const trailOf = (bookmark: Bookmark | undefined): readonly Step[] | undefined =>
  bookmark && bookmark.trail?.at(-1)?.at === bookmark.at ? bookmark.trail : undefined;

/** The steps that remain when the place moves. Players go back a few seconds by themselves, which is no jump. */
export function trailAfter(trail: readonly Step[], movedMs: Millis, at: WallClock): Step[] {
  const earlier = movedMs < -START_MS ? [] : trail;
  const steps = earlier
    .map((step) => ({ at: step.at, behindMs: Math.max(0, Math.round(step.behindMs + movedMs)) }))
    .filter(({ behindMs }) => behindMs < LONG_JUMP_MS);
  steps.push({ at, behindMs: 0 });

  // Without the step that is closest to the one before it, the place seems to have moved only a little further.
  const gaps = steps.slice(1, -1).map(({ behindMs }, i) => (steps[i] as Step).behindMs - behindMs);
  if (steps.length > TRAIL_STEPS_MAX) steps.splice(1 + gaps.indexOf(Math.min(...gaps)), 1);
  return steps;
}
