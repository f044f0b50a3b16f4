// Accounts: the people of a closed network, with their passwords and those of their music apps. Every machine has all of
// them, so every machine can let people in.
//
// After a partition, a removed account stays out, whatever the other side changed. The latest password counts. Of two
// accounts with one name the first keeps it, and the other one is shown with a number (account-names.ts and
// current-names.ts). If one invitation was accepted on both sides and gave two accounts the same profile, both are
// locked, because nobody can tell which is the invited person (locked-accounts.ts).
//
// An owner also has a join record, with which a new computer can join by that owner's password (join-records.ts). It
// can only be made while the password is at hand: when it is set, or at a login.
import { LABEL_CHARACTERS_MAX } from '../../../lib/api/users.ts';
import { hashPassword, verifyPassword } from '../../../lib/crypto/passwords.ts';
import { PeerError } from '../../../lib/errors.ts';
import { type PeerId, randomHalfId } from '../../../lib/ids.ts';
import type { Lamport } from '../../../lib/lamport.ts';
import type { WallClock } from '../../../lib/time.ts';
import { comparable, typedName } from '../../../lib/typed-names.ts';
import type { Acknowledgement } from '../../replication/acknowledgement.ts';
import { TRUE } from '../../replication/replication.ts';
import type { Change } from '../../replication/transaction.ts';
import { aliasChange } from '../base/aliases.ts';
import { type NamedProfile, type Profile, profileNamed } from '../base/profile.ts';
import type { Writer } from '../base/writer.ts';
import { accountNames, firstAccountName } from './account-names.ts';
import {
  ACCOUNT,
  ACCOUNT_KEY,
  ACCOUNT_PASSWORD,
  type AccountId,
  type AccountRecord,
  APP,
  APP_DAY,
  APP_DAY_KEY,
  APP_KEY,
  type AppId,
  type AppRecord,
  canReset,
  type InvitationId,
  type LoginId,
  LOGOUT_KEY,
  PASSWORD_KEY,
  type Rank,
  REMOVAL,
  REMOVAL_KEY,
  RESETS_ON,
  RESETS_ON_KEY,
  type ResetsOn,
} from './account-records.ts';
import { currentNameOf, nameMadeUnique, nameToStore } from './current-names.ts';
import type { InvitationRecord } from './invitation-records.ts';
import { bindingOf, type JoinRecord, newJoinRecord } from './join-records.ts';
import { lockedAccounts } from './locked-accounts.ts';

export interface Account extends Pick<AccountRecord, 'createdAt' | 'rank'> {
  readonly id: AccountId;
  /** The current name, which is unlike that of any other account. */
  readonly name: string;
  /** The profile that owns the person's playlists and likes. */
  readonly profile: Profile;
  /** The name that the person asked for, if somebody else had it first and `name` therefore has a number. */
  readonly wanted: string | undefined;
  /** The computer that may reset this account's password. At first, it is the one that created the account. */
  readonly resetsOn: ResetsOn;
  /** Time at which the account ends; 0 for one that does not. */
  readonly endsAt: WallClock;
}

export interface App extends AppRecord {
  readonly id: AppId;
  /** In days since 1970; undefined for one that was never used. */
  readonly lastDay: number | undefined;
}

export interface NewAccount {
  readonly name: string;
  readonly rank: Rank;
  readonly password: string;
  readonly endsAt?: WallClock | undefined;
  readonly invitation?: InvitationId;
  /** Whether an unreachable computer may be creating a namesake. The account then gets a profile of its own, and only
   *  claims the name, so that the two never share any data. */
  readonly mayHaveNamesake?: boolean;
}

export interface StoredInvitation extends InvitationRecord {
  readonly madeOn: PeerId;
}

export interface InvitationStore {
  readonly writer: Writer;
  readonly stored: () => ReadonlyMap<InvitationId, StoredInvitation>;
}

const DAY_MS = 86_400_000;
const APPS_MAX = 100;

interface StoredAccount extends AccountRecord {
  readonly madeOn: PeerId;
}

