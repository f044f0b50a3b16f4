// The wishlist rows and artists that a person has marked as not wanted. Putting one back deletes all its known marks.
// Keys are random, because the log of release 0.3 shows unknown keys to everyone, and a hash of a name can be guessed.
//
// `dismissed/<profile>/<random id>` -> [id of the row or artist, …]
import { decodeValue, encode } from '../../lib/codec.ts';
import { randomHalfId } from '../../lib/ids.ts';
import type { Value } from '../../lib/protocol/operation.ts';
import type { Acknowledgement } from '../replication/acknowledgement.ts';
import type { Change } from '../replication/transaction.ts';
import { type Backup, parse } from './base/backup.ts';
import { type ActionsOf, defineKind, defineRegister } from './base/kind.ts';
import { newest, setWithin } from './base/merge.ts';
import { unchanged } from './base/move.ts';
import { checkProfile, type NamedProfile, parseProfilePart, type Profile, profilePart } from './base/profile.ts';

/** The ids of each person's rows, by key. */
type All = Map<Profile, Map<string, string>>;

const decodeId = (value: Value): string => parse.id(parse.list(decodeValue(value))[0]);

const dismissal = (profile: Profile, id: string): Change => ({
  key: `dismissed/${profilePart(profile)}/${randomHalfId()}`,
  value: encode([id]),
});

export const wishlist = defineKind({
  registers: {
    dismissed: defineRegister<All, { readonly profile: Profile; readonly key: string }>({
      parts: (key) => {
        const profile = parseProfilePart(key.split('/')[1]);
        return profile && { profile, key };
      },
      move: unchanged,
      put: (all, { profile, key }, winners) => setWithin(all, profile, key, newest(winners, decodeId)?.record),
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

interface DismissedRecord {
  readonly type: 'dismissed';
  readonly profile: Profile;
  readonly id: string;
}

export const wishlistBackup: Backup<{ readonly wishlist: ActionsOf<typeof wishlist> }, DismissedRecord> = {
  parsers: {
    dismissed: (line) => ({ type: 'dismissed', profile: checkProfile(line['profile']), id: parse.id(line['id']) }),
  },
  *export({ people }) {
    for (const profile of people.wishlist.profiles())
      for (const id of people.wishlist.dismissedBy(profile)) yield { type: 'dismissed', profile, id };
  },
  merger({ people }) {
    const known = new Map(people.wishlist.profiles().map((one) => [one, people.wishlist.dismissedBy(one)]));
    return ({ profile, id }) => (known.get(profile)?.has(id) ? [] : [dismissal(profile, id)]);
  },
};
