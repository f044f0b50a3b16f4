// Roles on whole peers with services that go wrong: two peers in this process, on the loopback interface. What an endless loop in a
// service must not do is to delay the beats of its machine, or what else it serves.
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { extname } from 'node:path';
import t, { type Test } from 'tap';
import { groupAddress } from '../../../discovery/group.ts';
import { codeOf } from '../../../lib/errors.ts';
import { generateIdentity } from '../../../lib/crypto/identity.ts';
import { type BootId, idFromBytes, type PeerId, randomId } from '../../../lib/ids.ts';
import { Keyring } from '../../../lib/crypto/keyring.ts';
import { openNetwork } from '../../../lib/crypto/network-key.ts';
import type { Role } from '../../../lib/protocol/roles.ts';
import type { Peer } from '../../../peer/peer.ts';
import { type Programs, PROGRAMS } from '../../../peer/services/programs.ts';
import { Streams } from '../../../peer/transport/stream/streams.ts';
import { OLDEST_RELEASE } from '../../../peer/transport/stream/program-version.ts';
import { GROUP, home, networkOf, startPeerOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

/** A coordinator, and who holds a role. */
const ROLES_HERE: readonly Role[] = ['users', 'music', 'recommendations'];

const LOOPS = new URL(`../../fixtures/services/loops-when-asked${extname(import.meta.url)}`, import.meta.url);
const programs: Programs = { ...PROGRAMS, users: LOOPS, music: LOOPS };

interface Told {
  readonly event: string;
  readonly facts: Readonly<Record<string, unknown>>;
}

async function start(t: Test, name: string): Promise<{ readonly peer: Peer; readonly told: Told[] }> {
  const told: Told[] = [];
  return { peer: await startPeerOf(t, await home(t), { name, programs, log: (event, facts) => told.push({ event, facts }) }), told };
}

/** Someone of the network who calls services. A call of its own connection each time, since nobody keeps one to a member that does not beat. */
function caller(t: Test) {
  const streams = new Streams({
    self: { identity: generateIdentity(), bootId: randomId<BootId>(), describe: () => ({ name: 'caller', port: 0, httpPort: 0, programVersion: OLDEST_RELEASE }) },
    keys: new Keyring(openNetwork(networkOf(t)), { wall: () => Date.now() }),
    handlers: new Map(),
    report: (error) => t.fail(String(error)),
  });
  t.teardown(() => streams.close());
  return async (peer: Peer, role: Role, method: string): Promise<{ readonly value: unknown; readonly coordinator: PeerId }> => {
    const connection = await streams.dial({ host: '127.0.0.1', port: peer.port }, { purpose: 'bulk' });
    try {
      const [value, , coordinator] = (await connection.request('role', [role, method, null])) as [unknown, number, Uint8Array];
      return { value, coordinator: idFromBytes<PeerId>(coordinator) };
    } finally {
      connection.close();
    }
  };
}

/** When each beat of `from` came, as a socket in the group hears it. */
async function hearBeats(t: Test): Promise<{ readonly at: number; readonly port: number }[]> {
  const heard: { readonly at: number; readonly port: number }[] = [];
  const socket = createSocket({ type: 'udp4', reuseAddr: true });
  t.teardown(() => new Promise<void>((resolve) => socket.close(() => resolve())));
  socket.on('message', (_, { port }) => heard.push({ at: performance.now(), port }));
  socket.bind(GROUP.port, groupAddress(GROUP.host, 'members'));
  await once(socket, 'listening');
  socket.addMembership(groupAddress(GROUP.host, 'members'), '127.0.0.1');
  return heard;
}

t.test('an endless loop in a service delays no beat; the service is restarted, then its role moves with the reason', async (t) => {
  const heard = await hearBeats(t);
  const { peer: a, told } = await start(t, 'a');
  const { ms } = await until('alone, it holds all that it may', () => a.core.status(), ({ roles }) => ROLES_HERE.every((role) => roles[role] === a.core.id));
  t.comment(`alone, it held ${ROLES_HERE} ${ms} ms after it was ready`);
  // only this one has said anything yet
  const ports = new Set(heard.map(({ port }) => port));
  const { peer: b, told: toldB } = await start(t, 'b');
  await until('they know each other', () => Promise.all([a, b].map((peer) => peer.core.status())), (both) =>
    both.every(({ members, coordinator }) => members.some(({ state }) => state === 'alive') && coordinator?.id === a.core.id));
  const call = caller(t);
  t.match(await call(a, 'users', 'work'), { value: 'done', coordinator: a.core.id });

  const loopingFrom = performance.now();
  const beatsOfA = (from: number, to: number): number[] => heard.filter(({ at, port }) => ports.has(port) && at >= from && at < to).map(({ at }) => at);
  const failures = (): Told[] => told.filter(({ event, facts }) => event === 'service' && facts['role'] === 'users');
  for (let round = 1; round <= 3; round += 1) {
    const looping = t.rejects(call(a, 'users', 'loop'), { code: 'ROLE_UNAVAILABLE' }, 'who called is told to ask again');
    await call(a, 'music', 'work');
    t.equal(failures().length, round - 1, 'another role is served while the loop is still running');
    await looping;
    await until(`failure ${round}`, failures, (all) => all.length >= round);
    if (round < 3) t.equal((await call(a, 'users', 'work')).value, 'done', 'restarted, it works again');
  }
  await until('the role is held by the other', () => Promise.all([a, b].map((peer) => peer.core.status())), (both) => both.every(({ roles }) => roles.users === b.core.id));
  const loopedUntil = performance.now();

  const reason = 'users: did not respond for 2 s';
  t.match(failures().map(({ facts }) => [facts['reason'], facts['gaveUp']]), [[reason, false], [reason, false], [reason, false], [`${reason}, three times`, true]]);
  t.match(told.filter(({ event, facts }) => event === 'handover' && facts['from'] === a.core.id), [{ facts: { role: 'users', from: a.core.id, to: b.core.id, why: 'failed', names: { from: 'a', to: 'b' } } }], 'the coordinator says why it moved');
  t.match(await call(b, 'users', 'work'), { value: 'done', coordinator: a.core.id }, 'and there it works');
  t.equal(codeOf(await call(a, 'users', 'work').catch((error: unknown) => error)), 'ROLE_UNAVAILABLE', 'not here any more');

  t.ok(beatsOfA(loopingFrom, loopedUntil).length >= 3, 'beats went on');
  t.same(toldB.filter(({ event, facts }) => event === 'member' && facts['peer'] === a.core.id && facts['state'] === 'dead'), [], 'the other computer never counted it as offline');
});
