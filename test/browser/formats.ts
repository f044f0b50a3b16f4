// Every format that the library reads plays and seeks in Chromium and in Firefox, from a real peer.
import { mkdir } from 'node:fs/promises';
import { join, parse } from 'node:path';
import type { Browser } from 'playwright-core';
import t, { type Test } from 'tap';
import { findProgram } from '../../lib/programs.ts';
import { TESTS_AT_ONCE } from '../fixtures/concurrency.ts';
import { decoded, writeNoise } from '../fixtures/music/images.ts';
import { PATIENCE_MS } from '../lab/patience.ts';
import { callIn, EngineBrowser, openBrowser, shell, withChromium } from './engine-parts/browser.ts';
import { KilledPeer } from './engine-parts/peers.ts';
import { withFfmpeg } from './engine-parts/sounds.ts';
import { openInFirefox } from './formats-parts/firefox.ts';
import { SAMPLES, SECONDS } from './formats-parts/samples.ts';
import { startTestServer, type TestServerOptions } from './formats-parts/test-server.ts';
import type { ListedSong, Result } from './formats-parts/types.ts';

const IPHONE = 'Mozilla/5.0 (iPhone; CPU iPhone OS 18_3 like Mac OS X) AppleWebKit/605.1.15 Version/18.3 Safari/604.1';
/** Forwards into the higher tone, and back into the lower one. */
const SEEKS = [SECONDS / 2 + 2, 2];
const TOLERANCE_HZ = 12;

const firefox = (await findProgram('firefox-esr')) ?? (await findProgram('firefox'));
const withFirefox = {
  skip:
    !(firefox && (await findProgram('pulseaudio')) && (await findProgram('pactl'))) &&
    'no Firefox or no PulseAudio (apt-get install firefox-esr pulseaudio pulseaudio-utils)',
};

let chromium: Promise<Browser> | undefined;

t.teardown(async () => (await chromium)?.close());

async function songsOf(peer: KilledPeer, count: number): Promise<readonly ListedSong[]> {
  type Found = { readonly songs: readonly ListedSong[] };
  return (await peer.until<Found>('/api/search?q=&limit=100', ({ songs }) => songs.length === count)).songs;
}

async function playInChromium(t: Test, options: TestServerOptions, userAgent?: string): Promise<readonly Result[]> {
  const { url, results } = await startTestServer(t, options);
  const page = await (await (chromium ??= openBrowser(shell as string))).newPage({ ...(userAgent && { userAgent }) });
  page.setDefaultTimeout(PATIENCE_MS);
  t.teardown(() => page.close());
  await page.goto(url);
  return results;
}

t.test('every format plays and seeks', { ...withFfmpeg, jobs: TESTS_AT_ONCE }, async (t) => {
  const folder = t.testdir({ music: {} });
  const samples = SAMPLES.filter(({ skip }) => !skip);
  for (const sample of samples) await sample.write(join(folder, 'music'), folder);
  const peer = await new KilledPeer(t, folder).start();
  const songs = await songsOf(peer, samples.length);
  const plan = { peerUrl: peer.url, songs, seeks: SEEKS };
  const titled = (...titles: string[]): ListedSong[] => songs.filter(({ title }) => titles.includes(title));

  function check(t: Test, results: readonly Result[], wanted = SAMPLES): void {
    for (const { name, frequency, skip } of wanted) {
      const result = results.find(({ id }) => id === titled(parse(name).name)[0]?.id);
      const isHeard = [1, 2, 1].every(
        (times, i) => Math.abs((result?.tones[i] ?? 0) - times * frequency) < TOLERANCE_HZ,
      );
      t.ok(isHeard, `${name} (${result?.elapsedMs} ms)`, { skip, frequency, result });
    }
  }

  void t.test('in Firefox', withFirefox, async (t) => {
    const { url, results } = await startTestServer(t, plan);
    await openInFirefox(t, firefox as string, url);
    check(t, await results);
  });

  void t.test('in Chromium', { ...withChromium }, async (t) => check(t, await playInChromium(t, plan)));

  void t.test('converted, in the audio element that iPhones use', { ...withChromium }, async (t) => {
    const results = await playInChromium(t, { ...plan, songs: titled('WMA', 'AC-3 in MKA') }, IPHONE);
    check(
      t,
      results,
      SAMPLES.filter(({ name }) => /^(WMA|AC-3)/.test(name)),
    );
  });

  const slow = { ...plan, songs: titled('AAC in MP4'), seeks: [] };
  void t.test('a song with a large cover starts on a slow link', { ...withChromium }, async (t) => {
    // The cover alone takes several times as long as the element tolerates silence.
    const [result] = await playInChromium(t, { ...slow, bytesPerSecond: 100_000 }, IPHONE);
    t.match(result, { tones: [Number], error: undefined });
  });

  void t.test('if nothing arrives, the connection is blamed', { ...withChromium }, async (t) => {
    t.match(await playInChromium(t, { ...slow, bytesPerSecond: 0 }, IPHONE), [{ error: 'SLOW_CONNECTION' }]);
  });
});

t.test('any computer with ffmpeg converts', { skip: withFfmpeg.skip || withChromium.skip }, async (t) => {
  const folder = t.testdir({ bare: { music: {} } });
  const file = join(folder, 'bare', 'music', 'noise.wv');
  await writeNoise(file, { samples: 2 * 44_100, options: ['-sample_fmt', 's16p'] });
  const bare = await new KilledPeer(t, join(folder, 'bare'), { PATH: '' }).start();
  const [song] = (await songsOf(bare, 1)) as [ListedSong];
  const browser = await EngineBrowser.open(t);
  const play = async (): Promise<string[]> =>
    callIn(await browser.peerPage(t, bare.url))('eventsOf', [{ ...song, gainDb: 0 }]);
  t.same(await play(), ['loading', 'NEEDS_FFMPEG', 'idle', 'ended'], 'without one, the page asks for ffmpeg');

  await mkdir(join(folder, 'converter', 'music'), { recursive: true });
  const converter = await new KilledPeer(t, join(folder, 'converter')).start();
  await Promise.all([bare.hasFoundTheOther(), songsOf(converter, 1)]);
  const events = (await play()).filter((event) => event !== 'waiting');
  t.same(
    [...new Set(events)],
    ['loading', 'playing', 'idle', 'ended'],
    'even one that has neither the page nor the song',
  );

  const url = `${converter.url}/api/songs/${song.id}/audio?format=wav`;
  const wav = Buffer.from(await (await fetch(url)).arrayBuffer());
  t.ok(wav.subarray(44).equals(await decoded(file)), 'losslessly');
  const part = await fetch(url, { headers: { range: 'bytes=300001-' } });
  t.ok(wav.subarray(300_001).equals(Buffer.from(await part.arrayBuffer())), 'from any byte');
  for (const bad of [`${url}&original=true`, `${url}e`]) t.equal((await fetch(bad)).status, 400);
});
