// How long a file plays where its headers do not say it, or say something else.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { integerBetween, seededRandom } from '../../../../lib/random.ts';
import { FrameCounter } from '../../../../storage/scanner/formats/frame-counter.ts';
import { parseFrame } from '../../../../storage/scanner/formats/mpeg-frames.ts';
import { scanFile } from '../../../../storage/scanner/scan-file.ts';
import { flac, id3v1, id3v2, inMidStream, mp3, ogg, oggFlac, opus } from '../../../fixtures/audio.ts';

const folder = t.testdir({});
let files = 0;
async function lengthOf(bytes: Buffer): Promise<number> {
  const path = join(folder, `${(files += 1)}.audio`);
  writeFileSync(path, bytes);
  return (await scanFile(path)).description.durationMs;
}
const apart = (one: number, other: number): number => Math.abs(one - other);

const FIVE_HOURS = 5 * 3600 * 48_000;

t.test('an Ogg file that begins in mid-stream is as long as what it holds', async (t) => {
  for (const [name, file] of Object.entries({
    vorbis: await ogg({ seconds: 10 }),
    opus: opus({ seconds: 10 }),
    flac: oggFlac(),
  })) {
    const usual = await lengthOf(file);
    t.ok(apart(await lengthOf(inMidStream(file, FIVE_HOURS)), usual) < 100, name);
  }
});

t.test('chained streams add up, and each has its own beginning', async (t) => {
  const first = opus({ seconds: 4 });
  const second = opus({ seconds: 6, frequency: 220 });
  const usual = await lengthOf(Buffer.concat([first, second]));
  t.equal(usual, 10_007, 'the second stream has 312 samples to drop, which count');
  t.ok(apart(await lengthOf(Buffer.concat([inMidStream(first, FIVE_HOURS), second])), usual) < 20, 'the first is cut');
  t.ok(apart(await lengthOf(Buffer.concat([first, inMidStream(second, FIVE_HOURS)])), usual) < 20, 'the second is cut');
});

t.test('a single page in mid-stream is no longer than its packets can be', async (t) => {
  t.ok((await lengthOf(inMidStream(opus({ seconds: 0.02 }), FIVE_HOURS))) <= 120);
});

t.test('a FLAC file that was written to a pipe is as long as its frames say', async (t) => {
  // Frame 128 needs a second byte for its number, sample 2^21 a fifth.
  for (const seconds of [0.05, 1, 15, 100]) {
    for (const variable of [false, true]) {
      t.equal(
        await lengthOf(flac({ seconds, variable, piped: true })),
        seconds * 1000,
        `${seconds} s, ${variable ? 'variable' : 'fixed'} frames`,
      );
    }
  }
  const tagged = Buffer.concat([
    id3v2({ title: 'In front' }),
    flac({ seconds: 2.5, piped: true }),
    id3v1({ title: 'Behind' }),
  ]);
  t.equal(await lengthOf(tagged), 2500, 'between tags of other formats');
});

t.test('a FLAC file without its first frames is as long as the others', async (t) => {
  for (const variable of [false, true])
    t.equal(await lengthOf(flac({ seconds: 3, variable, piped: true, framesBefore: 100_000 })), 3000);
});

t.test('what looks like the header of a FLAC frame and has another checksum or rate is none', async (t) => {
  const file = flac({ seconds: 2, piped: true });
  const lengthWith = (header: readonly number[]): Promise<number> => {
    const copy = Buffer.from(file);
    Buffer.from(header).copy(copy, file.byteLength - 1000);
    return lengthOf(copy);
  };
  t.equal(
    await lengthWith([0xff, 0xf8, 0xc9, 0x08, 0x7f, 0xef]),
    Math.round((128 * 4096 * 1000) / 44_100),
    'a true header of frame 127',
  );
  t.equal(await lengthWith([0xff, 0xf8, 0xc9, 0x08, 0x7f, 0xee]), 2000, 'another checksum');
  t.equal(await lengthWith([0xff, 0xf8, 0xca, 0x08, 0x7f, 0x52]), 2000, '48 kHz');
});

t.test('the FLAC reference encoder writes such a file', async (t) => {
  // `flac --no-padding -c -` of 3.3 s of silence.
  const file = Buffer.from(
    [
      'ZkxhQwAAACIQABAAAAAAAAAACsRA8AAAAAAAAAAAAAAAAAAAAAAAAAAAhAAAKCAAAAByZWZlcmVuY2UgbGliRkxBQyAxLjQuMiAyMDIyMTAyMgAAAAD/+MkI',
      'AJUAAAAhvf/4yQgBkgAAAE3F//jJCAKbAAAA+U3/+MkIA5wAAACVNf/4yQgEiQAAABBY//jJCAWOAAAAfCD/+MkIBocAAADIqP/4yQgHgAAAAKTQ//jJCAit',
      'AAAAQnf/+MkICaoAAAAuD//4yQgKowAAAJqH//jJCAukAAAA9v//+MkIDLEAAABzkv/4yQgNtgAAAB/q//jJCA6/AAAAq2L/+MkID7gAAADHGv/4yQgQ5QAA',
      'AOYp//jJCBHiAAAAilH/+MkIEusAAAA+2f/4yQgT7AAAAFKh//jJCBT5AAAA18z/+MkIFf4AAAC7tP/4yQgW9wAAAA88//jJCBfwAAAAY0T/+MkIGN0AAACF',
      '4//4yQgZ2gAAAOmb//jJCBrTAAAAXRP/+MkIG9QAAAAxa//4yQgcwQAAALQG//jJCB3GAAAA2H7/+MkIHs8AAABs9v/4yQgfyAAAAACO//jJCCB1AAAALpD/',
      '+MkIIXIAAABC6P/4yQgiewAAAPZg//h5CCMIeV8AAAC/AQ==',
    ].join(''),
    'base64',
  );
  t.equal(await lengthOf(file), 3300);
});

t.test('an MP3 is as long whatever the pieces in which it is read', async (t) => {
  const bytes = await mp3({ seconds: 5 });
  const countedIn = (sizes: () => number): number => {
    const counter = new FrameCounter(parseFrame(bytes, 0)!);
    for (let at = 0; at < bytes.byteLength;) {
      const size = at === 0 ? 4_096 : sizes();
      counter.feed(bytes.subarray(at, at + size));
      at += size;
    }
    return counter.durationMs;
  };
  const whole = countedIn(() => bytes.byteLength);
  t.ok(apart(whole, 5_000) < 100, `${whole} ms`);
  const random = seededRandom(7);
  for (const most of [3, 9, 500, 5_000])
    t.equal(
      countedIn(() => integerBetween(random, 1, most)),
      whole,
      `up to ${most} bytes`,
    );
});
