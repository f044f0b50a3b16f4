// Caches covers in the sizes that clients ask for. A cover that cannot be shrunk is sent whole.
import { LRUCache } from 'lru-cache';
import { HTTP_SMALL_PICTURES_BYTES } from '../../lib/limits.ts';
import { type PictureDecoder, pictureDecoder } from './picture-decoder.ts';

export class Thumbnails {
  readonly #decoder: PictureDecoder;
  readonly #made = new LRUCache<string, Uint8Array>({
    maxSize: HTTP_SMALL_PICTURES_BYTES,
    sizeCalculation: (bytes) => bytes.byteLength,
  });
  readonly #making = new Map<string, Promise<Uint8Array | null>>();

  constructor(decoder: PictureDecoder = pictureDecoder) {
    this.#decoder = decoder;
  }

  /** @param side longest side in pixels @param read gets the whole picture
   *  @param options.jpeg as for `PictureDecoder.shrink` @returns null if `read` does */
  async get(
    id: string,
    side: number,
    read: () => Promise<Uint8Array | null>,
    { jpeg = false } = {},
  ): Promise<Uint8Array | null> {
    const key = `${id} ${side} ${jpeg}`;
    const known = this.#made.get(key) ?? this.#making.get(key);
    if (known !== undefined) return known;
    const making = this.#make(side, jpeg, read).finally(() => this.#making.delete(key));
    this.#making.set(key, making);
    const small = await making;
    if (small !== null) this.#made.set(key, small);
    return small;
  }

  async #make(side: number, jpeg: boolean, read: () => Promise<Uint8Array | null>): Promise<Uint8Array | null> {
    const whole = await read();
    // A browser may still be able to show a picture that the decoder refuses.
    return whole && this.#decoder.shrink(whole, side, { jpeg }).catch(() => whole);
  }
}
