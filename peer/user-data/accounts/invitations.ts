// Invitations: links with which people create their own accounts. Every computer stores them and can accept them.
// `pending` decides whether one still counts. docs/internals/SECURITY.md has the rules and their limits.
import { randomBytes, timingSafeEqual } from 'node:crypto';
import { deriveFrom, type Network, networkHash } from '../../../lib/crypto/network-key.ts';
import { PeerError } from '../../../lib/errors.ts';
import { hex, randomHalfId } from '../../../lib/ids.ts';
import { INVITATION_LIFE_MS, INVITATIONS_MAX } from '../../../lib/limits.ts';
import type { Acknowledgement } from '../../replication/acknowledgement.ts';
import type { Change } from '../../replication/transaction.ts';
import { type InvitationId, type Rank, RESETS_ON, RESETS_ON_KEY } from './account-records.ts';
import type { Account, Accounts, InvitationStore, StoredInvitation } from './account.ts';
import { INVITATION, INVITATION_HASH_BYTES, INVITATION_KEY, type InvitationRecord } from './invitation-records.ts';

export interface Invitation extends StoredInvitation {
  readonly id: InvitationId;
  /** The account of the owner who created it. */
  readonly owner: Account;
}

export interface NewInvitation {
  readonly name: string;
  readonly rank: Rank;
  readonly days?: number | undefined;
  readonly owner: Account;
}

export interface InvitationsOptions extends InvitationStore {
  readonly accounts: Accounts;
  readonly network: Network;
}

const SECRET_BYTES = 16;
const DAY_MS = 86_400_000;

const deletion = ({ id }: Pick<Invitation, 'id'>): Change => ({ key: INVITATION_KEY.of({ id }), value: null });

/** Every invalid invitation gets the same error, so that it reveals nothing to a stranger. */
const notValid = (): PeerError =>
  new PeerError('NOT_FOUND', 'this invitation was used, has expired or was revoked; ask an owner for a new one');

export class Invitations {
  readonly #options: InvitationsOptions;

  constructor(options: InvitationsOptions) {
    this.#options = options;
  }

  /** The invitations that can be accepted now, oldest first. */
  pending(): readonly Invitation[] {
    const { writer, accounts, stored, network } = this.#options;
    const ownNetwork = networkHash(network);
    const invitations = [...stored()].flatMap(([id, record]) => {
      if (record.expiresAt <= writer.wall() || !ownNetwork.equals(record.network)) return [];
      const owner = accounts.account(record.by);
      if (owner?.rank !== 'owner') return [];
      // The name must still mean the same person, who must not have had an account since, not even a removed one.
      const { profile, name } = writer.directory.named(record.name);
      if (profile !== record.profile || accounts.countOf(profile) !== record.earlierAccounts) return [];
      return { ...record, id, name, owner };
    });
    return invitations.sort((a, b) => a.expiresAt - b.expiresAt || (a.id < b.id ? -1 : 1));
  }

  /** Replaces any earlier invitation of the same person. @throws PeerError BAD_USAGE, EXISTS, TOO_LARGE */
  create({ name: typed, rank, days = 0, owner }: NewInvitation): Promise<{ invitation: Invitation; secret: string }> {
    const { writer, accounts, network } = this.#options;
    return writer.inTurn('accounts', async () => {
      accounts.checkFree(typed);
      const { profile, name } = writer.directory.named(typed);
      const pending = this.pending();
      const replaced = pending.filter((one) => one.profile === profile);
      if (pending.length - replaced.length >= INVITATIONS_MAX)
        throw new PeerError('TOO_LARGE', `at most ${INVITATIONS_MAX} invitations can be pending; revoke one first`);

      const id = randomHalfId<InvitationId>();
      const secret = hex(randomBytes(SECRET_BYTES));
      const record: InvitationRecord = {
        hash: this.#hashOf(secret),
        network: networkHash(network),
        name,
        profile,
        earlierAccounts: accounts.countOf(profile),
        rank,
        days,
        by: owner.id,
        expiresAt: Math.floor(writer.wall() + INVITATION_LIFE_MS),
      };

      await writer.write([
        // A locked account gives up its name.
        ...accounts.removalsOfUnusable(profile),
        ...replaced.map(deletion),
        { key: INVITATION_KEY.of({ id }), value: INVITATION.encode(record) },
      ]);
      await writer.settled();

      return { invitation: { ...record, id, owner, madeOn: writer.self }, secret };
    });
  }

  /** @throws PeerError BAD_USAGE, NOT_FOUND */
  revoke(nameOrId: string): Promise<Acknowledgement> {
    const { writer } = this.#options;
    return writer.inTurn('accounts', async () => {
      const pending = this.pending();
      const profile = pending.find(({ id }) => id === nameOrId)?.profile ?? writer.directory.named(nameOrId).profile;
      // Two computers may each have invited this person.
      const revoked = pending.filter((one) => one.profile === profile);
      if (revoked.length === 0) throw new PeerError('NOT_FOUND', `there is no pending invitation for ${nameOrId}`);
      return writer.write(revoked.map(deletion));
    });
  }

  /** @throws PeerError NOT_FOUND */
  find(secret: string): Invitation {
    const hash = this.#hashOf(secret);
    const invitation = this.pending().find((one) => timingSafeEqual(one.hash, hash));
    if (invitation === undefined) throw notValid();
    return invitation;
  }

  /** Creates the account. @throws PeerError BAD_USAGE, EXISTS, NOT_FOUND, ROLE_UNAVAILABLE */
  async accept(secret: string, password: string): Promise<Account> {
    const { writer, accounts } = this.#options;
    const { id, name, rank, days, owner, profile, madeOn } = this.find(secret);
    // Only one side of a split network has the computer that made the invitation, so elsewhere a new name gets a separate
    // profile. A name with data must keep its profile, and locked-accounts.ts deals with a second use.
    const mayHaveNamesake = !writer.isOnline(madeOn) && writer.directory.holderOf(profile) === undefined;
    const endsAt = days === 0 ? 0 : Math.floor(writer.wall() + days * DAY_MS);

    return accounts.add({ name, rank, password, endsAt, invitation: id, mayHaveNamesake }, async (account) => {
      // Claiming the invitation like an account name keeps two connected computers from accepting it at the same time.
      if ((await writer.takeName(`invitation ${id}`, account, { isStrict: true })) !== account) throw notValid();
      await writer.settled();
      // This throws if the invitation has stopped being valid in the meantime.
      this.find(secret);
      // The computer that can reset the owner's password can also reset this one. Otherwise that right would go to
      // the computer on which the link happened to be opened.
      return [deletion({ id }), { key: RESETS_ON_KEY.of({ account }), value: RESETS_ON.encode(owner.resetsOn) }];
    });
  }

  #hashOf(secret: string): Uint8Array {
    return deriveFrom(this.#options.network, 'invitations', INVITATION_HASH_BYTES, Buffer.from(secret));
  }
}
