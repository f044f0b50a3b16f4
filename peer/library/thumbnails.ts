// Covers in the sizes that clients ask for: from this computer's disk, else from a computer that has the cover, else
// made from the original, else from a larger thumbnail. A cover with too many pixels gets a placeholder, and any other
// that cannot be shrunk is sent whole.
import pLimit from 'p-limit';
import { codeOf, PeerError } from '../../lib/errors.ts';
import { PIECE_BYTES_MAX, THUMBNAIL_REQUESTS_AT_ONCE, THUMBNAIL_TIMEOUT_MS } from '../../lib/limits.ts';
import type { ThumbnailStore } from '../../storage/cache/thumbnail-store.ts';
import type { ByteHandler } from '../sharing/server.ts';
import { parseThumbnailParams, requestThumbnail, type ThumbnailSpec } from '../sharing/thumbnail-request.ts';
import { unlessAborted } from '../sharing/waiting.ts';
import type { Pictures } from './artwork.ts';
import type { PictureDecoder } from './picture-decoder.ts';
import { looksComplete } from '../../lib/pictures/picture-structure.ts';
import { pictureTypeOf } from '../../lib/pictures/picture-type.ts';
import { placeholder } from './placeholder.ts';

export interface ThumbnailsOptions {
  /** Part of each stored name, so that what one network's computers sent never shows in another network. */
  readonly network: string;
  readonly store: Pick<ThumbnailStore, 'keep' | 'names' | 'read'>;
  readonly pictures: Pick<Pictures, 'holdersOf' | 'holds' | 'localCover' | 'withCover'>;
  readonly decoder: Pick<PictureDecoder, 'shrink' | 'shrinkLocal'>;
  /** Whether a cover belongs to songs that are no longer shared, so that its stored thumbnails must not be shown. */
  readonly isWithheld: (cover: string) => Promise<boolean>;
  readonly onSent: (bytes: number) => void;
}

interface Made {
  readonly picture: Uint8Array;
  /** False for an original that this computer couldn't decode. */
  readonly isThumbnail: boolean;
}

export class Thumbnails {
  readonly #options: ThumbnailsOptions;
  readonly #requests = pLimit(THUMBNAIL_REQUESTS_AT_ONCE);
  readonly #getting = new Map<string, Promise<Uint8Array | null>>();
  /** Thumbnails being made here. Other computers wait only for these, so two computers never wait for each other. */
  readonly #making = new Map<string, Promise<Made | null>>();

  constructor(options: ThumbnailsOptions) {
    this.#options = options;
  }

  /** Clients that want the same thumbnail share the work, so it goes on when one of them disconnects.
   *  @param side longest side in pixels @param options.jpeg as for `PictureDecoder.shrink`
   *  @returns null if no online computer has the cover */
  get(cover: string, side: number, { jpeg = false } = {}): Promise<Uint8Array | null> {
    const spec = { cover, side, jpeg };
    const name = this.#nameOf(spec);
    return shared(this.#getting, name, async () => {
      if (await this.#options.isWithheld(cover)) return null;
      const found = (await this.#options.store.read(name)) ?? (await this.#fromHolder(spec));
      return found ?? (await this.#make(spec))?.picture ?? (await this.#fromLarger(spec));
    });
  }

  /** Answers other computers, for the covers that they could fetch whole from this one. */
  readonly handle: ByteHandler = async (params, { signal }) => {
    const { pictures, onSent } = this.#options;
    const { song, offset, ...spec } = parseThumbnailParams(params);
    const made = (await pictures.holds(spec.cover, song)) ? await unlessAborted(this.#make(spec), signal) : null;
    if (!made?.isThumbnail) throw new PeerError('NOT_FOUND', 'this computer cannot make that thumbnail');
    const bytes = made.picture.subarray(offset, offset + PIECE_BYTES_MAX);
    return { bytes, sent: (failure) => void (failure || onSent(bytes.byteLength)) };
  };

  #nameOf({ cover, side, jpeg }: ThumbnailSpec): string {
    return `${this.#options.network}-${cover}-${side}${jpeg ? '-jpeg' : ''}`;
  }

  /** Holders are asked one after the other. Asking a second while the first is decoding would double the work. */
  async #fromHolder(spec: ThumbnailSpec): Promise<Uint8Array | undefined> {
    const { pictures, store } = this.#options;
    if ((await pictures.holdersOf(spec.cover)).length === 0) return undefined;
    return this.#requests(async () => {
      const signal = AbortSignal.timeout(THUMBNAIL_TIMEOUT_MS);
      // A computer may have gone offline during the wait.
      for (const { link, song } of await pictures.holdersOf(spec.cover)) {
        const picture = await requestThumbnail(link, { ...spec, song }, signal).catch(() => undefined);
        if (!picture || !looksComplete(picture) || (spec.jpeg && pictureTypeOf(picture) !== 'image/jpeg')) continue;
        await store.keep(this.#nameOf(spec), picture);
        return picture;
      }
      return undefined;
    });
  }

  /** The last resort, because compressing a picture twice blurs it a little. */
  async #fromLarger(spec: ThumbnailSpec): Promise<Uint8Array | null> {
    const { network, decoder, store } = this.#options;
    const prefix = `${network}-${spec.cover}-`;
    const sideOf = (name: string): number => Number.parseInt(name.slice(prefix.length), 10);
    const larger = (await store.names()).filter((name) => name.startsWith(prefix) && sideOf(name) >= spec.side);
    const [largest] = larger.sort((a, b) => sideOf(b) - sideOf(a));

    const picture = largest === undefined ? undefined : await store.read(largest);
    const small = picture && (await decoder.shrink(picture, spec.side, { jpeg: spec.jpeg }).catch(() => undefined));
    if (small) await store.keep(this.#nameOf(spec), small);
    return small ?? null;
  }

  #make(spec: ThumbnailSpec): Promise<Made | null> {
    const { store } = this.#options;
    const name = this.#nameOf(spec);
    return shared(this.#making, name, async () => {
      const stored = await store.read(name);
      if (stored) return { picture: stored, isThumbnail: true };

      const made = await this.#shrink(spec);
      if (made?.isThumbnail) await store.keep(name, made.picture);
      return made;
    });
  }

  /** The decoder reads a local cover itself if it can. Otherwise the original is read here, from wherever it is. */
  async #shrink({ cover, side, jpeg }: ThumbnailSpec): Promise<Made | null> {
    const { pictures, decoder } = this.#options;

    const local = await pictures.localCover(cover);
    const first = local && (await decoder.shrinkLocal(local, side, { jpeg }).catch(afterFailure));
    if (first) return { picture: first, isThumbnail: true };

    return pictures.withCover(cover, async (whole) => {
      // A picture that has just crashed or hung the decoder gets no second try.
      const small = first === null ? null : await decoder.shrink(whole, side, { jpeg }).catch(afterFailure);
      // A browser may still be able to show a picture that the decoder cannot read.
      return small ? { picture: small, isThumbnail: true } : { picture: whole, isThumbnail: false };
    });
  }
}

/** @returns the placeholder for a picture with too many pixels, and null after any other failure of the decoder */
const afterFailure = (error: unknown): Uint8Array | null => (codeOf(error) === 'TOO_LARGE' ? placeholder() : null);

/** Joins the running job of that name, or starts it. */
function shared<T>(running: Map<string, Promise<T>>, name: string, job: () => Promise<T>): Promise<T> {
  return running.getOrInsertComputed(name, () => job().finally(() => running.delete(name)));
}
