// Decides whom a name means, and what a person is called. A name means one person and never moves any data, so no
// combination of renames can join two people:
//
// - A person's first name, the one with which their profile was created, always means that person.
// - Any other name means whoever claimed it first.
// - A person is called by the latest of their names that means them.
import { PeerError } from '../../../lib/errors.ts';
import { comparable, PARTY_PROFILE, UNNAMED_PROFILE, visibleForm } from '../../../lib/typed-names.ts';
import type { Claim, Claims } from './aliases.ts';
import { type NamedProfile, type Profile, profileNamed } from './profile.ts';

export interface StoredNames {
  /** The name with which each profile was created, as it was typed. */
  readonly firstNames: Map<Profile, string>;
  readonly claims: Claims;
  /** Profiles that were taken off the list of people. They keep their names and data. */
  readonly unlisted: Set<Profile>;
}

export class Directory {
  readonly #stored: () => StoredNames;
  readonly #accountName: (profile: Profile) => string | undefined;

  /** @param accountName the first name of a profile's account. A numbered account may have no `profile` register. */
  constructor(stored: () => StoredNames, accountName: (profile: Profile) => string | undefined = () => undefined) {
    this.#stored = stored;
    this.#accountName = accountName;
  }

  isRegistered(profile: Profile): boolean {
    return this.#stored().firstNames.has(profile);
  }

  isUnlisted(profile: Profile): boolean {
    return this.#stored().unlisted.has(profile);
  }

  /** Refuses a new name that only invisible characters tell from someone else's.
   *  @param taker the person who is renaming, and may correct their own name
   *  @throws PeerError BAD_USAGE, EXISTS */
  checkDistinct(name: Profile, taker?: Profile): void {
    if (this.holderOf(name) !== undefined) return;
    const visible = visibleForm(name) as Profile;
    if (visible === '')
      throw new PeerError('BAD_USAGE', "a person's name needs a visible character", { reason: 'invalidName' });
    const others = [...this.#stored().firstNames.keys(), this.holderOf(visible)].flatMap((profile) =>
      profile === undefined || profile === taker
        ? []
        : [this.firstNameOf(profile) ?? profile, ...this.laterNamesOf(profile)],
    );
    const isShared = [UNNAMED_PROFILE, PARTY_PROFILE].some((one) => comparable(one) === name);
    const twin = [...others, UNNAMED_PROFILE, PARTY_PROFILE].find((one) => visibleForm(one) === visible);
    if (twin !== undefined && !isShared)
      throw new PeerError('EXISTS', `this name differs from ${twin} only by invisible characters; choose another`);
  }

  /** The only name that older releases know, and the only one that a person can never lose. */
  firstNameOf(profile: Profile): string | undefined {
    return this.#stored().firstNames.get(profile) ?? this.#accountName(profile);
  }

  /** The person that a name in lower case means. Undefined for a name that nobody has ever used. */
  holderOf(name: Profile): Profile | undefined {
    return this.firstNameOf(name) === undefined ? this.#stored().claims.firstTo(name) : name;
  }

  /** A person's claims in order, including those that someone else won. */
  claimsOf(profile: Profile): readonly Claim[] {
    return this.#stored().claims.of(profile);
  }

  /** The names that a person took by renaming and that mean them, ending with the current one. */
  laterNamesOf(profile: Profile): readonly string[] {
    return this.claimsOf(profile).flatMap(({ alias, name }) => (this.holderOf(alias) === profile ? name : []));
  }

  nameOf(profile: Profile): string {
    return this.laterNamesOf(profile).at(-1) ?? this.firstNameOf(profile) ?? profile;
  }

  /** The name that a person chose last, if someone else took it at the same time. */
  wantedBy(profile: Profile): string | undefined {
    const latest = this.claimsOf(profile).at(-1);
    return latest && this.holderOf(latest.alias) !== profile ? latest.name : undefined;
  }

  /** The person that a typed name means. An unused name is a new person.
   *  @throws PeerError BAD_USAGE */
  named(text: string): NamedProfile {
    const typed = profileNamed(text);
    const profile = this.holderOf(typed.profile) ?? typed.profile;
    return { profile, name: this.laterNamesOf(profile).at(-1) ?? typed.name };
  }
}
