// Recently deleted songs: the encodings whose last original was deleted, or lost its tags. Each computer lists them for
// 30 days after it saw the deletion, and keeps its cached copies of them as ../eviction/ decides.
//
// Nothing is moved into the trash. The list is derived from the catalog's deletion records, in three steps:
// 1. `refresh` marks a song as stale when its files, deletion records or emptyings change.
// 2. A review in the background starts the song's 30 days, deletes its copy if it was emptied, and finds out whether
//    it was left out or had its tags wiped, which takes a read of the database.
// 3. `songs` combines the records with the results of the reviews.
//
// Any query for the age of a deletion may start its 30 days too; see `#startRetentionAndGetTime`.
//
// A song was "left out" if its file wasn't deleted, but a rule of the scanner now skips it, or its music folder is no
// longer shared. People read "no longer shared" for both. Such a song is only listed on the computers that had it or
// have a copy, and ./withheld-songs.ts keeps it from the others.
import { setImmediate } from 'node:timers/promises';
import type { FileId, PayloadId, PeerId, SongId } from '../../../lib/ids.ts';
import { TRASH_KEPT_MS } from '../../../lib/limits.ts';
import { type FileDescription, isGoneKey, parseDescriptionKey } from '../../../lib/music/song.ts';
import { SerialQueue } from '../../../lib/async/serial-queue.ts';
import type { Millis, WallClock } from '../../../lib/time.ts';
import type { ChunkCache } from '../../../storage/cache/chunk-cache.ts';
import type { Catalog } from '../../../storage/library/catalog.ts';
import type { Library } from '../../../storage/library/library.ts';
import type { DeletionTime, SeenDeletions } from '../../../storage/stores/seen-deletions.ts';
import type { Acknowledgement } from '../../replication/acknowledgement.ts';
import type { Change, RegisterChange } from '../../replication/transaction.ts';
import {
  type DeletedFile,
  type DeletedSong,
  deletionsOf,
  describeDeleted,
  formerSharersIn,
  hasCopy,
  recordsOf,
} from './deleted-song.ts';
import { type Deletion, deletionName, Emptyings, type EmptyingsOptions } from './emptyings.ts';
import { leftOutIn, type MassDeletion, massDeletionIn } from './mass-deletions.ts';
import { wipedFilesIn } from './wiped-tags.ts';

export interface TrashOptions extends EmptyingsOptions {
  readonly catalog: Pick<Catalog, 'complete' | 'current' | 'holdingsOf' | 'settled'>;
  readonly cache: Pick<ChunkCache, 'delete' | 'has'>;
  readonly isUnplugged?: (payload: PayloadId) => boolean;
  /** Whether a copy may be kept for longer than it is listed, until the trash is emptied. */
  readonly outlastsTrash?: (payload: PayloadId) => boolean;
  readonly seen: Pick<SeenDeletions, 'add' | 'timeOf'>;
  readonly write: (changes: readonly Change[]) => Promise<Acknowledgement>;
  /** Called when songs have entered the trash, or were emptied from it. */
  readonly onChange: () => void;
  readonly onError: (error: unknown) => void;
}

/** What a request may list and empty. */
export interface TrashScope {
  /** Whether it includes the songs that are no longer shared, which needs this computer's login. */
  readonly withLeftOut: boolean;
}

interface Lists {
  readonly minute: number;
  readonly inHouse: readonly DeletedSong[];
  readonly here: readonly DeletedSong[];
}

/** Songs that are reviewed before the event loop gets its turn. */
const SONGS_PER_TURN = 512;
const REGISTERS_PER_WRITE = 32;

export class Trash {
  readonly #options: TrashOptions;
  readonly #emptyings: Emptyings;
  /** The lists are made at most once a minute while nothing changes, because every status request asks for them. */
  #cachedLists: Lists | undefined;
  /** Songs whose deletion records or emptyings have changed since they were reviewed. */
  readonly #staleSongs = new Set<SongId>();
  /** Whether the next review has to load the emptyings, and to cover every deleted song. */
  #isAllStale = false;
  /** Files that this computer has just seen disappear. They get 30 days from now, whatever time their records give. */
  readonly #justDisappeared = new Map<SongId, Set<FileId>>();
  /** The records of the files that had each song's wiped tags. */
  readonly #wipedTagFiles = new Map<SongId, readonly FileDescription[]>();
  /** The songs that were left out, and the computers that had them. */
  readonly #leftOutSongs = new Map<SongId, readonly PeerId[]>();
  #pendingReviews = 0;
  #massDeletion: MassDeletion | undefined;
  readonly #queue = new SerialQueue();

  constructor(options: TrashOptions) {
    this.#options = options;
    this.#emptyings = new Emptyings(options);
  }

