// A machine as a loudspeaker, with a real mpv that has no sound card: it plays what people send there, and tells the
// house.
import { execFileSync } from 'node:child_process';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { mpvSpeaker } from '../../../../peer/speakers/mpv/mpv-speaker.ts';
import type { SongJson } from '../../../../lib/api/songs.ts';
import { contentId, type DeviceId, type SongId } from '../../../../lib/ids.ts';
import { findProgram } from '../../../../lib/programs.ts';
import { profileNamed } from '../../../../peer/user-data/base/profile.ts';
import type { QueueUpdate } from '../../../../lib/api/playback.ts';
import { mp3, wav } from '../../../fixtures/audio.ts';
import { settledPeer } from '../../../fixtures/peer.ts';
import { writeScript } from '../../../fixtures/speakers/mpv.ts';
import { home, songsOf, tags } from '../../../fixtures/whole-peer.ts';
import { until } from '../../../lab/until.ts';

const program = (await findProgram('mpv')) ?? '';
const KITCHEN = contentId<DeviceId>('kitchen');
const PHONE = contentId<DeviceId>('phone');
const anna = profileNamed('Anna');

t.test('a loudspeaker', { skip: program === '' && 'mpv is not installed' }, async (t) => {
  const { music, data } = await home(t);
  for (const [i, title] of ['One', 'Two'].entries())
    await writeFile(join(music, `${i}.wav`), wav({ seconds: 3, frequency: 300 + i, tags: tags(title) }));
  const peer = await settledPeer(t, { music, data });
  const songs = await songsOf(peer);
  const troubles: string[] = [];
  const speaker = mpvSpeaker({
    host: peer.speakerHost,
    device: KITCHEN,
    program,
    arguments: ['--ao=null'],
    now: () => peer.core.house.time.now(),
    onTrouble: (why) => troubles.push(why),
  });
  const end = new AbortController();
  const ended = speaker.run(end.signal);
  t.teardown(() => end.abort());
  const wish = (one: QueueUpdate): Promise<unknown> => peer.core.remote.change({ who: anna, device: PHONE }, one);
  const queue = async (): Promise<any> => (await peer.core.remote.queues())[0];
  const becomes = (what: string, holds: (now: any) => boolean): Promise<any> => until(what, queue, holds);
  const isOn = async (): Promise<boolean> => (await peer.core.remote.devices()).some(({ id }) => id === KITCHEN);
  await until('the loudspeaker is on', isOn, Boolean);

  await wish({ songs: songs.map(({ id }) => id as SongId), playing: true, devices: [KITCHEN], repeat: 'all' });
  await becomes('the next song is told', ({ place }) => place.index === 1);
  const plays = (): Promise<number> => peer.core.people(({ plays: all }) => all.of(anna.profile).length);
  await until('what was heard is recorded', plays, (count) => count > 0);
  await becomes('the list begins again', ({ place }) => place.index === 0 && place.playing);

  // The mpv of this test is the only child of this process that has that name.
  const mpv = execFileSync('pgrep', ['-P', String(process.pid), 'mpv'], { encoding: 'utf8' })
    .trim()
    .split('\n');
  const before = await queue();
  // mpv ends while the loudspeaker does what somebody wants.
  await wish({ positionMs: 0 });
  process.kill(Number(mpv[0]), 'SIGKILL');
  await until('another mpv plays on', queue, ({ place }) => place.index !== before.place.index);
  t.match(troubles, [/SIGKILL/]);

  // The phone comes first, and has vanished.
  await wish({ devices: [PHONE, KITCHEN] });
  const nextSong = async (what: string): Promise<void> => {
    const { place: here } = await queue();
    await becomes(what, ({ place }) => place.index !== here.index);
  };
  await nextSong('the second device tells the next song');
  const isOff = async (): Promise<boolean> =>
    (await peer.core.remote.devices()).some(({ id, offMs }) => id === KITCHEN && offMs !== undefined);
  await until('it tells how far it is from its place', isOff, Boolean);
  await wish({ devices: [KITCHEN] });
  await nextSong('it plays on alone');

  end.abort();
  await ended;
  t.match((await queue()).place, { playing: false }, 'music that nobody hears any more waits');
});

