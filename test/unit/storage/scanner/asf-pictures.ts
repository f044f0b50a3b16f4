// Pictures of Windows Media files, in both places where programs put them.
import t from 'tap';
import { TagReader } from '../../../../peer/sharing/tag-reader.ts';
import { bufferSource } from '../../../../storage/scanner/byte-source.ts';
import { coversIn, picturesIn } from '../../../../storage/scanner/tags/details.ts';
import { parseTags } from '../../../../storage/scanner/tags/parse-tags.ts';
import { describeFile } from '../../../fixtures/description.ts';

const number = (value: number, bytes: number): Buffer => {
  const field = Buffer.alloc(bytes);
  field.writeUIntLE(value, 0, Math.min(bytes, 6));
  return field;
};
const utf16 = (text: string): Buffer => Buffer.from(`${text}\0`, 'utf16le');
const object = (guid: string, ...parts: readonly Buffer[]): Buffer => {
  const body = Buffer.concat(parts);
  return Buffer.concat([Buffer.from(guid, 'hex'), number(24 + body.byteLength, 8), body]);
};
const value = (kind: number, picture: Buffer): Buffer =>
  Buffer.concat([number(kind, 1), number(picture.byteLength, 4), utf16('image/jpeg'), utf16('of the band'), picture]);

const name = utf16('WM/Picture');
const title = utf16('Title');
const front = Buffer.from('the front');
const back = Buffer.from('the back');
const small = value(4, back);
const large = value(3, front);
const description = object(
  '40a4d0d207e3d21197f000a0c95ea850',
  number(2, 2),
  number(title.byteLength, 2),
  title,
  number(0, 2),
  number(2, 2),
  number(0, 2),
  number(name.byteLength, 2),
  name,
  number(1, 2),
  number(small.byteLength, 2),
  small,
);
const library = object(
  '941c23449894d149a1411d134e457054',
  number(1, 2),
  number(0, 4),
  number(name.byteLength, 2),
  number(1, 2),
  number(large.byteLength, 4),
  name,
  large,
);
const objects = [
  description,
  object('b503bf5f2ea9cf118ee300c00c205365', Buffer.alloc(18), number(library.byteLength, 4), library),
];
const head = object('3026b2758e66cf11a6d900aa0062ce6c', number(2, 4), Buffer.from([1, 2]), ...objects);

async function asfPictures(bytes: Buffer, start = 0) {
  const layout = { container: 'asf', payload: { start: 0, end: bytes.byteLength } } as const;
  const file = { source: bufferSource(bytes), layout, stream: undefined };
  return picturesIn(await parseTags(file, { start, id3v2: undefined, decode: String }));
}

t.test('pictures are found in the description and in the library, with their kind', async (t) => {
  const found = await asfPictures(Buffer.concat([Buffer.alloc(5), head, Buffer.alloc(100)]), 5);
  t.strictSame(
    found.map(({ data, type, format }) => [Buffer.from(data).toString(), type, format]),
    [
      ['the back', 'Cover (back)', 'image/jpeg'],
      ['the front', 'Cover (front)', 'image/jpeg'],
    ],
  );
});

t.test('of a file on another machine no more is read than its header', async (t) => {
  const whole = Buffer.concat([head, Buffer.alloc(10_000)]);
  let read = 0;
  const payloads = {
    async *open() {
      for (; read < whole.byteLength; read += 100) yield whole.subarray(read, read + 100);
    },
  };
  const file = { ...describeFile(), suffix: 'wma', prefixBytes: 0, payloadBytes: whole.byteLength, suffixBytes: 0 };
  const edges = { read: async () => t.fail('it has no edges') as never };
  const { parsed } = await new TagReader({ edges, payloads }).read(file, new AbortController().signal);
  t.equal(Buffer.from(coversIn(parsed)[0] as Uint8Array).toString(), 'the front');
  t.ok(read < head.byteLength, 'the rest of the song is not asked for');
});

t.test('a header that is cut off anywhere, or has any byte wrong, throws nothing', async (t) => {
  for (let at = 0; at < head.byteLength; at++) {
    await asfPictures(head.subarray(0, at));
    const damaged = Buffer.from(head);
    damaged[at] = 0xff;
    await asfPictures(damaged);
  }
  t.pass();
});
