// Remembers where a person was before a jump, so that they can return there whichever button, command or app caused it.
import type { Millis } from '../time.ts';
import type { Jump } from './marks.ts';
import type { Recording } from './resumable.ts';

export const LONG_JUMP_MS: Millis = 5 * 60_000;
/** Someone who jumps again before hearing this much is still searching, and Undo returns to where that began. */
const LISTENED_MS: Millis = 15_000;
/** Replaces `LISTENED_MS` after short jumps, such as the step buttons, which people make on purpose. */
const LISTENED_AFTER_STEPS_MS: Millis = 3_000;

/** A search ends after this long, even if nothing was heard meanwhile. */
const SEARCH_MS: Millis = 2 * 60_000;

/** A position in a recording. */
export interface Spot {
  readonly recording: Recording;
  readonly positionMs: Millis;
}

/** The position counted from the start of the book; undefined if the file isn't among its parts. */
export function offsetOf(song: string, positionMs: Millis, parts: readonly Recording[]): Millis | undefined {
  let offsetMs = positionMs;
  for (const { id, durationMs } of parts) {
    if (id === song) return offsetMs;
    offsetMs += durationMs;
  }
  return undefined;
}

interface Move extends Spot {
  readonly isJump?: boolean | undefined;
  readonly lateByMs?: Millis | undefined;
}

interface Context {
  /** The jump that led to the place before the move. */
  readonly earlier: Jump | undefined;
  /** The time since that place was saved. */
  readonly restedMs: Millis;
  /** The recordings that share the place. */
  readonly parts: readonly Recording[];
}

/** The jump to store with a new place: this move, the search that it continues, or else the earlier one. */
export function jumpBetween(before: Spot, after: Move, { earlier, restedMs, parts }: Context): Jump | undefined {
  const landedMs = Math.round(after.positionMs);
  const target = offsetOf(after.recording.id, landedMs, parts) ?? Infinity;
  const distanceFrom = (song: string, positionMs: Millis): Millis => target - (offsetOf(song, positionMs, parts) ?? 0);

  const isSameFile = before.recording.id === after.recording.id;
  const movedMs = distanceFrom(before.recording.id, before.positionMs);
  // A phone that returns home reports only where its listening has ended.
  const isFar = movedMs < -LONG_JUMP_MS || (movedMs > LONG_JUMP_MS && after.lateByMs === undefined);
  if (!isFar && !after.isJump) return isSameFile ? earlier : undefined;

  const listenedMs = earlier?.isLong ? LISTENED_MS : LISTENED_AFTER_STEPS_MS;
  const isSearching =
    earlier !== undefined && restedMs <= SEARCH_MS && Math.abs(before.positionMs - earlier.landedMs) <= listenedMs;
  const { song, positionMs } = isSearching ? earlier : { song: before.recording.id, positionMs: before.positionMs };
  const isLong = Math.abs(distanceFrom(song, positionMs)) > LONG_JUMP_MS;

  // A small step doesn't take away the way back from a long jump.
  if (!isLong && !isSearching && earlier?.isLong && isSameFile) return earlier;
  return { song, positionMs, landedMs, isLong };
}
