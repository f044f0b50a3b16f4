// Recently deleted songs: the encodings whose last original was deleted, or lost its tags. Each computer lists them for
// 30 days after it saw the deletion, and keeps its cached copies of them as ../eviction/ decides.
import { setImmediate } from 'node:timers/promises';
import type { FileId, PayloadId, PeerId, SongId } from '../../../lib/ids.ts';
import { TRASH_KEPT_MS } from '../../../lib/limits.ts';
import { type FileDescription, isGoneKey, parseDescriptionKey, sizeOf } from '../../../lib/music/song.ts';
import { SerialQueue } from '../../../lib/async/serial-queue.ts';
import type { Millis, WallClock } from '../../../lib/time.ts';
import type { ChunkCache } from '../../../storage/cache/chunk-cache.ts';
import type { Catalog } from '../../../storage/library/catalog.ts';
import type { Library } from '../../../storage/library/library.ts';
import type { Holding } from '../../../storage/library/song-view.ts';
import type { GoneFile, HeldFile } from '../../../storage/library/table/holder-table.ts';
import type { DeletionTime, SeenDeletions } from '../../../storage/stores/seen-deletions.ts';
import type { Acknowledgement } from '../../replication/acknowledgement.ts';
import type { Change, RegisterChange } from '../../replication/transaction.ts';
import { type Deletion, deletionName, Emptyings, type EmptyingsOptions } from './emptyings.ts';
import { wipedFilesIn } from './wiped-tags.ts';

export interface DeletedSong {
  readonly id: SongId;
  readonly deletedAtMs: WallClock;
  readonly bytes: number;
  /** The computers that have a complete copy. */
  readonly copiers: readonly PeerId[];
  /** This computer has a copy on a disk that is unplugged. */
  readonly isUnplugged?: boolean;
  /** The number of songs that left the library: 0 if another encoding remains, several for a cue sheet's image. */
  readonly vanished: number;
  /** Its last file was not deleted, but is now left out of its music folder. */
  readonly isLeftOut?: boolean;
  /** The previous tags, if the song is still in the library and only they were wiped. */
  readonly wipedTags?: FileDescription['tags'] | undefined;
}

/** Many songs that left the library at about the same time. */
export interface MassDeletion {
  readonly songs: number;
  /** Those of them that no computer has a copy of. */
  readonly withoutCopy: number;
  /** When the last of them was deleted. */
  readonly atMs: WallClock;
}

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

type DeletedFile = GoneFile & Deletion;

/** Fewer songs than a short album are probably deliberate. */
const MASS_DELETION_SONGS = 5;
/** Deletions that are less far apart count as one. */
const MASS_DELETION_GAP_MS: Millis = 600_000;
const MASS_DELETION_SHOWN_MS: Millis = 7 * 86_400_000;
/** Release 0.3 may add a record of its own when it sees a file go, which never says that the file was left out. */
const SAME_DELETION_MS: Millis = 86_400_000;
/** Songs that are reviewed before the event loop gets its turn. */
const SONGS_PER_TURN = 512;
const REGISTERS_PER_WRITE = 32;

const recordsOf = (library: Library, song: SongId): DeletedFile[] =>
  library.holders.deletedFilesOf(song).map((file) => ({ ...file, song }));

/** The deleted files of an encoding; none while it has an original left. */
const deletionsOf = (library: Library, song: SongId): DeletedFile[] =>
  library.entry(song)?.exists ? [] : recordsOf(library, song);

function describe(library: Library, id: SongId, files: readonly HeldFile[], deletedAtMs: WallClock): DeletedSong {
  const copiers = files.flatMap(({ file, payload }) =>
    library.holders.copiesOf(payload).flatMap(({ peer, files: whole }) => (whole.includes(file) ? peer : [])),
  );
  const tracks = library.entriesOf(id).flatMap((entry) => (entry.is('cueTrack') ? entry.id : []));
  const vanished = (tracks.length > 0 ? tracks : [id]).filter((song) => !library.song(song)).length;
  return { id, deletedAtMs, bytes: Math.max(...files.map(sizeOf)), copiers: [...new Set(copiers)], vanished };
}

