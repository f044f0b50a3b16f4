// Copies between whole peers, in this process and on the loopback interface.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { generateIdentity } from '../../../lib/crypto/identity.ts';
import { Keyring } from '../../../lib/crypto/keyring.ts';
import { closeNetwork, codeOf, type Network, networkHash, openNetwork } from '../../../lib/crypto/network-key.ts';
import { type BootId, hex, type PayloadId, randomId, type SongId } from '../../../lib/ids.ts';
import { TERM_MAX } from '../../../lib/limits.ts';
import { COPY_METHOD, copyParams, decodeRoom, ROOM_METHOD } from '../../../peer/copies/messages.ts';
import type { PeerOptions } from '../../../peer/core/options.ts';
import { Settings } from '../../../peer/core/settings/settings.ts';
import type { Peer } from '../../../peer/peer.ts';
import { CHUNK_METHOD, chunkParams } from '../../../peer/sharing/requests.ts';
import type { AudioSource } from '../../../peer/streaming/audio-source.ts';
import type { Connection } from '../../../peer/transport/stream/connection.ts';
import { Streams } from '../../../peer/transport/stream/streams.ts';
import { OLDEST_RELEASE } from '../../../peer/transport/stream/program-version.ts';
import { ChunkCache } from '../../../storage/cache/chunk-cache.ts';
import { openDatabase } from '../../../storage/database.ts';
import { OpenFiles } from '../../../storage/open-files.ts';
import { PinStore } from '../../../storage/pin-store.ts';
import { mp3, wav } from '../../fixtures/audio.ts';
import { BackgroundControl } from '../../fixtures/background.ts';
import { type Ended, PROGRAM, quickly, run } from '../../fixtures/command.ts';
import { TESTS_AT_ONCE } from '../../fixtures/concurrency.ts';
import { fillCache, madeSong, type MadeSong } from '../../fixtures/made-song.ts';
import {
  home,
  type Home,
  networkOf,
  original,
  songsOf,
  startPeerOf,
  tags,
} from '../../fixtures/whole-peer.ts';
import { PATIENCE_MS } from '../../lab/patience.ts';
import { until } from '../../lab/until.ts';

// each has a network of its own, and waits for most of the time
t.jobs = TESTS_AT_ONCE;

const start = (t: Test, home: Home, options: Partial<PeerOptions> = {}): Promise<Peer> => startPeerOf(t, home, { cacheBytes: 100e6, ...options });

const onMachines = (peer: Peer, songs: number, machines: number): Promise<unknown> =>
  until(`${peer.core.name} counts ${songs} songs on ${machines} machines`, async () => [(await peer.core.status()).copies, await songsOf(peer)] as const, ([copies, found]) =>
    found.length === songs && found.every((song) => song.machines === machines) && copies?.songs[String(machines)] === songs && copies.toDo === 0);

t.test('every song is soon on two machines, and when one of three is gone for ever all play on, byte by byte, and are soon on two again', { buffered: true }, async (t) => {
  const homes = [await home(t), await home(t), await home(t)] as const;
  const files = new Map<string, Buffer>();
  for (const [i, { music }] of homes.entries()) {
    for (let j = 0; j < 4; j++) {
      const title = `${i}-${j}`;
      const file = j % 2 === 0 ? await mp3({ seconds: 1, frequency: 200 + 40 * i + 10 * j, tags: tags(title) }) : wav({ seconds: 1, frequency: 200 + 40 * i + 10 * j, tags: tags(title) });
      files.set(title, Buffer.from(file));
      await writeFile(join(music, `${title}.${j % 2 === 0 ? 'mp3' : 'wav'}`), file);
    }
  }
  const graceMs = 1_000;
  const [a, b, c] = [await start(t, homes[0], { name: 'a', graceMs }), await start(t, homes[1], { name: 'b', graceMs }), await start(t, homes[2], { name: 'c', graceMs })];
  const startedAt = Date.now();
  for (const peer of [a, b, c]) await onMachines(peer, 12, 2);
  t.comment(`after ${Date.now() - startedAt} ms`);
  const safe = await (await b.core.session()).copiesApi.safe(a.core.id);
  t.same([safe.wanted, safe.toDo, safe.missing, safe.vanishing?.total], [2, 0, 0, 0], 'nothing would vanish with one of them');
  await a.stop();
  // nobody says that it is gone for ever, and nobody plays what is to be copied
  for (const peer of [b, c]) await onMachines(peer, 12, 2);
  for (const peer of [b, c]) {
    for (const { id, title } of await songsOf(peer)) t.ok((await original(peer, id)).equals(files.get(title) as Buffer), `${peer.core.name} has ${title}`);
  }
});

