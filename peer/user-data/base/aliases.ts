// The names that people take by renaming. Keys contain a person's first name, and only their origin may rewrite them, so
// all data stays under that profile and each later name is a claim that is resolved on reading.
//
// `alias/<profile>/<new name in lower case>` -> [name as typed, logical time of the first claim, …]
import { checker } from '../../../lib/check.ts';
import { decodeTuple, encode } from '../../../lib/codec.ts';
import type { Lamport } from '../../../lib/lamport.ts';
import type { Value } from '../../../lib/protocol/operation.ts';
import type { Change } from '../../replication/transaction.ts';
import { newest, readable, setWithin, type Winners } from './merge.ts';
import { decodeProfile, parseProfilePart, type Profile, profileNamed, profilePart } from './profile.ts';

export interface AliasKey {
  readonly profile: Profile;
  /** The claimed name in lower case. */
  readonly alias: Profile;
}

export interface AliasRecord {
  readonly name: string;
  /** The earliest claim to a name wins. */
  readonly claimedAt: Lamport;
}

export interface Claim extends AliasKey, AliasRecord {
  /** When the person last chose this name. */
  readonly lamport: Lamport;
}

const check = checker('BAD_OPERATION');

export const aliasChange = (profile: Profile, { name, claimedAt }: AliasRecord): Change => ({
  key: `alias/${profilePart(profile)}/${profilePart(profileNamed(name).profile)}`,
  value: encode([name, claimedAt]),
});

export function parseAliasKey(key: string): AliasKey | undefined {
  const [kind, first, second, more] = key.split('/');
  if (kind !== 'alias' || more !== undefined) return undefined;
  const [profile, alias] = [parseProfilePart(first), parseProfilePart(second)];
  return profile && alias && { profile, alias };
}

/** @throws PeerError BAD_OPERATION */
export function decodeAlias(alias: Profile, value: Value): AliasRecord {
  const [, claimedAt] = decodeTuple(value, 2);
  return { name: decodeProfile(alias, value), claimedAt: check.count(claimedAt) };
}

/** All claims of a network, including those that lost. */
export class Claims {
  readonly #byProfile = new Map<Profile, Map<Profile, Claim>>();
  readonly #byAlias = new Map<Profile, Map<Profile, Claim>>();

  put({ profile, alias }: AliasKey, winners: Winners): void {
    const read = (value: Value): AliasRecord => decodeAlias(alias, value);
    const latest = newest(winners, read);
    const claimedAt = Math.min(...winners.map(({ value }) => (value && readable(value, read)?.claimedAt) ?? Infinity));
    const claim = latest && { profile, alias, name: latest.record.name, claimedAt, lamport: latest.lamport };
    setWithin(this.#byProfile, profile, alias, claim);
    setWithin(this.#byAlias, alias, profile, claim);
  }

  /** A person's claims, ending with the name that they chose last. */
  of(profile: Profile): readonly Claim[] {
    const claims = [...(this.#byProfile.get(profile)?.values() ?? [])];
    return claims.sort((a, b) => a.lamport - b.lamport || (a.alias < b.alias ? -1 : 1));
  }

  /** The person who claimed a name first. */
  firstTo(alias: Profile): Profile | undefined {
    const claims = [...(this.#byAlias.get(alias)?.values() ?? [])];
    return claims.sort((a, b) => a.claimedAt - b.claimedAt || (a.profile < b.profile ? -1 : 1))[0]?.profile;
  }
}
