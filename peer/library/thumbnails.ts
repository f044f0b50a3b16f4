// Shrinks covers to the size in which a page shows them. The package `sharp` does the work. Some machines cannot install
// its compiled parts, and send the whole picture instead.
import { availableParallelism } from 'node:os';
import { LRUCache } from 'lru-cache';
import { HTTP_PICTURE_PIXELS_MAX, HTTP_SMALL_PICTURES_BYTES } from '../../lib/limits.ts';
import { pictureTypeOf } from './picture-type.ts';

/** Pictures that are shrunk at the same time, if the machine has enough cores. */
const AT_ONCE_MAX = 2;
const QUALITY = 82;

/** The part of `sharp` that is used here. Where the package is missing, its own types are missing too. */
interface Picture {
  metadata(): Promise<{
    readonly width?: number;
    readonly height?: number;
    readonly format?: string;
    readonly hasAlpha?: boolean;
  }>;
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
  (bytes: Uint8Array, options: { readonly limitInputPixels: number }): Picture;
  cache(kept: false): void;
  concurrency(threads: number): void;
}

let loading: Promise<Sharp | undefined> | undefined;

// @ts-ignore: where the package is missing its types are too
const importSharp = (): Promise<{ readonly default: Sharp }> => import('sharp');

/** Loads `sharp` when the first small picture is requested. */
const loadSharp = (): Promise<Sharp | undefined> =>
  (loading ??= importSharp().then(
    ({ default: sharp }) => {
      sharp.cache(false);
      sharp.concurrency(1);
      return sharp;
    },
    () => undefined,
  ));

export class SmallPictures {
  readonly #load: () => Promise<Sharp | undefined>;
  readonly #made = new LRUCache<string, Uint8Array>({
    maxSize: HTTP_SMALL_PICTURES_BYTES,
    sizeCalculation: (bytes) => bytes.byteLength,
  });
  readonly #making = new Map<string, Promise<Uint8Array | null>>();
  readonly #atOnce: number;
  #running = 0;
  readonly #waiting: (() => void)[] = [];

  /** @param cores number of cores of this machine. One is left to the music if there are two or more. */
  constructor(load = loadSharp, cores = availableParallelism()) {
    this.#load = load;
    this.#atOnce = Math.max(1, Math.min(AT_ONCE_MAX, cores - 1));
  }

  /** @param side longest side in pixels @param read gets the whole picture @returns null if `read` does */
  async get(id: string, side: number, read: () => Promise<Uint8Array | null>): Promise<Uint8Array | null> {
    const key = `${id} ${side}`;
    const known = this.#made.get(key) ?? this.#making.get(key);
    if (known !== undefined) return known;
    const making = this.#make(side, read).finally(() => this.#making.delete(key));
    this.#making.set(key, making);
    const small = await making;
    if (small !== null) this.#made.set(key, small);
    return small;
  }

  async #make(side: number, read: () => Promise<Uint8Array | null>): Promise<Uint8Array | null> {
    const whole = await read();
    // Bytes that no browser shows as a picture are not worth the work, and may be anything.
    const sharp = whole !== null && pictureTypeOf(whole) !== undefined ? await this.#load() : undefined;
    if (whole === null || sharp === undefined) return whole;
    await this.#begin();
    try {
      return await shrink(sharp, whole, side);
    } catch {
      // A browser may still show a picture that sharp refuses.
      return whole;
    } finally {
      this.#running -= 1;
      this.#waiting.shift()?.();
    }
  }

  async #begin(): Promise<void> {
    while (this.#running >= this.#atOnce) await new Promise<void>((resolve) => this.#waiting.push(resolve));
    this.#running += 1;
  }
}

async function shrink(sharp: Sharp, whole: Uint8Array, side: number): Promise<Uint8Array> {
  const picture = sharp(whole, { limitInputPixels: HTTP_PICTURE_PIXELS_MAX });
  const { width = 0, height = 0, format, hasAlpha } = await picture.metadata();
  if (Math.max(width, height) <= side) return whole;
  const smaller = picture.rotate().resize({ width: side, height: side, fit: 'inside', withoutEnlargement: true });
  // Old apps know no WebP, and JPEG has no transparent parts.
  const other = hasAlpha ? 'png' : 'jpeg';
  const small = await smaller.toFormat(format === 'webp' ? 'webp' : other, { quality: QUALITY }).toBuffer();
  return small.byteLength < whole.byteLength ? small : whole;
}
