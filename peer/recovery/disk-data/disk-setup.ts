// Rebuilds a house from a backup disk: privacy and accounts first, then the user data, then the music. In this order,
// private data is never visible to others, and repeating an interrupted call finishes it.
import { commandFor, runHere, say } from '../../../lib/advice.ts';
import type { DiskBackupJson, RebuildRequest, RebuiltJson } from '../../../lib/api/backups.ts';
import type { RestoreJson } from '../../../lib/api/recovery.ts';
import { checkPassword } from '../../../lib/crypto/passwords.ts';
import { PeerError } from '../../../lib/errors.ts';
import { SerialQueue } from '../../../lib/async/serial-queue.ts';
import { INVITATION_PAGE } from '../../../lib/text/http-address.ts';
import type { Account } from '../../user-data/accounts/account.ts';
import type { Logins } from '../../user-data/logins.ts';
import type { People } from '../../user-data/user-data.ts';
import { planDiskRestore } from '../disk/disk-restore.ts';
import { rememberRestored } from '../disk/restored-libraries.ts';
import type { Restore } from '../restore.ts';
import type { Backups } from '../backup/backups.ts';
import { includedSeries } from '../backup/included-series.ts';
import { withTypedFolders } from '../writable-folder.ts';
import { FirstOwner } from './first-owner.ts';
import { backupOnDisk } from './on-disk.ts';
import { isIncluded } from './saved-data.ts';

/** The parts of a peer that a rebuild uses. */
export interface Installation {
  readonly open: boolean;
  readonly backups: Pick<Backups, 'merge' | 'target'>;
  readonly logins: Pick<Logins, 'invitations'>;
  readonly restore: Pick<Restore, 'start'>;
  readonly folders: { readonly paths: readonly string[]; add(path: string): Promise<unknown> };
  readonly marks: { hideAll(): Promise<void> };
  readonly network: { close(options: { newKey: boolean }): Promise<{ heldBack?: unknown }> };
  people<T>(work: (people: People) => T | Promise<T>): Promise<T>;
}

interface SetupRequest extends RebuildRequest {
  readonly to: string;
  readonly passwords?: readonly { readonly name: string; readonly password: string }[] | undefined;
}

interface RestoredData extends RebuiltJson {
  /** The first owner, if this rebuild created them and has invited the others. */
  readonly owner?: Account | undefined;
}

const NOTHING: RestoredData = { question: null, people: [], data: null, music: null, invitations: [] };

export const hasAccounts = ({ accounts }: People): boolean => accounts.all().length > 0;

const backupFor = async ({ from, backup }: RebuildRequest): Promise<DiskBackupJson | undefined> =>
  backup === undefined ? undefined : backupOnDisk({ from, backup });

export function inviteOthers(
  core: Pick<Installation, 'logins' | 'people'>,
  owner: Account,
  others: DiskBackupJson['accounts'],
): Promise<RebuiltJson['invitations']> {
  return core.people(async (people) => {
    const invitations = [];
    for (const { name, rank } of others) {
      if (people.accounts.named(name)) continue;
      const { secret } = await core.logins.invitations(people).create({ name, rank, owner });
      invitations.push({ name, path: `${INVITATION_PAGE}#${secret}` });
    }
    return invitations;
  });
}

export class DiskSetup {
  readonly #core: Installation;
  readonly #dataFolder: string;
  readonly #firstOwner: FirstOwner;
  readonly #queue = new SerialQueue();
  /** The accounts that an earlier attempt created, which must not prevent another attempt. */
  readonly #created = new Set<string>();

  constructor(core: Installation, dataFolder: string) {
    this.#core = core;
    this.#dataFolder = dataFolder;
    this.#firstOwner = new FirstOwner(dataFolder);
  }

