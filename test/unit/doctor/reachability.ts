// Detecting unreachable members, limiting the requests for that, and showing the result in `status`.
import t from 'tap';
import { privateNetworkHint } from '../../../bin/output/locations.ts';
import { statusText } from '../../fixtures/parts/printed-status.ts';
import { colorsFor } from '../../../bin/output/table.ts';
import type { StatusJson } from '../../../lib/api/status.ts';
import { PeerError } from '../../../lib/errors.ts';
import { contentId, type PeerId } from '../../../lib/ids.ts';
import { systemClock } from '../../../lib/time.ts';
import { type Link, Reachability, type ReachabilityOptions } from '../../../peer/doctor/reachability.ts';
import type { Handler } from '../../../peer/transport/stream/connection.ts';
import { STATUS } from '../../fixtures/parts/example-json.ts';

const link = (name: string, facts: Partial<Link> = {}): Link => ({
  peer: contentId<PeerId>(name),
  name,
  distant: false,
  lastHeardMs: 0,
  tunnel: '100.64.0.2',
  ...facts,
});
const LAPTOP = link('laptop', { distant: true });
const ATTIC = link('attic', { distant: true });
const KITCHEN = link('kitchen');

/** A laptop abroad that is connected to the attic, which is also connected to `other`. */
function abroad(other: Link, overrides: Partial<ReachabilityOptions> = {}) {
  const world = { now: 0, asked: 0, links: [ATTIC] };
  const base: ReachabilityOptions = {
    self: LAPTOP.peer,
    clock: { ...systemClock, now: () => world.now, wall: () => world.now },
    isOpen: false,
    hasTunnel: () => true,
    links: () => world.links,
    members: () => [],
    isLinked: (peer) => world.links.some((one) => one.peer === peer),
    isOutdated: () => false,
    ask: async (_peer, method) => {
      world.asked += 1;
      const answer = await attic
        .handlers()
        .get(method)
        ?.handler(null, {} as Parameters<Handler>[1]);
      return answer?.kind === 'value' ? answer.value : undefined;
    },
  };
  const attic: Reachability = new Reachability({ ...base, self: ATTIC.peer, links: () => [LAPTOP, other] });
  const laptop = new Reachability({ ...base, ...overrides });
  const causes = async (): Promise<string[]> => {
    await laptop.refresh();
    return laptop.unreachable.map(({ name, cause }) => `${name}: ${cause}`);
  };
  return { world, attic, laptop, causes };
}

t.test('a computer that is refused as outdated is no network fault', async (t) => {
  t.same(await abroad(KITCHEN, { isOutdated: (peer) => peer === KITCHEN.peer }).causes(), []);
});

t.test('each cause is told apart', async (t) => {
  t.same(await abroad(KITCHEN).causes(), ['kitchen: tunnel-blocked']);
  t.same(await abroad({ ...KITCHEN, tunnel: '' }).causes(), ['kitchen: no-tunnel-there']);
  t.same(await abroad(KITCHEN, { hasTunnel: () => false }).causes(), ['kitchen: no-tunnel-here']);
  t.same(await abroad(KITCHEN, { isOpen: true }).causes(), ['kitchen: open-network']);
  t.same(await abroad(KITCHEN, { links: () => [{ ...ATTIC, distant: false }] }).causes(), ['kitchen: local']);
});

t.test('a computer that lost power is not unreachable just because another has yet to notice', async (t) => {
  const members = () => [{ peer: KITCHEN.peer, state: 'dead', lastHeardMs: 40_000 } as const];
  t.same(await abroad({ ...KITCHEN, lastHeardMs: 35_000 }, { members }).causes(), []);
  t.same(await abroad({ ...KITCHEN, lastHeardMs: 9_000 }, { members }).causes(), ['kitchen: tunnel-blocked']);
});

t.test('a computer that has just started gets time to connect', async (t) => {
  const there = abroad(KITCHEN);
  there.attic.linked(KITCHEN.peer);
  t.same(await there.causes(), []);
  const here = abroad(KITCHEN);
  here.laptop.linked(ATTIC.peer);
  t.same(await here.causes(), []);
  here.world.now = 6_000;
  t.same(await here.causes(), ['kitchen: tunnel-blocked']);
});

t.test('others are asked at most every ten seconds, and a new connection counts at once', async (t) => {
  const { world, causes } = abroad(KITCHEN);
  await causes();
  world.now = 9_000;
  world.links = [ATTIC, KITCHEN];
  t.same(await causes(), []);
  t.equal(world.asked, 1);
});

t.test('a refusal, nonsense or silence from another computer is not evidence', async (t) => {
  const answers = [
    () => Promise.reject(new PeerError('UNSUPPORTED', 'unknown method')),
    async () => [['no id']],
    () => new Promise(() => undefined),
  ];
  for (const ask of answers) t.same(await abroad(KITCHEN, { ask }).causes(), []);
});

const shown = (status: Partial<StatusJson>): string =>
  statusText({ ...STATUS, ...status }, { width: 100, colors: colorsFor({ isTTY: false }) });

t.test('status lists remote and unreachable computers, and only online ones as remote', async (t) => {
  const { laptop } = abroad({ ...KITCHEN, name: 'shed\u001b[2J' });
  await laptop.refresh();
  const members = STATUS.members.map((member) => ({ ...member, distant: true }));
  const text = shown({ members, unreachable: laptop.unreachable });
  t.match(text, new RegExp(`^remote +${members[0]?.name} \\(in another location\\)$`, 'm'));
  t.match(text, /^shed.* unreachable +- +100\.64\.0\.2/m);
  t.notMatch(text, /\u001b/);
  t.notMatch(shown({}), /remote|can't reach/);
});

t.test('doctor explains how to make the network private only if it is open and there is a VPN', async (t) => {
  const hint = /VPN \(wg0\) needs a private house.*house close/s;
  t.match(privateNetworkHint({ open: true, tunnels: ['wg0'] }).join(' '), hint);
  t.same(privateNetworkHint({ open: false, tunnels: ['wg0'] }), []);
  t.same(privateNetworkHint({ open: true, tunnels: [] }), []);
});

t.test('a VPN adds nothing to the status of an open house, but a second LAN does', async (t) => {
  const lan = { interface: 'office', subnet: '10.8.0.0/24', router: null, vpn: false, trusted: false };
  const statusWith = (network: object): string => shown({ network: { ...STATUS.network, ...network } });
  t.equal(statusWith({ lans: [{ ...lan, interface: 'tap0', vpn: true }] }), shown({}));
  t.match(statusWith({ lans: [lan] }), /trust --interface office/);
});
