// The URLs at which a network speaker gets its songs and covers, on a private network.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { PLAY_URL_LIFE_MS } from '../../../lib/limits.ts';
import { pictureTypeOf } from '../../../lib/pictures/picture-type.ts';
import { WAV_HEADER_BYTES } from '../../../peer/streaming/cue/format.ts';
import { flac, mp3 } from '../../fixtures/audio.ts';
import { privateHouse } from '../../fixtures/private-house.ts';
import { cueSheet } from '../../fixtures/music/cue.ts';
import { type Answer, failed, serve } from '../../fixtures/houses/http-server.ts';
import { decoded, withFfmpeg, writeNoise } from '../../fixtures/music/images.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';

const sharp = await import('sharp' as string).then(
  (module) => module.default,
  () => undefined,
);
const TYPES = ['audio/mp3', 'audio/x-flac', 'audio/x-wav'];

/** A private network with these files, whose songs are then addressed by title. */
async function library(t: Test, write: (folder: string) => Promise<unknown>) {
  const folders = await home(t);
  await write(folders.music);
  const peer = await privateHouse(t, {}, folders);
  const songs = await songsOf(peer);
  const server = await serve(t, peer.core);
  const create = (title: string, body = {}): Promise<Answer> => {
    const song = songs.find((one) => one.title === title)?.id;
    return server.own('/api/renderer-media', {
      method: 'POST',
      body: { song, host: '127.0.0.1', contentTypes: TYPES, ...body },
    });
  };
  const play = async (title: string, body = {}): Promise<Answer> => server.ask((await create(title, body)).json.path);
  return { ...server, create, play, folder: folders.music };
}

const samplesOf = ({ body }: Answer): Buffer => body.subarray(WAV_HEADER_BYTES);

await t.test('without ffmpeg', async (t) => {
  const { PATH } = process.env;
  process.env['PATH'] = '';
  t.teardown(() => void (process.env['PATH'] = PATH));
  const picture = { create: { width: 900, height: 900, channels: 4, background: 'teal' } };
  const cover: Buffer | undefined = await sharp?.(picture).png().toBuffer();
  const file = flac({ seconds: 2, audible: true, tags: { title: 'Flac', album: 'Covered', cover } });
  const { ask, create, play, advance } = await library(t, async (folder) => {
    await writeFile(join(folder, 'a.flac'), file);
    await writeFile(join(folder, 'b.mp3'), await mp3({ tags: { title: 'Mp3', album: 'Plain' } }));
    await writeFile(join(folder, 'image.flac'), flac({ seconds: 3, frequency: 330, audible: true }));
    await writeFile(join(folder, 'image.cue'), cueSheet('image.flac', ['First', 'Second']));
  });

  await t.test("a file is served without a login, in the renderer's spelling and with DLNA headers", async (t) => {
    const { json } = await create('Flac');
    t.match(json, { path: /^\/play\/[0-9a-f]{48}\.flac$/, contentType: 'audio/x-flac', startMs: 0 });
    const head = await ask(json.path, { method: 'HEAD' });
    t.match(head.headers, {
      'content-type': 'audio/x-flac',
      'content-length': String(file.byteLength),
      'transfermode.dlna.org': 'Streaming',
      'contentfeatures.dlna.org': /^DLNA.ORG_OP=01;DLNA.ORG_CI=0;DLNA.ORG_FLAGS=0170{29}$/,
    });
    t.ok((await ask(json.path, { headers: { host: '192.168.1.20:7700' } })).body.equals(file));
    const part = await ask(json.path.replace('.flac', ''), { headers: { range: 'bytes=100-199' } });
    t.same([part.status, part.body], [206, file.subarray(100, 200)]);
  });

  await t.test("a Cast device's web player may load its own song and cover, and nothing else", async (t) => {
    const policyOf = async (path: string): Promise<unknown[]> => {
      const { headers } = await ask(path, { headers: { origin: 'https://player.example' } });
      return [headers['access-control-allow-origin'], headers['cross-origin-resource-policy']];
    };
    const { json } = await create('Flac');
    t.strictSame(await policyOf(json.path), ['*', 'cross-origin']);
    if (cover) t.strictSame(await policyOf(json.coverPath), ['*', 'cross-origin']);
    t.strictSame(await policyOf((await create('Flac', { host: '127.0.0.2' })).json.path), [undefined, 'same-origin']);
  });

  await t.test('a FLAC file and a cue track begin at the exact sample, with working ranges', async (t) => {
    for (const title of ['Flac', 'First', 'Second']) {
      const whole = await play(title, { contentTypes: ['audio/wav'] });
      const { json } = await create(title, { fromMs: 500 });
      t.match(json, { path: /\.wav$/, contentType: 'audio/x-wav', startMs: 500 });
      const rest = await ask(json.path);
      const bytesPerSecond = whole.body.readUInt32LE(28);
      t.ok(samplesOf(rest).equals(samplesOf(whole).subarray(bytesPerSecond / 2)), title);
      t.equal(rest.body.readUInt32LE(40), samplesOf(rest).byteLength);
      t.not(rest.headers.etag, whole.headers.etag);
      t.ok((await ask(json.path, { headers: { range: 'bytes=9001-' } })).body.equals(rest.body.subarray(9_001)));
    }
  });

  await t.test('an MP3 begins at 0, and a format that needs ffmpeg is an error', async (t) => {
    t.has((await create('Mp3', { fromMs: 500 })).json, { contentType: 'audio/mp3', startMs: 0, coverPath: null });
    t.same(failed(await create('Flac', { contentTypes: ['audio/mpeg'] })), [503, 'NEEDS_FFMPEG']);
  });

  await t.test('the cover is a small JPEG', { skip: !sharp && 'sharp is not installed' }, async (t) => {
    const { body, headers } = await ask((await create('Flac')).json.coverPath);
    t.same([headers['content-type'], pictureTypeOf(body)], ['image/jpeg', 'image/jpeg']);
    t.has(await sharp(body).metadata(), { width: 480, isProgressive: false });
    const other = (await create('Flac', { host: '127.0.0.2' })).json;
    t.equal((await ask(other.coverPath)).status, 404, 'for the renderer only');
  });

  await t.test('bad input is refused', async (t) => {
    t.same(failed(await create('Flac', { host: 'speaker.local' })), [400, 'BAD_USAGE']);
    t.same(failed(await create('Flac', { fromMs: -1 })), [400, 'BAD_USAGE']);
    t.same(failed(await create('Flac', { song: '0'.repeat(32) })), [404, 'NOT_FOUND']);
  });

  await t.test('another client, a wrong suffix and an expired URL get 404', async (t) => {
    t.equal((await play('Flac', { host: '127.0.0.2' })).status, 404);
    t.equal((await play('Flac', { host: '::ffff:127.0.0.1' })).status, 200);
    const { path } = (await create('Flac')).json;
    t.equal((await ask(path.replace('.flac', '.mp3'))).status, 404);
    advance(PLAY_URL_LIFE_MS + 1);
    t.equal((await ask(path)).status, 404);
    t.equal((await ask(path.replace('.flac', '/cover.jpg'))).status, 404);
  });
});