  /** Resolves with a question, or once the music is being restored. @throws PeerError BAD_USAGE, BUSY, FORBIDDEN, NOT_FOUND */
  rebuild(request: RebuildRequest): Promise<RebuiltJson> {
    const { from, to } = request;
    return this.#queue.run(async () => {
      const backup = await backupFor(request);
      if (!backup && to === undefined) throw new PeerError('BAD_USAGE', 'specify to, backup or both');
      const startMusic = to === undefined ? undefined : await this.#prepareMusic({ ...request, to }, backup);

      const { owner, ...result } = backup
        ? await withTypedFolders([from], () => this.#restoreData(backup, request))
        : NOTHING;
      if (!result.question && !request.onlyMissing) await this.#core.marks.hideAll();
      const music = startMusic && !result.question ? await startMusic() : null;
      if (owner) await this.#firstOwner.finish();
      return { ...result, music };
    });
  }

  /** Creates every account instead of inviting people. @throws PeerError BAD_USAGE, FORBIDDEN, NOT_FOUND */
  withPasswords(request: SetupRequest): Promise<RestoreJson> {
    return this.#queue.run(async () => {
      const backup = await backupFor(request);
      const startMusic = await this.#prepareMusic(request, backup);
      if (backup) await withTypedFolders([request.from], () => this.#restoreWithAccounts(backup, request.passwords));
      await this.#core.marks.hideAll();
      return startMusic();
    });
  }

  /** Checks the folders. @returns a function that starts restoring the music */
  async #prepareMusic(request: SetupRequest, backup?: DiskBackupJson): Promise<() => Promise<RestoreJson>> {
    const { folders, restore } = this.#core;
    const { from, to, onlyMissing, house = backup?.hasMusic ? backup.house : undefined } = request;
    const music = { from, to, house, onlyMissing };
    const plan = await planDiskRestore(music, folders.paths);

    return async () => {
      // The restore job also records which library was restored, but someone may add the disk as a backup disk before
      // the job gets that far.
      await rememberRestored(this.#dataFolder, [plan.house.id]).catch(() => undefined);
      if (!plan.isShared) await folders.add(plan.to);
      return restore.start(music);
    };
  }

  /** Merges the user data, after going private and creating the first owner if the backup calls for it. Returns a
   *  question instead if the request lacks an answer. */
  async #restoreData(backup: DiskBackupJson, request: RebuildRequest): Promise<RestoredData> {
    const core = this.#core;
    const { people, store } = await core.backups.target();
    const { onlyMissing, samePeople } = request;

    const earlierOwner = await this.#firstOwner.find(people.accounts, backup.house);
    if (earlierOwner) {
      const login = request.owner;
      if (login && (await people.accounts.logIn(login.name, login.password))?.id === earlierOwner.id)
        return this.#mergeAndInvite(backup, request, earlierOwner);
      // With `samePeople`, the request only adds data, as it would in any house that has accounts.
      if (!samePeople && login) throw new PeerError('FORBIDDEN', 'wrong name or password', { reason: 'wrongLogin' });
      if (!samePeople) return { ...NOTHING, question: 'owner', people: [earlierOwner.name], ownerExists: true };
    }
    if (onlyMissing && isIncluded(backup.path, await includedSeries(store)))
      return { ...NOTHING, people: backup.people.map((name) => people.profiles.named(name).name) };

    const names = backup.accounts.map(({ name }) => name);
    const mustGoPrivate = backup.isPrivate && core.open;
    const needsOwner = names.length > 0 && !hasAccounts(people);
    const login = needsOwner ? request.owner : undefined;
    if (mustGoPrivate && !request.goPrivate) return { ...NOTHING, question: 'goPrivate', people: names };
    if (needsOwner && !login) return { ...NOTHING, question: 'owner', people: names };

    if (login) {
      checkPassword(login.password);
      people.accounts.checkFree(login.name);
    }

    if (mustGoPrivate && (await core.network.close({ newKey: false })).heldBack)
      throw new PeerError(
        'FORBIDDEN',
        say`nothing was restored, because this house's earlier accounts haven't returned; run \`${commandFor('house close --restore-private')}\` if you want them, and then restore again`,
        { reason: 'privateDataHeldBack' },
      );

    // Going private may have brought earlier accounts back.
    const owner = await core.people((now) =>
      login && !hasAccounts(now) ? this.#firstOwner.create(now.accounts, login, backup.house) : undefined,
    );
    return this.#mergeAndInvite(backup, request, owner);
  }

  /** The invitations come last, because only the merge tells what each person is called here. */
  async #mergeAndInvite(backup: DiskBackupJson, request: RebuildRequest, owner?: Account): Promise<RestoredData> {
    const core = this.#core;
    const ask = !owner && !request.samePeople && (await core.people(hasAccounts));
    const data = await core.backups.merge(backup.path, { ask, onlyMissing: request.onlyMissing });
    if (data.question) return { ...NOTHING, question: 'samePeople', people: data.privateAccounts };

    const namesHere = new Map(data.people.map(({ name, profile }) => [name, profile]));
    const others = backup.accounts.map(({ name, rank }) => ({ name: namesHere.get(name) ?? name, rank }));
    const invitations = owner ? await inviteOthers(core, owner, others) : [];
    return { ...NOTHING, data, invitations, people: data.people.map(({ profile }) => profile), owner };
  }

  async #restoreWithAccounts(backup: DiskBackupJson, passwords: SetupRequest['passwords']): Promise<void> {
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

  /** Refuses a house that has accounts, except those of an earlier attempt. Otherwise, a disk would let any computer of
   *  a house add an owner to it. */
  #requireNoAccounts({ accounts }: People): void {
    if (accounts.all().every(({ id }) => this.#created.has(id))) return;
    throw new PeerError(
      'FORBIDDEN',
      say`people already log in to this house; to add the disk's data to theirs, ${runHere('restore --from DISK --with-data')}`,
      { reason: 'hasAccounts' },
    );
  }
}
