// Chooses the form in which a network speaker gets a song: the file itself if the device plays it, else WAV, else MP3.
import { PeerError } from '../../lib/errors.ts';
import type { FileDescription } from '../../lib/music/song.ts';
import type { Millis } from '../../lib/time.ts';
import { hasBasicLayout } from './cue/basic-pcm.ts';

export interface RendererFormat {
  readonly kind: 'file' | 'wav' | 'mp3' | 'live';
  readonly suffix: string;
  /** In the renderer's own spelling. */
  readonly contentType: string;
  /** The time in the song at which the stream begins. */
  readonly startMs: Millis;
}

export interface RendererRequest {
  /** The content types that the renderer says it plays. */
  readonly contentTypes: readonly string[];
  readonly fromMs: Millis;
}

/** Whether this computer can convert the song. Asked only when necessary, because the first check starts ffmpeg. */
export type CanConvert = (kind: 'wav' | 'mp3') => Promise<boolean>;

interface FileType {
  /** The spellings of its content type, the standard one first. */
  readonly types: readonly string[];
  /** A container's type only promises its usual codec, so the renderer must also list one of these. */
  readonly codecTypes?: readonly string[];
  readonly bitsMax?: number;
}

const MP3 = ['audio/mpeg', 'audio/mp3', 'audio/x-mp3', 'audio/x-mpeg', 'audio/mpeg3'];
const WAV = ['audio/wav', 'audio/x-wav', 'audio/wave', 'audio/vnd.wave'];
const MP4 = ['audio/mp4', 'audio/x-m4a', 'audio/m4a'];
const OGG = ['audio/ogg', 'application/ogg', 'audio/x-ogg'];
const OPUS = ['audio/opus', 'audio/x-opus', 'audio/x-opus+ogg'];

/** By suffix and codec. Raw AAC is left out because Sonos refuses it as a track. */
const FILE_TYPES = new Map<string, FileType>([
  ['mp3 mp3', { types: MP3 }],
  ['flac flac', { types: ['audio/flac', 'audio/x-flac'], bitsMax: 24 }],
  ['wav wav', { types: WAV, bitsMax: 16 }],
  ['aiff aiff', { types: ['audio/aiff', 'audio/x-aiff'], bitsMax: 16 }],
  ['m4a aac', { types: MP4 }],
  ['m4a alac', { types: MP4, codecTypes: ['audio/alac', 'audio/x-alac'], bitsMax: 24 }],
  ['ogg vorbis', { types: [...OGG, 'audio/x-vorbis+ogg', 'audio/vorbis', 'audio/x-vorbis'] }],
  ['opus opus', { types: [...OGG, ...OPUS], codecTypes: OPUS }],
  ['wma wma', { types: ['audio/x-ms-wma', 'audio/wma'], bitsMax: 16 }],
  ['ape ape', { types: ['audio/x-ape', 'audio/ape'] }],
  ['wv wavpack', { types: ['audio/x-wavpack', 'audio/wavpack'] }],
]);

/** Assumed for a renderer that lists no audio types, or a wildcard. */
const COMMON_TYPES = ['audio/mpeg', 'audio/flac', 'audio/wav', 'audio/mp4'];
const WILDCARDS = ['*', '*/*', 'audio/*'];

/** A stream that is asked to begin at the very end still gets this much audio, because an empty one is an error. */
const TAIL_MS: Millis = 250;

/** @throws PeerError NEEDS_FFMPEG, UNSUPPORTED */
export async function rendererFormatOf(
  file: FileDescription,
  { contentTypes, fromMs }: RendererRequest,
  canConvert: CanConvert,
): Promise<RendererFormat> {
  const listed = listedTypes(contentTypes);
  const startMs = Math.max(0, Math.min(fromMs, Math.floor(file.durationMs) - TAIL_MS));

  const unchanged = unchangedFormatOf(file, listed);
  if (unchanged && startMs === 0) return unchanged;

  const wav = WAV.find((type) => listed.has(type));
  if (wav && (await canConvert('wav'))) return { kind: 'wav', suffix: 'wav', contentType: wav, startMs };
  const mp3 = MP3.find((type) => listed.has(type));
  if (mp3 && (await canConvert('mp3'))) return { kind: 'mp3', suffix: 'mp3', contentType: mp3, startMs };
  if (unchanged) return unchanged;

  const what = hasBasicLayout(file.details)
    ? `this .${file.suffix} file`
    : `this high-resolution or surround .${file.suffix} file`;
  if (!wav && !mp3)
    throw new PeerError('UNSUPPORTED', `the speaker can't play ${what}, and accepts neither WAV nor MP3 instead`);
  throw new PeerError(
    'NEEDS_FFMPEG',
    `${what} has to be converted for the speaker; install ffmpeg on the computer that controls the speaker`,
  );
}

function listedTypes(contentTypes: readonly string[]): ReadonlySet<string> {
  const types = contentTypes.map((type) => (type.split(';', 1)[0] as string).trim().toLowerCase());
  const isVague = types.some((type) => WILDCARDS.includes(type)) || !types.some((type) => type.startsWith('audio'));
  return new Set(isVague ? [...types, ...COMMON_TYPES] : types);
}

/** Renderers don't list their limits, and many refuse more than 48 kHz or two channels. So none is sent more. */
function unchangedFormatOf(file: FileDescription, listed: ReadonlySet<string>): RendererFormat | undefined {
  const { suffix, codec, details, excerpt } = file;
  const fileType = FILE_TYPES.get(`${suffix} ${codec}`);
  if (!fileType || excerpt || !hasBasicLayout(details)) return undefined;

  const { types, codecTypes = types, bitsMax = Infinity } = fileType;
  const contentType = types.find((type) => listed.has(type));
  if (!contentType || !codecTypes.some((type) => listed.has(type)) || details.bitsPerSample > bitsMax) return undefined;
  return { kind: 'file', suffix, contentType, startMs: 0 };
}
