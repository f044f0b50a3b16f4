// Announces the songs of the connected disks as this computer's copies, together with those in its cache.
//
// Other computers take all of a computer's copies to be on one disk. So a backup disk is only named as that disk while
// it has every one of them. Otherwise they are told that a copy may be on any of the disks.
import { isDeepStrictEqual } from 'node:util';
import type { FileId, PayloadId, PeerId } from '../../lib/ids.ts';
import { parseCopyKey } from '../../lib/music/song.ts';
import type { BackupReader } from '../../storage/backup-disk/reader.ts';
import type { StoredSongs } from '../../storage/backup-disk/stored-songs.ts';
import type { ChunkCache } from '../../storage/cache/chunk-cache.ts';
import { type CopyVerdict, worstOf } from '../../storage/cache/verify-copy.ts';
import type { Disk } from '../../storage/disks/disk.ts';
import type { Pace } from '../../storage/files/read-hashes.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { OperationStore } from '../../storage/operation-store.ts';
import type { DiskCheck } from '../copies/holders/roll-call.ts';
import type { Places } from '../copies/protection/places.ts';
import type { OwnRegisters } from '../replication/own-registers.ts';
import type { Replica } from '../replication/replica.ts';
import type { ConnectedDisk } from './connected-disk.ts';
import { separationOf, type SeparationOptions } from './separation.ts';

export interface DiskCopiesOptions extends SeparationOptions {
  readonly store: Pick<OperationStore, 'registersOf'>;
  readonly catalog: Pick<Catalog, 'current'>;
  readonly cache: { readonly chunks: ChunkCache };
  readonly ownRegisters: Pick<OwnRegisters, 'cached' | 'evicted' | 'isSettled' | 'settled'>;
  readonly replica: Pick<Replica, 'head'>;
  readonly places: Pick<Places, 'measured' | 'publish'>;
  readonly storedSongs: StoredSongs;
}

export class DiskCopies {
  readonly #options: DiskCopiesOptions;
  readonly #disks = new Set<ConnectedDisk>();
  /** The announced files of each payload. Only songs that this house knows are announced, because the disk may have
   *  another house's too. */
  readonly #announced = new Map<PayloadId, readonly FileId[]>();
  /** The disks that have every announced song of the library. */
  #complete: readonly ConnectedDisk[] = [];
  /** The computers with a music folder inside each disk, as of its last update. */
  readonly #sharers = new WeakMap<BackupReader, readonly PeerId[]>();
  /** Whether the log may still have the copies of a disk that has gone. */
  #isWithdrawing = false;
  #withdrawnAt: DiskCheck['withdrawnAt'] = null;

  constructor(options: DiskCopiesOptions) {
    this.#options = options;
  }

