// Sets up a new installation from a backup disk: privacy and accounts first, then the user data, then the music.
import type { DiskBackupJson } from '../../../lib/api/backups.ts';
import type { RestoreJson } from '../../../lib/api/recovery.ts';
import { command } from '../../../lib/system/command.ts';
import { checkPassword } from '../../../lib/crypto/passwords.ts';
import { PeerError } from '../../../lib/errors.ts';
import { SerialQueue } from '../../../lib/async/serial-queue.ts';
import type { People } from '../../user-data/user-data.ts';
import { planDiskRestore } from '../disk/disk-restore.ts';
import type { Restore } from '../restore.ts';
import type { Backups } from '../backup/backups.ts';
import { withTypedFolders } from '../writable-folder.ts';
import { backupOnDisk } from './on-disk.ts';

interface Installation {
  readonly backups: Pick<Backups, 'merge'>;
  readonly restore: Pick<Restore, 'start'>;
  readonly folders: { readonly paths: readonly string[]; add(path: string): Promise<unknown> };
  readonly network: { close(options: { newKey: boolean }): Promise<unknown> };
  people<T>(work: (people: People) => T | Promise<T>): Promise<T>;
}

interface SetupRequest {
  readonly from: string;
  readonly to: string;
  readonly backup?: string | undefined;
  readonly passwords?: readonly { readonly name: string; readonly password: string }[] | undefined;
}

export class DiskSetup {
  readonly #core: Installation;
  readonly #queue = new SerialQueue();
  /** The accounts that an earlier attempt created, which must not prevent another attempt. */
  readonly #created = new Set<string>();

  constructor(core: Installation) {
    this.#core = core;
  }

  /** Resolves once the music is being restored. @throws PeerError BAD_USAGE, FORBIDDEN, NOT_FOUND */
  run({ from, to, backup: path, passwords }: SetupRequest): Promise<RestoreJson> {
    const { folders, restore } = this.#core;
    return this.#queue.run(async () => {
      const backup = path === undefined ? undefined : await backupOnDisk({ from, backup: path });
      const music = { from, to, house: backup?.hasMusic ? backup.house : undefined };
      const plan = await planDiskRestore(music, folders.paths);
      if (backup) await withTypedFolders([from], () => this.#restoreData(backup, passwords));
      if (!plan.isShared) await folders.add(plan.to);
      return restore.start(music);
    });
  }

  async #restoreData(backup: DiskBackupJson, passwords: SetupRequest['passwords']): Promise<void> {
    const core = this.#core;
    const wanted = backup.accounts.map((account) => {
      const password = passwords?.find(({ name }) => name === account.name)?.password;
      if (password === undefined) throw new PeerError('BAD_USAGE', `choose a new password for ${account.name}`);
      checkPassword(password);
      return { ...account, password };
    });
    await core.people((people) => this.#requireNoAccounts(people));
    if (backup.isPrivate) await core.network.close({ newKey: false });
    await core.people(async (people) => {
      // Going private may have brought earlier accounts back.
      this.#requireNoAccounts(people);
      for (const account of wanted) {
        const existing = people.accounts.named(account.name);
        if (existing) await people.accounts.setPassword(existing.id, account.password);
        else this.#created.add((await people.accounts.add(account)).id);
      }
    });
    await core.backups.merge(backup.path);
  }

  /** Otherwise, a disk would let any computer of a house add an owner to it. */
  #requireNoAccounts({ accounts }: People): void {
    if (accounts.all().every(({ id }) => this.#created.has(id))) return;
    throw new PeerError(
      'FORBIDDEN',
      `people already log in to this house; to add the disk's data to theirs, run: ${command()} restore --from DISK --with-data`,
    );
  }
}