/** Somebody of the network who is no whole peer. */
async function stranger(t: Test, { networkName, port }: Peer, purpose: 'bulk' | 'control'): Promise<{ readonly connection: Connection; readonly streams: Streams }> {
  const streams = new Streams({
    self: { identity: generateIdentity(), bootId: randomId<BootId>(), describe: () => ({ name: 'stranger', port: 0, httpPort: 0, programVersion: OLDEST_RELEASE }) },
    keys: new Keyring(openNetwork(networkName), { wall: () => Date.now() }),
    handlers: new Map(),
    report: (error) => t.fail(String(error)),
  });
  t.teardown(() => streams.close());
  return { connection: await streams.dial({ host: '127.0.0.1', port }, { purpose }), streams };
}

t.test('a machine copies nothing while somebody at another listens to what it has, and then everything', { buffered: true }, async (t) => {
  const [one, two] = [await home(t), await home(t)];
  for (const i of [1, 2, 3]) await writeFile(join(one.music, `${i}.wav`), wav({ seconds: 1, frequency: 440 + 10 * i, tags: tags(`Song ${i}`) }));
  const background = new BackgroundControl();
  const b = await start(t, two, { name: 'b', background });
  const { connection, streams } = await stranger(t, b, 'bulk');
  let listening = true;
  const listens = (async () => {
    while (listening) {
      await connection.requestBytes(CHUNK_METHOD, chunkParams(randomId<PayloadId>(), 0, 'soon')).catch(() => undefined); // it is not there, and asked for all the same
      await new Promise((resolve) => setTimeout(resolve, 200));
    }
  })();
  const a = await start(t, one, { name: 'a' });
  await until('b knows the songs', () => songsOf(b), ({ length }) => length === 3);
  const control = await stranger(t, b, 'control');
  const room = async () => decodeRoom(await control.connection.request(ROOM_METHOD, []));
  await until('b has been asked to copy them', room, ({ payloads }) => payloads.length === 3);
  await background.idle();
  t.equal((await b.core.status()).cache.songs, 0);
  listening = false;
  await listens;
  await streams.close();
  await control.streams.close();
  for (const peer of [a, b]) await onMachines(peer, 3, 2);
});

t.test('a peer whose copies are held back makes them only once they are released', { buffered: true }, async (t) => {
  const [one, two] = [await home(t), await home(t)];
  await writeFile(join(one.music, 'x.wav'), wav({ seconds: 1, frequency: 440, tags: tags('Held') }));
  const background = new BackgroundControl().hold('copies');
  await start(t, one);
  const held = await start(t, two, { background });
  const { connection, streams } = await stranger(t, held, 'control');
  const room = async () => decodeRoom(await connection.request(ROOM_METHOD, []));
  await until('it has been asked to copy the song', room, ({ payloads }) => payloads.length === 1);
  await streams.close();
  await background.idle();
  t.equal((await held.core.status()).cache.songs, 0);
  background.release('copies');
  await onMachines(held, 1, 2);
});

t.test('who does not hold the role has nothing copied, by whatever token, and spoils it for nobody', { buffered: true }, async (t) => {
  const [one, two] = [await home(t), await home(t)];
  await writeFile(join(one.music, 'x.wav'), wav({ seconds: 1, frequency: 440, tags: tags('Fenced') }));
  const a = await start(t, one);
  const { connection, streams } = await stranger(t, a, 'control');
  const token = { term: TERM_MAX, coordinator: a.core.id, number: 1_000 };
  await t.rejects(connection.request(COPY_METHOD, copyParams({ token, songs: [] })), { code: 'ROLE_UNAVAILABLE' });
  await streams.close();
  const b = await start(t, two);
  for (const peer of [a, b]) await onMachines(peer, 1, 2);
});

