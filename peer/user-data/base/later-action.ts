// Merges a register so that a person's later action wins. An action replaces all those that its computer had seen, so
// clocks only decide between actions made apart. Writes without a time, such as imports, keep their logical order.
//
// The time has its own register, `<key>/at`, because a removal has no value. A time describes only the very next write
// of its computer. Since both keys begin alike, older releases keep the time as private as the rest of the person's
// listening, and move it to another network with them.
import type { PeerId } from '../../../lib/ids.ts';
import { PRIVACY_WRITERS_MAX } from '../../../lib/limits.ts';
import { compareStamps, type Operation, type Value } from '../../../lib/protocol/operation.ts';
import * as codec from '../../../lib/records/codecs.ts';
import { defineValue } from '../../../lib/records/values.ts';
import type { WallClock } from '../../../lib/time.ts';
import type { Change } from '../../replication/transaction.ts';
import { readable, type Winners } from './merge.ts';

const ACTION_TIME = defineValue({
  at: codec.nullable(codec.count),
  /** The actions that its computer had seen. */
  seen: codec.list(codec.tuple({ origin: codec.binaryId<PeerId>(), lamport: codec.count })),
  /** The computer's own action, if the write only repeats the winner. */
  original: codec.nullable(codec.tuple({ lamport: codec.count, value: codec.nullable(codec.bytes) })),
});

type Original = codec.Decoded<typeof ACTION_TIME>['original'];

/** Both fields are missing for a write without a time. */
interface Timing {
  readonly at?: WallClock | undefined;
  readonly seen?: readonly Pick<Operation, 'origin' | 'lamport'>[];
}

type Action = Operation & Timing;
/** Decodes a value, and throws if this version cannot read it. */
type Read = (value: Value) => unknown;

const TIME_SUFFIX = '/at';
const latestFirst = (a: Operation, b: Operation): number => compareStamps(b, a);

/** The key that a time belongs to. Any other key is returned as it is. */
export const actionKeyOf = (key: string): string =>
  key.endsWith(TIME_SUFFIX) ? key.slice(0, -TIME_SUFFIX.length) : key;

/** Each computer's write of the value itself, the latest in logical time first. */
const writesIn = (winners: Winners): Operation[] =>
  winners.filter(({ key }) => !key.endsWith(TIME_SUFFIX)).sort(latestFirst);

function decodeAction(write: Operation, time: Value): Action {
  const { at, seen, original } = ACTION_TIME.decode(time);
  const action = { ...write, seen, at: at ?? undefined };
  if (!original) return action;

  // The write only repeats the winner (see `rewrite`), so the computer's own action is the one stored with the time.
  return { ...action, lamport: Math.min(original.lamport, write.lamport), value: original.value };
}

/** Each computer's action, the latest in logical time first. @param winners those of a key and of its time */
function actionsIn(winners: Winners): Action[] {
  const actions = writesIn(winners).map((write) => {
    // A time belongs to the write that directly follows it. An older one is left over from an earlier action.
    const time = winners.find(({ origin, lamport }) => origin === write.origin && lamport === write.lamport - 1);
    if (!time?.value) return write;
    return readable(time.value, (value) => decodeAction(write, value)) ?? write;
  });
  return actions.sort(latestFirst);
}

/** Whether the computer that made `action` knew of `other`, or of a later action by the same computer. */
const hasSeen = (action: Action, other: Action): boolean =>
  action.lamport > other.lamport &&
  (action.seen ?? []).some(({ origin, lamport }) => origin === other.origin && lamport >= other.lamport);

const isReadable = ({ value }: Operation, read: Read): boolean => value === null || readable(value, read) !== undefined;

/** The action that counts, ignoring values that `read` refuses. */
export function laterAction(winners: Winners, read: Read): Action | undefined {
  const all = actionsIn(winners).filter((action) => isReadable(action, read));

  // The latest action in logical time wins, unless one that was made apart from it is later by the clock.
  let [winner] = all;
  for (const action of all) {
    // A write without a time keeps its logical order, so none of the actions before it can win.
    if (action.at === undefined) break;

    const isLaterByClock = action.at > (winner?.at ?? 0);
    if (!isLaterByClock) continue;
    const wasReplaced = all.some((other) => hasSeen(other, action));
    if (!wasReplaced) winner = action;
  }
  return winner;
}

/** The time goes first, so that its logical time is exactly one less than that of the change. */
function withTime(change: Change, { at, seen = [] }: Timing, original: Original): Change[] {
  const value = ACTION_TIME.encode({ at: at ?? null, seen: [...seen], original });
  return [{ key: change.key + TIME_SUFFIX, value }, change];
}

/** The writes for a new action. If too many computers have acted to list them, the action gets no time, and so
 *  replaces their actions by logical order. */
export function timedChanges(change: Change, at: WallClock, winners: Winners): Change[] {
  const seen = actionsIn(winners);
  return seen.length > PRIVACY_WRITERS_MAX ? [change] : withTime(change, { at, seen }, null);
}

const haveSameValue = ({ value: a }: Operation, { value: b }: Operation): boolean =>
  a && b ? Buffer.compare(a, b) === 0 : a === b;

/** Whether releases up to 0.5, which follow the latest write, show something other than the winner. */
export function misleadsOlderReleases(winners: Winners, winner: Action, read: Read): boolean {
  const [latest = winner] = writesIn(winners);
  // A newer version's value must not be overwritten.
  return !haveSameValue(latest, winner) && isReadable(latest, read);
}

/** Writes the winner again for older releases, once. This computer's own action moves into the time's register, so the
 *  merge stays as it was, and an action that has yet to arrive can still win. */
export function rewrite(winners: Winners, winner: Action, self: PeerId): Change[] {
  const written = writesIn(winners).find(({ origin }) => origin === self);
  const own = actionsIn(winners).find(({ origin }) => origin === self);
  // After a change of key, this computer's own action may have yet to return, and a write would erase it.
  if (!written || !own) return [];

  const isRewrite = written.lamport !== own.lamport;
  const repeatsWinnerAlready = isRewrite && haveSameValue(written, winner);
  if (repeatsWinnerAlready) return [];

  return withTime({ key: winner.key, value: winner.value }, own, { lamport: own.lamport, value: own.value });
}
