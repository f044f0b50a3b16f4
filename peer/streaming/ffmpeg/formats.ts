// Formats that a song can be transcoded into, and how ffmpeg is told to make them.
import type { Millis } from '../../../lib/time.ts';
import { LOSSLESS } from '../../../storage/library/quality.ts';
import { DEMUXERS } from '../../../storage/sound/decode-by-ffmpeg.ts';
import { type Id3Header, id3Header } from './id3-header.ts';
import { type Metadata, tagsOf } from './song-tags.ts';

interface Format {
  readonly encoder: string;
  readonly muxer: string;
  readonly contentType: string;
  /** Bit rate when nobody asks for one. */
  readonly kbps: number;
  /** A result is at most this much longer than its bit rate says. */
  readonly overhead: number;
  readonly options?: readonly string[];
}

export const FORMATS = {
  mp3: { encoder: 'libmp3lame', muxer: 'mp3', contentType: 'audio/mpeg', kbps: 192, overhead: 1.002 },
  opus: {
    encoder: 'libopus',
    muxer: 'ogg',
    contentType: 'audio/ogg',
    kbps: 128,
    overhead: 1.05,
    options: ['-vbr', 'constrained'],
  },
  aac: { encoder: 'aac', muxer: 'adts', contentType: 'audio/aac', kbps: 192, overhead: 1.1 },
} as const satisfies Record<string, Format>;

export type FormatName = keyof typeof FORMATS;

export const isFormat = (name: string): name is FormatName => Object.hasOwn(FORMATS, name);

export interface Target {
  readonly format: FormatName;
  /** Kilobits per second. */
  readonly kbps: number;
  readonly metadata?: Metadata;
}

/** A stream that starts at some time in a song. */
export interface Transcoding extends Target {
  readonly fromMs: Millis;
}

/** The bit rates on offer, which every MP3 decoder supports. A short list means few cached versions of each song. */
const KBPS = [32, 40, 48, 56, 64, 80, 96, 112, 128, 160, 192, 224, 256, 320];

/** @param kbpsMax 0 means no limit */
export function targetOf(format: FormatName, kbpsMax: number): Target {
  const wanted = kbpsMax || FORMATS[format].kbps;
  return { format, kbps: KBPS.findLast((kbps) => kbps <= wanted) ?? (KBPS[0] as number) };
}

export interface SourceFormat {
  readonly codec: string;
  /** Bits per second, or 0 if unknown. */
  readonly bitrate: number;
}

/** MP3 and ffmpeg's AAC need about this many times the bits of a newer codec for the same sound. */
const OLDER_CODEC_FACTOR = 4 / 3;

/** Lowers the bit rate to what a lossy source needs, because more bits can't bring back what it has lost. */
export function limitedBySource<T extends Target>(target: T, { codec, bitrate }: SourceFormat): T {
  if (LOSSLESS.includes(codec) || bitrate === 0) return target;
  const needsMore = target.format !== 'opus' && codec !== 'mp3' && codec !== target.format;
  const needed = Math.floor(bitrate / 1_000) * (needsMore ? OLDER_CODEC_FACTOR : 1);
  return { ...target, kbps: Math.min(target.kbps, KBPS.find((kbps) => kbps >= needed) ?? Infinity) };
}

const HEADERS_BYTES = 4_096;

/** Estimates a transcoded song's size a little too high, so that a client that relies on it doesn't lose the end. */
export function estimatedBytes({ format, kbps, metadata }: Target, durationMs: Millis): number {
  const { header, options } = tagging(format, metadata);
  const tagBytes = header?.bytes ?? Buffer.byteLength(options.join(''));
  return Math.ceil((durationMs * kbps * FORMATS[format].overhead) / 8) + HEADERS_BYTES + tagBytes;
}

