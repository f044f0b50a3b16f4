// A person's fingerprint is a hash of the operation that created their profile. It travels with their data, and a
// namesake has another. Anyone can edit a backup or restore someone else's, so fingerprints that came from one are
// stored apart, where release 0.4 can't take them for proof either. All releases leave `privacy/` out of the log.
//
// `profile/<profile>` -> [name, fingerprint, …] for a profile that a move has created
// `privacy/<profile>/same/<fingerprint>` -> true: that is this person too
// `privacy/<profile>/restored/<fingerprint>` -> true: the profile was created for a backup with this fingerprint
// `privacy/<profile>/received/<fingerprint>` -> true: the profile existed, and was chosen for such a backup
import { encode } from '../../../lib/codec.ts';
import { contentId, isId } from '../../../lib/ids.ts';
import type { OperationStore } from '../../../storage/operation-store.ts';
import { TRUE } from '../../replication/replication.ts';
import type { Change } from '../../replication/transaction.ts';
import { readable } from './merge.ts';
import { elementsOf } from './privacy-choice.ts';
import { type NamedProfile, type Profile, profileKey, profilePart } from './profile.ts';

export interface Identity {
  /** Sorted. There are several if computers created the profile separately, perhaps for different people. */
  readonly created: readonly string[];
  readonly confirmed: readonly string[];
  readonly restored: readonly string[];
  readonly received: readonly string[];
}

type Link = 'same' | 'restored' | 'received';
type Registers = Pick<OperationStore, 'registers'>;

export const NO_IDENTITY: Identity = { created: [], confirmed: [], restored: [], received: [] };

const prefixOf = (profile: Profile, link: Link): string => `privacy/${profilePart(profile)}/${link}/`;

/** Leaves out the fingerprints that came from backups. */
export const fingerprintsOf = ({ created, confirmed }: Identity): string[] => [...new Set([...created, ...confirmed])];

export async function identityOf(profile: Profile, store: Registers): Promise<Identity> {
  const created: string[] = [];
  for await (const creations of store.registers(`${profileKey(profile)}\0`)) {
    for (const { origin, lamport, key, value } of creations) {
      const carried = value && readable(value, elementsOf)?.[1];
      created.push(isId(carried) ? carried : contentId('person', `${origin}/${lamport}/${key}`));
    }
  }
  const keys = new Set<string>();
  for await (const operations of store.registers(`privacy/${profilePart(profile)}/`))
    for (const { key } of operations) keys.add(key);
  const linked = (link: Link): string[] => {
    const prefix = prefixOf(profile, link);
    return [...keys].flatMap((key) => (key.startsWith(prefix) ? key.slice(prefix.length) : []));
  };
  return {
    created: created.sort(),
    confirmed: linked('same'),
    restored: linked('restored'),
    received: linked('received'),
  };
}

export const linkChanges = (profile: Profile, link: Link, fingerprints: readonly string[]): Change[] =>
  [...new Set(fingerprints)].map((fingerprint) => ({ key: prefixOf(profile, link) + fingerprint, value: TRUE }));

export function creation({ profile, name }: NamedProfile, identity: Identity): Change[] {
  const [first = null, ...others] = fingerprintsOf(identity);
  return [
    { key: profileKey(profile), value: encode([name, first]) },
    ...linkChanges(profile, 'same', others),
    ...linkChanges(profile, 'restored', identity.restored),
    ...linkChanges(profile, 'received', identity.received),
  ];
}
