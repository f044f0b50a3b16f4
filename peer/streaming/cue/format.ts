// The form in which a track of a cue sheet is streamed: WAV. Its length and the position of every sample are known
// without decoding anything, so ranges work, and every computer sends the same bytes.
import { hex, type SongId } from '../../../lib/ids.ts';
import { sha256 } from '../../../lib/music/content.ts';
import { CUE_FRAMES_PER_SECOND, type Excerpt, type FileDescription } from '../../../lib/music/song.ts';
import type { Row } from '../../../storage/library/table/row.ts';
import { type Format, formatOf } from '../../../storage/library/table/shared-tags.ts';
import { contentTypeOf } from '../../../storage/scanner/formats/formats.ts';

export interface PcmFormat {
  readonly samplesPerSecond: number;
  readonly channels: number;
  /** Size of one channel's sample. */
  readonly sampleBytes: number;
  readonly isFloat?: boolean;
}

export const WAV_HEADER_BYTES = 44;
/** The sizes in a WAV header have 32 bits. Players take the highest value to mean "until the end". */
const WAV_SIZE_MAX = 0xffff_ffff;
/** Anything faster is DSD, which has to be converted. */
const PCM_RATE_MAX = 384_000;
const DSD_AS_PCM_RATE = 88_200;

/** Size of one sample of all channels. */
export const blockBytesOf = ({ channels, sampleBytes }: PcmFormat): number => channels * sampleBytes;

export const sampleAt = (cueFrames: number, { samplesPerSecond }: PcmFormat): number =>
  Math.round((cueFrames * samplesPerSecond) / CUE_FRAMES_PER_SECOND);

/** The format that an image decodes to, as far as the catalog can tell. */
export const pcmFormatOf = (image: FileDescription): PcmFormat => pcmOf(formatOf(image));

function pcmOf(format: Format): PcmFormat {
  const { codec, samplesPerSecond, bitsPerSample } = format;
  const channels = format.channels || 2;
  if (samplesPerSecond > PCM_RATE_MAX) return { samplesPerSecond: DSD_AS_PCM_RATE, channels, sampleBytes: 3 };
  const isCopied = codec === 'wav' && bitsPerSample > 0 && bitsPerSample % 8 === 0;
  return {
    samplesPerSecond: codec === 'opus' ? 48_000 : samplesPerSecond || 44_100,
    channels,
    sampleBytes: isCopied ? bitsPerSample / 8 : bitsPerSample > 16 ? 3 : 2,
  };
}

/** A track's length in samples. For the last track this is an estimate, which is exact if the image is of a CD. */
export function expectedSamples(
  { startFrames, endFrames }: Omit<Excerpt, 'index'>,
  durationMs: number,
  format: PcmFormat,
): number {
  const frames = (durationMs * CUE_FRAMES_PER_SECOND) / 1_000;
  const isWhole = Math.abs((Math.round(frames) * 1_000) / CUE_FRAMES_PER_SECOND - durationMs) <= 1;
  const end = endFrames ?? startFrames + (isWhole ? Math.round(frames) : frames);
  return sampleAt(end, format) - sampleAt(startFrames, format);
}

export interface StreamedFormat {
  readonly codec: string;
  readonly suffix: string;
  readonly contentType: string;
  readonly bitrate: number;
  readonly sizeBytes: number;
}

/** What a client receives for a song: its file, or a WAV for a track of a cue sheet. */
export function streamedFormat(
  song: Pick<Row, 'excerpt' | 'durationMs' | 'format' | 'bitrate' | 'sizeBytes'>,
): StreamedFormat {
  const { excerpt, durationMs, bitrate, sizeBytes } = song;
  const { codec, suffix } = song.format;
  if (!excerpt) return { codec, suffix, contentType: contentTypeOf(suffix), bitrate, sizeBytes };
  const format = pcmOf(song.format);
  return {
    codec: 'wav',
    suffix: 'wav',
    contentType: contentTypeOf('wav'),
    bitrate: format.samplesPerSecond * blockBytesOf(format) * 8,
    sizeBytes: WAV_HEADER_BYTES + expectedSamples(excerpt, durationMs, format) * blockBytesOf(format),
  };
}

/** Names the audio that a description stands for, whatever id it is listed under. It changes when the times in a cue
 *  sheet are edited, so it is safe as an ETag and as a cache key. */
export function audioIdOf({ song, excerpt }: FileDescription): SongId {
  if (!excerpt) return song;
  return hex(sha256(Buffer.from(`${song} ${excerpt.startFrames} ${excerpt.endFrames}`))).slice(0, 32) as SongId;
}

/** The header has no tags: people can edit those at any time, which would shift the audio in mid-stream. */
export function wavHeader(format: PcmFormat, dataBytes: number): Buffer {
  const header = Buffer.alloc(WAV_HEADER_BYTES);
  header.write('RIFF', 0);
  header.writeUInt32LE(Math.min(WAV_SIZE_MAX, WAV_HEADER_BYTES - 8 + dataBytes), 4);

  header.write('WAVEfmt ', 8);
  header.writeUInt32LE(16, 16);
  header.writeUInt16LE(format.isFloat ? 3 : 1, 20);
  header.writeUInt16LE(format.channels, 22);
  header.writeUInt32LE(format.samplesPerSecond, 24);
  header.writeUInt32LE(format.samplesPerSecond * blockBytesOf(format), 28);
  header.writeUInt16LE(blockBytesOf(format), 32);
  header.writeUInt16LE(format.sampleBytes * 8, 34);

  header.write('data', 36);
  header.writeUInt32LE(Math.min(WAV_SIZE_MAX, dataBytes), 40);
  return header;
}
