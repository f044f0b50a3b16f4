// gmediarender and Rygel play an album that was started in the web app, on a private network. They obey the remote
// control, and the queue follows their own buttons. The recorded sound is the judge.
import { skip } from '../lab/world.ts'; // first: it runs this file again in a world of its own
import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser } from 'playwright-core';
import t, { type Test } from 'tap';
import type { DeviceJson } from '../../lib/api/playback.ts';
import { findChromium } from '../fixtures/chromium.ts';
import { openBrowser, openPage } from '../lab/browser.ts';
import { describe, jumpsOf, type Passage, songsOf, writeCodedAlbum } from '../lab/coded-album.ts';
import { musicFolder } from '../lab/music.ts';
import { apiOf, type Peer, programMissing } from '../lab/peers.ts';
import { RENDERER_KINDS, rendererMissing } from '../lab/renderers.ts';
import { ALBUM, PASSWORD, type Speaker, SpeakerHouse } from '../lab/speaker-house.ts';
import { until } from '../lab/until.ts';

const SHORT_SECONDS = 8;
/** No renderer is sent 24-bit AIFF, so song 3 has to be converted. */
const SONGS = [
  { number: 1, seconds: 120 },
  { number: 2, seconds: SHORT_SECONDS },
  { number: 3, seconds: SHORT_SECONDS, format: { extension: 'aiff', codec: 'pcm_s24be' } },
  { number: 4, seconds: SHORT_SECONDS },
];
const FOREIGN_SONG = 9;
/** A renderer may report whole seconds, and the driver tolerates a small difference from the queue. */
const TOLERANCE_SECONDS = 3;
/** Several times as long as the driver takes to look at the device. */
const WATCH_MS = 4_000;
const FILE_SERVER = `
  const song = require('node:fs').readFileSync(process.argv[1]);
  require('node:http')
    .createServer((_, response) => response.setHeader('content-type', 'audio/flac').end(song))
    .listen(8000, () => console.log('ready'));`;

const chromium = await findChromium();
const missing = skip || programMissing() || (chromium === undefined && 'no Chromium (apt-get install chromium)');

const isNear = (seconds: number, expected: number): boolean => Math.abs(seconds - expected) < TOLERANCE_SECONDS;

/** Starts the album in a browser, moves it to the speaker with the device picker, and closes the page. */
async function startInBrowser(browser: Browser, house: SpeakerHouse, { person, renderer }: Speaker): Promise<void> {
  const page = await openPage(browser);
  try {
    await page.goto(`http://${(house.peers[0] as Peer).host.address}:7700`);
    await page.locator('[name=name]').fill(person);
    await page.locator('[type=password]').fill(PASSWORD);
    await page.keyboard.press('Enter');
    await page
      .getByRole('button', { name: `Play ${ALBUM}` })
      .first()
      .click();
    await page.locator('.player').getByRole('button', { name: 'Connect to a device' }).click();
    await page.getByRole('button', { name: `Play on ${renderer.name}`, exact: true }).click();
    await renderer.hear('the album starts', 0);
  } finally {
    await page.close();
  }
}

async function playsAlbum(t: Test, house: SpeakerHouse, speaker: Speaker): Promise<void> {
  const { renderer } = speaker;
  t.equal(await renderer.volume(), 75, 'starting music leaves the volume alone');
  t.ok((await renderer.hear('it plays', 0)).gain < 0.5, 'and it sounds as quiet as it was set');
  await renderer.setVolume(50);
  await renderer.stillPlays();
  t.match((await renderer.media()).metadata, /Song 1 .*Salt.*Pepper/, 'it shows the title');
  for (const peer of house.peers) {
    const devices = await (await apiOf(peer)).get<DeviceJson[]>('/api/devices');
    t.equal(devices.filter(({ name }) => name === renderer.name).length, 1, `${peer.name} lists the speaker once`);
  }

  const { startMs } = await renderer.hear(
    'it seeks',
    await speaker.update({ positionMs: 114_000 }),
    ({ fromSeconds }) => isNear(fromSeconds, 114),
  );
  await renderer.hear('song 3 plays', startMs, ({ song }) => song === 3);
  await renderer.hear('the last song plays', startMs, ({ song }) => song === 4);
  await speaker.queueBecomes('the album ends', ({ playing }) => !playing);
  await renderer.silence();
  const passages = renderer.transcript.passages(startMs);
  t.comment(describe(renderer.transcript.passages()));
  t.same(songsOf(passages), [1, 2, 3, 4], 'the songs play in order with the page closed');
  t.same(jumpsOf(passages), [], 'without a jump');
  for (const song of [2, 3, 4]) {
    const parts = passages.filter((passage) => passage.song === song);
    const seconds = (parts.at(-1)?.toSeconds ?? 0) - (parts[0]?.fromSeconds ?? 0);
    t.ok(seconds > SHORT_SECONDS - 0.5, `song ${song} plays from start to end`);
  }
  t.equal(await renderer.volume(), 50, 'the volume is unchanged');
  const gains = passages.map(({ gain }) => gain);
  t.ok(Math.max(...gains) < 0.15, 'and was never louder in between');
}

