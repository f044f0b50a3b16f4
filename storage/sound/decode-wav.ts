// Decodes uncompressed WAV, whose samples are integers of 16 to 32 bits or 32-bit floating point.
import type { Samples } from './bands.ts';
import type { SongBytes } from './pieces.ts';

const PCM = 1;
const FLOAT = 3;
/** With this format code, the real one comes later in the `fmt ` chunk. */
const EXTENSIBLE = 0xfffe;

type ReadSample = (bytes: Buffer, at: number) => number;

const READERS: Readonly<Record<string, ReadSample>> = {
  [`${PCM}/16`]: (bytes, at) => bytes.readInt16LE(at) / 2 ** 15,
  [`${PCM}/24`]: (bytes, at) => bytes.readIntLE(at, 3) / 2 ** 23,
  [`${PCM}/32`]: (bytes, at) => bytes.readInt32LE(at) / 2 ** 31,
  [`${FLOAT}/32`]: (bytes, at) => bytes.readFloatLE(at),
};

interface WavFormat {
  readonly channels: number;
  readonly samplesPerSecond: number;
  readonly sampleBytes: number;
  readonly read: ReadSample;
}

/** What the `fmt ` chunk says. @param prefix everything before the audio */
export function wavFields(
  prefix: Buffer,
): Readonly<Record<'format' | 'channels' | 'samplesPerSecond' | 'bits', number>> | undefined {
  let at = prefix.indexOf('WAVE') + 4;
  const isFormat = (): boolean => prefix.toString('latin1', at, at + 4) === 'fmt ';
  while (at + 24 <= prefix.byteLength && !isFormat()) {
    const size = prefix.readUInt32LE(at + 4);
    // A chunk of odd size is followed by a padding byte, which its size doesn't count.
    at += 8 + size + (size % 2);
  }
  if (at + 24 > prefix.byteLength) return undefined;

  const told = prefix.readUInt16LE(at + 8);
  const format = told === EXTENSIBLE && at + 34 <= prefix.byteLength ? prefix.readUInt16LE(at + 32) : told;
  const channels = prefix.readUInt16LE(at + 10);
  const samplesPerSecond = prefix.readUInt32LE(at + 12);
  const bits = prefix.readUInt16LE(at + 22);
  return { format, channels, samplesPerSecond, bits };
}

/** @param prefix everything before the audio @returns undefined for a format that `decodeWav` cannot decode */
export function wavFormat(prefix: Buffer): WavFormat | undefined {
  const fields = wavFields(prefix);
  if (!fields) return undefined;
  const { format, channels, samplesPerSecond, bits } = fields;
  const read = READERS[`${format}/${bits}`];
  return read && channels > 0 ? { channels, samplesPerSecond, sampleBytes: bits / 8, read } : undefined;
}

export function* decodeWav(song: SongBytes, format: WavFormat): Generator<Samples> {
  const { channels, samplesPerSecond, sampleBytes, read } = format;
  for (const { bytes } of song.pieces({ align: channels * sampleBytes })) {
    const count = Math.floor(bytes.byteLength / (channels * sampleBytes));
    const decoded = Array.from({ length: channels }, () => new Float32Array(count));
    for (const [channel, samples] of decoded.entries()) {
      for (let i = 0; i < count; i++) samples[i] = read(bytes, (i * channels + channel) * sampleBytes);
    }
    yield { channels: decoded, samplesPerSecond };
  }
}
