// The two paces of a LAN, and every time that depends on them. An active house notices a failure within two seconds.
// A resting one, where nobody would notice, sends and computes as little as it can. discovery/pace.ts decides which
// pace applies.
import type { Millis } from './time.ts';

export type Pace = 'active' | 'resting';

/** Why a computer keeps its LAN active. `check` is a question that needs fresh answers from other computers. */
export type WakeReason =
  | 'playing'
  | 'streaming'
  | 'copying'
  | 'house-page'
  | 'alarm'
  | 'edit'
  | 'role-call'
  | 'election'
  | 'member'
  | 'start'
  | 'sleep'
  | 'network'
  | 'demo'
  | 'check';

/** A change of pace, with its reason: `other` if another computer woke this one, and none if the house is resting. */
export interface PaceChange {
  readonly pace: Pace;
  readonly reason?: WakeReason | 'other';
}

/** A computer stays active for this long after its last reason. */
export const ACTIVE_FOR_MS: Millis = 60_000;

export interface PaceTimes {
  /** Between heartbeats, on a LAN of up to 18 computers. */
  readonly heartbeatMs: Millis;
  /** Between the pulses of the coordinator and of role holders. */
  readonly pulseMs: Millis;
  /** Between an election's looks for silence. At rest they only detect sleep, which must still be noticed quickly. */
  readonly electionTickMs: Millis;
  /** A computer that hasn't heard multicast for this long reports that it doesn't work. */
  readonly multicastSilenceMs: Millis;
  /** Between health checks of a healthy service that nobody calls. A lone computer uses the resting time. */
  readonly serviceCheckMs: Millis;
  /** A connection that is silent for this long is sent a ping, and has as long again to answer. */
  readonly keepAliveMs: Millis;
  /** The shortest pause between comparisons of the house's clock. An active one grows to 10 s as the clocks settle. */
  readonly clockPauseMs: Millis;
  /** The shortest pause between dials of a computer that may be asleep. A connection attempt can wake it. */
  readonly sleeperPauseMs: Millis;
}

export const PACE_TIMES: Readonly<Record<Pace, PaceTimes>> = {
  active: {
    heartbeatMs: 1_000,
    pulseMs: 300,
    electionTickMs: 300,
    multicastSilenceMs: 10_000,
    serviceCheckMs: 1_000,
    keepAliveMs: 10_000,
    clockPauseMs: 1_000,
    sleeperPauseMs: 0,
  },
  resting: {
    heartbeatMs: 4_000,
    pulseMs: Number.POSITIVE_INFINITY,
    electionTickMs: 1_000,
    multicastSilenceMs: 20_000,
    serviceCheckMs: 30_000,
    keepAliveMs: 180_000,
    clockPauseMs: 300_000,
    sleeperPauseMs: 3_600_000,
  },
};