const command = ({ data }: Home, ...args: readonly string[]): Promise<Ended> => (args[0] === 'retire' ? run : quickly)(...args, '--data', data);

t.test('who leaves is told when all it had is elsewhere, and nobody copies where no copies are wanted', { buffered: true }, async (t) => {
  const [one, two] = [await home(t), await home(t)];
  const file = wav({ seconds: 1, frequency: 400, tags: tags('Only here') });
  await writeFile(join(one.music, 'x.wav'), file);
  const a = await start(t, one, { name: 'a' });
  await until('a has scanned its song', () => songsOf(a), ({ length }) => length === 1);
  t.match(await command(one, 'house', 'set', 'copies', '1'), { code: 0, stdout: /^Songs will no longer be copied/ });
  t.match(await command(one, 'house', 'set', 'copies', '0x2'), { code: 2, stderr: /from 1 to 8/ });
  const interrupted = async (...args: readonly string[]): Promise<{ readonly code: number | null; readonly stdout: string }> => {
    const child = spawn(process.execPath, [PROGRAM, 'retire', ...args, '--data', one.data], { stdio: ['ignore', 'pipe', 'inherit'] });
    t.teardown(() => child.kill('SIGKILL'));
    let stdout = '';
    child.stdout.on('data', (text) => (stdout += text));
    await until('it is said', async () => (await a.core.session()).copiesApi.leaving(), ({ leaving }) => leaving);
    child.kill('SIGINT');
    const [code] = (await once(child, 'close')) as [number | null];
    await (await a.core.session()).copiesApi.setLeaving(false);
    return { code, stdout };
  };
  t.match(await interrupted(), { code: 1, stdout: /1 song .*still only on this computer\nStopped waiting, but this computer is still marked as leaving/ }, 'nobody switches it off by mistake');
  const { code, stdout } = await interrupted('--json');
  t.equal(code, 1);
  t.match(JSON.parse(stdout), { leaving: true, total: 1, others: 0, scanning: false });
  const b = await start(t, two, { name: 'b' });
  await until('b knows the song and the setting', async () => [(await songsOf(b)).length, (await b.core.network.show()).copies], ([songs, copies]) => songs === 1 && copies === 1);
  t.match(await command(two, 'safe', 'a'), { code: 1, stdout: /^Without a, 1 song would be lost .*:\n {2}Only here by Somebody\n$/ });
  t.match(await command(one, 'events', '--json'), { stdout: /"setting":"copies"/ });
  const left = await command(one, 'retire');
  t.match(left, { code: 0, stdout: /safe to switch it off\.\n$/ });
  t.match(await command(two, 'safe', 'a'), { code: 0, stdout: /^Right now, no songs would be lost without a\.\n/ });
  t.match(await command(one, 'retire', '--cancel'), { code: 0, stdout: 'Cancelled. This computer is staying in the house.\n' });
  await a.stop();
  const [song] = await songsOf(b);
  t.equal(song?.machines, 1);
  t.ok((await original(b, song?.id as string)).equals(file));
});

t.test('who waits to leave is told when that is over because the machine changed networks, or somebody took it back', { buffered: true }, async (t) => {
  const one = await home(t);
  await writeFile(join(one.music, 'x.wav'), wav({ seconds: 1, frequency: 400, tags: tags('Here') }));
  const a = await start(t, one, { name: 'a' });
  for (const [end, reason] of [[() => a.core.network.join(codeOf(closeNetwork('elsewhere')), { bring: false }), /another house/], [async () => (await a.core.session()).copiesApi.setLeaving(false), /retire --cancel/]] as const) {
    const left = command(one, 'retire');
    await until('it is said', async () => (await a.core.session()).copiesApi.leaving(), ({ leaving }) => leaving);
    await end();
    t.match(await left, { code: 1, stdout: reason });
  }
});

