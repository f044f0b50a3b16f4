// Decides who each person becomes when `--bring` copies them to another household.
import { LAMPORT_MAX } from '../../../../lib/lamport.ts';
import { comparable, UNNAMED_PROFILE } from '../../../../lib/typed-names.ts';
import type { Change } from '../../../replication/transaction.ts';
import { numbered } from '../../../user-data/accounts/account-names.ts';
import { movedName } from '../../../user-data/accounts/moved-names.ts';
import { aliasChange } from '../../../user-data/base/aliases.ts';
import { type NamedProfile, type Profile, profileNamed } from '../../../user-data/base/profile.ts';
import type { BringChoices } from '../../settings/pending-migrations.ts';
import { compareIdentities, confirmation, creation, fingerprintsOf, type Identity, identityOf } from './identity.ts';
import { privateDataOf } from './private-data.ts';
import type { NetworkData } from './stored-people.ts';

export interface Arrival {
  readonly from: NamedProfile;
  readonly to: NamedProfile;
  /** Whether the household has this person already. */
  readonly isKnown: boolean;
  /** Someone else in the household who has or had one of this person's names. */
  readonly namesake?: NamedProfile | undefined;
  /** Records who the person is. Undefined if their own profile register is copied instead. */
  readonly introduction: readonly Change[] | undefined;
}

interface Person extends NamedProfile {
  readonly identity: Identity;
}

/** A name that is claimed at this time loses to everyone who has really chosen it. */
const LAST_CLAIM = LAMPORT_MAX - 1;
const GUEST = profileNamed(UNNAMED_PROFILE).profile;

const personsIn = ({ people, store }: NetworkData): Promise<Person[]> =>
  Promise.all(people.profiles.all().map(async (who) => ({ ...who, identity: await identityOf(who.profile, store) })));

export async function planArrivals(
  { source, target }: { readonly source: NetworkData; readonly target: NetworkData },
  { only, same = [], namesKnown = false, hasOlderComputers }: BringChoices,
): Promise<readonly Arrival[]> {
  const { owners } = privateDataOf(source.people);
  const { profiles, accounts } = target.people;
  const residents = await personsIn(target);
  const given = new Set<string>();

  function unusedName(name: string): string {
    for (let number = 2; ; number++) {
      const next = numbered(name, number);
      if (profiles.isUsed(next) || source.people.profiles.isUsed(next) || given.has(comparable(next))) continue;
      given.add(comparable(next));
      return next;
    }
  }

  function recognised({ profile, identity }: Person): NamedProfile | undefined {
    const find = (how: string) => residents.find((other) => compareIdentities(identity, other.identity) === how);
    if (owners.has(profile)) return find('same');
    // Guest is everyone who hasn't chosen a name, in both households.
    const isShared = profile === GUEST && !accounts.hadAccount({ profile });
    return find('same') ?? find('mixed') ?? residents.find((other) => isShared && other.profile === GUEST);
  }

  function confirmed(from: Person, profile: Profile): Arrival {
    const own = residents.find((other) => other.profile === profile)?.identity.created ?? [];
    const to = { profile, name: profiles.nameOf(profile) };
    return { from, to, isKnown: true, introduction: confirmation(profile, [...fingerprintsOf(from.identity), ...own]) };
  }

  function newcomer(from: Person): Arrival {
    const names = source.people.profiles.namesOf(from.profile);
    const holder = names.filter(profiles.isUsed).map(profiles.idOf).at(-1);
    const namesake = holder && { profile: holder, name: profiles.nameOf(holder) };
    const name = profiles.isUsed(from.name) ? unusedName(from.name) : from.name;
    const earlier = names.filter((one) => one !== name && !profiles.isUsed(one));
    const free = hasOlderComputers && earlier.length > 0 ? [name, ...earlier, name] : [...earlier, name];
    // A namesake may still turn up, and would share a profile whose id is a plain name.
    const needsOwnId = !namesKnown && owners.has(from.profile);
    const [firstName = name, ...aliases] = needsOwnId
      ? [movedName(from.profile, from.identity.created[0]), unusedName(from.name), ...free]
      : free;
    const first = profileNamed(firstName);
    const claims = new Map(aliases.map((one) => [comparable(one), { name: one, claimedAt: LAST_CLAIM }]));
    const introduction =
      first.profile === from.profile && claims.size === 0
        ? undefined
        : [...creation(first, from.identity), ...[...claims.values()].map((one) => aliasChange(first.profile, one))];
    return { from, to: { profile: first.profile, name }, isKnown: false, namesake, introduction };
  }

  const leaving = (await personsIn(source)).filter(({ profile }) => profile === (only ?? profile));
  return leaving.map((from) => {
    const chosen = same.find((pair) => pair.from === from.profile);
    if (chosen) return confirmed(from, chosen.to);
    const to = recognised(from);
    return to ? { from, to, isKnown: true, introduction: [] } : newcomer(from);
  });
}
