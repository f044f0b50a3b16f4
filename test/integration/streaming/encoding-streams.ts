// One song as a FLAC on one computer and as an MP3 on another, while the FLAC's computer comes and goes.
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { Client } from '../../../bin/client.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import type { SongId } from '../../../lib/ids.ts';
import { flac, mp3 } from '../../fixtures/audio.ts';
import { decoded, withFfmpeg } from '../../fixtures/music/images.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home, songsOf, tags } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const bytesOf = async (answer: Response | Promise<Response>): Promise<Buffer> =>
  Buffer.from(await (await answer).arrayBuffer());

async function typeOf(asked: Promise<Response>): Promise<string | null> {
  const answer = await asked;
  await answer.arrayBuffer();
  return answer.headers.get('content-type');
}

async function house(t: Test) {
  const lossless = await home(t);
  const lossy = await home(t);
  const song = { seconds: 6, tags: { ...tags('Rain'), track: 1 } };
  const flacPath = join(lossless.music, 'rain.flac');
  await writeFile(flacPath, flac({ ...song, audible: true }));
  // Another pitch tells which file a transcoded song was made from.
  await writeFile(join(lossy.music, 'rain.mp3'), await mp3({ ...song, frequency: 2_000 }));
  let owner = await settledPeer(t, lossless);
  const listener = await settledPeer(t, lossy, { cacheBytes: 0 });
  const isMerged = ([first, second]: readonly SongJson[]): boolean => !second && first?.versions?.length === 1;
  const { value } = await until('the song is listed once', () => songsOf(listener), isMerged);
  const { id } = value[0] as SongJson;
  const { streaming } = await listener.core.session();
  const best = async () => (await streaming.encoding(id as SongId, {}))?.shown.description.codec;
  const becomes = (codec: string) => until(`${codec} is the best`, best, (now) => now === codec);
  await becomes('flac');
  return {
    id,
    listener,
    flacPath,
    client: await Client.local(lossy.data),
    get: (headers: Record<string, string> = {}, query = '') =>
      fetch(`${listener.httpUrl}/api/songs/${id}/audio${query}`, { headers }),
    goOffline: () => owner.stop().then(() => becomes('mp3')),
    comeBack: async () => {
      owner = await settledPeer(t, lossless);
      await becomes('flac');
    },
  };
}

await t.test('a stream gets the best encoding that is online, and keeps it', async (t) => {
  const { id, listener, client, flacPath, get, goOffline, comeBack } = await house(t);
  const app = await MusicApp.of(listener);
  const early = { 'user-agent': 'early' };
  const late = { 'user-agent': 'late' };
  const range = 'bytes=9000-';
  const first = await get(early);
  t.ok((await bytesOf(first)).equals(await readFile(flacPath)));

  await goOffline();
  const second = await get(late);
  const lossy = await bytesOf(second);
  t.equal(second.headers.get('content-type'), 'audio/mpeg');
  t.equal(await typeOf(app.send('stream', { id: `so-${id}` })), 'audio/mpeg');
  const url = listener.httpUrl + (await client.api('POST /api/play', { body: { song: id } })).url;
  t.equal(await typeOf(fetch(url)), 'audio/mpeg');
  const refusals = await Promise.all([
    get({ ...early, range }),
    get({ ...late, range, 'if-range': first.headers.get('etag') as string }),
    get({ 'user-agent': 'unknown', range }),
    get({ range }, '?original=true'),
  ]);
  const codes = await Promise.all(refusals.map(async (answer) => ((await answer.json()) as any).error.code));
  t.same(codes, ['FILE_CHANGED', 'FILE_CHANGED', 'FILE_CHANGED', 'SONG_UNAVAILABLE']);
  const download = await app.send('download', { id: `so-${id}` });
  await download.arrayBuffer();
  t.equal(
    download.headers.get('content-type'),
    'audio/mpeg',
    'an app knows only the listed id, so it downloads the MP3',
  );

  await comeBack();
  const etag = second.headers.get('etag') as string;
  const continued = [
    get({ ...late, range }),
    get({ 'user-agent': 'tagged', range, 'if-range': etag }),
    get({ 'user-agent': 'named', range }, `?file=${etag.replaceAll('"', '')}`),
    fetch(url, { headers: { range } }),
  ];
  for (const answer of continued) t.ok((await bytesOf(answer)).equals(lossy.subarray(9_000)));
  t.equal(await typeOf(fetch(url)), 'audio/mpeg', 'a player that seeks to the start is still in its stream');
  t.equal(await typeOf(get(late)), 'audio/flac');
});

await t.test('a stream moves on if the best file cannot be read', async (t) => {
  const { flacPath, get } = await house(t);
  await writeFile(flacPath, '');
  t.equal(await typeOf(get()), 'audio/mpeg');
});

await t.test('a song is transcoded from the best encoding that is online', withFfmpeg, async (t) => {
  const { id, listener, goOffline, comeBack } = await house(t);
  const app = await MusicApp.of(listener);
  const path = join(t.testdir(), 'heard');
  const isHigh = async (values: object): Promise<boolean> => {
    await writeFile(path, await bytesOf(app.send('stream', { id: `so-${id}`, ...values })));
    const pcm = await decoded(path);
    let crossings = 0;
    for (let at = 4; at + 2 <= pcm.length; at += 4)
      if (pcm.readInt16LE(at - 4) < 0 !== pcm.readInt16LE(at) < 0) crossings += 1;
    return crossings / (pcm.length / 4) > 0.06;
  };
  await goOffline();
  t.equal(await isHigh({ format: 'aac' }), true);
  t.equal(await isHigh({ timeOffset: 2 }), true);
  await comeBack();
  t.equal(await isHigh({ format: 'aac' }), false);
});
