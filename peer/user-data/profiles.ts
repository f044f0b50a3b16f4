// The list of all profiles, as a kind of user data.
//
// `profile/<profile>` -> [name as shown, …]
import { defineKind, defineRegister } from './base/kind.ts';
import { newest, setOrDelete } from './base/merge.ts';
import { decodeProfile, type NamedProfile, parseProfileKey, type Profile } from './base/profile.ts';

export const profiles = defineKind({
  registers: {
    profile: defineRegister<Map<Profile, string>, { readonly profile: Profile }>({
      parts: (key) => {
        const profile = parseProfileKey(key);
        return profile && { profile };
      },
      put: (names, { profile }, winners) =>
        setOrDelete(names, profile, newest(winners, (value) => decodeProfile(profile, value))?.record),
      facts: (value, { profile }) => ({ profileName: decodeProfile(profile, value) }),
      sentence: {
        needs: ['profile'],
        words: ({ profile, profileName = profile }, { deleted }) =>
          `${deleted ? 'deleted' : 'created'} profile ${profileName}`,
      },
    }),
  },
  empty: () => new Map<Profile, string>(),
  actions: (_writer, names) => ({
    /** All profiles, sorted by name. */
    all: (): readonly NamedProfile[] =>
      [...names()].map(([profile, name]) => ({ profile, name })).sort((a, b) => (a.profile < b.profile ? -1 : 1)),

    /** Name as its owner typed it. */
    nameOf: (profile: Profile): string => names().get(profile) ?? profile,
  }),
});
