// The registers of accounts. They exist on closed networks only; on an open one a profile is a name and no secret.
//
// `account/<account>`       -> [name, rank, born, created-at wall ms, end wall ms or 0, invitation or null, …]
// `password/<account>`      -> [salt and hash 48, name, …]
// `app/<account>/<app>`     -> [label, sealed password, created-at wall ms, …]: one password for one music app
// `app-day/<account>/<app>` -> [day of the last use, in days since 1970, …]
// `app-day/<account>/reset` -> [computer 16 that can reset the password, leaving computer 16 that named it or null, …].
//                              Older releases keep this prefix out of the log, and with the accounts.
// `logout/<account>/<login>` -> true: that login is over
// `removed/<account>`       -> [name, logical time, …]: the account was removed
//
// One machine writes `account`, once. Everything that changes has a register of its own. Names stand beside passwords
// and removals for the event log alone.
import { LABEL_CHARACTERS_MAX } from '../../../lib/api/users.ts';
import { RANKS } from '../../../lib/user-data/ranks.ts';
import { checker } from '../../../lib/check.ts';
import { decodeTuple, encode } from '../../../lib/codec.ts';
import { PASSWORD_HASH_BYTES } from '../../../lib/crypto/passwords.ts';
import { idToBytes, isHalfId, type PeerId } from '../../../lib/ids.ts';
import type { Lamport } from '../../../lib/lamport.ts';
import { PROFILE_CHARACTERS_MAX } from '../../../lib/limits.ts';
import type { Value } from '../../../lib/protocol/operation.ts';
import type { WallClock } from '../../../lib/time.ts';
import { profileNamed } from '../base/profile.ts';

export type AccountId = string & { readonly __brand: 'AccountId' };
/** A music app's password. */
export type AppId = string & { readonly __brand: 'AppId' };
export type LoginId = string & { readonly __brand: 'LoginId' };
export type InvitationId = string & { readonly __brand: 'InvitationId' };

export type Rank = (typeof RANKS)[number];

export interface AccountRecord {
  /** As typed. Two sides of a cut network may both give out one name, which is settled when accounts are read. */
  readonly name: string;
  readonly rank: Rank;
  /** Logical time at which the account was made. */
  readonly born: Lamport;
  readonly createdAt: WallClock;
  /** Time at which a guest's account ends; 0 for one that does not. */
  readonly endsAt: WallClock;
  /** The invitation that created the account. Releases up to 0.6 don't record it. */
  readonly invitation?: InvitationId | undefined;
}

export interface AppRecord {
  readonly label: string;
  /** Encrypted with the key of the network: what the apps of this protocol send can be checked only with the text. */
  readonly sealed: Uint8Array;
  readonly createdAt: WallClock;
}

const SEALED_BYTES_MAX = 256;

const check = checker('BAD_OPERATION');

export const accountKey = (account: AccountId): string => `account/${account}`;
export const passwordKey = (account: AccountId): string => `password/${account}`;
export const removedKey = (account: AccountId): string => `removed/${account}`;
export const appKey = (account: AccountId, app: AppId): string => `app/${account}/${app}`;
export const appDayKey = (account: AccountId, app: AppId): string => `app-day/${account}/${app}`;
export const logoutKey = (account: AccountId, login: LoginId): string => `logout/${account}/${login}`;

/** Parts of a key that names an account, and maybe something of it. */
export interface AccountKeyParts {
  readonly account: AccountId;
  readonly part: string | undefined;
}

/** @param parts how many ids follow the kind */
export const parserOf =
  (kind: string, parts: 1 | 2) =>
  (key: string): AccountKeyParts | undefined => {
    const [first, account, part, more] = key.split('/');
    if (first !== kind || !isHalfId(account) || more !== undefined) return undefined;
    if (parts === 1 ? part !== undefined : !isHalfId(part)) return undefined;
    return { account: account as string as AccountId, part };
  };

export const encodeAccount = ({ name, rank, born, createdAt, endsAt, invitation }: AccountRecord): Value =>
  encode([name, RANKS.indexOf(rank), born, createdAt, endsAt, invitation ?? null]);

/** @throws PeerError BAD_OPERATION; BAD_USAGE for what is no name */
export function decodeAccount(value: Value): AccountRecord {
  const [name, rank, born, createdAt, endsAt, invitation] = decodeTuple(value, 5);
  return {
    name: profileNamed(check.text(name, PROFILE_CHARACTERS_MAX)).name,
    rank: RANKS[check.count(rank)] ?? check.fail('a rank'),
    born: check.count(born),
    createdAt: check.count(createdAt),
    endsAt: check.count(endsAt),
    ...(isHalfId(invitation) && { invitation: invitation as string as InvitationId }),
  };
}

export interface PasswordRecord {
  readonly hash: Uint8Array;
  readonly name: string;
}

export const encodePassword = ({ hash, name }: PasswordRecord): Value => encode([hash, name]);

/** @throws PeerError BAD_OPERATION */
export function decodePassword(value: Value): PasswordRecord {
  const [hash, name] = decodeTuple(value, 2);
  return {
    hash: check.bytes(hash, { exactly: PASSWORD_HASH_BYTES }),
    name: check.text(name, PROFILE_CHARACTERS_MAX),
  };
}

export const encodeApp = ({ label, sealed, createdAt }: AppRecord): Value => encode([label, sealed, createdAt]);

/** @throws PeerError BAD_OPERATION */
export function decodeApp(value: Value): AppRecord {
  const [label, sealed, createdAt] = decodeTuple(value, 3);
  return {
    label: check.text(label, LABEL_CHARACTERS_MAX),
    sealed: check.bytes(sealed, { atMost: SEALED_BYTES_MAX }),
    createdAt: check.count(createdAt),
  };
}

export interface Removal {
  readonly name: string;
  readonly at: Lamport;
}

export const encodeRemoval = ({ name, at }: Removal): Value => encode([name, at]);

/** @throws PeerError BAD_OPERATION */
export function decodeRemoval(value: Value): Removal {
  const [name, at] = decodeTuple(value, 2);
  return { name: check.text(name, PROFILE_CHARACTERS_MAX), at: check.count(at) };
}

export const encodeDay = (day: number): Value => encode([day]);
export const decodeDay = (value: Value): number => check.count(decodeTuple(value, 1)[0]);
/** `true` in CBOR. */
export const OVER: Value = Uint8Array.of(0xf5);

/** The computer that can reset a password. One that is leaving follows its successor, so that it can still cancel. */
export type ResetsOn = readonly [computer: PeerId, leaving?: PeerId];

export const RESET_PART = 'reset';
export const resetKey = (account: AccountId): string => `app-day/${account}/${RESET_PART}`;

export function parseResetKey(key: string): AccountKeyParts | undefined {
  const account = key.split('/')[1] as AccountId;
  return key === resetKey(account) && isHalfId(account) ? { account, part: RESET_PART } : undefined;
}

export const encodeResetsOn = ([computer, leaving]: ResetsOn): Value =>
  encode([idToBytes(computer), leaving ? idToBytes(leaving) : null]);

/** @throws PeerError BAD_OPERATION */
export function decodeResetsOn(value: Value): ResetsOn {
  const [computer, leaving] = decodeTuple(value, 2);
  return leaving === null ? [check.id<PeerId>(computer)] : [check.id<PeerId>(computer), check.id<PeerId>(leaving)];
}
