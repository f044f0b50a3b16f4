// AAC in M4A: tables tell where each frame lies (ISO/IEC 14496-12). A slice is a row of frames, each with a small
// header (ADTS).
import { type Bytes, type Cutter, NotCut, textAt, trimmed, viewOf, joined } from './cutter.ts';

const FRAME_SAMPLES = 1024;
/** Frames before a slice that are decoded and thrown away. One was enough in tests. */
const LEAD_FRAMES = 2;
const RATES = [96_000, 88_200, 64_000, 48_000, 44_100, 32_000, 24_000, 22_050, 16_000, 12_000, 11_025, 8_000];
/** At lower rates the file may be HE-AAC, whose extra layer doubles the rate in the decoders that support it. */
const PLAIN_RATE_MIN = 32_000;
const TABLES_BYTES_MAX = 32 * 1024 * 1024;
const BOXES_MAX = 1_000;

/** Boxes of a box, by name. The first one of each name counts. */
function boxesIn(bytes: Uint8Array<ArrayBuffer>): Map<string, Uint8Array<ArrayBuffer>> {
  const boxes = new Map<string, Uint8Array<ArrayBuffer>>();
  const view = viewOf(bytes);
  for (let at = 0; at + 8 <= bytes.length;) {
    const size = view.getUint32(at);
    if (size < 8) break;
    const name = textAt(bytes, at + 4);
    if (!boxes.has(name)) boxes.set(name, bytes.subarray(at + 8, at + size));
    at += size;
  }
  return boxes;
}

type Box = Uint8Array<ArrayBuffer>;

function boxAt(from: Box, path: string): Box {
  const box = path.split(' ').reduce<Box | undefined>((bytes, name) => bytes && boxesIn(bytes).get(name), from);
  return box ?? new Uint8Array(0);
}

/** Numbers of a table behind its version, flags and other fields. */
const numbersOf = (box: Box, skip: number): DataView => viewOf(box.subarray(Math.min(skip, box.length)));

interface Coding {
  readonly rateIndex: number;
  readonly channels: number;
}

/** Reads how the frames are coded from the descriptors in `esds`, which are fields of a tag, a length and a value. */
function codingOf(stsd: Box): Coding {
  // The offset skips the fields of `stsd`, the header of its first entry, and that entry's audio fields.
  const esds = boxAt(stsd.subarray(8 + 8 + 28), 'esds');
  // Tag 5 holds the settings, behind a length of up to four bytes.
  let at = esds.indexOf(5, esds.indexOf(4, 4) + 14);
  while (((esds[at + 1] ?? 0) & 0x80) !== 0) at += 1;

  const settings = ((esds[at + 2] ?? 0) << 8) | (esds[at + 3] ?? 0);
  const objectType = settings >> 11;
  const rateIndex = (settings >> 7) & 15;
  const channels = (settings >> 3) & 15;

  const isPlain = objectType === 2 && (RATES[rateIndex] ?? 0) >= PLAIN_RATE_MIN && channels > 0 && channels < 8;
  if (textAt(stsd, 12) !== 'mp4a' || !isPlain) throw new NotCut('not plain AAC');
  return { rateIndex, channels };
}

/** Finds the start and end of each frame. */
function framesOf(table: Box, fileBytes: number): { readonly starts: Float64Array; readonly ends: Float64Array } {
  const sizes = numbersOf(boxAt(table, 'stsz'), 4);
  const runs = numbersOf(boxAt(table, 'stsc'), 8);
  const isLong = boxAt(table, 'stco').length === 0;
  const chunks = numbersOf(boxAt(table, isLong ? 'co64' : 'stco'), 8);
  const chunkCount = chunks.byteLength / (isLong ? 8 : 4);

  const sameSize = sizes.getUint32(0);
  const count = sizes.getUint32(4);
  if (sameSize > 0 ? count * sameSize > fileBytes : count * 4 > sizes.byteLength - 8)
    throw new NotCut('tables longer than the file');

  const starts = new Float64Array(count);
  const ends = new Float64Array(count);
  let frame = 0;
  for (let chunk = 0, run = 0; chunk < chunkCount && frame < count; chunk += 1) {
    if ((run + 1) * 12 < runs.byteLength && runs.getUint32((run + 1) * 12) <= chunk + 1) run += 1;
    let at = isLong ? Number(chunks.getBigUint64(chunk * 8)) : chunks.getUint32(chunk * 4);
    for (let left = runs.getUint32(run * 12 + 4); left > 0 && frame < count; left -= 1, frame += 1) {
      starts[frame] = at;
      at += sameSize || sizes.getUint32(8 + frame * 4);
      ends[frame] = at;
    }
  }

  if (frame === 0) throw new NotCut('no frames');
  return { starts: starts.subarray(0, frame), ends: ends.subarray(0, frame) };
}

