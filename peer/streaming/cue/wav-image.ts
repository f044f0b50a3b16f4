// Reads a cue sheet's audio file (its image) if that is a WAV. It needs no decoding: a track is a range of its bytes.
import { wavFields } from '../../../storage/sound/decode-wav.ts';
import { blockBytesOf } from './format.ts';
import type { Image, ImageFile } from './image.ts';

const INTEGER = 1;
const FLOAT = 3;

/** @returns undefined if the samples are compressed, or the header makes no sense */
export function wavImage({ file, read }: ImageFile, prefix: Buffer): Image | undefined {
  const fields = wavFields(prefix);
  if (!fields || ![INTEGER, FLOAT].includes(fields.format)) return undefined;

  const { channels, samplesPerSecond, bits } = fields;
  const format = { samplesPerSecond, channels, sampleBytes: Math.ceil(bits / 8), isFloat: fields.format === FLOAT };
  const blockBytes = blockBytesOf(format);
  const bytesPerSecond = blockBytes * samplesPerSecond;
  // A WAV header has 32 bits for the bytes per second, and 16 for the size of a block.
  if (bytesPerSecond === 0 || bytesPerSecond >= 2 ** 32 || blockBytes >= 2 ** 16) return undefined;

  const length = Math.floor(file.payloadBytes / blockBytes);
  const positionOf = (sample: number): number => file.prefixBytes + Math.min(sample, length) * blockBytes;
  return {
    format,
    length: async () => length,
    samples: ({ start, end }, signal) =>
      read({ start: positionOf(start), end: positionOf(end), aheadBytes: (end - start) * blockBytes, signal }),
  };
}
