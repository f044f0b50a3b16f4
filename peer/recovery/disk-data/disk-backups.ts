// Saves dated backups of the user data on the backup disk, if someone has agreed to that.
//
// Backups are only replaced or thinned out within a series, which is a folder. The name of the series is stored in the
// database, so a new or rebuilt database starts another one and can't touch what its predecessor saved.
import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import type { DataOnDiskJson } from '../../../lib/api/backups.ts';
import type { Task } from '../../../lib/async/task.ts';
import type { Tasks } from '../../../lib/async/tasks.ts';
import { type Network, networkHash } from '../../../lib/crypto/network-key.ts';
import { PeerError } from '../../../lib/errors.ts';
import { hex } from '../../../lib/ids.ts';
import type { Log } from '../../../lib/log.ts';
import type { Clock } from '../../../lib/time.ts';
import { type Database, type Section, section, written } from '../../../storage/database.ts';
import { exists } from '../../../storage/files/durable.ts';
import { redactStation } from '../../user-data/stations/station-secrets.ts';
import type { DatabaseHealth } from '../database-health.ts';
import { backupName, backupsFolder, backupsIn, CHECK_MS, saveDated } from '../backup/automatic.ts';
import { type BackupSession, userDataOf } from '../backup/backups.ts';
import { exportUserData, type UserData } from '../backup/export.ts';
import { checkHeader, encodeBackup } from '../backup/file.ts';
import type { BackupRecord } from '../backup/records.ts';
import { failureText } from '../target-folder.ts';

export interface DiskBackupsOptions {
  readonly location: { readonly chosenFolder: string; readonly isChosen: boolean; readonly isMissing: boolean };
  readonly settings: {
    readonly copies: { readonly withDataIn?: string | undefined };
    saveCopies(changed: { withDataIn: string | undefined }): Promise<void>;
  };
  readonly database: Database;
  readonly health: Pick<DatabaseHealth, 'damage' | 'loss'>;
  readonly session: () => Promise<BackupSession>;
  readonly clock: Clock;
  readonly tasks: Tasks;
  readonly log: Log;
  readonly onChange: () => void;
}

interface Series {
  readonly id: string;
  /** When the database last lost changes before this series began. */
  readonly lossAtMs?: number | undefined;
}

const restrictionsOf = ({ playlists, privacy, profiles }: UserData['people']): string[] =>
  [
    ...playlists.all().flatMap(({ id, visibility }) => (visibility === 'collaborative' ? [] : `${id} ${visibility}`)),
    ...profiles.all().flatMap(({ profile }) => (privacy.isListeningPrivate(profile) ? profile : [])),
  ].sort();

async function* withoutSecrets(data: UserData): AsyncGenerator<BackupRecord> {
  const stations = data.people.stations.all();
  const alarmMusic = new Map(stations.map((one) => [`station:${one.id}`, `station:${redactStation(one).id}`]));
  for await (const record of exportUserData(data)) {
    if (record.type === 'alarm') yield { ...record, music: alarmMusic.get(record.music) ?? record.music };
    else yield record.type === 'station' ? redactStation(record) : record;
  }
}

export class DiskBackups {
  readonly #options: DiskBackupsOptions;
  readonly #task: Task;
  readonly #rows: Section;
  #writing: Readable | undefined;
  /** Whether the next run saves a backup even if `#saved` still describes the house. */
  #mustReplace = false;
  /** The latest backup's path, accounts and privacy settings. A rebuilt house would undo any later change to those, so
   *  such a change doesn't wait for the next day. */
  #saved = '';
  #error: string | null = null;

