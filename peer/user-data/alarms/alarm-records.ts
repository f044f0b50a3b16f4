// The keys, the value and the backup line of an alarm. A key has only a random id, and names nobody.
import { ALARM_MUSIC, ALARM_TIME } from '../../../lib/api/alarms.ts';
import type { DeviceId } from '../../../lib/ids.ts';
import { ALARM_FADE_SECONDS_MAX } from '../../../lib/limits.ts';
import type { Reference, Witnesses } from '../../../lib/music/references.ts';
import * as codec from '../../../lib/records/codecs.ts';
import { defineKey, idPart, type PartsOf } from '../../../lib/records/keys.ts';
import { defineOpenValue, type WithRest } from '../../../lib/records/values.ts';
import { witnessesField, witnessesInLine } from '../../../lib/records/witnesses.ts';
import { defineLine, labelField } from '../base/backup-line.ts';
import { profileField, profileInKey } from '../base/profile.ts';
import { isTimeZone } from './schedule.ts';

const KEY_PARTS = { profile: profileInKey, id: idPart<string>() };

export const ALARM_KEY = defineKey('alarm', KEY_PARTS);
/** ring.ts declares its value. */
export const RING_KEY = defineKey('alarm', KEY_PARTS, { ending: 'state' });

const matching = (pattern: RegExp): codec.Codec<string> =>
  codec.checked((wire) => (typeof wire === 'string' && pattern.test(wire) ? wire : codec.check.fail('an alarm')));

const weekdaysField = codec.checked<readonly number[]>((wire) =>
  [...new Set(codec.list(codec.between(1, 7)).decode(wire))].sort(),
);

const speakerField = codec.hexId<DeviceId>();

const SETTINGS = {
  music: matching(ALARM_MUSIC),
  time: matching(ALARM_TIME),
  timeZone: codec.checked((wire) => (isTimeZone(wire) ? wire : codec.check.fail('a time zone'))),
  days: weekdaysField,
  isOn: codec.boolean,
  setAtMs: codec.between(0, Date.UTC(9999)),
  device: speakerField,
  /** Shown while the speaker is offline. */
  deviceName: labelField,
  fallback: codec.withDefault(codec.nullable(speakerField), null),
  volume: codec.between(1, 100),
  fadeSeconds: codec.between(0, ALARM_FADE_SECONDS_MAX),
};

export const ALARM = defineOpenValue(SETTINGS, { later: { witnesses: witnessesField } });
export const ALARM_LINE = defineLine('alarm', {
  profile: profileField,
  id: codec.hexId<string>(),
  ...SETTINGS,
  witnesses: witnessesInLine,
});

export type AlarmKey = PartsOf<typeof ALARM_KEY>;
export type Alarm = AlarmKey & Omit<codec.Decoded<typeof ALARM>, 'rest'> & Partial<WithRest>;

export type AlarmMusic = Pick<Alarm, 'music' | 'rest'>;

/** Undefined unless the alarm plays an album. */
export function albumOfAlarm({ music, rest = [] }: AlarmMusic): Reference | undefined {
  const [kind, id = ''] = music.split(':');
  if (kind !== 'album') return undefined;

  // Release 0.10 keeps the witnesses when it changes the music.
  const witnesses = ALARM.readLater({ rest }, 'witnesses');
  return { id, witnesses: witnesses?.id === id ? witnesses : undefined };
}

/** Changes an alarm's music, and keeps no songs of its earlier music. */
export function withMusic<T extends AlarmMusic>(alarm: T, music: string, witnesses?: Witnesses): T {
  const { rest = [] } = alarm;
  if (!witnesses && rest.length === 0) return { ...alarm, music };
  return ALARM.withLater({ ...alarm, music, rest }, { witnesses: witnesses ?? null });
}
