// Compares the backup disks with the library, for `status`, `safe`, `storage` and the web app.
//
// `count` goes through the library and keeps the totals, from which the queries answer at once. It works from each
// disk's inventory, so a disk that is unplugged is counted too.
import type { DiskJson } from '../../lib/api/backup-disks.ts';
import { SerialQueue } from '../../lib/async/serial-queue.ts';
import { PeerError } from '../../lib/errors.ts';
import type { PayloadId, PeerId, SongId } from '../../lib/ids.ts';
import { sizeOf } from '../../lib/music/song.ts';
import type { Clock, WallClock } from '../../lib/time.ts';
import { isInMusic, isTagsOnly } from '../../storage/backup-disk/entry.ts';
import type { ChunkCache } from '../../storage/cache/chunk-cache.ts';
import type { Database } from '../../storage/database.ts';
import type { Disk } from '../../storage/disks/disk.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { Library } from '../../storage/library/library.ts';
import type { Holders } from '../../storage/library/song-view.ts';
import { holdersKey } from '../copies/planning/lacking-songs.ts';
import { opaqueDisk } from '../copies/protection/layout-register.ts';
import { isRecent, type Places } from '../copies/protection/places.ts';
import { isProtected, type Place } from '../copies/protection/rule.ts';
import type { Members } from '../members/members.ts';
import type { ConnectedDisk } from './connected-disk.ts';
import { type DiskReport, NO_REPORT } from './disk-record.ts';
import { Inventories, whileAway } from './inventory.ts';
import type { HouseDisk, KnownDisks } from './known-disks.ts';
import { separationOf } from './separation.ts';
import type { SharedBackups } from './shared-backups.ts';
import { TimeLeft } from '../../lib/time-left.ts';
import type { UserDataStates } from './user-data-states.ts';

export interface DiskReportsOptions {
  readonly self: PeerId;
  readonly clock: Clock;
  readonly database: Database;
  readonly known: KnownDisks;
  readonly shared: Pick<SharedBackups, 'sharersOf'>;
  readonly userData: UserDataStates;
  readonly isOnlyComputer: () => boolean;
  readonly catalog: Pick<Catalog, 'complete' | 'counts' | 'encodings' | 'isForgotten' | 'leaves' | 'library'>;
  readonly cache: { readonly chunks: Pick<ChunkCache, 'complete'> };
  readonly members: Pick<Members, 'isOnline' | 'nameOf'>;
  readonly places: Pick<Places, 'computers' | 'measured' | 'recent' | 'seenAt'>;
  readonly connected: ReadonlyMap<string, ConnectedDisk>;
  /** The disks that were found, but can't be used. */
  readonly unusable: ReadonlyMap<string, Partial<DiskReport>>;
}

/** The pause between counts while a disk is copying. An open page asks after every batch of a catch-up, and counting
 *  each time would slow that down. */
const REST_MS_PER_SONG = 0.5;

/** The counts for one disk. DiskJson describes the fields. */
interface Tally {
  songs: number;
  songsLeft: number;
  bytesLeft: number;
  onlyThere: number;
  heldSongs: number;
  secondsLeft?: number;
}

export class DiskReports {
  readonly inventories: Inventories;
  readonly #options: DiskReportsOptions;
  readonly #queue = new SerialQueue();
  #tallies = new Map<string, Tally>();
  /** The number of songs by their holders, and then by the ids of the disks that have them, joined by spaces. */
  #songCounts = new Map<string, Map<string, number>>();
  readonly #timesLeft = new WeakMap<ConnectedDisk, TimeLeft>();
  #isCounted = false;
  /** Whether a disk was copying when the last count began. */
  #isCountPartial = false;
  #restsUntil = 0;

  constructor(options: DiskReportsOptions) {
    this.#options = options;
    this.inventories = new Inventories(options.database);
  }