/** @param songs the latest deletion first */
export function massDeletionIn(songs: readonly DeletedSong[], now: WallClock): MassDeletion | undefined {
  let group: MassDeletion = { songs: 0, withoutCopy: 0, atMs: 0 };
  let previousMs = Infinity;
  for (const { vanished, deletedAtMs, isLeftOut, copiers, isUnplugged } of songs) {
    if (now - deletedAtMs > MASS_DELETION_SHOWN_MS) break;
    if (vanished === 0 || isLeftOut) continue;

    const isSeparate = previousMs - deletedAtMs > MASS_DELETION_GAP_MS;
    if (isSeparate && group.songs >= MASS_DELETION_SONGS) break;
    if (isSeparate) group = { songs: 0, withoutCopy: 0, atMs: deletedAtMs };
    const withoutCopy = group.withoutCopy + (copiers.length === 0 && !isUnplugged ? vanished : 0);
    group = { ...group, songs: group.songs + vanished, withoutCopy };
    previousMs = deletedAtMs;
  }
  return group.songs >= MASS_DELETION_SONGS ? group : undefined;
}

/** The songs that were recently left out of their music folders. @param songs the latest deletion first */
export function leftOutIn(
  songs: readonly DeletedSong[],
  now: WallClock,
): Omit<MassDeletion, 'withoutCopy'> | undefined {
  const recent = songs.filter(
    (song) => song.isLeftOut && song.vanished > 0 && now - song.deletedAtMs <= MASS_DELETION_SHOWN_MS,
  );
  return recent[0] && { songs: recent.reduce((sum, { vanished }) => sum + vanished, 0), atMs: recent[0].deletedAtMs };
}

/** Whether the last of a song's files to go was left out. */
function wasLeftOut(holdings: readonly Holding[]): boolean {
  const files = holdings.map(({ description }) => description).filter(({ excerpt }) => !excerpt);
  const [last] = files.sort((a, b) => (b.goneAtMs ?? 0) - (a.goneAtMs ?? 0));
  const sinceMs = (last?.goneAtMs ?? 0) - SAME_DELETION_MS;
  return files.some(({ file, isLeftOut, goneAtMs = 0 }) => isLeftOut && file === last?.file && goneAtMs >= sinceMs);
}

export class Trash {
  readonly #options: TrashOptions;
  readonly #emptyings: Emptyings;
  /** The list is made at most once a minute while nothing changes, because every status request asks for it. */
  #listed: { readonly minute: number; readonly songs: readonly DeletedSong[] } | undefined;
  /** Songs whose deletion records or emptyings have changed since they were reviewed. */
  readonly #stale = new Set<SongId>();
  #isAllStale = false;
  /** Files that this computer has just seen disappear. Their records are news, unlike those that it gets on joining. */
  readonly #withdrawn = new Map<SongId, Set<FileId>>();
  /** The records of the files that had each song's wiped tags. */
  readonly #wiped = new Map<SongId, readonly FileDescription[]>();
  readonly #leftOut = new Set<SongId>();
  /** Reviews that are running or waiting. */
  #reviews = 0;
  #massDeletion: MassDeletion | undefined;
  readonly #queue = new SerialQueue();

  constructor(options: TrashOptions) {
    this.#options = options;
    this.#emptyings = new Emptyings(options);
  }

