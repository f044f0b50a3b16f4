// Real peers are killed while they serve a page and its songs.
import { link, mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Test } from 'tap';
import { flac, wav } from '../../fixtures/audio.ts';
import { writeNoise } from '../../fixtures/music/images.ts';
import { callIn, type EngineBrowser } from './browser.ts';
import { KilledPeer, twoPeers } from './peers.ts';
import { writeLargeTone } from './sounds.ts';
import { type Heard, isSame, type TestSong, withoutWaits } from './types.ts';

export async function testKilledPeer(t: Test, browser: EngineBrowser): Promise<void> {
  const { peers, songs } = await twoPeers(t, { folder: t.testdir(), songs: 3 }, async (music) => {
    for (const title of ['1', '2', '3']) {
      const song = wav({ seconds: 1.5, frequency: 300 + 100 * Number(title), tags: { title } });
      await writeFile(join(music, `${title}.wav`), song);
    }
  });
  const page = await browser.peerPage(t, peers[0].url);
  const heard = callIn(page)<Heard>('listen', songs);
  // The engine asks for the third song when the second one begins.
  await page.waitForFunction('tests.position() > 0');
  await peers[0].kill();
  t.ok(isSame(await heard), JSON.stringify(await heard));
  t.same((await heard).events, ['loading', 'playing', 'song', 'song', 'idle', 'ended']);
}

export async function testKilledPeerWithImage(t: Test, browser: EngineBrowser): Promise<void> {
  const starts = ['00:00:00', '00:01:31', '00:02:74'];
  const tracks = starts.map((start, i) => `TRACK 0${i + 1} AUDIO\nTITLE "${i + 1}"\nINDEX 01 ${start}\n`);
  const { peers, songs } = await twoPeers(t, { folder: t.testdir(), songs: 3 }, async (music) => {
    await writeFile(join(music, 'image.flac'), flac({ seconds: 4.5, audible: true }));
    await writeFile(join(music, 'image.cue'), `FILE "image.flac" WAVE\n${tracks.join('')}`);
  });
  const page = await browser.peerPage(t, peers[0].url);
  const heard = callIn(page)<Heard>('listen', songs);
  await page.waitForFunction('tests.position() > 0');
  await peers[0].kill();
  t.ok(isSame(await heard), JSON.stringify(await heard));
  t.ok(Math.abs((await heard).length - 4.5 * 44_100) <= 2, 'the tracks are as long as the image');
  t.same((await heard).events, ['loading', 'playing', 'song', 'song', 'idle', 'ended']);
}

/** The FLAC is far larger than what is read ahead of the player, and these peers have no cache. */
export async function testKilledFlacOwner(t: Test, browser: EngineBrowser): Promise<void> {
  const folder = t.testdir();
  const tags = ['title=Rain', 'artist=Ida', 'album=Weather', 'track=1'].flatMap((tag) => ['-metadata', tag]);
  const start = async (name: string, rate: number): Promise<KilledPeer> => {
    await mkdir(join(folder, name, 'music'), { recursive: true });
    await writeNoise(join(folder, name, 'music', `rain.${name}`), { samples: 120 * rate, rate, options: tags });
    return new KilledPeer(t, join(folder, name)).start();
  };
  const [owner, other] = await Promise.all([start('flac', 96_000), start('mp3', 44_100)]);
  const { songs } = await other.until<{ readonly songs: readonly TestSong[] }>(
    '/api/search?q=',
    ({ songs: [song] }) => song?.versions?.length === 1,
  );
  t.match(songs, [{ codec: 'flac' }]);
  const page = await browser.peerPage(t, other.url);
  const call = callIn(page);
  await call('start', { ...songs[0], gainDb: 0 });
  await page.waitForFunction('tests.position() > 0');
  await owner.kill();
  await call('seek', 117);
  await page.waitForFunction("tests.happened().includes('ended')");
  const events = await call<string[]>('happened');
  t.strictSame(withoutWaits(events), ['loading', 'playing', 'idle', 'ended']);
  t.strictSame(events.slice(-4), ['waiting', 'playing', 'idle', 'ended']);
  t.equal(await call('elementsPlayed'), 0);
}

const KILLS = 20;
/** A killed machine is missed only when the system's buffers are empty, which takes up to half a minute each time. */
const LONG_SECONDS = KILLS * 36;

export async function testTwentyKills(t: Test, browser: EngineBrowser): Promise<void> {
  const folder = t.testdir();
  const file = join(folder, 'song.wav');
  await writeLargeTone(file, LONG_SECONDS);
  const { peers, songs } = await twoPeers(t, { folder, songs: 1 }, (music) => link(file, join(music, 'song.wav')));
  const page = await browser.peerPage(t, peers[0].url);
  const call = callIn(page);
  const heard = call<Heard>('listen', songs, { frequency: 441, level: 0.125, edges: LONG_SECONDS * 44_100 });
  await page.waitForFunction('tests.position() > 1');
  for (let kill = 1; kill <= KILLS; kill += 1) {
    const inUse = await call<string>('machineInUse');
    const serving = peers.find(({ url }) => url === inUse) as KilledPeer;
    await serving.kill();
    t.comment(`kill ${kill}, at ${await call('position')} s, after ${await call('happened')}`);
    const hasChanged = (url: string): boolean => (globalThis as any).tests.machineInUse() !== url;
    await page.waitForFunction(hasChanged, inUse);
    await serving.start();
    await serving.hasFoundTheOther();
  }
  t.ok((await call<number>('position')) > 0, 'the song still plays');
  const { silentMs, offTone, length } = await heard;
  const found = `${silentMs} ms are silent, and ${length} samples differ by ${offTone} from the tone`;
  t.ok(silentMs <= 50 && offTone < 0.001, found);
}