/** Returns the encoder's delay (`front`) and the length of the song (`total`), both in samples. */
function songIn(
  moov: Box,
  track: Box,
  { frames, samplesPerSecond }: { readonly frames: number; readonly samplesPerSecond: number },
): { readonly front: number; readonly total: number } {
  // iTunes writes a comment of hexadecimal numbers: nothing, delay, padding, length.
  const comments = textOf(boxAt(moov, 'udta').subarray(0, 2 ** 20));
  const [, delay, samplesLong] = / 0{8} ([\dA-F]{8}) [\dA-F]{8} ([\dA-F]{16}) /.exec(comments) ?? [];
  if (delay && samplesLong) return { front: parseInt(delay, 16), total: parseInt(samplesLong, 16) };

  const durations = numbersOf(boxAt(track, 'mdia minf stbl stts'), 8);
  let samples = 0;
  for (let at = 0; at + 8 <= durations.byteLength; at += 8)
    samples += durations.getUint32(at) * durations.getUint32(at + 4);
  const total = Math.min(samples || Infinity, frames * FRAME_SAMPLES);

  // The first edit says how long the song is, and where it begins.
  const edits = boxAt(track, 'edts elst');
  const edit = numbersOf(edits, 8);
  const isLong = edits[0] === 1;
  if (edit.byteLength < (isLong ? 20 : 12)) return { front: 0, total };

  const [length, begin] = isLong
    ? [Number(edit.getBigUint64(0)), Number(edit.getBigInt64(8))]
    : [edit.getUint32(0), edit.getInt32(4)];
  const front = Math.max(0, begin);
  // The edit's length is in the file's time scale, and is only exact if that equals the sample rate.
  const isExact = numbersOf(boxAt(moov, 'mvhd'), 12).getUint32(0) === samplesPerSecond && length > 0;
  return { front, total: Math.min(total - front, isExact ? length : Infinity) };
}

const textOf = (bytes: Uint8Array): string => new TextDecoder('latin1').decode(bytes);

/** Finds and reads the `moov` box, which holds the tables. It may come before or after the audio. */
async function readMoov(bytes: Bytes): Promise<Box> {
  let moov: Box | undefined;
  let offset = 0;
  for (let boxes = 0; moov === undefined; boxes += 1) {
    const head = await bytes.read(offset, offset + 16);
    if (head.length < 16 || boxes > BOXES_MAX) throw new NotCut('no tables');
    const short = viewOf(head).getUint32(0);
    const size = short === 1 ? Number(viewOf(head).getBigUint64(8)) : short;
    if (size < 8) throw new NotCut('no tables');
    if (textAt(head, 4) === 'moov' && size <= TABLES_BYTES_MAX)
      moov = (await bytes.read(offset, offset + size)).slice(8);
    offset += size;
  }
  return moov;
}

/** Header for a frame of so many bytes (ISO/IEC 13818-7, 6.2). */
function adtsHeader({ rateIndex, channels }: Coding, frameBytes: number): Uint8Array {
  const size = frameBytes + 7;
  return Uint8Array.of(
    0xff,
    0xf1,
    0x40 | (rateIndex << 2) | (channels >> 2),
    ((channels & 3) << 6) | (size >> 11),
    (size >> 3) & 0xff,
    ((size & 7) << 5) | 0x1f,
    0xfc,
  );
}

export const cutM4a: Cutter = async (bytes) => {
  const moov = await readMoov(bytes);
  const track = boxAt(moov, 'trak');
  const table = boxAt(track, 'mdia minf stbl');
  const coding = codingOf(boxAt(table, 'stsd'));
  const { starts, ends } = framesOf(table, bytes.size);
  const samplesPerSecond = RATES[coding.rateIndex] as number;
  const { front, total } = songIn(moov, track, { frames: starts.length, samplesPerSecond });

  return {
    samplesPerSecond,
    async *slices(bytes, from, length) {
      const wanted = Math.floor((from * samplesPerSecond + front) / FRAME_SAMPLES);
      let frame = Math.max(0, wanted - LEAD_FRAMES);
      let lead: Uint8Array[] = [];
      let start: number = wanted;

      while (frame < starts.length) {
        const isLead = frame < wanted;
        const end = isLead
          ? wanted
          : Math.min(starts.length, frame + Math.ceil((length() * samplesPerSecond) / FRAME_SAMPLES));

        const frames: Uint8Array[] = [];
        for (; frame < end; frame += 1) {
          const at = starts[frame] as number;
          const until = ends[frame] as number;
          const body = await bytes.read(at, until);
          // The file is cut off, or the frame is too long for the 13-bit length in an ADTS header.
          if (body.length < until - at || body.length > 8_184) return;
          frames.push(joined([adtsHeader(coding, body.length), body]));
        }

        if (!isLead) {
          yield trimmed(
            {
              file: joined([...lead, ...frames]),
              start: start * FRAME_SAMPLES - front,
              end: end * FRAME_SAMPLES - front,
            },
            total,
          );
          start = end;
        }
        lead = [...lead, ...frames].slice(-LEAD_FRAMES);
      }
    },
  };
};
