// Somebody has to do what only one may do, whatever happens to whoever did it. Five hosts; the coordinator or the holder of a role is
// killed, frozen or cut off, again and again: each time the living agree on a coordinator and on who holds
// what, and the roles answer; and when the lost one is back, all five do. bench/coordination/coordination.ts measures how long it takes.
import { setTimeout as sleep } from 'node:timers/promises';
import t, { type Test } from 'tap';
import type { RoleJson, StatusJson } from '../../../lib/api/status.ts';
import { type Role, ROLES } from '../../../lib/protocol/roles.ts';
import { Api } from '../api.ts';
import { effort, oneOf, seeded } from '../../fixtures/effort.ts';
import { type Host, Lab } from '../lab.ts';
import { meet } from '../network.ts';
import { departuresSeenBy, type Peer, programMissing, startPeer } from '../peers.ts';
import { skip } from '../world.ts';
import { until } from '../until.ts';

const ROUNDS = effort({ short: 3, long: 200 });
const WAYS = ['kill -9', 'SIGSTOP', 'cable'] as const;
type Way = (typeof WAYS)[number];
/** Longer than a lease, and than a holder may stay unconfirmed. */
const FROZEN_MS = effort({ short: 3_000, long: 5_000 });

interface View {
  readonly coordinator: string;
  readonly term: number;
  readonly roles: Readonly<Record<Role, string>>;
}

const viewOf = ({ coordinator, roles }: StatusJson): View | string => {
  if (coordinator === null) return 'no coordinator';
  const vacant = ROLES.filter((role) => roles[role] === null);
  return vacant.length > 0 ? `nobody holds ${vacant.join(', ')}` : { coordinator: coordinator.id, term: coordinator.term, roles: roles as View['roles'] };
};

t.test('five hosts whose coordinator and holders are lost', { skip: skip || programMissing() }, async (t: Test) => {
  const random = seeded(t);
  const lab = await Lab.create({ name: 'coordination', hosts: 5 });
  t.teardown(() => lab.close());
  const start = (host: Host): Promise<Peer> => startPeer(host, { folders: [] });
  const apis = await Promise.all(lab.hosts.map((host) => Api.open(host)));
  const peers = await Promise.all(lab.hosts.map(start));
  await meet(peers);

  /** Looks until all of these say the same, and name nobody else. @returns milliseconds */
  const agree = async (living: readonly Api[], what: string): Promise<{ readonly view: View; readonly ms: number }> => {
    const ids = living.map((api) => (peers[api.host.number - 1] as Peer).id);
    const look = (): Promise<(View | string)[]> => Promise.all(living.map(async (api) => viewOf(await api.status())));
    const { value, ms } = await until(`${what}: all agree`, look, ([first, ...others]) =>
      typeof first === 'object' &&
      others.every((view) => JSON.stringify(view) === JSON.stringify(first)) &&
      [first.coordinator, ...Object.values(first.roles)].every((id) => ids.includes(id)),
    );
    return { view: value[0] as View, ms };
  };

  let { view } = await agree(apis, 'five that have just met');
  const killsNoticedBy: (string | undefined)[] = [];
  for (let round = 1; round <= ROUNDS; round++) {
    const [way, role] = [WAYS[(round - 1) % WAYS.length] as Way, oneOf(random, ['coordinator', ...ROLES] as const)];
    const id = role === 'coordinator' ? view.coordinator : view.roles[role];
    const victim = lab.hosts[peers.findIndex((peer) => peer.id === id)] as Host;
    const peer = peers[victim.number - 1] as Peer;
    const living = apis.filter(({ host }) => host !== victim);
    const about = `round ${round}, ${way} on ${victim.name} (${role})`;

    const lost = lose(way, { lab, host: victim, peer });
    const agreed = await agree(living, about);
    await lost;
    const unhealthy = async (): Promise<RoleJson[]> => (await Promise.all(living.map((api) => api.get<RoleJson[]>('/api/roles')))).flat().filter(({ healthy }) => !healthy);
    await t.resolves(until('every role answers', unhealthy, ({ length }) => length === 0), `${about}: every role answers, from everywhere`);
    if (way === 'kill -9') {
      const survivors = peers.filter((other) => other !== peer);
      await meet(survivors);
      killsNoticedBy.push(...survivors.map((other) => departuresSeenBy(other, peer).at(-1)));
    }

    if (way === 'SIGSTOP') await sleep(Math.max(0, FROZEN_MS - agreed.ms));
    await giveBack(way, { lab, host: victim, peer });
    if (way === 'kill -9') peers[victim.number - 1] = await start(victim);
    const back = await agree(apis, `${about}, back again`);
    // The next fault must not begin while a host still suspects another because of this one.
    await meet(peers);
    t.ok(back.view.term >= view.term, `${about}: terms grow`);
    if (way !== 'cable') t.equal(back.view.coordinator, agreed.view.coordinator, `${about}: who returns accepts the living coordinator`);
    view = back.view;
  }
  t.ok(killsNoticedBy.includes('refused'), `a refused connection reveals a kill, without a wait for silence: ${killsNoticedBy}`);
});

interface Victim {
  readonly lab: Lab;
  readonly host: Host;
  readonly peer: Peer;
}

/** Begins at once. */
async function lose(way: Way, { lab, host, peer }: Victim): Promise<void> {
  if (way === 'cable') return lab.cable(host, 'down');
  if (way === 'SIGSTOP') process.kill(peer.process.pid, 'SIGSTOP');
  else await peer.process.kill('SIGKILL');
}

async function giveBack(way: Way, { lab, host, peer }: Victim): Promise<void> {
  if (way === 'cable') await lab.cable(host, 'up');
  if (way === 'SIGSTOP') process.kill(peer.process.pid, 'SIGCONT');
}