  /** The latest deletion first. Empty while the library is loading. Await `settled` to include the latest changes. */
  get songs(): readonly DeletedSong[] {
    const library = this.#options.catalog.current;
    if (!library) return [];
    const minute = Math.floor(this.#options.clock.wall() / 60_000);
    if (this.#listed?.minute !== minute) this.#listed = { minute, songs: this.#list(library) };
    return this.#listed.songs;
  }

  /** It doesn't change during a review, because new songs in the trash may turn out to have been left out. */
  get massDeletion(): MassDeletion | undefined {
    if (this.#reviews === 0) this.#massDeletion = massDeletionIn(this.songs, this.#options.clock.wall());
    return this.#massDeletion;
  }

  #list(library: Library): DeletedSong[] {
    return [...library.holders.deletedAudios()]
      .flatMap((id) => {
        const wiped = this.#wipedFilesOf(library, id);
        const files = wiped.length > 0 ? wiped : deletionsOf(library, id);
        const times = files.filter((file) => this.isRestorable(file)).map((file) => this.#noticeAndGetTime(file).atMs);
        if (times.length === 0) return [];

        const isUnplugged = files.some(({ payload }) => this.#options.isUnplugged?.(payload));
        const song = { ...describe(library, id, files, Math.max(...times)), ...(isUnplugged && { isUnplugged }) };
        if (this.#leftOut.has(id)) return { ...song, isLeftOut: true };
        return wiped.length > 0 ? { ...song, wipedTags: this.#wiped.get(id)?.[0]?.tags } : song;
      })
      .sort((a, b) => b.deletedAtMs - a.deletedAtMs || (a.id < b.id ? -1 : 1));
  }

  /** Whether a deleted file has neither expired nor been emptied. A file that only grew is never in the trash. */
  isRestorable(file: DeletedFile): boolean {
    if (file.grewInto) return false;
    return this.#noticeAndGetTime(file).ageMs < TRASH_KEPT_MS && !this.#emptyings.has(file);
  }

  isEmptied(deletion: Deletion): boolean {
    return this.#emptyings.has(deletion);
  }

  /** Whether the file of an undone upload has neither expired nor been emptied. The first call starts its 30 days. */
  keepsUndone({ song, file }: { readonly song: SongId; readonly file: FileId }, undoneAtMs: WallClock): boolean {
    const { catalog, seen } = this.#options;
    const name = `undone:${undoneAtMs}`;
    seen.add(name, { isNews: true });
    const records = catalog.current ? recordsOf(catalog.current, song) : [];
    const isEmptied = records.some(
      (one) => one.file === file && one.goneAtMs >= undoneAtMs && this.#emptyings.has(one),
    );
    return !isEmptied && seen.timeOf(name, this.#options.clock.wall()).ageMs < TRASH_KEPT_MS;
  }

  /** The eviction class of a cached payload; undefined unless its song was deleted. */
  worthOf(payload: PayloadId): 'trash' | 'free' | undefined {
    const files = this.#deletionsOf(payload);
    if (files.length === 0) return undefined;
    return files.some((file) => this.isRestorable(file)) ? 'trash' : 'free';
  }

  /** Whether a cached payload belongs to a file whose wiped tags can still be restored. */
  hasWipedTags(payload: PayloadId): boolean {
    const library = this.#wiped.size > 0 ? this.#options.catalog.current : undefined;
    const files = library?.holders.audiosOf(payload).flatMap((audio) => this.#wipedFilesOf(library, audio)) ?? [];
    return files.some((file) => file.payload === payload && this.isRestorable(file));
  }

  /** How long ago this computer saw the deletion of a cached payload; undefined unless its song was deleted. */
  ageOf(payload: PayloadId): Millis | undefined {
    const ages = this.#deletionsOf(payload).map((file) => this.#noticeAndGetTime(file).ageMs);
    return ages.length === 0 ? undefined : Math.min(...ages);
  }

  /** Makes every computer delete its copies of the songs that are listed here. Offline ones do so when they return. */
  async empty(): Promise<Acknowledgement> {
    const records = await this.#listedRecords();
    return this.#write(this.#emptyings.changesForAll([...records, ...this.#expiredRecords()]));
  }

  /** Like `empty`, for those of these songs that are listed. Release 0.3 keeps its copies until they expire. */
  async remove(
    songs: readonly SongId[],
  ): Promise<{ readonly acknowledged: Acknowledgement; readonly removed: number }> {
    const chosen = new Set(songs);
    const records = (await this.#listedRecords()).filter(({ song }) => chosen.has(song));
    const changes = this.#emptyings.changesFor(records);
    const acknowledged = changes.length > 0 ? await this.#write(changes) : 'replicated';
    return { acknowledged, removed: new Set(records.map(({ song }) => song)).size };
  }

  /** The deletions that are no longer listed, but whose songs are still stored outside the cache. */
  #expiredRecords(): DeletedFile[] {
    const { catalog, outlastsTrash } = this.#options;
    const library = catalog.current;
    const records = library ? [...library.holders.deletedAudios()].flatMap((song) => deletionsOf(library, song)) : [];
    return records.filter((record) => !this.isRestorable(record) && outlastsTrash?.(record.payload));
  }

  async #listedRecords(): Promise<DeletedFile[]> {
    const { catalog } = this.#options;
    await catalog.complete();
    await this.settled();
    const library = catalog.current;
    return library ? this.songs.flatMap(({ id }) => recordsOf(library, id)) : [];
  }

  async #write(changes: Change[]): Promise<Acknowledgement> {
    const { write } = this.#options;
    while (changes.length > REGISTERS_PER_WRITE) await write(changes.splice(0, REGISTERS_PER_WRITE));
    const acknowledged = await write(changes);
    await this.settled();
    return acknowledged;
  }

  /** Reads what was emptied, and reviews every deleted song. */
  load(): void {
    this.#isAllStale = true;
    this.#schedule();
  }

  /** Call this after the catalog was told about the changes. */
  refresh(changes: readonly RegisterChange[]): void {
    for (const { before, after } of changes) {
      const ids = parseDescriptionKey(after.key);
      if (!ids) {
        const emptied = this.#emptyings.learn(after);
        if (emptied === 'unknown') this.#isAllStale = true;
        else for (const song of emptied) this.#stale.add(song);
      } else if (isGoneKey(after.key)) this.#stale.add(ids.song);
      else if (after.value === null && before?.value) {
        this.#withdrawn.set(ids.song, (this.#withdrawn.get(ids.song) ?? new Set<FileId>()).add(ids.file));
        this.#stale.add(ids.song);
      } else if (this.#options.catalog.current?.holders.deletedFilesOf(ids.song).length) this.#stale.add(ids.song);
    }
    this.#schedule();
  }

  catalogChanged(): void {
    this.#listed = undefined;
    this.#schedule();
  }

  settled(): Promise<void> {
    return this.#queue.settled();
  }

  #schedule(): void {
    if (!this.#isAllStale && this.#stale.size === 0) return;
    this.#reviews += 1;
    this.#queue.run(() => this.#reviewStale().finally(() => (this.#reviews -= 1))).catch(this.#options.onError);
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
      for (const song of catalog.current?.holders.deletedAudios() ?? []) this.#stale.add(song);
    }

    let isChanged = false;
    for (const songs = [...this.#stale]; songs.length > 0; await setImmediate()) {
      const some = songs.splice(-SONGS_PER_TURN);
      // A song that changes from here on is stale again.
      for (const song of some) this.#stale.delete(song);

      await catalog.settled();
      const library = catalog.current;
      if (!library) {
        // The library is being rebuilt, and `catalogChanged` follows.
        this.#isAllStale = true;
        return;
      }

      await this.#emptyings.resolve(some, library);
      for (const song of some) isChanged = (await this.#review(library, song)) || isChanged;
      this.#listed = undefined;
    }

    if (isChanged) onChange();
  }

  /** Starts the 30 days of a song's deletions, and deletes its copy if it was emptied.
   *  @returns whether the song is deleted, or has or had wiped tags */
  async #review(library: Library, song: SongId): Promise<boolean> {
    const { cache, catalog } = this.#options;
    const records = recordsOf(library, song);
    for (const record of records) this.#notice(record);
    // For a deletion by a release before 0.3, the record is still to be written.
    if (library.entry(song) !== undefined && !this.#stale.has(song)) this.#withdrawn.delete(song);

    for (const payload of new Set(records.map((record) => record.payload)))
      if (cache.has(payload) && this.#isEmptied(payload)) await cache.delete(payload);

    const exists = library.entry(song)?.exists === true;
    const holdings = records.some((record) => this.isRestorable(record)) ? await catalog.holdingsOf(song) : [];
    if (!exists && wasLeftOut(holdings)) this.#leftOut.add(song);
    else this.#leftOut.delete(song);

    const wiped = exists ? wipedFilesIn(holdings) : [];
    const wasWiped = this.#wiped.delete(song);
    if (wiped.length > 0) this.#wiped.set(song, wiped);
    return wasWiped || wiped.length > 0 || (records.length > 0 && !exists);
  }

  #wipedFilesOf(library: Library, song: SongId): DeletedFile[] {
    const wiped = this.#wiped.get(song);
    if (!wiped || !library.entry(song)?.exists) return [];
    return recordsOf(library, song).filter((record) => wiped.some(({ file }) => file === record.file));
  }

  #isEmptied(payload: PayloadId): boolean {
    const files = this.#deletionsOf(payload);
    return files.length > 0 && files.every((file) => this.#emptyings.has(file));
  }

  /** Starts the 30 days of a file that this computer saw disappear, or has a copy of. */
  #notice(file: DeletedFile): void {
    const { cache, seen } = this.#options;
    const isNews = this.#withdrawn.get(file.song)?.has(file.file) ?? false;
    if (isNews || cache.has(file.payload)) seen.add(deletionName(file), { isNews });
  }

  #noticeAndGetTime(file: DeletedFile): DeletionTime {
    // The cache may ask before the deletion was reviewed, and a copy may arrive after that, as during a restore.
    this.#notice(file);
    return this.#options.seen.timeOf(deletionName(file), file.goneAtMs);
  }

  #deletionsOf(payload: PayloadId): readonly DeletedFile[] {
    const library = this.#options.catalog.current;
    const [audio] = library?.holders.audiosOf(payload) ?? [];
    return library && audio ? deletionsOf(library, audio) : [];
  }
}
