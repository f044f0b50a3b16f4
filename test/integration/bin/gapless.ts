// Albums in a real mpv, from the command line and on a speaker. mpv writes out its samples, which are compared with
// the image's.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { constants, openSync, readSync, closeSync } from 'node:fs';
import { readFile, rm, stat, writeFile } from 'node:fs/promises';
import { createConnection } from 'node:net';
import { delimiter, join } from 'node:path';
import t, { type Test } from 'tap';
import { mpvSpeaker } from '../../../peer/speakers/mpv/mpv-speaker.ts';
import { contentId, type DeviceId, type SongId } from '../../../lib/ids.ts';
import { findProgram } from '../../../lib/programs.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { wav } from '../../fixtures/audio.ts';
import { PROGRAM } from '../../fixtures/command.ts';
import { cueTrack } from '../../fixtures/music/cue.ts';
import { decoded, withFfmpeg, writeNoise } from '../../fixtures/music/images.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { writeScript } from '../../fixtures/speakers/mpv.ts';
import { home, type Home, songsOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const mpv = (await findProgram('mpv')) ?? '';
const withMpv = { skip: (mpv === '' && 'mpv is not installed') || (process.platform === 'win32' && 'needs a shell') };
const withBoth = { skip: withMpv.skip || withFfmpeg.skip };
const anna = profileNamed('Anna');
const SAMPLE_BYTES = 4;
/** Track starts as minutes:seconds:frames. mpv writes to the pipe in blocks of 1.4 s and answers no command meanwhile,
 *  so shorter tracks would be over before the next one is queued. */
const STARTS = ['00:00:00', '00:12:31', '00:26:74'];
const THIRD_TRACK_FRAMES = 26 * 75 + 74;

const pcmOptions = (path: string): string[] => [
  '--ao=pcm',
  `--ao-pcm-file=${path}`,
  '--ao-pcm-waveheader=no',
  '--audio-format=s16',
];

async function startWith(t: Test, folders: Home) {
  const peer = await settledPeer(t, folders, { cacheBytes: 0 });
  const songs = await songsOf(peer);
  return { peer, data: folders.data, songs: songs.toSorted((a, b) => a.track - b.track) };
}

/** A peer with a FLAC image of three tracks. */
async function cueAlbum(t: Test, rate: number) {
  const folders = await home(t);
  const image = join(folders.music, 'image.flac');
  await writeNoise(image, { samples: 29 * rate, rate, options: ['-sample_fmt', 's16'] });
  const tracks = STARTS.flatMap((at, i) => cueTrack(i + 1, `Part ${i + 1}`, `01 ${at}`));
  const sheet = ['PERFORMER "Ida"', 'TITLE "Set"', 'FILE "image.flac" WAVE', ...tracks, ''];
  await writeFile(join(folders.music, 'image.cue'), sheet.join('\n'));
  return { ...(await startWith(t, folders)), samples: await decoded(image) };
}

/** Reads a pipe at the pace of a sound card until mpv first closes it, since reopening a sound card is a gap too. */
function soundCard(t: Test, folder: string, rate: number) {
  const path = join(folder, 'pcm');
  execFileSync('mkfifo', [path]);
  const pipe = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK);
  const parts: Buffer[] = [];
  let isClosed = false;
  let readAt = performance.now();
  const timer = setInterval(() => {
    const now = performance.now();
    const part = Buffer.alloc(Math.ceil(((now - readAt) * rate) / 1_000) * SAMPLE_BYTES);
    readAt = now;
    try {
      const bytes = readSync(pipe, part);
      if (bytes === 0) isClosed ||= parts.length > 0;
      else if (!isClosed) parts.push(part.subarray(0, bytes));
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') throw error;
    }
  }, 10);
  t.teardown(() => {
    clearInterval(timer);
    closeSync(pipe);
  });
  return {
    options: pcmOptions(path),
    async recording(): Promise<Buffer> {
      await until('mpv closes its output', async () => isClosed, Boolean);
      return Buffer.concat(parts);
    },
  };
}

