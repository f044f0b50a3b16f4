// Finds the length of a FLAC file whose header lacks it: an encoder that writes to a pipe cannot go back to fill it in.
// Every frame's header (RFC 9639, section 9.1) has the frame's position, so the last one gives the length.
import { FLAC_TAIL_BYTES_MAX, SCAN_BLOCK_BYTES } from '../../../lib/limits.ts';
import { crc8 } from '../../../lib/music/crc8.ts';
import type { ByteSource, Range } from '../byte-source.ts';
import { leadingTags } from './layout-tags.ts';

/** 4 bytes, a number of up to 7, block size and sample rate of up to 2 each, and the checksum. */
export const FLAC_HEADER_BYTES_MAX = 16;
const STREAMINFO_BYTES = 34;
/** By the code in a header. Code 0 refers to STREAMINFO; 12 to 14 say that the rate follows. */
const RATES = [0, 88_200, 176_400, 192_000, 8_000, 16_000, 22_050, 24_000, 32_000, 44_100, 48_000, 96_000];

interface FlacFrame {
  /** The frame's position: the number of its first sample if `variable`, and otherwise the number of the frame. */
  readonly number: number;
  readonly samples: number;
  /** Whether frames of this stream differ in length. */
  readonly variable: boolean;
  readonly bitsCode: number;
}

/** A number of up to 36 bits, coded as UTF-8 codes characters. */
function codedNumber(bytes: Buffer, at: number): { readonly value: number; readonly length: number } | undefined {
  const first = bytes[at] as number;
  const ones = Math.clz32(~(first << 24));
  if (ones === 1 || ones === 8) return undefined;
  const length = Math.max(1, ones);
  let value = first & (0xff >>> (ones + 1));
  for (let i = 1; i < length; i++) {
    const byte = bytes[at + i] as number;
    if ((byte & 0xc0) !== 0x80) return undefined;
    value = value * 64 + (byte & 0x3f);
  }
  return { value, length };
}

/**
 * @param bytes FLAC_HEADER_BYTES_MAX or more
 * @returns undefined when no header of a stream with this rate begins them
 */
export function parseFlacFrame(bytes: Buffer, samplesPerSecond: number): FlacFrame | undefined {
  // The lowest bit of `format` is reserved and 0.
  const [sync, strategy, codes, format] = bytes as unknown as [number, number, number, number];
  if (sync !== 0xff || (strategy & 0xfe) !== 0xf8 || (format & 1) !== 0) return undefined;
  const number = codedNumber(bytes, 4);
  if (number === undefined) return undefined;
  let at = 4 + number.length;

  const sizeCode = codes >> 4;
  let samples = sizeCode === 1 ? 192 : sizeCode < 6 ? 144 << sizeCode : 1 << sizeCode;
  if (sizeCode === 0) return undefined;
  if (sizeCode === 6) samples = (bytes[at++] as number) + 1;
  if (sizeCode === 7) {
    samples = bytes.readUInt16BE(at) + 1;
    at += 2;
  }

  const rateCode = codes & 15;
  let rate = RATES[rateCode] ?? 0;
  if (rateCode === 12) rate = (bytes[at++] as number) * 1000;
  if (rateCode === 13 || rateCode === 14) {
    rate = bytes.readUInt16BE(at) * (rateCode === 13 ? 1 : 10);
    at += 2;
  }
  if (rateCode !== 0 && rate !== samplesPerSecond) return undefined;
  if (crc8(bytes.subarray(0, at)) !== bytes[at]) return undefined;
  return { number: number.value, samples, variable: strategy === 0xf9, bitsCode: format & 15 };
}

/** The last frame in `range` that is of the same kind as `first`. */
function lastFrame(
  source: ByteSource,
  range: Range,
  { first, samplesPerSecond }: { readonly first: FlacFrame; readonly samplesPerSecond: number },
): FlacFrame | undefined {
  const sync = Buffer.from([0xff, first.variable ? 0xf9 : 0xf8]);
  const earliest = Math.max(range.start, range.end - FLAC_TAIL_BYTES_MAX);
  for (let end = range.end; end > earliest; end -= SCAN_BLOCK_BYTES) {
    const start = Math.max(earliest, end - SCAN_BLOCK_BYTES);
    // Blocks overlap by one header, so a header that crosses the end of a block is read whole. Zeros pad the last one.
    const bytes = Buffer.alloc(end - start + FLAC_HEADER_BYTES_MAX);
    source.read(start, Math.min(bytes.byteLength, range.end - start)).copy(bytes);
    for (
      let at = bytes.lastIndexOf(sync, end - start - 1);
      at >= 0;
      at = at === 0 ? -1 : bytes.lastIndexOf(sync, at - 1)
    ) {
      const frame = parseFlacFrame(bytes.subarray(at, at + FLAC_HEADER_BYTES_MAX), samplesPerSecond);
      if (frame !== undefined && frame.bitsCode === first.bitsCode) return frame;
    }
  }
  return undefined;
}

/**
 * @param frames from the first frame to the end of the last
 * @returns undefined when STREAMINFO has the length, or when the frames do not tell it either
 */
export function flacDurationMs(source: ByteSource, frames: Range): number | undefined {
  // 'fLaC', the header of the first block, and that block, which is STREAMINFO.
  const info = Buffer.from(source.read(leadingTags(source).end + 8, STREAMINFO_BYTES));
  if (info.byteLength < STREAMINFO_BYTES) return undefined;
  const samplesPerSecond = info.readUIntBE(10, 3) >>> 4;
  const samplesKnown = ((info[13] as number) & 15) * 2 ** 32 + info.readUInt32BE(14);
  if (samplesPerSecond === 0 || samplesKnown > 0) return undefined;

  const head = Buffer.alloc(FLAC_HEADER_BYTES_MAX);
  source.read(frames.start, FLAC_HEADER_BYTES_MAX).copy(head);
  const first = parseFlacFrame(head, samplesPerSecond);
  const last = first && lastFrame(source, frames, { first, samplesPerSecond });
  if (first === undefined || last === undefined) return undefined;
  // All frames of a fixed length are as long as the first, but for the last, which may be shorter.
  const samples = (last.number - first.number) * (first.variable ? 1 : first.samples) + last.samples;
  return samples > 0 ? Math.round((samples * 1000) / samplesPerSecond) : undefined;
}
