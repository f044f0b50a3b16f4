// Uploaded covers: which ones are refused, and how decoding is kept within its memory budget.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import t from 'tap';
import { PictureDecoder } from '../../../peer/library/picture-decoder.ts';
import { jpegSamplesPerPixel } from '../../../lib/pictures/picture-structure.ts';
import { wav } from '../../fixtures/audio.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { temporaryFolder } from '../../fixtures/temporary-folder.ts';
import { home, songsOf, tags } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

type Maker = (input: object) => { toFormat(format: string, options: object): { toBuffer(): Promise<Buffer> } };
const sharp = await import('sharp' as string).then(
  ({ default: maker }: { default: Maker }) => maker,
  () => undefined,
);
const withSharp = { skip: sharp === undefined && 'sharp is not installed' };

const picture = (format: string, side: number, options: object = {}): Promise<Buffer> =>
  (sharp as Maker)({ create: { width: side, height: side, channels: 3, background: 'teal' } })
    .toFormat(format, options)
    .toBuffer();

function bmp(side: number): Buffer {
  const file = Buffer.alloc(54 + 4 * side * side);
  file.write('BM');
  const fields = { 2: file.length, 10: 54, 14: 40, 18: side, 22: side, 26: 1, 28: 32 };
  for (const [at, value] of Object.entries(fields)) file.writeUInt32LE(value, Number(at));
  return file;
}

t.test('intact covers are accepted and broken ones refused, with and without sharp', withSharp, async (t) => {
  const formats = ['jpeg', 'png', 'webp', 'gif', 'avif'];
  const intact = [...(await Promise.all(formats.map((format) => picture(format, 200)))), bmp(20)];
  const withoutSharp = join(temporaryFolder(t), 'without-sharp.mjs');
  await writeFile(withoutSharp, "process.on('message', () => process.send({ kind: 'no-decoder' }));");
  for (const decoder of [new PictureDecoder(), new PictureDecoder(pathToFileURL(withoutSharp))]) {
    t.teardown(() => decoder.close());
    const verify = async (bytes: Uint8Array): Promise<Uint8Array> =>
      (await decoder.shrink(bytes, 1_000, { verify: true })) ?? bytes;
    for (const [i, file] of intact.entries()) {
      const format = formats[i] ?? 'bmp';
      t.equal(await verify(file), file, format);
      await t.rejects(verify(file.subarray(0, file.length * 0.6)), { code: 'BAD_FILE' }, `truncated ${format}`);
      const text = Buffer.concat([file.subarray(0, 12), Buffer.from('service notes '.repeat(20))]);
      await t.rejects(verify(text), { code: 'BAD_FILE' }, `text that starts like ${format}`);
    }
  }
});

t.test('the chroma subsampling of a JPEG is read from its frame header', withSharp, async (t) => {
  t.equal(jpegSamplesPerPixel(await picture('jpeg', 16, { progressive: true })), 1.5);
  t.equal(jpegSamplesPerPixel(await picture('jpeg', 16, { chromaSubsampling: '4:4:4' })), 3);
});

t.test('the API takes large scans, and refuses what is too large or not a picture', withSharp, async (t) => {
  const folders = await home(t);
  await writeFile(join(folders.music, 'a.wav'), wav({ tags: tags('Slack Water') }));
  const peer = await settledPeer(t, folders);
  const { value: songs } = await until(
    'the song is scanned',
    () => songsOf(peer),
    ([song]) => song?.title === 'Slack Water',
  );
  const upload = async (cover: Buffer): Promise<number> => {
    const response = await fetch(`${peer.httpUrl}/api/corrections`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ profile: 'Anna', songs: songs.map(({ id }) => id), cover: cover.toString('base64') }),
    });
    await response.arrayBuffer();
    return response.status;
  };
  t.equal(await upload(Buffer.from('BMW service notes')), 400);
  t.equal(await upload((await picture('png', 500)).subarray(0, 500)), 400);
  t.equal(await upload(await picture('jpeg', 6_000, { progressive: true })), 200);
  t.equal(await upload(await picture('jpeg', 8_300, { optimiseCoding: false })), 413, 'too many pixels');
  t.equal(
    await upload(await picture('png', 6_000, { progressive: true, compressionLevel: 1 })),
    413,
    'too much memory',
  );
});