/** Runs a command, by default `play --album`, with an mpv that has these options and logs each of its starts. */
async function startPlaying(
  t: Test,
  { folder, data }: { folder: string; data: string },
  options: readonly string[],
  words = ['play', '--album', 'set'],
) {
  const log = join(folder, 'starts');
  const quoted = options.map((option) => `'${option}'`).join(' ');
  await writeScript(join(folder, 'mpv'), `echo "$*" >> '${log}'\nexec '${mpv}' --no-config ${quoted} "$@"`);
  const child = spawn(process.execPath, [PROGRAM, ...words, '--profile', 'Anna', '--data', data], {
    env: { ...process.env, PATH: `${folder}${delimiter}${process.env['PATH']}` },
    stdio: ['ignore', 'pipe', 'pipe'],
    detached: true,
  });
  t.teardown(() => void child.kill());
  const output = { stdout: '', stderr: '' };
  for (const name of ['stdout', 'stderr'] as const) child[name].on('data', (text) => (output[name] += text));
  const sockets = async (): Promise<string[]> =>
    (await readFile(log, 'utf8').catch(() => '')).match(/(?<=--input-ipc-server=)\S+/g) ?? [];
  return {
    output,
    code: once(child, 'close').then(([code]) => code as number),
    starts: async () => (await sockets()).length,
    played: () => output.stdout.match(/(?<=Playing Ida - ).*/g),
    /** Waits until mpv's progress line shows the third second of a song of this length. */
    hears: (length: string) =>
      until(
        'the song plays',
        async () => output.stderr,
        (text) => text.includes(`00:00:02 / ${length}`),
      ),
    async press(key: string) {
      const socket = createConnection((await sockets()).at(-1) as string).on('error', () => undefined);
      socket.resume().end(`${JSON.stringify({ command: ['keypress', key] })}\n`);
    },
    interrupt: () => process.kill(-(child.pid as number), 'SIGINT'),
  };
}

async function writeSongs({ music }: Home, lengths: readonly number[]): Promise<void> {
  for (const [i, seconds] of lengths.entries()) {
    const tags = { artist: 'Ida', album: 'Set', title: `Part ${i + 1}`, track: i + 1 };
    await writeFile(join(music, `${i + 1}.wav`), wav({ seconds, frequency: 300 + i, tags }));
  }
}

await t.test('play --album plays the tracks of a cue sheet as the image, sample for sample', withBoth, async (t) => {
  const { peer, data, songs, samples } = await cueAlbum(t, 44_100);
  const folder = t.testdir();
  const card = soundCard(t, folder, 44_100);
  const command = await startPlaying(t, { folder, data }, card.options);
  t.equal(await command.code, 0, command.output.stderr.slice(-200));
  const heard = await card.recording();
  t.equal(heard.length, samples.length);
  t.ok(heard.equals(samples));
  t.equal(await command.starts(), 1);
  t.same(command.played(), ['Part 1', 'Part 2', 'Part 3']);
  const played = await peer.core.people(({ plays }) => plays.of(anna.profile).map(({ song }) => song));
  // The last track is so short that mpv writes most of it ahead of time.
  for (const { id, title } of songs.slice(0, 2)) t.ok(played.includes(id as SongId), `${title} counts as played`);
});

await t.test('play levels each song once, also if mpv is set to apply ReplayGain tags', withBoth, async (t) => {
  const folders = await home(t);
  const rate = 44_100;
  for (const [i, gainDb] of [-6, 0, 6].entries()) {
    const gain = [`REPLAYGAIN_TRACK_GAIN=${gainDb} dB`, 'REPLAYGAIN_TRACK_PEAK=0.125'];
    const tags = [
      'artist=Ida',
      'album=Set',
      `track=${i + 1}`,
      ...gain,
      ...gain.map((tag) => tag.replace('TRACK', 'ALBUM')),
    ];
    const input = ['-f', 'lavfi', '-i', `sine=f=${300 + i}:d=${i < 2 ? 5 : 1}`, '-af', 'pan=stereo|c0=c0|c1=c0'];
    const metadata = tags.flatMap((tag) => ['-metadata', tag]);
    execFileSync('ffmpeg', ['-v', 'error', ...input, ...metadata, join(folders.music, `${i}.flac`)]);
  }
  const { data } = await startWith(t, folders);
  const folder = t.testdir();
  const card = soundCard(t, folder, rate);
  const options = [...card.options, '--gapless-audio=yes', '--replaygain=track'];
  const command = await startPlaying(t, { folder, data }, options);
  t.equal(await command.code, 0, command.output.stderr.slice(-200));
  const heard = await card.recording();
  const gainAt = (seconds: number): number => {
    const samples = Array.from({ length: 1_000 }, (_, i) => heard.readInt16LE((seconds * rate + i) * SAMPLE_BYTES));
    return Math.round(20 * Math.log10(Math.max(...samples) / 4_096));
  };
  t.equal(heard.length, 11 * rate * SAMPLE_BYTES, 'no sample is lost between the songs');
  t.same([2, 7, 10.5].map(gainAt), [-6, 0, 6]);
});

