// Saves dated backups of the user data on each connected backup disk for which someone has agreed to that.
//
// Backups are only replaced or thinned out within a series, which is a folder. The name of the series is stored in the
// database, so a new or rebuilt database starts another one and can't touch what its predecessor saved.
//
// A disk gets a backup when it is connected, on each new day, when accounts or privacy settings change, and shortly
// after an edit. A small backup is renewed more often, to keep up with plays. A cache that was moved to another disk
// can get backups too.
import { randomBytes } from 'node:crypto';
import { dirname, join } from 'node:path';
import type { Readable } from 'node:stream';
import { say, THIS_COMPUTER } from '../../lib/advice.ts';
import type { SavedDataJson } from '../../lib/api/backup-disks.ts';
import type { DataOnDiskJson } from '../../lib/api/backups.ts';
import type { Task } from '../../lib/async/task.ts';
import type { Tasks } from '../../lib/async/tasks.ts';
import { type Network, storeOf } from '../../lib/crypto/network-key.ts';
import { PeerError, sentenceOf } from '../../lib/errors.ts';
import type { Log } from '../../lib/log.ts';
import * as codec from '../../lib/records/codecs.ts';
import { defineValue } from '../../lib/records/values.ts';
import { type Clock, type Millis, sleep } from '../../lib/time.ts';
import { USER_DATA } from '../../storage/backup-disk/layout.ts';
import { type Database, type Section, section, written } from '../../storage/database.ts';
import { exists } from '../../storage/files/durable.ts';
import { stat } from '../../storage/gate/fs.ts';
import { withGate } from '../../storage/gate/gates.ts';
import { redactStation } from '../user-data/stations/station-secrets.ts';
import type { DatabaseHealth } from '../recovery/database-health.ts';
import {
  backupName,
  backupsFolder,
  backupsIn,
  CHECK_MS,
  numbered,
  numberOf,
  saveDated,
} from '../recovery/backup/automatic.ts';
import { type BackupSession, userDataOf } from '../recovery/backup/backups.ts';
import { exportUserData, type UserData } from '../recovery/backup/export.ts';
import { checkHeader, encodeBackup, type PrivateHouse, type Series } from '../recovery/backup/file.ts';
import { includedSeries, inclusion, SERIES_KEY } from '../recovery/backup/included-series.ts';
import type { BackupRecord } from '../recovery/backup/records.ts';
import { failureText } from '../recovery/target-folder.ts';
import { hasAllOf } from '../recovery/disk-data/has-all.ts';
import { moveOldSeries } from '../recovery/disk-data/old-series.ts';
import { deleteSavedData, describeSavedData } from '../recovery/disk-data/saved-data.ts';
import { SeriesReader, standingOn } from '../recovery/disk-data/series.ts';
import { translateOption } from './released-options.ts';
import { cacheModeOf, type StoredMode } from './storage-mode.ts';
import { makeSeriesFolder } from '../recovery/disk-data/series-folder.ts';
import { saveDelayMs, type SaveOutcome, type UserDataStates } from './user-data-states.ts';

/** A backup of this size takes about a second, so it is also renewed hourly, after a catch-up and at a stop. */
const SMALL_BYTES_MAX = 1_000_000;
const STOP_WAIT_MS: Millis = 3_000;
/** Writing `holding/disk-save/<id>` asks the computer that has this disk to save now. Its value is ignored. */
const SAVE_PREFIX = 'holding/disk-save/';
const SAVE_REQUEST = defineValue({ atMs: codec.count });
/** The kinds of user data that an attempt's `summary` depends on. */
const KINDS_IN_SUMMARY = ['accounts', 'playlists', 'privacy', 'profiles'];
const FAILURE = 'cannot save a backup on the backup disk';

interface Disk {
  readonly id: string;
  readonly root: string;
  readonly withData: boolean;
}

type ConnectedDisk = Disk & { readonly savesData: boolean; check(): Promise<void>; isThere(): Promise<boolean> };

interface DiskSession extends BackupSession {
  readonly backupDisks: {
    readonly connected: readonly ConnectedDisk[];
    readonly known: { readonly settings: StoredMode };
    readonly shown: Disk | undefined;
    readonly userData: UserDataStates;
    setWithData(id: string, withData: boolean): Promise<void>;
    whileWriting(id: string, work: () => Promise<void>): Promise<void>;
    on(event: 'change' | 'progress', listener: () => void): unknown;
  };
}

