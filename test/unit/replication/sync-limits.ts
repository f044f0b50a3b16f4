// What keeps a failing sync or a crash loop from running away: backoff, the epoch budget, and what `status` shows.
import { createHash } from 'node:crypto';
import t from 'tap';
import { PeerError } from '../../../lib/errors.ts';
import { idToBytes, type PeerId, randomEpochId, randomId } from '../../../lib/ids.ts';
import { ELECTION, ELECTION_KEY, slotOf } from '../../../lib/protocol/coordination-events.ts';
import { hashVector } from '../../../lib/protocol/vector.ts';
import { mayOpenEpoch, RECORDED_STARTS_PER_DAY } from '../../../peer/replication/epoch-budget.ts';
import { Replica } from '../../../peer/replication/replica.ts';
import { SyncFailures } from '../../../peer/replication/sync-failures.ts';
import { Traffic, type TrafficOptions } from '../../../peer/replication/traffic.ts';
import { OperationStore } from '../../../storage/operation-store.ts';
import { openReplica, replicaOptions } from '../../fixtures/replica.ts';

const peer = randomId<PeerId>();
const all = { peer, origin: null };

t.test('each failure doubles the wait, up to a minute, or a few seconds for a bad connection', async (t) => {
  const waits = (error: PeerError): unknown[] => {
    const failures = new SyncFailures();
    return Array.from({ length: 9 }, () => {
      failures.failed(all, error, 0);
      return (failures.list(0)[0]?.retryInMs ?? -1) / 1_000;
    });
  };
  t.same(waits(new PeerError('BAD_MESSAGE', 'bad')), [0, 1, 2, 4, 8, 16, 32, 60, 60]);
  t.same(waits(new PeerError('TIMED_OUT', 'slow')), [0, 1, 2, 4, 4, 4, 4, 4, 4]);
});

t.test('a wait holds up only the pull that failed, and ends on time or with a success', async (t) => {
  const failures = new SyncFailures();
  t.same(
    ['a', 'a', 'b'].map((why) => failures.failed(all, new Error(why), 0)),
    [true, false, true],
    'new causes',
  );
  t.same(
    [1_999, 2_000].map((now) => failures.isWaiting(all, now)),
    [true, false],
  );
  t.notOk(failures.isWaiting({ peer, origin: peer }, 0));
  t.notOk(failures.isWaiting({ peer: randomId<PeerId>(), origin: null }, 0));
  failures.succeeded({ peer, origin: peer });
  t.same(failures.list(500), [{ peer, why: 'b', attempts: 3, retryInMs: 1_500 }]);
  failures.succeeded(all);
  t.same(failures.list(500), []);
});

t.test('a peer that keeps failing is not asked at every beat, and is listed while it is online', async (t) => {
  let asked = 0;
  let ended = 0;
  let isOnline = true;
  const logged: unknown[] = [];
  const sync = async (): Promise<never> => {
    asked += 1;
    throw new PeerError('UNREADABLE', 'its disk fails');
  };
  const traffic = new Traffic({
    joining: { compared: async () => undefined, wantsComparison: () => false },
    replica: { isInSync: () => false, feed: () => (ended += 1) },
    neighbours: { presence: { lives: () => isOnline }, paths: { sync } },
    settled: { pulling: () => () => t.fail('nothing was pulled') },
    trouble: () => (error: unknown) => logged.push(error),
  } as unknown as TrafficOptions);
  for (let beat = 0; beat < 50; beat++) {
    traffic.carryOut({ kind: 'pull', ...all });
    await new Promise(setImmediate);
  }
  t.ok(asked >= 2 && asked < 10, `asked ${asked} times`);
  t.same([ended, logged.length], [50, 1]);
  t.match(traffic.failures, [{ peer, why: 'its disk fails', attempts: asked }]);
  isOnline = false;
  t.same(traffic.failures, []);
});

t.test('a crash loop spends only a few epochs a day on records of elections', async (t) => {
  const { self, store, replica } = await openReplica(t, OperationStore);
  await replica.close();
  const HOUR_MS = 3_600_000;
  let written = 0;
  for (let hour = 0; hour < 72; hour++) {
    const at = hour * HOUR_MS;
    if (!(await mayOpenEpoch(store, self, at))) continue;
    const started = await Replica.open(replicaOptions(self, store));
    const value = ELECTION.encode({ coordinator: self, before: null, term: hour + 1, reason: 'start', at });
    await started.write([{ key: ELECTION_KEY.of({ slot: slotOf(written++) }), value }]);
    await started.close();
  }
  t.equal((await store.load()).vectors.get(self)?.size, 3 * RECORDED_STARTS_PER_DAY);
  t.ok(await mayOpenEpoch(store, peer, 60 * HOUR_MS), "another peer's starts don't count");
});

t.test('the hash of a vector is the one that the protocol specifies', async (t) => {
  const heads = [1, 9, 10, 12_345, Number.MAX_SAFE_INTEGER];
  const vector = new Map(Array.from({ length: 200 }, (_, i) => [randomEpochId(), heads[i % heads.length] as number]));
  const hash = createHash('sha256').update(peer);
  for (const epoch of [...vector.keys()].sort()) hash.update(idToBytes(epoch)).update(`${vector.get(epoch)};`);
  t.same(hashVector(peer, vector), hash.digest().subarray(0, 16));
});
