// Limits the epochs that a peer which keeps restarting uses up. An epoch is the log of one session, and every start
// that writes adds one to its origin's vector for good. The records of elections and handovers are the only thing that
// a start writes when nothing has changed, so they are left out while a peer keeps restarting.
import type { EpochId, PeerId } from '../../lib/ids.ts';
import { ELECTION, HANDOVER } from '../../lib/protocol/coordination-events.ts';
import type { WallClock } from '../../lib/time.ts';
import type { OperationStore } from '../../storage/operation-store.ts';

/** A crash loop then uses under 3,000 epochs a year. The rings of records hold at least this many starts. */
export const RECORDED_STARTS_PER_DAY = 8;
const DAY_MS = 24 * 3_600_000;
const DECODERS = { 'election/': ELECTION.decode, 'handover/': HANDOVER.decode };

/** Whether the record of an election or a handover is worth a new epoch. */
export async function mayOpenEpoch(
  store: Pick<OperationStore, 'registers'>,
  self: PeerId,
  now: WallClock,
): Promise<boolean> {
  const recent = new Set<EpochId>();
  for (const [prefix, decode] of Object.entries(DECODERS)) {
    for await (const operations of store.registers(prefix)) {
      for (const { origin, epoch, value } of operations) {
        try {
          if (origin === self && value && Math.abs(now - decode(value).at) < DAY_MS) recent.add(epoch);
        } catch {
          // A record that this version can't read doesn't count.
        }
      }
    }
  }
  return recent.size < RECORDED_STARTS_PER_DAY;
}