export interface UserDataOnDisksOptions {
  readonly location: { readonly chosenFolder: string; readonly isChosen: boolean; readonly isMissing: boolean };
  readonly settings: {
    readonly copies: StoredMode;
    saveCopies(changed: StoredMode): Promise<void>;
  };
  readonly database: Database;
  readonly health: Pick<DatabaseHealth, 'damage' | 'loss'>;
  readonly session: () => Promise<DiskSession>;
  readonly clock: Clock;
  readonly tasks: Tasks;
  readonly log: Log;
  readonly onChange: () => void;
}

/** The latest attempt to save on a disk. */
interface Attempt {
  /** The backup's day, accounts and privacy settings. A rebuilt house would undo any later change to those, so such a
   *  change doesn't wait for the next day. */
  summary?: string;
  /** Whether the disk had consent to get user data. */
  withData?: boolean;
  /** Whether the backup was within SMALL_BYTES_MAX. */
  isSmall?: boolean;
  /** Whether any user data has changed since, even if only by a play. */
  isOutdated?: boolean;
  /** Whether more than plays have changed since. */
  isEdited?: boolean;
  /** The series that a restore would choose instead, because this database lacks its data. */
  outrankedBy?: string | undefined;
  error?: string | undefined;
}

const isWorthRenewing = ({ isSmall = false, isOutdated = false }: Attempt): boolean => isSmall && isOutdated;
/** Whether a disk that should get user data lacks an edit, or its last save failed. */
const isUnsaved = ({ withData = false, isEdited = false, error }: Attempt): boolean =>
  withData && (isEdited || error !== undefined);
const seriesName = (network: Network, id: string): string => `${storeOf(network)}-${id}`;
const hasNoPeople = ({ profiles, accounts }: UserData['people']): boolean =>
  profiles.all().length + accounts.all().length === 0;

const accountsOf = ({ accounts }: UserData['people']): PrivateHouse['accounts'] =>
  accounts.all().flatMap(({ name, rank }) => (rank === 'guest' ? [] : { name, rank }));

const privateHouseOf = (network: Network, { people }: UserData): PrivateHouse | undefined =>
  network.open ? undefined : { accounts: accountsOf(people) };

/** The privacy settings: playlists that aren't open to everyone, and people who listen privately. */
const restrictionsOf = ({ playlists, privacy, profiles }: UserData['people']): string[] =>
  [
    ...playlists.all().flatMap(({ id, visibility }) => (visibility === 'collaborative' ? [] : `${id} ${visibility}`)),
    ...profiles.all().flatMap(({ profile }) => (privacy.isListeningPrivate(profile) ? profile : [])),
  ].sort();

/** Redacts the stations, because the disk is unencrypted. That can change a station's id, so alarms get the new one. */
async function* withoutSecrets(data: UserData): AsyncGenerator<BackupRecord> {
  const stations = data.people.stations.all();
  const alarmMusic = new Map(stations.map((one) => [`station:${one.id}`, `station:${redactStation(one).id}`]));
  for await (const record of exportUserData(data)) {
    if (record.type === 'alarm') yield { ...record, music: alarmMusic.get(record.music) ?? record.music };
    else yield record.type === 'station' ? redactStation(record) : record;
  }
}

export class UserDataOnDisks {
  readonly #options: UserDataOnDisksOptions;
  readonly #task: Task;
  /** Saves a while after an edit or a failure. */
  readonly #delayedSave: Task;
  readonly #rows: Section;
  #writing: Readable | undefined;
  /** The key is a disk's id, or the folder of a moved cache. */
  readonly #attempts = new Map<string, Attempt>();
  /** The keys of the attempts to repeat, whatever their summaries say. */
  readonly #due = new Set<string>();
  readonly #stopping = new AbortController();
  #isSaving = false;
  #lastSaveMs: Millis = 0;

  constructor(options: UserDataOnDisksOptions) {
    this.#options = options;
    const { database, tasks, log } = options;
    const onError = (error: unknown): void => log('trouble', { what: FAILURE, why: sentenceOf(error) });
    this.#task = tasks.add('backup on the disk', { kind: 'backups', mayHang: true, onError }, () => this.#saveAll());
    const renew = (): void =>
      this.#saveAgainWhere((attempt) => isWorthRenewing(attempt) || attempt.error !== undefined);
    tasks.add('hourly backup on the disk', { repeatMs: CHECK_MS, onError }, renew).runWithin(CHECK_MS);
    this.#delayedSave = tasks.add('backup after edits', { onError }, () => this.#saveAgainWhere(isUnsaved));
    this.#rows = section(database, 'disk-backups');
  }

