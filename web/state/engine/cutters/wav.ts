// Cuts WAV, whose samples are uncompressed. A slice is a range of them with a header of its own.
import { type Cutter, NotCut, textAt, viewOf, joined } from './cutter.ts';

const CHUNKS_MAX = 1_000;
const FORMAT_BYTES_MAX = 64;
/** The format tags of integer PCM, floating-point PCM, and WAVE_FORMAT_EXTENSIBLE. */
const FORMATS = [1, 3, 0xfffe];

const chunk = (name: string, length: number): Uint8Array => {
  const bytes = new Uint8Array(8);
  bytes.set([...name].map((sign) => sign.charCodeAt(0)));
  viewOf(bytes).setUint32(4, length, true);
  return bytes;
};

/** @param format content of the `fmt ` chunk */
export const wavFile = (format: Uint8Array, samples: Uint8Array): Uint8Array<ArrayBuffer> =>
  joined([
    chunk('RIFF', 20 + format.length + samples.length),
    chunk('WAVE', 0).subarray(0, 4),
    chunk('fmt ', format.length),
    format,
    chunk('data', samples.length),
    samples,
  ]);

export const cutWav: Cutter = async (bytes) => {
  const head = await bytes.read(0, 12);
  if (textAt(head, 0) !== 'RIFF' || textAt(head, 8) !== 'WAVE') throw new NotCut('no WAV header');

  let format: Uint8Array | undefined;
  let offset = 12;
  let size = 0;
  for (let chunks = 0; ; chunks += 1) {
    const part = await bytes.read(offset, offset + 8 + FORMAT_BYTES_MAX);
    if (part.length < 8 || chunks > CHUNKS_MAX) throw new NotCut('no samples');
    size = viewOf(part).getUint32(4, true);
    offset += 8;
    if (textAt(part, 0) === 'data') break;
    if (textAt(part, 0) === 'fmt ') format = part.slice(8, 8 + size);
    offset += size + (size % 2);
  }

  if (format === undefined || format.length < 16) throw new NotCut('no format');
  const view = viewOf(format);
  const samplesPerSecond = view.getUint32(4, true);
  const sampleBytes = view.getUint16(12, true);
  if (!FORMATS.includes(view.getUint16(0, true)) || sampleBytes === 0 || samplesPerSecond === 0)
    throw new NotCut('a coded WAV');

  // A recorder that was switched off leaves a length of 0 or of 4 GB.
  const end = size === 0 || size === 0xffff_ffff ? bytes.size : Math.min(bytes.size, offset + size);
  const total = Math.floor((end - offset) / sampleBytes);
  const fields = format;

  return {
    samplesPerSecond,
    async *slices(bytes, from, length) {
      let at = Math.floor(from * samplesPerSecond);
      while (at < total) {
        const next = Math.min(total, at + Math.round(length() * samplesPerSecond));
        const samples = await bytes.read(offset + at * sampleBytes, offset + next * sampleBytes);
        yield { file: wavFile(fields, samples), at, samples: Infinity, after: 0 };
        at = next;
      }
    },
  };
};
