// Large deltas and long vectors between this version and the released ones.
import t from 'tap';
import type { StatusJson } from '../../../lib/api/status.ts';
import { networkHash, openNetwork } from '../../../lib/crypto/network-key.ts';
import { hex, type PeerId, randomEpochId, randomId } from '../../../lib/ids.ts';
import { EPOCHS_PER_FRAME_MAX } from '../../../lib/limits.ts';
import { digestOf } from '../../../lib/protocol/digest.ts';
import type { Operation } from '../../../lib/protocol/operation.ts';
import { openDatabase } from '../../../storage/database.ts';
import { OperationStore } from '../../../storage/operation-store.ts';
import { PROGRAM } from '../../fixtures/command.ts';
import { expectFixed, expectProblem } from '../../fixtures/problems.ts';
import {
  FIRST,
  releasedMissing,
  releasedProgram,
  RELEASES,
  SECOND,
  type Started,
  startProgram,
} from '../../fixtures/released.ts';
import { NETWORK } from '../../fixtures/replica.ts';
import { GROUP, home, networkOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const WAIT_MS = 120_000;

/** One origin that wrote once in each of its epochs. */
function logOf(epochs: number): Operation[] {
  const origin = randomId<PeerId>();
  return Array.from({ length: epochs }, (_, i) => {
    return { origin, epoch: randomEpochId(), seq: 1, lamport: i + 1, key: `future/${i}`, value: Uint8Array.of(1) };
  });
}

async function fill(data: string, network: string, puts: readonly Operation[]): Promise<void> {
  const database = await openDatabase(data);
  const store = new OperationStore(database, hex(networkHash(openNetwork(network))));
  await store.load();
  const heads = puts.map(({ origin, epoch }) => ({ origin, epoch, head: 1 }));
  await store.commit({ puts, superseded: [], heads, digest: digestOf(puts), lamport: puts.length, network: NETWORK });
  await database.close();
}

async function heldIn(data: string, network: string): Promise<number> {
  const database = await openDatabase(data);
  const store = new OperationStore(database, hex(networkHash(openNetwork(network))));
  await store.look();
  let count = 0;
  for await (const operations of store.registers('future/')) count += operations.length;
  await database.close();
  return count;
}

const statusOf = async ({ http }: Started): Promise<StatusJson> =>
  (await (await fetch(`${http}/api/status`)).json()) as StatusJson;

for (const release of RELEASES) {
  t.test(`large deltas pass through ${release} in both directions`, { skip: releasedMissing() }, async (t) => {
    const attic = await home(t);
    const hall = await home(t);
    const den = await home(t);
    const network = networkOf(t);
    const start = (program: string, { music, data }: typeof attic): Promise<Started> =>
      startProgram(t, program, [music, '--data', data, '--network', network, '--group', `${GROUP.host}:${GROUP.port}`]);
    const inSync = (peer: Started): Promise<unknown> =>
      until(
        'the peers are in sync',
        WAIT_MS,
        () => statusOf(peer),
        ({ members }) => members.some((one) => one.inSync),
      );
    await fill(attic.data, network, logOf(3_000));
    const first = await start(PROGRAM, attic);
    const old = await start(releasedProgram(release), hall);
    await inSync(first);
    await first.stop();
    const second = await start(PROGRAM, den);
    await inSync(second);
    await second.stop();
    t.equal(await heldIn(den.data, network), 3_000);

    await fill(attic.data, network, logOf(EPOCHS_PER_FRAME_MAX + 1));
    const again = await start(PROGRAM, attic);
    if (release !== FIRST && release !== SECOND) {
      await inSync(again);
      await old.stop();
      t.equal(await heldIn(hall.data, network), 3_000 + EPOCHS_PER_FRAME_MAX + 1, 'it accepts a long vector too');
      return;
    }
    const { value } = await until(
      'the outdated peer is reported',
      WAIT_MS,
      () => statusOf(again),
      (status) => (status.replication.failures?.[0]?.attempts ?? 0) > 1,
    );
    t.match(value.replication.failures, [{ peer: (await statusOf(old)).peer.id, why: /update spotify-peer there/ }]);
    const current = () => statusOf(again);
    await expectProblem(t, current, 'sync-failing');
    await old.stop();
    await inSync(await start(PROGRAM, hall));
    await expectFixed(t, current, 'sync-failing', 'check-network');
  });
}
