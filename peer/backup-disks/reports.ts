// Compares the backup disks with the library, for `status`, `safe`, `storage` and the web app.
import type { DiskJson } from '../../lib/api/backup-disks.ts';
import { SerialQueue } from '../../lib/async/serial-queue.ts';
import { PeerError } from '../../lib/errors.ts';
import type { PayloadId, PeerId, SongId } from '../../lib/ids.ts';
import { sizeOf } from '../../lib/music/song.ts';
import type { Clock, WallClock } from '../../lib/time.ts';
import { isInMusic, isTagsOnly } from '../../storage/backup-disk/entry.ts';
import type { Database } from '../../storage/database.ts';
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
import type { KnownDisks } from './known-disks.ts';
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
  readonly catalog: Pick<Catalog, 'complete' | 'counts' | 'encodings' | 'leaves' | 'library'>;
  readonly members: Pick<Members, 'isOnline' | 'nameOf'>;
  readonly places: Pick<Places, 'measured' | 'recent' | 'seenAt'>;
  readonly connected: ReadonlyMap<string, ConnectedDisk>;
  /** The disks that were found, but can't be used. */
  readonly unusable: ReadonlyMap<string, Partial<DiskReport>>;
}

/** An open page asks after every batch of a catch-up, and counting each time would slow that down. */
const REST_MS_PER_SONG = 0.5;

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
  /** The number of songs by their holders, and then by the ids of the disks that have them. */
  #groups = new Map<string, Map<string, number>>();
  readonly #timesLeft = new WeakMap<ConnectedDisk, TimeLeft>();
  #isCounted = false;
  #isCountPartial = false;
  #restsUntil = 0;

  constructor(options: DiskReportsOptions) {
    this.#options = options;
    this.inventories = new Inventories(options.database);
  }

  /** The disks that this computer had last. */
  get #own(): string[] {
    const { self, known } = this.#options;
    return known.all.flatMap(({ id, computer, isForgotten }) => (computer === self && !isForgotten ? id : []));
  }

  get all(): DiskJson[] {
    const { self, known, members, places, unusable, clock, userData, isOnlyComputer } = this.#options;
    const strangers = known.stored.filter(({ id }) => unusable.has(id) && !known.get(id));
    const disks = [...known.all, ...strangers.map((disk) => ({ ...disk, computer: self, report: NO_REPORT }))];
    const described = disks
      .filter(({ isForgotten }) => !isForgotten)
      .map(({ id, name, withData, computer, report }): DiskJson & DiskReport => {
        const base = { id, name, withData, computer: { id: computer, name: members.nameOf(computer) } };
        if (computer === self) return { ...base, ...this.of(id) };
        const isOnline = members.isOnline(computer);
        const seenAtMs = report.seenAtMs ?? (Math.round(isOnline ? clock.wall() : places.seenAt(computer)) || null);
        const completeAtMs = report.state === 'complete' ? seenAtMs : report.completeAtMs;
        const wasAway = report.state === 'unplugged' || report.state === 'overdue';
        return {
          ...base,
          ...report,
          completeAtMs,
          ...this.#sharingElsewhere(id, report),
          ...((report.state === 'unplugged' || !isOnline) && this.#unplugged(seenAtMs)),
          ...(!isOnline && !wasAway && { isComputerOffline: true }),
        };
      })
      .map((disk) => userData.combine(disk))
      .sort((a, b) => a.name.localeCompare(b.name));

    const isNowhere = described.every((disk) => disk.userData === 'off') && !userData.isBesideCache && isOnlyComputer();
    return isNowhere ? described.map((disk) => ({ ...disk, userData: 'nowhere' })) : described;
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
    if (!disk) return { ...report, ...userData, ...this.#unplugged(seenAtMs), ...unusable.get(id) };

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
    const placeOf = (id: string): Place[] => {
      const inventory = this.inventories.get(id);
      if (!inventory || !places.recent.includes(self)) return [];
      if (this.sharersOf(id).some((peer) => holders.owners.includes(peer))) return [];
      const disk = connected.get(id);
      if (disk) return [{ peer: self, disk: opaqueDisk(separationOf(disk, this.#options).drive) }];
      const isCounted = isRecent(inventory.seenAtMs, clock.wall()) && inventory.separation === 'separate';
      return isCounted ? [{ peer: self, disk: whileAway(id, inventory.drive) }] : [];
    };

    let total = 0;
    for (const [ids, songs] of this.#groups.get(holdersKey(holders)) ?? [])
      if (isProtected(holders, places.recent, ids.split(' ').flatMap(placeOf))) total += songs;
    return total;
  }

  /** How many songs with these holders are on a separate, recently seen disk, even while this computer is leaving. */
  backedUpAmong(holders: Holders): number {
    const counts = (id: string): boolean => {
      const { separation, seenAtMs = 0 } = this.inventories.get(id) ?? {};
      return separation === 'separate' && isRecent(seenAtMs, this.#options.clock.wall()) && !this.sharersOf(id).length;
    };
    const groups = [...(this.#groups.get(holdersKey(holders)) ?? [])];
    return groups.reduce((sum, [ids, songs]) => sum + (ids.split(' ').some(counts) ? songs : 0), 0);
  }

  /** Whether a disk had this audio when it was last seen. */
  has(payload: PayloadId): boolean {
    return this.#own.some((id) => this.inventories.get(id)?.payloads.has(payload));
  }

  changed(): void {
    this.#isCounted = false;
  }

  /** Notes that a disk is there. */
  saw(disk: ConnectedDisk): void {
    const { clock } = this.#options;
    const { drive, separation } = separationOf(disk, this.#options);
    const { payloads = new Set<string>(), completeAtMs = null, unknown } = this.inventories.get(disk.id) ?? {};
    const seenAtMs = Math.round(clock.wall());
    this.inventories.set(disk.id, {
      drive: opaqueDisk(drive),
      separation,
      seenAtMs,
      completeAtMs: disk.state === 'complete' ? seenAtMs : completeAtMs,
      payloads,
      unknown,
    });
  }

  /** Notes what is on a disk. */
  list({ id, backup }: ConnectedDisk): void {
    const before = this.inventories.get(id);
    const payloads = new Set(backup.index.songs.flatMap((entry) => (isTagsOnly(entry) ? [] : entry.payload)));
    if (before) this.inventories.set(id, { ...before, payloads });
  }

  /** Counts again if anything has changed. */
  count(): Promise<void> {
    return this.#queue.run(async () => {
      if (this.#own.length > 0) await this.#options.catalog.complete();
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
    for (const disk of connected.values()) this.list(disk);

    const tallies = new Map<string, Tally>();
    for (const id of this.#own) tallies.set(id, this.#beginTally(id, await catalog.library()));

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
        const group = groups.get(holdersKey(song)) ?? new Map<string, number>();
        groups.set(holdersKey(song), group.set(ids.join(' '), (group.get(ids.join(' ')) ?? 0) + 1));
      }
    }

    [this.#tallies, this.#groups] = [tallies, groups];
    for (const [id, tally] of tallies) this.#estimate(connected.get(id), tally);
  }

  #estimate(disk: ConnectedDisk | undefined, tally: Tally): void {
    if (!disk) return;
    const timeLeft = this.#timesLeft.get(disk) ?? new TimeLeft();
    this.#timesLeft.set(disk, timeLeft);
    timeLeft.update(this.#options.clock.now(), disk.state === 'copying' ? tally.bytesLeft : 0);
    if (timeLeft.seconds !== undefined) tally.secondsLeft = timeLeft.seconds;
  }

  /** Counts the songs that may not be in the library: deleted and unknown ones, and those of computers that are gone. */
  #beginTally(id: string, { holders }: Library): Tally {
    const { self, catalog, connected } = this.#options;
    const stays = (peer: PeerId): boolean => !catalog.leaves(peer);

    let onlyThere = 0;
    for (const payload of (this.inventories.get(id)?.payloads ?? []) as Iterable<PayloadId>) {
      const files = holders.audiosOf(payload).flatMap((song) => holders.filesOf(song));
      if (files.length === 0 || files.some(({ origin, forgotten }) => !forgotten && stays(origin))) continue;
      if (!holders.copiesOf(payload).some(({ peer }) => stays(peer) && !(peer === self && connected.has(id))))
        onlyThere += 1;
    }

    const held = new Set<SongId>();
    const unknown = new Set<SongId>();
    const inventory = this.inventories.get(id);
    const remembered = inventory?.unknown?.map((song) => ({ song: song as SongId, state: 'current' }));
    for (const { song, state } of connected.get(id)?.backup.index.songs.filter(isInMusic) ?? remembered ?? []) {
      if (holders.filesOf(song).length > 0) continue;
      if (holders.deletedFilesOf(song).length === 0) unknown.add(song);
      else if (state === 'held') held.add(song);
    }
    if (inventory && [...unknown].join() !== (inventory.unknown ?? []).join())
      this.inventories.set(id, { ...inventory, unknown: [...unknown] });

    return { songs: 0, songsLeft: 0, bytesLeft: 0, onlyThere: onlyThere + unknown.size, heldSongs: held.size };
  }

  /** Release 0.6 knows nothing of music folders inside a backup, so its reports have no `sharedBy`. */
  #sharingElsewhere(id: string, { sharedBy }: DiskReport): Partial<DiskReport> {
    const sharers = sharedBy ? [] : this.sharersOf(id);
    return sharers.length > 0 ? { sharedBy: sharers.map(this.#options.members.nameOf), cannotPause: true } : {};
  }

  #unplugged(seenAtMs: WallClock | null): Pick<DiskReport, 'state' | 'seenAtMs' | 'canUnplug' | 'userData'> {
    const isOverdue = seenAtMs !== null && !isRecent(seenAtMs, this.#options.clock.wall());
    return { state: isOverdue ? 'overdue' : 'unplugged', seenAtMs, canUnplug: false, userData: 'unknown' };
  }
}
