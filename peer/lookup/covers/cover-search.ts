// Searches for the covers of albums that have none, newest album first, on one computer of the house.
import type { Task } from '../../../lib/async/task.ts';
import type { Tasks } from '../../../lib/async/tasks.ts';
import { contentId } from '../../../lib/ids.ts';
import type { Clock, Millis, WallClock } from '../../../lib/time.ts';
import type { ThumbnailStore } from '../../../storage/cache/thumbnail-store.ts';
import type { Album } from '../../../storage/library/album-artist-genre.ts';
import type { Catalog } from '../../../storage/library/catalog.ts';
import type { FoundCover } from '../../user-data/lookup.ts';
import type { People } from '../../user-data/user-data.ts';
import type { LookupClient } from '../client.ts';
import { type AlbumQuery, albumQuery } from './album-query.ts';
import type { FoundPictures } from './found-pictures.ts';
import { coverSources } from './identify.ts';

const DAY_MS: Millis = 86_400_000;
const MISS_MS: Millis = 30 * DAY_MS;
/** Raising the number in this label retries all remembered misses. */
const MISS_LABEL = 'cover miss 2';
/** Lets the rest of an album's songs arrive. */
const DELAY_MS: Millis = 2_000;
/** The pause after a failure doubles each time. */
const RETRY_MS = { first: 5_000, max: 3_600_000 };

export interface CoverSearchOptions {
  readonly client: Pick<LookupClient, 'get' | 'isBackgroundComputer'>;
  readonly clock: Clock;
  readonly tasks: Tasks;
  readonly catalog: Pick<Catalog, 'library' | 'songs'>;
  readonly people: Pick<People, 'lookup' | 'settled'>;
  readonly pictures: Pick<FoundPictures, 'add'>;
  /** Holds the time of each miss under a hash of its query, so that an album with new tags is looked up again. */
  readonly misses: Pick<ThumbnailStore, 'keep' | 'read'>;
  readonly onError: (error: unknown) => void;
}

export class CoverSearch {
  readonly task: Task;
  readonly #options: CoverSearchOptions;
  /** Saves reading the songs of unchanged albums at every run. */
  readonly #missedAt = new Map<Album, WallClock>();
  /** These go last, so that an album that always fails holds up no other. */
  readonly #failedAt = new WeakMap<Album, WallClock>();
  #libraryVersion = 0;
  #retryMs: Millis = 0;

  constructor(options: CoverSearchOptions) {
    this.#options = options;
    const { tasks, onError } = options;
    this.task = tasks.add('cover lookup', { repeatMs: DAY_MS, onError }, (signal) => this.#run(signal));
  }

  /** Call this when the library has changed, online lookups were turned on or off, or this computer has gained or
   *  lost the job of making background lookups. */
  changed(): void {
    if (this.#isActive) return this.task.runWithin(this.#retryMs || DELAY_MS);
    this.#retryMs = 0;
    void this.task.cancel();
  }

  get #isActive(): boolean {
    return this.#options.client.isBackgroundComputer;
  }

  async #run(signal: AbortSignal): Promise<void> {
    const { catalog, people, clock } = this.#options;
    await people.settled();
    const library = await catalog.library();
    for (const album of library.changesSince(this.#libraryVersion)?.albums ?? this.#missedAt.keys())
      this.#missedAt.delete(album);
    this.#libraryVersion = library.version;

    const albums = library.albums('newest').filter((album) => this.#isDue(album));
    albums.sort((a, b) => (this.#failedAt.get(a) ?? 0) - (this.#failedAt.get(b) ?? 0));
    for (const album of albums) {
      if (signal.aborted || !this.#isActive) return;
      try {
        if (this.#isDue(album)) await this.#lookUp(album, signal);
      } catch (error) {
        if (signal.aborted || !this.#isActive) return;
        this.#failedAt.set(album, clock.wall());
        this.#retryMs = Math.min(2 * this.#retryMs || RETRY_MS.first, RETRY_MS.max);
        this.task.runWithin(this.#retryMs);
        throw error;
      }
    }
  }

  #isDue(album: Album): boolean {
    if (album.isEmpty || album.hasCover || this.#isRecent(this.#missedAt.get(album))) return false;
    const rejected = this.#options.people.lookup.rejectedCovers();
    return ![album.id, ...album.formerIds].some((id) => rejected.has(id));
  }

  #isRecent(time: WallClock | undefined): time is WallClock {
    return time !== undefined && Math.abs(this.#options.clock.wall() - time) < MISS_MS;
  }

  async #lookUp(album: Album, signal: AbortSignal): Promise<void> {
    const { catalog, people, misses, clock } = this.#options;
    const { id, facts } = album;
    const songs = await catalog.songs([...album.songs].map((song) => song.id).sort());
    const files = songs.flatMap((song) => song?.shown.description ?? []);
    const query = albumQuery(files, facts.artist);

    const key = contentId<string>(MISS_LABEL, JSON.stringify(query));
    const stored = await misses.read(key);
    const missedAt = stored && Number(Buffer.from(stored).toString());
    if (this.#isRecent(missedAt)) return void this.#missedAt.set(album, missedAt);

    const found = await this.#find(query, signal);
    signal.throwIfAborted();
    this.#retryMs = 0;

    if (found) return void (await people.lookup.setFoundCover(id, found));
    this.#missedAt.set(album, clock.wall());
    await misses.keep(key, Buffer.from(String(clock.wall())));
  }

  async #find(query: AlbumQuery, signal: AbortSignal): Promise<FoundCover | undefined> {
    const { client, pictures } = this.#options;
    const failures: unknown[] = [];
    for await (const source of coverSources({ client, signal }, query)) {
      const cover = await pictures.add(source, signal).catch((error: unknown) => void failures.push(error));
      if (cover) return { ...source, cover };
    }
    if (failures.length > 0) throw failures[0];
    return undefined;
  }
}
