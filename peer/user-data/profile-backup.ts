// Backs up each profile together with its privacy settings.
import { type Backup, parse } from './base/backup.ts';
import type { ActionsOf } from './base/kind.ts';
import { encodeProfile, profileKey, profileNamed } from './base/profile.ts';
import type { plays } from './play.ts';
import type { privacy } from './privacy.ts';
import type { profiles } from './profiles.ts';

interface ProfileRecord {
  readonly type: 'profile';
  readonly name: string;
  readonly privateListening: boolean;
  readonly usedForRecommendations: boolean;
}

interface People {
  readonly plays: ActionsOf<typeof plays>;
  readonly privacy: ActionsOf<typeof privacy>;
  readonly profiles: ActionsOf<typeof profiles>;
}

export const profileBackup: Backup<People, ProfileRecord> = {
  parsers: {
    profile: (line) => ({
      type: 'profile',
      name: profileNamed(parse.tag(line['name'])).name,
      privateListening: parse.flag(line['privateListening']),
      usedForRecommendations: parse.flag(line['usedForRecommendations']),
    }),
  },
  *export({ people }) {
    for (const { profile, name } of people.profiles.all()) {
      const privateListening = people.privacy.isListeningPrivate(profile);
      yield { type: 'profile', name, privateListening, usedForRecommendations: people.plays.historyOf(profile).counts };
    }
  },
  // A backup can only make somebody's listening more private.
  merger:
    ({ people, count, acknowledge }) =>
    async ({ name, privateListening, usedForRecommendations }) => {
      const who = profileNamed(name);
      if (privateListening && !people.privacy.isListeningPrivate(who.profile)) {
        acknowledge(await people.privacy.setListeningPrivate(who, true));
        count('settings');
      }
      if (!usedForRecommendations && people.plays.historyOf(who.profile).counts) {
        acknowledge(await people.plays.setCounts(who, false));
        count('settings');
      }
      const exists = people.profiles.all().some(({ profile }) => profile === who.profile);
      return exists ? [] : [{ key: profileKey(who.profile), value: encodeProfile(name) }];
    },
  isPrivate: ({ privateListening }) => privateListening,
};
