// Chapters in ID3v2 tags, OverDrive's markers, Vorbis comments and MP4 files, and how they fit into a register.
import t from 'tap';
import { CHAPTERS_MAX, FORMER_ALBUMS_MAX } from '../../../../lib/limits.ts';
import type { FileDetails } from '../../../../lib/music/file-details.ts';
import { decodeHolding, encodeHolding } from '../../../../lib/music/song.ts';
import { type PeerId, randomId } from '../../../../lib/ids.ts';
import { mergeSong } from '../../../../storage/library/song-view.ts';
import { bufferSource } from '../../../../storage/scanner/byte-source.ts';
import { withChaptersThatFit } from '../../../../storage/scanner/chapters/chapters.ts';
import { mp4Chapters } from '../../../../storage/scanner/chapters/mp4-chapters.ts';
import { mp3 } from '../../../fixtures/audio.ts';
import { id3WithChapters, MARKS, uint32s } from '../../../fixtures/music/chapters.ts';
import { frame, latin1, tag } from '../../../fixtures/music/id3v2-frames.ts';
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

const numbered = (count: number, title: (n: number) => string): string[] =>
  Array.from({ length: count }, (_, i) => title(i + 1));

/** Chapters that start this late take the most room. */
const lateChapters = (titles: readonly string[]) => titles.map((title, i) => ({ startMs: 100_000 * (i + 1), title }));
const plain = await scan('plain.mp3', audio);

function announced(titles: readonly string[], details: Partial<FileDetails> = {}): FileDetails {
  const chapters = lateChapters(titles);
  const file = withChaptersThatFit({ ...plain, details: { ...plain.details, ...details, chapters } });
  return decodeHolding(file, encodeHolding(file)).details;
}
const shortened = (titles: readonly string[]): string[] => announced(titles).chapters.map(({ title }) => title);

t.test('titles that fit stay whole', async (t) => {
  const titles = numbered(365, (n) => `Chapter ${n}`);
  t.strictSame(shortened(titles), titles);
});

t.test('titles that are too long lose what they share', async (t) => {
  const days = numbered(365, (n) => `Book One, Part Two, Day ${n}`).map((title, startMs) => ({ startMs, title }));
  t.strictSame(
    (await read(id3WithChapters(4, days), audio)).map(({ title }) => title),
    numbered(365, (n) => `Day ${n}`),
  );
  t.strictSame(shortened(['Пролог', ...numbered(130, (n) => `Книга первая, часть вторая, глава ${n}`)]), [
    'Пролог',
    ...numbered(130, (n) => `глава ${n}`),
  ]);
  t.strictSame(
    shortened(numbered(365, (n) => `Day ${n} - A Year of Quiet Mornings`)),
    numbered(365, (n) => `Day ${n}`),
  );
  t.strictSame(
    shortened(numbered(365, (n) => `森林里的漫长故事第${n}章`)),
    numbered(365, (n) => `${n}`),
  );
});

t.test('titles that are still too long are cut, and keep what tells them apart', async (t) => {
  const books = ['Deuteronomy of the Hills', 'Lamentations of the Sea', 'Chronicles from Afar', 'Proverbs at Dusk'];
  const cut = shortened(books.flatMap((book) => numbered(90, (n) => `${book} ${n}`)));
  t.equal(new Set(cut).size, 360);
  t.match([cut[11], cut[359]], [/^Deuter\w*…12$/, /^Prover\w*…90$/]);
  t.match(shortened(Array<string>(100).fill('森'.repeat(90)))[99], /^森{15,}…$/);
});

t.test('chapters that do not fit are counted, also beside long tags', async (t) => {
  const titles = numbered(700, (n) => `Chapter ${n}`);
  const { chapters, chaptersLeftOut } = announced(titles);
  t.same([chapters.length, chapters.at(-1)?.title, chaptersLeftOut], [CHAPTERS_MAX, '600', 100]);

  const crowded = announced(titles, { composers: numbered(10, (n) => `${n}`.padEnd(500, 'x')) });
  t.ok(crowded.chapters.length > 200 && crowded.chapters.length < CHAPTERS_MAX);
  t.equal(crowded.chapters.length + (crowded.chaptersLeftOut ?? 0), 700);
});

