// A book on a computer's speaker, with a real mpv: its renewals, a power cut and sleep.
import { rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import t from 'tap';
import { contentId, type DeviceId, type SongId } from '../../../lib/ids.ts';
import { RENEWAL_MS } from '../../../lib/playback/follower.ts';
import type { Output } from '../../../peer/speakers/output.ts';
import { Speaker } from '../../../peer/speakers/speaker.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { m4a } from '../../fixtures/audio.ts';
import { SkippingClock } from '../../fixtures/clocks.ts';
import { PlaybackProgram, mpvMissing } from '../../fixtures/houses/playback-program.ts';
import { TESTS_AT_ONCE } from '../../fixtures/concurrency.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home, networkOf, songsOf, tags } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const BOOK = { songSeconds: [200], genre: 'Audiobook' };
/** Longer than the gap that counts as sleep. */
const SLEEP_MS = 11_000;

t.jobs = TESTS_AT_ONCE;

t.test('after a power cut or sleep, a book stays paused where it was last heard', { skip: mpvMissing }, async (t) => {
  let kitchen = await PlaybackProgram.start(t, { network: networkOf(t), name: 'kitchen', isSpeaker: true, ...BOOK });
  const songs = await kitchen.songs();
  await kitchen.update({ songs, positionMs: 21_000, playing: true, devices: [await kitchen.speaker()] });
  const heard = await kitchen.queueWhen('it has played', (one) => one.renewedAtMs != null && one.positionMs > 24_000);

  await kitchen.process.kill();
  kitchen = await kitchen.restart();
  const afterCut = await kitchen.queueWhen('it is paused', ({ playing }) => !playing);
  t.ok(afterCut.positionMs >= 21_000 && afterCut.positionMs <= heard.positionMs, `at ${afterCut.positionMs} ms`);

  await kitchen.speaker();
  const mpv = await kitchen.observeMpv();
  t.same(mpv.songs, [], 'the speaker has not started');
  await kitchen.update({ playing: true });
  await until('it plays when asked', () => mpv.isPlaying, Boolean);

  process.kill(kitchen.process.pid, 'SIGSTOP');
  await sleep(SLEEP_MS);
  process.kill(kitchen.process.pid, 'SIGCONT');
  const afterSleep = await kitchen.queueWhen('it is paused again', ({ playing }) => !playing);
  t.ok(afterSleep.positionMs < afterCut.positionMs + SLEEP_MS, `at ${afterSleep.positionMs} ms`);
  await until('mpv is silent', () => !mpv.isPlaying, Boolean);
});

t.test(
  'a speaker pauses a book whose disk is unplugged, instead of skipping its parts',
  { skip: mpvMissing },
  async (t) => {
    const book = { ...BOOK, songSeconds: [30, 30, 30, 30] };
    const kitchen = await PlaybackProgram.start(t, {
      network: networkOf(t),
      name: 'kitchen',
      isSpeaker: true,
      ...book,
    });
    const songs = await kitchen.songs();
    const devices = [await kitchen.speaker()];

    const music = join(kitchen.data, '../music');
    await rename(music, `${music}-unplugged`);
    await kitchen.update({ songs, index: 1, positionMs: 20_000, playing: true, devices });
    const { index, positionMs } = await kitchen.queueWhen('it pauses', ({ playing }) => !playing);
    t.same([index, Math.floor(positionMs / 5_000)], [1, 4]);
  },
);

t.test('every minute, a speaker stores the position that its output has reached', async (t) => {
  const folders = await home(t);
  await writeFile(join(folders.music, 'book.m4b'), m4a({ seconds: 600, tags: tags('Book') }));
  const clock = new SkippingClock();
  const peer = await settledPeer(t, folders, { clock });
  const songs = await songsOf(peer);

  let seconds = 0;
  const output: Output<null> = {
    toleranceSeconds: 100,
    play() {},
    next() {},
    pause() {},
    resume() {},
    seek() {},
    place: async () => ({ seconds, atMs: performance.now() }),
    async close() {},
  };
  const { remote, house } = peer.core;
  const device = contentId<DeviceId>('kitchen');
  const end = new AbortController();
  const ended = new Speaker({
    queues: peer.speakerHost.queues,
    device,
    source: { open: async () => output, trackOf: async () => null },
    now: () => house.time.now(),
    onTrouble: (why) => t.fail(why),
  }).run(end.signal);
  t.teardown(() => end.abort());

  const stored = async () => (await remote.queues())[0]!.queue;
  const start = { songs: [songs[0]!.id as SongId], playing: true, devices: [device] };
  await remote.change({ who: profileNamed('Anna'), device }, start);
  await until('the queue is marked', stored, ({ sounding }) => sounding?.isRenewed === true);

  // The output has stalled for a while.
  seconds = 42;
  await clock.skip(RENEWAL_MS);
  const { value: renewed } = await until('it is renewed', stored, ({ positionMs }) => positionMs > 30_000);
  t.has(renewed, { positionMs: 42_000, playing: true });

  end.abort();
  await ended;
});
