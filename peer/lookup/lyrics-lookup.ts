// Looks lyrics up on demand, and caches results and misses on this computer only, because they reveal listening.
//
// Anyone can tell a cached result from a new one. So a private listener's lookups have cache entries of their own, and
// the next person who opens that song causes the same requests as if nobody had.
import { codeOf, messageOf, PeerError } from '../../lib/errors.ts';
import { contentId } from '../../lib/ids.ts';
import { LOOKUP_LYRICS_APP_SONGS_MAX, LOOKUP_LYRICS_SONGS_MAX, LOOKUP_LYRICS_WAIT_MS } from '../../lib/limits.ts';
import type { FileDescription } from '../../lib/music/song.ts';
import type { Clock, Millis, WallClock } from '../../lib/time.ts';
import type { ThumbnailStore } from '../../storage/cache/thumbnail-store.ts';
import type { Lyrics } from '../../storage/scanner/tags/lyrics.ts';
import type { LookupClient } from './client.ts';
import { fetchLyrics, type LrclibPaths, lrclibPaths } from './lrclib.ts';

const MISS_KEPT_MS: Millis = 30 * 24 * 3_600_000;
/** Raising this version retries all remembered misses. Entries of release 0.6 have no version. */
const SEARCH_VERSION = 2;

export interface LyricsRequest {
  /** `view` and `button` are the web app's lyrics view and its explicit request for a lookup, and `app` is a music app.
   *  `prefetch` only reads the cache. */
  readonly from: 'view' | 'button' | 'app' | 'prefetch';
  /** Identifies the caller if their listening is private. */
  readonly privateListener: string | undefined;
}

interface CacheEntry {
  readonly version?: number;
  readonly at: WallClock;
  readonly lyrics: Lyrics | null;
}

interface LyricsLookupOptions {
  /** Part of each entry's name, because the store is kept when this computer moves to another house. */
  readonly network: string;
  readonly client: Pick<LookupClient, 'get' | 'isOn'>;
  readonly store: Pick<ThumbnailStore, 'read' | 'keep' | 'close'>;
  readonly clock: Clock;
}

const failed = (why: string, cause?: unknown): PeerError =>
  new PeerError('INTERNET_FAILED', `cannot look up the lyrics because ${why}; try again later`, { cause });

export class LyricsLookup {
  readonly #options: LyricsLookupOptions;
  readonly #pending = new Map<string, Promise<Lyrics | null>>();
  readonly #closing = new AbortController();

  constructor(options: LyricsLookupOptions) {
    this.#options = options;
  }

  /** @returns null if there are none, or lookups are off @throws PeerError NOT_LOOKED_UP, INTERNET_FAILED */
  async find(file: FileDescription, { from, privateListener }: LyricsRequest): Promise<Lyrics | null> {
    const { network, client } = this.#options;
    const paths = lrclibPaths(file);
    if (!paths) return null;

    const shared = contentId<string>(JSON.stringify([network, paths.exact]));
    const name = privateListener === undefined ? shared : contentId<string>(shared, privateListener);
    for (const each of new Set([name, shared])) {
      const cached = await this.#cached(each);
      if (cached) return cached.lyrics;
    }

    if (!client.isOn) return null;
    if (from === 'prefetch') throw new PeerError('NOT_LOOKED_UP', 'these lyrics have not been looked up yet');
    if (privateListener !== undefined && from !== 'button')
      throw new PeerError('NOT_LOOKED_UP', 'your listening is private, so lyrics are only looked up when you ask');

    let lookup = this.#pending.get(name);
    if (!lookup) {
      if (this.#pending.size >= (from === 'app' ? LOOKUP_LYRICS_APP_SONGS_MAX : LOOKUP_LYRICS_SONGS_MAX))
        throw failed('too many other songs are waiting');
      lookup = this.#fetch(name, paths).finally(() => this.#pending.delete(name));
      this.#pending.set(name, lookup);
    }
    return this.#waitFor(lookup);
  }

  async close(): Promise<void> {
    this.#closing.abort();
    await Promise.allSettled(this.#pending.values());
    await this.#options.store.close();
  }

  async #cached(name: string): Promise<CacheEntry | undefined> {
    const { store, clock } = this.#options;
    const bytes = await store.read(name);
    if (!bytes) return undefined;

    const entry = JSON.parse(Buffer.from(bytes).toString()) as CacheEntry;
    if (entry.lyrics) return entry;
    // A miss from far in the future was saved under a wrong clock.
    return entry.version === SEARCH_VERSION && Math.abs(clock.wall() - entry.at) < MISS_KEPT_MS ? entry : undefined;
  }

  async #fetch(name: string, paths: LrclibPaths): Promise<Lyrics | null> {
    const { client, store, clock } = this.#options;
    try {
      const lyrics = await fetchLyrics(client, paths, this.#closing.signal);
      const entry: CacheEntry = { version: SEARCH_VERSION, at: clock.wall(), lyrics };
      await store.keep(name, Buffer.from(JSON.stringify(entry)));
      return lyrics;
    } catch (error) {
      if (!client.isOn) return null;
      // A mistyped mirror needs fixing rather than another try.
      if (codeOf(error) === 'BAD_USAGE') throw new PeerError('INTERNET_FAILED', messageOf(error));
      throw failed('LRCLIB is unavailable', error);
    }
  }

  /** A slow lookup continues without its caller, so that the next try finds it in the cache. */
  #waitFor(lookup: Promise<Lyrics | null>): Promise<Lyrics | null> {
    return new Promise((resolve, reject) => {
      const cancel = this.#options.clock.after(LOOKUP_LYRICS_WAIT_MS, () => reject(failed('LRCLIB is too slow')));
      lookup.finally(cancel).then(resolve, reject);
    });
  }
}
