// Splitting an HLS stream at the points that need a new decoder.
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import t from 'tap';
import type { InternetResponse } from '../../../peer/internet/internet.ts';
import { hlsParts } from '../../../peer/features/stations/hls.ts';

const BREAK = '#EXT-X-DISCONTINUITY';
const END = '#EXT-X-ENDLIST';
const from = (sequence: number) => `#EXT-X-MEDIA-SEQUENCE:${sequence}`;
const key = (method: string) => `#EXT-X-KEY:METHOD=${method},URI="key"`;

/** Each file contains its own name. @param versions the lines of the playlist at each reload */
async function partsOf(...versions: string[][]): Promise<string> {
  const playlist = () => ['#EXT-X-TARGETDURATION:1', ...versions.shift()!].join('\r\n');
  const get = async ({ pathname }: URL) =>
    ({
      body: Readable.from([pathname.slice(1)]),
      bytes: async () => Buffer.from(playlist()),
    }) as unknown as InternetResponse;
  const parts: string[] = [];
  const url = new URL('http://radio.example/live.m3u8');
  for await (const part of hlsParts({ url, text: playlist() }, get, new AbortController().signal))
    parts.push(await text(part));
  return parts.join(' ');
}

t.test('a part ends wherever the format may change, and nowhere else', async (t) => {
  const map = (address: string) => `#EXT-X-MAP:URI="${address}"`;
  const cases: Record<string, string[][]> = {
    'ab c de': [[BREAK, 'a', 'b', BREAK, 'c', BREAK, 'd', 'e', END]],
    'Xa Xb Yc': [[map('X'), 'a', BREAK, 'b', map('Y'), 'c', END]],
    // The advert is announced in two reloads, and its tag then goes without being counted.
    'a bcd': [
      ['a', BREAK, 'b'],
      [from(1), BREAK, 'b', 'c'],
      [from(2), 'c', 'd', END],
    ],
    // The tag has gone before it was seen.
    'a b': [['a'], [from(1), `${BREAK}-SEQUENCE:1`, 'b', END]],
    'bcd x': [
      ['a', 'b', 'c', 'd'],
      [from(9), 'x', END],
    ],
    Xab: [
      [map('X?token=1'), 'a'],
      [map('X?token=2'), 'a', 'b', END],
    ],
  };
  t.strictSame(await Promise.all(Object.values(cases).map((versions) => partsOf(...versions))), Object.keys(cases));
});

t.test('encrypted segments are refused, also after a clear advert', async (t) => {
  for (const lines of [
    [key('AES-128'), 'a'],
    ['a', BREAK, key('SAMPLE-AES'), 'b'],
  ])
    await t.rejects(partsOf([...lines, END]), { code: 'UNSUPPORTED', message: /radio.example sends encrypted HLS/ });
  t.equal(await partsOf([key('AES-128'), 'a', '#EXT-X-KEY:METHOD=NONE', 'b', 'c', 'd'], [END]), 'bcd');
});
