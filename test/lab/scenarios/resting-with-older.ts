// A computer of a release that can't rest joins a resting house, stays for a while and leaves. The long form stays for
// ten minutes. The houses mostly wait, so they run side by side.
import { skip } from '../world.ts'; // first: it runs this file again in a world of its own
import { setTimeout as sleep } from 'node:timers/promises';
import t, { type Test } from 'tap';
import { effort } from '../../fixtures/effort.ts';
import { FIRST, releasedMissing, releasedProgram, SEVENTH } from '../../fixtures/released.ts';
import { holdersAmong } from '../homes.ts';
import { type Host, Lab } from '../lab.ts';
import { meet } from '../network.ts';
import { paceOf, rest } from '../pace.ts';
import { PATIENCE_MS, TEST_MS } from '../patience.ts';
import { departuresSeenBy, eventsOf, type Peer, programMissing, startPeer, status } from '../peers.ts';
import { until } from '../until.ts';

/** Even the short form outlasts the minute for which the arrival itself keeps the house active. */
const STAY_MS = effort({ short: 90_000, long: 600_000 });
/** Longer than the silence after which a resting house suspects a computer. */
const WATCH_MS = 20_000;

interface Visit {
  readonly name: string;
  readonly program: string;
  readonly hasMulticast: boolean;
}

/** The roles that a peer has dropped, unless it was stopping or the coordinator gave them to another computer. */
const lostRolesOf = (peer: Peer): unknown[] =>
  eventsOf<{ readonly state: string; readonly why?: string }>(peer, 'role').filter(
    ({ state, why }) => state === 'dropped' && why !== 'revoked' && why !== 'leaving',
  );

async function holdEveryRole(peers: readonly Peer[]): Promise<void> {
  await holdersAmong(peers, PATIENCE_MS);
  const holders = async (): Promise<unknown[]> =>
    (await Promise.all(peers.map(status))).flatMap(({ roles }) => Object.values(roles));
  const isPresent = (holder: unknown): boolean => peers.some(({ id }) => id === holder);
  await until('every role has a holder', PATIENCE_MS, holders, (all) => all.every(isPresent));
}

async function visit(t: Test, { name, program, hasMulticast }: Visit): Promise<void> {
  const lab = await Lab.create({ name, hosts: 3 });
  t.teardown(() => lab.close());
  const [attic, hall, porch] = lab.hosts as [Host, Host, Host];
  if (!hasMulticast) await lab.block('multicast', 'all');
  const args = hasMulticast ? [] : ['--join', attic.address];
  const house = [await startPeer(attic, { folders: [] }), await startPeer(hall, { folders: [], args })];
  await meet(house, PATIENCE_MS);
  await rest(house);
  await sleep(WATCH_MS);

  const older = await startPeer(porch, { folders: [], args, program });
  const everyone = [...house, older];
  await meet(everyone, PATIENCE_MS);
  const paceChanges = (): number[] => house.map((peer) => eventsOf(peer, 'pace').length);
  const changesOnArrival = paceChanges();
  await sleep(STAY_MS);
  t.strictSame(house.map(paceOf), ['active', 'active'], 'the older computer keeps the house active');
  t.strictSame(paceChanges(), changesOnArrival, 'without a break');
  await holdEveryRole(everyone);

  await older.process.kill('SIGTERM');
  t.comment(`the house rested ${await rest(house)} ms after the older computer had left`);
  const changesAtRest = paceChanges();
  await sleep(WATCH_MS);
  await holdEveryRole(house);
  t.strictSame(paceChanges(), changesAtRest, 'the house stays at rest');

  for (const peer of everyone) {
    for (const other of everyone.filter((one) => one !== peer)) {
      const expected = other === older ? ['goodbye'] : [];
      t.strictSame(departuresSeenBy(peer, other), expected, `${peer.name} saw no false departure of ${other.name}`);
    }
    t.strictSame(lostRolesOf(peer), [], `${peer.name} lost no role`);
  }
}

const missing = skip || programMissing() || releasedMissing();
t.setTimeout(TEST_MS);
t.jobs = 4;
for (const release of [FIRST, SEVENTH] as const) {
  // Compiling blocks this process, so it has to be over before a house starts.
  const program = missing ? '' : releasedProgram(release);
  for (const hasMulticast of [true, false]) {
    const name = `${release} ${hasMulticast ? 'with' : 'without'} multicast`;
    const options = { skip: missing, timeout: TEST_MS, buffered: true };
    t.test(`a resting house loses nobody during a visit of ${name}`, options, (t) =>
      visit(t, { name: name.replaceAll(' ', '-'), program, hasMulticast }),
    );
  }
}
