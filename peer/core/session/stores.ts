// Opens what this machine holds of one network: the replicated table, the cache, and the greatest term that it knows.
import { awakeClock } from '../../../lib/awake.ts';
import { Keyring } from '../../../lib/crypto/keyring.ts';
import { messageOf } from '../../../lib/errors.ts';
import { type BootId, randomId } from '../../../lib/ids.ts';
import type { Coordinatorship } from '../../../lib/protocol/roles.ts';
import { type Random, seededRandom } from '../../../lib/random.ts';
import { eachStep } from '../../../lib/shutdown.ts';
import { NetworkCache } from '../../../storage/cache/network-cache.ts';
import { ClaimStore } from '../../../storage/claim-store.ts';
import { stateOf } from '../../../storage/network-states.ts';
import { OperationStore } from '../../../storage/operation-store.ts';
import { SeenDeletions } from '../../../storage/seen-deletions.ts';
import { type Written, writtenBefore } from '../../coordination/reports.ts';
import { type NetworkEffect, Replica } from '../../replication/replica.ts';
import type { SessionOptions } from './options.ts';

export interface NetworkStores {
  readonly keys: Keyring;
  /** Id of this session, by which others tell a restart. */
  readonly bootId: BootId;
  readonly random: Random;
  readonly cache: NetworkCache;
  readonly store: OperationStore;
  readonly replica: Replica;
  readonly claims: ClaimStore;
  readonly seenDeletions: SeenDeletions;
  /** Greatest term seen by earlier sessions. */
  readonly stored: Coordinatorship;
  /** Numbers of the events of coordination that earlier sessions wrote. */
  readonly written: Written;
  close(): Promise<void>;
}

/** @param carryOut receives what the replica cannot do itself */
export async function openNetworkStores(
  { identity: { peer: self }, network, clock, database, music, log }: SessionOptions,
  carryOut: (effect: NetworkEffect) => void,
): Promise<NetworkStores> {
  const keys = new Keyring(network, { wall: () => clock.wall() });
  const { hash } = keys.current;
  const cache = await NetworkCache.open(hash, music.caches);
  let close = (): Promise<void> => cache.close();
  try {
    const store = new OperationStore(database, await stateOf(database, hash));
    const bootId = randomId<BootId>();
    const random = seededRandom(Number.parseInt(bootId.slice(0, 12), 16));
    const replica = await Replica.open({ self, store, clock, random, carryOut });
    close = () => eachStep([() => replica.close(), () => cache.close()]);
    const seenDeletions = await SeenDeletions.open(database, {
      clock: awakeClock(clock),
      onError: (error) => log('trouble', { what: 'cannot save the age of the trash', why: messageOf(error) }),
    });
    close = () => eachStep([() => replica.close(), () => seenDeletions.close(), () => cache.close()]);
    const claims = new ClaimStore(database, hash);
    const written = await writtenBefore(self, (prefix) => store.registers(prefix));
    const stored = await claims.load();
    return { keys, bootId, random, cache, store, replica, claims, seenDeletions, stored, written, close };
  } catch (error) {
    await close().catch(() => undefined); // the first error is the one to tell
    throw error;
  }
}
