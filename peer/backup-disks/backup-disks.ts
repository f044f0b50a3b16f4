// This computer's backup disks: connects those that appear, tells them about changes, and lets go of those that leave.
//
// Two tasks do the work. `#look` polls for disks, and makes a ConnectedDisk for each, which does the copying.
// `#publish` counts the songs on the disks, and reports their state to the other computers.
//
// A backup's "sharers" are the computers that have a music folder inside it, which pauses it. A disk's "consent" is
// the choice to save user data on it. To "claim" a disk is to become the one computer that writes to it.
import { EventEmitter } from 'node:events';
import { isDeepStrictEqual } from 'node:util';
import { say, THIS_COMPUTER } from '../../lib/advice.ts';
import type { DiskJson } from '../../lib/api/backup-disks.ts';
import type { ProtectionJson } from '../../lib/api/protection.ts';
import type { Shutdown } from '../../lib/async/shutdown.ts';
import type { Task } from '../../lib/async/task.ts';
import { codeOf, PeerError } from '../../lib/errors.ts';
import type { PayloadId, PeerId, SongId } from '../../lib/ids.ts';
import type { Trouble } from '../../lib/log.ts';
import { parseCopyKey, parseDescriptionKey } from '../../lib/music/song.ts';
import { UNREADABLE_PREFIX } from '../../lib/protocol/unreadable.ts';
import type { Millis } from '../../lib/time.ts';
import type { FoundDisk } from '../../storage/backup-disk/layout.ts';
import { skipIfSlow } from '../../storage/files/first-to-read.ts';
import { readdir } from '../../storage/gate/fs.ts';
import { withGate } from '../../storage/gate/gates.ts';
import { unlessStalled } from '../../storage/gate/look-up.ts';
import { probe } from '../../storage/gate/presence.ts';
import { reasonOf } from '../../storage/disks/disk-error.ts';
import type { StoredNames } from '../copies/names/stored-names.ts';
import type { Trash } from '../copies/trash/trash.ts';
import type { Members } from '../members/members.ts';
import type { Replica } from '../replication/replica.ts';
import { ConnectedDisk, type ConnectedDiskOptions } from './connected-disk.ts';
import { DiskCopies, type DiskCopiesOptions } from './disk-copies.ts';
import { type DiskReport, isConnectedState } from './disk-record.ts';
import type { FinderOptions } from './finder-options.ts';
import { DiskFinder } from './finder.ts';
import { KnownDisks } from './known-disks.ts';
import { KnownNames, type KnownNamesOptions } from './known-names.ts';
import { LibrarySource, type LibrarySourceOptions } from './library-source.ts';
import { OldFormat } from './old-format.ts';
import { choiceAfter, chosenDisk } from './released-options.ts';
import { DiskReports, type DiskReportsOptions } from './reports.ts';
import { SharedBackups, type SharedBackupsOptions } from './shared-backups.ts';
import type { DiskMode, StoredMode } from './storage-mode.ts';
import { UserDataStates } from './user-data-states.ts';

/** Nothing announces that a disk was plugged in, pulled or swapped. */
const LOOK_MS: Millis = 5_000;
/** Applies while every known disk is plugged in here, because each look reads three of its files. Shares keep the
 *  shorter time, as one that hangs takes another 20 seconds to count as gone. */
const PLUGGED_IN_LOOK_MS: Millis = 15_000;
/** The time at which a disk was last seen is also saved when it leaves and at a stop, so this is only for crashes. */
const SAVE_MS: Millis = 3_600_000;
/** Nothing announces that a disk has become writable, or that its id was damaged. */
const REPAIR_MS: Millis = 60_000;
const PUBLISH_DELAY_MS: Millis = 200;
/** Publishing rests in proportion to the time spent counting. A count that takes longer has mostly been waiting. */
const COUNT_MS_MAX: Millis = 500;

type Parts = { readonly trash: Pick<Trash, 'leftOutCount' | 'massDeletion'> } & ConnectedDiskOptions &
  FinderOptions &
  LibrarySourceOptions &
  KnownNamesOptions &
  DiskCopiesOptions &
  DiskReportsOptions &
  SharedBackupsOptions;

