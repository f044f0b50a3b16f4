// The list of all profiles and their names, as a kind of user data. base/aliases.ts describes renames.
import { PeerError } from '../../lib/errors.ts';
import { comparable, folded, UNNAMED_PROFILE } from '../../lib/typed-names.ts';
import type { Acknowledgement } from '../replication/acknowledgement.ts';
import { ALIAS_KEY, aliasChange, type AliasKey, Claims, decodeAlias } from './base/aliases.ts';
import type { StoredNames } from './base/directory.ts';
import { defineKind, defineRegister } from './base/kind.ts';
import { newest, setOrDelete } from './base/merge.ts';
import { unchanged } from './base/move.ts';
import {
  decodeProfile,
  type NamedProfile,
  PARTY,
  type Profile,
  PROFILE_KEY,
  profileNamed,
  UNLISTED_PROFILE,
} from './base/profile.ts';
import type { Writer } from './base/writer.ts';
import { PROFILE_NAMES_MAX } from '../../lib/limits.ts';

/** Several people use these profiles, so a rename would give their data to one of them. */
const SHARED: readonly Profile[] = [PARTY.profile, profileNamed(UNNAMED_PROFILE).profile];

/** @throws PeerError BAD_USAGE, EXISTS, TOO_LARGE */
function rename(writer: Writer, who: NamedProfile, typed: string): Promise<Acknowledgement> {
  const { profile: alias, name } = profileNamed(typed);
  if (SHARED.includes(who.profile))
    throw new PeerError(
      'BAD_USAGE',
      `${who.name} is shared by everyone and cannot be renamed; enter a name of your own instead`,
    );
  if (SHARED.includes(alias)) throw new PeerError('EXISTS', `the name ${name} is reserved; choose another`);
  // A rename waits in the same queue as changes to accounts, because a new account takes a name too.
  return writer.inTurn('accounts', async () => {
    const { directory } = writer;
    if ((directory.holderOf(alias) ?? who.profile) !== who.profile)
      throw new PeerError('EXISTS', `the name ${name} is or was someone else's; choose another`);
    directory.checkDistinct(alias, who.profile);
    const claims = directory.claimsOf(who.profile);
    const earlier = claims.find((claim) => claim.alias === alias);
    if (earlier === undefined && claims.length >= PROFILE_NAMES_MAX)
      throw new PeerError('TOO_LARGE', `a person can take at most ${PROFILE_NAMES_MAX} names; choose an earlier one`);
    const claimedAt = earlier?.claimedAt ?? writer.lamport();
    return writer.write([...writer.introduce(who), aliasChange(who.profile, { name, claimedAt })]);
  });
}

/** Takes a name off the list until it is used again. Nothing is deleted, because anyone in an open house may do this.
 *  @throws PeerError BAD_USAGE, NOT_FOUND */
async function unlist(writer: Writer, { profile, name }: NamedProfile): Promise<Acknowledgement> {
  if (SHARED.includes(profile)) throw new PeerError('BAD_USAGE', `${name} is shared by everyone and cannot be removed`);
  const firstName = writer.directory.firstNameOf(profile);
  if (firstName === undefined) throw new PeerError('NOT_FOUND', `there is no person named ${name}`);
  const value = UNLISTED_PROFILE.encode({ name: firstName, isUnlisted: true });
  return writer.write([{ key: PROFILE_KEY.of({ profile }), value }]);
}

export const profiles = defineKind({
  registers: {
    profile: defineRegister<StoredNames, { readonly profile: Profile }>({
      parts: PROFILE_KEY.parse,
      move: unchanged,
      put: ({ firstNames, unlisted }, { profile }, winners) => {
        setOrDelete(firstNames, profile, newest(winners, (value) => decodeProfile(profile, value))?.record);
        if (newest(winners, UNLISTED_PROFILE.decode)?.record.isUnlisted) unlisted.add(profile);
        else unlisted.delete(profile);
      },
      facts: (value, { profile }) => ({
        profileName: decodeProfile(profile, value),
        ...(UNLISTED_PROFILE.decode(value).isUnlisted && { unlisted: true }),
      }),
      sentence: {
        needs: ['profile'],
        words: ({ profile, profileName = profile }, { deleted, event }) =>
          `${deleted || event['unlisted'] ? 'removed' : 'added'} the name ${profileName}`,
      },
    }),
    alias: defineRegister<StoredNames, AliasKey>({
      parts: ALIAS_KEY.parse,
      move: unchanged,
      put: ({ claims }, key, winners) => claims.put(key, winners),
      facts: (value, { alias }) => ({ profileName: decodeAlias(alias, value).name }),
      sentence: {
        needs: ['profile', 'profileName'],
        words: ({ profile, profileName }) => `renamed ${profile} to ${profileName}`,
      },
    }),
  },
  empty: (): StoredNames => ({ firstNames: new Map(), claims: new Claims(), unlisted: new Set() }),
  actions: (writer, stored) => {
    const { directory } = writer;
    const idOf = (name: string): Profile => {
      const typed = comparable(folded(name)) as Profile;
      return directory.holderOf(typed) ?? typed;
    };
    return {
      /** All profiles, sorted by their current names. */
      all: (): readonly NamedProfile[] =>
        [...stored().firstNames.keys()]
          .map((profile) => ({ profile, name: directory.nameOf(profile) }))
          .sort((a, b) => (comparable(a.name) < comparable(b.name) ? -1 : 1)),

      /** The person that a current or former name means. @throws PeerError BAD_USAGE */
      named: (text: string): NamedProfile => directory.named(text),

      /** Like `named`, but for comparing: any text is accepted. */
      idOf,

      /** Whether anyone has ever had this name. */
      isUsed: (name: string): boolean => directory.holderOf(idOf(name)) !== undefined,

      nameOf: (profile: Profile): string => directory.nameOf(profile),

      /** All names that mean a person, from the first to the current one. */
      namesOf: (profile: Profile): readonly string[] => [
        directory.firstNameOf(profile) ?? profile,
        ...directory.laterNamesOf(profile),
      ],

      /** A name that will always mean the same person, in every release. Store and send this one. */
      permanentName: (name: string): string =>
        idOf(name) === comparable(name) ? name : (directory.firstNameOf(idOf(name)) ?? idOf(name)),

      /** The name to show for one that was stored or sent. */
      currentName: (name: string): string => directory.laterNamesOf(idOf(name)).at(-1) ?? name,

      /** The name that a person chose last, if someone else took it at the same time. */
      wantedBy: (profile: Profile): string | undefined => directory.wantedBy(profile),

      /** @throws PeerError BAD_USAGE, EXISTS for a new name that looks like another */
      checkDistinct: (name: Profile): void => directory.checkDistinct(name),

      isUnlisted: (profile: Profile): boolean => directory.isUnlisted(profile),

      /** Lists a person who has done something that isn't stored as user data. @throws PeerError BAD_USAGE, EXISTS */
      async introduce(who: NamedProfile): Promise<void> {
        const changes = writer.introduce(who);
        if (changes.length > 0) await writer.write(changes);
      },

      unlist: (who: NamedProfile): Promise<Acknowledgement> => unlist(writer, who),

      rename: async (who: NamedProfile, name: string): Promise<Acknowledgement> => rename(writer, who, name),
    };
  },
});
