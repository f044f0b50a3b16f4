// The registers of accounts. They exist on closed networks only; on an open one a profile is a name and no secret.
//
// One computer writes `account`, once. Everything that changes has a register of its own. Passwords and removals repeat
// the account's name only so that the event log can show it.
import { LABEL_CHARACTERS_MAX } from '../../../lib/api/users.ts';
import { RANKS } from '../../../lib/user-data/ranks.ts';
import { PASSWORD_HASH_BYTES } from '../../../lib/crypto/passwords.ts';
import type { PeerId } from '../../../lib/ids.ts';
import { PROFILE_CHARACTERS_MAX } from '../../../lib/limits.ts';
import * as codec from '../../../lib/records/codecs.ts';
import { defineKey, halfIdPart } from '../../../lib/records/keys.ts';
import { defineValue } from '../../../lib/records/values.ts';
import { profileNamed } from '../base/profile.ts';

export type AccountId = string & { readonly __brand: 'AccountId' };
/** A music app's password. */
export type AppId = string & { readonly __brand: 'AppId' };
export type LoginId = string & { readonly __brand: 'LoginId' };
export type InvitationId = string & { readonly __brand: 'InvitationId' };

export type Rank = (typeof RANKS)[number];

const SEALED_BYTES_MAX = 256;

/** @throws PeerError BAD_USAGE for an invalid name */
export const accountNameField = codec.checked(
  (wire) => profileNamed(codec.check.text(wire, PROFILE_CHARACTERS_MAX)).name,
);
export const rankField = codec.indexIn<Rank>(RANKS);

const account = halfIdPart<AccountId>();
const loggedNameField = codec.text(PROFILE_CHARACTERS_MAX);

export const ACCOUNT_KEY = defineKey('account', { account });
export const ACCOUNT = defineValue({
  /** As typed. Both sides of a split network may give out the same name, which is settled when accounts are read. */
  name: accountNameField,
  rank: rankField,
  /** Logical time at which the account was made. */
  born: codec.count,
  createdAt: codec.count,
  /** Time at which a guest's account ends; 0 for one that does not. */
  endsAt: codec.count,
  /** The invitation that created the account. Releases up to 0.6 don't record it. */
  invitation: codec.lenient(codec.hexHalfId<InvitationId>()),
});
export type AccountRecord = codec.Decoded<typeof ACCOUNT>;

export const PASSWORD_KEY = defineKey('password', { account });
export const ACCOUNT_PASSWORD = defineValue({
  /** Includes the salt. */
  hash: codec.checked((wire) => codec.check.bytes(wire, { exactly: PASSWORD_HASH_BYTES })),
  name: loggedNameField,
});

export const REMOVAL_KEY = defineKey('removed', { account });
export const REMOVAL = defineValue({
  name: loggedNameField,
  /** A logical time. */
  at: codec.count,
});

/** Says that a login is over. Its value is always true. */
export const LOGOUT_KEY = defineKey('logout', { account, login: halfIdPart<LoginId>() });

/** One password for one music app. The event log shows the app's id under the name `part`. */
export const APP_KEY = defineKey('app', { account, part: halfIdPart<AppId>() });
export const APP = defineValue({
  label: codec.text(LABEL_CHARACTERS_MAX),
  /** The password, encrypted with the network's key. It isn't hashed, because checking a Subsonic app's token needs
   *  the password itself. */
  sealed: codec.checked((wire) => codec.check.bytes(wire, { atMost: SEALED_BYTES_MAX })),
  createdAt: codec.count,
});
export type AppRecord = codec.Decoded<typeof APP>;

export const APP_DAY_KEY = defineKey('app-day', { account, app: halfIdPart<AppId>() });
export const APP_DAY = defineValue({
  /** The day of the app's last use, in days since 1970. */
  day: codec.count,
});

/** This borrows the prefix `app-day`, which older releases keep out of the log and treat as part of the accounts. */
export const RESETS_ON_KEY = defineKey('app-day', { account }, { ending: 'reset' });
export const RESETS_ON = defineValue({
  /** The computer that can reset the account's password. */
  computer: codec.binaryId<PeerId>(),
  /** The computer that named `computer` as its successor, and can still cancel that. */
  leaving: codec.nullable(codec.binaryId<PeerId>()),
});
export type ResetsOn = codec.Decoded<typeof RESETS_ON>;

export const canReset = ({ computer, leaving }: ResetsOn, peer: PeerId): boolean =>
  peer === computer || peer === leaving;