async function obeysRemote(t: Test, house: SpeakerHouse, speaker: Speaker): Promise<void> {
  const { renderer } = speaker;
  const sinceMs = await speaker.play(1, { positionMs: 30_000 });
  await speaker.update({ playing: false });
  const paused = await renderer.silence();
  const resumed = await renderer.hear('it resumes', await speaker.update({ playing: true }));
  t.ok(isNear(resumed.fromSeconds, paused.toSeconds), 'it resumes where it was paused');

  await renderer.hear('it seeks back', await speaker.update({ positionMs: 10_000 }), ({ fromSeconds }) =>
    isNear(fromSeconds, 10),
  );
  await (await house.api()).post(`/api/devices/${speaker.id}`, { volume: 75 });
  t.equal(await renderer.volume(), 75, 'a person can set the volume');
  await renderer.hear('it gets louder', sinceMs, ({ gain }) => gain > 1.5 * resumed.gain);

  const next = await renderer.hear('it skips', await speaker.update({ index: 1 }), ({ song }) => song === 2);
  t.ok(isNear(next.fromSeconds, 0), 'the next song starts at its beginning');
  await speaker.update({ sleep: { afterSong: true } });
  await speaker.queueBecomes('the sleep timer stops the queue', ({ playing }) => !playing);
  t.match(await renderer.silence(), { song: 2 }, 'the sleep timer stops it after the song');

  await speaker.play(1, { sleep: { afterMs: 6_000 } });
  await speaker.queueBecomes('the sleep timer stops the queue', ({ playing }) => !playing);
  t.ok((await renderer.silence()).toSeconds < 60, 'or after a time');

  await speaker.play(3);
  t.match((await renderer.media()).url, /\.wav$/, 'an unusual format is converted');
  t.comment(describe(renderer.transcript.passages(sinceMs)));
}

/** Serves a song that is not in the library, as another app would. */
async function startOtherApp(house: SpeakerHouse): Promise<void> {
  const folder = musicFolder(house.spareHost);
  writeCodedAlbum(folder, 'Another app', [{ number: FOREIGN_SONG, seconds: 90 }]);
  const app = house.spareHost.spawn(process.execPath, ['-e', FILE_SERVER, `${folder}/${FOREIGN_SONG}.flac`], {
    name: 'app',
  });
  await app.line((line) => line === 'ready', { what: 'server' });
}

async function followsButtons(t: Test, house: SpeakerHouse, speaker: Speaker): Promise<void> {
  const { renderer } = speaker;
  const sinceMs = await speaker.play(1);
  await renderer.setVolume(50);
  await until(
    'its own volume is shown',
    () => speaker.device(),
    (device) => device?.volume === 50,
  );
  await renderer.press('Pause');
  const { positionMs } = await speaker.queueBecomes('the queue pauses', ({ playing }) => !playing);
  const paused = await renderer.silence();
  t.ok(isNear(positionMs / 1_000, paused.toSeconds), 'the queue pauses where the device did');
  await renderer.press('Play');
  await speaker.queueBecomes('the queue resumes', ({ playing }) => playing);
  await renderer.stillPlays();
  t.same(jumpsOf(renderer.transcript.passages(paused.endMs - 1)), [], 'its own Play button resumes without a jump');

  await renderer.playUrl(`http://${house.spareHost.address}:8000/song.flac`);
  const foreign: Passage = await renderer.hear('the other app plays', sinceMs, ({ song }) => song === FOREIGN_SONG);
  await speaker.queueBecomes('the queue lets go', ({ playing }) => !playing);
  await sleep(WATCH_MS);
  await renderer.stillPlays();
  const passages = renderer.transcript.passages(foreign.startMs);
  t.same([songsOf(passages), jumpsOf(passages)], [[FOREIGN_SONG], []], 'another app that takes over is left alone');

  await renderer.hear('a person takes it back', await speaker.update({ playing: true }), ({ song }) => song === 1);
  t.equal(await renderer.volume(), 50, 'the volume is still the one that was set on the device');
  t.comment(describe(renderer.transcript.passages(sinceMs)));
}

t.test(
  'two renderers in one house',
  { skip: missing || RENDERER_KINDS.map(rendererMissing).find(Boolean) || false },
  async (t) => {
    const house = await SpeakerHouse.open({ name: 'speaker-album', kinds: RENDERER_KINDS, songs: SONGS });
    t.teardown(() => house.close());
    await startOtherApp(house);
    const browser = await openBrowser(house.spareHost, chromium as string);
    t.teardown(() => browser.close());
    await Promise.all(
      house.speakers.map(async (speaker) => {
        // Rygel rounds most volumes down by one, but not quarters.
        await speaker.renderer.setVolume(75);
        await startInBrowser(browser, house, speaker);
      }),
    );
    await browser.close();

    // Every renderer is already playing its album, so none of these tests can wait for its turn.
    t.jobs = RENDERER_KINDS.length;
    await Promise.all(
      house.speakers.map((speaker) =>
        t.test(speaker.renderer.kind, async (t) => {
          await t.test('plays an album that was started in the web app', (t) => playsAlbum(t, house, speaker));
          await t.test('obeys the remote control', (t) => obeysRemote(t, house, speaker));
          await t.test('has its own buttons followed', (t) => followsButtons(t, house, speaker));
        }),
      ),
    );
  },
);
