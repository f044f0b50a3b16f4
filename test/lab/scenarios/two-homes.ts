// Two homes share one private network over WireGuard, and the link between them keeps failing.
import { skip } from '../world.ts'; // first: it runs this file again in a world of its own
import { setTimeout as sleep } from 'node:timers/promises';
import t, { type Test } from 'tap';
import { TESTS_AT_ONCE } from '../../fixtures/concurrency.ts';
import { effort, isLong } from '../../fixtures/effort.ts';
import { type Holders, holdersAmong, nameLeadsTo, namesOf, startPrivatePeer } from '../homes.ts';
import type { Host } from '../lab.ts';
import { generate } from '../music.ts';
import { agree, meet } from '../network.ts';
import { apiOf, type Peer, programMissing, status } from '../peers.ts';
import { type Site, Sites } from '../sites.ts';
import { until } from '../until.ts';

/** A cut's length in seconds, or one that lasts until each home has declared the other's computers dead. */
type Cut = number | 'until dead';
const CUTS = effort<readonly Cut[]>({
  short: [0.5, 10, 2],
  long: [1, 10, 'until dead', 3, 0.5, 25, 2, 'until dead', 10, 5],
});
const BETWEEN_CUTS_MS = 1_000;

interface Home {
  readonly peers: readonly [Peer, Peer];
  readonly phone: Host;
}

const options = { skip: skip || programMissing() || Sites.missing() };
// Both tests mostly wait, so they run side by side.
t.jobs = TESTS_AT_ONCE;
t.test('two homes with the same subnet and addresses', options, (t) => testTwoHomes(t, '192.168.1'));
if (isLong) t.test('two homes with different subnets', options, (t) => testTwoHomes(t, '192.168.2'));

async function startHome(site: Site, args: readonly string[]): Promise<Home> {
  const [first, second, phone] = site.hosts as [Host, Host, Host];
  generate([first, second], { each: 1, soundBytes: 10_000 });
  return { peers: await Promise.all([startPrivatePeer(first, { args }), startPrivatePeer(second)]), phone };
}

async function declaredDead(observer: Home, other: Home): Promise<void> {
  const states = async (): Promise<string[]> =>
    (await Promise.all(observer.peers.map(status)))
      .flatMap(({ members }) => members)
      .filter(({ id }) => other.peers.some((peer) => peer.id === id))
      .map(({ state }) => state);
  await until('the other home is offline', states, (all) => all.every((state) => state === 'dead'));
}

async function testTwoHomes(t: Test, secondSubnet: string): Promise<void> {
  const sites = await Sites.create({
    name: `two-homes-${secondSubnet}`,
    sites: ['192.168.1', secondSubnet].map((subnet) => ({ subnet, hosts: 3 })),
  });
  t.teardown(() => sites.close());
  const [townSite, countrySite] = sites.sites as [Site, Site];
  const town = await startHome(townSite, []);
  await holdersAmong(town.peers);
  // One computer is told one address, and the others have to find each other.
  const country = await startHome(countrySite, ['--join', sites.tunnelAddress(town.peers[0].host)]);
  const homes = [town, country];
  const everyone = homes.flatMap(({ peers }) => peers);
  t.comment(`met after ${await meet(everyone)} ms`);
  const { songs } = await agree(everyone, everyone.length);

  const holdersWithName = async ({ peers, phone }: Home): Promise<Holders> => {
    const holders = await holdersAmong(peers);
    await nameLeadsTo(sites, { phone, gateway: holders.gateway });
    return holders;
  };
  const before = await Promise.all(homes.map(holdersWithName));

  const apis = await Promise.all(everyone.map(apiOf));
  const creator = await apiOf(town.peers[0]);
  const { id } = await creator.post<{ id: string }>('/api/playlists', { profile: 'Anna', name: 'Both homes' });
  const playlists = () => Promise.all(apis.map((api) => api.playlists()));
  await until('everyone has the playlist', playlists, (all) => all.every(({ length }) => length === 1));

  const added: string[] = [];
  const addSong = async ({ peers }: Home, round: number): Promise<void> => {
    const api = await apiOf(peers[round % peers.length] as Peer);
    const body = { songs: [songs[round % songs.length]?.id] };
    added.push(...(await api.post<{ items: string[] }>(`/api/playlists/${id}/add`, body)).items);
  };
  for (const [round, cut] of CUTS.entries()) {
    await sites.cut(countrySite);
    await Promise.all([
      ...homes.map((home) => addSong(home, round)),
      ...(cut === 'until dead' ? [declaredDead(town, country), declaredDead(country, town)] : [sleep(cut * 1_000)]),
    ]);
    await Promise.all(homes.map(holdersWithName));
    await sites.restore(countrySite);
    if (cut === 'until dead') t.comment(`met again after ${await meet(everyone)} ms`);
    await sleep(BETWEEN_CUTS_MS);
  }

  const { value: orders, ms } = await until(
    'everyone has the edits of both homes',
    () => Promise.all(apis.map(async (api) => (await api.playlist(id)).items.map((item) => item.id))),
    (all) => all.every(({ length }) => length === 2 * CUTS.length),
  );
  t.comment(`merged ${ms + BETWEEN_CUTS_MS} ms after the last cut`);
  t.same(orders[0]?.toSorted(), added.toSorted(), 'the playlist has the songs that both homes added');
  t.equal(new Set(orders.map(String)).size, 1, 'in the same order everywhere');
  await meet(everyone);
  const after = await Promise.all(homes.map(holdersWithName));
  t.same(after.map(namesOf), before.map(namesOf), 'each home has kept its own coordinator and gateway');

  // An unplugged gateway says no goodbye, which is the slowest case.
  const failOver = async ({ peers, phone }: Home, index: number): Promise<void> => {
    const { gateway } = after[index] as Holders;
    const successor = peers.find((peer) => peer !== gateway) as Peer;
    const { members } = await status(successor);
    t.equal(
      members.find(({ id }) => id === gateway.id)?.distant,
      false,
      'the gateway is watched as closely as any neighbour',
    );
    await sites.lab.cable(gateway.host, 'down');
    const { ms } = await until(
      `${successor.name} becomes the gateway`,
      async () => (await status(successor)).roles.gateway,
      (holder) => holder === successor.id,
    );
    await nameLeadsTo(sites, { phone, gateway: successor });
    t.pass(`${successor.name} took over ${ms} ms after ${gateway.name} was unplugged`);
  };
  for (const [index, home] of homes.entries()) await failOver(home, index);
}
