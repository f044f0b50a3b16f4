// A phone leaves the house and comes back, at a plain HTTP address. What it plays is judged by the recorded sound.
import { skip } from '../lab/world.ts'; // first: it runs this file again in a world of its own
import { cpSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { chromium, type Page } from 'playwright-core';
import t, { type Test } from 'tap';
import { PHONE } from '../browser/app-parts/visitor.ts';
import { findChromium } from '../fixtures/chromium.ts';
import { launchOptions } from '../lab/browser.ts';
import { describe, songsOf, Transcript, writeCodedAlbum } from '../lab/coded-album.ts';
import { type Host, Lab } from '../lab/lab.ts';
import { musicFolder } from '../lab/music.ts';
import { PATIENCE_MS } from '../lab/patience.ts';
import { apiOf, type Peer, programMissing, startPeer } from '../lab/peers.ts';
import { roomsMissing } from '../lab/rooms.ts';
import { SoundCard } from '../lab/sound-card.ts';
import { until } from '../lab/until.ts';

/** The player itself only loads the song that follows. */
const SONGS = [14, 3, 3, 3, 90].map((seconds, i) => ({ number: i + 1, seconds }));
const CACHE_BYTES = 10_000_000;
const OTHER_SITE = `require('http').createServer((request, response) => {
  response.writeHead(200, { 'cache-control': 'max-age=86400', 'content-type': 'text/plain' });
  response.end(request.url === '/' ? 'news' : require('crypto').randomBytes(${CACHE_BYTES / 50}));
}).listen(8000, () => console.log('{"event":"ready"}'))`;
const STORED_SONGS = `indexedDB.databases().then(([{ name }]) => new Promise((resolve) => {
  indexedDB.open(name).onsuccess = ({ target }) => {
    const request = target.result.transaction('downloads').objectStore('downloads').getAllKeys();
    request.onsuccess = () => resolve(request.result.filter(([kind]) => kind === 'audio').length);
  };
})).catch(() => 0)`;

/** A copy of the program whose web app can be told from this one's. */
function nextRelease(folder: string): string {
  for (const path of ['package.json', 'build/program', 'build/web'])
    cpSync(path, join(folder, path), { recursive: true });
  symlinkSync(resolve('node_modules'), join(folder, 'node_modules'));
  const page = join(folder, 'build/web/index.html');
  writeFileSync(page, readFileSync(page, 'utf8').replace('<html', '<html data-next'));
  return join(folder, 'build/program/spotify-peer.js');
}

const playsOn = async (peer: Peer): Promise<any[]> =>
  (await (await apiOf(peer)).get<any>('/api/plays?profile=Anna')).plays;
const countsOn = async (peer: Peer) =>
  (await playsOn(peer))
    .map(({ song, plays }) => `${song.track}×${plays}`)
    .sort()
    .join(' ');

t.test('a phone away from home', { skip: skip || programMissing() || roomsMissing }, async (t: Test) => {
  const lab = await Lab.create({ name: 'phone-offline', hosts: 3 });
  t.teardown(() => lab.close());
  const [study, attic, phone] = lab.hosts as [Host, Host, Host];
  const url = `http://${study.address}:7700`;
  const folders = [musicFolder(study)];
  writeCodedAlbum(folders[0]!, 'Road', SONGS);
  let peer = await startPeer(study, { folders });
  const api = await apiOf(peer);
  await until(
    'the library is ready',
    () => api.status(),
    ({ catalog, network }) => catalog.songs === SONGS.length && network.id !== '',
  );
  const ids = (await api.catalog()).sort((a, b) => a.track - b.track).map(({ id }) => id);
  const playlist = await api.post<any>('/api/playlists', {
    profile: 'Anna',
    name: 'Train',
    songs: [ids[2], ids[1], ids[4]],
  });

  const card = await SoundCard.start(join(phone.directory, 'card'));
  const transcript = new Transcript();
  t.teardown(() => card.stop());
  transcript.follow(card);
  const hears = (song: number, seconds = 0, since = transcript.nowMs) =>
    until(
      `song ${song} is heard`,
      () => transcript.passages(since),
      (all) => all.some((one) => one.song === song && one.toSeconds > seconds),
    );

  const options = launchOptions(phone, (await findChromium())!, card.stereo());
  const args = [...options.args!, `--disk-cache-size=${CACHE_BYTES}`];
  let page!: Page;
  const restartBrowser = async () => {
    await page?.context().close();
    const context = await chromium.launchPersistentContext(join(phone.directory, 'profile'), {
      ...options,
      ...PHONE,
      args,
      reducedMotion: 'reduce',
    });
    context.setDefaultTimeout(PATIENCE_MS);
    page = context.pages()[0]!;
  };
  t.teardown(() => page.context().close());
  const press = (name: string | RegExp) => page.getByRole('button', { name, exact: true }).first().click();
  const open = async () => {
    await page.goto('about:blank');
    await page.goto(url, { waitUntil: 'commit' });
  };

  await restartBrowser();
  await page.goto(`${url}/#listener=Anna`);
  await page.getByRole('link', { name: 'Road' }).first().click();
  await page.getByRole('heading', { name: 'Road', level: 1 }).waitFor();
  await press('Play');
  await until(
    'the queue is stored',
    () => page.evaluate(STORED_SONGS),
    (count) => count === SONGS.length,
  );
  await lab.cable(phone, 'down');
  const { value: walk } = await hears(5);
  t.strictSame(songsOf(walk), [1, 2, 3, 4, 5], `the music goes on without a link: ${describe(walk)}`);
  await page.getByText('Can’t reach any of your computers').waitFor();
  await lab.cable(phone, 'up');
  await until(
    'the plays arrive',
    () => countsOn(peer),
    (counts) => counts === '1×1 2×1 3×1 4×1',
  );
  await hears(5, transcript.passages().at(-1)!.toSeconds + 2);
  await press('Pause');

  await page.goto(`${url}/playlists/${playlist.id}`);
  await press('Download to this device');
  await page.getByRole('link', { name: 'Downloaded', exact: true }).waitFor();
  await until('the app is stored', () => page.evaluate("'offline-player' in localStorage"), Boolean);
  await attic.spawn(process.execPath, ['-e', OTHER_SITE], { name: 'site' }).event('ready');
  await page.goto(`http://${attic.address}:8000/`);
  // Chromium evicts by size times age in whole seconds, so a cache that is refilled within a second loses everything.
  await lab.rate(attic, '20mbit');
  await page.evaluate('(async () => { for (let i = 0; i < 100; i++) await (await fetch(`/${i}`)).arrayBuffer() })()');
  await lab.cable(phone, 'down');
  await restartBrowser();
  await open();
  await page.getByRole('link', { name: 'Train' }).first().click();
  await page.getByRole('heading', { name: 'Train', level: 1 }).waitFor();
  const since = transcript.nowMs;
  await press('Play');
  t.strictSame(
    songsOf((await hears(5, 0, since)).value),
    [3, 2, 5],
    'the playlist plays after a restart and other browsing',
  );
  await page.locator('.player a[href="/playing"]:visible').first().click();
  await page.locator('main .seek input').fill('70');
  await hears(5, 70);
  await press('Like this song');
  await press('Pause');
  const pausedAt = Date.now();

  await peer.process.kill();
  const friend = await startPeer(study, { folders, data: join(study.directory, 'friend') });
  await lab.cable(phone, 'up');
  const sent: string[] = [];
  page.on('request', (request) => sent.push(`${request.method()} ${request.url()}`));
  await page.goBack();
  const otherLibrary = page.getByRole('link', { name: 'Open the library on this Wi-Fi' });
  await Promise.all([page.waitForEvent('load'), otherLibrary.click()]);
  await page.getByRole('link', { name: 'Library', exact: true }).click();
  await page.getByRole('button', { name: 'Sort and filter' }).click();
  await page.getByRole('menuitemcheckbox', { name: 'Downloaded' }).click();
  await page.getByText('No downloads yet').waitFor();
  t.strictSame(
    [await countsOn(friend), sent.filter((one) => /^POST .*(plays|stars)/.test(one) || one.includes(playlist.id))],
    ['', []],
    'another house gets nothing',
  );
  await friend.process.kill();
  await open();
  await page.getByRole('link', { name: 'Train' }).first().waitFor();

  peer = await startPeer(study, { folders, program: nextRelease(join(study.directory, 'next')) });
  await page.locator('html[data-next] .tabs').waitFor();
  const { value: liked } = await until(
    'the like arrives',
    () => api.get<any>('/api/stars?profile=Anna'),
    ({ total }) => total === 1,
  );
  t.ok(liked.stars[0].starredAtMs <= pausedAt, 'the like has its time');
  t.ok(
    (await playsOn(peer)).every(({ lastPlayedAtMs }) => lastPlayedAtMs < pausedAt),
    'and so have the plays',
  );
  await startPeer(attic, { folders: [] });
  await page.goto(`${url}/downloads`);
  await page.getByText('Downloaded · 3 songs').waitFor();
  t.equal(await countsOn(peer), '1×1 2×2 3×2 4×1', 'the updated app keeps the downloads, and sends each play once');

  await until(
    'the page knows the attic',
    () => page.evaluate<string>('localStorage.launch'),
    (known) => known.includes(attic.address),
  );
  await restartBrowser();
  await peer.process.kill();
  await open();
  await page.waitForURL(({ hostname }) => hostname !== study.address);
  await page.locator('.tabs').waitFor();
  t.equal(new URL(page.url()).hostname, attic.address, 'another computer opens the app when the first is off');
});
