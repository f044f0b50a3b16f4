// Waits until this computer has the data of a network that it has joined.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Millis } from '../../../lib/time.ts';
import type { Session } from '../session/session.ts';

/** The time after a switch of networks within which any online computer will have answered. */
const ANSWER_MS: Millis = 3_000;
/** The longest wait, because a sync may be failing. The caller then goes on as if nobody had answered. */
const SYNC_MS: Millis = 60_000;
const POLL_MS: Millis = 50;

/** @param switchedAt the `performance.now()` of the switch
 *  @returns false if no other computer has delivered its data */
export async function firstSync(session: () => Promise<Session>, switchedAt: Millis): Promise<boolean> {
  for (const end = performance.now() + SYNC_MS; performance.now() < end; await sleep(POLL_MS)) {
    const { replica, otherNetworks, settledTime } = await session();
    const online = [...otherNetworks.living()];
    if (online.length === 0) {
      if (performance.now() > switchedAt + ANSWER_MS) return false;
    } else if (online.every((peer) => replica.isInSync(peer) || (replica.beats.has(peer) && settledTime > 0))) {
      return true;
    }
  }
  return false;
}
