// Before this computer switches networks, it hands the songs that exist only as copies on it to one that stays.
import { setTimeout } from 'node:timers/promises';
import type { Client } from '../client.ts';
import { plural } from '../output/text.ts';
import { STUCK_MS } from './leave-wait.ts';

const POLL_MS = 500;

/** Gives up if no copy is finished for a while. Whatever is left stays on this computer's disk, so nothing is lost. */
export async function handOverLastCopies(client: Client): Promise<void> {
  const { peer, members, copyOnly } = await client.status();
  const isAnyStaying = members.some(({ state, apart, leaving }) => state === 'alive' && apart == null && !leaving);
  let remaining = copyOnly?.onlyHere ?? 0;
  if (remaining === 0 || !isAnyStaying) return;
  process.stderr.write(`Handing over the last copies of ${plural(remaining, 'song')} to the computers that stay…\n`);
  // The other computers first fetch what only a leaving computer has.
  if (!peer.leaving) await client.api('POST /api/leave', { body: { leaving: true } });
  try {
    for (let progressAt = performance.now(); remaining > 0 && performance.now() - progressAt < STUCK_MS;) {
      await setTimeout(POLL_MS);
      const now = (await client.status()).copyOnly?.onlyHere ?? 0;
      if (now < remaining) progressAt = performance.now();
      remaining = now;
    }
  } finally {
    if (!peer.leaving) await client.api('POST /api/leave', { body: { leaving: false } });
  }
}
