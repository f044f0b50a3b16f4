// Measures how soon five computers react to events in a house. The lab's scenarios check the outcome of those events.
//   node bench/reactions.ts [rounds]
import { skip } from '../test/lab/world.ts'; // first: it runs this file again in a world of its own
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { examine } from '../test/lab/doctor.ts';
import { type Host, Lab } from '../test/lab/lab.ts';
import { generate, musicFolder, wav } from '../test/lab/music.ts';
import { agree, killAll, meet, startAll } from '../test/lab/network.ts';
import { apiOf, type Peer, search, startPeer } from '../test/lab/peers.ts';
import { until } from '../test/lab/until.ts';
import { sameDigest } from '../test/lab/views.ts';
import { Goals } from './goals.ts';

const ROUNDS = Number(process.argv[2] ?? 5);
const MUSIC = { each: 40, soundBytes: 200_000 };

const goals = new Goals({
  'one library': { limitMs: 5_000 },
  'one library at 30% multicast loss': { limitMs: 15_000, baseline: 'one library' },
  'one library without multicast': { limitMs: 15_000, baseline: 'one library' },
  'a new file is found on another computer': { limitMs: 6_000 },
  'doctor examines a healthy network': { limitMs: 5_000 },
  'an unplugged computer is missed': { limitMs: 8_000 },
  'the same data after it is plugged in again': { limitMs: 10_000 },
  'every song has two copies after a computer is lost': { limitMs: 60_000 },
});

if (skip) throw new Error(`this benchmark needs network namespaces: ${skip}`);
const lab = await Lab.create({ name: 'reactions', hosts: 5 });
const songs = generate(lab.hosts, MUSIC).length;

async function becomeOneLibrary(round: number): Promise<void> {
  const measure = async (name: Parameters<typeof goals.time>[0], args: readonly string[] = []): Promise<void> => {
    const argsOf = ({ number }: Host): readonly string[] => (number === 1 ? [] : args);
    const peers = await startAll(lab.hosts, `${name} ${round}`, { argsOf });
    await goals.time(name, () => meet(peers).then(() => agree(peers, songs)));
    await killAll(peers);
    await lab.heal();
  };
  await measure('one library');
  await lab.loss('all', 2, { direction: 'in' });
  await lab.loss('all', 30, { direction: 'in', multicastOnly: true, more: true });
  await measure('one library at 30% multicast loss');
  await lab.block('multicast', 'all');
  await measure('one library without multicast', ['--join', lab.host(1).address]);
}

function hasTwoCopies(peers: readonly Peer[]): Promise<unknown> {
  const isOnline = (provider: string): boolean => peers.some(({ id }) => id === provider);
  const safeSongs = async (): Promise<number> =>
    (await search(peers[0] as Peer)).filter(({ providers }) => providers.filter(isOnline).length >= 2).length;
  return until('every song has two copies', safeSongs, (count) => count >= songs);
}

async function react(round: number): Promise<void> {
  const start = (host: Host): Promise<Peer> =>
    startPeer(host, { folders: [musicFolder(host)], data: join(host.directory, `data ${round}`) });
  const peers = await Promise.all(lab.hosts.map(start));
  const [victim, ...others] = peers as [Peer, Peer, ...Peer[]];
  const [witness] = others;
  const apis = await Promise.all(peers.map(apiOf));
  await meet(peers);
  await hasTwoCopies(peers);

  await goals.time('doctor examines a healthy network', () => examine(witness));

  const file = join(musicFolder(victim.host), 'new.wav');
  const finds = (count: number): Promise<unknown> =>
    until(
      'the search follows the folder',
      () => search(witness, ['Brandnew']),
      ({ length }) => length === count,
    );
  writeFileSync(file, wav({ title: 'Brandnew', artist: 'Nora Feld', album: 'Fresh' }, 'fresh', MUSIC.soundBytes));
  await goals.time('a new file is found on another computer', () => finds(1));
  rmSync(file);

  await lab.cable(victim.host, 'down');
  await goals.time('an unplugged computer is missed', () => meet(others));
  for (const api of apis) await api.post('/api/playlists', { profile: 'ana', name: api.host.name });
  await lab.cable(victim.host, 'up');
  await goals.time('the same data after it is plugged in again', () => sameDigest(apis));

  await victim.process.kill('SIGKILL');
  await goals.time('every song has two copies after a computer is lost', () => hasTwoCopies(others));
  await killAll(others);
}

try {
  for (let round = 0; round < ROUNDS; round++) {
    await becomeOneLibrary(round);
    await react(round);
  }
  goals.report();
} finally {
  await lab.close();
}