/** Everything that is stored about accounts, merged from the registers of all computers. */
export interface AccountData {
  /** Includes removed accounts, because playlists and likes may still be stored under their names. */
  readonly accounts: Map<AccountId, StoredAccount>;
  readonly passwords: Map<AccountId, Uint8Array>;
  readonly successors: Map<AccountId, ResetsOn>;
  readonly apps: Map<AccountId, Map<AppId, AppRecord>>;
  readonly days: Map<AccountId, Map<AppId, number>>;
  readonly logouts: Map<AccountId, Map<LoginId, true>>;
  /** Every computer's record, because the latest may be for an earlier password. */
  readonly joinRecords: Map<AccountId, readonly JoinRecord[]>;
  readonly invitations: Map<InvitationId, StoredInvitation>;
  /** Logical time of each removal. */
  readonly removed: Map<AccountId, Lamport>;
}

const nameTaken = (name: string): PeerError =>
  new PeerError('EXISTS', `there is already a person named ${name}; choose another name, or remove them first`);

const noSuchPerson = (): PeerError => new PeerError('NOT_FOUND', 'there is no such person; they may have been removed');

const appRemoval = (account: AccountId, app: AppId): Change => ({
  key: APP_KEY.of({ account, part: app }),
  value: null,
});

export class Accounts {
  readonly #writer: Writer;
  readonly #data: () => AccountData;

  constructor(writer: Writer, data: () => AccountData) {
    this.#writer = writer;
    this.#data = data;
  }

  // --- finding accounts

