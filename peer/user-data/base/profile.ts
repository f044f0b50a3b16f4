// Profiles: the people who listen, on a network without passwords. A profile is identified by its first name in lower case.
// So if two machines that cannot reach each other both create 'Anna', there is one profile afterwards.
import { checker } from '../../../lib/check.ts';
import { PROFILE_CHARACTERS_MAX } from '../../../lib/limits.ts';
import type { Value } from '../../../lib/protocol/operation.ts';
import * as codec from '../../../lib/records/codecs.ts';
import { defineKey, type KeyPart } from '../../../lib/records/keys.ts';
import { defineValue } from '../../../lib/records/values.ts';
import { comparable, PARTY_PROFILE, typedName } from '../../../lib/typed-names.ts';

export type Profile = string & { readonly __brand: 'Profile' };

export interface NamedProfile {
  readonly profile: Profile;
  /** The name as its owner typed it. */
  readonly name: string;
}

const check = checker('BAD_OPERATION');
const LENGTH = { what: "a person's name", charactersMax: PROFILE_CHARACTERS_MAX } as const;

/** Validates a name, without resolving renames. To find the person that it means, use `profiles.named`.
 *  @throws PeerError BAD_USAGE */
export function profileNamed(text: string): NamedProfile {
  const name = typedName(text, LENGTH);
  // the lower-case form is checked again, since a few letters become longer
  return { profile: typedName(comparable(name), LENGTH) as Profile, name };
}

/** Nobody's profile, under which the queue of the party lies. */
export const PARTY: NamedProfile = profileNamed(PARTY_PROFILE);

/** @throws PeerError BAD_OPERATION */
export function checkProfile(value: unknown): Profile {
  const text = check.text(value, PROFILE_CHARACTERS_MAX);
  return isProfile(text) ? text : check.fail('a profile');
}

function isProfile(text: string): text is Profile {
  try {
    return profileNamed(text).profile === text;
  } catch {
    return false;
  }
}

/** Characters that a key needs escaped. `/` divides a key, `%` begins an escape, and characters from U+10000 on sort
 *  behind the end of a key range. Other characters stay readable. */
const ESCAPED = /[%/\u{10000}-\u{10ffff}]/gu;

/** A profile as one part of a key. */
export const profilePart = (profile: Profile): string => profile.replace(ESCAPED, encodeURIComponent);

/** Keys are read in order, so thousands in a row have the same profile, and checking one takes microseconds. */
let lastParsed: { readonly part: string; readonly profile: Profile } | undefined;

/** @returns undefined when `part` is no profile, or not escaped exactly as `profilePart` does it */
export function parseProfilePart(part: string | undefined): Profile | undefined {
  if (part === undefined) return undefined;
  if (part === lastParsed?.part) return lastParsed.profile;
  try {
    const text = decodeURIComponent(part);
    if (!isProfile(text) || profilePart(text) !== part) return undefined;
    lastParsed = { part, profile: text };
    return text;
  } catch {
    return undefined; // a broken escape
  }
}

/** A person in a register's key. */
export const profileInKey: KeyPart<Profile> = { write: profilePart, read: parseProfilePart };

/** A person in a register's value, or in a line of a backup. */
export const profileField: codec.Codec<Profile> = codec.checked(checkProfile);

/** A name as its owner typed it, in the tidy form that `profileNamed` gives it. */
export const typedNameField: codec.Codec<string> = codec.checked((wire) => {
  const text = check.text(wire, PROFILE_CHARACTERS_MAX);
  return isTidyName(text) ? text : check.fail('a name');
});

function isTidyName(text: string): boolean {
  try {
    return profileNamed(text).name === text;
  } catch {
    return false;
  }
}

/** Nobody may be shown under the name of another profile. @throws PeerError BAD_OPERATION */
export const checkOwnName = (profile: Profile, name: string): string =>
  profileNamed(name).profile === profile ? name : check.fail('a name of another profile');

export const PROFILE_KEY = defineKey('profile', { profile: profileInKey });

/** A person's first name. The two variants below use the second field differently, and count even without a name. */
export const PROFILE = defineValue({ name: typedNameField });

/** A profile that was taken off the list of people. */
export const UNLISTED_PROFILE = defineValue({ name: codec.unchecked, isUnlisted: codec.flag }, { least: 1 });

/** A profile that a move has created, with the fingerprint that the person had before (identity.ts). */
export const MOVED_PROFILE = defineValue({ name: codec.unchecked, fingerprint: codec.lenient(codec.hexId<string>()) });

/** The first name of a profile. @throws PeerError BAD_OPERATION */
export const decodeProfile = (profile: Profile, value: Value): string =>
  checkOwnName(profile, PROFILE.decode(value).name);
