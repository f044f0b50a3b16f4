// Begins the recovery of a damaged database, and finishes it after the restart that replaces the database.
import { join } from 'node:path';
import type { DatabaseRecoveryJson, RebuildRequest } from '../../../lib/api/backups.ts';
import { SerialQueue } from '../../../lib/async/serial-queue.ts';
import { type Network, storeOf } from '../../../lib/crypto/network-key.ts';
import type { Database } from '../../../storage/database.ts';
import type { Catalog } from '../../../storage/library/catalog.ts';
import type { Replica } from '../../replication/replica.ts';
import { rm } from '../../../storage/gate/fs.ts';
import type { Known } from '../../transport/known-peers.ts';
import { PARTY } from '../../user-data/base/profile.ts';
import { backupsFolder } from '../backup/automatic.ts';
import { hasAccounts, type Installation, inviteOthers } from '../disk-data/disk-setup.ts';
import { notDamaged, notePath, type RecoveryNote, requestRecovery } from './replace.ts';

interface Options {
  readonly core: Installation & {
    emit(kind: 'cache'): void;
    session(): Promise<{ catalog: Catalog; network: Network; replica: Replica }>;
  };
  readonly database: Database;
  readonly health: { readonly damage: string | undefined };
  readonly known: Known;
  readonly recoveryNote: RecoveryNote | undefined;
  readonly data: string;
}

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
      backup: note?.backup ? join(backupsFolder(data), note.backup) : null,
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

  async finish(): Promise<void> {
    const { core, known, recoveryNote } = this.#options;
    if (!recoveryNote) return;
    const { catalog, network, replica } = await core.session();
    await catalog.complete();
    const computers = [...(await known.members(storeOf(network))), ...replica.origins.keys()];
    const hasOtherComputers = computers.some((peer) => peer !== replica.self && !catalog.isForgotten(peer));
    const backup = hasOtherComputers ? null : this.#result.backup;
    // In an open house, `ask` holds back a backup that has private data.
    const choices = { onlyMissing: true, ask: core.open };
    const merged = backup ? await core.backups.merge(backup, choices).catch(() => undefined) : undefined;
    this.#result = { ...this.#result, state: 'done', hasOtherComputers, isBackupRestored: merged?.question === null };
    if (!this.#lostAccounts) await this.#removeNote();
    await this.describe();
  }

  async describe(): Promise<DatabaseRecoveryJson> {
    const { core } = this.#options;
    if (this.#result.state !== 'done' || !this.#lostAccounts) return this.#result;
    if (core.open || (await core.people(hasAccounts))) await this.#removeNote();
    if (!this.#lostAccounts || this.#result.hasOtherComputers) return this.#result;
    const names = await core.people(({ profiles }) => profiles.all().map(({ name }) => name));
    return { ...this.#result, state: 'owner', people: names.filter((name) => name !== PARTY.name) };
  }

  /** The caller restarts the peer if the resulting state is `restarting`. @throws PeerError BAD_USAGE */
  recover(login: RebuildRequest['owner']): Promise<DatabaseRecoveryJson> {
    const { core, data, database, health } = this.#options;
    return this.#queue.run(async () => {
      const now = await this.describe();
      if (now.state === 'owner' && login) {
        const owner = await core.people(({ accounts }) => accounts.add({ ...login, rank: 'owner' }));
        const others = now.people.map((name) => ({ name, rank: 'member' as const }));
        core.emit('cache');
        return { ...(await this.describe()), invitations: await inviteOthers(core, owner, others) };
      }
      if (now.state !== 'none' && now.state !== 'done') return now;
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
