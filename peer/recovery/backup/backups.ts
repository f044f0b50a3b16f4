// Makes and merges backups of the current network's user data.
import type { Readable } from 'node:stream';
import type { MergedJson } from '../../../lib/api/recovery.ts';
import type { Background } from '../../../lib/background.ts';
import { messageOf, PeerError } from '../../../lib/errors.ts';
import { BACKUP_BYTES_MAX } from '../../../lib/limits.ts';
import type { Log } from '../../../lib/log.ts';
import { SerialQueue } from '../../../lib/serial-queue.ts';
import type { Clock } from '../../../lib/time.ts';
import type { Catalog } from '../../../storage/library/catalog.ts';
import type { Upload, Uploads } from '../../../storage/uploads.ts';
import type { Household } from '../../members/household.ts';
import type { Replica } from '../../replication/replica.ts';
import type { Profile } from '../../user-data/base/profile.ts';
import { AutomaticBackups, backupsFolder } from './automatic.ts';
import { exportUserData, type UserData } from './export.ts';
import { type BackupFile, encodeBackup } from './file.ts';
import type { MergeOptions } from './merge.ts';
import { restoreBackup, type RestoreChoices } from './restore-backup.ts';

interface BackupSession extends Omit<UserData, 'library'> {
  readonly catalog: Pick<Catalog, 'complete' | 'library'>;
  readonly replica: Pick<Replica, 'writeForUser'>;
  readonly household: Pick<Household, 'lacking'>;
  readonly members: { online(): Parameters<Household['lacking']>[1] };
}

export interface BackupsOptions {
  readonly data: string;
  readonly uploads: Uploads;
  readonly health: { readonly damage: string | undefined; readonly loss: { readonly backup: string | null } | null };
  readonly clock: Clock;
  readonly background: Background;
  readonly log: Log;
  readonly session: () => Promise<BackupSession>;
  readonly match: MergeOptions['match'];
}

async function userDataOf({ catalog, people, store }: BackupSession): Promise<UserData> {
  await catalog.complete();
  await people.settled();
  return { people, store, library: await catalog.library() };
}

export class Backups {
  readonly automatic: AutomaticBackups;
  readonly #options: BackupsOptions;
  readonly #merges = new SerialQueue();

  constructor(options: BackupsOptions) {
    const { data, clock, background, log, session, health } = options;
    this.#options = options;
    this.automatic = new AutomaticBackups({
      folder: backupsFolder(data),
      clock,
      background,
      create: async () => {
        const { people } = await userDataOf(await session());
        // Backups of a damaged database may be incomplete, and would push the good ones out.
        return people.profiles.all().length > 0 && health.damage === undefined ? this.create() : undefined;
      },
      needed: () => health.loss?.backup,
      onError: (error) => log('trouble', { what: 'cannot save the daily backup', why: messageOf(error) }),
    });
  }

  /** Backs up everyone's data, or only one person's. */
  async create(only?: Profile): Promise<Readable> {
    const { clock, session } = this.#options;
    const records = exportUserData(await userDataOf(await session()), only);
    return encodeBackup(records, Math.round(clock.wall()), { isPersonal: only !== undefined });
  }

  /** The current network's user data, and a way to add to it. */
  async target(): Promise<Omit<MergeOptions, 'match'> & UserData> {
    const session = await this.#options.session();
    return { ...(await userDataOf(session)), write: (changes) => session.replica.writeForUser(changes) };
  }

  /** @throws PeerError BAD_FILE, BAD_USAGE, DISK_FULL, EXISTS */
  merge(file: BackupFile, { profile, ask }: RestoreChoices = {}): Promise<MergedJson> {
    const { session, match } = this.#options;
    return this.#merges.run(async () => {
      const { household, members } = await session();
      const canRename = household.lacking('renames', members.online()).length === 0;
      return restoreBackup(file, { ...(await this.target()), match, canRename, profile, ask });
    });
  }

  /** A merge reads its file twice, so an upload is saved first. @throws PeerError BAD_FILE, DISK_FULL, TOO_LARGE */
  mergeUpload(upload: Omit<Upload, 'name'>, choices: RestoreChoices): Promise<MergedJson> {
    const { uploads } = this.#options;
    return uploads.receive({ ...upload, name: 'this backup' }, BACKUP_BYTES_MAX, (path) => this.merge(path, choices));
  }

  /** Like `create`. A failure can only cut a download off, so its reason is logged. */
  async download(only?: Profile): Promise<Readable> {
    return (await this.create(only)).on('error', (error) => {
      if (error instanceof PeerError)
        this.#options.log('trouble', { what: 'cannot make a backup', why: error.message });
    });
  }
}
