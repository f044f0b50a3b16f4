// Presents a track of a cue sheet as a WAV file of its own, decoded on demand from the image. A whole song that
// a browser cannot decode is presented in the same way.
import { LRUCache } from 'lru-cache';
import { PeerError } from '../../../lib/errors.ts';
import type { FileId, SongId } from '../../../lib/ids.ts';
import { CHOSEN_FILES_MAX, CHUNK_BYTES } from '../../../lib/limits.ts';
import type { FileDescription } from '../../../lib/music/song.ts';
import type { FileRange, FileReader } from '../../sharing/file-reader.ts';
import { Ffmpeg } from '../transcoding/ffmpeg.ts';
import { ffmpegImage } from './ffmpeg-image.ts';
import { flacImage } from './flac-image.ts';
import {
  audioIdOf,
  blockBytesOf,
  expectedSamples,
  pcmFormatOf,
  sampleAt,
  WAV_HEADER_BYTES,
  wavHeader,
} from './format.ts';
import type { Image, ImageFile } from './image.ts';
import { wavImage } from './wav-image.ts';

/** By the suffix of the file. */
const BUILT_IN = new Map([
  ['flac', flacImage],
  ['wav', wavImage],
]);
/** A decoder mostly waits for its listener, so many more can run than there are cores. */
const DECODERS_MAX = 32;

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
  /** Separate from the transcoder's, whose processes read from these and would otherwise wait for each other. */
  readonly #ffmpeg = new Ffmpeg({ atOnce: DECODERS_MAX });
  /** Lengths of images in samples. Players open a track again for each range, and measuring can be slow. */
  readonly #lengths = new LRUCache<SongId, number>({ max: CHOSEN_FILES_MAX });

  constructor(files: Pick<FileReader, 'open'>) {
    this.#files = files;
  }

  /** False for a cue track or a conversion to WAV that needs ffmpeg, if this computer has none. */
  async canDecode({ excerpt, suffix }: FileDescription, format?: 'wav'): Promise<boolean> {
    return !(excerpt || format) || BUILT_IN.has(suffix) || this.#ffmpeg.isInstalled();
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
    const { startFrames, endFrames } = track.excerpt;
    const first = sampleAt(startFrames, image.format);
    const end = endFrames === null ? await this.#lengthOf(image, file, signal) : sampleAt(endFrames, image.format);
    if (end <= first) throw new PeerError('BAD_FILE', 'the cue sheet starts this track after the end of its file');
    return asWav(track, { image, first, end }, signal);
  }

  /** A whole file as WAV. @throws PeerError NEEDS_FFMPEG, SONG_UNAVAILABLE, BAD_FILE */
  async openWhole(file: FileDescription, signal: AbortSignal = new AbortController().signal): Promise<CueTrack> {
    const image = await this.#imageOf(file, file, signal);
    // The stated length is used if there is one, because measuring can mean fetching the whole file before it plays.
    const end =
      expectedSamples({ startFrames: 0, endFrames: null }, file.durationMs, image.format) ||
      (await this.#lengthOf(image, file, signal));
    return asWav(file, { image, first: 0, end }, signal);
  }

  close(): Promise<void> {
    return this.#ffmpeg.close();
  }

  async #imageOf(track: FileDescription, file: FileDescription, signal: AbortSignal): Promise<Image> {
    const source: ImageFile = { file, read: (range) => this.#files.open({ file, ...range }) };
    const builtIn = BUILT_IN.get(file.suffix);
    if (builtIn) {
      const prefix: Uint8Array[] = [];
      for await (const part of this.#files.open({ file, start: 0, end: file.prefixBytes, signal })) prefix.push(part);
      const image = builtIn(source, Buffer.concat(prefix));
      if (image) return image;
    }
    if (!(await this.#ffmpeg.isInstalled())) throw needsFfmpeg({ ...track, suffix: file.suffix });
    return ffmpegImage(source, pcmFormatOf(track), this.#ffmpeg);
  }

  async #lengthOf(image: Image, { song }: FileDescription, signal: AbortSignal): Promise<number> {
    const length = this.#lengths.get(song) ?? (await image.length(signal));
    this.#lengths.set(song, length);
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