t.test('whose music folder is missing confirms nothing: who leaves is told so, and may go when it is back', { buffered: true }, async (t) => {
  const [one, two] = [await home(t), await home(t)];
  await writeFile(join(one.music, 'x.wav'), wav({ seconds: 1, frequency: 400, tags: tags('Unplugged') }));
  // With space for it, a would get a copy of its own song.
  const [a, b] = [await start(t, one, { name: 'a', cacheBytes: 0 }), await start(t, two, { name: 'b' })];
  for (const peer of [a, b]) await onMachines(peer, 1, 2);
  const says = (missing: number): Promise<unknown> =>
    until('b knows of the folder', async () => (await b.core.session()).copiesApi.safe(b.core.id), ({ foldersMissing, vanishing }) => foldersMissing.length === missing && vanishing?.total === missing);
  await rename(one.music, `${one.music}-unplugged`);
  await says(1);
  await (await b.core.session()).copiesApi.setLeaving(true);
  await until('b is in sync', async () => (await b.core.session()).copiesApi.leaving(), ({ inSync, total }) => inSync === 1 && total === 1);
  t.match(await (await b.core.session()).copiesApi.leaving(), { total: 1, unconfirmed: 0, foldersMissing: [{ id: a.core.id, name: 'a' }] });
  await rename(`${one.music}-unplugged`, one.music);
  await says(0);
  await until('b may go', async () => (await b.core.session()).copiesApi.leaving(), ({ total, unconfirmed, foldersMissing }) => total + unconfirmed + foldersMissing.length === 0);
});

