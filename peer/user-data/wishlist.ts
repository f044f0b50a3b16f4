// The wishlist rows and artists that a person has marked as not wanted. Putting one back deletes all its known marks.
// Keys are random, because a hash of a name can be guessed.
import { randomHalfId } from '../../lib/ids.ts';
import * as codec from '../../lib/records/codecs.ts';
import { defineKey, halfIdPart } from '../../lib/records/keys.ts';
import { defineValue } from '../../lib/records/values.ts';
import type { Acknowledgement } from '../replication/acknowledgement.ts';
import type { Change } from '../replication/transaction.ts';
import { defineLine } from './base/backup-line.ts';
import type { Backup } from './base/backup.ts';
import { type ActionsOf, defineKind, defineRegister } from './base/kind.ts';
import { newest, setWithin } from './base/merge.ts';
import { unchanged } from './base/move.ts';
import { type NamedProfile, parseProfilePart, type Profile, profileField, profileInKey } from './base/profile.ts';

const DISMISSAL_KEY = defineKey('dismissed', { profile: profileInKey, random: halfIdPart() });

/** The id is that of the row or artist. */
const DISMISSAL = defineValue({ id: codec.hexId() });

const DISMISSAL_LINE = defineLine('dismissed', { profile: profileField, id: codec.hexId() });

/** The ids of each person's rows, by key. */
type All = Map<Profile, Map<string, string>>;

const dismissal = (profile: Profile, id: string): Change => ({
  key: DISMISSAL_KEY.of({ profile, random: randomHalfId() }),
  value: DISMISSAL.encode({ id }),
});

export const wishlist = defineKind({
  registers: {
    dismissed: defineRegister<All, { readonly profile: Profile; readonly key: string }>({
      parts: (key) => {
        // Whatever follows the profile only makes the key unique, so any ending is accepted.
        const [, person] = key.split('/');
        const profile = parseProfilePart(person);
        return profile && { profile, key };
      },
      move: unchanged,
      put: (all, { profile, key }, winners) =>
        setWithin(all, profile, key, newest(winners, DISMISSAL.decode)?.record.id),
    }),
  },
  empty: (): All => new Map(),
  actions: (writer, all) => ({
    profiles: (): Profile[] => [...all().keys()],
    dismissedBy: (profile: Profile): ReadonlySet<string> => new Set(all().get(profile)?.values()),
    setDismissed: (who: NamedProfile, ids: ReadonlySet<string>, isDismissed: boolean): Promise<Acknowledgement> =>
      writer.inTurn(`wishlist ${who.profile}`, () => {
        const earlier = [...(all().get(who.profile) ?? [])].filter(([, row]) => ids.has(row));
        return writer.write([
          ...(isDismissed ? [...writer.introduce(who), ...[...ids].map((id) => dismissal(who.profile, id))] : []),
          ...earlier.map(([key]) => ({ key, value: null })),
        ]);
      }),
  }),
});

type DismissedRecord = codec.Decoded<typeof DISMISSAL_LINE>;

export const wishlistBackup: Backup<{ readonly wishlist: ActionsOf<typeof wishlist> }, DismissedRecord> = {
  parsers: { dismissed: DISMISSAL_LINE.decode },
  *export({ people }) {
    for (const profile of people.wishlist.profiles())
      for (const id of people.wishlist.dismissedBy(profile)) yield { type: 'dismissed', profile, id };
  },
  merger({ people }) {
    const known = new Map(people.wishlist.profiles().map((one) => [one, people.wishlist.dismissedBy(one)]));
    return ({ profile, id }) => (known.get(profile)?.has(id) ? [] : [dismissal(profile, id)]);
  },
};
