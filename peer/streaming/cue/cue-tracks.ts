// Presents a track of a cue sheet as a WAV file of its own, decoded on demand from the image, which is the audio file
// that the sheet divides. A whole song that a browser or a network speaker cannot decode is presented in the same way.
import { LRUCache } from 'lru-cache';
import { PeerError } from '../../../lib/errors.ts';
import type { FileId } from '../../../lib/ids.ts';
import { CHOSEN_FILES_MAX, CHUNK_BYTES } from '../../../lib/limits.ts';
import type { Excerpt, FileDescription } from '../../../lib/music/song.ts';
import type { Millis } from '../../../lib/time.ts';
import type { FileRange, FileReader } from '../../sharing/file-reader.ts';
import { Ffmpeg } from '../ffmpeg/ffmpeg.ts';
import { basicFormatOf, hasBasicLayout, with16Bits } from './basic-pcm.ts';
import { ffmpegImage } from './ffmpeg-image.ts';
import { flacImage } from './flac-image.ts';
import {
  audioIdOf,
  blockBytesOf,
  expectedSamples,
  type PcmFormat,
  pcmFormatOf,
  sampleAt,
  WAV_HEADER_BYTES,
  wavHeader,
} from './format.ts';
import type { Image, ImageFile } from './image.ts';
import { wavImage } from './wav-image.ts';

/** The decoders that need no ffmpeg, by the suffix of the file. */
const BUILT_IN = new Map([
  ['flac', flacImage],
  ['wav', wavImage],
]);

export interface CueTrack {
  /** Describes the WAV file. */
  readonly file: FileDescription;
  open(range: Omit<FileRange, 'file'>): AsyncGenerator<Uint8Array, void>;
}

export const needsFfmpeg = ({ suffix, excerpt }: FileDescription): PeerError =>
  new PeerError(
    'NEEDS_FFMPEG',
    (excerpt
      ? `tracks of a cue sheet can only be played from this .${suffix} file with ffmpeg; `
      : `this .${suffix} file can only be converted with ffmpeg; `) +
      'install ffmpeg on the computer that your player is connected to',
  );

export class CueTracks {
  readonly #files: Pick<FileReader, 'open'>;
  /** Decoders have their own process limit, because transcoders read from them and a shared limit could deadlock.
   *  A decoder mostly waits for its listener, so it needs no core of its own. */
  readonly #ffmpeg = new Ffmpeg({ cores: Infinity });
  /** Lengths of images in samples. Players open a track again for each range, and measuring can be slow. */
  readonly #lengths = new LRUCache<string, number>({ max: CHOSEN_FILES_MAX });

  constructor(files: Pick<FileReader, 'open'>) {
    this.#files = files;
  }

  /** False for a cue track or a conversion to WAV that needs ffmpeg, if this computer has none. */
  async canDecode({ excerpt, suffix }: FileDescription, format?: 'wav'): Promise<boolean> {
    return !(excerpt || format) || BUILT_IN.has(suffix) || this.#ffmpeg.isInstalled();
  }

  /** Whether `openBasic` works for this song on this computer. */
  async canDecodeBasic({ suffix, details }: FileDescription): Promise<boolean> {
    return (BUILT_IN.has(suffix) && hasBasicLayout(details)) || this.#ffmpeg.isInstalled();
  }

