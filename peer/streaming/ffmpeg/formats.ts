// Formats that a song can be transcoded into, and how ffmpeg is told to make them.
import type { Millis } from '../../../lib/time.ts';
import { DEMUXERS } from '../../../storage/sound/decode-by-ffmpeg.ts';
import { gainOptions, type Gains } from './gain-tags.ts';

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
  readonly gains?: Gains;
}

/** A stream that starts at some time in a song. */
export interface Transcoding extends Target {
  readonly fromMs: Millis;
}

/** Every MP3 decoder knows these. Few bit rates mean that few results of each song are kept. */
const KBPS = [32, 40, 48, 56, 64, 80, 96, 112, 128, 160, 192, 224, 256, 320];

/** @param kbpsMax 0 means no limit */
export function targetOf(format: FormatName, kbpsMax: number): Target {
  const wanted = kbpsMax || FORMATS[format].kbps;
  return { format, kbps: KBPS.findLast((kbps) => kbps <= wanted) ?? (KBPS[0] as number) };
}

const HEADERS_BYTES = 4_096;

/** Length of a result: a little more than it will have, so that nobody who relies on it loses the end of a song. */
export const estimatedBytes = ({ format, kbps }: Target, durationMs: Millis): number =>
  Math.ceil((durationMs * kbps * FORMATS[format].overhead) / 8) + HEADERS_BYTES;

/** What comes out of ffmpeg. */
export interface Output {
  readonly contentType: string;
  readonly options: readonly string[];
  /** The highest average bitrate, if it is known. */
  readonly kbps?: number;
}

/** Every device plays two channels at 44.1 kHz. */
const SOUND = ['-ac', '2', '-ar', '44100'];

export function transcoded({ format, kbps, gains }: Target): Output {
  const { encoder, muxer, contentType, overhead, options = [] }: Format = FORMATS[format];
  const sound = format === 'opus' ? ['-ac', '2'] : SOUND;
  return {
    contentType,
    kbps: kbps * overhead,
    options: ['-c:a', encoder, '-b:a', `${kbps}k`, ...sound, ...options, ...gainOptions(format, gains), '-f', muxer],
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

/** The sound as it is, for a player that begins in the middle. @returns undefined where it has to be transcoded */
export function cut(codec: string, gains?: Gains): Output | undefined {
  const tags = gainOptions(codec, gains);
  // Copying FLAC would keep the whole song's length and checksum in the header. Encoding it again loses nothing.
  if (codec === 'flac') return { contentType: 'audio/flac', options: ['-c:a', 'flac', ...tags, '-f', 'flac'] };
  const [muxer, contentType] = (Object.hasOwn(CUT, codec) && CUT[codec]) || [];
  return muxer === undefined || contentType === undefined
    ? undefined
    : { contentType, options: ['-c:a', 'copy', ...tags, '-f', muxer] };
}

/** No text from a file's name or tags is among these. The result is the same at each run.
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