  /** The latest deletion first. Empty while the library is loading. Await `settled` to include the latest changes. */
  get songs(): readonly DeletedSong[] {
    return this.#lists()?.here ?? [];
  }

  /** Lists the songs once all are reviewed, because one that was left out looks deleted until then. */
  async songsIn({ withLeftOut }: TrashScope): Promise<readonly DeletedSong[]> {
    await this.#options.catalog.settled();
    while (this.#pendingReviews > 0) await this.settled();
    return withLeftOut ? this.songs : this.songs.filter(({ isLeftOut }) => !isLeftOut);
  }

  /** The number of songs that were left out in the whole house, whether or not this computer lists them. */
  get leftOutCount(): number {
    return leftOutIn(this.#lists()?.inHouse ?? [])?.songs ?? 0;
  }

  #lists(): Lists | undefined {
    const { catalog, clock } = this.#options;
    if (!catalog.current) return undefined;

    const minute = Math.floor(clock.wall() / 60_000);
    if (this.#cachedLists?.minute !== minute) {
      const inHouse = this.#list(catalog.current);
      this.#cachedLists = { minute, inHouse, here: inHouse.filter((song) => this.#isListedHere(song)) };
    }
    return this.#cachedLists;
  }

  #isListedHere({ id, copiers, isUnplugged = false }: DeletedSong): boolean {
    const { self } = this.#options;
    const sharers = this.#leftOutSongs.get(id);
    return !sharers || sharers.includes(self) || copiers.includes(self) || isUnplugged;
  }