  /** @param file any file of the image
   *  @returns undefined if the song is a whole file
   *  @throws PeerError NEEDS_FFMPEG, SONG_UNAVAILABLE, BAD_FILE */
  async open(
    track: FileDescription,
    file: FileDescription,
    signal: AbortSignal = new AbortController().signal,
  ): Promise<CueTrack | undefined> {
    if (!track.excerpt) return undefined;
    const image = await this.#imageOf(track, file, signal);
    return asWav(track, { image, ...(await this.#rangeOf(track.excerpt, image, file, signal)) }, signal);
  }

  /** A whole file as WAV. @throws PeerError NEEDS_FFMPEG, SONG_UNAVAILABLE, BAD_FILE */
  async openWhole(file: FileDescription, signal: AbortSignal = new AbortController().signal): Promise<CueTrack> {
    const image = await this.#imageOf(file, file, signal);
    return asWav(file, { image, first: 0, end: await this.#statedLengthOf(image, file, signal) }, signal);
  }

  /** A song or cue track from `fromMs` on, as a WAV that every network speaker plays.
   *  @throws PeerError NEEDS_FFMPEG, SONG_UNAVAILABLE, BAD_FILE */
  async openBasic(
    track: FileDescription,
    file: FileDescription,
    { fromMs, signal = new AbortController().signal }: { readonly fromMs: Millis; readonly signal?: AbortSignal },
  ): Promise<CueTrack> {
    const builtIn = await this.#builtInImageOf(file, signal);
    const isExact = builtIn !== undefined && hasBasicLayout(builtIn.format);
    const image = isExact
      ? with16Bits(builtIn)
      : await this.#ffmpegImageOf(track, file, basicFormatOf(pcmFormatOf(track)));
    // A length that is rounded to milliseconds would click between gapless songs, so it is only the fallback.
    const { first, end } = track.excerpt
      ? await this.#rangeOf(track.excerpt, image, file, signal)
      : { first: 0, end: await (isExact ? image.length(signal) : this.#statedLengthOf(image, file, signal)) };
    const start = Math.min(end, first + Math.round((fromMs * image.format.samplesPerSecond) / 1_000));
    const wav = asWav(
      { ...track, durationMs: Math.max(0, track.durationMs - fromMs) },
      { image, first: start, end },
      signal,
    );
    // The file id becomes the ETag, which has to differ from that of the song's other WAVs.
    return { ...wav, file: { ...wav.file, file: `${wav.file.file}.basic-${fromMs}` as FileId } };
  }

  close(): Promise<void> {
    return this.#ffmpeg.close();
  }

  async #imageOf(track: FileDescription, file: FileDescription, signal: AbortSignal): Promise<Image> {
    return (await this.#builtInImageOf(file, signal)) ?? this.#ffmpegImageOf(track, file, pcmFormatOf(track));
  }

  async #builtInImageOf(file: FileDescription, signal: AbortSignal): Promise<Image | undefined> {
    const builtIn = BUILT_IN.get(file.suffix);
    if (!builtIn) return undefined;
    const prefix: Uint8Array[] = [];
    for await (const part of this.#files.open({ file, start: 0, end: file.prefixBytes, signal })) prefix.push(part);
    return builtIn(this.#sourceOf(file), Buffer.concat(prefix));
  }

  async #ffmpegImageOf(track: FileDescription, file: FileDescription, format: PcmFormat): Promise<Image> {
    if (!(await this.#ffmpeg.isInstalled())) throw needsFfmpeg({ ...track, suffix: file.suffix });
    return ffmpegImage(this.#sourceOf(file), format, this.#ffmpeg);
  }

  #sourceOf(file: FileDescription): ImageFile {
    return { file, read: (range) => this.#files.open({ file, ...range }) };
  }

  /** The samples [first, end) of the image that a cue track covers. */
  async #rangeOf(
    { startFrames, endFrames }: Excerpt,
    image: Image,
    file: FileDescription,
    signal: AbortSignal,
  ): Promise<{ readonly first: number; readonly end: number }> {
    const first = sampleAt(startFrames, image.format);
    const end = endFrames === null ? await this.#lengthOf(image, file, signal) : sampleAt(endFrames, image.format);
    if (end <= first) throw new PeerError('BAD_FILE', 'the cue sheet starts this track after the end of its file');
    return { first, end };
  }

  /** The stated length is used if there is one, because measuring can mean fetching the whole file before it plays. */
  async #statedLengthOf(image: Image, file: FileDescription, signal: AbortSignal): Promise<number> {
    const stated = expectedSamples({ startFrames: 0, endFrames: null }, file.durationMs, image.format);
    return stated || this.#lengthOf(image, file, signal);
  }

  async #lengthOf(image: Image, { song }: FileDescription, signal: AbortSignal): Promise<number> {
    const key = `${song} ${image.format.samplesPerSecond}`;
    const length = this.#lengths.get(key) ?? (await image.length(signal));
    this.#lengths.set(key, length);
    return length;
  }
}

/** The samples [first, end) of an image as a WAV file. */
function asWav(
  track: FileDescription,
  { image, first, end }: { readonly image: Image; readonly first: number; readonly end: number },
  signal: AbortSignal,
): CueTrack {
  const payloadBytes = (end - first) * blockBytesOf(image.format);
  const header = wavHeader(image.format, payloadBytes);
  const sizes = { prefixBytes: WAV_HEADER_BYTES, payloadBytes, suffixBytes: 0 };
  return {
    file: { ...track, ...sizes, file: audioIdOf(track) as string as FileId, codec: 'wav', suffix: 'wav' },
    open: (range) => wavRange({ image, header, first }, { signal, ...range }),
  };
}

/** Exactly the bytes [start, end) of the WAV file whose audio begins at sample `first` of the image. */
async function* wavRange(
  { image, header, first }: { readonly image: Image; readonly header: Buffer; readonly first: number },
  { start, end, signal }: { readonly start: number; readonly end: number; readonly signal: AbortSignal },
): AsyncGenerator<Uint8Array, void> {
  // The header waits for the first samples, so that an unreadable image is an error rather than a broken file.
  let front = header.subarray(start, end);
  const from = Math.max(0, start - WAV_HEADER_BYTES);
  let left = end - WAV_HEADER_BYTES - from;
  if (left > 0) {
    const blockBytes = blockBytesOf(image.format);
    const range = { start: first + Math.floor(from / blockBytes), end: first + Math.ceil((from + left) / blockBytes) };
    let skip = from % blockBytes;
    for await (const samples of image.samples(range, signal)) {
      const part = samples.subarray(skip, skip + left);
      skip = Math.max(0, skip - samples.byteLength);
      left -= part.byteLength;
      yield front.byteLength > 0 ? Buffer.concat([front, part]) : part;
      front = Buffer.alloc(0);
      if (left === 0) return;
    }
  }
  if (front.byteLength > 0) yield front;
  // An image that is shorter than it claims ends in silence, because the length has been promised.
  for (; left > 0; left -= CHUNK_BYTES) yield Buffer.alloc(Math.min(left, CHUNK_BYTES));
}
