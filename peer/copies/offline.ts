// Keeps pinned albums and playlists on this computer as they change, and the whole library if it keeps a full copy.
// If it keeps the off-site backup, it also downloads the songs of other LANs.
// Downloads are queued a few at a time, and the queue is topped up as they finish.
import { say, THIS_COMPUTER } from '../../lib/advice.ts';
import type { Collection, PinnedCollectionJson } from '../../lib/api/copies.ts';
import type { Task } from '../../lib/async/task.ts';
import type { Tasks } from '../../lib/async/tasks.ts';
import { formatBytes } from '../../lib/text/bytes-text.ts';
import { PeerError } from '../../lib/errors.ts';
import type { PayloadId, PeerId, SongId } from '../../lib/ids.ts';
import { PINNED_COLLECTIONS_MAX } from '../../lib/limits.ts';
import { sizeOf } from '../../lib/music/song.ts';
import type { Millis } from '../../lib/time.ts';
import type { ChunkCache } from '../../storage/cache/chunk-cache.ts';
import type { LibrarySong } from '../../storage/library/album-artist-genre.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { Library } from '../../storage/library/library.ts';
import { subjectsOf, witnessesOf } from '../../storage/library/references.ts';
import { type Holders, machinesOf, type Song } from '../../storage/library/song-view.ts';
import type { HeldFile } from '../../storage/library/table/holder-table.ts';
import type { CollectionPin, PinStore } from '../../storage/pin-store.ts';
import type { Contents } from './fetching/collections.ts';
import type { Job } from './copier.ts';
import type { Copying } from './copying.ts';
import type { Lan } from './holders/lans.ts';
import { isDueOffsite } from './fetching/offsite.ts';

/** Leaves most of the queue for the copies that protect other songs. */
const QUEUED_MAX = 64;
/** With a full disk, a pass gives up after this many songs that don't fit. */
const SKIPPED_MAX = 1_000;
const DELAY_MS: Millis = 200;
/** Nothing announces that a disk has space again, so incomplete downloads are retried. */
const RETRY_MS: Millis = 60_000;

export interface OfflineOptions {
  readonly self: PeerId;
  readonly tasks: Tasks;
  readonly store: Pick<PinStore, 'collections' | 'pinCollection' | 'unpinCollection'>;
  readonly cache: Pick<ChunkCache, 'bytesMax' | 'complete' | 'has' | 'roomFor' | 'unusedBytes'>;
  readonly catalog: Pick<Catalog, 'complete' | 'library'>;
  readonly machines: Lan;
  readonly copying: Pick<Copying, 'comes' | 'has' | 'jobs' | 'takes' | 'unwant' | 'want'>;
  readonly contentsOf: (collection: Collection) => Promise<Contents | undefined>;
  /** Whether the cache gets every song that isn't in a music folder here. */
  readonly fullCopy: () => boolean;
  /** The rate limit of the off-site backup in bytes per second; undefined unless this computer keeps it. */
  readonly offsiteRate: () => number | undefined;
  /** Whether this song is also pinned on its own. */
  readonly isPinned: (payload: PayloadId) => boolean;
  readonly onError: (error: unknown) => void;
}

/** A pinned album or playlist, looked up in the library. */
interface Resolved {
  /** The pin as it is stored. The halves of an album that was split share theirs. */
  readonly collection: CollectionPin;
  /** Undefined if the album or playlist was deleted. */
  readonly contents: Contents | undefined;
  /** The encoding to keep for each song that is in the library. */
  readonly audios: readonly SongId[];
}

export class Offline {
  readonly #options: OfflineOptions;
  #resolved: readonly Resolved[] = [];
  #pinnedAudios: ReadonlySet<SongId> = new Set();
  /** The downloads that were queued for pinned collections, so that unpinning can cancel them. */
  readonly #requestedPins = new Map<SongId, PayloadId>();
  readonly #task: Task;

  constructor(options: OfflineOptions) {
    this.#options = options;
    const { tasks, onError } = options;
    this.#task = tasks.add('kept albums and playlists', { delayMs: DELAY_MS, onError }, () => this.#update());
  }

  /** Whether an encoding belongs to a pinned collection. Await `update` once before relying on this. */
  keeps(audio: SongId): boolean {
    return this.#pinnedAudios.has(audio);
  }

