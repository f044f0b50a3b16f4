// Uploaded covers: which ones are refused, and how decoding is kept within its memory budget.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import t from 'tap';
import { PictureDecoder, pictureDecoder } from '../../../peer/library/picture-decoder.ts';
import { jpegSamplesPerPixel } from '../../../peer/library/picture-structure.ts';
import { wav } from '../../fixtures/audio.ts';
import { replace } from '../../fixtures/replace.ts';
import { home, SOON_MS, songsOf, startPeerOf, tags } from '../../fixtures/whole-peer.ts';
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
  for (const decoder of [pictureDecoder, new PictureDecoder(async () => undefined)]) {
    const verify = (bytes: Uint8Array): Promise<Uint8Array> => decoder.shrink(bytes, 1_000, { verify: true });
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

t.test('small pictures are decoded two at a time, and large ones alone', async (t) => {
  const whole = Buffer.from('\x89PNG\r\n\x1a\n', 'latin1');
  const mostAtOnce = async (side: number): Promise<number> => {
    let [running, most] = [0, 0];
    const fake = {
      metadata: async () => ({
        format: 'png',
        width: side,
        height: side,
        channels: 3,
        depth: 'uchar',
        isProgressive: true,
      }),
      rotate: () => fake,
      resize: () => fake,
      toFormat: () => fake,
      toBuffer: async () => {
        most = Math.max(most, (running += 1));
        await setImmediate();
        running -= 1;
        return whole;
      },
    };
    const decoder = new PictureDecoder(async () => (() => fake) as never, 8);
    await Promise.all([1, 2, 3, 4].map(() => decoder.shrink(whole, 500)));
    return most;
  };
  t.same([await mostAtOnce(1_000), await mostAtOnce(3_000)], [2, 1]);
});

t.test('the API takes large scans, and refuses what is too large or not a picture', withSharp, async (t) => {
  const folders = await home(t);
  await writeFile(join(folders.music, 'a.wav'), wav({ tags: tags('Slack Water') }));
  const peer = await startPeerOf(t, folders);
  const { value: songs } = await until(
    'the song is scanned',
    SOON_MS,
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

  let shared = 0;
  replace(t, pictureDecoder, 'shrink', async (whole: Uint8Array) => ((shared += 1), whole));
  await upload(await picture('png', 10));
  t.equal(shared, 1, 'uploads go through the queue that thumbnails use');
});
