// The pictures of found covers, which are those that were looked up online. They come from this computer's cache, else
// from another computer's, else from the Cover Art Archive again.
//
// `found-cover` [cover 16, offset] -> bytes: up to 128 KiB of a cached picture. The last piece is shorter.
import pLimit from 'p-limit';
import { checker } from '../../../lib/check.ts';
import { codeOf, PeerError } from '../../../lib/errors.ts';
import { contentId, idToBytes } from '../../../lib/ids.ts';
import { PIECE_BYTES_MAX, THUMBNAIL_BYTES_MAX, THUMBNAIL_REQUESTS_AT_ONCE } from '../../../lib/limits.ts';
import { pictureTypeOf } from '../../../lib/pictures/picture-type.ts';
import type { Clock, Millis } from '../../../lib/time.ts';
import type { ThumbnailStore } from '../../../storage/cache/thumbnail-store.ts';
import type { PictureDecoder } from '../../library/picture-decoder.ts';
import type { ByteHandler } from '../../sharing/server.ts';
import { requestPicture } from '../../sharing/thumbnail-request.ts';
import type { ChunkLink } from '../../transport/paths.ts';
import type { FoundCover } from '../../user-data/lookup.ts';
import type { LookupClient } from '../client.ts';

export const FOUND_COVER_METHOD = 'found-cover';

const SIDE = 500;
/** A browser has few connections, and needs one for audio. So all the covers of a page share one short wait. */
const PATIENCE_MS: Millis = 3_000;

const check = checker('BAD_MESSAGE');

export type Source = Omit<FoundCover, 'cover'>;

export interface FoundPicturesOptions {
  readonly client: Pick<LookupClient, 'get' | 'isOn'>;
  readonly clock: Clock;
  readonly store: Pick<ThumbnailStore, 'keep' | 'read'>;
  readonly decoder: Pick<PictureDecoder, 'shrink'>;
  /** The other computers that are online. */
  readonly links: () => readonly ChunkLink[];
  /** The source of a found cover. Undefined for a cover that wasn't found online, and for a rejected one. */
  readonly sourceOf: (cover: string) => Source | undefined;
}

export class FoundPictures {
  readonly #options: FoundPicturesOptions;
  readonly #requests = pLimit(THUMBNAIL_REQUESTS_AT_ONCE);
  readonly #refetching = new Map<string, Promise<Uint8Array | null>>();
  #patience: Promise<null> = Promise.resolve(null);

  constructor(options: FoundPicturesOptions) {
    this.#options = options;
  }

  /** Downloads a new cover into the cache. @returns its id, or null if the archive has no usable picture */
  async add(source: Source, signal: AbortSignal): Promise<string | null> {
    const picture = await this.#download(source, signal);
    if (!picture) return null;
    const cover = contentId<string>('found cover', picture);
    await this.#options.store.keep(cover, picture);
    return cover;
  }

  /** @returns null for a cover that `sourceOf` doesn't know, and for one that can't be had soon */
  async read(cover: string): Promise<Uint8Array | null> {
    const source = this.#options.sourceOf(cover);
    return source ? ((await this.#inHouse(cover)) ?? this.#refetch(cover, source)) : null;
  }

  /** Whether reading this cover would have to wait for the archive. */
  async needsInternet(cover: string): Promise<boolean> {
    return this.#options.sourceOf(cover) !== undefined && !(await this.#inHouse(cover));
  }

  readonly handle: ByteHandler = async (params) => {
    const { store, sourceOf } = this.#options;
    const [id, start] = check.list(params, 2);
    const cover = check.id<string>(id);
    const offset = check.count(start);
    const picture = sourceOf(cover) && (await store.read(cover));
    if (!picture) throw new PeerError('NOT_FOUND', 'this computer does not have that cover');
    return { bytes: picture.subarray(offset, offset + PIECE_BYTES_MAX) };
  };

  async #inHouse(cover: string): Promise<Uint8Array | undefined> {
    return (await this.#options.store.read(cover)) ?? this.#requests(() => this.#fromOthers(cover));
  }

  /** The archive may have replaced a picture since it got its id, so the id can't verify it. */
  async #fromOthers(cover: string): Promise<Uint8Array | undefined> {
    const { links, store } = this.#options;
    const request = { method: FOUND_COVER_METHOD, params: [idToBytes(cover)] };
    for (const link of links()) {
      const picture = await requestPicture(link, request, AbortSignal.timeout(PATIENCE_MS))
        .then((received) => received && this.#checked(received))
        .catch(() => undefined);
      if (!picture) continue;
      await store.keep(cover, picture);
      return picture;
    }
    return undefined;
  }

  /** A download that outlasts the wait goes on, so that the cover is there next time. */
  async #refetch(cover: string, source: Source): Promise<Uint8Array | null> {
    const { client, clock, store } = this.#options;
    if (!client.isOn) return null;
    if (this.#refetching.size === 0)
      this.#patience = new Promise((resolve) => clock.after(PATIENCE_MS, () => resolve(null), { ref: false }));
    const download = async (): Promise<Uint8Array | null> => {
      const picture = await this.#download(source).catch(() => null);
      if (picture) await store.keep(cover, picture);
      this.#refetching.delete(cover);
      return picture;
    };
    const running = this.#refetching.getOrInsertComputed(cover, download);
    return Promise.race([running, this.#patience]);
  }

  async #download({ entity, mbid }: Source, signal?: AbortSignal): Promise<Uint8Array | null> {
    const path = `/${entity}/${mbid}/front-${SIDE}`;
    const body = await this.#options.client.get('coverArt', path, { bytesMax: THUMBNAIL_BYTES_MAX, signal });
    // An error page is a failure, whereas a damaged picture will be just as damaged tomorrow.
    if (body && !pictureTypeOf(body)) throw new PeerError('BAD_MESSAGE', 'the Cover Art Archive sent no picture');
    return body && this.#checked(body);
  }

  async #checked(picture: Uint8Array): Promise<Uint8Array | null> {
    try {
      return (await this.#options.decoder.shrink(picture, SIDE, { verify: true })) ?? picture;
    } catch (error) {
      if (codeOf(error) === 'BAD_FILE' || codeOf(error) === 'TOO_LARGE') return null;
      throw error;
    }
  }
}
