// Covers in the size that a page asks for, with `sharp` and without it.
import t from 'tap';
import { PictureDecoder } from '../../../peer/library/picture-decoder.ts';
import { pictureTypeOf } from '../../../peer/library/picture-type.ts';
import { Thumbnails } from '../../../peer/library/thumbnails.ts';

type Raw = { readonly width: number; readonly height: number; readonly channels: 3 | 4 };
type Maker = (
  input: Uint8Array,
  options?: { readonly raw: Raw },
) => {
  toFormat(format: string): { toBuffer(): Promise<Buffer> };
  metadata(): Promise<{ width: number; height: number }>;
};
const sharp = await import('sharp' as string).then(
  ({ default: maker }: { default: Maker }) => maker,
  () => undefined,
);

/** Noise does not get smaller by packing alone. */
const picture = (format: string, raw: Raw): Promise<Buffer> => {
  const pixels = Uint8Array.from({ length: raw.width * raw.height * raw.channels }, (_, i) => (i * 7919) % 251);
  return (sharp as Maker)(pixels, { raw }).toFormat(format).toBuffer();
};

t.test(
  'a small picture has the size that was asked for, keeps its transparent parts, and is made once',
  { skip: sharp === undefined && 'sharp is not installed' },
  async (t) => {
    const small = new Thumbnails();
    for (const [format, channels, type] of [
      ['jpeg', 3, 'image/jpeg'],
      ['png', 3, 'image/jpeg'],
      ['png', 4, 'image/png'],
      ['webp', 3, 'image/webp'],
    ] as const) {
      const whole = await picture(format, { width: 600, height: 300, channels });
      let reads = 0;
      const get = (): Promise<Uint8Array | null> =>
        small.get(`${format} ${channels}`, 100, async () => ((reads += 1), whole));
      const [made, again] = await Promise.all([get(), get()]);
      t.match(await (sharp as Maker)(made as Uint8Array).metadata(), { width: 100, height: 50 });
      t.equal(pictureTypeOf(made as Uint8Array), type);
      t.equal(await get(), again);
      t.equal(reads, 1);
    }
  },
);

t.test(
  'a picture is never enlarged, and one that cannot be read is sent as it is',
  { skip: sharp === undefined && 'sharp is not installed' },
  async (t) => {
    const small = new Thumbnails();
    const tiny = await picture('jpeg', { width: 50, height: 40, channels: 3 });
    t.equal(await small.get('tiny', 100, async () => tiny), tiny);
    const broken = Buffer.from([0xff, 0xd8, 0xff, 0, 0]);
    t.equal(await small.get('broken', 100, async () => broken), broken);
  },
);

t.test('one core is left to the music, where there are two', async (t) => {
  const whole = Buffer.from([0xff, 0xd8, 0xff, 0xe0]);
  const mostAtOnce = async (cores: number): Promise<number> => {
    let [running, most] = [0, 0];
    const maker = () => ({
      metadata: async () => {
        running += 1;
        most = Math.max(most, running);
        await new Promise(setImmediate);
        running -= 1;
        return { width: 1, height: 1 };
      },
    });
    const load = async () => maker as never;
    const small = new Thumbnails(new PictureDecoder(load, cores));
    await Promise.all(['a', 'b', 'c', 'd'].map((id) => small.get(id, 100, async () => whole)));
    return most;
  };
  t.strictSame(await Promise.all([1, 2, 3, 8].map(mostAtOnce)), [1, 1, 2, 2]);
});

t.test('without sharp the whole picture is sent, and what is missing is asked for again', async (t) => {
  const small = new Thumbnails(new PictureDecoder(async () => undefined));
  const whole = Buffer.from('a picture');
  t.equal(await small.get('a', 100, async () => null), null);
  t.equal(await small.get('a', 100, async () => whole), whole);
});

t.test('the type of a picture is that of its bytes', async (t) => {
  const types = {
    '\xff\xd8\xff\xe0': 'image/jpeg',
    '\x89PNG\r\n\x1a\n': 'image/png',
    'RIFF\n\n\n\nWEBP': 'image/webp',
    GIF89a: 'image/gif',
    '<svg>': undefined,
    'BMW service notes, 2024': undefined,
    '': undefined,
  };
  for (const [start, type] of Object.entries(types))
    t.equal(pictureTypeOf(Buffer.from(start, 'latin1')), type, type ?? 'none');
});
