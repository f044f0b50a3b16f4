// Adopting another network id discards the registers and restarts the session. Nothing of the computer's own is lost.
import { readFile, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { Task } from '../../../lib/async/task.ts';
import { type NetworkId, type PayloadId, type PeerId, randomEpochId, randomId, type SongId } from '../../../lib/ids.ts';
import { forgetKey, HERE, HERE_KEY } from '../../../lib/protocol/forget.ts';
import { LEAVING_KEY } from '../../../lib/protocol/leaving.ts';
import type { PeerOptions } from '../../../peer/core/options.ts';
import type { Session } from '../../../peer/core/session/session.ts';
import type { Peer } from '../../../peer/peer.ts';
import { IdleDetector } from '../../../peer/recommendations/idle.ts';
import { TRUE } from '../../../peer/replication/replication.ts';
import type { AudioSource } from '../../../peer/streaming/audio-source.ts';
import type { OperationStore } from '../../../storage/operation-store.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { asMachine } from '../../fixtures/private-house.ts';
import { computer } from '../../fixtures/computer.ts';
import { writeSong } from '../../fixtures/faults/damage.ts';
import { withFfmpeg } from '../../fixtures/music/images.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { home, original, songsOf, tags } from '../../fixtures/whole-peer.ts';
import { wav } from '../../lab/music.ts';

/** The lowest id, which every computer without playlists adopts. */
const LOWEST = '0'.repeat(32) as NetworkId;

const titlesOn = async (peer: Peer): Promise<string[]> => (await songsOf(peer)).map(({ title }) => title).sort();
const idOf = async (peer: Peer, title: string): Promise<SongId> =>
  (await songsOf(peer)).find((song) => song.title === title)?.id as SongId;

/** Discards the registers, as a computer does if another one has written to its network. @returns the old session */
async function adopt(peer: Peer): Promise<Session> {
  const session = await peer.core.session();
  const { replica } = session;
  if (replica.network === null) await replica.enter(randomId<NetworkId>());
  const stamp = { origin: randomId<PeerId>(), epoch: randomEpochId(), seq: 1, lamport: 1 };
  await replica.append([{ ...stamp, key: 'holding/feature/queues', value: TRUE }]);
  await replica.enter(LOWEST);
  return session;
}

/** The study has Kelp, and the laptop has Nettle. */
async function house(t: Test, { bytes = 70_000, ...options }: Partial<PeerOptions> & { bytes?: number } = {}) {
  const studyHome = await home(t);
  const laptopHome = await home(t);
  const kelp = join(studyHome.music, 'Kelp.wav');
  await writeFile(kelp, wav(tags('Kelp'), 'Kelp', bytes));
  await writeFile(join(laptopHome.music, 'Nettle.wav'), wav(tags('Nettle'), 'Nettle', 70_000));
  const study = await settledPeer(t, studyHome);
  const laptop = await settledPeer(t, laptopHome, options);
  await eventually(() => titlesOn(laptop), ['Kelp', 'Nettle']);
  return { study, laptop, kelp, song: await idOf(laptop, 'Kelp') };
}

async function ownKeys(peer: Peer): Promise<string[]> {
  const keys: string[] = [];
  for await (const operations of (await peer.core.session()).store.registers(''))
    for (const { origin, key, value } of operations) if (origin === peer.core.id && value) keys.push(key);
  return keys;
}

async function missing(peer: Peer, prefixes: readonly string[]): Promise<string[]> {
  const keys = await ownKeys(peer);
  return prefixes.filter((prefix) => !keys.some((key) => key.startsWith(prefix)));
}

t.test("every kind of a computer's own registers survives or returns", async (t) => {
  const loudness = { delayMs: 20, lookMs: 20, load: () => 0, isOnBattery: async () => false };
  // The disk is created first, so that it is only deleted once the peer has stopped writing to it.
  const disk = await home(t);
  const { laptop, song } = await house(t, { loudness });
  await original(laptop, song);
  await asMachine(laptop, '/api/plays', { profile: 'Anna', song, listenedMs: 1_000 });
  await asMachine(laptop, '/api/storage', { verify: false });
  await asMachine(laptop, '/api/storage/disks', { folder: disk.music });
  await (await laptop.core.session()).ownRegisters.setLeaving(true);
  const holdings = [
    'computer/name',
    'computer/disks',
    'disk/',
    'feature/verification-off',
    await idOf(laptop, 'Nettle'),
  ];
  if (!withFfmpeg.skip) holdings.push('feature/loudness');
  const kinds = [...holdings.map((name) => `holding/${name}`), 'copy/', 'play/', 'profile/', LEAVING_KEY];
  await eventually(() => missing(laptop, kinds), []);

  const old = await adopt(laptop);
  t.not(await laptop.core.session(), old);
  await eventually(() => missing(laptop, [...kinds, 'holding/former/']), []);
  t.ok((await laptop.core.session()).ownRegisters.leaving);
});

t.test(
  'analyses, mixes and unreadable folders return, and a forgotten computer stays forgotten',
  withFfmpeg,
  async (t) => {
    const where = await home(t);
    const disk = await home(t);
    // An analysis would wait for a minute, and then for the other tests to finish.
    t.capture(Task.prototype, 'debounce', function (this: Task) {
      this.request(100);
    });
    t.capture(IdleDetector.prototype, 'here', async () => undefined);
    for (let i = 0; i < 12; i++)
      await writeFile(
        join(where.music, `${i}.wav`),
        wav({ title: `Song ${i}`, artist: `Band ${i}`, album: `Album ${i}`, genre: 'Folk' }, `${i}`, 700_000),
      );
    await writeSong(disk, 'Rain');
    const loudness = { delayMs: 20, lookMs: 20, load: () => 0, isOnBattery: async () => false };
    const { peer, api } = await computer(t, 'laptop', where, { folders: [where.music, disk.music], loudness });
    await rename(disk.music, `${disk.music}-away`);
    await peer.core.folders.rescan();
    await (
      await peer.core.session()
    ).replica.write([
      { key: forgetKey(randomId()), value: TRUE },
      { key: HERE_KEY, value: HERE.encode({ answered: 1 }) },
    ]);
    for (const { id } of await songsOf(peer))
      await api.post('plays', { profile: 'Anna', song: id, listenedMs: 12_000 });
    const kinds = ['holding/sound/', 'holding/loudness/', 'holding/mix/', 'holding/unreadable/', 'forget/', HERE_KEY];
    const stillMissing = async (): Promise<string[]> => {
      await api.get('mixes?profile=Anna');
      return missing(peer, kinds);
    };
    await eventually(stillMissing, []);
    await adopt(peer);
    t.same(...(await eventually(stillMissing, [])));
  },
);

t.test('the old session evicts nothing more', async (t) => {
  const peer = await settledPeer(t, await home(t));
  const { eviction } = (await peer.core.session()).copies;
  const payload = randomId<PayloadId>();
  const verdict = eviction.verdictOn(payload);
  eviction.verdictOn = () => ({ ...verdict, worth: 'free' });
  t.equal(eviction.judge(payload), 'free');
  await adopt(peer);
  t.equal(eviction.judge(payload), 'last');
});

t.test("the former network's library and counts are not saved for the next session", async (t) => {
  const { study, laptop } = await house(t, { cacheBytes: 0 });
  await study.stop();
  const old = await laptop.core.session();
  const { stop } = old;
  const store = old.store as OperationStore;
  // A large library saves both while it closes.
  old.stop = async () => {
    await old.catalog.save();
    await store.saveSummary('counts', TRUE);
    await stop();
  };
  await adopt(laptop);
  await eventually(() => titlesOn(laptop), ['Nettle']);
  t.equal(await store.summary('counts'), undefined);
});

t.test('a scan that is under way finds every song', async (t) => {
  const where = await home(t);
  const titles = Array.from({ length: 90 }, (_, i) => `Song ${i}`).sort();
  for (const title of titles) await writeFile(join(where.music, `${title}.wav`), wav(tags(title), title, 70_000));
  const events: string[] = [];
  const peer = await settledPeer(t, where, { log: (event) => void events.push(event) });
  await adopt(peer);
  await eventually(() => titlesOn(peer), titles);
  await eventually(async () => events.includes('scanned'), true);
  t.notOk(events.includes('trouble'));
});

t.test('the next session answers a request that the old one could not finish', async (t) => {
  const peer = await settledPeer(t, await home(t));
  const { replica } = await peer.core.session();
  const { status } = peer.core;
  peer.core.status = async () => {
    peer.core.status = status;
    await adopt(peer);
    await peer.core.session();
    await replica.write([]);
    throw new Error('the old session is still open');
  };
  t.equal((await asMachine(peer, '/api/status')).status, 200);
});

t.test("a stream of another computer's song continues at the same byte", async (t) => {
  const { laptop, kelp, song } = await house(t, { bytes: 20_000_000, cacheBytes: 0 });
  const source = (await laptop.core.audio(song, { original: false })) as AudioSource;
  const parts: Uint8Array[] = [];
  for await (const part of source.read(0, source.bytes, new AbortController().signal)) {
    if (parts.push(part) > 1) continue;
    await adopt(laptop);
    await laptop.core.session();
  }
  t.ok(Buffer.concat(parts).equals(await readFile(kelp)));
});

t.test('a transcoded stream continues', withFfmpeg, async (t) => {
  const { study, song } = await house(t, { bytes: 1_500_000, cacheBytes: 0 });
  const play = (): Promise<Response> => fetch(`${study.httpUrl}/api/songs/${song}/audio?transcode=mp3`);
  const interrupted = await play();
  t.equal(interrupted.status, 200);
  await adopt(study);
  const bytes = Buffer.from(await interrupted.arrayBuffer());
  await eventually(() => idOf(study, 'Kelp'), song);
  t.ok(bytes.equals(Buffer.from(await (await play()).arrayBuffer())));
});
