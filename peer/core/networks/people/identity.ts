// Recognises a person in two networks, whatever they are called there. A person's fingerprint is a hash of the operation
// that created their profile. It travels with their data, and a namesake has another.
//
// `profile/<profile>` -> [name, fingerprint, …] for a profile that a move has created
// `privacy/<profile>/same/<fingerprint>` -> true: that is this person too. All releases leave `privacy/` out of the log.
import { encode } from '../../../../lib/codec.ts';
import { contentId, isId } from '../../../../lib/ids.ts';
import { TRUE } from '../../../replication/replication.ts';
import type { Change } from '../../../replication/transaction.ts';
import { readable } from '../../../user-data/base/merge.ts';
import { type NamedProfile, type Profile, profileKey, profilePart } from '../../../user-data/base/profile.ts';
import { type Registers, winnersByKey } from './stored-people.ts';
import { elementsOf } from '../../../user-data/base/privacy-choice.ts';

export interface Identity {
  /** Sorted. There are several if computers created the profile separately, perhaps for different people. */
  readonly created: readonly string[];
  readonly confirmed: readonly string[];
}

const samePrefix = (profile: Profile): string => `privacy/${profilePart(profile)}/same/`;

export const fingerprintsOf = ({ created, confirmed }: Identity): string[] => [...new Set([...created, ...confirmed])];

export async function identityOf(profile: Profile, store: Registers): Promise<Identity> {
  const [creations = []] = (await winnersByKey(store, `${profileKey(profile)}\0`)).values();
  const created = creations.map(({ origin, lamport, key, value }) => {
    const carried = value && readable(value, elementsOf)?.[1];
    return isId(carried) ? carried : contentId('person', `${origin}/${lamport}/${key}`);
  });
  const prefix = samePrefix(profile);
  const confirmed = [...(await winnersByKey(store, prefix)).keys()].map((key) => key.slice(prefix.length));
  return { created: created.sort(), confirmed };
}

/** `mixed` means that one of the profiles is this person's, but has also been merged with a namesake's. */
export function compareIdentities(a: Identity, b: Identity): 'same' | 'mixed' | 'different' {
  const others = fingerprintsOf(b);
  const shared = fingerprintsOf(a).filter((fingerprint) => others.includes(fingerprint));
  if (shared.length === 0) return 'different';
  const explained = new Set([...shared, ...a.confirmed, ...b.confirmed]);
  return [...a.created, ...b.created].every((fingerprint) => explained.has(fingerprint)) ? 'same' : 'mixed';
}

export const confirmation = (profile: Profile, fingerprints: readonly string[]): Change[] =>
  [...new Set(fingerprints)].map((fingerprint) => ({ key: samePrefix(profile) + fingerprint, value: TRUE }));

export function creation({ profile, name }: NamedProfile, identity: Identity): Change[] {
  const [first = null, ...others] = fingerprintsOf(identity);
  return [{ key: profileKey(profile), value: encode([name, first]) }, ...confirmation(profile, others)];
}
