// The progress of an alarm that has become due. It is shared, so that any computer can continue it.
import { decodeValue, encode } from '../../../lib/codec.ts';
import type { DeviceId, PeerId } from '../../../lib/ids.ts';
import { ALARM_LATE_MS_MAX, ALARM_RING_MS_MAX } from '../../../lib/limits.ts';
import type { Value } from '../../../lib/protocol/operation.ts';
import type { WallClock } from '../../../lib/time.ts';
import { type Fields, parse } from '../base/backup.ts';
import { newest, readable, type Winners } from '../base/merge.ts';

const STATES = ['snoozed', 'starting', 'ringing', 'missed', 'stopped'] as const;
const RING_FIELDS = ['dueMs', 'startMs', 'state', 'by', 'device', 'volumeBefore'] as const;

export interface Ring {
  readonly dueMs: WallClock;
  /** Later than `dueMs` after a snooze, or on the fallback speaker. */
  readonly startMs: WallClock;
  readonly state: (typeof STATES)[number];
  /** The computer that is in charge for as long as it is online. */
  readonly by: PeerId;
  readonly device: DeviceId;
  /** The volume to restore. Null once that is done, or a person has changed the volume. */
  readonly volumeBefore: number | null;
}

export const within = (value: unknown, min: number, max: number): number =>
  parse.count(value) >= min && parse.count(value) <= max ? (value as number) : parse.fail(`${min} to ${max}`);

export function fieldsOf(value: Value, names: readonly string[]): Fields & { readonly rest: readonly unknown[] } {
  const list = parse.list(decodeValue(value));
  return { ...Object.fromEntries(names.map((name, i) => [name, list[i]])), rest: list.slice(names.length) };
}

export const encodeRing = (ring: Ring): Value => encode(RING_FIELDS.map((name) => ring[name]));

function decodeRing(value: Value): Ring {
  const { dueMs, startMs, state, by, device, volumeBefore } = fieldsOf(value, RING_FIELDS);
  return {
    dueMs: parse.count(dueMs),
    startMs: parse.count(startMs),
    state: STATES.find((one) => one === state) ?? parse.fail('a state'),
    by: parse.id(by),
    device: parse.id(device),
    volumeBefore: volumeBefore === null ? null : within(volumeBefore, 0, 100),
  };
}

const isFurther = (a: Ring, b: Ring): boolean =>
  (Number(a.state === 'stopped') - Number(b.state === 'stopped') ||
    a.startMs - b.startMs ||
    STATES.indexOf(a.state) - STATES.indexOf(b.state)) > 0;

/** Last write wins, but a ring never goes backwards, so a computer that missed a stop or a snooze can't undo it. */
export function mergeRings(winners: Winners): Ring | undefined {
  const dueMs = newest(winners, decodeRing)?.record.dueMs;
  const all = winners.flatMap((winner) => {
    const ring = winner.value && readable(winner.value, decodeRing);
    return ring && ring.dueMs === dueMs ? { winner, ring } : [];
  });
  const furthest = all.flatMap(({ winner, ring }) => (all.some((other) => isFurther(other.ring, ring)) ? [] : winner));
  return newest(furthest, decodeRing)?.record;
}

export const hasEnded = ({ state }: Ring): boolean => state === 'stopped' || state === 'missed';

export const isActive = (ring: Ring, now: WallClock): boolean =>
  !hasEnded(ring) && now - ring.startMs <= (ring.state === 'ringing' ? ALARM_RING_MS_MAX : ALARM_LATE_MS_MAX);

export const wasMissed = (dueMs: WallClock, ring: Ring | undefined, now: WallClock): boolean =>
  ring && ring.dueMs >= dueMs ? ring.state === 'missed' : now - dueMs > ALARM_LATE_MS_MAX;