export type BackupDisksOptions = Omit<
  Parts,
  | 'known'
  | 'shared'
  | 'names'
  | 'source'
  | 'onProgress'
  | 'oldFormat'
  | 'onAway'
  | 'connected'
  | 'unusable'
  | 'userData'
> & {
  readonly members: Members;
  readonly replica: Pick<Replica, 'committedTime'>;
  readonly storedNames: StoredNames;
  readonly machine: { readonly guard: { onChange(listener: (isPlaying: boolean) => void): () => void } };
  readonly shutdown: Shutdown;
  readonly trouble: Trouble;
  /** Called when the reports have changed. */
  readonly onReport: () => void;
};

interface Events {
  /** A disk has come or gone, or its consent has changed. */
  change: [];
  /** A disk's songs have been announced. */
  progress: [];
  /** The disks have begun or ceased to take songs. */
  room: [];
}

/** Whether a folder is there and isn't empty. A folder that may not be read counts too, so that its error is shown. */
const hasContents = (root: string): Promise<boolean> =>
  probe(root).then(
    () =>
      readdir(root).then(
        (names) => names.length > 0,
        (error: unknown) => codeOf(error) === 'EACCES',
      ),
    () => false,
  );

export class BackupDisks extends EventEmitter<Events> {
  readonly known: KnownDisks;
  readonly shared: SharedBackups;
  readonly copies: DiskCopies;
  readonly reports: DiskReports;
  readonly userData: UserDataStates;
  readonly #options: BackupDisksOptions;
  readonly #finder: DiskFinder;
  readonly #oldFormat: OldFormat;
  readonly #source: LibrarySource;
  readonly #connected = new Map<string, ConnectedDisk>();
  /** The disks that the latest look found but couldn't connect, by id. */
  readonly #unusable = new Map<string, Partial<DiskReport>>();
  readonly #looking: Task;
  readonly #publishing: Task;
  #isStarted = false;
  #hadRoom = false;
  #repairAt: Millis = 0;
  /** This and `#lastSharers` are lists joined into strings, which are only kept to notice a change. */
  #lastConsents = '';
  #lastSharers = '';

  constructor(options: BackupDisksOptions) {
    super();
    this.#options = options;
    const { tasks, trouble, shutdown } = options;

    const onChange = (): void => {
      this.#looking.request();
      this.#invalidateReports();
    };

    const known = new KnownDisks(options, onChange);
    const shared = new SharedBackups(options, onChange);
    const names = new KnownNames(options);
    const userData = new UserDataStates(options.replica);

    this.userData = userData;
    this.known = known;
    this.shared = shared;

    this.copies = new DiskCopies({ ...options, known });
    this.reports = new DiskReports({
      ...options,
      known,
      shared,
      userData,
      connected: this.#connected,
      unusable: this.#unusable,
    });

    this.#source = new LibrarySource({ ...options, names });
    this.#oldFormat = new OldFormat({ ...options, known, shared, source: this.#source });
    this.#finder = new DiskFinder({ ...options, known, shared }, this.#oldFormat);

    const onError = trouble('cannot keep track of the backup disks');
    this.#looking = tasks.add('looking for disks', { retryMs: LOOK_MS, mayHang: true, onError }, () => this.#look());
    this.#publishing = tasks.add('disk reports', { delayMs: PUBLISH_DELAY_MS, mayHang: true, onError }, () =>
      this.#publish(),
    );

