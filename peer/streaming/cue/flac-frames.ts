// Splits FLAC audio into frames (RFC 9639, section 9), starting at any byte. A frame does not state its size, and audio
// data can look like a frame header, so a frame ends where its checksum is right and another header follows.
import { FLAC_HEADER_BYTES_MAX, parseFlacFrame } from '../../../storage/scanner/formats/flac-length.ts';
import { blockBytesOf, type PcmFormat } from './format.ts';

export type Frame = NonNullable<ReturnType<typeof parseFlacFrame>> & { readonly bytes: Buffer };

/** CRC-16 with the polynomial x^16 + x^15 + x^2 + 1. Over a frame and its stored checksum it is 0. */
const CRC_TABLE = Uint16Array.from({ length: 256 }, (_, byte) => {
  let crc = byte << 8;
  for (let bit = 0; bit < 8; bit++) crc = (crc << 1) ^ (crc & 0x8000 ? 0x8005 : 0);
  return crc;
});

/** Frames are rarely larger than their samples uncompressed. Beyond twice that, the search for the end gives up. */
export const frameBytesMax = (samples: number, format: PcmFormat): number => 2 * samples * blockBytesOf(format) + 256;

function headerAt(bytes: Buffer, at: number, format: PcmFormat): ReturnType<typeof parseFlacFrame> {
  // A frame begins with a 15-bit sync code.
  if (bytes[at] !== 0xff || ((bytes[at + 1] ?? 0) & 0xfe) !== 0xf8) return undefined;
  // A frame of silence at the very end is shorter than the longest header.
  const padded = Buffer.alloc(FLAC_HEADER_BYTES_MAX);
  bytes.copy(padded, 0, at);
  return parseFlacFrame(padded, format.samplesPerSecond);
}

/** @returns where the frame ends; undefined if it is damaged, or is no frame at all */
function endOf(bytes: Buffer, { start, limit }: { start: number; limit: number }, format: PcmFormat) {
  let crc = 0;
  let lastMatch: number | undefined;
  const end = Math.min(limit, bytes.byteLength);
  for (let at = start; at < end; at++) {
    crc = ((crc << 8) & 0xffff) ^ (CRC_TABLE[(crc >> 8) ^ (bytes[at] as number)] as number);
    if (crc !== 0) continue;
    if (headerAt(bytes, at + 1, format)) return at + 1;
    lastMatch = at + 1;
  }
  // The last frame is followed by nothing, or by padding.
  return end === bytes.byteLength ? lastMatch : undefined;
}

/** The intact frames in `parts`, which must run to the end of the audio. */
export async function* framesIn(parts: AsyncIterable<Uint8Array>, format: PcmFormat): AsyncGenerator<Frame, void> {
  let bytes = Buffer.alloc(0);
  function* split(isLast: boolean): Generator<Frame, void> {
    let start = 0;
    while (start < bytes.byteLength - (isLast ? 0 : FLAC_HEADER_BYTES_MAX)) {
      const header = headerAt(bytes, start, format);
      if (!header) {
        start += 1;
        continue;
      }
      const limit = start + frameBytesMax(header.samples, format);
      // Deciding only with all candidates in view makes the result independent of how the bytes arrive.
      if (!isLast && limit + FLAC_HEADER_BYTES_MAX > bytes.byteLength) break;
      const end = endOf(bytes, { start, limit }, format);
      if (end !== undefined) yield { ...header, bytes: bytes.subarray(start, end) };
      start = end ?? start + 1;
    }
    bytes = bytes.subarray(start);
  }
  for await (const part of parts) {
    bytes = Buffer.concat([bytes, part]);
    yield* split(false);
  }
  yield* split(true);
}
