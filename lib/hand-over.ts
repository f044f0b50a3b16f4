// Before a computer switches networks, it hands the songs that exist only as copies on it to one that stays. The
// command line and the web app both do this through the API, because it can take longer than a request may.
import type { StatusJson } from './api/status.ts';
import type { Millis } from './time.ts';

const POLL_MS: Millis = 500;
/** Handing over songs is given up after this long without progress. By then, the computer that plans the copies has
 *  tried again. */
export const STUCK_MS: Millis = 45_000;

export interface HandOverOptions {
  readonly status: () => Promise<StatusJson>;
  readonly setLeaving: (leaving: boolean) => Promise<unknown>;
  readonly onStart: (songs: number) => void;
}

/** Marks this computer as leaving until the others have fetched the songs that exist only as copies on it, or progress
 *  stops. Songs that are not handed over stay on the computer's disk, so nothing is lost. */
export async function handOver({ status, setLeaving, onStart }: HandOverOptions): Promise<void> {
  const { peer, members, copyOnly } = await status();
  // A member with `apart` belongs to a separate network of the same name, which exchanges no data with this one.
  const isAnyStaying = members.some(({ state, apart, leaving }) => state === 'alive' && apart == null && !leaving);
  let remaining = copyOnly?.onlyHere ?? 0;
  if (remaining === 0 || !isAnyStaying) return;
  onStart(remaining);
  // The other computers give priority to songs that only a leaving computer has.
  if (!peer.leaving) await setLeaving(true);
  try {
    for (let progressAt = performance.now(); remaining > 0 && performance.now() - progressAt < STUCK_MS;) {
      await new Promise((resolve) => setTimeout(resolve, POLL_MS));
      const now = (await status()).copyOnly?.onlyHere ?? 0;
      if (now < remaining) progressAt = performance.now();
      remaining = now;
    }
  } finally {
    if (!peer.leaving) await setLeaving(false);
  }
}
