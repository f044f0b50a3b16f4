// Chapters in ID3v2 tags, Vorbis comments and MP4 files.
import t from 'tap';
import { CHAPTERS_MAX } from '../../../../lib/limits.ts';
import { decodeHolding, encodeHolding } from '../../../../lib/music/song.ts';
import { type PeerId, randomId } from '../../../../lib/ids.ts';
import { mergeSong } from '../../../../storage/library/song-view.ts';
import { bufferSource } from '../../../../storage/scanner/byte-source.ts';
import { mp4Chapters } from '../../../../storage/scanner/chapters/mp4-chapters.ts';
import { mp3 } from '../../../fixtures/audio.ts';
import { id3WithChapters, MARKS, uint32s } from '../../../fixtures/music/chapters.ts';
import { flacFile, scannerIn, wavWithId3 } from '../../../fixtures/music/tagged-files.ts';

const scan = scannerIn(t.testdir({}));
const audio = await mp3({ seconds: 1 });
const TWO = [
  { startMs: 0, title: 'Día 1/2' },
  { startMs: 150, title: '' },
];

/** As another computer receives them. */
async function read(...parts: Buffer[]) {
  const file = await scan('song.bin', Buffer.concat(parts));
  return decodeHolding(file, encodeHolding(file)).details.chapters;
}

t.test('ID3 chapters are sorted, without broken, repeated or late ones', async (t) => {
  const written = [...TWO.toReversed(), ...TWO, { startMs: 9_000, title: 'Late' }];
  for (const version of [3, 4] as const) t.strictSame(await read(id3WithChapters(version, written), audio), TWO);
  t.strictSame(await read(wavWithId3(id3WithChapters(3, written))), TWO);
  t.strictSame(await read(id3WithChapters(3, TWO.slice(0, 1)), audio), []);
});

t.test('Vorbis comments have chapters', async (t) => {
  const fields = { CHAPTER000: '00:00:00.000', CHAPTER000NAME: 'Día 1/2', chapter1: '0:00.15', CHAPTER002: 'soon' };
  t.strictSame(await read(flacFile(fields)), TWO);
});

t.test('chapters leave the id and title alone, and win over a description from an older release', async (t) => {
  const file = await scan('a.mp3', Buffer.concat([id3WithChapters(3, TWO), audio]));
  t.same([file.song, file.tags.title], [(await scan('b.mp3', audio)).song, 'Mix']);
  const older = { ...file, details: { ...file.details, chapters: [] } };
  const holdings = [older, file].map((description) => ({ origin: randomId<PeerId>(), description }));
  const song = mergeSong(file.song, holdings, { self: randomId<PeerId>(), copies: new Map() });
  t.strictSame(song?.shown.description.details.chapters, TWO);
});

t.test('a long list loses the ends of its titles before it loses chapters', async (t) => {
  const many = Array.from({ length: 700 }, (_, startMs) => ({ startMs, title: '森'.repeat(90) }));
  const hundred = await read(id3WithChapters(4, many.slice(0, 100)), audio);
  t.same([hundred.length, hundred[99]?.title], [100, `${'森'.repeat(15)}…`]);
  t.equal((await read(id3WithChapters(4, many), audio)).length, CHAPTERS_MAX);
});

const box = (name: string, ...parts: Buffer[]): Buffer =>
  Buffer.concat([uint32s(8 + Buffer.concat(parts).byteLength), Buffer.from(name), ...parts]);

const titles = MARKS.map(({ title }) => Buffer.from([0, title.length, ...Buffer.from(title)]));
const tables = [
  box('stts', uint32s(0, 1, 3, 36_000)),
  box('stsc', uint32s(0, 2, 1, 1, 1, 2, 2, 1)),
  box('stsz', uint32s(0, 0, 3, 12, 13, 12)),
  box('co64', uint32s(0, 2, 0, 8, 0, 20)),
];
function track(id: number, kind: string, ...samples: Buffer[]): Buffer {
  const headers = [box('mdhd', uint32s(0, 0, 0, 600)), box('hdlr', uint32s(0, 0), Buffer.from(kind))];
  return box('trak', box('tkhd', uint32s(0, 0, 0, id)), box('mdia', ...headers, box('minf', box('stbl', ...samples))));
}
const APPLE = Buffer.concat([
  box('mdat', ...titles),
  box('moov', box('trak', box('tref', box('chap', uint32s(2, 3)))), track(2, 'vide'), track(3, 'text', ...tables)),
]);
const entries = MARKS.flatMap(({ startMs, title }) => [
  uint32s(0, startMs * 10_000),
  Buffer.of(title.length),
  Buffer.from(title),
]);
const NERO = box('moov', box('udta', box('chpl', uint32s(2 ** 24, 0), Buffer.of(3), ...entries)));

t.test("MP4 chapters come from Apple's track or Nero's list, and damage to them doesn't stop the scan", async (t) => {
  for (const file of [APPLE, NERO]) {
    t.strictSame(mp4Chapters(bufferSource(file)), MARKS);
    t.doesNotThrow(() => {
      for (const at of file.keys()) {
        mp4Chapters(bufferSource(file.subarray(0, at)));
        for (const byte of [0, 1, 255]) mp4Chapters(bufferSource(Buffer.from(file).fill(byte, at, at + 1)));
      }
    });
  }
});
