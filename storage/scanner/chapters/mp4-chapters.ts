// Reads the chapters of an MP4 file. Apple's programs write them as a text track, and others as Nero's `chpl` box.
import { CONTAINER_PARTS_MAX, TAG_CHARACTERS_MAX } from '../../../lib/limits.ts';
import type { Chapter } from '../../../lib/music/extended-tags.ts';
import { readUnicode } from '../../../lib/text/unicode.ts';
import type { ByteSource, Range } from '../byte-source.ts';
import { bodiesAt } from '../formats/layout-mp4.ts';

/** Enough for the longest `chpl` box, and for the sample tables of all chapters that are read. */
const BOX_BYTES_MAX = 72 * 1024;
const NERO_UNITS_PER_MS = 10_000;

/** @returns no bytes if the box is missing */
function readBox(source: ByteSource, parent: Range, path: string): Buffer {
  const [body] = bodiesAt(source, parent, path.split('/'));
  return body ? source.read(body.start, Math.min(body.end - body.start, BOX_BYTES_MAX)) : Buffer.alloc(0);
}

const numbersIn = (box: Buffer): number[] =>
  Array.from({ length: Math.floor(box.byteLength / 4) }, (_, i) => box.readUInt32BE(4 * i));

/** The track id in `tkhd` and the time scale in `mdhd` follow two dates, whose size depends on the box's version. */
const numberAfterDates = (box: Buffer): number => numbersIn(box)[box[0] === 1 ? 5 : 3] ?? 0;

/** Returns the numbers of one of a track's sample tables, after its version. */
type Tables = (name: string) => number[];

function sampleTimes(table: Tables): number[] {
  const [, ...runs] = table('stts');
  const times = [0];
  for (let at = 0; at < runs.length; at += 2) {
    const [count = 0, duration = 0] = runs.slice(at, at + 2);
    for (let i = 0; i < count && times.length < CONTAINER_PARTS_MAX; i++) times.push((times.at(-1) ?? 0) + duration);
  }
  return times;
}

function sampleOffsets(table: Tables): number[] {
  const [, ...chunks] = table('stco');
  const [, ...halves] = table('co64');
  for (let i = 0; i < halves.length; i += 2) chunks.push((halves[i] ?? 0) * 2 ** 32 + (halves[i + 1] ?? 0));

  const [commonSize, count = 0, ...sizes] = table('stsz');
  // Each run has three numbers: its first chunk, the samples in each chunk, and their format.
  const [, ...runs] = table('stsc');

  const offsets: number[] = [];
  let run = 0;
  for (const [index, start] of chunks.entries()) {
    if (runs[run + 3] === index + 1) run += 3;
    const end = Math.min(offsets.length + (runs[run + 1] ?? 0), count, CONTAINER_PARTS_MAX);
    for (let at = start; offsets.length < end; at += commonSize || (sizes[offsets.length - 1] ?? 0)) offsets.push(at);
  }
  return offsets;
}

function titleAt(source: ByteSource, offset: number): string {
  const [high = 0, low = 0] = source.read(offset, 2);
  return readUnicode(source.read(offset + 2, Math.min(high * 256 + low, 4 * TAG_CHARACTERS_MAX)));
}

function trackChapters(source: ByteSource, movie: Range): Chapter[] {
  const ids = numbersIn(readBox(source, movie, 'trak/tref/chap'));
  if (ids.length === 0) return [];

  // The ids may also name a track with a picture for each chapter.
  const track = bodiesAt(source, movie, ['trak']).find(
    (each) =>
      ids.includes(numberAfterDates(readBox(source, each, 'tkhd'))) &&
      /text|sbtl/.test(readBox(source, each, 'mdia/hdlr').toString('latin1', 8, 12)),
  );
  if (track === undefined) return [];

  const table: Tables = (name) => numbersIn(readBox(source, track, `mdia/minf/stbl/${name}`)).slice(1);
  const unitsPerMs = numberAfterDates(readBox(source, track, 'mdia/mdhd')) / 1_000;
  const times = sampleTimes(table);
  return sampleOffsets(table).map((at, i) => ({ startMs: (times[i] ?? 0) / unitsPerMs, title: titleAt(source, at) }));
}

function neroChapters(box: Buffer): Chapter[] {
  const chapters: Chapter[] = [];
  // Each entry has eight bytes of time, one byte for the title's length, and the title.
  for (let at = box[0] === 0 ? 5 : 9; at + 9 <= box.byteLength;) {
    const end = at + 9 + box.readUInt8(at + 8);
    const startMs = Number(box.readBigUInt64BE(at)) / NERO_UNITS_PER_MS;
    chapters.push({ startMs, title: box.toString('utf8', at + 9, end) });
    at = end;
  }
  return chapters;
}

export function mp4Chapters(source: ByteSource): Chapter[] {
  const [movie] = bodiesAt(source, { start: 0, end: source.size }, ['moov']);
  if (movie === undefined) return [];
  const chapters = trackChapters(source, movie);
  return chapters.length > 1 ? chapters : neroChapters(readBox(source, movie, 'udta/chpl'));
}
