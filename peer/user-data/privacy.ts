// Whether a person keeps their listening private. This is not a field of `history`, because a computer that changed that
// register while it was out of reach would make the listening public again.
//
// `privacy/<profile>` -> [listening is private, …]
import { checker } from '../../lib/check.ts';
import { decode, encode } from '../../lib/codec.ts';
import { VALUE_BYTES_MAX } from '../../lib/limits.ts';
import type { Value } from '../../lib/protocol/operation.ts';
import type { Acknowledgement } from '../replication/acknowledgement.ts';
import { defineKind, defineRegister } from './base/kind.ts';
import { newest, setOrDelete } from './base/merge.ts';
import { type NamedProfile, parseProfilePart, type Profile, profilePart } from './base/profile.ts';

interface Privacy {
  readonly isListeningPrivate: boolean;
  /** Fields that a newer version wrote. An edit keeps them. */
  readonly rest: readonly unknown[];
}

const check = checker('BAD_OPERATION');

function decodePrivacy(value: Value): Privacy {
  const [isPrivate, ...rest] = check.list(decode(value, { bytesMax: VALUE_BYTES_MAX, code: 'BAD_OPERATION' }), 1);
  return { isListeningPrivate: isPrivate !== false, rest };
}

export const privacy = defineKind({
  registers: {
    privacy: defineRegister<Map<Profile, Privacy>, { readonly profile: Profile }>({
      parts: (key) => {
        const [, part, more] = key.split('/');
        const profile = more === undefined ? parseProfilePart(part) : undefined;
        return profile && { profile };
      },
      put: (all, { profile }, winners) => setOrDelete(all, profile, newest(winners, decodePrivacy)?.record),
    }),
  },
  empty: () => new Map<Profile, Privacy>(),
  actions: (writer, all) => ({
    isListeningPrivate: (profile: Profile): boolean => all().get(profile)?.isListeningPrivate ?? false,

    setListeningPrivate(who: NamedProfile, isPrivate: boolean): Promise<Acknowledgement> {
      const key = `privacy/${profilePart(who.profile)}`;
      return writer.inTurn(key, () => {
        const value = encode([isPrivate, ...(all().get(who.profile)?.rest ?? [])]);
        return writer.write([...writer.introduce(who), { key, value }]);
      });
    },
  }),
});
