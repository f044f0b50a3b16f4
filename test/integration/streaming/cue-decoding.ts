// Tracks of a cue sheet, cut from images of many formats and compared with the whole image sample for sample.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { PeerError } from '../../../lib/errors.ts';
import { CHUNK_BYTES } from '../../../lib/limits.ts';
import { NO_DETAILS } from '../../../lib/music/file-details.ts';
import { type FileDescription, sizeOf } from '../../../lib/music/song.ts';
import type { FileRange } from '../../../peer/sharing/file-reader.ts';
import { type CueTrack, CueTracks } from '../../../peer/streaming/cue/cue-tracks.ts';
import { audioIdOf, streamedFormat, WAV_HEADER_BYTES } from '../../../peer/streaming/cue/format.ts';
import { findLayout } from '../../../storage/scanner/formats/layout.ts';
import { flac, wav } from '../../fixtures/audio.ts';
import { describeFile } from '../../fixtures/description.ts';
import { decoded, withFfmpeg, writeNoise } from '../../fixtures/music/images.ts';
import { formatOf } from '../../../storage/library/table/shared-tags.ts';

const formatStreamed = (file: FileDescription) =>
  streamedFormat({ excerpt: undefined, ...file, format: formatOf(file), sizeBytes: sizeOf(file) });

const PATH = process.env['PATH'];
/** In CD frames. One track is a single frame long. */
const STARTS = [0, 233, 234, 517];
const SAMPLES = 420_013;

interface Facts {
  readonly suffix: string;
  readonly samples?: number;
  readonly rate?: number;
  readonly channels?: number;
  readonly bits?: number;
}

function hideFfmpeg(t: Test): void {
  process.env['PATH'] = '';
  t.teardown(() => void (process.env['PATH'] = PATH));
}

/** An image in memory, with a cue sheet. */
function imageOf(t: Test, bytes: Buffer, { suffix, samples = SAMPLES, rate = 44_100, channels = 2, bits = 16 }: Facts) {
  const layout = findLayout({ size: bytes.length, read: (at, length) => bytes.subarray(at, at + length) });
  const { start, end } = layout?.payload ?? { start: 0, end: bytes.length };
  const file: FileDescription = {
    ...describeFile(),
    codec: suffix,
    suffix,
    durationMs: Math.round((samples * 1_000) / rate),
    prefixBytes: start,
    payloadBytes: end - start,
    suffixBytes: bytes.length - end,
    details: { ...NO_DETAILS, samplesPerSecond: rate, channels, bitsPerSample: bits },
  };
  const disk = { readBytes: 0, failsAt: Infinity };
  const cueTracks = new CueTracks({
    async *open(range: FileRange) {
      for (let at = range.start; at < range.end; at += CHUNK_BYTES) {
        if (at >= disk.failsAt) throw new PeerError('SONG_UNAVAILABLE', 'offline');
        const part = bytes.subarray(at, Math.min(range.end, at + CHUNK_BYTES));
        disk.readBytes += part.length;
        yield part;
      }
    },
  });
  t.teardown(() => cueTracks.close());
  const describe = (startFrames: number, endFrames: number | null): FileDescription => ({
    ...file,
    durationMs: Math.round((endFrames === null ? file.durationMs : endFrames / 0.075) - startFrames / 0.075),
    excerpt: { index: 1, startFrames, endFrames },
  });
  const open = async (from: number, to: number | null) => (await cueTracks.open(describe(from, to), file)) as CueTrack;
  const joined = async (): Promise<Buffer> => {
    const tracks: Buffer[] = [];
    for (const [i, from] of STARTS.entries()) tracks.push(await read(await open(from, STARTS[i + 1] ?? null)));
    return Buffer.concat(tracks.map((track) => track.subarray(WAV_HEADER_BYTES)));
  };
  return { disk, describe, open, joined };
}

async function read(track: CueTrack, start = 0, end = sizeOf(track.file)): Promise<Buffer> {
  const parts: Uint8Array[] = [];
  for await (const part of track.open({ start, end })) parts.push(part);
  return Buffer.concat(parts);
}

interface Case extends Facts {
  readonly name: string;
  readonly options?: readonly string[];
  readonly pcm?: string;
}

const HIGH = { bits: 24, pcm: 's24le' };
const CASES: readonly Case[] = [
  { name: 'FLAC', suffix: 'flac', options: ['-sample_fmt', 's16'] },
  { name: 'FLAC with 24 bits at 96 kHz', suffix: 'flac', rate: 96_000, samples: 700_001, ...HIGH },
  { name: 'FLAC at 32 kHz, where a CD frame is no whole number of samples', suffix: 'flac', rate: 32_000, ...HIGH },
  { name: 'FLAC with long frames', suffix: 'flac', options: ['-frame_size', '32768'], ...HIGH },
  { name: 'FLAC with six channels', suffix: 'flac', channels: 6, options: ['-ac', '6'], ...HIGH },
  { name: 'WAV', suffix: 'wav' },
  { name: 'WAV with 8 bits', suffix: 'wav', bits: 8, pcm: 'u8', options: ['-c:a', 'pcm_u8'] },
  { name: 'WAV with 24 bits', suffix: 'wav', options: ['-c:a', 'pcm_s24le'], ...HIGH },
  { name: 'WAV with floats', suffix: 'wav', bits: 32, pcm: 'f32le', options: ['-c:a', 'pcm_f32le'] },
  { name: 'WavPack', suffix: 'wv', options: ['-sample_fmt', 's16p'] },
  { name: 'ALAC', suffix: 'm4a', options: ['-c:a', 'alac'], ...HIGH },
  { name: 'AIFF', suffix: 'aiff' },
  { name: 'Vorbis', suffix: 'ogg', bits: 0 },
  { name: 'WMA', suffix: 'wma', bits: 0 },
  { name: 'FLAC in Matroska', suffix: 'mka', options: ['-c:a', 'flac'], ...HIGH },
  { name: 'MP3', suffix: 'mp3', bits: 0 },
  { name: 'MP3 with a variable bit rate', suffix: 'mp3', bits: 0, options: ['-q:a', '5'] },
];

