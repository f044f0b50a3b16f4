// Alarms, and the latest ring of each. A key has only a random id, because release 0.3 shows unknown keys in its log.
//
// `alarm/<profile>/<id>` -> [...ALARM_FIELDS, …]; last write wins, including removals
// `alarm/<profile>/<id>/state` -> see ring.ts
import { ALARM_MUSIC, ALARM_TIME } from '../../../lib/api/alarms.ts';
import { encode } from '../../../lib/codec.ts';
import { PeerError } from '../../../lib/errors.ts';
import { type DeviceId, isId, type PlaylistId } from '../../../lib/ids.ts';
import { ALARM_FADE_SECONDS_MAX, ALARMS_MAX } from '../../../lib/limits.ts';
import type { Acknowledgement } from '../../replication/acknowledgement.ts';
import type { Change } from '../../replication/transaction.ts';
import { type Backup, type Fields, parse } from '../base/backup.ts';
import { type ActionsOf, defineKind, defineRegister } from '../base/kind.ts';
import { isDeleted, newest, setOrDelete } from '../base/merge.ts';
import { withElement } from '../base/move.ts';
import { checkProfile, type NamedProfile, parseProfilePart, type Profile, profilePart } from '../base/profile.ts';
import { redactStation } from '../stations/station-secrets.ts';
import type { Station, StationActions } from '../stations/station.ts';
import { encodeRing, fieldsOf, mergeRings, type Ring, within } from './ring.ts';
import { dueTimes, offsetAt } from './schedule.ts';

export interface AlarmKey {
  readonly profile: Profile;
  readonly id: string;
}
export type Alarm = AlarmKey & ReturnType<typeof parseSettings> & { readonly rest?: readonly unknown[] };

const ALARM_FIELDS = [
  ...(['music', 'time', 'timeZone', 'days', 'isOn', 'setAtMs'] as const),
  ...(['device', 'deviceName', 'fallback', 'volume', 'fadeSeconds'] as const),
];

const matching = (value: unknown, pattern: RegExp): string =>
  typeof value === 'string' && pattern.test(value) ? value : parse.fail('an alarm');

export function isTimeZone(name: unknown): name is string {
  try {
    return Number.isFinite(offsetAt(name as string, 0));
  } catch {
    return false;
  }
}

const parseSettings = (fields: Fields) => ({
  music: matching(fields['music'], ALARM_MUSIC),
  time: matching(fields['time'], ALARM_TIME),
  timeZone: isTimeZone(fields['timeZone']) ? fields['timeZone'] : parse.fail('a time zone'),
  days: [...new Set(parse.list(fields['days']))].map((day) => within(day, 1, 7)).sort() as readonly number[],
  isOn: parse.flag(fields['isOn']),
  setAtMs: within(fields['setAtMs'], 0, Date.UTC(9999)),
  device: parse.id<DeviceId>(fields['device']),
  /** Shown while the speaker is offline. */
  deviceName: parse.label(fields['deviceName']),
  fallback: parse.optional(fields['fallback'], parse.id<DeviceId>) ?? null,
  volume: within(fields['volume'], 1, 100),
  fadeSeconds: within(fields['fadeSeconds'], 0, ALARM_FADE_SECONDS_MAX),
});

export const alarmKey = ({ profile, id }: AlarmKey): string => `alarm/${profilePart(profile)}/${id}`;

const alarmChange = (alarm: Alarm): Change => ({
  key: alarmKey(alarm),
  value: encode([...ALARM_FIELDS.map((name) => alarm[name]), ...(alarm.rest ?? [])]),
});

/** Follows a playlist that gets another id in a restore or a move. */
export const withPlaylistId = (music: string, newId: (id: PlaylistId) => PlaylistId | undefined): string =>
  music.replace(/(?<=^playlist:).+/, (id) => newId(id as PlaylistId) ?? id);

interface SpeakerMove {
  readonly from: DeviceId;
  readonly to: DeviceId;
  readonly name: string;
}

function withSpeaker(alarm: Alarm, { from, to, name }: SpeakerMove): Alarm {
  const moved = alarm.device === from ? { ...alarm, device: to, deviceName: name } : { ...alarm, fallback: to };
  return moved.device === moved.fallback ? { ...moved, fallback: null } : moved;
}

const empty = () => ({
  alarms: new Map<string, Alarm>(),
  rings: new Map<string, Ring & AlarmKey>(),
  removed: new Set<string>(),
});

