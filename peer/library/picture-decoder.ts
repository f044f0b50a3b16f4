// Decodes and shrinks pictures with the optional package `sharp`. All decoding in the process goes through one queue,
// which limits both the cores and the memory in use.
import { availableParallelism } from 'node:os';
import { PeerError } from '../../lib/errors.ts';
import { HTTP_PICTURE_PIXELS_MAX, PICTURE_DECODING_BYTES_MAX } from '../../lib/limits.ts';
import { decodingBytes, type PictureHeader } from './picture-memory.ts';
import { looksComplete } from './picture-structure.ts';
import { pictureTypeOf } from './picture-type.ts';

/** Pictures that are decoded at the same time, if the computer has enough cores. */
const AT_ONCE_MAX = 2;
const QUALITY = 82;

/** The part of `sharp` that is used here. Where the package is missing, its own types are missing too. */
interface Picture {
  metadata(): Promise<PictureHeader>;
  rotate(): Picture;
  resize(size: {
    readonly width: number;
    readonly height: number;
    readonly fit: 'inside';
    readonly withoutEnlargement: true;
  }): Picture;
  toFormat(format: string, options: { readonly quality: number }): Picture;
  toBuffer(): Promise<Uint8Array>;
}
interface Sharp {
  (bytes: Uint8Array, options: { readonly limitInputPixels: false; readonly failOn: 'error' }): Picture;
  cache(kept: false): void;
  concurrency(threads: number): void;
}

let loading: Promise<Sharp | undefined> | undefined;

// @ts-ignore: where the package is missing its types are too
const importSharp = (): Promise<{ readonly default: Sharp }> => import('sharp');

/** Loads `sharp` when the first picture needs it. */
const loadSharp = (): Promise<Sharp | undefined> =>
  (loading ??= importSharp().then(
    ({ default: sharp }) => {
      sharp.cache(false);
      sharp.concurrency(1);
      return sharp;
    },
    () => undefined,
  ));

const unreadable = (cause?: unknown): PeerError =>
  new PeerError('BAD_FILE', 'this image is damaged or incomplete; choose another file', { cause });

export class PictureDecoder {
  readonly #load: () => Promise<Sharp | undefined>;
  /** Every job reserves at least this much of the memory budget, which limits how many run at once. */
  readonly #shareBytes: number;
  #freeBytes = PICTURE_DECODING_BYTES_MAX;
  readonly #waiting: { readonly bytes: number; readonly start: () => void }[] = [];

  /** @param cores number of cores of this computer. One is left to the music if there are two or more. */
  constructor(load = loadSharp, cores = availableParallelism()) {
    this.#load = load;
    this.#shareBytes = Math.floor(PICTURE_DECODING_BYTES_MAX / Math.max(1, Math.min(AT_ONCE_MAX, cores - 1)));
  }

  /** Shrinks a picture. Returns the original if it is small enough already, or if this computer has no decoder for it.
   *  @param side longest side in pixels
   *  @param options.verify decode even a picture that needs no shrinking, to find out whether it is intact
   *  @param options.jpeg always encode a baseline JPEG, the one format that every TV shows
   *  @throws PeerError BAD_FILE, TOO_LARGE */
  async shrink(whole: Uint8Array, side: number, { verify = false, jpeg = false } = {}): Promise<Uint8Array> {
    const type = pictureTypeOf(whole);
    if (type === undefined) throw new PeerError('BAD_FILE', 'this image is not a JPEG, PNG or WebP file');
    // Browsers can show BMP, but sharp cannot read it.
    const sharp = type === 'image/bmp' ? undefined : await this.#load();
    if (sharp === undefined) {
      if (verify && !looksComplete(whole)) throw unreadable();
      return whole;
    }
    // The pixels are counted below, for a clearer message. Mere warnings are ignored, as they are in browsers.
    const picture = sharp(whole, { limitInputPixels: false, failOn: 'error' });
    const header = await this.#run(0, () => picture.metadata());
    const { width, height, format, hasAlpha } = header;
    const fits = Math.max(width, height) <= side;
    if (fits && !verify && !jpeg) return whole;
    const bytes = decodingBytes(whole, header, side);
    if (width * height > HTTP_PICTURE_PIXELS_MAX || bytes > PICTURE_DECODING_BYTES_MAX)
      throw new PeerError(
        'TOO_LARGE',
        `this image is too large to process (${width} × ${height} pixels); resize it to ${side} pixels and try again`,
      );
    // Old apps don't support WebP, and JPEG has no transparency.
    const other = hasAlpha ? 'png' : 'jpeg';
    const small = await this.#run(bytes, () =>
      picture
        .rotate()
        .resize({ width: side, height: side, fit: 'inside', withoutEnlargement: true })
        .toFormat(jpeg ? 'jpeg' : format === 'webp' ? 'webp' : other, { quality: QUALITY })
        .toBuffer(),
    );
    return jpeg || (!fits && small.byteLength < whole.byteLength) ? small : whole;
  }

  /** Runs a job of sharp's in its turn, once the memory that it needs is free. */
  async #run<T>(neededBytes: number, job: () => Promise<T>): Promise<T> {
    const bytes = Math.max(Math.ceil(neededBytes), this.#shareBytes);
    await new Promise<void>((start) => {
      this.#waiting.push({ bytes, start });
      this.#startNext();
    });
    try {
      return await job();
    } catch (cause) {
      throw unreadable(cause);
    } finally {
      this.#freeBytes += bytes;
      this.#startNext();
    }
  }

  #startNext(): void {
    for (let next = this.#waiting[0]; next && next.bytes <= this.#freeBytes; next = this.#waiting[0]) {
      this.#waiting.shift();
      this.#freeBytes -= next.bytes;
      next.start();
    }
  }
}

/** The decoder that the whole process shares. */
export const pictureDecoder: PictureDecoder = new PictureDecoder();