  /** Call this when songs, user data or computers have changed. */
  changed(): void {
    if (!this.#isIdle) this.#task.request();
  }

  update(): Promise<void> {
    return this.#task.exclusive(() => this.#update());
  }

  /** A deleted album or playlist is not listed. It stays pinned in case it is restored. */
  async list(): Promise<PinnedCollectionJson[]> {
    await this.update();
    const library = await this.#options.catalog.library();
    const listed = this.#resolved.flatMap(({ contents, ...resolved }) =>
      contents ? this.#describe(resolved, contents, library) : [],
    );
    // Albums that were merged may each have a pin.
    return [...new Map(listed.map((pin) => [`${pin.kind}/${pin.id}`, pin])).values()];
  }

  /** Pins or unpins an album or playlist. @throws PeerError NOT_FOUND, TOO_LARGE, DISK_FULL */
  set(asked: Collection, isPinned: boolean): Promise<void> {
    return this.#task.exclusive(async () => {
      await this.#update();
      await (isPinned ? this.#pin(asked) : this.#unpin(asked));
      await this.#update();
    });
  }

  async #pin(asked: Collection): Promise<void> {
    const { kind } = asked;
    const { contents, audios } = await this.#resolve(asked);
    if (!contents) {
      if (this.#storedUnder(asked).length > 0) return;
      throw new PeerError('NOT_FOUND', `there is no such ${kind}`);
    }
    if (this.#pinsOf(kind, contents.id).length > 0) return;

    this.#checkRoom(audios, await this.#options.catalog.library());
    // Freeing a slot may drop another pin, so it comes after every other reason to refuse.
    await this.#ensureFreePinSlot();
    await this.#store({ kind, id: contents.id });
  }

  async #unpin(asked: Collection): Promise<void> {
    const { kind } = asked;
    const pins = await this.#pinsMeantBy(asked);
    if (pins.length === 0) throw new PeerError('NOT_FOUND', "this computer wasn't asked to keep a copy of this");

    // The other halves of a split album get pins of their own first, so that a crash can't unpin them.
    const removed = new Set(pins.map(({ collection }) => collection));
    const otherHalves = this.#resolved.filter((each) => removed.has(each.collection) && !pins.includes(each));
    for (const id of new Set(otherHalves.flatMap(({ contents }) => contents?.id ?? []))) {
      const hasOwnPin = this.#pinsOf(kind, id).some(({ collection }) => !removed.has(collection));
      if (!hasOwnPin) await this.#store({ kind, id });
    }

    for (const pin of removed) await this.#options.store.unpinCollection(pin);
  }

  /** A page or script may still use the id that a pin was stored under. That id means the pin, unless it is another
   *  collection's current id by now. */
  async #pinsMeantBy(asked: Collection): Promise<Resolved[]> {
    const opened = await this.#options.contentsOf(asked);
    const stored = opened?.id === asked.id ? [] : this.#storedUnder(asked);
    const meant = stored.find(({ contents }) => contents?.id === opened?.id) ?? stored[0];
    if (meant) return meant.contents ? this.#pinsOf(asked.kind, meant.contents.id) : [meant];
    return opened ? this.#pinsOf(asked.kind, opened.id) : [];
  }

  /** Retagging an album or restoring a playlist changes its id, so pins are compared by their current ids. */
  #pinsOf(kind: Collection['kind'], currentId: string): Resolved[] {
    return this.#resolved.filter(({ collection, contents }) => collection.kind === kind && contents?.id === currentId);
  }

  #storedUnder({ kind, id }: Collection): Resolved[] {
    return this.#resolved.filter(({ collection }) => collection.kind === kind && collection.id === id);
  }

  async #store({ kind, id }: Collection): Promise<void> {
    const { store, catalog } = this.#options;
    const witnesses = kind === 'album' ? witnessesOf(await catalog.library(), id) : undefined;
    await store.pinCollection({ kind, id, witnesses });
  }

  get #isIdle(): boolean {
    const { store, fullCopy, offsiteRate } = this.#options;
    const keepsMore = fullCopy() || offsiteRate() !== undefined;
    return this.#task.isStopped || (this.#resolved.length === 0 && store.collections.length === 0 && !keepsMore);
  }

  /** At the limit, drops the pin of a deleted collection. @throws PeerError TOO_LARGE if there is none */
  async #ensureFreePinSlot(): Promise<void> {
    if (this.#resolved.length < PINNED_COLLECTIONS_MAX) return;
    const deleted = this.#resolved.find(({ contents }) => !contents);
    if (!deleted)
      throw new PeerError(
        'TOO_LARGE',
        `a computer can be asked to keep at most ${PINNED_COLLECTIONS_MAX} albums and playlists`,
      );
    await this.#options.store.unpinCollection(deleted.collection);
  }

  /** Checks that these songs fit beside the pinned ones that are still to be downloaded. @throws PeerError TOO_LARGE */
  #checkRoom(audios: readonly SongId[], library: Library): void {
    const { cache } = this.#options;
    const bytesOf = (some: Iterable<SongId>): number =>
      [...some].reduce((sum, audio) => sum + (library.entry(audio)?.sizeBytes ?? 0), 0);
    const added = [...new Set(audios)].filter(
      (audio) => !this.#pinnedAudios.has(audio) && !library.entry(audio)?.is('own'),
    );
    // Songs that are cached already still count, because they can be evicted until they are pinned.
    const roomBytes =
      cache.roomFor('wanted') - bytesOf([...this.#pinnedAudios].filter((audio) => !this.#isStoredHere(audio, library)));
    const neededBytes = bytesOf(added);

    // Songs that are all stored here already are accepted even without room, because they need no download.
    if (neededBytes === 0 || neededBytes <= roomBytes || added.every((audio) => this.#isStoredHere(audio, library)))
      return;
    throw new PeerError(
      'TOO_LARGE',
      say`these songs need ${formatBytes(neededBytes)}, but only ${formatBytes(Math.max(0, roomBytes))} of ${THIS_COMPUTER}'s ${formatBytes(cache.bytesMax)} for copies is available; stop keeping something, or raise that limit`,
      { reason: 'noSpaceForCopies' },
    );
  }

  #isStoredHere(audio: SongId, library: Library): boolean {
    const { self, cache } = this.#options;
    const holders = library.entry(audio)?.holders;
    // A copy outside the cache may not come along with a laptop.
    const isCached = (): boolean =>
      library.holders.filesOf(audio).some(({ description }) => cache.complete(description.payload));
    return holders !== undefined && (holders.owners.includes(self) || (holders.copiers.includes(self) && isCached()));
  }

  #hasOnlineHolder(holders: Holders): boolean {
    return [...machinesOf(holders)].some(this.#options.machines.lives);
  }

  #describe(
    { collection, audios }: Omit<Resolved, 'contents'>,
    contents: Contents,
    library: Library,
  ): PinnedCollectionJson {
    const { cache } = this.#options;
    const missing = audios
      .filter((audio) => !this.#isStoredHere(audio, library))
      .flatMap((id) => library.entry(id) ?? []);
    const online = missing.filter(({ holders }) => this.#hasOnlineHolder(holders));
    const roomBytes = online.length > 0 ? cache.roomFor('wanted') : 0;
    const fits = online.some(({ audio, sizeBytes }) => sizeBytes <= roomBytes || this.#requestedPins.has(audio));

    const state = (): PinnedCollectionJson['state'] => {
      // A song that isn't in the library has no encoding to download, and leaves the collection incomplete.
      if (missing.length === 0) return audios.length < contents.songs.length ? 'incomplete' : 'downloaded';
      if (online.length === 0) return 'offline';
      return fits ? 'downloading' : 'no-space';
    };

    return {
      kind: collection.kind,
      id: contents.id,
      name: contents.name,
      songs: contents.songs.length,
      downloaded: audios.length - missing.length,
      state: state(),
    };
  }

  async #resolve(collection: Collection): Promise<Resolved> {
    const { catalog, contentsOf } = this.#options;
    const contents = await contentsOf(collection);
    const library = await catalog.library();
    const audios = (contents?.songs ?? []).flatMap((id) => {
      const encodings = library.recordings.encodingsOf(id).flatMap((each) => library.song(each) ?? []);
      // A song that this computer has as a file of its own needs no download.
      return (encodings.find((song) => song.is('own')) ?? encodings[0])?.audio ?? [];
    });
    return { collection, contents, audios };
  }

  /** A pin on an album that was split keeps each half. */
  async #resolvePin(pin: CollectionPin): Promise<Resolved[]> {
    if (pin.kind !== 'album') return [await this.#resolve(pin)];

    const albums = subjectsOf(await this.#options.catalog.library(), pin);
    if (albums.length === 0) return [{ collection: pin, contents: undefined, audios: [] }];
    return Promise.all(albums.map(async ({ id }) => ({ ...(await this.#resolve({ ...pin, id })), collection: pin })));
  }

  /** Looks up the pinned collections again, and brings the download queue in line with them. */
  async #update(): Promise<void> {
    if (this.#isIdle) return;
    const { store, catalog } = this.#options;
    await catalog.complete();

    const startedAt = performance.now();
    const resolved: Resolved[] = [];
    for (const collection of store.collections) resolved.push(...(await this.#resolvePin(collection)));
    const library = await catalog.library();

    this.#resolved = resolved;
    this.#pinnedAudios = new Set(resolved.flatMap(({ audios }) => audios));
    this.#dropObsoleteRequests();

    const hasWorkLeft = this.#enqueueMissing(library);
    if (hasWorkLeft) this.#task.runWithin(RETRY_MS);
    this.#task.restAfter(performance.now() - startedAt);
  }

  /** Cancels the downloads of songs that are not pinned any more, and forgets those that have left the queue. */
  #dropObsoleteRequests(): void {
    const { copying, isPinned } = this.#options;
    for (const [audio, payload] of this.#requestedPins) {
      if (!this.#pinnedAudios.has(audio) && !isPinned(payload)) copying.unwant(payload);
      if (!this.#pinnedAudios.has(audio) || !copying.has(payload)) this.#requestedPins.delete(audio);
    }
  }

  /** Queues pinned songs, then the full copy, then the off-site backup. @returns whether any of them lacks songs */
  #enqueueMissing(library: Library): boolean {
    const { self, machines, fullCopy } = this.#options;
    const isLacking = (holders: Holders): boolean => !machinesOf(holders).has(self) && this.#hasOnlineHolder(holders);
    const isOffsite = (holders: Holders): boolean =>
      this.#options.offsiteRate() !== undefined && isDueOffsite(holders, self, machines);
    const isDueForFullCopy = (holders: Holders): boolean => isLacking(holders) && !isOffsite(holders);

    const pinned = [...this.#pinnedAudios]
      .flatMap((audio) => library.entry(audio) ?? [])
      .filter(({ audio, holders }) => !this.#isStoredHere(audio, library) && this.#hasOnlineHolder(holders));
    const isWaiting = this.#enqueue('pin', filesOf(pinned, library));
    const isCopying = fullCopy() && this.#enqueue('copy', library.encodings(isDueForFullCopy));
    const isBackingUp =
      this.#options.offsiteRate() !== undefined && this.#enqueue('offsite', library.encodings(isOffsite));
    return isWaiting || isCopying || isBackingUp;
  }

  /** Queues the first songs that fit. @returns whether there were any songs */
  #enqueue(why: 'pin' | 'copy' | 'offsite', songs: Iterable<Song<HeldFile>>): boolean {
    const { cache, copying, machines } = this.#options;
    const queued = copying.jobs.filter((job) => job.why === why && copying.comes(job.payload));
    // A song that the cache has begun already has its space there.
    const unreservedBytes = (job: Job): number => (cache.has(job.payload) ? 0 : job.bytes);

    // A pinned song may displace more valuable copies than the others may.
    const evict = why === 'pin' ? 'wanted' : 'trash';
    let promisedBytes = queued.reduce((sum, job) => sum + unreservedBytes(job), 0);
    // Only a cache that is nearly full has to judge its songs, and then only once.
    let roomBytes: number | undefined;
    const fits = (bytes: number): boolean =>
      bytes <= cache.unusedBytes || bytes <= (roomBytes ??= cache.roomFor(evict));

    let slotsLeft = QUEUED_MAX - queued.length;
    let skipsLeft = SKIPPED_MAX;
    let hasSongs = false;
    for (const { id, shown, files, owners } of songs) {
      hasSongs = true;
      if (slotsLeft <= 0 || skipsLeft <= 0) break;

      const isSource = (peer: PeerId): boolean => machines.lives(peer) && (why !== 'offsite' || owners.includes(peer));
      const { description } = [shown, ...files].find(({ providers }) => providers.some(isSource)) ?? shown;
      const job = { payload: description.payload, song: id, file: description.file, why, bytes: sizeOf(description) };
      if (queued.some(({ payload }) => payload === job.payload)) continue;

      // The copier may turn down other copies, as when it is busy, but a pinned song only has to fit.
      const canQueue =
        fits(promisedBytes + unreservedBytes(job)) && (why === 'pin' || copying.takes(job.payload, 'copy'));
      if (!canQueue) {
        skipsLeft -= 1;
        continue;
      }

      if (why === 'pin') this.#requestedPins.set(id, job.payload);
      promisedBytes += unreservedBytes(job);
      slotsLeft -= 1;
      copying.want(job);
    }

    return hasSongs;
  }
}

function* filesOf(songs: readonly LibrarySong[], library: Library): Generator<Song<HeldFile>> {
  for (const song of songs) {
    const held = library.filesOf(song);
    if (held) yield held;
  }
}