await t.test('Enter and q skip a song, and Ctrl-C stops the album', withMpv, async (t) => {
  const folders = await home(t);
  await writeSongs(folders, [51, 52, 53, 54]);
  const { peer, data, songs } = await startWith(t, folders);
  const command = await startPlaying(t, { folder: t.testdir(), data }, ['--ao=null']);
  await command.hears('00:00:51');
  await command.press('ENTER');
  await command.hears('00:00:52');
  t.equal(await command.starts(), 1);
  await command.press('q');
  await command.hears('00:00:53');
  command.interrupt();
  t.equal(await command.code, 130);
  t.same(command.played(), ['Part 1', 'Part 2', 'Part 3']);
  const skipped = await peer.core.people(({ plays }) => [...plays.skipsOf(anna.profile).keys()]);
  t.same(
    skipped.toSorted(),
    songs
      .slice(0, 2)
      .map(({ id }) => id)
      .toSorted(),
  );
});

await t.test('the radio plays on in one mpv, past the songs that it chose at first', withMpv, async (t) => {
  const folders = await home(t);
  await writeSongs(folders, Array(12).fill(3));
  const { data } = await startWith(t, folders);
  const command = await startPlaying(t, { folder: t.testdir(), data }, ['--ao=null'], ['radio', '--artist', 'ida']);
  await until(
    'the fifth song plays',
    async () => command.played()?.length ?? 0,
    (count) => count >= 5,
  );
  command.interrupt();
  t.equal(await command.code, 130);
  t.equal(await command.starts(), 1);
});

await t.test('a queued song that cannot be read is reported, and the album plays on', withMpv, async (t) => {
  const folders = await home(t);
  await writeSongs(folders, [3, 3, 3]);
  const { peer, data, songs } = await startWith(t, folders);
  const audio = peer.core.audio.bind(peer.core);
  // The file goes only when mpv asks for it, so that the song is still listed when it is queued.
  peer.core.audio = async (id, request) => {
    if (id === songs[1]?.id) await rm(join(folders.music, '2.wav'), { force: true });
    return audio(id, { ...request, next: undefined });
  };
  const command = await startPlaying(t, { folder: t.testdir(), data }, ['--ao=null']);
  t.equal(await command.code, 1);
  t.same(command.played(), ['Part 1', 'Part 2', 'Part 3']);
  t.same(command.output.stderr.match(/spotify-peer: .*/g), [
    'spotify-peer: Ida - Part 2: no computer that has it is online',
  ]);
  t.equal(await command.starts(), 2);
});

await t.test('a speaker plays two tracks of a cue sheet as the image, sample for sample', withBoth, async (t) => {
  // The rate of the speaker's output, so that the samples are not converted.
  const rate = 48_000;
  const { peer, songs, samples } = await cueAlbum(t, rate);
  const expected = samples.subarray(0, ((THIRD_TRACK_FRAMES * rate) / 75) * SAMPLE_BYTES);
  // mpv starts this file afresh whenever it reopens its output.
  const output = join(t.testdir(), 'pcm');

  // mpv writes a file far faster than real time, so it gets no audio until the second track is queued. From then on the
  // speaker gets no answers, or it would seek back to where the queue's clock is.
  const queued = new AbortController();
  const recorded = new AbortController();
  const after = async ({ signal }: AbortController) => signal.aborted || once(signal, 'abort');
  const audio = peer.core.audio.bind(peer.core);
  peer.core.audio = (id, request) => after(queued).then(() => audio(id, request));
  const host = peer.speakerHost;
  const { playUrls } = host.http;
  const create = playUrls.create.bind(playUrls);
  playUrls.create = (playable) => {
    if (playable.song === songs[1]?.id) queued.abort();
    return create(playable);
  };
  const held = async <T>(call: () => Promise<T>): Promise<T> => {
    if (queued.signal.aborted) await after(recorded);
    return call();
  };
  const { playingOn, update } = host.queues;
  host.queues.playingOn = (device) => held(() => playingOn(device));
  host.queues.update = (queue, change) => held(() => update(queue, change));

  const { remote } = peer.core;
  const device = contentId<DeviceId>('kitchen');
  const end = new AbortController();
  const ended = mpvSpeaker({
    host,
    device,
    program: mpv,
    arguments: pcmOptions(output),
    now: () => 0, // before the queue began, so that the speaker starts at the first sample
    onTrouble: (why) => t.fail(why),
  }).run(end.signal);
  try {
    await until(
      'the speaker is on',
      () => remote.devices(),
      (all) => all.some(({ id }) => id === device),
    );
    const queue = { songs: songs.slice(0, 2).map(({ id }) => id as SongId), playing: true, devices: [device] };
    await remote.change({ who: anna, device }, queue);
    const written = () =>
      stat(output).then(
        ({ size }) => size,
        () => 0,
      );
    await until('both tracks are written', written, (bytes) => bytes >= expected.length);
    t.ok((await readFile(output)).equals(expected));
  } finally {
    for (const controller of [queued, recorded, end]) controller.abort();
    await ended;
  }
});
