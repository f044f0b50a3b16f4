// The web app outlives its server: somebody plays an album in a real browser, and the machine that the page uses is
// killed in mid-song, again and again. The sound itself is listened to.
import { skip } from '../lab/world.ts'; // first: it runs this file again in a world of its own
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import t, { type Test } from 'tap';
import { integerBetween } from '../../lib/random.ts';
import { findChromium } from '../fixtures/chromium.ts';
import { flac, wav } from '../fixtures/audio.ts';
import { Api } from '../lab/api.ts';
import { openBrowser, openPage, takeHeard } from '../lab/browser.ts';
import { boundKernelBuffers } from '../lab/ear.ts';
import { effort, isLong, seeded } from '../fixtures/effort.ts';
import { type Host, Lab } from '../lab/lab.ts';
import { musicFolder } from '../lab/music.ts';
import { dataOf, NO_COPIES, type Peer, programMissing, startPeer } from '../lab/peers.ts';
import { until } from '../lab/until.ts';

/** On an open network. One more follows on a closed one. */
const KILLS = effort({ short: 1, long: 20 });
const SONGS = effort({ short: 1, long: 4 });
/** Far more than a page keeps in advance. */
const SECONDS = effort({ short: 60, long: 150 });
const SILENT_MS = 50;
/** Little more than the music needs (0.7 Mbit/s). Otherwise a browser has the whole song before anything fails. */
const SLOW = '1200kbit';
/** Enough to have some seconds in advance when a cable is pulled, which takes longer to notice. */
const USUAL = '8mbit';
/** Time that a killed machine is off for. */
const AWAY_MS = effort({ short: { least: 0, most: 500 }, long: { least: 0, most: 5_000 } });
const PASSWORD = 'seven red boats';
const PICTURE = Buffer.from(
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==',
  'base64',
);

const urlOf = ({ address }: Host): string => `http://${address}:7700`;

const chromium = await findChromium();
const noBrowser = chromium === undefined && 'no Chromium on this machine (apt-get install chromium)';

