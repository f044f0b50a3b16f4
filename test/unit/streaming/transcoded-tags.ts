// The tags, cover and bit rate of a transcoded song.
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import t from 'tap';
import { estimatedBytes, limitedBySource, targetOf, transcoded } from '../../../peer/streaming/ffmpeg/formats.ts';
import { COVER_BYTES, type Id3Header, id3Header } from '../../../peer/streaming/ffmpeg/id3-header.ts';
import { smallCover } from '../../../peer/http/subsonic/small-cover.ts';
import { fileWithHeader } from '../../../peer/streaming/transcoding/with-header.ts';

const jpeg = (bytes: number): Buffer => Buffer.alloc(bytes, 'ffd8ffe0', 'hex');

const foundPictures = { needsInternet: async (id: string) => id === 'online' };

t.test('a song never waits for a cover from the internet', async (t) => {
  const thumbnails = { get: async () => Buffer.from('picture') };
  t.equal(await smallCover({ thumbnails, foundPictures }, 'online').read(), null);
});

t.test('only a lossy source lowers the bit rate, and nothing raises it', async (t) => {
  for (const [codec, bitrate, format, limit, expected] of [
    ['opus', 48_000, 'mp3', 320, 64],
    ['mp3', 64_400, 'opus', 192, 64],
    ['aac', 96_000, 'aac', 0, 96],
    ['aac', 256_000, 'mp3', 128, 128],
    ['flac', 40_000, 'mp3', 320, 320],
    ['vorbis', 0, 'mp3', 0, 192],
  ] as const)
    t.equal(limitedBySource(targetOf(format, limit), { codec, bitrate }).kbps, expected, `${codec} to ${format}`);
});

t.test('mono Opus stays within the bit rate that ffmpeg accepts', async (t) => {
  const rateOf = (format: 'mp3' | 'opus', channels: number): string | undefined => {
    const { options } = transcoded({ ...targetOf(format, 320), metadata: { song: { title: 'Heron', channels } } });
    return options[options.indexOf('-b:a') + 1];
  };
  t.same([rateOf('opus', 1), rateOf('opus', 2), rateOf('mp3', 1)], ['256k', '320k', '320k']);
});

t.test('a cover that is too large, fails or hangs moves no byte of the audio', async (t) => {
  const keepAlive = setInterval(() => undefined, 1_000);
  t.teardown(() => clearInterval(keepAlive));
  const headers = await Promise.all(
    [
      async () => jpeg(COVER_BYTES),
      async (_: string, side: number) => jpeg(side * 200),
      async () => jpeg(COVER_BYTES + 1),
      () => Promise.reject(new Error('unplugged')),
      () => new Promise<never>(() => undefined),
    ].map(async (get) =>
      Buffer.from(await (id3Header([], smallCover({ thumbnails: { get }, foundPictures }, 'id')) as Id3Header).read()),
    ),
  );
  t.strictSame(
    headers.map((header) => header.includes('APIC')),
    [true, true, false, false, false],
  );
  t.equal(new Set(headers.map(({ length }) => length)).size, 1);
  const cover = { id: 'id', read: async () => null };
  t.ok(estimatedBytes({ ...targetOf('mp3', 0), metadata: { cover } }, 0) > COVER_BYTES, 'the estimate counts it');
});

t.test('a file can be split at any byte of its tag or audio', async (t) => {
  const header = id3Header([['title', 'Owl']]) as Id3Header;
  const audio = Buffer.from('audio');
  const read = (start: number, end: number): Readable => Readable.from([audio.subarray(start, end)]);
  const file = fileWithHeader(header, { bytes: audio.length, contentType: '', etag: 'a', fileName: '', read });
  const range = (start: number, end: number): Promise<Buffer> =>
    buffer(file.read(start, end, new AbortController().signal));
  const whole = Buffer.concat([await header.read(), audio]);
  for (let at = 0; at <= file.bytes; at++)
    t.strictSame(Buffer.concat([await range(0, at), await range(at, file.bytes)]), whole);
});

t.test('any title becomes one short argument for ffmpeg', async (t) => {
  const song = { title: `-i\0${'x'.repeat(50_000)}`, track: 0, album: '' };
  const { options } = transcoded({ ...targetOf('opus', 0), metadata: { song } });
  t.strictSame(
    options.filter((option) => option.includes('=')),
    [`title=-i ${'x'.repeat(497)}`],
  );
});
