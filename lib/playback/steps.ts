// Decides what Next, Previous and a step of some seconds do. In a book they move by chapter, else by file, else by
// seconds. The web app and the computers carry out the same decision.
import type { Chapter } from '../music/extended-tags.ts';
import type { EntryList, Listed } from '../music/queue-edits.ts';
import type { Millis } from '../time.ts';
import { nextChapterMs } from './chapters.ts';
import { areOneBook, isSpoken, type Recording } from './resumable.ts';

export const STEP_BACK_MS: Millis = 15_000;
export const STEP_FORWARD_MS: Millis = 30_000;
/** After this long, Previous restarts the current song or chapter. */
const RESTART_MS: Millis = 3_000;

export type Step = { readonly kind: 'next' | 'previous' } | { readonly kind: 'by'; readonly ms: Millis };

export type Destination =
  /** A chosen position. Playback neither starts nor pauses. */
  | { readonly kind: 'position'; readonly index: number; readonly positionMs: Millis }
  /** Another entry begins to play. `startOf` decides where, for an arrival of this kind. */
  | { readonly kind: 'chosen' | 'follows'; readonly index: number };

export interface StepContext<Entry extends Listed> {
  readonly list: EntryList<Entry>;
  readonly positionMs: Millis;
  /** The chapters of the current file. They only count in a book. */
  readonly chapters: readonly Chapter[];
  /** The chapters of the entry before it. */
  readonly chaptersBefore: readonly Chapter[];
  /** The entries that are next and previous in the queue, if any. */
  readonly nextIndex: number | undefined;
  readonly previousIndex: number | undefined;
  readonly recordingOf: (entry: Entry) => Recording | undefined;
}

/** @returns undefined if there is nowhere to go */
export function destinationOf<Entry extends Listed>(step: Step, context: StepContext<Entry>): Destination | undefined {
  const { list, positionMs, nextIndex, previousIndex } = context;
  if (list.entries.length === 0) return undefined;
  if (step.kind === 'by') return movedBy(step.ms, context);

  const { index } = list;
  const recording = recordingAt(index, context);
  const isBook = isSpoken(recording);
  const chapters = isBook ? context.chapters : [];
  const movesBySeconds = isBook && chapters.length < 2 && !hasOtherFile(context);

  if (step.kind === 'next') {
    if (movesBySeconds && index === list.entries.length - 1) return movedBy(STEP_FORWARD_MS, context);
    const startMs = nextChapterMs(chapters, positionMs);
    if (startMs !== undefined) return { kind: 'position', index, positionMs: startMs };
    return nextIndex === undefined ? undefined : { kind: 'follows', index: nextIndex };
  }

  if (movesBySeconds) return movedBy(-STEP_BACK_MS, context);
  // A station has no start to return to.
  const isAtStart = positionMs <= RESTART_MS || recording === undefined;
  if (isAtStart && previousIndex !== undefined) return backTo(previousIndex, context);
  const chapter = chapters.findLast(({ startMs }) => startMs < positionMs - RESTART_MS);
  return { kind: 'position', index, positionMs: chapter?.startMs ?? 0 };
}

/** Previous leads from the start of a book's file to the last chapter of the file before it. */
function backTo<Entry extends Listed>(index: number, context: StepContext<Entry>): Destination {
  const from = context.list.index;
  const isInBook = index === from - 1 && areOneBook(recordingAt(index, context), recordingAt(from, context));
  const last = isInBook ? context.chaptersBefore.at(-1) : undefined;
  return last ? { kind: 'position', index, positionMs: last.startMs } : { kind: 'chosen', index };
}

function recordingAt<Entry extends Listed>(index: number, context: StepContext<Entry>): Recording | undefined {
  const entry = context.list.entries[index];
  return entry && context.recordingOf(entry);
}

/** Whether the list has another file of the current book or podcast. */
function hasOtherFile<Entry extends Listed>(context: StepContext<Entry>): boolean {
  const { id, book } = recordingAt(context.list.index, context) ?? {};
  const isOtherFile = (one: Recording | undefined): boolean => one?.book === book && one?.id !== id;
  return book !== undefined && context.list.entries.some((entry) => isOtherFile(context.recordingOf(entry)));
}

/** A step may lead into the neighbouring file of a book. */
function movedBy<Entry extends Listed>(ms: Millis, context: StepContext<Entry>): Destination {
  const { index } = context.list;
  const recording = recordingAt(index, context);
  const durationMs = recording?.durationMs ?? 0;
  const targetMs = context.positionMs + ms;

  const isBack = targetMs < 0;
  const beside = isBack ? index - 1 : index + 1;
  const canPlay = beside === (isBack ? context.previousIndex : context.nextIndex);
  const neighbour = canPlay && (isBack || targetMs >= durationMs) ? recordingAt(beside, context) : undefined;
  if (!neighbour || !areOneBook(recording, neighbour))
    return { kind: 'position', index, positionMs: Math.min(Math.max(0, targetMs), durationMs) };

  const inNeighbourMs = isBack ? neighbour.durationMs + targetMs : targetMs - durationMs;
  // A file that is shorter than the step plays from its start.
  const fits = inNeighbourMs >= 0 && inNeighbourMs < neighbour.durationMs;
  return { kind: 'position', index: beside, positionMs: fits ? inNeighbourMs : 0 };
}
