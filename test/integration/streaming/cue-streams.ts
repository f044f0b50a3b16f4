// Tracks of a cue sheet on whole peers, through the API, music apps and the command line.
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { Client } from '../../../bin/client.ts';
import { play } from '../../../bin/commands/playback/play.ts';
import { mpvSpeaker } from '../../../peer/speakers/mpv/mpv-speaker.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { contentId, type DeviceId, type SongId } from '../../../lib/ids.ts';
import { findProgram } from '../../../lib/programs.ts';
import type { Peer } from '../../../peer/peer.ts';
import { WAV_HEADER_BYTES } from '../../../peer/streaming/cue/format.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { flac, wav } from '../../fixtures/audio.ts';
import { BackgroundControl } from '../../fixtures/background.ts';
import { decoded, withFfmpeg, writeNoise } from '../../fixtures/music/images.ts';
import { MusicApp, type Values } from '../../fixtures/clients/music-app.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const PATH = process.env['PATH'];
const mpv = await findProgram('mpv');
const bytesOf = async (answer: Response | Promise<Response>): Promise<Buffer> =>
  Buffer.from(await (await answer).arrayBuffer());
const get = (peer: Peer, { id }: SongJson, headers = {}): Promise<Response> =>
  fetch(`${peer.httpUrl}/api/songs/${id}/audio`, { headers });

function hideFfmpeg(t: Test): void {
  process.env['PATH'] = '';
  t.teardown(() => void (process.env['PATH'] = PATH));
}

/** One peer with an image and its sheet, and one with nothing. @param starts as a sheet writes them */
async function house(t: Test, name: string, image: Buffer, starts: readonly string[]) {
  const owned = await home(t);
  const empty = await home(t);
  const tracks = starts.map((start, i) => `TRACK 0${i + 1} AUDIO\nTITLE "Part ${i + 1}"\nINDEX 01 ${start}\n`);
  await writeFile(join(owned.music, name), image);
  await writeFile(
    join(owned.music, 'image.cue'),
    `PERFORMER "Ida"\nTITLE "Set"\nFILE "${name}" WAVE\n${tracks.join('')}`,
  );
  const owner = await settledPeer(t, owned);
  // A copy would fetch the whole image, whatever is played.
  const background = new BackgroundControl().hold('copies');
  const listener = await settledPeer(t, empty, { cacheBytes: 100e6, background });
  const areListed = (songs: readonly SongJson[]): boolean =>
    songs.length === starts.length && songs.every(({ machines }) => machines === 1);
  const { value } = await until('the tracks are listed', () => songsOf(listener), areListed);
  const songs = value.toSorted((a, b) => a.track - b.track) as [SongJson, SongJson, ...SongJson[]];
  return { owner, listener, songs, folders: empty, path: join(owned.music, name) };
}

await t.test('a FLAC image plays track by track on any computer, without ffmpeg', async (t) => {
  hideFfmpeg(t);
  const image = flac({ seconds: 8, audible: true });
  const { owner, listener, songs, folders } = await house(t, 'image.flac', image, ['00:00:00', '00:02:31', '00:05:74']);
  const tracks: Buffer[] = [];
  for (const song of songs) {
    const answer = await get(listener, song);
    tracks.push(await bytesOf(answer));
    t.match(song, { codec: 'wav', suffix: 'wav', contentType: answer.headers.get('content-type') });
    t.equal(song.sourceCodec, 'flac');
    t.equal(song.sizeBytes, Number(answer.headers.get('content-length')));
  }
  const joined = Buffer.concat(tracks.map((track) => track.subarray(WAV_HEADER_BYTES)));
  t.ok(joined.equals(wav({ seconds: 8 }).subarray(WAV_HEADER_BYTES)), 'the tracks add up to the image');

  const song = songs[1];
  const track = tracks[1] as Buffer;
  const etag = (await get(listener, song, { range: 'bytes=0-1' })).headers.get('etag');
  const rest = await get(owner, song, { range: 'bytes=100001-', 'if-range': etag });
  t.equal(rest.status, 206);
  t.ok((await bytesOf(rest)).equals(track.subarray(100_001)), 'another computer continues at any byte');

  const app = await MusicApp.of(listener);
  for (const call of ['stream', 'download'])
    t.ok((await bytesOf(app.send(call, { id: `so-${song.id}` }))).equals(track), call);
  const output = join(folders.data, 'saved.wav');
  await play([song.id], { data: folders.data, output });
  t.ok((await readFile(output)).equals(track), 'play --output');
});