export const alarms = defineKind({
  registers: {
    alarm: defineRegister<ReturnType<typeof empty>, AlarmKey & { readonly isRing: boolean }>({
      parts: (key) => {
        const [, part, id, ...more] = key.split('/');
        const [profile, isRing] = [parseProfilePart(part), more.join('/') === 'state'];
        return profile && isId(id) && (isRing || more.length === 0) ? { profile, id, isRing } : undefined;
      },
      move: (operation, to) =>
        withElement(operation, 0, (music) =>
          typeof music === 'string' ? withPlaylistId(music, to.newPlaylistId) : music,
        ),
      put: (data, { isRing, ...key }, winners) => {
        if (isRing) {
          const ring = mergeRings(winners);
          return setOrDelete(data.rings, alarmKey(key), ring && { ...ring, ...key });
        }
        const latest = newest(winners, (value) => {
          const fields = fieldsOf(value, ALARM_FIELDS);
          return { ...key, ...parseSettings(fields), rest: fields.rest };
        });
        setOrDelete(data.alarms, alarmKey(key), latest?.record);
        if (!latest && isDeleted(winners)) data.removed.add(alarmKey(key));
        else data.removed.delete(alarmKey(key));
      },
    }),
  },
  empty,
  actions: (writer, data) => {
    const all = (): Alarm[] => [...data().alarms.values()];
    const of = (profile: Profile): Alarm[] => all().filter((alarm) => alarm.profile === profile);
    return {
      all,
      of,
      now: () => writer.wall(),
      get: (key: AlarmKey) => data().alarms.get(alarmKey(key)),
      wasRemoved: (key: AlarmKey) => data().removed.has(alarmKey(key)),
      rings: () => [...data().rings.values()],
      ringOf: (key: AlarmKey): Ring | undefined => data().rings.get(alarmKey(key)),
      /** @throws PeerError TOO_LARGE */
      save: (who: NamedProfile, alarm: Omit<Alarm, 'profile' | 'setAtMs'>): Promise<Acknowledgement> =>
        writer.inTurn('alarms', () => {
          const { profile } = who;
          if (of(profile).length >= ALARMS_MAX && !of(profile).some(({ id }) => id === alarm.id))
            throw new PeerError('TOO_LARGE', `you can have up to ${ALARMS_MAX} alarms; remove one first`);
          return writer.write([...writer.introduce(who), alarmChange({ ...alarm, profile, setAtMs: writer.wall() })]);
        }),
      /** Unlike `save`, this keeps the schedule, so an alarm that has had its one ring stays off. */
      moveSpeaker: (move: SpeakerMove, mayChange: (alarm: Alarm) => boolean): Promise<Acknowledgement> =>
        writer.inTurn('alarms', () => {
          const affected = all().filter(({ device, fallback }) => device === move.from || fallback === move.from);
          return writer.write(affected.filter(mayChange).map((alarm) => alarmChange(withSpeaker(alarm, move))));
        }),
      remove: (key: AlarmKey) => writer.inTurn('alarms', () => writer.write([{ key: alarmKey(key), value: null }])),
      /** @param change sees the current ring, and returns undefined to leave it alone */
      changeRing: (key: AlarmKey, change: (ring: Ring | undefined) => Ring | undefined): Promise<Acknowledgement> =>
        writer.inTurn(alarmKey(key), () => {
          const ring = change(data().rings.get(alarmKey(key)));
          return writer.write(ring ? [{ key: `${alarmKey(key)}/state`, value: encodeRing(ring) }] : []);
        }),
    };
  },
});

interface People {
  readonly stations: StationActions;
  readonly alarms: ActionsOf<typeof alarms>;
  readonly playlists: { currentId(id: PlaylistId): PlaylistId };
}

export const alarmBackup: Backup<People, Omit<Alarm, 'rest'> & { readonly type: 'alarm' }> = {
  parsers: {
    alarm: (line) => {
      return {
        type: 'alarm',
        profile: checkProfile(line['profile']),
        id: parse.id(line['id']),
        ...parseSettings(line),
      };
    },
  },
  export: ({ people }) =>
    people.alarms.all().map(({ profile, id, ...alarm }) => {
      const music = withPlaylistId(alarm.music, (playlist) => people.playlists.currentId(playlist));
      return { type: 'alarm', profile, id, ...parseSettings(alarm), music };
    }),
  merger:
    ({ people, playlistIds, count, skip, flush }) =>
    async (record) => {
      await flush();
      const [current, now] = [people.alarms.get(record), people.alarms.now()];
      if (current || people.alarms.of(record.profile).length >= ALARMS_MAX) {
        if (current?.time !== record.time) skip('changedSince');
        return [];
      }
      count('alarms');
      // A station may have another id on a backup disk.
      const isMeant = ({ id }: Station): boolean => record.music === `station:${id}`;
      const stations = people.stations.all();
      const station = stations.find(isMeant) ?? stations.find((one) => isMeant(redactStation(one)));
      const music = station ? `station:${station.id}` : withPlaylistId(record.music, (id) => playlistIds.get(id));
      // An alarm that someone deleted must not wake them.
      const isOn = !people.alarms.wasRemoved(record) && dueTimes(record, now).next !== undefined;
      // Times that have passed since the backup must neither ring nor count as missed.
      return [alarmChange({ ...record, music, isOn, setAtMs: now })];
    },
};