    this.#listen(names);
    shutdown.add(async () => {
      for (const disk of this.connected) this.reports.recordContents(disk);
      await Promise.all([
        ...this.connected.map((disk) => disk.close()),
        this.reports.inventories.save().catch(onError),
      ]);
    });
  }

  get connected(): ConnectedDisk[] {
    return [...this.#connected.values()];
  }

  /** The disk that was last chosen or plugged in here. */
  get shown(): DiskMode | undefined {
    return chosenDisk(this.known.settings);
  }

  /** Whether the shown disk was last connected to this computer and is unplugged, and no other disk is connected. */
  get isMissing(): boolean {
    const { shown } = this;
    if (shown === undefined) return false;

    const isPresentButFailing = this.#unusable.get(shown.id)?.state === 'failing';
    if (isPresentButFailing) return false;
    return this.#connected.size === 0 && this.known.get(shown.id)?.computer === this.#options.self;
  }

  /** The most free space on any disk that is taking songs, rather than being full, paused or failing. */
  get roomBytes(): number {
    const working = this.connected.filter(({ state }) => ['copying', 'complete', 'waiting'].includes(state));
    return Math.max(0, ...working.map(({ roomBytes }) => roomBytes));
  }

  /** Describes all disks of the house. `backupDisk` sums up the shown one, unless it is paused or was last connected to
   *  another computer. */
  get json(): Required<Pick<ProtectionJson, 'backupDisk' | 'backupDisks'>> {
    const backupDisks = this.reports.all.map((disk) => this.#withHeldLeftOut(disk));
    const shown = backupDisks.find(({ id, computer }) => id === this.shown?.id && computer.id === this.#options.self);
    if (!shown || shown.state === 'paused') return { backupDisks, backupDisk: null };

    const { state, seenAtMs, onlyThere, isSameDisk } = shown;
    if (isConnectedState(state))
      return { backupDisks, backupDisk: { state: isSameDisk ? 'same-disk' : 'connected', seenAtMs, onlyThere: 0 } };
    return { backupDisks, backupDisk: { state: state === 'overdue' ? state : 'unplugged', seenAtMs, onlyThere } };
  }

  /** A disk only reports how many songs it holds back, so the trash has to tell why they left the library. */
  #withHeldLeftOut(disk: DiskJson): DiskJson {
    if (disk.heldSongs === 0) return disk;
    const { leftOutCount, massDeletion } = this.#options.trash;
    const heldLeftOut = Math.min(leftOutCount, disk.heldSongs - (massDeletion?.songs ?? 0));
    return heldLeftOut > 0 ? { ...disk, heldLeftOut } : disk;
  }

  /** Whether any disk of the house may have this audio. */
  mayHave(payload: PayloadId): boolean {
    const copies = this.#options.catalog.current?.holders.copiesOf(payload) ?? [];
    return (
      this.reports.has(payload) || this.known.all.some(({ computer }) => copies.some(({ peer }) => peer === computer))
    );
  }

  /** The sharers of the disks at `peer` that it doesn't know about, because it is off. It may still announce their
   *  originals as copies. */
  sharersUnknownTo(peer: PeerId): PeerId[] {
    const { self, members } = this.#options;
    if (peer === self || this.shared.isEmpty || members.isOnline(peer)) return [];

    return this.known.all
      .filter(({ computer, report }) => computer === peer && isConnectedState(report.state))
      .filter(({ report }) => !report.sharedBy?.length)
      .flatMap(({ id }) => this.reports.sharersOf(id));
  }

  /** Call this before going online. It doesn't wait for a disk that hangs. */
  async load(): Promise<void> {
    await this.known.load();
    await this.shared.load();
    for (const { id } of this.known.stored) await this.reports.inventories.load(id);
    await unlessStalled(this.#looking.runNow());
    await this.copies.resume(this.connected);
  }

  /** Call this after the library has begun to load. */
  start(): void {
    this.#isStarted = true;
    void this.shared.announce();
    this.#scheduleNextLook();
    for (const disk of this.connected) disk.review();
    this.#invalidateReports();
  }

  /** Looks for disks and rechecks their files at once, because people retry as soon as they have connected a disk. */
  async notice(): Promise<void> {
    await this.#looking.runNow();
    if (this.#connected.size === 0) return;
    await Promise.all(this.connected.map((disk) => disk.recheck()));
    await this.#options.ownRegisters.settled();
  }

  /** @returns the id of the disk @throws PeerError EXISTS, and the errors of the disk */
  add(folder: string, options: { readonly beside?: boolean | undefined }): Promise<string> {
    return this.#looking.exclusive(async () => {
      await this.#recheckConnections();
      const found = await this.#finder.choose(folder, options);

      const before = this.#connected.get(found.id);
      const needsNewConnection = before && (before.root !== found.root || before.connection.claimError);
      if (needsNewConnection) await this.#disconnect(before);

      // A forgotten disk starts afresh, without its earlier consent or confirmation that it is separate.
      if (this.known.get(found.id)?.isForgotten) {
        await this.known.save(found.id, { separateFrom: '' });
        await this.known.decide(found.id, { withData: false, isForgotten: false });
      }

      await this.#options.settings.saveCopies(choiceAfter('added', found.id, this.known.settings));
      if (!this.#connected.has(found.id)) await this.#connect(found);

      this.#looking.runWithin(LOOK_MS);
      this.#reviewAll();
      return found.id;
    });
  }

  /** @throws PeerError NOT_FOUND */
  async forget(id: string): Promise<void> {
    await this.known.decide(this.reports.find(id).id, { withData: false, isForgotten: true });
    await this.#looking.runNow();
    await this.#options.settings.saveCopies(choiceAfter('forgotten', id, this.known.settings));
    this.#invalidateReports();
  }

  /** Records a person's word that a disk is separate from the music folders, where the system can't tell.
   *  @throws PeerError BAD_USAGE */
  async confirmSeparate(id: string): Promise<void> {
    const { places } = this.#options;
    await this.#looking.runNow();
    const { isSameDisk, mayBeSeparate } = this.reports.of(id);
    if (!this.#connected.has(id))
      throw new PeerError('BAD_USAGE', say`that disk isn't connected to ${THIS_COMPUTER}`, {
        reason: 'diskNotConnected',
      });
    if (isSameDisk && !mayBeSeparate)
      throw new PeerError('BAD_USAGE', "that backup is on the music's own disk; choose another disk", {
        reason: 'sameDisk',
      });

    await this.known.save(id, { separateFrom: places.measured?.folders?.join('\0') ?? '' });
    await this.#looking.runNow();
  }

  async setWithData(id: string, withData: boolean): Promise<void> {
    await this.known.decide(id, { withData, isForgotten: false });
    this.emit('change');
    this.#invalidateReports();
  }

  async changeMode(changed: StoredMode): Promise<void> {
    await this.#options.settings.saveCopies(changed);
    await Promise.all(this.connected.filter(({ isPaused }) => isPaused).map((disk) => disk.interrupt()));
    this.#reviewAll();
  }

  whileWriting<T>(id: string, work: () => Promise<T>): Promise<T> {
    return this.#connected.get(id)?.whileWriting(work) ?? work();
  }

  songsChanged(songs: readonly SongId[]): void {
    if (this.#isStarted) for (const disk of this.#connected.values()) disk.songsChanged(songs);
  }

  /** Subscribes to everything that changes what the disks should have, or that may let a waiting song be copied. */
  #listen(names: KnownNames): void {
    const { replica, catalog, members, machine, storedNames, shutdown } = this.#options;
    const retry = (): void => this.connected.forEach((disk) => disk.retry());
    const audioChanged = (payload: PayloadId): void => this.songsChanged(catalog.audiosOf(payload));

    replica.listen({
      changed: (_, winners) => {
        if (this.#connected.size === 0) return;
        for (const { key } of winners) {
          const song = parseDescriptionKey(key)?.song;
          if (song) this.songsChanged([song]);
          else if (key.startsWith(UNREADABLE_PREFIX)) retry();
          // A new copy may bring a song within reach, or back into the library.
          const copied = parseCopyKey(key);
          if (copied && this.connected.some(({ reader }) => reader.filesOf(copied).length === 0)) audioChanged(copied);
        }
      },
    });

    members.on('links', retry);
    members.on('change', () => {
      if (this.#isStarted) this.#scheduleNextLook();
    });
    this.userData.on('change', () => {
      if (!this.#isStarted || !this.known.all.some(({ withData }) => withData)) return;
      this.#options.onReport();
      this.#publishing.request();
    });

    shutdown.addFirst(
      machine.guard.onChange((isPlaying) => {
        if (!isPlaying) retry();
      }),
    );
    shutdown.addFirst(catalog.onChange(() => this.#invalidateReports()));

    // A song that a disk has is announced anyway, so the catalog doesn't change when it enters or leaves the cache.
    const cacheChanged = (payload: PayloadId): void => {
      if (this.reports.has(payload)) this.#invalidateReports();
    };
    shutdown.addFirst(this.#options.cache.chunks.listen({ completed: cacheChanged, lost: cacheChanged }));

    storedNames.addKeeper({
      changed: audioChanged,
      reviewAll: () => this.#reviewAll(),
      namesOf: (file) =>
        this.connected
          .map(({ backup }) => backup.index.versionsOf(file).flatMap((one) => one.names))
          .find((some) => some.length > 0) ?? [],
      keep: async (files, owner) => {
        if (this.known.stored.length === 0) return;
        await names.keep(files, owner);
        for (const { payload } of files) audioChanged(payload);
      },
    });
  }

  #reviewAll(): void {
    for (const disk of this.connected) disk.review();
    this.emit('change');
    this.#invalidateReports();
  }

  #invalidateReports(): void {
    this.reports.changed();
    if (this.#isStarted && this.known.stored.length + this.known.all.length > 0) this.#publishing.request();
  }

  #isRepairDue(): boolean {
    const now = this.#options.clock.now();
    if (now < this.#repairAt) return false;
    this.#repairAt = now + REPAIR_MS;
    return true;
  }

  /** Repairs a disk that has just been seen. @returns whether its connection is still good */
  async #repair(disk: ConnectedDisk): Promise<boolean> {
    if (disk.isShared || !this.known.modeOf(disk.id)) return true;
    await this.#finder.repair(disk.connection);
    // A claim that succeeds now changes the disk's writer, so the disk has to be dropped and connected again.
    return !disk.connection.claimError || disk.isThere();
  }

  /** Checks the connected disks, and then looks for others in every place where one may be. */
  async #look(): Promise<void> {
    await this.#recheckConnections({ repairs: this.#isRepairDue() });

    const sharers = this.connected.flatMap((disk) => disk.sharers.map((peer) => `${disk.id} ${peer}`)).join();
    if (sharers !== this.#lastSharers && this.#isStarted) this.#reviewAll();
    this.#lastSharers = sharers;

    const unusable = new Map<string, Partial<DiskReport>>();
    const failure = await this.#oldFormat.connectFormerCopy(this.connected, async (found, withData) => {
      await this.#connect(found);
      if (withData !== undefined) await this.setWithData(found.id, withData);
    });
    if (failure) unusable.set(failure.id, { state: 'failing', error: reasonOf(failure.error) ?? null });
    for (const root of await this.#finder.places(this.connected))
      await withGate(root, () => this.#lookAt(root, unusable));

    if (!isDeepStrictEqual(unusable, this.#unusable)) this.#invalidateReports();
    this.#unusable.clear();
    for (const [id, report] of unusable) this.#unusable.set(id, report);

    this.#scheduleNextLook();
  }

  #scheduleNextLook(): void {
    const wanted = [...this.known.stored, ...this.known.all].filter(
      ({ id, isForgotten }) => !isForgotten && !this.#isInUseElsewhere(id),
    );
    const isPluggedIn = ({ id }: { readonly id: string }): boolean =>
      this.#connected.get(id)?.connection.drive.isShare === false;
    if (wanted.length > 0) this.#looking.runWithin(wanted.every(isPluggedIn) ? PLUGGED_IN_LOOK_MS : LOOK_MS);
  }

  /** Such a disk isn't polled for, because it can't be taken over until its computer releases it or goes offline. */
  #isInUseElsewhere(id: string): boolean {
    const { self, members } = this.#options;
    const disk = this.known.get(id);
    if (!disk || disk.computer === self || this.#connected.has(id)) return false;
    return isConnectedState(disk.report.state) && members.isOnline(disk.computer);
  }

  /** Connects the backup at `root` if it is ours. If it can't be used, the reason is added to `unusable`. */
  async #lookAt(root: string, unusable: Map<string, Partial<DiskReport>>): Promise<void> {
    if (!(await skipIfSlow(root, hasContents(root)))) return;

    // Until the disk's id has been read, a failure is attributed to the disk that was last at this place.
    let id = this.known.lastAt(root).findLast((disk) => !this.#connected.has(disk.id))?.id;
    try {
      const identity = await skipIfSlow(root, this.#finder.identify(root));
      if (identity === undefined && id)
        unusable.set(id, { state: 'failing', error: 'its ID is missing; add the disk again' });
      if (!identity || this.#connected.has(identity.id)) return;
      id = identity.id;

      const verdict = await this.#finder.judge({ ...identity, root });
      if (verdict === 'ours') await this.#connect({ ...identity, root });
      if (verdict === 'unrecognised') unusable.set(id, { state: verdict });
    } catch (cause) {
      const error = codeOf(cause) === 'DISK_FULL' ? "the computer's own disk is full" : reasonOf(cause);
      // The disk may have been pulled meanwhile.
      if (id && (await skipIfSlow(root, hasContents(root))))
        unusable.set(id, { state: 'failing', error: error ?? 'the disk could not be read' });
    }
  }

  /** Disconnects the disks that were pulled or forgotten, or that need a new connection. */
  async #recheckConnections({ repairs = false } = {}): Promise<void> {
    for (const disk of this.connected) {
      // A shared backup wasn't claimed. Once its last sharer is gone, connecting it again does that.
      const needsClaim = disk.connection.wasShared && disk.sharers.length === 0;
      const isForgotten = this.known.get(disk.id)?.isForgotten;
      const isUsable = !isForgotten && !needsClaim && (await disk.isThere());
      const staysConnected = isUsable && (!repairs || (await this.#repair(disk)));
      if (staysConnected) await this.#refreshSeparation(disk);
      else await this.#disconnect(disk);
    }
  }

  /** Records that a disk is still there, and tells the house if its separation from the music's disk has changed. */
  async #refreshSeparation(disk: ConnectedDisk): Promise<void> {
    const { machine, places } = this.#options;
    const { connection } = disk;
    const before = this.reports.inventories.get(disk.id)?.separation;
    const isDriveUnknown = connection.drive.ids.length === 0 && !connection.drive.isShare;
    if (isDriveUnknown) connection.drive = await machine.diskOf(disk.root).catch(() => connection.drive);

    this.reports.recordSighting(disk);
    if (before === this.reports.inventories.get(disk.id)?.separation) return;
    void places.publish();
    this.#invalidateReports();
  }

  async #connect(found: FoundDisk): Promise<void> {
    const { settings, shutdown } = this.#options;
    if (shutdown.hasBegun) return;

    const onProgress = (): void => {
      if (this.#connected.get(found.id) !== disk || shutdown.hasBegun) return;
      this.copies.update(disk);
      this.reports.recordSighting(disk);
      this.emit('progress');
      this.#invalidateReports();
    };

    const onAway = (): void => {
      this.#looking.request();
      this.#invalidateReports();
    };

    await this.#options.machine.foldersInBackups.checkAll();
    const connection = await this.#finder.claim(found);
    const disk: ConnectedDisk = new ConnectedDisk(connection, {
      ...this.#options,
      known: this.known,
      shared: this.shared,
      source: this.#source,
      oldFormat: this.#oldFormat,
      onProgress,
      onAway,
    });
    await disk.backup.load().catch((error: unknown) => disk.close().then(() => Promise.reject(error)));
    if (shutdown.hasBegun) return disk.close();

    // When several disks are found at a start, the shown disk stays the same once it is connected.
    const keepsChoice = !this.#isStarted && this.#connected.has(this.shown?.id ?? '');
    this.#connected.set(disk.id, disk);
    if (this.#isStarted) disk.review();
    this.emit('change');
    this.#invalidateReports();

    if (!keepsChoice) await settings.saveCopies(choiceAfter('connected', disk.id, this.known.settings));
  }

  async #disconnect(disk: ConnectedDisk): Promise<void> {
    if (this.#options.shutdown.hasBegun) return;
    this.reports.recordContents(disk);
    this.#connected.delete(disk.id);
    await Promise.all([this.copies.remove(disk), disk.close()]);
    this.emit('change');
    this.#invalidateReports();
  }

  async #publish(): Promise<void> {
    await this.#options.catalog.complete();

    const startedAt = performance.now();
    await this.reports.count();
    if (this.#publishing.isStopped) return;
    this.#publishing.restAfter(Math.min(performance.now() - startedAt, COUNT_MS_MAX));

    const consents = this.connected.map(({ withData }) => withData).join();
    if (consents !== this.#lastConsents) this.emit('change');
    if (this.#hadRoom !== this.roomBytes > 0) this.emit('room');
    this.#lastConsents = consents;
    this.#hadRoom = this.roomBytes > 0;
    this.#options.onReport();

    await this.reports.inventories.save();
    for (const { id } of this.known.stored) {
      const report = this.reports.of(id);
      // A complete disk's `completeAtMs` is always the present, which would rewrite its register again and again.
      await this.known.publish(id, report.state === 'complete' ? { ...report, completeAtMs: null } : report);
    }

    if (this.#connected.size > 0) this.#publishing.runWithin(SAVE_MS);
  }
}
