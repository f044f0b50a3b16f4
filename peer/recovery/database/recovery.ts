// Begins the recovery of a damaged database, and finishes it after the restart that replaces the database.
import { join } from 'node:path';
import type { DatabaseRecoveryJson, RebuildRequest } from '../../../lib/api/backups.ts';
import { SerialQueue } from '../../../lib/async/serial-queue.ts';
import { type Network, storeOf } from '../../../lib/crypto/network-key.ts';
import { sentenceOf } from '../../../lib/errors.ts';
import type { Log } from '../../../lib/log.ts';
import type { Database } from '../../../storage/database.ts';
import type { Catalog } from '../../../storage/library/catalog.ts';
import type { Replica } from '../../replication/replica.ts';
import { rm } from '../../../storage/gate/fs.ts';
import type { Known } from '../../transport/known-peers.ts';
import { PARTY } from '../../user-data/base/profile.ts';
import { backupsFolder } from '../backup/automatic.ts';
import { hasAccounts, type Installation, inviteOthers } from '../disk-data/disk-setup.ts';
import { intactBackup, notDamaged, notePath, type RecoveryNote, requestRecovery } from './replace.ts';

interface Options {
  readonly core: Installation & {
    emit(kind: 'cache'): void;
    session(): Promise<{ catalog: Catalog; network: Network; replica: Replica }>;
  };
  readonly database: Database;
  readonly health: { readonly damage: string | undefined };
  readonly known: Known;
  /** Set if the database was replaced, and its recovery has yet to finish. */
  readonly recoveryNote: RecoveryNote | undefined;
  readonly data: string;
  readonly log: Log;
}

const pathOfBackup = (data: string, name: string | null | undefined): string | null =>
  name ? join(backupsFolder(data), name) : null;

export class DatabaseRecovery {
  readonly #options: Options;
  readonly #queue = new SerialQueue();
  #lostAccounts: boolean;
  #result: DatabaseRecoveryJson;

  constructor(options: Options) {
    const { recoveryNote: note, data } = options;
    this.#options = options;
    this.#lostAccounts = note?.hadAccounts === true;
    this.#result = {
      state: note ? 'running' : 'none',
      damagedFolder: note ? join(data, note.damagedFolder) : null,
      backup: pathOfBackup(data, note?.backup),
      isBackupRestored: false,
      hasOtherComputers: false,
      people: [],
      invitations: [],
    };
  }

  /** Until a private house has its accounts again, its shared password for music apps must not work. */
  get lostAccounts(): boolean {
    return this.#lostAccounts;
  }

  /** Whether the database still lacks the daily backup's data, because merging it failed. */
  get hasFailed(): boolean {
    return this.#result.hasFailed === true;
  }

  /** If this fails, the peer still starts and the note stays, so that `recover` or the next start tries again. */
  async finish(): Promise<void> {
    const { health, log, recoveryNote } = this.#options;
    if (!recoveryNote) return;
    try {
      await this.#restoreBackup();
    } catch (error) {
      // If the new database is damaged too, only another recovery can help.
      if (health.damage !== undefined) throw error;
      this.#result = { ...this.#result, state: 'done', hasFailed: true };
      log('trouble', { what: "cannot finish the database's recovery", why: sentenceOf(error) });
    }
  }

  async #restoreBackup(): Promise<void> {
    const { core, known } = this.#options;
    const { catalog, network, replica } = await core.session();
    await catalog.complete();

    const computers = [...(await known.members(storeOf(network))), ...replica.origins.keys()];
    const hasOtherComputers = computers.some((peer) => peer !== replica.self && !catalog.isForgotten(peer));
    const merged = hasOtherComputers ? {} : await this.#mergeLatestBackup();

    if (!this.#lostAccounts) await this.#removeNote();
    this.#result = { ...this.#result, ...merged, state: 'done', hasFailed: false, hasOtherComputers };
    await this.describe();
  }

  /** The backup that an earlier attempt chose may have been deleted or damaged since. */
  async #mergeLatestBackup(): Promise<Pick<DatabaseRecoveryJson, 'backup' | 'isBackupRestored'>> {
    const { core, data } = this.#options;
    const backup = pathOfBackup(data, (await intactBackup(data)).backup);
    if (backup === null) return { backup, isBackupRestored: false };
    // In an open house, `ask` holds back a backup that has private data.
    const { question } = await core.backups.merge(backup, { onlyMissing: true, ask: core.open });
    return { backup, isBackupRestored: question === null };
  }

  /** The recovery's state, which is `owner` while someone has to create the first account again. Also removes the note
   *  once the house has accounts again or is open. */
  async describe(): Promise<DatabaseRecoveryJson> {
    const { core } = this.#options;
    if (this.#result.state !== 'done' || this.hasFailed || !this.#lostAccounts) return this.#result;
    if (core.open || (await core.people(hasAccounts))) await this.#removeNote();
    if (!this.#lostAccounts || this.#result.hasOtherComputers) return this.#result;
    const names = await core.people(({ profiles }) => profiles.all().map(({ name }) => name));
    return { ...this.#result, state: 'owner', people: names.filter((name) => name !== PARTY.name) };
  }

  /** The caller restarts the peer if the resulting state is `restarting`. @throws PeerError BAD_USAGE, DISK_FULL */
  recover(login: RebuildRequest['owner']): Promise<DatabaseRecoveryJson> {
    const { core, data, database, health } = this.#options;
    return this.#queue.run(async () => {
      if (this.hasFailed && health.damage === undefined) {
        await this.#restoreBackup();
        core.emit('cache');
        return this.describe();
      }

      const now = await this.describe();
      if (now.state === 'owner' && login) {
        const owner = await core.people(({ accounts }) => accounts.add({ ...login, rank: 'owner' }));
        const others = now.people.map((name) => ({ name, rank: 'member' as const }));
        core.emit('cache');
        return { ...(await this.describe()), invitations: await inviteOthers(core, owner, others) };
      }

      if (['restarting', 'running', 'owner'].includes(now.state)) return now;
      const { isDamaged } = await import('../../../storage/rescue/rescue.ts');
      if (health.damage === undefined && !(await isDamaged(database))) throw notDamaged();
      await requestRecovery(data);
      return (this.#result = { ...now, state: 'restarting' });
    });
  }

  async #removeNote(): Promise<void> {
    await rm(notePath(this.#options.data), { force: true });
    this.#lostAccounts = false;
  }
}
