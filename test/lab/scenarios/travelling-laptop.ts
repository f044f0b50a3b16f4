// A laptop joins a private network at home and is carried to a hotel, from where only WireGuard leads back. No peer is
// given an option.
import { skip } from '../world.ts'; // first: it runs this file again in a world of its own
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { effort } from '../../fixtures/effort.ts';
import { holdersAmong, nameLeadsTo, namesOf } from '../homes.ts';
import type { Host } from '../lab.ts';
import { musicFolder, sha256, wav } from '../music.ts';
import { meet } from '../network.ts';
import { PATIENCE_MS } from '../patience.ts';
import { command, fetchOriginal, type Peer, programMissing, search, startPeer, status } from '../peers.ts';
import { type Site, Sites } from '../sites.ts';
import { until } from '../until.ts';

const PASSPHRASE = ['a', 'suitcase', 'full', 'of', 'long', 'playing', 'records'];
/** Takes over three seconds to cross the link, so that a provider can fail in the middle. */
const SONG_BYTES = 4_000_000;
const UNDER_WAY_BYTES = 500_000;

type Failure = readonly [computer: 0 | 1, how: 'killed' | 'unplugged'];
const FAILURES = effort<readonly Failure[]>({
  short: [
    [0, 'killed'],
    [1, 'unplugged'],
  ],
  long: [
    [0, 'killed'],
    [1, 'killed'],
    [0, 'unplugged'],
    [1, 'unplugged'],
  ],
});

const start = (host: Host): Promise<Peer> => startPeer(host, { folders: [musicFolder(host)] });

async function run(peer: Peer, argv: readonly string[]): Promise<void> {
  const { code, stderr } = await command(peer, argv);
  if (code !== 0) throw new Error(`${peer.name}: ${argv.join(' ')}: ${stderr}`);
}

const options = { skip: skip || programMissing() || Sites.missing() };
t.test('a laptop leaves home and comes back', options, async (t) => {
  const sites = await Sites.create({
    name: 'travelling-laptop',
    sites: [
      { subnet: '192.168.1', hosts: 4 },
      { subnet: '192.168.1', hosts: 0 },
    ],
  });
  t.teardown(() => sites.close());
  const [home, hotel] = sites.sites as [Site, Site];
  const [attic, hall, portable, phone] = home.hosts as [Host, Host, Host, Host];

  const atHome: [Peer, Peer] = await Promise.all([start(attic), start(hall)]);
  await run(atHome[0], ['house', 'close', '--passphrase', ...PASSPHRASE]);
  await run(atHome[1], ['house', 'join', ...PASSPHRASE]);
  await holdersAmong(atHome);
  let laptop = await start(portable);
  await run(laptop, ['house', 'join', ...PASSPHRASE]);
  await meet([...atHome, laptop]);

  /** Waits until the laptop and both home computers see each other online at these addresses. @returns milliseconds */
  const linkedAt = async (addressOf: (host: Host) => string): Promise<number> => {
    const wrongViews = async (observer: Peer, others: readonly Peer[]): Promise<string[]> => {
      const { members } = await status(observer);
      return others.flatMap(({ id, name, host }) => {
        const { state, address = '' } = members.find((member) => member.id === id) ?? {};
        const isLinked = state === 'alive' && address.startsWith(`${addressOf(host)}:`);
        return isLinked ? [] : [`${observer.name} sees ${name} ${state} at ${address}`];
      });
    };
    const read = async (): Promise<string[]> =>
      (await Promise.all([wrongViews(laptop, atHome), ...atHome.map((peer) => wrongViews(peer, [laptop]))])).flat();
    return (await until('the laptop is linked to both', read, ({ length }) => length === 0)).ms;
  };
  const linkedByTunnel = (): Promise<number> => linkedAt((host) => sites.tunnelAddress(host));

  await t.test('abroad, it reconnects to every home computer', async (t) => {
    await sites.carry(portable, hotel);
    t.pass(`reconnected after ${await linkedByTunnel()} ms`);
    const { gateway } = await holdersAmong(atHome);
    await nameLeadsTo(sites, { phone, gateway });
    t.pass('the home has its name');
  });

  await t.test('it reconnects after a crash abroad', async (t) => {
    await laptop.process.kill('SIGKILL');
    laptop = await start(portable);
    t.pass(`reconnected after ${await linkedByTunnel()} ms`);
  });

  for (const [index, how] of FAILURES) {
    const { host } = atHome[index];
    await t.test(`a song keeps playing when ${host.name} is ${how}`, async (t) => {
      // The song is new, so the laptop can't have been given a copy while it was at home.
      const title = `${host.name} ${how}`;
      const file = wav({ title, artist: 'The Tunnellers', album: 'Abroad' }, title, SONG_BYTES);
      for (const peer of atHome) writeFileSync(join(musicFolder(peer.host), `${title}.wav`), file);
      await Promise.all(atHome.map((peer) => run(peer, ['folders', 'rescan'])));
      const { value: song } = await until(
        'the laptop knows that both home computers have the song',
        async () => (await search(laptop)).find((song) => song.title === title),
        (song) => atHome.every(({ id }) => song?.files.some(({ providers }) => providers.includes(id))),
      );

      const received = async (): Promise<number> => (await sites.traffic(hotel)).receivedBytes;
      const before = await received();
      const startedAt = performance.now();
      const playing = fetchOriginal(laptop, song?.id ?? '', { timeoutMs: PATIENCE_MS });
      await until('the song is under way', received, (bytes) => bytes - before > UNDER_WAY_BYTES);
      await (how === 'killed' ? atHome[index].process.kill('SIGKILL') : sites.lab.cable(host, 'down'));
      const crossedBytes = (await received()) - before;
      const { complete, bytes } = await playing;
      t.comment(`failed after ${crossedBytes} bytes; the song took ${Math.round(performance.now() - startedAt)} ms`);
      t.ok(complete, 'the song arrives in full');
      t.equal(sha256(bytes), sha256(file), 'and is intact');

      if (how === 'killed') atHome[index] = await start(host);
      else await sites.lab.cable(host, 'up');
      t.comment(`linked again after ${await linkedByTunnel()} ms`);
      await meet([...atHome, laptop]);
    });
  }

  await t.test('back at home, it is nearby again and displaces nobody', async (t) => {
    const before = await holdersAmong(atHome);
    await holdersAmong([laptop]);
    const linesBefore = [...atHome, laptop].map((peer) => ({ peer, count: peer.process.lines().length }));
    await sites.carry(portable, home);
    t.comment(`on the LAN after ${await linkedAt((host) => sites.lanAddress(host))} ms`);
    // Only a nearby member follows the home's coordinator.
    const after = await holdersAmong([...atHome, laptop]);
    const events = linesBefore.flatMap(({ peer, count }) =>
      peer.process
        .lines()
        .slice(count)
        .map((line) => `${peer.name} ${line}`),
    );
    // A process that stood still for a second loses its roles, wherever the laptop is.
    if (events.some((line) => line.includes('{"event":"slept"'))) t.comment('a peer stood still, so roles may move');
    else t.same(namesOf(after), namesOf(before), 'the coordinator and the gateway are the same', { events });
    const { gateway } = await holdersAmong([...atHome, laptop]);
    await nameLeadsTo(sites, { phone, gateway });
    t.pass('the home has its name');
  });
});