  /** Accounts that have neither ended nor been locked, oldest first. Every way of logging in depends on this list. */
  all(): readonly Account[] {
    const now = this.#writer.wall();
    const locked = lockedAccounts(this.#data().accounts);
    return this.#everybody().filter(({ id, endsAt }) => !locked.has(id) && (endsAt === 0 || endsAt > now));
  }

  /** People whose accounts were locked because their invitation was used twice. They stay locked out until an owner
   *  invites them again or removes them. */
  lockedProfiles(): ReadonlySet<Profile> {
    const { accounts, removed } = this.#data();
    const profiles = new Set(
      [...lockedAccounts(accounts)].flatMap(([id, profile]) => (removed.has(id) ? [] : profile)),
    );
    for (const { profile } of this.all()) profiles.delete(profile);
    return profiles;
  }

  /** Whether this profile has an account, or had one that ended or was removed. */
  hadAccount({ profile }: Pick<NamedProfile, 'profile'>): boolean {
    return firstAccountName(this.#data(), profile) !== undefined;
  }

  /** How many accounts a profile has ever had. */
  countOf(profile: Profile): number {
    return [...accountNames(this.#data()).values()].filter((name) => comparable(name) === profile).length;
  }

  /** Gives invitations.ts access to the stored invitations. */
  get invitationStore(): InvitationStore {
    return { writer: this.#writer, stored: () => this.#data().invitations };
  }

  /** Includes accounts that have ended or are locked. */
  #everybody(): readonly Account[] {
    const { accounts: all, removed, successors } = this.#data();
    const { directory } = this.#writer;
    // `firstName` is the name before any rename: the stored one, with a number if an older account has the same.
    return [...accountNames(this.#data())].flatMap(([id, firstName]) => {
      if (removed.has(id)) return [];
      const { name: storedName, rank, createdAt, endsAt, madeOn } = all.get(id) as StoredAccount;
      const { profile, name, wanted } = currentNameOf(directory, { storedName, firstName });
      return {
        id,
        name,
        profile,
        wanted,
        rank,
        createdAt,
        endsAt,
        resetsOn: successors.get(id) ?? { computer: madeOn, leaving: null },
      };
    });
  }

  account(id: AccountId): Account | undefined {
    return this.all().find((account) => account.id === id);
  }

  named(name: string): Account | undefined {
    const holder = this.#writer.directory.holderOf(comparable(name.trim()) as Profile);
    return this.all().find(({ profile }) => profile === holder);
  }

  /** People who may log in with a name: whoever has it, had it, or lost it to a namesake. Passwords tell them apart. */
  called(name: string): readonly Account[] {
    const typed = comparable(name.trim());
    return this.all().filter(({ id, profile }) => {
      const names = [this.#data().accounts.get(id) as StoredAccount, ...this.#writer.directory.claimsOf(profile)];
      return profile === typed || names.some((one) => comparable(one.name) === typed);
    });
  }

  // --- logging in

  /** Checks a password, and stores an owner's join record if it is missing. An unknown name takes just as long, so that
   *  the timing doesn't reveal who has an account. */
  async logIn(name: string, password: string): Promise<Account | undefined> {
    const accounts = this.called(name);
    if (accounts.length === 0) await verifyPassword(password);
    for (const account of accounts) {
      const hash = this.passwordOf(account.id);
      if (!(await verifyPassword(password, hash)) || !hash) continue;
      // A full disk must not keep an owner from logging in.
      if (!this.joinRecordOf(account.id)) await this.#addJoinRecord(account, password, hash).catch(() => undefined);
      // The password may have been changed in the meantime.
      if (Buffer.from(hash).equals(this.passwordOf(account.id) ?? Buffer.alloc(0))) return account;
    }
    return undefined;
  }

  /** The join record that fits an owner's current password and the network's current key. There is none until the owner
   *  sets that password or logs in with it under this key, on release 0.6 or later. */
  joinRecordOf(id: AccountId): JoinRecord | undefined {
    const network = this.#writer.privateNetwork;
    const hash = this.passwordOf(id);
    if (!network || !hash || this.account(id)?.rank !== 'owner') return undefined;
    return this.#data()
      .joinRecords.get(id)
      ?.find(({ binding }) => bindingOf(network, hash).equals(binding));
  }

  /** The change that stores a join record for this password. Only an owner on a private network gets one. */
  async #joinChanges(
    account: Pick<Account, 'id' | 'rank'> | undefined,
    password: string,
    hash: Uint8Array,
  ): Promise<Change[]> {
    const network = this.#writer.privateNetwork;
    return network && account?.rank === 'owner'
      ? [await newJoinRecord(account.id, password, bindingOf(network, hash))]
      : [];
  }

  async #addJoinRecord(account: Account, password: string, hash: Uint8Array): Promise<void> {
    const changes = await this.#joinChanges(account, password, hash);
    if (changes.length > 0) await this.#writer.write(changes);
  }

  /** The hash of the password. It changes with the password, which invalidates older logins. */
  passwordOf(id: AccountId): Uint8Array | undefined {
    return this.#data().passwords.get(id);
  }

  /** Whether a login was ended by logging out. */
  isOver(id: AccountId, login: LoginId): boolean {
    return this.#data().logouts.get(id)?.has(login) ?? false;
  }

  // --- creating, changing and removing accounts

  /** Creates an account. Another computer may be creating a namesake, so the name is checked here, reserved for the
   *  whole network (`takeName`), and checked again before the write.
   *  @param admit may refuse the account just before it is written, and returns changes to write with it
   *  @throws PeerError BAD_USAGE, EXISTS */
  async add(account: NewAccount, admit?: (id: AccountId) => Promise<readonly Change[]>): Promise<Account> {
    const { name, rank, password } = account;
    const requested = profileNamed(name);
    const hash = await hashPassword(password);
    const id = randomHalfId<AccountId>();
    const joinChanges = await this.#joinChanges({ id, rank }, password, hash);

    await this.#writer.inTurn('accounts', async () => {
      const admissionChanges = (await admit?.(id)) ?? [];
      this.checkFree(name);

      // A person who was renamed before getting an account reserves their original name, which leads to their profile.
      const reservedName = nameToStore(this.#writer.directory, requested);
      const holder = await this.#writer.takeName(reservedName, id);
      // An unknown holder was created on another computer a moment ago. A known one is left to `checkFree`, because it
      // may have ended or been removed since.
      const isTakenElsewhere = holder !== id && !this.#data().accounts.has(holder as AccountId);
      if (isTakenElsewhere) throw nameTaken(requested.name);

      // Another computer's account may have arrived while the name was being reserved.
      await this.#writer.settled();
      this.checkFree(name);

      const creationChanges = this.#creationChanges(account, { id, reservedName, hash });
      return this.#writer.write([...creationChanges, ...joinChanges, ...admissionChanges]);
    });

    // An empty turn waits until the write has been merged, so that the new account can be read.
    await this.#writer.inTurn('accounts', async () => undefined);
    return this.account(id) as Account;
  }

  /** The changes that store a new account, with its profile and password. */
  #creationChanges(
    { rank, endsAt = 0, invitation, mayHaveNamesake }: NewAccount,
    { id, reservedName, hash }: { readonly id: AccountId; readonly reservedName: string; readonly hash: Uint8Array },
  ): Change[] {
    // A unique stored name gives the account a profile of its own. It then claims the reserved name as an alias.
    const storedName = mayHaveNamesake ? nameMadeUnique(reservedName, id) : reservedName;
    const born = this.#writer.lamport();
    const record = { name: storedName, rank, born, createdAt: this.#writer.wall(), endsAt, invitation };
    const person = profileNamed(storedName);

    return [
      ...this.#writer.introduce(person),
      ...(mayHaveNamesake ? [aliasChange(person.profile, { name: reservedName, claimedAt: born })] : []),
      ...this.removalsOfUnusable(person.profile),
      { key: ACCOUNT_KEY.of({ account: id }), value: ACCOUNT.encode(record) },
      { key: PASSWORD_KEY.of({ account: id }), value: ACCOUNT_PASSWORD.encode({ hash, name: storedName }) },
    ];
  }

  /** @throws PeerError BAD_USAGE, EXISTS if a new account can't have this name */
  checkFree(typed: string): void {
    const requested = profileNamed(typed);
    this.#writer.directory.checkDistinct(requested.profile);
    if (this.named(nameToStore(this.#writer.directory, requested))) throw nameTaken(requested.name);
  }

  /** The changes that remove a profile's expired and locked accounts, which would otherwise keep its name. A locked
   *  account may have been given a numbered name, so it also counts under the profile that it shared. */
  removalsOfUnusable(profile: Profile): readonly Change[] {
    const usable = new Set(this.all().map(({ id }) => id));
    const locked = lockedAccounts(this.#data().accounts);
    return this.#everybody()
      .filter((one) => !usable.has(one.id) && (one.profile === profile || locked.get(one.id) === profile))
      .map(({ id, name }) => this.#removal(id, name));
  }

  /** Ends all logins too, and revokes the passwords of the person's music apps.
   *  @throws PeerError BAD_USAGE, NOT_FOUND */
  async setPassword(id: AccountId, password: string): Promise<Acknowledgement> {
    const hash = await hashPassword(password);
    const joining = await this.#joinChanges(this.account(id), password, hash);
    return this.#change(id, ({ name }) => [
      { key: PASSWORD_KEY.of({ account: id }), value: ACCOUNT_PASSWORD.encode({ hash, name }) },
      ...joining,
      ...this.apps(id).map((app) => appRemoval(id, app.id)),
    ]);
  }

  /** Keeps the person's user data. @throws PeerError NOT_FOUND */
  remove(id: AccountId): Promise<Acknowledgement> {
    return this.#change(id, ({ name }) => [this.#removal(id, name)]);
  }

  /** Keeps the person's user data. @throws PeerError NOT_FOUND */
  removeLocked(profile: Profile): Promise<Acknowledgement> {
    return this.#writer.inTurn('accounts', async () => {
      if (!this.lockedProfiles().has(profile)) throw noSuchPerson();
      return this.#writer.write(this.removalsOfUnusable(profile));
    });
  }

  #removal(id: AccountId, name: string): Change {
    return { key: REMOVAL_KEY.of({ account: id }), value: REMOVAL.encode({ name, at: this.#writer.lamport() }) };
  }

  /** @throws PeerError NOT_FOUND */
  logOut(id: AccountId, login: LoginId): Promise<Acknowledgement> {
    return this.#change(id, () => [{ key: LOGOUT_KEY.of({ account: id, login }), value: TRUE }]);
  }

  // --- the right to reset passwords, which one computer has for each account, and passes on when it is retired

  /** Names the successor of this computer, which is leaving. */
  nameSuccessor(successor: PeerId): Promise<void> {
    const { self } = this.#writer;
    return this.#passOnResetRight((resetsOn) => canReset(resetsOn, self), { computer: successor, leaving: self });
  }

  cancelSuccessor(): Promise<void> {
    const { self } = this.#writer;
    return this.#passOnResetRight(({ leaving }) => leaving === self, { computer: self, leaving: null });
  }

  /** The caller must have checked an owner's login. */
  replaceComputer({ retired, successor }: { readonly retired: PeerId; readonly successor: PeerId }): Promise<void> {
    return this.#passOnResetRight(({ computer }) => computer === retired, { computer: successor, leaving: null });
  }

  #passOnResetRight(isAffected: (resetsOn: ResetsOn) => boolean, next: ResetsOn): Promise<void> {
    return this.#writer.inTurn('accounts', async () => {
      const affected = this.all().filter(({ resetsOn }) => isAffected(resetsOn));
      if (affected.length === 0) return;
      const value = RESETS_ON.encode(next);
      await this.#writer.write(affected.map(({ id }) => ({ key: RESETS_ON_KEY.of({ account: id }), value })));
    });
  }

  // --- passwords of music apps

  apps(id: AccountId): readonly App[] {
    const { apps, days } = this.#data();
    return [...(apps.get(id) ?? [])]
      .map(([app, record]) => ({ ...record, id: app, lastDay: days.get(id)?.get(app) }))
      .sort((a, b) => a.createdAt - b.createdAt || (a.id < b.id ? -1 : 1));
  }

  /** @param seal encrypts the password for this account and app
   *  @throws PeerError BAD_USAGE, NOT_FOUND, TOO_LARGE */
  async addApp(id: AccountId, typed: string, seal: (app: AppId) => Uint8Array): Promise<AppId> {
    const label = typedName(typed, { what: 'an app name', charactersMax: LABEL_CHARACTERS_MAX });
    if (this.apps(id).length >= APPS_MAX)
      throw new PeerError('TOO_LARGE', `a person can have at most ${APPS_MAX} apps`);

    const app = randomHalfId<AppId>();
    const record = { label, sealed: seal(app), createdAt: this.#writer.wall() };
    await this.#change(id, () => [{ key: APP_KEY.of({ account: id, part: app }), value: APP.encode(record) }]);
    return app;
  }

  /** @throws PeerError NOT_FOUND */
  removeApp(id: AccountId, app: AppId): Promise<Acknowledgement> {
    return this.#change(id, () => [appRemoval(id, app)]);
  }

  /** Records that an app was used, at most once a day. */
  async used(id: AccountId, app: AppId): Promise<void> {
    const day = Math.floor(this.#writer.wall() / DAY_MS);
    const isNew = (): boolean => this.#data().days.get(id)?.get(app) !== day;
    if (!isNew()) return;

    // An app starts with many requests at once, and only the first of them should write.
    await this.#writer.inTurn('accounts', async () => {
      if (isNew())
        await this.#writer.note([{ key: APP_DAY_KEY.of({ account: id, app }), value: APP_DAY.encode({ day }) }]);
    });
  }

  #change(id: AccountId, changes: (account: Account) => readonly Change[]): Promise<Acknowledgement> {
    return this.#writer.inTurn('accounts', async () => {
      const account = this.account(id);
      if (account === undefined) throw noSuchPerson();
      return this.#writer.write(changes(account));
    });
  }
}
