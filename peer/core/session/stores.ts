// Opens this computer's data for one network: the replica, the cache, and the highest election term that it knows.
import { awakeClock } from '../../../lib/awake.ts';
import type { Identity } from '../../../lib/crypto/identity.ts';
import { Keyring } from '../../../lib/crypto/keyring.ts';
import { sentenceOf } from '../../../lib/errors.ts';
import { type BootId, type PeerId, randomId } from '../../../lib/ids.ts';
import type { Trouble } from '../../../lib/log.ts';
import type { Coordinatorship } from '../../../lib/protocol/roles.ts';
import { type Random, seededRandom } from '../../../lib/random.ts';
import type { Shutdown } from '../../../lib/async/shutdown.ts';
import { NetworkCache } from '../../../storage/cache/network-cache.ts';
import { ClaimStore } from '../../../storage/claim-store.ts';
import { stateOf } from '../../../storage/stores/network-states.ts';
import { OperationStore } from '../../../storage/operation-store.ts';
import { SeenDeletions } from '../../../storage/stores/seen-deletions.ts';
import { type Written, writtenBefore } from '../../coordination/reports.ts';
import { type NetworkEffect, Replica } from '../../replication/replica.ts';
import type { SessionOptions } from './options.ts';

/** The options, the stores and the shutdown stack, which every part of a session receives. */
export interface SessionContext extends SessionOptions {
  readonly identity: Identity;
  readonly self: PeerId;
  readonly keys: Keyring;
  /** The id of this session, by which other peers detect a restart. */
  readonly bootId: BootId;
  readonly random: Random;
  readonly cache: NetworkCache;
  readonly store: OperationStore;
  readonly replica: Replica;
  readonly claims: ClaimStore;
  readonly seenDeletions: SeenDeletions;
  /** The highest term seen by earlier sessions. */
  readonly stored: Coordinatorship;
  /** The numbers of the coordination events that earlier sessions wrote. */
  readonly written: Written;
  readonly shutdown: Shutdown;
  /** Steps that run after the replica has closed, when no more changes can arrive. */
  readonly afterReplica: Shutdown;
  /** Logs nothing once the shutdown has begun, when failures are expected. */
  readonly trouble: Trouble;
}

/** @param carryOut receives the replica's effects on the network */
export async function openStores(
  options: SessionOptions,
  shutdown: Shutdown,
  carryOut: (effect: NetworkEffect) => void,
): Promise<SessionContext> {
  const { settings, network, clock, database, machine, log } = options;
  const { identity } = settings;
  const self = identity.peer;
  const keys = new Keyring(network, { wall: () => clock.wall() });
  const { store: hash } = keys.current;

  const cache = await NetworkCache.open(hash, machine.caches);
  shutdown.add(() => cache.close());

  const afterReplica = shutdown.nested();
  const store = new OperationStore(database, await stateOf(database, hash));
  const bootId = randomId<BootId>();
  const random = seededRandom(Number.parseInt(bootId.slice(0, 12), 16));
  const replica = await Replica.open({ self, store, clock, random, carryOut, isChosen: network.store !== undefined });
  shutdown.add(() => replica.close());

  const seenDeletions = await SeenDeletions.open(database, {
    clock: awakeClock(clock),
    onError: (error) => log('trouble', { what: 'cannot save the age of the trash', why: sentenceOf(error) }),
  });
  afterReplica.add(() => seenDeletions.close());

  const claims = new ClaimStore(database, hash);
  const written = await writtenBefore(self, (prefix) => store.registers(prefix));
  const stored = await claims.load();

  const trouble: Trouble = (what) => (error) => {
    if (!shutdown.hasBegun) log('trouble', { what, why: sentenceOf(error) });
  };
  const tasks = options.tasks.within(shutdown);
  const stores = { cache, store, replica, claims, seenDeletions, stored, written };
  return { ...options, ...stores, identity, self, keys, bootId, random, shutdown, afterReplica, tasks, trouble };
}
