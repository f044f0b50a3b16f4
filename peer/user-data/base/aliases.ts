// The names that people take by renaming. Keys contain a person's original name, and only the computer that wrote a key
// may rewrite it. So all data stays under that profile, and each later name is a claim that is resolved on reading.
import type { Lamport } from '../../../lib/lamport.ts';
import type { Value } from '../../../lib/protocol/operation.ts';
import * as codec from '../../../lib/records/codecs.ts';
import { defineKey, type PartsOf } from '../../../lib/records/keys.ts';
import { defineValue } from '../../../lib/records/values.ts';
import type { Change } from '../../replication/transaction.ts';
import { newest, readable, setWithin, type Winners } from './merge.ts';
import { checkOwnName, type Profile, profileInKey, profileNamed, typedNameField } from './profile.ts';

export const ALIAS_KEY = defineKey('alias', {
  profile: profileInKey,
  /** The claimed name in lower case. */
  alias: profileInKey,
});

const ALIAS = defineValue({
  name: typedNameField,
  /** The logical time of the person's first claim to this name. The earliest claim wins. */
  claimedAt: codec.count,
});

export type AliasKey = PartsOf<typeof ALIAS_KEY>;
type AliasRecord = codec.Decoded<typeof ALIAS>;

export interface Claim extends AliasKey, AliasRecord {
  /** When the person last chose this name. */
  readonly lamport: Lamport;
}

export const aliasChange = (profile: Profile, record: AliasRecord): Change => ({
  key: ALIAS_KEY.of({ profile, alias: profileNamed(record.name).profile }),
  value: ALIAS.encode(record),
});

/** @throws PeerError BAD_OPERATION, also if the name is not the one in its key */
export function decodeAlias(alias: Profile, value: Value): AliasRecord {
  const record = ALIAS.decode(value);
  checkOwnName(alias, record.name);
  return record;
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
