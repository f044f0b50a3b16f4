// Decides the pace of a computer: active, which notices failures quickly, or resting, which sends little. It is active
// until a minute after its own last reason (such as playback or an edit), or for as long as the heartbeats of others
// say that they are active. Heartbeats carry the time that is left rather than a flag. So hearing them never restarts
// the minute, their order doesn't matter, and the whole LAN goes to rest at the same moment.
//
// A pure module, without a clock or timers of its own.
import { ACTIVE_FOR_MS, type Pace, type PaceChange, type WakeReason } from '../lib/pace.ts';
import type { Millis } from '../lib/time.ts';

/** Relayed active time loses this much, so that it reaches computers that don't hear each other but can't
 *  circle forever. It is longer than Wi-Fi holds back multicast. */
const RELAY_COST_MS: Millis = 500;
/** The end of a minute differs a little between computers. Less time than this is not worth waking up for. */
export const WORTH_WAKING_MS: Millis = 2_000;

export interface PaceState {
  /** How long a reason lasts. */
  readonly activeForMs: Millis;
  current: Pace;
  /** When it last went from resting to active. Short timeouts count from then at the earliest. */
  wokeAt: Millis;
  reason: WakeReason;
  /** When its own last reason runs out, and when those of the others do. */
  ownUntil: Millis;
  heardUntil: Millis;
}

/** A computer is active until it has started, which gives it its first reason. */
export const createPace = (activeForMs: Millis = ACTIVE_FOR_MS): PaceState => ({
  activeForMs,
  current: 'active',
  wokeAt: Number.NEGATIVE_INFINITY,
  reason: 'start',
  ownUntil: Number.POSITIVE_INFINITY,
  heardUntil: Number.NEGATIVE_INFINITY,
});

export const activeUntil = ({ ownUntil, heardUntil }: PaceState): Millis => Math.max(ownUntil, heardUntil);

export function noteReason(state: PaceState, reason: WakeReason, now: Millis): void {
  state.reason = reason;
  state.ownUntil = now + state.activeForMs;
}

/** @param activeForMs what a heartbeat from this LAN says. It is undefined if the sender can't rest. */
export function noteHeartbeat(state: PaceState, activeForMs: Millis | undefined, now: Millis): void {
  const leftMs = Math.min(activeForMs ?? state.activeForMs, ACTIVE_FOR_MS);
  if (state.current === 'resting' && leftMs < WORTH_WAKING_MS) return;
  state.heardUntil = Math.max(state.heardUntil, now + leftMs);
}

/** The active time that this computer's heartbeats announce: how much longer the LAN has to stay active. */
export function activeForMs({ ownUntil, heardUntil }: PaceState, now: Millis): Millis {
  const until = Math.max(ownUntil, heardUntil - RELAY_COST_MS);
  return Math.min(Math.max(0, until - now), ACTIVE_FOR_MS);
}

/** Brings the pace up to date. @returns the change, if there is one */
export function decidePace(state: PaceState, now: Millis): PaceChange | undefined {
  const pace = now < activeUntil(state) ? 'active' : 'resting';
  if (pace === state.current) return undefined;
  state.current = pace;
  if (pace === 'resting') return { pace };
  state.wokeAt = now;
  return { pace, reason: now < state.ownUntil ? state.reason : 'other' };
}
