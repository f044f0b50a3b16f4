// A queue's record of people other than its owner: to whose devices it was sent, and whether one of them has
// moved it. The first decides who may see a private queue, and the second whether it saves its owner's place in a book.
import type { QueueUpdate } from '../../lib/api/playback.ts';
import type { DeviceId } from '../../lib/ids.ts';
import { firstIndex } from '../../lib/playback/next.ts';
import type { Millis } from '../../lib/time.ts';
import type { Profile } from '../user-data/base/profile.ts';
import type { OwnedQueue, QueueState, Sounding } from '../user-data/queues/queue.ts';
import { devicesOf, type LengthOf, positionAt } from './position.ts';
import { nextIndexIn, type QueueRules } from './skip-rules.ts';

/** A device that reports its position may be this far from the queue's. The skip buttons go further. */
const DRIFT_MS_MAX: Millis = 10_000;

export interface OthersContext {
  /** Time on the shared clock. */
  readonly now: Millis;
  readonly lengthOf: LengthOf;
  /** The rules by which the queue skips songs. */
  readonly rules: QueueRules;
  /** Whether the update comes from another person than the queue's owner. */
  readonly isBySomeoneElse?: boolean;
  /** The other people who are logged in on the devices that the update chooses. */
  readonly borrowers?: ReadonlyMap<DeviceId, Profile>;
}

/** Whether a queue is still where its owner would have taken it: it has paused, or played on, on the same devices. */
function hasStayedOnCourse(before: OwnedQueue, after: QueueState, { now, lengthOf, rules }: OthersContext): boolean {
  const { queue } = before;
  const place = positionAt(queue, now, lengthOf);
  // An edit of the list leaves the stored position as it is.
  if (after.sounding === queue.sounding) return true;
  if (after.playing && !place.playing) return false;
  if (after.sounding?.devices.join() !== devicesOf(before).join()) return false;

  const entry = after.entries[after.index];
  const current = queue.entries[place.index];
  if (entry?.id === current?.id && Math.abs(after.positionMs - place.positionMs) < DRIFT_MS_MAX) return true;

  const hasEnded = place.playing && current && (lengthOf(current.song) ?? 0) - place.positionMs < DRIFT_MS_MAX;
  const next = queue.entries[nextIndexIn(queue, rules) ?? firstIndex(queue.entries, rules)];
  return Boolean(hasEnded) && entry?.id === next?.id;
}

export function otherPeopleAfter(
  update: QueueUpdate,
  { before, after }: { readonly before: OwnedQueue | undefined; readonly after: QueueState },
  context: OthersContext,
): Pick<Sounding, 'isMovedByOthers' | 'lentTo'> {
  const { lentTo = [], isMovedByOthers = false } = before?.queue.sounding ?? {};

  // A browser keeps its device id when someone else logs in, so a queue is only lent when a device is chosen again.
  const earlier = before ? devicesOf(before) : [];
  const borrowers = [...(context.borrowers ?? [])].flatMap(([device, person]) =>
    !earlier.includes(device) || lentTo.includes(person) ? person : [],
  );

  const isTakenBack = update.playing === true || update.songs !== undefined;
  return {
    lentTo: update.devices ? [...new Set(borrowers)] : lentTo,
    isMovedByOthers: context.isBySomeoneElse
      ? isMovedByOthers || !before || !hasStayedOnCourse(before, after, context)
      : isMovedByOthers && !isTakenBack,
  };
}
