// The progress of an alarm that has become due. It is shared, so that any computer can continue it.
import { ALARM_FAILURES, type AlarmFailure } from '../../../lib/api/alarms.ts';
import type { DeviceId, PeerId } from '../../../lib/ids.ts';
import { ALARM_LATE_MS_MAX, ALARM_RING_MS_MAX } from '../../../lib/limits.ts';
import * as codec from '../../../lib/records/codecs.ts';
import { defineOpenValue } from '../../../lib/records/values.ts';
import type { WallClock } from '../../../lib/time.ts';
import { newest, readable, type Winners } from '../base/merge.ts';

/** The order matters: of two rings with the same start, the one with the later state is further along. */
const STATES = ['snoozed', 'starting', 'ringing', 'missed', 'stopped'] as const;

const FIELDS = {
  dueMs: codec.count,
  /** Later than `dueMs` after a snooze, or on the fallback speaker. */
  startMs: codec.count,
  state: codec.oneOf(STATES),
  /** The computer that is in charge for as long as it is online. */
  by: codec.hexId<PeerId>(),
  device: codec.hexId<DeviceId>(),
  /** The volume to restore. Null once that is done, or a person has changed the volume. */
  volumeBefore: codec.nullable(codec.between(0, 100)),
};

/** `failure` says why it was missed. */
export const RING = defineOpenValue(FIELDS, { later: { failure: codec.oneOf(ALARM_FAILURES) } });

export type Ring = codec.Decoded<typeof RING>;

/** Whether `a` has progressed beyond `b`. A stop counts first, then the later start, then the later state. */
const isFurther = (a: Ring, b: Ring): boolean =>
  (Number(a.state === 'stopped') - Number(b.state === 'stopped') ||
    a.startMs - b.startMs ||
    STATES.indexOf(a.state) - STATES.indexOf(b.state)) > 0;

/** Last write wins, but a ring never goes backwards, so a computer that missed a stop or a snooze can't undo it. */
export function mergeRings(winners: Winners): Ring | undefined {
  const dueMs = newest(winners, RING.decode)?.record.dueMs;
  const all = winners.flatMap((winner) => {
    const ring = winner.value && readable(winner.value, RING.decode);
    return ring && ring.dueMs === dueMs ? { winner, ring } : [];
  });
  const furthest = all.flatMap(({ winner, ring }) => (all.some((other) => isFurther(other.ring, ring)) ? [] : winner));
  return newest(furthest, RING.decode)?.record;
}

export const hasEnded = ({ state }: Ring): boolean => state === 'stopped' || state === 'missed';

export const isActive = (ring: Ring, now: WallClock): boolean =>
  !hasEnded(ring) && now - ring.startMs <= (ring.state === 'ringing' ? ALARM_RING_MS_MAX : ALARM_LATE_MS_MAX);

export const wasMissed = (dueMs: WallClock, ring: Ring | undefined, now: WallClock): boolean =>
  ring && ring.dueMs >= dueMs ? ring.state === 'missed' : now - dueMs > ALARM_LATE_MS_MAX;

/** Why an alarm was missed. Without a ring, no computer that was awake could reach a speaker. */
export const failureOf = (dueMs: WallClock, ring: Ring | undefined): AlarmFailure | undefined =>
  ring && ring.dueMs >= dueMs ? RING.readLater(ring, 'failure') : 'unreachable';
