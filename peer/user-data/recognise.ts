// Recognises the people of a move or a backup among those of a network, whatever they are called there.
//
// A person is recognised in another household by their fingerprint: a hash of the operation that created their profile,
// which is carried in `profile/<profile>` and `privacy/<profile>/same/<hash>`. A fingerprint from a backup (`restored/`
// or `received/` in place of `same/`) is never taken as proof.
import type { OperationStore } from '../../storage/operation-store.ts';
import type { NamedProfile, Profile } from './base/profile.ts';
import { privateDataOf } from './private-data.ts';
import type { People } from './user-data.ts';
import { fingerprintsOf, type Identity, identityOf } from './base/identity.ts';

/** A person in the other network or in the backup. */
export interface Visitor {
  readonly profile: Profile;
  readonly identity: Identity;
  readonly hasPrivateData: boolean;
}

/** A person in the network that receives the data. */
export interface Resident extends Visitor, NamedProfile {
  readonly hadAccount: boolean;
}

export interface Recognition {
  /** The resident who is this person. */
  readonly match: Resident | undefined;
  /** The residents whom only a restored backup links to this person. Includes `match` if it has no other basis. */
  readonly candidates: readonly Resident[];
}

export function residentsOf(network: {
  readonly people: People;
  readonly store: Pick<OperationStore, 'registers'>;
}): Promise<Resident[]> {
  const { people, store } = network;
  const { owners } = privateDataOf(people);
  return Promise.all(
    people.profiles.all().map(async (who) => ({
      ...who,
      identity: await identityOf(who.profile, store),
      hasPrivateData: owners.has(who.profile),
      hadAccount: people.accounts.hadAccount(who),
    })),
  );
}

/** `mixed` means that one of the profiles is this person's, but has also been merged with a namesake's. */
function compare(a: Identity, b: Identity): 'same' | 'mixed' | 'different' {
  const others = fingerprintsOf(b);
  const shared = fingerprintsOf(a).filter((fingerprint) => others.includes(fingerprint));
  if (shared.length === 0) return 'different';
  const explained = new Set([...shared, ...a.confirmed, ...b.confirmed]);
  return [...a.created, ...b.created].every((fingerprint) => explained.has(fingerprint)) ? 'same' : 'mixed';
}

const withRestored = (identity: Identity): string[] => [...fingerprintsOf(identity), ...identity.restored];
const withReceived = (identity: Identity): string[] => [...withRestored(identity), ...identity.received];

const overlap = (a: Visitor, b: Visitor, listOf: (identity: Identity) => readonly string[]): boolean =>
  listOf(a.identity).some((fingerprint) => listOf(b.identity).includes(fingerprint));

/** A backup may be forged or borrowed, so it only decides where no account or private data is at stake. */
const isHarmless = (visitor: Visitor, resident: Resident): boolean =>
  !visitor.hasPrivateData && !resident.hasPrivateData && !resident.hadAccount;

/** @param visitors everyone in the other network or the backup, even if only one of them comes */
export function recognise(visitors: readonly Visitor[], residents: readonly Resident[]): Map<Profile, Recognition> {
  const proven = visitors.map(({ identity, hasPrivateData }) => {
    const find = (how: string) => residents.find((other) => compare(identity, other.identity) === how);
    return find('same') ?? (hasPrivateData ? undefined : find('mixed'));
  });
  const unclaimed = residents.filter((resident) => !proven.includes(resident));
  const recognition = (visitor: Visitor): Recognition => {
    const candidates = unclaimed.filter(
      (other) => overlap(visitor, other, withReceived) && compare(visitor.identity, other.identity) === 'different',
    );
    const [only, another] = candidates;
    const isClear =
      only !== undefined &&
      another === undefined &&
      isHarmless(visitor, only) &&
      overlap(visitor, only, withRestored) &&
      !visitors.some((rival) => rival !== visitor && overlap(rival, only, withReceived));
    return { match: isClear ? only : undefined, candidates };
  };
  return new Map(
    visitors.map((visitor, i) => [
      visitor.profile,
      proven[i] ? { match: proven[i], candidates: [] } : recognition(visitor),
    ]),
  );
}

/** The fingerprints of a backup that the profile which gets it should record. A fingerprint whose owner is here is
 *  left out, because it would only lead to the wrong person. */
export function unrecorded(saved: Identity, profile: Profile, residents: readonly Resident[]): string[] {
  const known = new Set(
    residents.flatMap((one) => (one.profile === profile ? withReceived(one.identity) : fingerprintsOf(one.identity))),
  );
  return withRestored(saved).filter((fingerprint) => !known.has(fingerprint));
}
