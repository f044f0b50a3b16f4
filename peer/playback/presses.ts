// Turns the buttons of a remote control into updates. They depend on where the queue is, so this runs in the queue's
// turn: two quick presses of Next move two chapters.
import type { QueueUpdate } from '../../lib/api/playback.ts';
import { PeerError } from '../../lib/errors.ts';
import type { Chapter } from '../../lib/music/extended-tags.ts';
import { playableIn, previousIndex } from '../../lib/playback/next.ts';
import type { Cause } from '../../lib/playback/playhead.ts';
import { destinationOf } from '../../lib/playback/steps.ts';
import type { Queue } from '../user-data/queues/queue.ts';
import { positionAt } from './position.ts';
import type { QueueMoment } from './queue-places.ts';
import { nextIndexIn, type QueueRules } from './skip-rules.ts';

export type Press = 'next' | 'previous' | 'toggle';

export interface PressContext extends QueueMoment {
  readonly rules: QueueRules;
  /** The chapters of the current file and of the one before it. They are only loaded for a press. */
  readonly chapters?: readonly Chapter[];
  readonly chaptersBefore?: readonly Chapter[];
}

/** @throws PeerError NOT_FOUND */
export function updateFor(press: Press, queue: Queue, moment: PressContext): QueueUpdate & { readonly cause?: Cause } {
  const { now, lengthOf, places, rules, chapters = [], chaptersBefore = [] } = moment;
  const { positionMs, playing } = positionAt(queue, now, lengthOf);
  if (press === 'toggle') return { playing: !playing };

  const destination = destinationOf(
    { kind: press },
    {
      list: queue,
      positionMs,
      chapters,
      chaptersBefore,
      nextIndex: nextIndexIn(queue, rules, { isAsked: true }),
      previousIndex: previousIndex(queue, playableIn(queue, rules)),
      recordingOf: ({ song }) => places.recordingOf(song),
    },
  );
  if (destination === undefined) throw new PeerError('NOT_FOUND', 'there is no next song in the queue');

  const { index } = destination;
  if (destination.kind === 'position') return { index, positionMs: destination.positionMs, playing };
  if (destination.kind === 'follows') return { index, cause: 'next', playing: true };
  return { index, keepAdded: true, playing: true };
}