/** What comes out of ffmpeg. */
export interface Output {
  readonly contentType: string;
  readonly options: readonly string[];
  /** The highest average bitrate, if it is known. */
  readonly kbps?: number;
  /** Goes in front of what ffmpeg writes. */
  readonly header?: Id3Header | undefined;
}

function tagging(codec: string, metadata: Metadata = {}): Pick<Output, 'header' | 'options'> {
  const tags = tagsOf(codec, metadata);
  if (codec === 'mp3') return { header: id3Header(tags, metadata.cover), options: ['-id3v2_version', '0'] };
  if (codec === 'aac') return { header: id3Header(tags, metadata.cover), options: [] };
  return { options: tags.flatMap(([name, text]) => ['-metadata', `${name}=${text}`]) };
}

/** Every device plays 44.1 kHz. */
const SAMPLE_RATE = ['-ar', '44100'];

/** Mono stays mono, because ffmpeg would make it 3 dB quieter in two channels than its gain assumes. */
export const convertedChannels = (channels: number | undefined): number => (channels === 1 ? 1 : 2);

/** ffmpeg refuses to encode Opus at a higher bit rate. */
const OPUS_CHANNEL_KBPS_MAX = 256;

export function transcoded({ format, kbps: wantedKbps, metadata }: Target): Output {
  const { header, options: tags } = tagging(format, metadata);
  const { encoder, muxer, contentType, overhead, options = [] }: Format = FORMATS[format];
  const channels = convertedChannels(metadata?.song?.channels);
  const kbps = format === 'opus' ? Math.min(wantedKbps, channels * OPUS_CHANNEL_KBPS_MAX) : wantedKbps;
  const sound = ['-ac', String(channels), ...(format === 'opus' ? [] : SAMPLE_RATE)];
  return {
    contentType,
    kbps: kbps * overhead,
    header,
    options: ['-c:a', encoder, '-b:a', `${kbps}k`, ...sound, ...options, ...tags, '-f', muxer],
  };
}

/** Codecs whose sound can be cut without encoding it again. */
const CUT: Readonly<Record<string, readonly [muxer: string, contentType: string]>> = {
  mp3: ['mp3', 'audio/mpeg'],
  aac: ['adts', 'audio/aac'],
  vorbis: ['ogg', 'audio/ogg'],
  opus: ['ogg', 'audio/ogg'],
  wav: ['wav', 'audio/wav'],
};

/** The output that leaves a song's sound as it is, for a player that begins in the middle.
 *  @returns undefined if the song has to be transcoded */
export function cut(codec: string, metadata?: Metadata): Output | undefined {
  const { header, options: tags } = tagging(codec, metadata);
  // Copying FLAC would keep the whole song's length and checksum in the header. Encoding it again loses nothing.
  if (codec === 'flac') return { contentType: 'audio/flac', options: ['-c:a', 'flac', ...tags, '-f', 'flac'] };
  const [muxer, contentType] = (Object.hasOwn(CUT, codec) && CUT[codec]) || [];
  return muxer === undefined || contentType === undefined
    ? undefined
    : { contentType, header, options: ['-c:a', 'copy', ...tags, '-f', muxer] };
}

/** Text from a song only appears as the value of a `-metadata` option. The result is the same at each run.
 *  @param input http address of the original */
export const ffmpegArguments = ({
  input,
  fromSeconds,
  output,
}: {
  readonly input: string;
  readonly fromSeconds: number;
  readonly output: Pick<Output, 'options'>;
}): string[] => [
  ...['-hide_banner', '-nostdin', '-loglevel', 'error', '-nostats', '-progress', 'pipe:2'],
  ...['-protocol_whitelist', 'http,tcp', '-format_whitelist', DEMUXERS],
  ...(fromSeconds > 0 ? ['-ss', String(fromSeconds)] : []),
  ...['-i', input, '-map', '0:a:0', '-map_metadata', '-1', '-map_chapters', '-1'],
  ...['-fflags', '+bitexact', '-flags:a', '+bitexact', ...output.options, 'pipe:1'],
];