for (const { name, options = [], pcm = 's16le', ...facts } of CASES) {
  await t.test(`the tracks add up to the whole image: ${name}`, withFfmpeg, async (t) => {
    const folder = t.testdir();
    const path = join(folder, `image.${facts.suffix}`);
    const image = imageOf(t, await writeNoise(path, { samples: SAMPLES, ...facts, options }), facts);
    const whole = await decoded(path, pcm);
    if (['flac', 'wav'].includes(facts.suffix)) hideFfmpeg(t);
    const joined = await image.joined();
    t.equal(joined.length, whole.length);
    t.ok(joined.equals(whole), 'every sample is the same');

    const track = await image.open(234, 517);
    const bytes = await read(track);
    t.equal(formatStreamed(image.describe(234, 517)).sizeBytes, bytes.length, 'the catalog knows its size');
    await writeFile(join(folder, 'track.wav'), bytes);
    t.ok(
      (await decoded(join(folder, 'track.wav'), pcm)).equals(bytes.subarray(WAV_HEADER_BYTES)),
      'the header is right',
    );
    const { length } = bytes;
    for (const range of [
      [0, 2],
      [43, 47],
      [length - 200_001, length - 100_000],
      [length - 1, length],
    ])
      t.ok((await read(track, ...range)).equals(bytes.subarray(...range)), `bytes ${range.join(' to ')}`);
  });
}

const MONO = { channels: 1, samples: 8 * 44_100 };
const samplesOfTone = (): Buffer => wav({ seconds: 8 }).subarray(WAV_HEADER_BYTES);

await t.test('unusual FLAC streams give the same tracks', async (t) => {
  hideFfmpeg(t);
  for (const options of [{}, { piped: true }, { variable: true }, { framesBefore: 1_000, piped: true }]) {
    const image = imageOf(t, flac({ seconds: 8, audible: true, ...options }), { suffix: 'flac', ...MONO });
    t.ok((await image.joined()).equals(samplesOfTone()), JSON.stringify(options));
  }
});

await t.test('damage in a FLAC image is silent, and moves nothing', async (t) => {
  const bytes = flac({ seconds: 8, audible: true });
  bytes.fill(0x55, 300_000, 300_100);
  const joined = await imageOf(t, bytes.subarray(0, -20_000), { suffix: 'flac', ...MONO }).joined();
  const tone = samplesOfTone();
  t.equal(joined.length, tone.length);
  const wrong = [...joined.keys()].filter((at) => joined[at] !== tone[at]);
  t.ok(wrong.length > 0 && wrong.length < 40_000, `${wrong.length} bytes differ`);
  t.ok(wrong.every((at) => joined[at] === 0));
});

await t.test('a track late in a FLAC image is found without reading what precedes it', async (t) => {
  const bytes = flac({ seconds: 120, audible: true });
  const image = imageOf(t, bytes, { suffix: 'flac', channels: 1, samples: 120 * 44_100 });
  await read(await image.open(110 * 75, 111 * 75));
  t.ok(image.disk.readBytes < bytes.length / 8, `${image.disk.readBytes} of ${bytes.length} bytes`);
});

await t.test('an image that goes offline is an error, never silence', withFfmpeg, async (t) => {
  const folder = t.testdir();
  for (const suffix of ['flac', 'wav', 'wv']) {
    const bytes = await writeNoise(join(folder, `image.${suffix}`), { samples: SAMPLES });
    const image = imageOf(t, bytes, { suffix });
    image.disk.failsAt = bytes.length / 2;
    await t.rejects(async () => read(await image.open(0, 700)), { code: 'SONG_UNAVAILABLE' }, suffix);
  }
});

await t.test('what cannot be decoded says why', async (t) => {
  const short = imageOf(t, wav({ seconds: 8 }), { suffix: 'wav', ...MONO });
  await t.rejects(short.open(9 * 75, null), { code: 'BAD_FILE', message: /after the end/ });
  const junk = Buffer.alloc(100_000, 'junk');
  if (!withFfmpeg.skip) await t.rejects(imageOf(t, junk, { suffix: 'ape' }).joined(), { code: 'BAD_FILE' });
  hideFfmpeg(t);
  await t.rejects(imageOf(t, junk, { suffix: 'ape' }).open(0, 75), { code: 'NEEDS_FFMPEG', message: /install ffmpeg/ });
});

await t.test('a cue track is described as a WAV with an identity of its own', async (t) => {
  const samples = 601 * 588;
  const { describe, open } = imageOf(t, wav({ seconds: samples / 44_100 }), { suffix: 'wav', channels: 1, samples });
  t.same(formatStreamed(describe(100, null)), {
    codec: 'wav',
    suffix: 'wav',
    contentType: 'audio/wav',
    bitrate: 705_600,
    sizeBytes: (await read(await open(100, null))).length,
  });
  t.equal(new Set([describe(0, 75), describe(0, 76), describe(1, 75)].map(audioIdOf)).size, 3);
  t.match(formatStreamed(describeFile()), { codec: 'mp3', contentType: 'audio/mpeg', sizeBytes: 100 });
});
