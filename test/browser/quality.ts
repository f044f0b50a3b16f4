// The streaming quality setting, in the real web app behind a throttled connection.
import { copyFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import t, { type Test } from 'tap';
import { TESTS_AT_ONCE } from '../fixtures/concurrency.ts';
import { writeNoise } from '../fixtures/music/images.ts';
import { until } from '../lab/until.ts';
import { labels } from './app-parts/labels.ts';
import { secondOf, Watch } from './app-parts/visitor.ts';
import { openBrowser, shell, withChromium } from './engine-parts/browser.ts';
import { KilledPeer } from './engine-parts/peers.ts';
import { withFfmpeg } from './engine-parts/sounds.ts';
import { SlowLink } from './quality-parts/slow-link.ts';

const IPHONE = 'Mozilla/5.0 (iPhone; CPU iPhone OS 18_3 like Mac OS X) AppleWebKit/605.1.15 Version/18.3 Safari/604.1';
const SECONDS = 120;
/** About half of what the song needs. */
const SLOW_KBPS = 700;

const skip = withFfmpeg.skip || withChromium.skip;

async function showsFormat(page: Page, format: RegExp): Promise<void> {
  await page.locator('.playing-title [aria-haspopup=menu]').click();
  await page.getByRole('menuitem', { name: labels.songMenu.details }).click();
  await page.locator('.heard-format', { hasText: format }).waitFor();
  await page.getByRole('dialog').getByRole('button', { name: labels.common.close }).click();
}

const seek = (page: Page, second: number): Promise<void> => page.locator('.player .seek input').fill(String(second));

const heardTo = (page: Page, second: number): Promise<unknown> =>
  until(
    `the song reaches second ${second}`,
    () => secondOf(page),
    (now) => now >= second,
  );

const keepsPlaying = async (page: Page, seconds: number): Promise<unknown> =>
  heardTo(page, (await secondOf(page)) + seconds);

const requestsWith = ({ requests }: SlowLink, name: string): URL[] =>
  requests.filter(({ searchParams }) => searchParams.has(name));

const speedTests = (link: SlowLink, count: number): Promise<unknown> =>
  until(
    'the connection is measured',
    async () => requestsWith(link, 'bytes').length,
    (n) => n >= count,
  );

t.test('streaming quality', { skip, jobs: TESTS_AT_ONCE }, async (t) => {
  const browser = await openBrowser(shell as string);
  t.teardown(() => browser.close());
  const files = t.testdir();
  await writeNoise(join(files, 'noise.flac'), { samples: SECONDS * 44_100, options: ['-sample_fmt', 's16'] });
  await writeNoise(join(files, 'noise.wv'), { samples: 30 * 44_100, options: ['-sample_fmt', 's16p'] });

  /** Opens the web app of a peer with one song. */
  async function open(t: Test, { file = 'noise.flac', userAgent = '', env = {} } = {}) {
    const folder = t.testdir({ music: {} });
    await copyFile(join(files, file), join(folder, 'music', file));
    const peer = await new KilledPeer(t, folder, env).start();
    type Found = { readonly songs: readonly { readonly id: string }[] };
    const [song] = (await peer.until<Found>('/api/search?q=', ({ songs }) => songs.length === 1)).songs;
    const link = await SlowLink.start(t, peer.url);
    const device = userAgent ? { userAgent } : {};
    const page = await new Watch(browser).visit(`${link.urls[0]}/`, { name: 'Anna', device });
    t.teardown(() => page.context().close());
    const play = async (): Promise<void> => {
      await page.getByRole('button', { name: 'Play', exact: true }).last().click();
      await page.locator('.player a[href="/playing"]').first().click();
    };
    const choose = async (label: string): Promise<void> => {
      await page.goto(`${link.urls[0]}/settings`);
      await page.getByLabel('Streaming quality').selectOption({ label });
    };
    return { link, page, play, choose, audioUrl: `${peer.url}/api/songs/${song?.id}/audio` };
  }

  for (const [player, userAgent, lowered] of [
    ['Web Audio', '', /OPUS · \d+ kbps/],
    ['the audio element', IPHONE, /MP3 · \d+ kbps/],
  ] as const) {
    void t.test(`with ${player}, a FLAC keeps playing on a slow connection`, async (t) => {
      const { link, page, play } = await open(t, { userAgent });
      link.link.kbps = SLOW_KBPS;
      await play();
      await showsFormat(page, lowered);
      await keepsPlaying(page, 3);
      // The rest of the song must not arrive before the computer dies.
      link.source.kbps = 400;
      await seek(page, 40);
      await heardTo(page, 41);
      link.kill(0);
      await heardTo(page, 60);
      // The buffer's length depends on how much had arrived before the computer died.
      const hasFailedOver = (): boolean =>
        link.requests.some(({ origin, href }) => origin === link.urls[1] && /transcode|\/play\//.test(href));
      await until('it continues from the other computer', hasFailedOver, Boolean);
      await keepsPlaying(page, 1);
      await showsFormat(page, lowered);
      t.pass('it seeks and fails over');

      link.link.kbps = link.source.kbps = Infinity;
      await until(
        'the largest speed test is reached',
        async () => requestsWith(link, 'bytes').at(-1)?.search,
        (search) => search === '?bytes=384000',
      );
      await keepsPlaying(page, 2);
      await seek(page, 10);
      await showsFormat(page, /FLAC/);
      await heardTo(page, 12);
      t.pass('the original returns with the connection');
    });
  }

  void t.test('a slow source, a busy page and a dying computer are not a slow connection', async (t) => {
    const { link, page, play } = await open(t);
    link.link.kbps = 50_000;
    link.source.kbps = SLOW_KBPS;
    await play();
    await page.evaluate('busy = setInterval(() => { for (const end = Date.now() + 500; Date.now() < end; ); }, 550)');
    await speedTests(link, 3);
    link.kill(0);
    await speedTests(link, 6);
    await page.evaluate('clearInterval(busy)');
    await keepsPlaying(page, 2);
    t.same(requestsWith(link, 'transcode'), [], 'nothing is transcoded');
  });

  void t.test('a fixed quality is remembered, and applies to formats that the browser cannot decode', async (t) => {
    const { link, page, play, choose, audioUrl } = await open(t, { file: 'noise.wv' });
    await choose('Low (64 kbps)');
    await page.reload();
    await play();
    await showsFormat(page, /OPUS · 64 kbps/);
    await heardTo(page, 2);
    t.same([...requestsWith(link, 'format'), ...requestsWith(link, 'bytes')], [], 'without WAV or a speed test');
    for (const bad of ['kbps=64', 'transcode=wma', 'transcode=mp3&original=true', 'transcode=mp3&fromMs=31000'])
      t.equal((await fetch(`${audioUrl}?${bad}`)).status, 400, bad);
  });

  void t.test('without ffmpeg, the original plays and the setting says why', async (t) => {
    const { page, play, choose } = await open(t, { env: { PATH: '' } });
    await choose('Low (64 kbps)');
    await page.getByText('Lower bitrates need ffmpeg').waitFor();
    await play();
    await heardTo(page, 2);
    await showsFormat(page, /FLAC/);
    t.pass('Details shows the original format');
  });
});