  constructor(options: DiskBackupsOptions) {
    this.#options = options;
    const { database, tasks, location } = options;
    const onError = (error: unknown): void => this.#ended(failureText(error, location.chosenFolder));
    this.#task = tasks.add('backup on the disk', { kind: 'backups', mayHang: true, onError }, async () => {
      await this.#write();
      this.#ended(null);
    });
    this.#rows = section(database, 'disk-backups');
  }

  /** Consent is for one folder, because the next disk may be one that other people can read. */
  get #isOn(): boolean {
    const { location, settings } = this.#options;
    return location.isChosen && settings.copies.withDataIn === location.chosenFolder;
  }

  /** Call this when a session starts, which it also does when the disk returns. */
  refresh({ replace } = { replace: true }): void {
    if (!this.#isOn) return;
    this.#mustReplace ||= replace;
    this.#task.request();
  }

  stop(): void {
    this.#writing?.destroy();
  }

  /** Turning it on saves a backup at once. Turning it off deletes nothing. @throws PeerError BAD_USAGE */
  async set(withData: boolean): Promise<DataOnDiskJson> {
    const { location, settings } = this.#options;
    if (withData && !location.isChosen) throw new PeerError('BAD_USAGE', 'choose a folder on the backup disk first');
    await settings.saveCopies({ withDataIn: withData ? location.chosenFolder : undefined });
    this.#mustReplace = true;
    await this.#task.runNow();
    return this.describe();
  }

  async describe(): Promise<DataOnDiskJson> {
    const { location, session } = this.#options;
    const state = { withData: this.#isOn, folder: backupsFolder(location.chosenFolder) };
    if (!state.withData) return { ...state, savedAtMs: null, error: null };
    const series = await this.#storedSeries();
    const folder = series && !location.isMissing && this.#folderOf(series, (await session()).network);
    const [latest] = folder ? await backupsIn(folder) : [];
    const header = folder && latest ? await checkHeader(join(folder, latest)).catch(() => undefined) : undefined;
    return { ...state, savedAtMs: header?.createdAtMs ?? null, error: this.#error };
  }

  #folderOf({ id }: Series, network: Network): string {
    return join(backupsFolder(this.#options.location.chosenFolder), `${hex(networkHash(network))}-${id}`);
  }

  /** A damaged row counts as none. */
  async #storedSeries(): Promise<Series | undefined> {
    const row = await this.#rows.get('series');
    const [, id, lossAtMs] = /^([0-9a-f]{8}) (\d+)$/.exec(Buffer.from(row ?? []).toString()) ?? [];
    return id === undefined ? undefined : { id, lossAtMs: Number(lossAtMs) };
  }

  async #currentSeries(): Promise<Series> {
    const lossAtMs = this.#options.health.loss?.noticedAtMs;
    const stored = await this.#storedSeries();
    if (stored && (lossAtMs === undefined || lossAtMs === stored.lossAtMs)) return stored;
    const series = { id: randomBytes(4).toString('hex'), lossAtMs };
    const { database } = this.#options;
    await written(database, () => this.#rows.put('series', Buffer.from(`${series.id} ${lossAtMs ?? 0}`)));
    return series;
  }

  /** @param why the reason for a failure, which is logged, shown and tried again */
  #ended(why: string | null): void {
    const { log, onChange } = this.#options;
    if (this.#task.isStopped) return;
    if (why !== null && why !== this.#error) log('trouble', { what: 'cannot save a backup on the backup disk', why });
    this.#error = why;
    if (this.#isOn) this.#task.runWithin(CHECK_MS);
    onChange();
  }

  async #write(): Promise<void> {
    const { location, health, clock } = this.#options;
    const replace = this.#mustReplace || this.#error !== null;
    this.#mustReplace = false;
    if (!this.#isOn) return;
    const session = await this.#options.session();
    const data = await userDataOf(session);
    if (health.damage !== undefined) throw new PeerError('DATA_FOLDER_UNUSABLE', "this computer's database is damaged");
    if (data.people.profiles.all().length + data.people.accounts.all().length === 0) return;
    const folder = this.#folderOf(await this.#currentSeries(), session.network);
    const name = backupName(clock.wall());
    const accounts = data.people.accounts.all().flatMap(({ name, rank }) => (rank === 'guest' ? [] : { name, rank }));
    const summary = JSON.stringify([folder, name, accounts, restrictionsOf(data.people)]);
    if (!replace && summary === this.#saved) return;
    // A disk that was just pulled must not be recreated in its mount point.
    if (location.isMissing || !(await exists(location.chosenFolder)) || !this.#isOn || this.#task.isStopped) return;
    const privateHouse = session.network.open ? undefined : { accounts };
    this.#writing = encodeBackup(withoutSecrets(data), Math.round(clock.wall()), { privateHouse });
    await saveDated(this.#writing, { folder, name }).finally(() => (this.#writing = undefined));
    this.#saved = summary;
  }
}
