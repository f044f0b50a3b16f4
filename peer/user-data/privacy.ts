// Whether a person keeps their listening private, and whether explicit songs are off for them. Each setting has its own
// register, so that a computer that changes one while it is out of reach can't undo another.
//
// `privacy/<profile>` -> [listening is private, …]
// `privacy/<profile>/explicit-off` -> [the person has turned explicit songs off, …]
// `privacy/<profile>/explicit-locked` -> [an owner has turned them off, …]
import { checker } from '../../lib/check.ts';
import { decode, encode } from '../../lib/codec.ts';
import { VALUE_BYTES_MAX } from '../../lib/limits.ts';
import type { Value } from '../../lib/protocol/operation.ts';
import type { Acknowledgement } from '../replication/acknowledgement.ts';
import { defineKind, defineRegister } from './base/kind.ts';
import { newest, setWithin } from './base/merge.ts';
import { type NamedProfile, parseProfilePart, type Profile, profilePart } from './base/profile.ts';

const EXPLICIT_SETTINGS = ['explicit-off', 'explicit-locked'] as const;
type ExplicitSetting = (typeof EXPLICIT_SETTINGS)[number];
type Setting = 'listening' | ExplicitSetting;
type Settings = Map<Profile, Map<Setting, Switch>>;

interface Switch {
  readonly isOn: boolean;
  /** Fields that a newer version wrote. An edit keeps them. */
  readonly rest: readonly unknown[];
}

const check = checker('BAD_OPERATION');

function decodeSwitch(value: Value): Switch {
  const [isOn, ...rest] = check.list(decode(value, { bytesMax: VALUE_BYTES_MAX, code: 'BAD_OPERATION' }), 1);
  return { isOn: isOn !== false, rest };
}

export function parsePrivacyKey(key: string): { profile: Profile; setting?: ExplicitSetting } | undefined {
  const [register, part, ...more] = key.split('/');
  const profile = register === 'privacy' ? parseProfilePart(part) : undefined;
  if (more.length === 0) return profile && { profile };
  const setting = EXPLICIT_SETTINGS.find((name) => name === more.join('/'));
  return profile && setting && { profile, setting };
}

export const isSet = (all: Settings, profile: Profile, setting: Setting): boolean =>
  all.get(profile)?.get(setting)?.isOn ?? false;

export const avoidsExplicit = (all: Settings, profile: Profile): boolean =>
  EXPLICIT_SETTINGS.some((setting) => isSet(all, profile, setting));

export const privacy = defineKind({
  registers: {
    privacy: defineRegister<Settings, { readonly profile: Profile; readonly setting?: ExplicitSetting }>({
      parts: parsePrivacyKey,
      put: (all, { profile, setting }, winners) =>
        setWithin(all, profile, setting ?? 'listening', newest(winners, decodeSwitch)?.record),
    }),
  },
  empty: (): Settings => new Map(),
  actions: (writer, all) => {
    const set = (who: NamedProfile, setting: Setting, isOn: boolean): Promise<Acknowledgement> => {
      const key = `privacy/${profilePart(who.profile)}${setting === 'listening' ? '' : `/${setting}`}`;
      return writer.inTurn(key, () => {
        const value = encode([isOn, ...(all().get(who.profile)?.get(setting)?.rest ?? [])]);
        return writer.write([...writer.introduce(who), { key, value }]);
      });
    };
    return {
      isListeningPrivate: (profile: Profile): boolean => isSet(all(), profile, 'listening'),
      setListeningPrivate: (who: NamedProfile, isPrivate: boolean) => set(who, 'listening', isPrivate),
      /** Whether the person or an owner has turned explicit songs off. */
      avoidsExplicit: (profile: Profile): boolean => avoidsExplicit(all(), profile),
      has: (profile: Profile, setting: ExplicitSetting): boolean => isSet(all(), profile, setting),
      set,
    };
  },
});