t.test('the chapters stay when the register grows later', async (t) => {
  const details = announced(numbered(300, (n) => `${n}`.repeat(30)));
  const ids = numbered(FORMER_ALBUMS_MAX, () => randomId());
  const artistPicture = { id: randomId(), place: 'tags' } as const;
  const grown = { ...details, formerAlbums: ids, formerArtists: ids, artistPicture };
  const gone = { ...plain, details: grown, goneAtMs: 2 ** 41, successor: plain.song };
  t.strictSame(decodeHolding(gone, encodeHolding(gone)).details.chapters, details.chapters);
});

t.test('of two readings of one file, the one whose titles differ is shown', async (t) => {
  const newer = { ...plain, details: announced(numbered(700, (n) => `Chapter ${n}`)) };
  const older = { ...plain, details: announced(Array<string>(CHAPTERS_MAX).fill('')) };
  const holdings = [older, newer].map((description) => ({ origin: randomId<PeerId>(), description }));
  const song = mergeSong(plain.song, holdings, { self: randomId<PeerId>(), copies: new Map() });
  t.strictSame(song?.shown.description.details, newer.details);
});

t.test("OverDrive's markers are chapters, however long their list is", async (t) => {
  const marker = (name: string, time: string): string => `<Marker><Name>${name}</Name><Time>${time}</Time></Marker>`;
  const loan = (xml: string) => read(tag(3, [frame(3, 'TXXX', latin1(`OverDrive MediaMarkers\0${xml}`))]), audio);
  const broken = marker('Late', '75:00.000') + marker('Never', 'soon') + '<Marker><Name>No time</Name></Marker>';
  const markers = marker('Ebb &amp; Flow', '0:00.000') + broken.repeat(9) + marker(' Salt & Sand', '0:00.500');

  t.strictSame(await loan(`<Markers>${markers}</Markers>`), [
    { startMs: 0, title: 'Ebb & Flow' },
    { startMs: 500, title: 'Salt & Sand' },
  ]);
  t.equal((await loan(`<Markers>${markers}<Marker><Na`)).length, 2);
  for (const xml of ['', 'no XML', '</Marker><<&#x110000;<!']) t.strictSame(await loan(xml), []);
});

t.test("OverDrive's markers inside a chapter are no chapters", async (t) => {
  async function titlesOf(...names: string[]): Promise<string[]> {
    const markers = names.map((name, i) => `<Marker><Name>${name}</Name><Time>0:00.${i}00</Time></Marker>`);
    const xml = `OverDrive MediaMarkers\0<Markers>${markers.join('')}</Markers>`;
    return (await read(tag(3, [frame(3, 'TXXX', latin1(xml))]), audio)).map(({ title }) => title);
  }

  const inside = [
    ...['      Chapter 1 (05:58)', 'Chapter 1 (1:05:58)', '\xa0\xa0Ch. 1 (05:58)', '   Chapter 1'],
    ...['Chapter 1 (continued)', 'Chapter 1, continued', 'Continued'],
  ];
  for (const name of inside)
    t.strictSame(await titlesOf('Chapter 1', name, name, 'Chapter 2'), ['Chapter 1', 'Chapter 2'], name);

  const real = ['The Year', 'The Year (1947)', 'John (3:16)', 'To Be Continued', '  Indented', 'Letter', 'Letter'];
  t.strictSame(
    await titlesOf(...real),
    real.map((name) => name.trim()),
  );
  t.strictSame(await titlesOf('  Five (00:00)', '  Five (04:10)', 'Six'), ['Five (00:00)', 'Six']);
  t.strictSame(await titlesOf('Tale', 'Tale (04:10)'), ['Tale', 'Tale (04:10)'], 'or it would stop being a whole book');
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
