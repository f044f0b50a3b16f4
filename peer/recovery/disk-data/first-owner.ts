// The first owner of a private house that is rebuilt from a disk. A note in the data folder names their account until
// the rebuild has returned its invitations, so that a repeated rebuild can tell it from any other account.
import { join } from 'node:path';
import { PeerError } from '../../../lib/errors.ts';
import { isDiskFull } from '../../../storage/disks/room.ts';
import { saveFile } from '../../../storage/files/durable.ts';
import { readFile, rm } from '../../../storage/gate/fs.ts';
import type { Account, Accounts, NewAccount } from '../../user-data/accounts/account.ts';

interface Note {
  readonly account: string;
  /** The library that the backup belongs to. Its path won't do, because a disk may be mounted elsewhere next time. */
  readonly house: string;
}

export class FirstOwner {
  readonly #path: string;

  constructor(dataFolder: string) {
    this.#path = join(dataFolder, 'rebuild.json');
  }

  /** The note is saved first, so the account never exists without it. @throws PeerError BAD_USAGE, DISK_FULL, EXISTS */
  create(accounts: Accounts, login: Pick<NewAccount, 'name' | 'password'>, house: string): Promise<Account> {
    return accounts.add({ ...login, rank: 'owner' }, async (account) => {
      await this.#save({ account, house });
      return [];
    });
  }

  /** The owner that an interrupted rebuild of this house created, as long as nobody else has an account. */
  async find(accounts: Accounts, house: string): Promise<Account | undefined> {
    const note: Note | undefined = await readFile(this.#path, 'utf8')
      .then(JSON.parse)
      .catch(() => undefined);
    const [owner, ...others] = accounts.all();
    return note?.house === house && note.account === owner?.id && others.length === 0 ? owner : undefined;
  }

  /** Removes the note, so that repeating the rebuild leaves the invitations that people were sent alone. */
  async finish(): Promise<void> {
    await rm(this.#path, { force: true });
  }

  async #save(note: Note): Promise<void> {
    try {
      await saveFile(this.#path, JSON.stringify(note));
    } catch (cause) {
      const code = isDiskFull(cause) ? 'DISK_FULL' : 'DATA_FOLDER_UNUSABLE';
      throw new PeerError(code, `cannot save ${this.#path}; check its disk, and restore again`, { cause });
    }
  }
}
