// Cuts FLAC, whose frames can be decoded independently (RFC 9639). A frame doesn't state its length, so the next header
// has to be searched for.
import { crc8 } from '../../../../lib/music/crc8.ts';
import {
  type Cutter,
  NotCut,
  type Point,
  pointBefore,
  SEARCH_BYTES,
  textAt,
  viewOf,
  type Bytes,
  joined,
} from './cutter.ts';

const INFO_BYTES = 34;
/** 4 bytes, a number of up to 7, block size and sample rate of up to 2 each, and the checksum. */
const HEADER_BYTES_MAX = 16;
/** Longest slice: 4 seconds of 8 channels with 24 bits at 176 kHz, which hardly anybody has. */
const SLICE_BYTES_MAX = 2 ** 24;
const BLOCKS_MAX = 1_000;

/** Returns the first sample of the frame whose header is at `at`, or undefined if there is no valid header. */
function sampleAt(bytes: Uint8Array, at: number, blockSize: number): number | undefined {
  const [, strategy = 0, codes = 0, format = 0, first = 0] = bytes.subarray(at, at + 5);
  if ((strategy & 0xfe) !== 0xf8 || codes < 16 || (codes & 15) === 15 || (format & 1) !== 0) return undefined;

  // The frame or sample number has a variable length, and is encoded like a character in UTF-8.
  const ones = Math.clz32(~(first << 24));
  if (ones === 1 || ones > 7) return undefined;
  let number = first & (0xff >>> (ones + 1));
  for (let i = 1; i < ones; i += 1) number = number * 64 + ((bytes[at + 4 + i] ?? 0) & 63);

  const sizeCode = codes >> 4;
  const rateCode = codes & 15;
  const length =
    4 +
    Math.max(1, ones) +
    (sizeCode === 6 ? 1 : sizeCode === 7 ? 2 : 0) +
    (rateCode < 12 ? 0 : rateCode === 12 ? 1 : 2);
  if (crc8(bytes.subarray(at, at + length)) !== bytes[at + length]) return undefined;

  return strategy === 0xf9 ? number : number * blockSize;
}

/** The offset behind the last metadata block, where the frames begin. */
async function metadataEnd(bytes: Bytes): Promise<number> {
  let offset = 4;
  for (let blocks = 0, isLast = false; !isLast; blocks += 1) {
    const block = await bytes.read(offset, offset + 4);
    if (block.length < 4 || blocks > BLOCKS_MAX) throw new NotCut('the header has no end');
    isLast = (block[0] as number) >= 0x80;
    offset += 4 + (viewOf(block).getUint32(0) & 0xff_ffff);
  }
  return offset;
}

/** The header of every slice: the file's stream info without its length, frame sizes and checksum. */
function sliceHeaderOf(head: Uint8Array): Uint8Array {
  const header = new Uint8Array(8 + INFO_BYTES);
  header.set(head.subarray(0, 8 + 4));
  header.set(head.subarray(18, 22), 18);
  header[4] = 0x80;
  header[21] = (header[21] as number) & 0xf0;
  return header;
}

export const cutFlac: Cutter = async (bytes, seconds) => {
  const head = await bytes.read(0, 8 + INFO_BYTES);
  if (textAt(head, 0) !== 'fLaC' || head.length < 8 + INFO_BYTES) throw new NotCut('no FLAC header');

  const info = viewOf(head.subarray(8));
  const blockSize = info.getUint16(0);
  const samplesPerSecond = info.getUint32(10) >>> 12;
  if (samplesPerSecond === 0) throw new NotCut('no sample rate');
  const total = (info.getUint8(13) & 15) * 2 ** 32 + info.getUint32(14) || Math.round(seconds * samplesPerSecond);

  const offset = await metadataEnd(bytes);
  const header = sliceHeaderOf(head);

  /** Finds the next frame from the byte `from` on whose first sample lies between `start` and `end`.
   *  @param keep reads begin at this byte, so that `bytes` doesn't forget what the caller still needs */
  async function frameAfter(
    bytes: Bytes,
    from: number,
    { start, end }: { readonly start: number; readonly end: number },
    keep = from,
  ): Promise<Point | undefined> {
    for (let looked = from; looked < Math.min(bytes.size, from + SLICE_BYTES_MAX);) {
      const window = await bytes.read(keep, looked + SEARCH_BYTES);
      const last = keep + window.length >= bytes.size ? window.length : window.length - HEADER_BYTES_MAX;
      for (let at = window.indexOf(0xff, looked - keep); at >= 0 && at < last; at = window.indexOf(0xff, at + 1)) {
        const sample = sampleAt(window, at, blockSize);
        if (sample !== undefined && sample >= start && sample < end) return { offset: keep + at, sample };
      }
      looked = keep + last;
    }
    return undefined;
  }

  const first = await frameAfter(bytes, offset, { start: 0, end: Infinity });
  if (first === undefined) throw new NotCut('no FLAC frames');
  // A recording that was cut from a longer one does not begin with sample 0.
  const end = first.sample + total;

  return {
    samplesPerSecond,
    async *slices(bytes, from, length) {
      const last = { offset: bytes.size, sample: end };
      const after = (offset: number): Promise<Point | undefined> => frameAfter(bytes, offset, { start: 0, end });
      const wanted = first.sample + Math.floor(from * samplesPerSecond);
      let point: Point | undefined = await pointBefore(wanted, { first, last, near: samplesPerSecond, after });

      while (point !== undefined && point.offset < bytes.size) {
        const { offset, sample }: Point = point;
        const start = sample + Math.round(length() * samplesPerSecond);
        point = await frameAfter(bytes, offset + 1, { start, end: start + 2 ** 17 }, offset);
        const frames = await bytes.read(offset, point?.offset ?? offset + SLICE_BYTES_MAX);
        yield { file: joined([header, frames]), at: sample - first.sample, samples: Infinity, after: 0 };
      }
    },
  };
};