t.test('a pinned song is there without its owner, also after a restart', { buffered: true }, async (t) => {
  const [one, two] = [await home(t), await home(t)];
  const file = wav({ seconds: 1, frequency: 410, tags: tags('Rain song') });
  await writeFile(join(one.music, 'a.wav'), file);
  await writeFile(join(one.music, 'b.wav'), wav({ seconds: 1, frequency: 420, tags: tags('Rain dance') }));
  const a = await start(t, one);
  // Set before b arrives, or b may already be copying the song that it doesn't pin.
  await (await a.core.session()).copiesApi.setCopies(1);
  const b = await start(t, two);
  await until('b knows them', () => songsOf(b), (songs) => songs.length === 2);
  t.match(await command(two, 'pin'), { code: 0, stdout: /^You haven't chosen any songs/ });
  t.match(await command(two, 'pin', 'nothing'), { code: 4, stderr: /no song matches/ });
  t.match(await command(two, 'pin', ''), { code: 2, stderr: /specify search terms/ }, 'a search for nothing finds everything');
  t.match(await command(two, 'pin', 'rain', 'song'), { code: 0, stdout: /Rain song\. It is being copied/ });
  t.match(await command(one, 'pin', 'rain', 'song'), { code: 0, stdout: /already in a music folder on this computer/ });
  await until('it is here', async () => (await b.core.session()).copiesApi.pins(), ([pin]) => pin?.state === 'here');
  await Promise.all([a.stop(), b.stop()]);
  let again = await start(t, two);
  t.match(await (await again.core.session()).copiesApi.pins(), [{ title: 'Rain song', state: 'here' }]);
  const [pin] = await (await again.core.session()).copiesApi.pins();
  t.ok((await original(again, pin?.songId as string)).equals(file));
  const pinsAndSongs = async (peer: Peer): Promise<unknown> => [(await (await peer.core.session()).copiesApi.pins()).length, (await peer.core.status()).cache.songs];
  await again.core.network.close({ newKey: false });
  t.same(await pinsAndSongs(again), [1, 1], 'with another key pins and cache go along');
  await again.core.network.open();
  t.same(await pinsAndSongs(again), [1, 1]);
  await again.stop();
  const elsewhere = await start(t, two, { network: `${networkOf(t)}-2` });
  t.same(await pinsAndSongs(elsewhere), [0, 0], 'of another network');
  t.ok((await elsewhere.core.status()).cache.bytesMax < 100e6, 'what was left there counts');
  await elsewhere.stop();
  again = await start(t, two);
  t.same(await pinsAndSongs(again), [1, 1], 'and it is there for whoever comes back');
  t.match(await (await again.core.session()).copiesApi.pins(), [{ title: 'Rain song', state: 'here' }]);
  t.match(await command(two, 'unpin', 'rain'), { code: 0, stdout: 'No longer keeping Rain song\n' });
  t.match(await command(two, 'unpin', 'rain'), { code: 4 });
  t.ok((await songsOf(again)).some(({ providers }) => providers.includes(again.core.id)));
  await again.stop();
  await rm(join(two.data, 'cache'), { recursive: true });
  const wiped = await start(t, two);
  // the scan has hardly begun
  t.notOk((await songsOf(wiped)).some(({ providers }) => providers.includes(wiped.core.id)), 'before a word is said nobody is promised what a wiped cache had');
});

t.test('a kill after the network was written down and before anything was moved leaves no pin and no copy behind', { buffered: true }, async (t) => {
  const one = await home(t);
  const network = networkOf(t);
  await (await start(t, one, { cacheBytes: 20e6 })).stop();
  const [before, after] = [openNetwork(network), closeNetwork(network)];
  const folder = (of: Network): string => join(one.data, 'cache', hex(networkHash(of)));
  // more than others' caches may keep
  const songs = Array.from({ length: 16 }, () => madeSong(1_000_000));
  const database = await openDatabase(one.data);
  await (await PinStore.open(database, hex(networkHash(before)))).pin(randomId<SongId>(), (songs[0] as MadeSong).payload);
  await database.close();
  const files = new OpenFiles();
  const cache = await ChunkCache.open(folder(before), { bytesMax: 20e6, files });
  for (const song of songs) await fillCache(cache, song);
  await cache.close();
  await files.close();
  await (await Settings.open(one.data)).saveNetwork(after, before);
  const found = async (): Promise<unknown> => {
    const peer = await start(t, one, { network: undefined, cacheBytes: 20e6 });
    const { cache: { songs } } = await peer.core.status();
    const pins = await (await peer.core.session()).copiesApi.pins();
    await peer.stop();
    return [peer.core.open, songs, pins.length];
  };
  t.same(await found(), [false, songs.length, 1]);
  t.same((await Settings.open(one.data)).moves, [], 'once');
  t.same(await found(), [false, songs.length, 1]);
});

t.test('the song that comes next is here before the one that plays ends', { buffered: true }, async (t) => {
  const [owner, listener] = [await home(t), await home(t)];
  await writeFile(join(owner.music, 'a.wav'), wav({ seconds: 4, frequency: 410, tags: tags('Now') }));
  await writeFile(join(owner.music, 'b.wav'), wav({ seconds: 4, frequency: 420, tags: tags('Next') }));
  const a = await start(t, owner, { name: 'owner' });
  await (await a.core.session()).copiesApi.setCopies(1);
  const b = await start(t, listener, { name: 'listener' });
  const { value: found } = await until('the listener knows the songs', () => songsOf(b), (songs) => songs.length === 2);
  const id = (title: string): string => found.find((song) => song.title === title)?.id as string;
  const source = (await b.core.audio(id('Now') as SongId, { original: false, next: id('Next') as SongId })) as AudioSource;
  for await (const _ of source.read(0, source.bytes, AbortSignal.timeout(PATIENCE_MS)));
  await until('both are here whole', () => songsOf(b), (songs) => songs.every(({ providers }) => providers.includes(b.core.id)));
  await a.stop();
  const next = (await b.core.audio(id('Next') as SongId, { original: false })) as AudioSource;
  let bytes = 0;
  for await (const part of next.read(0, next.bytes, AbortSignal.timeout(PATIENCE_MS))) bytes += part.byteLength;
  t.equal(bytes, next.bytes, 'and what a decoder needs before its sound');
});