t.test('a speaker continues with another encoding', { skip: program === '' && 'mpv is not installed' }, async (t) => {
  const owned = await home(t);
  const own = await home(t);
  const song = { seconds: 600, tags: { ...tags('Rain'), track: 1 } };
  // The WAV is larger than mpv's buffer, so its end cannot have been read when its computer goes offline.
  await writeFile(join(owned.music, 'rain.wav'), wav(song));
  await writeFile(join(own.music, 'rain.mp3'), await mp3(song));
  const owner = await settledPeer(t, owned);
  const peer = await settledPeer(t, own, { cacheBytes: 0 });
  const isMerged = ([first]: readonly SongJson[]): boolean => first?.versions?.length === 1;
  const { value: songs } = await until('the song is listed once', () => songsOf(peer), isMerged);
  const log = join(own.data, 'mpv.log');
  const end = new AbortController();
  const ended = mpvSpeaker({
    host: peer.speakerHost,
    device: KITCHEN,
    program,
    // Without a buffer or retries, mpv notices at once that its stream has broken off.
    arguments: ['--ao=null', `--log-file=${log}`, '--cache=no', '--stream-lavf-o=reconnect=0'],
    now: () => peer.core.house.time.now(),
    onTrouble: () => undefined,
  }).run(end.signal);
  t.teardown(() => end.abort());
  const isOn = async (): Promise<boolean> => (await peer.core.remote.devices()).some(({ id }) => id === KITCHEN);
  await until('the speaker is on', isOn, Boolean);
  const wish = (one: QueueUpdate): Promise<unknown> => peer.core.remote.change({ who: anna, device: PHONE }, one);
  const decodes = (codec: RegExp) =>
    until(
      `${codec}`,
      () => readFile(log, 'utf8'),
      (text) => codec.test(text),
    );

  await wish({ songs: songs.map(({ id }) => id as SongId), playing: true, devices: [KITCHEN] });
  await decodes(/Selected (codec|decoder): pcm/);
  await owner.stop();
  await wish({ positionMs: 500_000 });
  const { value: logged } = await decodes(/Selected (codec|decoder): mp3/);
  t.match(logged, /start=5\d\d\./, 'at the same position');
  t.match((await peer.core.remote.queues())[0], { place: { playing: true } });
  end.abort();
  await ended;
});

t.test(
  'a speaker is listed only while its mpv can run',
  { skip: program === '' && 'mpv is not installed' },
  async (t) => {
    const { music, data } = await home(t);
    const peer = await settledPeer(t, { music, data });
    const BROKEN = 'echo "cannot open libass.so.9" >&2; exit 127';
    const path = await writeScript(join(music, 'mpv'), BROKEN);
    const troubles: string[] = [];
    const run = (): (() => Promise<void>) => {
      const end = new AbortController();
      const options = { host: peer.speakerHost, device: KITCHEN, program: path, now: () => peer.core.house.time.now() };
      const ended = mpvSpeaker({ ...options, onTrouble: (why) => troubles.push(why) }).run(end.signal);
      t.teardown(() => end.abort());
      return () => (end.abort(), ended);
    };
    const isListed = async (): Promise<boolean> => (await peer.core.remote.devices()).some(({ id }) => id === KITCHEN);
    const isReported = async (): Promise<boolean> => troubles.splice(0).some((why) => why.includes('libass.so.9'));

    const stopBroken = run();
    await until("mpv's error is reported", isReported, Boolean);
    t.equal(await isListed(), false);
    await stopBroken();

    await writeScript(path, `echo $$ > "$0.pid"; exec '${program}' "$@"`);
    const stop = run();
    await until('it is listed with a working mpv', isListed, Boolean);
    await writeScript(path, BROKEN);
    process.kill(Number(await readFile(`${path}.pid`, 'utf8')), 'SIGKILL');
    await until('the failed restart is reported', isReported, Boolean);
    await until('it is no longer listed', isListed, (listed) => !listed);
    await stop();
  },
);