  get payloads(): PayloadId[] {
    return [...this.#announced.keys()];
  }

  filesOf(payload: PayloadId): readonly FileId[] {
    return this.#announced.get(payload) ?? [];
  }

  /** The disk that other computers should take this one's copies to be on. */
  diskOfCopies(cacheDisk: Disk): Disk {
    const complete = this.#complete.map((disk) => separationOf(disk, this.#options));
    const best = complete.find(({ separation }) => separation === 'separate') ?? complete[0];
    if (best) return best.drive;

    const all = [cacheDisk, ...[...this.#disks].map(({ connection }) => connection.drive)];
    return {
      ids: all.some(({ ids }) => ids.length === 0) ? [] : all.flatMap(({ ids }) => ids),
      isShare: all.some(({ isShare }) => isShare),
    };
  }

  /** Call this before a copy is announced, so that the other computers first learn where it may be. */
  beforeAnnouncing(payload: PayloadId): void {
    this.#setComplete(this.#complete.filter(({ reader }) => reader.filesOf(payload).length > 0));
  }

  /** Keeps the copies that were announced before a restart, instead of withdrawing them until the library has
   *  loaded. */
  async resume(disks: readonly ConnectedDisk[]): Promise<void> {
    const { self, store } = this.#options;
    if (disks.length === 0) return;
    for (const disk of disks) this.#add(disk);
    for await (const operations of store.registersOf(self, ['copy/'])) {
      for (const payload of operations.flatMap(({ key, value }) => (value && parseCopyKey(key)) ?? []))
        if (this.#stored(payload).length > 0) this.#announced.set(payload, this.#stored(payload));
    }
  }

  /** Announces the songs of a disk that haven't been yet. */
  update(disk: ConnectedDisk): void {
    const { catalog, cache } = this.#options;
    const library = catalog.current;
    if (!library) return;

    const isNew = !this.#disks.has(disk);
    if (isNew) this.#add(disk);

    const isOrWasShared = disk.isShared || Boolean(this.#sharers.get(disk.reader)?.length);
    this.#sharers.set(disk.reader, disk.sharers);
    for (const { payload } of disk.backup.index.songs)
      if (isNew || isOrWasShared || !this.#announced.has(payload)) this.#announce(payload);

    const all = [...cache.chunks.completed(), ...this.payloads];
    const isInLibrary = (payload: PayloadId): boolean =>
      library.holders.audiosOf(payload).some((song) => library.holders.filesOf(song).length > 0);
    this.#setComplete(
      [...this.#disks].filter(({ reader }) =>
        all.every((payload) => reader.filesOf(payload).length > 0 || !isInLibrary(payload)),
      ),
    );
  }

  async remove(disk: ConnectedDisk): Promise<void> {
    const { storedSongs, ownRegisters, places } = this.#options;
    this.#setComplete(this.#complete.filter((other) => other !== disk));
    storedSongs.backups.delete(disk.reader);
    for (const { payload } of disk.backup.index.songs) this.#announce(payload);

    this.#isWithdrawing = true;
    await ownRegisters.settled();
    this.#noteWithdrawal();

    this.#disks.delete(disk);
    this.#complete = this.#complete.filter((other) => other !== disk);
    await places.publish();
  }

  /** Answers a roll call, in which a computer checks that the announced copies are still there before it relies on
   *  them. */
  async check(): Promise<DiskCheck> {
    const shown = await Promise.all([...this.#disks].map((disk) => disk.showsId()));

    // If writing a withdrawal failed earlier, a later write may have completed it.
    this.#noteWithdrawal();
    return { areThere: shown.every(Boolean) && !this.#isWithdrawing, withdrawnAt: this.#withdrawnAt };
  }

  /** Reads a song on every disk that has it. @throws DiskAway */
  async verify(payload: PayloadId, pace: Pace): Promise<CopyVerdict> {
    const verdicts: CopyVerdict[] = [];
    for (const { reader } of this.#disks) verdicts.push(await reader.verify(payload, pace));
    return worstOf(verdicts);
  }

  /** Writes the songs again that were found damaged. */
  async repair(): Promise<void> {
    for (const disk of this.#disks) await disk.catchUpNow();
  }

  #add(disk: ConnectedDisk): void {
    this.#disks.add(disk);
    this.#options.storedSongs.backups.add(disk.reader);
    disk.backup.index.onChange = (payload) => this.#announce(payload);
    void this.#options.places.publish();
  }

  /** Once the withdrawal of a removed disk's copies is in the log, records the log's position for roll calls. */
  #noteWithdrawal(): void {
    const { ownRegisters, replica } = this.#options;
    if (!this.#isWithdrawing || !ownRegisters.isSettled) return;
    this.#isWithdrawing = false;
    this.#withdrawnAt = replica.head;
  }

  #setComplete(disks: readonly ConnectedDisk[]): void {
    if (disks.length === this.#complete.length && disks.every((disk) => this.#complete.includes(disk))) return;
    this.#complete = disks;
    void this.#options.places.publish();
  }

  #stored(payload: PayloadId): FileId[] {
    const readers = [...this.#options.storedSongs.backups].filter((reader) => !this.#mayBeOriginal(payload, reader));
    return [...new Set(readers.flatMap((reader) => reader.filesOf(payload)))].sort();
  }

  /** A file that a computer shares as its original isn't a copy too. */
  #mayBeOriginal(payload: PayloadId, reader: BackupReader): boolean {
    const holders = this.#options.catalog.current?.holders;
    const isOwner = (peer: PeerId): boolean | undefined =>
      holders?.audiosOf(payload).some((song) => holders.filesOf(song).some(({ origin }) => origin === peer));
    return this.#sharers.get(reader)?.some(isOwner) ?? false;
  }

  #announce(payload: PayloadId): void {
    const {
      catalog,
      cache: { chunks },
      ownRegisters,
    } = this.#options;
    if (!this.#announced.has(payload) && !catalog.current?.holders.audiosOf(payload).length) return;

    const files = this.#stored(payload);
    if (isDeepStrictEqual(files, this.filesOf(payload))) return this.beforeAnnouncing(payload);

    if (files.length > 0) this.#announced.set(payload, files);
    else this.#announced.delete(payload);
    if (chunks.complete(payload)) ownRegisters.cached(payload, chunks.filesOf(payload));
    else ownRegisters.evicted(payload);
  }
}
