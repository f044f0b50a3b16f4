// Backs up the libraries that each person is limited to.
import { libraryIdOf } from '../../lib/music/libraries.ts';
import type * as codec from '../../lib/records/codecs.ts';
import { defineLine } from './base/backup-line.ts';
import type { Backup } from './base/backup.ts';
import type { ActionsOf } from './base/kind.ts';
import { profileField } from './base/profile.ts';
import { libraryNamesField, type privacy } from './privacy.ts';
import type { profiles } from './profiles.ts';

const LIMIT_LINE = defineLine('libraryLimit', { profile: profileField, libraries: libraryNamesField });

interface People {
  readonly privacy: ActionsOf<typeof privacy>;
  readonly profiles: ActionsOf<typeof profiles>;
}

export const libraryLimitBackup: Backup<People, codec.Decoded<typeof LIMIT_LINE>> = {
  parsers: { libraryLimit: LIMIT_LINE.decode },
  *export({ people }) {
    for (const { profile } of people.profiles.all()) {
      const libraries = people.privacy.libraryLimitOf(profile);
      if (libraries) yield { type: 'libraryLimit', profile, libraries };
    }
  },
  // A backup can only limit someone who has no limit, so that restoring one never lifts or widens an owner's choice.
  merger:
    ({ people, count, skip, acknowledge }) =>
    async ({ profile, libraries }) => {
      const present = people.privacy.librariesOf(profile);
      if (!present) {
        acknowledge(
          await people.privacy.limitToLibraries({ profile, name: people.profiles.nameOf(profile) }, libraries),
        );
        count('settings');
      } else if (present.toSorted().join() !== libraries.map(libraryIdOf).sort().join()) {
        skip('changedSince');
      }
      return [];
    },
};
