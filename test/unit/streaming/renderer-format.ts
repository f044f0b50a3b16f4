// The form in which a network speaker gets a song.
import t from 'tap';
import type { FileDescription } from '../../../lib/music/song.ts';
import { with16Bits } from '../../../peer/streaming/cue/basic-pcm.ts';
import type { PcmFormat } from '../../../peer/streaming/cue/format.ts';
import { rendererFormatOf } from '../../../peer/streaming/renderer-format.ts';
import { describeFile } from '../../fixtures/description.ts';

function fileOf(suffix: string, codec = suffix, details: Partial<FileDescription['details']> = {}): FileDescription {
  const file = describeFile();
  const cd = { samplesPerSecond: 44_100, channels: 2, bitsPerSample: 16 };
  return { ...file, suffix, codec, durationMs: 60_000, details: { ...file.details, ...cd, ...details } };
}

async function chosen(
  file: FileDescription,
  contentTypes: string[],
  { fromMs = 0, converts = true } = {},
): Promise<string> {
  const { kind, contentType, startMs } = await rendererFormatOf(file, { contentTypes, fromMs }, async () => converts);
  return `${kind} ${contentType} ${startMs}`;
}

const TYPES = ['audio/mpeg', 'audio/x-flac', 'audio/x-wav', 'audio/mp4', 'application/ogg', 'audio/aac'];
const AS_WAV = 'wav audio/x-wav 0';

t.test('a file that the renderer lists is sent unchanged, in its spelling', async (t) => {
  t.equal(await chosen(fileOf('flac', 'flac', { bitsPerSample: 24 }), TYPES), 'file audio/x-flac 0');
  t.equal(await chosen(fileOf('m4a', 'aac'), TYPES), 'file audio/mp4 0');
  t.equal(await chosen(fileOf('ogg', 'vorbis'), TYPES), 'file application/ogg 0');
  t.equal(await chosen(fileOf('mp3'), ['Audio/MP3; rate=44100']), 'file audio/mp3 0');
  t.equal(await chosen(fileOf('m4a', 'alac'), [...TYPES, 'audio/x-alac']), 'file audio/mp4 0');
  t.equal(await chosen(fileOf('opus'), [...TYPES, 'audio/x-opus']), 'file application/ogg 0');
});

t.test('a renderer that lists nothing useful is assumed to play the common formats', async (t) => {
  for (const types of [[], ['*'], ['audio/*'], ['video/mp4']])
    t.equal(await chosen(fileOf('flac'), types), 'file audio/flac 0');
  t.equal(await chosen(fileOf('ogg', 'vorbis'), []), 'wav audio/wav 0');
});

t.test('a listed container is not enough for an unusual codec, rate or channel count', async (t) => {
  t.equal(await chosen(fileOf('m4a', 'alac'), TYPES), AS_WAV);
  t.equal(await chosen(fileOf('opus'), TYPES), AS_WAV);
  t.equal(await chosen(fileOf('aac'), TYPES), AS_WAV);
  t.equal(await chosen(fileOf('flac', 'flac', { samplesPerSecond: 96_000 }), TYPES), AS_WAV);
  t.equal(await chosen(fileOf('flac', 'flac', { channels: 6 }), TYPES), AS_WAV);
  t.equal(await chosen(fileOf('wav', 'wav', { bitsPerSample: 24 }), TYPES), AS_WAV);
  t.equal(await chosen({ ...fileOf('flac'), excerpt: { index: 1, startFrames: 0, endFrames: 75 } }, TYPES), AS_WAV);
});

t.test('a stream begins in mid-song if the song can be converted, and otherwise at 0', async (t) => {
  const fromMs = 5_000;
  t.equal(await chosen(fileOf('mp3'), TYPES, { fromMs }), 'wav audio/x-wav 5000');
  t.equal(await chosen(fileOf('mp3'), ['audio/mpeg'], { fromMs }), 'mp3 audio/mpeg 5000');
  t.equal(await chosen(fileOf('mp3'), TYPES, { fromMs, converts: false }), 'file audio/mpeg 0');
  t.equal(await chosen(fileOf('mp3'), TYPES, { fromMs: 99_000 }), 'wav audio/x-wav 59750');
});

t.test('an impossible conversion says why', async (t) => {
  await t.rejects(chosen(fileOf('opus'), TYPES, { converts: false }), {
    code: 'NEEDS_FFMPEG',
    message: /install ffmpeg/,
  });
  await t.rejects(chosen(fileOf('opus'), ['audio/L16']), { code: 'UNSUPPORTED', message: /neither WAV nor MP3/ });
});

t.test('samples of any size become 16 bits, wherever the parts are cut', async (t) => {
  async function converted(bytes: Uint8Array, format: Pick<PcmFormat, 'sampleBytes' | 'isFloat'>): Promise<number[]> {
    const image = with16Bits({
      format: { samplesPerSecond: 44_100, channels: 1, ...format },
      length: async () => 3,
      async *samples() {
        yield* [bytes.subarray(0, 1), bytes.subarray(1, 5), bytes.subarray(5)];
      },
    });
    const parts: Uint8Array[] = [];
    for await (const part of image.samples({ start: 0, end: 3 }, new AbortController().signal)) parts.push(part);
    return [...new Int16Array(Uint8Array.from(Buffer.concat(parts)).buffer)];
  }
  const expected = [-32_768, 0, 16_384];
  t.same(await converted(Uint8Array.of(0, 128, 192), { sampleBytes: 1 }), expected);
  t.same(await converted(Buffer.from('000080000000000040', 'hex'), { sampleBytes: 3 }), expected);
  t.same(await converted(Buffer.from(Float32Array.of(-2, 0, 0.5).buffer), { sampleBytes: 4, isFloat: true }), expected);
});
