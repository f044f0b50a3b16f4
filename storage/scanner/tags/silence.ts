// Reads the encoder delay and padding: silent samples that encoders add before and after a song. Gapless playback has
// to trim them, and each format stores their number in a different place.
import type { ByteSource, Range } from '../byte-source.ts';
import { boxesIn } from '../formats/layout-mp4.ts';
import type { OpenFile } from '../known-hashes.ts';
import type { ParsedTags } from './parse-tags.ts';

/** In samples; both are 0 when the file doesn't specify them. */
export interface Silence {
  readonly encoderDelay: number;
  readonly encoderPadding: number;
}

/** The largest combined size of the first frame's header, checksum and side information. */
const SIDE_INFO_END_MAX = 38;

const NONE: Silence = { encoderDelay: 0, encoderPadding: 0 };

/** LAME and FFmpeg start an MP3 with a silent frame, whose 'Xing' or 'Info' header has the delay and padding. */
function silenceOfMp3(source: ByteSource, payload: Range): Silence {
  const frame = source.read(payload.start, Math.min(256, payload.end - payload.start));
  const at = ['Xing', 'Info']
    .map((mark) => frame.indexOf(mark))
    .find((place) => place >= 0 && place <= SIDE_INFO_END_MAX);
  if (at === undefined || frame.byteLength < at + 8) return NONE;

  const flags = frame.readUInt32BE(at + 4);
  // The flags say which fields precede the encoder's name: frame count, byte count, seek table and quality.
  const fields = [4, 4, 100, 4].filter((_, i) => (flags & (1 << i)) !== 0);
  const encoder = at + 8 + fields.reduce((sum, bytes) => sum + bytes, 0);
  if (
    !/^(LAME|Lavc|Lavf|L3\.99)/.test(frame.toString('latin1', encoder, encoder + 5)) ||
    frame.byteLength < encoder + 24
  )
    return NONE;

  // Delay and padding have 12 bits each.
  const both = frame.readUIntBE(encoder + 21, 3);
  return { encoderDelay: both >> 12, encoderPadding: both & 0xfff };
}

/** iTunes writes both in hexadecimal into its own tag: ' 00000000 00000840 000001CA 00000000003F31F6'. */
function silenceInTags({ native }: ParsedTags): Silence {
  for (const tags of Object.values(native)) {
    const tag = tags.find(
      ({ id, value }) =>
        id.endsWith('iTunSMPB') || (value as { descriptor?: unknown } | null)?.descriptor === 'iTunSMPB',
    );
    const text = typeof tag?.value === 'string' ? tag.value : (tag?.value as { text?: string } | undefined)?.text;
    const [, delay, padding] = /^\s*[0-9A-F]{8} ([0-9A-F]{8}) ([0-9A-F]{8})/i.exec(text ?? '') ?? [];
    if (delay !== undefined && padding !== undefined)
      return { encoderDelay: Number.parseInt(delay, 16), encoderPadding: Number.parseInt(padding, 16) };
  }
  return NONE;
}

/** The body of the first box at this path of nested box names. */
function find(source: ByteSource, range: Range, [name, ...inner]: readonly string[]): Range | undefined {
  for (const box of boxesIn(source, range)) {
    if (box === undefined) return undefined;
    if (box.name === name) return inner.length === 0 ? box.body : find(source, box.body, inner);
  }
  return undefined;
}

/** Reads a time from a box: 4 bytes at `short`, or 8 bytes at `long` in a version 1 box. */
function timeAt(
  source: ByteSource,
  body: Range,
  { short, long }: { readonly short: number; readonly long: number },
): number {
  const bytes = source.read(body.start, 36);
  const isLong = bytes[0] === 1;
  const end = isLong ? long + 8 : short + 4;
  if (bytes.byteLength < end) return 0;
  return isLong ? Number(bytes.readBigUInt64BE(long)) : bytes.readUInt32BE(short);
}

/** The edit list of an MP4 file says which part of the audio is the song. */
function silenceOfMp4(source: ByteSource): Silence {
  const moov = find(source, { start: 0, end: source.size }, ['moov']);
  const track = moov && find(source, moov, ['trak']);
  const edits = track && find(source, track, ['edts', 'elst']);
  const media = track && find(source, track, ['mdia', 'mdhd']);
  const movie = moov && find(source, moov, ['mvhd']);
  if (!edits || !media || !movie) return NONE;

  // The header has version and flags, creation and modification times, the time scale, and the duration.
  const scaleOf = (header: Range): number => {
    const bytes = source.read(header.start, 24);
    const at = bytes[0] === 1 ? 20 : 12;
    return bytes.byteLength < at + 4 ? 0 : bytes.readUInt32BE(at);
  };

  const samplesPerSecond = scaleOf(media);
  const movieScale = scaleOf(movie);
  const samples = timeAt(source, media, { short: 16, long: 24 });
  const edited = timeAt(source, edits, { short: 8, long: 8 });
  const delay = timeAt(source, edits, { short: 12, long: 16 });
  const padding = movieScale > 0 ? samples - delay - Math.round((edited * samplesPerSecond) / movieScale) : 0;

  // An edit that skips more than a second isn't encoder delay or padding.
  const isSane = (value: number): boolean => value >= 0 && value < samplesPerSecond;
  return isSane(delay) && delay > 0 ? { encoderDelay: delay, encoderPadding: isSane(padding) ? padding : 0 } : NONE;
}

export function silenceOf({ source, layout, stream }: Omit<OpenFile, 'descriptor'>, parsed: ParsedTags): Silence {
  if (layout.container === 'mp3') return silenceOfMp3(source, layout.payload);
  if (stream !== undefined) return { encoderDelay: stream.preSkip, encoderPadding: 0 };
  const inTags = silenceInTags(parsed);
  return inTags.encoderDelay === 0 && layout.container === 'mp4' ? silenceOfMp4(source) : inTags;
}
