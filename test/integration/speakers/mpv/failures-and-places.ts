// When a speaker gives up, and how it keeps a person's place, with a real mpv.
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { contentId, type DeviceId } from '../../../../lib/ids.ts';
import { m4a, wav } from '../../../fixtures/audio.ts';
import { mpvMissing } from '../../../fixtures/houses/playback-program.ts';
import { settledPeer } from '../../../fixtures/peer.ts';
import { KITCHEN, startKitchen } from '../../../fixtures/speakers/kitchen.ts';
import { home, tags } from '../../../fixtures/whole-peer.ts';
import { until } from '../../../lab/until.ts';

const PHONE = contentId<DeviceId>('phone');
/** Each is named after its title. This mpv only reads WAV, so the M4A files fail. */
const FILES = [
  '0 song.m4a',
  '1 song.m4a',
  '2 song.m4a',
  '3 song.m4a',
  '4 episode.wav',
  '5 episode.wav',
  '6 episode.m4a',
];

await t.test('a speaker', { skip: mpvMissing }, async (t) => {
  const folders = await home(t);
  for (const [i, name] of FILES.entries()) {
    const file = { seconds: 60 + i, tags: { ...tags(name), genre: name.includes('song') ? 'Folk' : 'Podcast' } };
    await writeFile(join(folders.music, name), name.endsWith('.wav') ? wav(file) : m4a(file));
  }

  const log = join(folders.data, 'mpv.log');
  const mpvOptions = ['--demuxer-lavf-format=wav', `--log-file=${log}`];
  const kitchen = await startKitchen(t, await settledPeer(t, folders), mpvOptions);
  const { songs, update, queue, queueWhen, troubles } = kitchen;
  const pausedPlace = async () => (await queueWhen('it pauses', ({ place }) => !place.playing)).place;
  const fails = (name: string) => until(`${name} fails`, () => troubles.join().includes(name), Boolean);
  const goesTo = (second: RegExp) =>
    until(
      'mpv goes to the place',
      () => readFile(log, 'utf8'),
      (text) => second.test(text),
    );

  await t.test('gives up on repeat if every song fails', async (t) => {
    await update({ songs: songs.slice(0, 4), playing: true, repeat: 'all' });
    t.has(await pausedPlace(), { index: 2 });
  });

  await t.test('skips nothing for the other rooms, and tries each song that they play', async (t) => {
    troubles.length = 0;
    await update({ index: 0, playing: true, devices: [PHONE, KITCHEN] });
    await fails('0 song');
    await update({ index: 3, playing: true });
    await fails('3 song');
    t.has((await queue()).place, { index: 3, playing: true });
    t.notMatch(troubles.join(), /[12] song/);
  });

  await t.test('continues the next episode at its place', async (t) => {
    await update({ songs, index: 5, positionMs: 40_000, playing: false, devices: [KITCHEN], repeat: 'off' });
    await update({ index: 4, positionMs: 62_000, playing: true });
    await goesTo(/(target="|start=)4\d\./);
    const { index, positionMs } = (await queue()).place;
    t.same([index, positionMs >= 40_000], [5, true]);
  });

  await t.test('continues an episode at its place after a song has failed', async (t) => {
    await update({ index: 4, positionMs: 20_000, playing: false });
    await update({ index: 3, playing: true });
    await goesTo(/(target="|start=)2\d\./);
    const { index, positionMs } = (await queue()).place;
    t.same([index, positionMs >= 20_000], [4, true]);
  });

  await t.test('keeps the place of an episode that fails', async (t) => {
    await update({ index: 6, positionMs: 30_000, playing: false });
    await update({ index: 5, positionMs: 63_000, playing: true });
    t.has(await pausedPlace(), { index: 6, positionMs: 30_000 });
  });
});