  /** The answer is frozen during a review, because new songs in the trash may turn out to have been left out. */
  get massDeletion(): MassDeletion | undefined {
    if (this.#pendingReviews === 0) this.#massDeletion = massDeletionIn(this.songs, this.#options.clock.wall());
    return this.#massDeletion;
  }

  #list(library: Library): DeletedSong[] {
    return [...library.holders.deletedAudios()]
      .flatMap((id) => this.#describeIfRestorable(library, id) ?? [])
      .sort((a, b) => b.deletedAtMs - a.deletedAtMs || (a.id < b.id ? -1 : 1));
  }

  #describeIfRestorable(library: Library, id: SongId): DeletedSong | undefined {
    // A song is in the trash either for the files that had its wiped tags, or because all of its files are gone.
    const wiped = this.#wipedFilesOf(library, id);
    const files = wiped.length > 0 ? wiped : deletionsOf(library, id);
    const restorable = files.filter((file) => this.isRestorable(file));
    const times = restorable.map((file) => this.#startRetentionAndGetTime(file).atMs);
    if (times.length === 0) return undefined;

    const isUnplugged = files.some(({ payload }) => this.#options.isUnplugged?.(payload));
    const song = { ...describeDeleted(library, id, files, Math.max(...times)), ...(isUnplugged && { isUnplugged }) };
    // Ignoring another computer's emptying only serves to keep copies, so without any the song is gone here too.
    if (!hasCopy(song) && restorable.every((file) => this.#emptyings.hasAnywhere(file))) return undefined;

    if (this.#leftOutSongs.has(id)) return { ...song, isLeftOut: true };
    return wiped.length > 0 ? { ...song, wipedTags: this.#wipedTagFiles.get(id)?.[0]?.tags } : song;
  }

  /** Whether a deleted file has neither expired nor been emptied. A file that only grew is never in the trash. */
  isRestorable(file: DeletedFile): boolean {
    if (file.grewInto) return false;
    return this.#startRetentionAndGetTime(file).ageMs < TRASH_KEPT_MS && !this.#emptyings.has(file);
  }

  isEmptied(deletion: Deletion): boolean {
    return this.#emptyings.has(deletion);
  }

  /** The other computers on which the trash has to be emptied before all copies of a song are deleted. There are none
   *  in a private house. */
  othersToEmpty(song: SongId): PeerId[] {
    const { catalog, isOpenHouse, self } = this.#options;
    if (!isOpenHouse || !catalog.current) return [];
    const deleters = recordsOf(catalog.current, song)
      .filter((file) => this.isRestorable(file))
      .map((file) => this.#emptyings.deletersOf(file));
    return [...new Set(deleters.filter((some) => !some.includes(self)).flat())];
  }

  /** Whether the file of an undone upload has neither expired nor been emptied. The first call starts its 30 days. */
  keepsUndone({ song, file }: { readonly song: SongId; readonly file: FileId }, undoneAtMs: WallClock): boolean {
    const { catalog, seen, self } = this.#options;
    const name = `undone:${undoneAtMs}`;
    seen.add(name, { isNews: true });
    const records = catalog.current ? recordsOf(catalog.current, song) : [];

    // Only this computer's deletion since the undo counts. The same file may have been deleted before, or elsewhere.
    const isEmptied = records
      .filter((one) => one.file === file && one.goneAtMs >= undoneAtMs)
      .some((one) => this.#emptyings.deletersOf(one).includes(self) && this.#emptyings.has(one));
    return !isEmptied && seen.timeOf(name, this.#options.clock.wall()).ageMs < TRASH_KEPT_MS;
  }

  /** The eviction class of a cached payload; undefined unless its song was deleted. */
  worthOf(payload: PayloadId): 'trash' | 'free' | undefined {
    const files = this.#deletionsOfPayload(payload);
    if (files.length === 0) return undefined;
    return files.some((file) => this.isRestorable(file)) ? 'trash' : 'free';
  }

  /** Whether a cached payload belongs to a file whose wiped tags can still be restored. */
  hasWipedTags(payload: PayloadId): boolean {
    const library = this.#wipedTagFiles.size > 0 ? this.#options.catalog.current : undefined;
    const files = library?.holders.audiosOf(payload).flatMap((audio) => this.#wipedFilesOf(library, audio)) ?? [];
    return files.some((file) => file.payload === payload && this.isRestorable(file));
  }

  /** How long ago this computer saw the deletion of a cached payload; undefined unless its song was deleted. */
  ageOf(payload: PayloadId): Millis | undefined {
    const ages = this.#deletionsOfPayload(payload).map((file) => this.#startRetentionAndGetTime(file).ageMs);
    return ages.length === 0 ? undefined : Math.min(...ages);
  }

  /** Deletes the copies of the songs that are listed here. ./emptyings.ts decides which other computers do the same.
   *  Offline ones do so when they return. */
  async empty(scope: TrashScope): Promise<Acknowledgement> {
    const records = [...(await this.#listedRecords(scope)), ...this.#unlistedRecords()];
    return this.#writeEmptying(this.#emptyings.changesForAll(records));
  }

  /** Like `empty`, for those of these songs that are listed. */
  async remove(
    songs: readonly SongId[],
    scope: TrashScope,
  ): Promise<{ readonly acknowledged: Acknowledgement; readonly removed: ReadonlySet<SongId> }> {
    const chosen = new Set(songs);
    const records = (await this.#listedRecords(scope)).filter(({ song }) => chosen.has(song));
    const changes = this.#emptyings.changesFor(records);
    const acknowledged = changes.length > 0 ? await this.#writeEmptying(changes) : 'replicated';
    return { acknowledged, removed: new Set(records.map(({ song }) => song)) };
  }

  /** The deletions that are no longer listed, but whose songs may still be stored outside the cache: they have expired,
   *  or were emptied by a computer that others ignore. */
  #unlistedRecords(): DeletedFile[] {
    const { catalog, outlastsTrash } = this.#options;
    const library = catalog.current;
    const records = library ? [...library.holders.deletedAudios()].flatMap((song) => deletionsOf(library, song)) : [];
    return records.filter((record) =>
      this.isRestorable(record) ? this.#emptyings.hasAnywhere(record) : outlastsTrash?.(record.payload),
    );
  }

  /** The deletion records of the songs in the trash, once the catalog and the reviews are up to date. */
  async #listedRecords(scope: TrashScope): Promise<DeletedFile[]> {
    const { catalog } = this.#options;
    await catalog.complete();
    const songs = await this.songsIn(scope);
    const library = catalog.current;
    return library ? songs.flatMap(({ id }) => recordsOf(library, id)) : [];
  }

  async #writeEmptying(changes: Change[]): Promise<Acknowledgement> {
    const { write } = this.#options;
    while (changes.length > REGISTERS_PER_WRITE) await write(changes.splice(0, REGISTERS_PER_WRITE));
    const acknowledged = await write(changes);
    await this.settled();
    return acknowledged;
  }

  /** Loads the emptyings, and reviews every deleted song. */
  load(): void {
    this.#isAllStale = true;
    this.#scheduleReview();
  }

  /** Call this after the catalog was told about the changes. */
  refresh(changes: readonly RegisterChange[]): void {
    for (const change of changes) this.#markStale(change);
    this.#scheduleReview();
  }

  #markStale({ before, after }: RegisterChange): void {
    const ids = parseDescriptionKey(after.key);
    if (!ids) {
      // A register that describes no file may record an emptying.
      const emptied = this.#emptyings.learn(after);
      if (emptied === 'unknown') this.#isAllStale = true;
      else for (const song of emptied) this.#staleSongs.add(song);
      return;
    }

    const { song, file } = ids;
    const isDeletionRecord = isGoneKey(after.key);
    const hasDisappeared = !isDeletionRecord && after.value === null && Boolean(before?.value);
    if (hasDisappeared) this.#justDisappeared.getOrInsertComputed(song, () => new Set<FileId>()).add(file);

    // A new or changed file only matters if its song has deleted files: the song may be back, or have lost its tags.
    if (isDeletionRecord || hasDisappeared || this.#options.catalog.current?.holders.deletedFilesOf(song).length)
      this.#staleSongs.add(song);
  }

  catalogChanged(): void {
    this.#cachedLists = undefined;
    this.#scheduleReview();
  }

  settled(): Promise<void> {
    return this.#queue.settled();
  }

  #scheduleReview(): void {
    if (!this.#isAllStale && this.#staleSongs.size === 0) return;
    this.#pendingReviews += 1;
    this.#queue.run(() => this.#reviewStale().finally(() => (this.#pendingReviews -= 1))).catch(this.#options.onError);
  }

  async #reviewStale(): Promise<void> {
    const { catalog, onChange } = this.#options;
    if (this.#isAllStale) {
      await catalog.settled();
      if (!catalog.current) return;
      this.#isAllStale = false;
      await this.#emptyings.load().catch((error: unknown) => {
        this.#isAllStale = true;
        throw error;
      });
      for (const song of catalog.current?.holders.deletedAudios() ?? []) this.#staleSongs.add(song);
    }

    let isChanged = false;
    const songs = [...this.#staleSongs];
    while (songs.length > 0) {
      const some = songs.splice(-SONGS_PER_TURN);
      // A song that changes from here on is stale again.
      for (const song of some) this.#staleSongs.delete(song);

      await catalog.settled();
      const library = catalog.current;
      if (!library) {
        // The library is being rebuilt, and `catalogChanged` follows.
        this.#isAllStale = true;
        return;
      }

      await this.#emptyings.resolve(some, library);
      for (const song of some) isChanged = (await this.#review(library, song)) || isChanged;
      this.#cachedLists = undefined;
      await setImmediate();
    }

    if (isChanged) onChange();
  }

  /** Starts the 30 days of a song's deletions, and deletes its copy if it was emptied.
   *  @returns whether the song is deleted, or has or had wiped tags */
  async #review(library: Library, song: SongId): Promise<boolean> {
    const { cache, catalog } = this.#options;
    const records = recordsOf(library, song);
    for (const record of records) this.#startRetention(record);

    // A disappearance is remembered until its record has arrived. A song that is stale again may have a new one.
    const mayGetRecord = library.entry(song) === undefined || this.#staleSongs.has(song);
    if (!mayGetRecord) this.#justDisappeared.delete(song);

    for (const payload of new Set(records.map((record) => record.payload)))
      if (cache.has(payload) && this.#isPayloadEmptied(payload)) await cache.delete(payload);

    const exists = library.entry(song)?.exists === true;
    // The database is only read for a song that can still be restored.
    const holdings = records.some((record) => this.isRestorable(record)) ? await catalog.holdingsOf(song) : [];
    const deleters = records.flatMap((record) => this.#emptyings.deletersOf(record));
    const sharers = exists ? undefined : formerSharersIn(holdings, deleters);
    if (sharers) this.#leftOutSongs.set(song, sharers);
    else this.#leftOutSongs.delete(song);

    const wiped = exists ? wipedFilesIn(holdings) : [];
    const wasWiped = this.#wipedTagFiles.delete(song);
    if (wiped.length > 0) this.#wipedTagFiles.set(song, wiped);
    return wasWiped || wiped.length > 0 || (records.length > 0 && !exists);
  }

  #wipedFilesOf(library: Library, song: SongId): DeletedFile[] {
    const wiped = this.#wipedTagFiles.get(song);
    if (!wiped || !library.entry(song)?.exists) return [];
    return recordsOf(library, song).filter((record) => wiped.some(({ file }) => file === record.file));
  }

  /** Whether the song is deleted and all its deletions were emptied. A song that is in the library never counts. */
  #isPayloadEmptied(payload: PayloadId): boolean {
    const files = this.#deletionsOfPayload(payload);
    return files.length > 0 && files.every((file) => this.#emptyings.has(file));
  }

  /** Starts the 30 days of a file that this computer saw disappear, or has a copy of, unless they have started.
   *  Any other deletion, such as one from before it joined, expires by the time in its record. */
  #startRetention(file: DeletedFile): void {
    const { cache, seen } = this.#options;
    const isNews = this.#justDisappeared.get(file.song)?.has(file.file) ?? false;
    if (isNews || cache.has(file.payload)) seen.add(deletionName(file), { isNews });
  }

  #startRetentionAndGetTime(file: DeletedFile): DeletionTime {
    // The cache may ask before the deletion was reviewed, and a copy may arrive after that, as during a restore.
    this.#startRetention(file);
    return this.#options.seen.timeOf(deletionName(file), file.goneAtMs);
  }

  #deletionsOfPayload(payload: PayloadId): readonly DeletedFile[] {
    const library = this.#options.catalog.current;
    const [audio] = library?.holders.audiosOf(payload) ?? [];
    return library && audio ? deletionsOf(library, audio) : [];
  }
}
