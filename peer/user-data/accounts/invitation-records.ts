// The register of an invitation. It borrows a prefix that older releases keep out of the log, backups and other networks.
//
// `app-day/<invitation>/invite` -> [hash 32, network hash, name, profile, earlier accounts, rank, guest days or 0,
//                                   owner's account, expiry wall ms, …]; deleted when it is used or revoked
import { RANKS } from '../../../lib/user-data/ranks.ts';
import { checker } from '../../../lib/check.ts';
import { decodeTuple, encode } from '../../../lib/codec.ts';
import { isHalfId } from '../../../lib/ids.ts';
import { PROFILE_CHARACTERS_MAX } from '../../../lib/limits.ts';
import type { Value } from '../../../lib/protocol/operation.ts';
import type { WallClock } from '../../../lib/time.ts';
import { checkProfile, type Profile, profileNamed } from '../base/profile.ts';
import type { AccountId, AccountKeyParts, Rank } from './account-records.ts';

export interface InvitationRecord {
  /** The hash of the link's secret, keyed with the network's key. */
  readonly hash: Uint8Array;
  /** The hash of the network's key. Unlike accounts, invitations must not survive a change of key. */
  readonly network: Uint8Array;
  readonly name: string;
  /** The profile that had this name when the invitation was created. */
  readonly profile: Profile;
  /** How many accounts that profile had had by then. */
  readonly earlierAccounts: number;
  readonly rank: Rank;
  /** How long a guest's account lasts; 0 for one that doesn't expire. */
  readonly days: number;
  readonly by: AccountId;
  readonly expiresAt: WallClock;
}

export const INVITATION_HASH_BYTES = 32;
export const INVITATION_PART = 'invite';
const ACCOUNT_DIGITS = 16;

const check = checker('BAD_OPERATION');

export const invitationKey = (id: string): string => `app-day/${id}/${INVITATION_PART}`;

export function parseInvitationKey(key: string): AccountKeyParts | undefined {
  const id = key.split('/')[1] as AccountId;
  return key === invitationKey(id) && isHalfId(id) ? { account: id, part: INVITATION_PART } : undefined;
}

export function encodeInvitation(record: InvitationRecord): Value {
  const { hash, network, name, profile, earlierAccounts, rank, days, by, expiresAt } = record;
  return encode([hash, network, name, profile, earlierAccounts, RANKS.indexOf(rank), days, by, expiresAt]);
}

/** @throws PeerError BAD_OPERATION; BAD_USAGE for an invalid name */
export function decodeInvitation(value: Value): InvitationRecord {
  const fields = decodeTuple(value, 9);
  const [hash, network, name, profile, earlierAccounts, rank, days, by, expiresAt] = fields;
  return {
    hash: check.bytes(hash, { exactly: INVITATION_HASH_BYTES }),
    network: check.bytes(network, { atMost: INVITATION_HASH_BYTES }),
    name: profileNamed(check.text(name, PROFILE_CHARACTERS_MAX)).name,
    profile: checkProfile(profile),
    earlierAccounts: check.count(earlierAccounts),
    rank: RANKS[check.count(rank)] ?? check.fail('a rank'),
    days: check.count(days),
    by: check.text(by, ACCOUNT_DIGITS) as AccountId,
    expiresAt: check.count(expiresAt),
  };
}
