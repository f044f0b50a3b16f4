// A person's alarms, and the alarms that are ringing in the house.
import { ALARM_FADE_SECONDS_MAX } from '../limits.ts';
import { acknowledged, count, deviceId, id, profile, text, time, WrittenSchema } from './fields.ts';
import type { Routes } from './route.ts';
import {
  array,
  extensible,
  flag,
  type Infer,
  input,
  integer,
  nullable,
  object,
  oneOf,
  orNull,
  string,
} from './schema.ts';

export const ALARM_TIME = /^([01]\d|2[0-3]):[0-5]\d$/;
export const ALARM_MUSIC = /^((playlist:|album:al-|mix:|station:)[0-9a-f]{32}|library)$/;

/** Why an alarm didn't ring. `unreachable` includes that every computer was asleep. */
export const ALARM_FAILURES = ['unreachable', 'noOutput', 'muted', 'badMusic', 'silent'] as const;
export type AlarmFailure = (typeof ALARM_FAILURES)[number];

const required = {
  time: string({ pattern: ALARM_TIME.source, description: 'Time of day, such as 07:30' }),
  timeZone: string({ maxLength: 64, description: 'IANA time zone, such as Europe/Madrid' }),
  device: deviceId,
};
const optional = {
  days: array(integer({ minimum: 1, maximum: 7 }), { maxItems: 7, description: 'Monday is 1. Empty to ring once.' }),
  fallback: { ...orNull(deviceId), description: 'Speaker to use if `device` is offline or fails' },
  music: string({ pattern: ALARM_MUSIC.source, description: 'playlist:ID, album:ID, mix:KEY, station:ID or library' }),
  volume: integer({ minimum: 1, maximum: 100 }),
  fadeSeconds: integer({ minimum: 0, maximum: ALARM_FADE_SECONDS_MAX }),
  isOn: flag,
};

const AlarmSchema = object(
  {
    id,
    ...required,
    ...optional,
    deviceName: text,
    musicName: { ...nullable(text), description: 'Null if the alarm will shuffle the library' },
    nextAtMs: nullable(time),
    missedAtMs: { ...nullable(time), description: 'Set if it did not ring the last time that it was due' },
    warning: nullable(oneOf(['noSpeaker', 'usesFallback', 'noMusic'])),
  },
  {
    needsSpeaker: { ...flag, description: "Whether it is off because its speaker's computer was forgotten" },
    missedBecause: { ...extensible(ALARM_FAILURES), description: 'What failed on the last speaker that was tried' },
  },
);
export type AlarmJson = Infer<typeof AlarmSchema>;

const RingSchema = object({ id, deviceName: text, isOwn: flag, snoozedUntilMs: nullable(time) });
export type RingJson = Infer<typeof RingSchema>;

const silencing = {
  audience: 'member',
  scope: 'none',
  body: input({}, { id: { ...id, description: 'Default: all of them' } }),
  response: object({ alarms: count }),
} as const;

export const alarmRoutes = {
  'GET /api/alarms': {
    summary: 'List your alarms',
    audience: 'member',
    scope: 'limit',
    query: input({ profile }),
    response: array(AlarmSchema),
  },
  'POST /api/alarms': {
    summary: 'Add an alarm, or change the one with this ID. Without `isOn`, only a new time turns it on.',
    audience: 'member',
    scope: 'limit',
    body: input({ profile, ...required }, { id, ...optional }),
    response: object({ id, acknowledged }),
  },
  'POST /api/alarms/remove': {
    summary: 'Remove one of your alarms',
    audience: 'member',
    scope: 'none',
    body: input({ profile, id }),
    response: WrittenSchema,
  },
  'GET /api/alarms/ringing': {
    summary: "List everyone's ringing and snoozed alarms",
    audience: 'member',
    scope: 'none',
    query: input({ profile }),
    response: array(RingSchema),
  },
  'POST /api/alarms/snooze': { summary: 'Snooze ringing alarms for nine minutes', ...silencing },
  'POST /api/alarms/stop': { summary: 'Stop ringing or snoozed alarms', ...silencing },
} as const satisfies Routes;
