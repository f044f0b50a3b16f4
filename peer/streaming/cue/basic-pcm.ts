// The PCM audio that every network speaker plays: 16 bits, at most two channels and at most 48 kHz.
import type { PcmFormat } from './format.ts';
import type { Image } from './image.ts';

type Layout = Pick<PcmFormat, 'samplesPerSecond' | 'channels'>;

const RATE_MAX = 48_000;
const CD_RATE = 44_100;

/** Whether the audio needs neither resampling nor downmixing, which only ffmpeg can do. */
export const hasBasicLayout = ({ samplesPerSecond, channels }: Layout): boolean =>
  samplesPerSecond <= RATE_MAX && channels <= 2;

export function basicFormatOf({ samplesPerSecond, channels }: Layout): PcmFormat {
  const reduced = samplesPerSecond % CD_RATE === 0 ? CD_RATE : RATE_MAX;
  return {
    samplesPerSecond: samplesPerSecond > RATE_MAX ? reduced : samplesPerSecond,
    channels: Math.min(2, channels),
    sampleBytes: 2,
  };
}

/** The same image with 16-bit samples. */
export function with16Bits(image: Image): Image {
  const { format } = image;
  if (format.sampleBytes === 2) return image;
  return {
    format: { ...format, sampleBytes: 2, isFloat: false },
    length: (signal) => image.length(signal),
    async *samples(range, signal) {
      // A part can end in the middle of a sample.
      let rest = Buffer.alloc(0);
      for await (const part of image.samples(range, signal)) {
        const bytes = Buffer.concat([rest, part]);
        const count = Math.floor(bytes.byteLength / format.sampleBytes);
        const converted = Buffer.allocUnsafe(count * 2);
        for (let i = 0; i < count; i++) converted.writeInt16LE(sampleIn(bytes, i * format.sampleBytes, format), i * 2);
        rest = bytes.subarray(count * format.sampleBytes);
        if (count > 0) yield converted;
      }
    },
  };
}

function sampleIn(bytes: Buffer, at: number, { sampleBytes, isFloat }: PcmFormat): number {
  if (isFloat && sampleBytes >= 4) {
    const value = sampleBytes === 8 ? bytes.readDoubleLE(at) : bytes.readFloatLE(at);
    return Math.max(-0x8000, Math.min(0x7fff, Math.round(value * 0x8000) || 0));
  }
  // In a WAV file, only 8-bit samples are unsigned.
  return sampleBytes === 1 ? (bytes.readUInt8(at) - 0x80) << 8 : bytes.readInt16LE(at + sampleBytes - 2);
}
