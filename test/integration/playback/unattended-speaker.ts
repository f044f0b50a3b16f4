// A real speaker keeps playing, and stops on its sleep timer, after the web app that started the music has been closed.
import t from 'tap';
import type { QueuePageJson } from '../../../lib/api/playback.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { findShell } from '../../fixtures/chromium.ts';
import { openBrowser } from '../../browser/engine-parts/browser.ts';
import { PlaybackProgram, mpvMissing } from '../../fixtures/houses/playback-program.ts';
import { networkOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';
import { PATIENCE_MS } from '../../lab/patience.ts';

const chromium = await findShell();
const skip = mpvMissing || (chromium === undefined && 'Chromium is not installed');

const RADIO_SONGS = 30;
/** The test seeks to the end of each song. A radio only looks a few songs ahead, so very short ones could run out. */
const SONG_SECONDS = 10;
const songSeconds = Array.from({ length: 48 }, () => SONG_SECONDS);

t.test('a radio outlives its page and the other computers, then stops on its timer', { skip }, async (t) => {
  const start = (name: string, isSpeaker = false): Promise<PlaybackProgram> =>
    PlaybackProgram.start(t, { network: networkOf(t), name, isSpeaker, songSeconds });
  const [desk, attic, kitchen] = await Promise.all([start('desk'), start('attic'), start('kitchen', true)]);
  const [[first], speaker] = await Promise.all([desk.songs(), desk.speaker()]);
  const mpv = await kitchen.observeMpv();

  const browser = await openBrowser(chromium as string);
  t.teardown(() => browser.close());
  const page = await browser.newPage({ viewport: { width: 1440, height: 800 }, locale: 'en-GB' });
  page.setDefaultTimeout(PATIENCE_MS);
  await page.addInitScript("localStorage.setItem('profile', 'Nora')");
  const { artists } = await desk.get<SongJson>(`/api/songs/${first}`);
  await page.goto(`${desk.process.http}/artists/${artists?.[0]?.id}`);
  await page.getByRole('button', { name: 'Radio', exact: true }).click();
  await desk.queueWhen('the radio is playing', ({ playing }) => playing);
  await page.getByRole('button', { name: 'Connect to a device' }).first().click();
  await page.getByRole('button', { name: /^Play on kitchen/ }).click();
  const { id } = await kitchen.queueWhen('it moves to the speaker', ({ devices }) => devices.join() === speaker);
  await page.getByRole('button', { name: 'Sleep timer' }).first().click();
  await page.getByRole('menuitem', { name: /15/ }).click();
  const { sleep } = await kitchen.queueWhen('the timer is set', (queue) => queue.sleep !== null);
  await browser.close();

  const path = `/api/queues/Nora/${id}`;
  const before = mpv.songs.length;
  const played = async (count: number): Promise<void> => {
    while (mpv.songs.length < before + count) {
      await kitchen.queueWhen(
        'the speaker is playing, and the radio has more songs',
        ({ playing, song, index, length }) => playing && song?.id === mpv.songs.at(-1) && length - index > 3,
      );
      const heard = mpv.songs.length;
      await kitchen.post(path, { positionMs: SONG_SECONDS * 1_000 - 500 });
      await until('the next song begins', () => mpv.songs.length > heard, Boolean);
    }
  };
  await played(5);
  await desk.process.kill();
  await played(15);
  await attic.process.kill();
  await played(RADIO_SONGS);

  t.match(await kitchen.get(path), { playing: true, sleep }, 'the timer has outlived the computer that stored it');
  // The web app offers nothing shorter than 15 minutes.
  await kitchen.post(path, { sleep: { afterMs: 1_500 } });
  const stopped = await kitchen.queueWhen('the radio stops', ({ playing }) => !playing);
  t.equal(stopped.sleep, null, 'the timer is used up');
  await until(
    'mpv is silent',
    () => mpv.isPlaying,
    (isPlaying) => !isPlaying,
  );
  const { entries = [] } = await kitchen.get<QueuePageJson>(`${path}/entries?offset=0`);
  const heard = mpv.songs.slice(before, before + RADIO_SONGS);
  t.match(entries.map(({ song }) => song?.id).join(), heard.join(), 'mpv played the songs in the order of the queue');
});

t.test('a speaker stops at the end of the song with no page open', { skip: mpvMissing }, async (t) => {
  const kitchen = await PlaybackProgram.start(t, {
    network: networkOf(t),
    name: 'kitchen',
    isSpeaker: true,
    songSeconds: [60, 60],
  });
  const [songs, speaker, mpv] = await Promise.all([kitchen.songs(), kitchen.speaker(), kitchen.observeMpv()]);
  await kitchen.update({ songs, playing: true, devices: [speaker] });
  await until('mpv is playing', () => mpv.isPlaying, Boolean);
  await kitchen.update({ sleep: { afterSong: true } });
  await kitchen.update({ positionMs: 58_000 });

  const stopped = await kitchen.queueWhen('playback stops', ({ playing }) => !playing);
  t.match(stopped, { index: 1, positionMs: 0, sleep: null }, 'the queue waits at the start of the next song');
  t.strictSame(mpv.songs, [songs[0]], 'mpv never started that song');
  await kitchen.update({ playing: true });
  await until('play continues with it', () => mpv.isPlaying && mpv.songs.at(-1) === songs[1], Boolean);
});