t.test('somebody listens in a browser', { skip: skip || programMissing() || noBrowser }, async (t: Test) => {
  const random = seeded(t);
  const lab = await Lab.create({ name: 'web-survival', hosts: 3 });
  t.teardown(() => lab.close());
  const [study, attic, sofa] = lab.hosts as [Host, Host, Host];
  const rooms = [study, attic];
  await Promise.all(lab.hosts.map(boundKernelBuffers));
  const tone = (track: number): Buffer =>
    wav({
      seconds: SECONDS,
      frequency: 440 + track,
      tags: { title: `Tone ${track}`, artist: 'Nora Feld', album: 'One Tone', track },
    });
  const bell = flac({ tags: { title: 'Bell', artist: 'Ida Quill', album: 'Doorbells', cover: PICTURE } });
  for (let track = 1; track <= SONGS; track += 1) {
    const file = tone(track);
    for (const host of rooms) writeFileSync(join(musicFolder(host), `${track}.wav`), file);
  }
  for (const host of rooms) writeFileSync(join(musicFolder(host), 'bell.flac'), bell);

  const start = (host: Host): Promise<Peer> => startPeer(host, { folders: [musicFolder(host)], args: NO_COPIES });
  const peers = new Map<string, Peer>();
  for (const peer of await Promise.all(rooms.map(start))) peers.set(peer.name, peer);
  const apis = await Promise.all(
    rooms.map(async (host) => (await Api.open(host)).asOwner(readFileSync(join(dataOf(host), 'token'), 'utf8').trim())),
  );
  const [first, second] = apis as [Api, Api];
  const areReady = (): Promise<unknown> =>
    until(
      'both machines have all songs, and see each other',
      () => Promise.all(apis.map((api) => api.status().catch(() => undefined))),
      (all) =>
        all.every(
          (status) =>
            status?.catalog.songs === SONGS + 1 &&
            status.members.length === 1 &&
            status.members.every(({ state }) => state === 'alive'),
        ),
    );
  await areReady();

  const browser = await openBrowser(sofa, chromium as string);
  t.teardown(() => browser.close());
  const page = await openPage(browser);
  // Only a person with a name can resume in another browser. A change of quality would start a second audio context,
  // whose wait for its turn would be taken for silence.
  await page.addInitScript("Object.assign(localStorage, { profile: 'Nora', quality: 'original' })");

  /** Name of the machine that the page uses. */
  const used = async (): Promise<string> => (await page.locator('.player').getAttribute('data-computer')) ?? '';
  /** All parts of the app have to be there before the machine that sends them dies. */
  const appParts = readdirSync('build/web/assets').filter((name) => !name.startsWith('texts-')).length;
  const playTone = async (): Promise<void> => {
    await page.getByRole('button', { name: 'Play One Tone' }).first().click();
    await page.locator('.player .lamp[aria-label=Pause]').waitFor();
    await page.waitForFunction(
      (parts) =>
        performance.getEntriesByType('resource').filter(({ name }) => name.includes('/assets/')).length >= parts,
      appParts,
    );
    // The page has more than it plays, and far less than the song.
    await sleep(1_000);
    await takeHeard(page);
  };
  /** Kills the machine that the page uses. @returns its name */
  const kill = async (): Promise<string> => {
    const name = await used();
    await peers.get(name)?.process.kill('SIGKILL');
    return name;
  };
  /** Waits until the page has found another machine. */
  const movedFrom = async (name: string): Promise<void> => {
    const { ms } = await until(
      'the page uses another machine',
      () => used(),
      (now) => now !== name,
    );
    t.comment(`it took the page ${ms} ms to leave ${name}`);
  };
  const restart = async (name: string): Promise<void> => {
    peers.set(name, await start(rooms.find((host) => host.name === name) as Host));
    await areReady();
  };
  const hear = async (t: Test, what: string): Promise<void> => {
    const { silentMs, missedMs } = await takeHeard(page);
    const missed = missedMs > 0 ? ` (and ${Math.round(missedMs)} ms unheard)` : '';
    t.ok(silentMs <= SILENT_MS, `${what}: ${silentMs.toFixed(1)} ms of silence${missed}`);
  };

  await t.test(`nobody hears that the serving machine is killed, ${KILLS} times`, async (t) => {
    await lab.rate(sofa, SLOW);
    await page.goto(urlOf(study));
    let parts = 0;
    page.on('request', (request) => (parts += Number(request.url().endsWith('/audio'))));
    await playTone();
    for (let number = 1; number <= KILLS; number += 1) {
      const name = await kill();
      await movedFrom(name);
      await sleep(integerBetween(random, AWAY_MS.least, AWAY_MS.most));
      await restart(name);
      await hear(t, `kill ${number}, of ${name}`);
    }
    t.ok(parts >= 1 + KILLS / 2, `the songs came in ${parts} parts`);
    await lab.rate(sofa, USUAL);
  });

  /** Uses each part of the page, which has to work from whatever machine is left. */
  const useEverything = async (t: Test, left: Api, name: string): Promise<void> => {
    const love = page.locator('.player .love');
    const wasLoved = (await love.getAttribute('aria-pressed')) === 'true';
    await love.click();
    await until(
      `${left.host.name} knows what is loved`,
      () => left.stars(name),
      ({ length }) => length === (wasLoved ? 0 : 1),
    );
    for (const name of ['Library', 'Songs']) await page.getByRole('link', { name, exact: true }).click();
    await page.locator('.table-row', { hasText: 'Bell' }).waitFor();
    await page.locator('.side input[type=search]').fill('quil');
    await page.locator('.song', { hasText: 'Bell' }).waitFor();
    const isDrawn = (picture: { readonly naturalWidth?: number }): boolean => (picture.naturalWidth ?? 0) > 0;
    await until('covers are drawn', () => page.locator('main .cover img').first().evaluate(isDrawn), Boolean);
    const list = `Made after ${Date.now()}`;
    await left.post('/api/playlists', { profile: name, name: list, songs: [] });
    await page.locator('.side-lists', { hasText: list }).waitFor();
    await page.locator('.playing-song > a').click();
    await page.locator('main', { hasText: 'No lyrics available' }).waitFor();
    t.pass('stars, lists, search, covers, news and words work');
  };

  if (isLong) {
    await t.test('the page works on from another machine', async (t) => {
      await page.goto(urlOf(study));
      await playTone();
      const name = await kill();
      await movedFrom(name);
      t.equal(await used(), attic.name);
      await useEverything(t, second, 'Nora');
      await hear(t, 'meanwhile');
      await page.goto(urlOf(attic));
      const goOn = page.getByRole('button', { name: 'Resume from' });
      t.notMatch(await goOn.innerText(), '0:00', 'the page of the other machine knows the place');
      await goOn.click();
      await until(
        'it plays',
        () => page.locator('.seek input').inputValue(),
        (seconds) => Number(seconds) > 0,
      );
      await restart(name);
    });

    await t.test('a pulled cable is not heard either, and the page waits once for all of its parts', async (t) => {
      await page.goto(urlOf(study));
      await playTone();
      await lab.cable(study, 'down');
      const since = performance.now();
      for (const name of ['Library', 'Albums', 'Songs']) await page.getByRole('link', { name, exact: true }).click();
      await page.locator('.table-row', { hasText: 'Bell' }).waitFor();
      t.comment(`songs came ${Math.round(performance.now() - since)} ms after the cable was pulled`);
      await movedFrom(study.name);
      await useEverything(t, second, 'Nora');
      await hear(t, 'meanwhile');
      await lab.cable(study, 'up');
      await areReady();
    });

    await t.test('without any machine the page says so, plays what it has, and goes on by itself', async (t) => {
      await page.goto(urlOf(study));
      await playTone();
      await Promise.all([...peers.values()].map(({ process }) => process.kill('SIGKILL')));
      const alarm = page.locator('.no-answer');
      await alarm.waitFor();
      await hear(t, 'without any machine');
      // What the page had is over.
      await until(
        'it falls silent',
        () => takeHeard(page),
        ({ silentMs }) => silentMs > 500,
      );
      t.ok(await alarm.isVisible());
      await Promise.all(
        rooms.map(async ({ name }) => peers.set(name, await start(rooms.find((host) => host.name === name) as Host))),
      );
      await alarm.waitFor({ state: 'detached' });
      await until(
        'it plays again',
        async () => (await sleep(1_000), takeHeard(page)),
        ({ silentMs }) => silentMs < 1,
      );
      await areReady();
      await useEverything(t, first, 'Nora');
    });
  }

  await t.test('a login counts on the other machine', async (t) => {
    const { code } = await first.post<{ readonly code: string }>('/api/network/close', {});
    await first.post('/api/users/add', { name: 'Anna', rank: 'member', password: PASSWORD });
    await second.post('/api/network/join', { code });
    await areReady();
    await until(
      'both know Anna',
      () => second.get<readonly unknown[]>('/api/users').catch(() => []),
      ({ length }) => length > 0,
    );
    await page.goto(urlOf(study));
    await page.locator('[name=name]').fill('Anna');
    await page.locator('[type=password]').fill(PASSWORD);
    await page.keyboard.press('Enter');
    await playTone();
    const name = await kill();
    await movedFrom(name);
    t.equal(await used(), attic.name);
    await useEverything(t, second, 'Anna');
    await hear(t, 'meanwhile');
  });
});