await t.test('playing a track and prefetching the next fetches little of a long image', async (t) => {
  const image = flac({ seconds: 240, audible: true });
  const starts = ['00:00:00', '02:00:00', '02:06:00', '02:20:00'];
  const { owner, listener, songs } = await house(t, 'image.flac', image, starts);
  const [, now, next] = songs as [SongJson, SongJson, SongJson];
  const served = async (): Promise<number> =>
    Number(/^spotify_peer_served_bytes_total (\d+)/m.exec(await (await fetch(`${owner.httpUrl}/metrics`)).text())?.[1]);
  await bytesOf(fetch(`${listener.httpUrl}/api/songs/${now.id}/audio?next=${next.id}`));
  await until('the next track is prefetched', served, (bytes) => bytes > now.sizeBytes + next.sizeBytes);
  t.equal((await bytesOf(get(listener, next))).length, next.sizeBytes);
  t.ok((await served()) < image.length / 3, `${await served()} of ${image.length} bytes`);
});

await t.test('a WavPack image plays through ffmpeg, and music apps can have it transcoded', withFfmpeg, async (t) => {
  const folder = t.testdir();
  const options = ['-sample_fmt', 's16p'];
  const image = await writeNoise(join(folder, 'image.wv'), { samples: 300_007, options });
  const { listener, songs, path } = await house(t, 'image.wv', image, ['00:00:00', '00:02:31']);
  const tracks = await Promise.all(songs.map((song) => bytesOf(get(listener, song))));
  t.ok(Buffer.concat(tracks.map((track) => track.subarray(WAV_HEADER_BYTES))).equals(await decoded(path)));

  const app = await MusicApp.of(listener);
  const heard = async ({ id }: SongJson, values: Values): Promise<Buffer> => {
    await writeFile(join(folder, 'heard'), await bytesOf(app.send('stream', { id: `so-${id}`, ...values })));
    return decoded(join(folder, 'heard'));
  };
  for (const song of songs) {
    const heardMs = (await heard(song, { format: 'mp3' })).length / 176.4;
    t.ok(Math.abs(heardMs - song.durationMs) < 100, `an MP3 of ${heardMs} ms for ${song.durationMs} ms`);
  }
  const rest = (tracks[1] as Buffer).subarray(WAV_HEADER_BYTES + 2 * 176_400);
  const late = await heard(songs[1], { timeOffset: 2 });
  t.ok(
    Math.abs(late.length - rest.length) < 8_192 && late.subarray(-9_000).equals(rest.subarray(-9_000)),
    'timeOffset',
  );
});

await t.test('without ffmpeg, every way to play a WavPack track says what is missing', withFfmpeg, async (t) => {
  const image = await writeNoise(join(t.testdir(), 'image.wv'), { samples: 200_000 });
  hideFfmpeg(t);
  const { listener, songs, folders } = await house(t, 'image.wv', image, ['00:00:00', '00:02:00']);
  const [song] = songs;
  const error = { code: 'NEEDS_FFMPEG', message: /install ffmpeg/ };
  t.match(await (await get(listener, song)).json(), { error });
  const client = await Client.local(folders.data);
  await t.rejects(client.api('POST /api/play', { body: { song: song.id } }), error);
  await t.rejects(play([song.id], { data: folders.data, output: join(folders.data, 'saved.wav') }), error);
  const app = await MusicApp.of(listener);
  t.match(await app.ask('stream', { id: `so-${song.id}` }), { error: { code: 0, message: error.message } });

  if (mpv === undefined) return;
  const device = contentId<DeviceId>('kitchen');
  const troubles: string[] = [];
  const {
    house: { time },
    remote,
  } = listener.core;
  const speaker = { host: listener.speakerHost, device, program: mpv, arguments: ['--ao=null'], now: () => time.now() };
  const end = new AbortController();
  const ended = mpvSpeaker({ ...speaker, onTrouble: (why) => troubles.push(why) }).run(end.signal);
  t.teardown(() => end.abort());
  await until(
    'the speaker is on',
    () => remote.devices(),
    (all) => all.some(({ id }) => id === device),
  );
  const queue = { songs: songs.map(({ id }) => id as SongId), playing: true, devices: [device] };
  await remote.change({ who: profileNamed('Anna'), device }, queue);
  await until(
    'the speaker gives up',
    () => remote.queues(),
    ([first]) => first?.place.playing === false,
  );
  for (const { title } of songs) t.match(troubles.join('\n'), new RegExp(`${title}: .*install ffmpeg`));
  end.abort();
  await ended;
});