  get #savesDataInMovedCache(): boolean {
    return cacheModeOf(this.#options.settings.copies).savesData;
  }

  subscribeTo({ backupDisks, replica }: DiskSession): void {
    backupDisks.on('change', () => {
      // A save only stays valid if it succeeded, and its disk is still connected and has consent.
      const isConnectedWithConsent = (key: string): boolean =>
        backupDisks.connected.some(({ id, withData }) => id === key && withData);
      this.#saveAgainWhere(({ error }, key) => error !== undefined || !isConnectedWithConsent(key));
    });

    backupDisks.on('progress', () => {
      // Saving a backup is reported as progress too.
      if (!this.#isSaving && [...this.#attempts.values()].some(isWorthRenewing)) this.#saveAgainWhere(isWorthRenewing);
    });

    // Once the house includes the series that outranked ours, as after a restore, a new backup can rank first.
    replica.listen({
      prefix: SERIES_KEY.prefix({}),
      changed: (_, winners) => {
        const names = new Set<unknown>(winners.map(({ key }) => key.slice(SERIES_KEY.prefix({}).length)));
        const isIncludedNow = ({ outrankedBy }: Attempt): boolean => names.has(outrankedBy);
        if ([...this.#attempts.values()].some(isIncludedNow)) this.#saveAgainWhere(isIncludedNow);
      },
    });

    // Any computer can ask for pending edits to be saved at once; see `requestSave`.
    replica.listen({
      prefix: SAVE_PREFIX,
      changed: (_, winners) =>
        this.#saveAgainWhere(
          (attempt, id) => isUnsaved(attempt) && winners.some(({ key }) => key === SAVE_PREFIX + id),
        ),
    });

    backupDisks.userData.on('edit', () => {
      for (const attempt of this.#attempts.values()) attempt.isEdited = attempt.isOutdated = true;
      this.#delayedSave.runWithin(saveDelayMs(this.#lastSaveMs));
    });

    this.#saveAgainWhere(() => true);
  }

  userDataChanged(changes: readonly { readonly kind: string }[] | undefined): void {
    for (const attempt of this.#attempts.values()) attempt.isOutdated = true;

    const mayChangeSummary = changes?.some(({ kind }) => KINDS_IN_SUMMARY.includes(kind)) ?? true;
    if (mayChangeSummary) this.#task.request();
  }

  async requestSave(id: string): Promise<void> {
    const { replica } = await this.#options.session();
    const value = SAVE_REQUEST.encode({ atMs: Math.round(this.#options.clock.wall()) });
    await replica.write([{ key: SAVE_PREFIX + id, value }]);
  }

  /** Saves pending changes first, but waits at most STOP_WAIT_MS for that. */
  async stop(): Promise<void> {
    const isDue = (attempt: Attempt): boolean => isWorthRenewing(attempt) || (isUnsaved(attempt) && !attempt.error);
    if ([...this.#attempts.values()].some(isDue)) {
      this.#saveAgainWhere(isDue);
      const saving = this.#task.exclusive(() => this.#saveAll()).catch(() => undefined);
      await Promise.race([saving, sleep(this.#options.clock, STOP_WAIT_MS, this.#stopping.signal)]);
    }

    this.#stopping.abort();
    this.#writing?.destroy();
  }

  /** Sets the consent for the chosen disk, or else for the moved cache. Turning it on saves a backup at once, and
   *  turning it off deletes nothing. @throws PeerError BAD_USAGE */
  async set(withData: boolean): Promise<DataOnDiskJson> {
    const { location, settings, session } = this.#options;
    const { backupDisks } = await session();
    const { consentFor, save } = translateOption({ withData }, backupDisks.known.settings);
    if (consentFor) await backupDisks.setWithData(consentFor, withData);
    if (save) await settings.saveCopies(save);
    this.#due.add(consentFor ?? location.chosenFolder);
    await this.#task.runNow();
    return this.describe();
  }

  async describe(): Promise<DataOnDiskJson> {
    const { location, session } = this.#options;
    const { backupDisks, network } = await session();
    const { shown, connected } = backupDisks;
    const withData = shown?.withData ?? this.#savesDataInMovedCache;
    const folder = shown ? join(shown.root, USER_DATA) : backupsFolder(location.chosenFolder);
    if (!withData) return { withData, folder, savedAtMs: null, error: null };

    const isConnected = shown ? connected.some(({ id }) => id === shown.id) : !location.isMissing;
    const stored = await this.#storedSeries();
    const folders = stored && isConnected ? [join(folder, seriesName(network, stored.id))] : [];
    const [latest] = await new SeriesReader().latestIn(folders, checkHeader);
    const { error = null, outrankedBy } = this.#attempts.get(shown?.id ?? location.chosenFolder) ?? {};
    return {
      withData,
      folder,
      savedAtMs: latest?.createdAtMs ?? null,
      error,
      ...(outrankedBy && { isOutranked: true }),
    };
  }

  async savedOn(id: string): Promise<SavedDataJson | null> {
    const { backupDisks, store } = await this.#options.session();
    const disk = backupDisks.connected.find((one) => one.id === id);
    if (!disk || !(await disk.isThere())) return null;
    return this.#task.exclusive(async () => describeSavedData(disk.root, await includedSeries(store)));
  }

  /** Deletes the user data on a disk, and stops saving it there. @throws PeerError BAD_USAGE, UNREADABLE */
  async deleteFrom(id: string): Promise<void> {
    const { backupDisks } = await this.#options.session();
    const disk = backupDisks.connected.find((one) => one.id === id);
    if (!disk)
      throw new PeerError('BAD_USAGE', say`that disk isn't connected to ${THIS_COMPUTER}`, {
        reason: 'diskNotConnected',
      });

    const check = (): Promise<void> => disk.check();
    try {
      await check();
      await backupDisks.setWithData(id, false);
      await this.#task.exclusive(() => backupDisks.whileWriting(id, () => deleteSavedData(disk.root, check)));
    } catch (cause) {
      if (cause instanceof PeerError) throw cause;
      throw new PeerError('UNREADABLE', `cannot delete the user data: ${failureText(cause, disk.root)}`, { cause });
    }
  }

  #saveAgainWhere(isDue: (attempt: Attempt, key: string) => boolean): void {
    for (const [key, attempt] of this.#attempts) if (isDue(attempt, key)) this.#due.add(key);
    this.#task.request();
  }

  /** A damaged row counts as none. `lossAtMs` is when the database last lost changes before the series began. */
  async #storedSeries(): Promise<{ id: string; lossAtMs: number } | undefined> {
    const row = await this.#rows.get('series');
    const [, id, lossAtMs] = /^([0-9a-f]{8}) (\d+)$/.exec(Buffer.from(row ?? []).toString()) ?? [];
    return id === undefined ? undefined : { id, lossAtMs: Number(lossAtMs) };
  }

  /** Starts a new series if there is none, or if the database has lost changes since the stored one began. */
  async #ensureSeriesId(): Promise<string> {
    const lossAtMs = this.#options.health.loss?.noticedAtMs;
    const stored = await this.#storedSeries();
    if (stored && (lossAtMs === undefined || lossAtMs === stored.lossAtMs)) return stored.id;

    const id = randomBytes(4).toString('hex');
    await written(this.#options.database, () => this.#rows.put('series', Buffer.from(`${id} ${lossAtMs ?? 0}`)));
    return id;
  }

  async #saveAll(): Promise<void> {
    const { location, clock } = this.#options;
    const session = await this.#options.session();
    const { backupDisks } = session;
    const { userData } = backupDisks;
    userData.isBesideCache = this.#savesDataInMovedCache;

    for (const disk of backupDisks.connected) {
      if (!userData.latestOn(disk)) this.#due.add(disk.id);
      await this.#saveIfDue(session, disk, (attempt) =>
        backupDisks.whileWriting(disk.id, () =>
          userData.track(disk, clock.wall(), () =>
            withGate(dirname(disk.root), () => this.#saveOnDisk(session, disk, attempt)),
          ),
        ),
      );
    }

    if (!this.#savesDataInMovedCache || location.isMissing) return;
    const root = location.chosenFolder;
    await this.#saveIfDue(session, { id: root, root, withData: true }, async () => {
      const data = await this.#dataToSave(session);
      const folder = join(backupsFolder(root), seriesName(session.network, await this.#ensureSeriesId()));
      // A disk that was just pulled must not be recreated in its mount point.
      if (data && (await exists(root)) && this.#savesDataInMovedCache) await this.#write(data, session.network, folder);
    });
  }

  /** Calls `save` if a backup is due. A failure is logged, shown and tried again. */
  async #saveIfDue(
    session: DiskSession,
    { id, root, withData }: Disk,
    save: (attempt: Attempt) => Promise<void>,
  ): Promise<void> {
    const { clock, log, onChange } = this.#options;
    const { people } = session;
    await people.settled();

    const summary = JSON.stringify(
      withData && [backupName(clock.wall()), hasNoPeople(people), accountsOf(people), restrictionsOf(people)],
    );
    const attempt = this.#attempts.get(id) ?? {};
    const wasDue = this.#due.delete(id);
    if (!wasDue && summary === attempt.summary) return;
    this.#attempts.set(id, Object.assign(attempt, { summary, withData, isOutdated: false, isEdited: false }));

    this.#isSaving = true;
    const startedAt = performance.now();
    const why = await save(attempt).then(
      () => undefined,
      (error: unknown) => failureText(error, root),
    );
    this.#isSaving = false;
    if (this.#task.isStopped) return;

    if (why && why !== attempt.error) log('trouble', { what: FAILURE, why });
    attempt.error = why;
    // Nothing announces that a disk is writable again.
    if (why) this.#delayedSave.runWithin(saveDelayMs(performance.now() - startedAt));
    onChange();
  }

  /**
   * Saves the next backup of this database's series:
   * 1. Ranks it against the other series on the disk, which decides the one that a restore chooses.
   * 2. Numbers it, and records in the house's data that this number is included.
   * 3. Writes it.
   */
  async #saveOnDisk(session: DiskSession, disk: ConnectedDisk, attempt: Attempt): Promise<SaveOutcome> {
    const check = (): Promise<void> => disk.check().then(() => this.#stopping.signal.throwIfAborted());

    // Backups that can't be moved still restore from where they are, and must not hold up a new one.
    await moveOldSeries(disk.root, check).catch((error: unknown) =>
      this.#options.log('trouble', { what: 'cannot convert earlier backups', why: failureText(error, disk.root) }),
    );

    const includes = await includedSeries(session.store);
    if (!disk.savesData) return 'off';
    const data = await this.#dataToSave(session);
    if (!data) return 'saved';

    const name = seriesName(session.network, await this.#ensureSeriesId());
    const folder = join(disk.root, USER_DATA, name);
    // Another series counts as included if this database turns out to have all the data of its latest backup.
    const { rank, outrankedBy } = await standingOn(disk.root, name, includes, async ({ path, seriesName: other }) => {
      if (!(await hasAllOf(path, withoutSecrets(data), privateHouseOf(session.network, data)))) return false;
      includes[other] = numberOf(path) || 1;
      await session.replica.write([inclusion(other, includes[other])]);
      return true;
    });
    attempt.outrankedBy = outrankedBy;

    includes[name] = 1 + Math.max(includes[name] ?? 0, ...(await backupsIn(folder)).map(numberOf));
    await check();
    await session.replica.write([inclusion(name, includes[name])]);
    // Consent may have been withdrawn during the steps above.
    if (!disk.savesData) return 'off';

    await makeSeriesFolder(disk.root, name);
    const path = await this.#write(data, session.network, folder, { name, rank, includes });
    attempt.isSmall = (await stat(path)).size <= SMALL_BYTES_MAX;
    return outrankedBy ? 'outranked' : 'saved';
  }

  /** @returns undefined while the house has no people @throws if the database is damaged, and so may lack data */
  async #dataToSave(session: DiskSession): Promise<UserData | undefined> {
    const { health } = this.#options;
    const data = await userDataOf(session);
    if (health.damage !== undefined) throw new PeerError('DATA_FOLDER_UNUSABLE', "this computer's database is damaged");
    return hasNoPeople(data.people) ? undefined : data;
  }

  /** @returns the backup's path */
  async #write(data: UserData, network: Network, folder: string, series?: Series): Promise<string> {
    this.#stopping.signal.throwIfAborted();
    const atMs = Math.round(this.#options.clock.wall());
    const number = series?.includes[series.name];
    const name = number ? numbered(backupName(atMs), number) : backupName(atMs);

    const startedAt = performance.now();
    this.#writing = encodeBackup(withoutSecrets(data), atMs, { privateHouse: privateHouseOf(network, data), series });
    await saveDated(this.#writing, { folder, name }).finally(() => (this.#writing = undefined));
    this.#lastSaveMs = performance.now() - startedAt;
    return join(folder, name);
  }
}
