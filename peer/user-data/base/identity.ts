// A person's fingerprint is a hash of the operation that created their profile. It travels with their data, and a
// namesake has another. Anyone can edit a backup or restore someone else's, so fingerprints that came from one are
// stored apart, and prove nothing. The log leaves `privacy/` out.
import { contentId } from '../../../lib/ids.ts';
import { anyTextPart, defineKey, oneOfPart } from '../../../lib/records/keys.ts';
import type { OperationStore } from '../../../storage/operation-store.ts';
import { TRUE } from '../../replication/replication.ts';
import type { Change } from '../../replication/transaction.ts';
import { readable } from './merge.ts';
import { MOVED_PROFILE, type NamedProfile, type Profile, PROFILE_KEY, profileInKey } from './profile.ts';

export interface Identity {
  /** Sorted. There are several if computers created the profile separately, perhaps for different people. */
  readonly created: readonly string[];
  /** Fingerprints with the link `same`. The next two fields have those with the links of their names (see `LINKS`). */
  readonly confirmed: readonly string[];
  readonly restored: readonly string[];
  readonly received: readonly string[];
}

const LINKS = [
  // The person with this fingerprint was confirmed to be the same as this profile's.
  'same',
  // The profile was created for a backup with this fingerprint.
  'restored',
  // The profile existed, and was chosen for such a backup.
  'received',
] as const;

/** Its value is always true. */
const LINK_KEY = defineKey('privacy', { profile: profileInKey, link: oneOfPart(LINKS), fingerprint: anyTextPart });

type Link = (typeof LINKS)[number];
type Registers = Pick<OperationStore, 'registers'>;

export const NO_IDENTITY: Identity = { created: [], confirmed: [], restored: [], received: [] };

/** Leaves out the fingerprints that came from backups. */
export const fingerprintsOf = ({ created, confirmed }: Identity): string[] => [...new Set([...created, ...confirmed])];

export async function identityOf(profile: Profile, store: Registers): Promise<Identity> {
  const created: string[] = [];
  for await (const creations of store.registers(`${PROFILE_KEY.of({ profile })}\0`)) {
    for (const { origin, lamport, key, value } of creations) {
      const carried = value && readable(value, MOVED_PROFILE.decode)?.fingerprint;
      created.push(carried ?? contentId('person', `${origin}/${lamport}/${key}`));
    }
  }
  const keys = new Set<string>();
  for await (const operations of store.registers(LINK_KEY.prefix({ profile })))
    for (const { key } of operations) keys.add(key);
  const linked = (link: Link): string[] => {
    const prefix = LINK_KEY.prefix({ profile, link });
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
  [...new Set(fingerprints)].map((fingerprint) => ({ key: LINK_KEY.of({ profile, link, fingerprint }), value: TRUE }));

/** The changes that create a profile for a person who already has an identity, so that they keep their fingerprints. */
export function creation({ profile, name }: NamedProfile, identity: Identity): Change[] {
  const [first, ...others] = fingerprintsOf(identity);
  return [
    { key: PROFILE_KEY.of({ profile }), value: MOVED_PROFILE.encode({ name, fingerprint: first }) },
    ...linkChanges(profile, 'same', others),
    ...linkChanges(profile, 'restored', identity.restored),
    ...linkChanges(profile, 'received', identity.received),
  ];
}
