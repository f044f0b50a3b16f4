// Decides what a change of a queue means for a person's places: which one it leaves, where it starts, and which one it
// reaches. A computer calls this for every update of a queue, and the web app for the updates that it makes.
import type { EntryList, Listed } from '../music/queue-edits.ts';
import type { Millis } from '../time.ts';
import type { Anchor } from './follower.ts';
import type { Place } from './progress.ts';
import { areOneBook, isInCredits, type Recording, START_MS } from './resumable.ts';
import { type Arrival, listAt, type Start, type StartContext, startOf } from './start.ts';

/** A position that was heard longer ago than this comes from a device that was away. */
const LATE_MS: Millis = 10_000;
/** Makes an update report a paused position as heard long ago, so that it never replaces the person's place. */
export const NOT_HEARD_NOW = { placeAtMs: 0 } as const;
/** A device moves on by itself at most this long before the end, which leaves room for a crossfade. */
const ENDING_MS: Millis = 15_000;

/** The time since an update's position was heard; undefined if that was just now. @param now the shared clock */
export function latenessOf({ positionMs, placeAtMs }: Partial<Anchor>, now: Millis): Millis | undefined {
  if (positionMs === undefined || placeAtMs === undefined || now - placeAtMs <= LATE_MS) return undefined;
  return placeAtMs === NOT_HEARD_NOW.placeAtMs ? Infinity : now - placeAtMs;
}

/** A queue's position just before a change. */
export interface Playhead {
  readonly recording: Recording | undefined;
  readonly positionMs: Millis;
  readonly playing: boolean;
  /** Whether its owner is known to have listened up to here. */
  readonly isHeard: boolean;
  /** The last position that a device has reported, if `positionMs` was counted on from it. */
  readonly countedFromMs?: Millis | undefined;
  /** True if it has to resume where it is, because its position isn't the owner's saved place. */
  readonly keepsPosition?: boolean | undefined;
}

export type Cause =
  /** A new list, without a choice of where to begin. */
  | 'list'
  /** A new list, with a chosen entry. */
  | 'pick in list'
  /** An entry that the person has chosen. */
  | 'pick'
  /** The next entry: after the end of a song, through Next, or because the current one was removed. */
  | 'next'
  /** A device names the entry that it is playing, and may have gone on to it by itself. */
  | 'report'
  /** The queue has run out, and returns to its start. */
  | 'end'
  /** Anything else, such as a pause, a seek or another device. */
  | 'none';

export interface Move<Entry extends Listed> {
  /** The list after the change. */
  readonly list: EntryList<Entry>;
  readonly cause: Cause;
  /** The position that a device has reported, or that the person has chosen. */
  readonly positionMs: Millis | undefined;
  /** Whether the queue is playing afterwards. */
  readonly playing: boolean;
  /** Set if that position was heard a while ago. */
  readonly lateByMs?: Millis | undefined;
}

export interface Moved<Entry extends Listed> extends Start, EntryList<Entry> {
  /** The caller adds this to the person's progress, unless someone else has moved the queue. */
  readonly reached: Place | undefined;
}

/** The place at which a playing queue is interrupted. Leaving a recording during its credits finishes it. */
export function placeLeft(before: Playhead, { isLeaving }: { readonly isLeaving: boolean }): Place | undefined {
  const { recording, positionMs, playing, isHeard, countedFromMs } = before;
  if (!recording || !playing || !isHeard) return undefined;

  const isOver = isLeaving && isInCredits(positionMs, recording.durationMs);
  return { recording, positionMs, countedFromMs, ...(isOver && { isOver }) };
}

/** Adds the place that is left to `context.progress`, because the start may depend on it. */
export function movePlayhead<Entry extends Listed>(
  before: Playhead,
  move: Move<Entry>,
  context: StartContext<Entry>,
): Moved<Entry> {
  const { progress, recordingOf } = context;
  const { list, cause, playing, lateByMs } = move;
  const recordingAt = (index: number): Recording | undefined => list.entries[index] && recordingOf(list.entries[index]);

  // 1. Save where the queue was. A late report of the same recording says that it hasn't been playing after all.
  const isNewList = cause === 'list' || cause === 'pick in list';
  const isOther = recordingAt(list.index)?.id !== before.recording?.id;
  const isRestart = (move.positionMs ?? Infinity) < START_MS;
  const isLeaving =
    cause === 'list'
      ? !list.entries.some((entry) => recordingOf(entry)?.id === before.recording?.id)
      : isOther || isRestart || cause === 'next' || cause === 'end';
  const left = lateByMs === undefined || isOther ? placeLeft(before, { isLeaving }) : undefined;
  if (left) progress?.add(left);

  // 2. Find where it starts. A device that has gone on by itself reports the first moments of the next recording,
  //    which is no choice of that position.
  const isEnding = before.playing && (before.recording?.durationMs ?? Infinity) - before.positionMs <= ENDING_MS;
  const hasGoneOn = cause === 'report' && isOther && isRestart && isEnding;
  const arrival = arrivalOf(before, hasGoneOn ? { ...move, cause: 'next', positionMs: undefined } : move);
  const decided = arrival && startOf(list, arrival, context);
  const asReported = { index: list.index, positionMs: move.positionMs ?? before.positionMs };
  const start: Start =
    !decided || (hasGoneOn && decided.index === list.index && !decided.positionMs) ? asReported : decided;
  const started = { ...start, ...listAt(list, start, context) };

  // 3. Name the place that it has reached. Starting at the saved place reaches none, because nothing has been heard
  //    yet, and neither does a list that is only loaded.
  const { elsewhere } = start;
  const recording = (playing && elsewhere?.parts[0]) || recordingAt(start.index);
  const positionMs = playing && elsewhere ? elsewhere.positionMs : start.positionMs;
  const isNextPart = arrival?.kind === 'follows' && areOneBook(before.recording, recording);
  const isStart = arrival !== undefined && (playing || (arrival.kind === 'chosen' && !isNewList));
  const isOtherPart =
    isStart && recording?.kind === 'part' && progress?.continuationOf(recording)?.recording.id !== recording.id;
  const isGiven = arrival === undefined && move.positionMs !== undefined;
  if (!recording || !(isGiven || isNextPart || isOtherPart)) return { ...started, reached: undefined };

  const isElsewhere = isOther || Math.abs(positionMs - before.positionMs) > START_MS;
  const isJump = isElsewhere && (arrival === undefined || arrival.kind === 'chosen' || (isNextPart && !isEnding));
  return { ...started, reached: { recording, positionMs, isJump, lateByMs } };
}

/** Undefined if the position is given, or stays as it is. */
function arrivalOf(before: Playhead, { cause, positionMs, playing }: Move<Listed>): Arrival | undefined {
  if (positionMs !== undefined) return undefined;
  if (cause === 'end') return { kind: 'resumes', positionMs: 0 };
  if (cause === 'list') return { kind: 'list' };
  if (cause === 'next') return { kind: 'follows', previous: before.recording };
  if (cause !== 'none') return { kind: 'chosen' };

  const resumes = playing && !before.playing && !before.keepsPosition;
  return resumes ? { kind: 'resumes', positionMs: before.positionMs } : undefined;
}
