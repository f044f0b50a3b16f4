// Real speakers follow queues across versions, in both directions. The songs are long and the tests seek to their ends,
// so that nothing depends on how fast the computer is.
import t, { type Test } from 'tap';
import type { WholeQueueJson } from '../../../lib/api/playback.ts';
import { PlaybackProgram, mpvMissing, type MpvObserver, QUEUE_PATH } from '../../fixtures/houses/playback-program.ts';
import { TENTH, releasedMissing, releasedProgram } from '../../fixtures/released.ts';
import { networkOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const skip = mpvMissing || releasedMissing();
const SONG_SECONDS = 40;
const songSeconds = Array.from({ length: 13 }, () => SONG_SECONDS);

async function startBoth(t: Test, speakerOn: 'old' | 'current') {
  const shared = { network: networkOf(t), songSeconds };
  const [old, current] = await Promise.all([
    PlaybackProgram.start(t, {
      ...shared,
      name: 'old',
      program: releasedProgram(TENTH),
      isSpeaker: speakerOn === 'old',
    }),
    PlaybackProgram.start(t, { ...shared, name: 'current', isSpeaker: speakerOn === 'current' }),
  ]);
  const [songs] = await Promise.all([old.songs(), current.songs()]);
  const [speaker] = await Promise.all([old.speaker(), current.speaker()]);
  return { old, current, songs, speaker };
}

const songsOn = async (computer: PlaybackProgram): Promise<readonly string[]> =>
  (await computer.get<WholeQueueJson>(QUEUE_PATH)).songs;

const hears = (mpv: MpvObserver, song: string | undefined): Promise<unknown> =>
  until(
    `mpv is playing ${song}`,
    () => mpv.isPlaying && mpv.songs.at(-1),
    (now) => now === song,
  );

const seekToEnd = (remote: PlaybackProgram): Promise<unknown> =>
  remote.update({ positionMs: SONG_SECONDS * 1_000 - 800 });

/** Lets the speaker reach the end of the song, and waits until both computers show the next one. */
async function playOut(
  remote: PlaybackProgram,
  other: PlaybackProgram,
  mpv: MpvObserver,
  next: string | undefined,
): Promise<void> {
  await seekToEnd(remote);
  await hears(mpv, next);
  for (const computer of [remote, other])
    await computer.queueWhen('the next song is shown', ({ song, playing }) => playing && song?.id === next);
}

t.test(`a ${TENTH} speaker follows queues of the current version`, { skip }, async (t) => {
  const { old, current, songs, speaker } = await startBoth(t, 'old');
  const long = Array.from({ length: 5_000 }, (_, i) => songs[i % songs.length]);
  await current.update({ songs: long, index: 3_000, playing: true, devices: [speaker] });
  const mpv = await old.observeMpv();
  await hears(mpv, long[3_000]);
  t.strictSame(await songsOn(old), long, 'it sees the whole queue');

  await current.update({ index: 3_359 });
  await hears(mpv, long[3_359]);
  await playOut(current, old, mpv, long[3_360]);
  await playOut(current, old, mpv, long[3_361]);
  t.match(await current.get(QUEUE_PATH), { index: 3_361, length: 5_000 }, 'the whole queue keeps its place');
  t.strictSame(mpv.songs, [long[3_000], ...long.slice(3_359, 3_362)], 'no song was left out');

  await current.update({ songs: [], source: { name: 'Radio', href: '', radio: [songs[0]] }, playing: true });
  const { length: firstSongs } = await songsOn(current);
  await hears(mpv, (await songsOn(current))[0]);
  for (let index = 1; index <= firstSongs + 1; index += 1) {
    const { value: known } = await until(
      'the radio stays ahead',
      () => songsOn(old),
      ({ length }) => length > index + 3,
    );
    await playOut(current, old, mpv, known[index]);
  }
  t.match(await current.get(QUEUE_PATH), { index: firstSongs + 1 }, 'the radio plays on beyond its first songs');

  await current.update({ sleep: { afterSong: true } });
  await seekToEnd(current);
  await old.queueWhen('the sleep timer stops it', ({ playing }) => !playing);
  await until(
    'mpv is silent',
    () => mpv.isPlaying,
    (isPlaying) => !isPlaying,
  );
});

t.test(`a current speaker follows a queue that is made and edited on ${TENTH}`, { skip }, async (t) => {
  const { old, current, songs, speaker } = await startBoth(t, 'current');
  const [a, b, c, d, e] = songs;
  const mpv = await current.observeMpv();
  await old.update({ songs: [a, b, c], playing: true, devices: [speaker] });
  await hears(mpv, a);
  await playOut(old, current, mpv, b);

  await old.update({ songs: [a, b, d, c], index: 1, positionMs: 5_000 });
  await playOut(old, current, mpv, d);
  await old.update({ songs: [d, e, c], index: 0, positionMs: 5_000 });
  await playOut(old, current, mpv, e);
  await old.update({ index: 2 });
  await hears(mpv, c);
  t.strictSame(mpv.songs, [a, b, d, e, c], 'mpv followed every edit');
  for (const computer of [old, current]) t.strictSame(await songsOn(computer), [d, e, c], 'both versions agree');

  await old.update({ playing: false });
  await until(
    'mpv pauses',
    () => mpv.isPlaying,
    (isPlaying) => !isPlaying,
  );
});