await t.test('with ffmpeg', withFfmpeg, async (t) => {
  const { ask, create, play, folder } = await library(t, async (folder) => {
    await writeNoise(join(folder, 'alac.m4a'), {
      samples: 88_200,
      options: ['-c:a', 'alac', '-sample_fmt', 's16p', '-metadata', 'title=Alac'],
    });
    await writeNoise(join(folder, 'high.flac'), {
      samples: 96_000,
      rate: 96_000,
      options: ['-metadata', 'title=High'],
    });
  });

  await t.test('ALAC becomes a WAV that begins at the exact sample', async (t) => {
    const rest = await play('Alac', { contentTypes: ['audio/mp4', 'audio/wav'], fromMs: 1_000 });
    t.ok(samplesOf(rest).equals((await decoded(join(folder, 'alac.m4a'))).subarray(44_100 * 4)));
  });

  await t.test('high-resolution audio becomes 16 bits at 48 kHz', async (t) => {
    const { body } = await play('High');
    t.same(
      [body.readUInt32LE(24), body.readUInt16LE(34), body.byteLength],
      [48_000, 16, WAV_HEADER_BYTES + 48_000 * 4],
    );
    t.ok(body.subarray(-1_000).some((byte) => byte !== 0));
  });

  await t.test('a renderer without WAV gets an MP3 from that time on', async (t) => {
    const { json } = await create('Alac', { contentTypes: ['audio/mp3'], fromMs: 1_000 });
    t.match(json, { path: /\.mp3$/, startMs: 1_000 });
    const { body, headers } = await ask(json.path);
    t.match(headers, { 'content-type': 'audio/mp3', 'contentfeatures.dlna.org': /PN=MP3;DLNA.ORG_OP=00/ });
    t.equal(headers['transfer-encoding'], undefined, 'which some devices cannot read in chunks');
    t.equal(Math.round(body.byteLength / (320_000 / 8)), 1, 'one second is left');
  });
});