  /** The disks that this computer had last. */
  get #ownDiskIds(): string[] {
    const { self, known } = this.#options;
    return known.all.flatMap(({ id, computer, isForgotten }) => (computer === self && !isForgotten ? id : []));
  }

  /** Every disk of the house that isn't forgotten, and those of previous houses that are here but unusable. */
  get all(): DiskJson[] {
    const { self, known, members, unusable, userData, isOnlyComputer } = this.#options;
    const ofOtherHouses = known.stored.filter(({ id }) => unusable.has(id) && !known.get(id));
    const disks = [...known.all, ...ofOtherHouses.map((disk) => ({ ...disk, computer: self, report: NO_REPORT }))];
    const described = disks
      .filter((disk) => !disk.isForgotten && !this.#wentWithComputer(disk))
      .map(({ id, name, withData, computer, report }): DiskJson & DiskReport => {
        const base = { id, name, withData, computer: { id: computer, name: members.nameOf(computer) } };
        return { ...base, ...(computer === self ? this.of(id) : this.#reportFrom(computer, report)) };
      })
      .map((disk) => userData.combine(disk))
      .sort((a, b) => a.name.localeCompare(b.name));

    // User data is saved nowhere else if no disk gets it, nor a moved cache, nor another computer.
    const isNowhere = described.every((disk) => disk.userData === 'off') && !userData.isBesideCache && isOnlyComputer();
    return isNowhere ? described.map((disk) => ({ ...disk, userData: 'nowhere' })) : described;
  }

  /** Whether a disk was last on a computer that has been forgotten. It is still recognised if it is plugged in here. */
  #wentWithComputer({ computer }: Pick<HouseDisk, 'computer'>): boolean {
    const { catalog, members } = this.#options;
    return !members.isOnline(computer) && catalog.isForgotten(computer);
  }

  /** Brings another computer's last report up to date. Its disk counts as unplugged while it is offline. */
  #reportFrom(computer: PeerId, report: DiskReport): DiskReport {
    const { members, places, clock } = this.#options;
    const isOnline = members.isOnline(computer);
    const seenAtMs = report.seenAtMs ?? (Math.round(isOnline ? clock.wall() : places.seenAt(computer)) || null);
    const completeAtMs = report.state === 'complete' ? seenAtMs : report.completeAtMs;
    const wasAway = report.state === 'unplugged' || report.state === 'overdue';

    return {
      ...report,
      completeAtMs,
      ...((report.state === 'unplugged' || !isOnline) && this.#unpluggedReport(seenAtMs)),
      ...(!isOnline && !wasAway && { isComputerOffline: true }),
    };
  }

  /** @throws PeerError NOT_FOUND */
  find(id: string): DiskJson {
    const disk = this.all.find((one) => one.id === id);
    if (!disk) throw new PeerError('NOT_FOUND', 'there is no such backup disk');
    return disk;
  }

  /** This computer's view of a disk, as of the last `count`. */
  of(id: string): DiskReport {
    const { connected, unusable, members } = this.#options;
    const { seenAtMs = null, completeAtMs = null, separation = 'separate' } = this.inventories.get(id) ?? {};

    const report = {
      ...NO_REPORT,
      ...this.#tallies.get(id),
      completeAtMs,
      isSameDisk: separation !== 'separate',
      mayBeSeparate: separation === 'unknown',
      sharedBy: this.sharersOf(id).map(members.nameOf),
    };

    const disk = connected.get(id);
    const userData = this.#options.userData.reportOn(id, disk);
    if (!disk) return { ...report, ...userData, ...this.#unpluggedReport(seenAtMs), ...unusable.get(id) };

    const { error, neededBytes, canUnplug } = disk;
    // A count that began during the catch-up doesn't mean that the rest is out of reach.
    const unfinished = this.#isCountPartial ? 'copying' : 'waiting';
    return {
      ...report,
      error,
      neededBytes,
      canUnplug,
      ...userData,
      state: disk.state === 'complete' && report.songsLeft > 0 ? unfinished : disk.state,
    };
  }

  /** The computers that have a music folder inside a backup. */
  sharersOf(id: string): PeerId[] {
    const { connected, shared, known } = this.#options;
    return connected.get(id)?.sharers ?? shared.sharersOf(id, known.here(id)?.birthMs);
  }

  /** How many songs with these holders are safe thanks to the disks, as of the last `count`. */
  protectedAmong(holders: Holders): number {
    const { self, clock, places, connected } = this.#options;

    // A disk is no second place for a song whose owner has a music folder inside it. An unplugged disk only counts
    // if it was seen recently, and is known to be separate from the music's disk.
    const placeOf = (id: string): Place[] => {
      const inventory = this.inventories.get(id);
      if (!inventory || !places.recent.includes(self)) return [];
      if (this.sharersOf(id).some((peer) => holders.owners.includes(peer))) return [];
      const disk = connected.get(id);
      if (disk) return [{ peer: self, disk: opaqueDisk(separationOf(disk, this.#options).drive) }];
      const isCounted = isRecent(inventory.seenAtMs, clock.wall()) && inventory.separation === 'separate';
      if (!isCounted) return [];

      // It would still fail together with whatever shared its drive, under the names that those have now.
      const away = whileAway(id, inventory.drive);
      const ids = [...away.ids, ...inventory.neighbours.flatMap((neighbour) => this.#driveIdsOf(neighbour))];
      return [{ peer: self, disk: { ...away, ids } }];
    };

    let total = 0;
    for (const [ids, songs] of this.#songCounts.get(holdersKey(holders)) ?? [])
      if (isProtected(holders, places.recent, ids.split(' ').flatMap(placeOf))) total += songs;
    return total;
  }

  /** The ids of the drives that hold a backup, this computer's cache, or another computer's cache and music. */
  #driveIdsOf(id: string): readonly string[] {
    const { self, places, connected } = this.#options;
    const disk = connected.get(id);
    if (disk) return opaqueDisk(disk.connection.drive).ids;

    const inventory = this.inventories.get(id);
    if (inventory) return whileAway(id, inventory.drive).ids;

    // The published disk of this computer's copies may be a backup disk instead of its cache.
    if (id === self && places.measured) return opaqueDisk(places.measured.spares).ids;
    const layout = places.recent.layoutOf(id as PeerId);
    return layout ? [layout.spares, ...layout.music].flatMap(({ ids }) => ids) : [];
  }

  /** The backups and computers that use the same drive as a backup. A share needs none, as it keeps its addresses. */
  #neighboursOf(id: string, drive: Disk): string[] {
    const { self, places, connected } = this.#options;
    const others = drive.isShare ? [] : [...new Set([self, ...places.computers, ...connected.keys()])];
    return others.filter((other) => other !== id && this.#driveIdsOf(other).some((each) => drive.ids.includes(each)));
  }

  /** How many songs with these holders are on a separate, recently seen disk, even while this computer is leaving. */
  backedUpAmong(holders: Holders): number {
    const counts = (id: string): boolean => {
      const { separation, seenAtMs = 0 } = this.inventories.get(id) ?? {};
      return separation === 'separate' && isRecent(seenAtMs, this.#options.clock.wall()) && !this.sharersOf(id).length;
    };
    const groups = [...(this.#songCounts.get(holdersKey(holders)) ?? [])];
    return groups.reduce((sum, [ids, songs]) => sum + (ids.split(' ').some(counts) ? songs : 0), 0);
  }

  /** Whether a disk had this audio when it was last seen. */
  has(payload: PayloadId): boolean {
    return this.#ownDiskIds.some((id) => this.inventories.get(id)?.payloads.has(payload));
  }

  changed(): void {
    this.#isCounted = false;
  }

  /** Updates a connected disk's inventory with its drive and the present time. */
  recordSighting(disk: ConnectedDisk): void {
    const { clock } = this.#options;
    const { drive, separation } = separationOf(disk, this.#options);
    const { payloads = new Set<string>(), completeAtMs = null, unknown } = this.inventories.get(disk.id) ?? {};
    const seenAtMs = Math.round(clock.wall());
    this.inventories.set(disk.id, {
      drive: opaqueDisk(drive),
      separation,
      neighbours: this.#neighboursOf(disk.id, opaqueDisk(drive)),
      seenAtMs,
      completeAtMs: disk.state === 'complete' ? seenAtMs : completeAtMs,
      payloads,
      unknown,
    });
  }

  /** Updates a disk's inventory with the audio in its index. A file with only earlier tags has no audio. */
  recordContents({ id, backup }: ConnectedDisk): void {
    const before = this.inventories.get(id);
    const payloads = new Set(backup.index.songs.flatMap((entry) => (isTagsOnly(entry) ? [] : entry.payload)));
    if (before) this.inventories.set(id, { ...before, payloads });
  }

  /** Counts again if anything has changed. While a disk is copying, it rests between counts. */
  count(): Promise<void> {
    return this.#queue.run(async () => {
      if (this.#ownDiskIds.length > 0) await this.#options.catalog.complete();
      const startedAt = performance.now();
      const isCopying = [...this.#options.connected.values()].some(({ state }) => state === 'copying');
      if (this.#isCounted || (isCopying && startedAt < this.#restsUntil)) return;

      this.#isCounted = true;
      await this.#count();
      this.#isCountPartial = isCopying;
      this.#restsUntil = performance.now() + this.#options.catalog.counts.songs * REST_MS_PER_SONG;
    });
  }

  async #count(): Promise<void> {
    const { catalog, connected } = this.#options;
    for (const disk of connected.values()) this.recordContents(disk);

    const tallies = new Map<string, Tally>();
    for (const id of this.#ownDiskIds) tallies.set(id, this.#beginTally(id, await catalog.library()));

    const groups = new Map<string, Map<string, number>>();
    for await (const songs of tallies.size > 0 ? catalog.encodings(() => true) : []) {
      for (const song of songs) {
        const ids: string[] = [];
        for (const [id, tally] of tallies) {
          const isThere = song.files.some(({ description }) =>
            this.inventories.get(id)?.payloads.has(description.payload),
          );
          tally[isThere ? 'songs' : 'songsLeft'] += 1;
          if (isThere) ids.push(id);
          else tally.bytesLeft += sizeOf(song.shown.description);
        }

        const disksKey = ids.join(' ');
        const songsByDisks = groups.getOrInsertComputed(holdersKey(song), () => new Map<string, number>());
        songsByDisks.set(disksKey, (songsByDisks.get(disksKey) ?? 0) + 1);
      }
    }

    this.#tallies = tallies;
    this.#songCounts = groups;
    for (const [id, tally] of tallies) this.#updateTimeLeft(connected.get(id), tally);
  }

  #updateTimeLeft(disk: ConnectedDisk | undefined, tally: Tally): void {
    if (!disk) return;
    const timeLeft = this.#timesLeft.getOrInsertComputed(disk, () => new TimeLeft());
    timeLeft.update(this.#options.clock.now(), disk.state === 'copying' ? tally.bytesLeft : 0);
    if (timeLeft.seconds !== undefined) tally.secondsLeft = timeLeft.seconds;
  }

  /** Counts the songs that may not be in the library: deleted and unknown ones, and those of computers that are gone. */
  #beginTally(id: string, library: Library): Tally {
    const stranded = this.#countStranded(id, library);
    const { held, unknown } = this.#songsOutsideLibrary(id, library);

    // The unknown songs are remembered, so that they still count while the disk is unplugged.
    const inventory = this.inventories.get(id);
    if (inventory && [...unknown].join() !== (inventory.unknown ?? []).join())
      this.inventories.set(id, { ...inventory, unknown: [...unknown] });

    return { songs: 0, songsLeft: 0, bytesLeft: 0, onlyThere: stranded + unknown.size, heldSongs: held.size };
  }

  /** Counts the songs on a disk of which no remaining computer has an original or a copy. */
  #countStranded(id: string, { holders }: Library): number {
    const { self, catalog, cache, connected } = this.#options;
    const stays = (peer: PeerId): boolean => !catalog.leaves(peer);
    // This computer announces the songs of a connected disk as its own copies.
    const otherDisks = [...connected.keys()].filter((other) => other !== id);
    const isThisDisk = (peer: PeerId, payload: PayloadId): boolean =>
      peer === self &&
      connected.has(id) &&
      !cache.chunks.complete(payload) &&
      !otherDisks.some((other) => this.inventories.get(other)?.payloads.has(payload));

    let stranded = 0;
    for (const payload of (this.inventories.get(id)?.payloads ?? []) as Iterable<PayloadId>) {
      const files = holders.audiosOf(payload).flatMap((song) => holders.filesOf(song));
      const isDeletedOrUnknown = files.length === 0;
      const hasOriginal = files.some(({ origin, forgotten }) => !forgotten && stays(origin));
      if (isDeletedOrUnknown || hasOriginal) continue;

      const hasCopy = holders.copiesOf(payload).some(({ peer }) => stays(peer) && !isThisDisk(peer, payload));
      if (!hasCopy) stranded += 1;
    }
    return stranded;
  }

  /** The songs in a disk's Music folder that are held after a mass deletion, or that the library has no record of. */
  #songsOutsideLibrary(id: string, { holders }: Library): Record<'held' | 'unknown', Set<SongId>> {
    const { connected } = this.#options;
    const held = new Set<SongId>();
    const unknown = new Set<SongId>();
    const remembered = this.inventories.get(id)?.unknown?.map((song) => ({ song: song as SongId, state: 'current' }));
    for (const { song, state } of connected.get(id)?.backup.index.songs.filter(isInMusic) ?? remembered ?? []) {
      if (holders.filesOf(song).length > 0) continue;
      if (holders.deletedFilesOf(song).length === 0) unknown.add(song);
      else if (state === 'held') held.add(song);
    }
    return { held, unknown };
  }

  #unpluggedReport(seenAtMs: WallClock | null): Pick<DiskReport, 'state' | 'seenAtMs' | 'canUnplug' | 'userData'> {
    const isOverdue = seenAtMs !== null && !isRecent(seenAtMs, this.#options.clock.wall());
    return { state: isOverdue ? 'overdue' : 'unplugged', seenAtMs, canUnplug: false, userData: 'unknown' };
  }
}
