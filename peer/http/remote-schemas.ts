// Queues and devices of the house as JSON; see schemas.ts.
import type { XStatic } from 'typebox/schema';
import {
  DEVICE_NAME_CHARACTERS_MAX,
  PROFILE_CHARACTERS_MAX,
  QUEUE_DEVICES_MAX,
  QUEUE_SONGS_MAX,
  SOUND_LATE_MS_MAX,
} from '../../lib/limits.ts';
import { DEVICE_TYPES } from '../playback/open-devices.ts';
import { REPEATS } from '../user-data/queue.ts';
import { ID_PATTERN, SongSchema } from './schemas.ts';

const text = { type: 'string' } as const;
const count = { type: 'integer', minimum: 0 } as const;
const flag = { type: 'boolean' } as const;
const id = { type: 'string', pattern: ID_PATTERN } as const;
const person = {
  type: 'string',
  minLength: 1,
  maxLength: 4 * PROFILE_CHARACTERS_MAX,
  description: 'Name of the profile whose queue it is',
} as const;
const houseMs = {
  type: 'number',
  description: "Time of the house's clock at which the song stood at positionMs (see /api/time)",
} as const;
const devices = { type: 'array', items: id, maxItems: QUEUE_DEVICES_MAX } as const;
const songs = { type: 'array', items: id, maxItems: QUEUE_SONGS_MAX } as const;

const queueProperties = {
  person,
  id: { ...id, description: 'Device that began the queue. Together with the person it names the queue.' },
  devices: { ...devices, description: 'Devices that follow this queue. The first one records what was played.' },
  chosen: { ...count, description: 'Lamport time at which somebody chose the devices' },
  index: { ...count, description: 'Index of the current song' },
  positionMs: { type: 'integer', description: 'Below 0 while devices get ready to begin together' },
  placeAtMs: houseMs,
  playing: flag,
  repeat: { enum: REPEATS },
  savedAtMs: { ...count, description: 'Milliseconds since 1970, by a wall clock. For display only.' },
  song: { anyOf: [SongSchema, { type: 'null' }], description: 'The current song; null if no known machine has it' },
} as const;

const queueNames = [
  'person',
  'id',
  'devices',
  'chosen',
  'index',
  'positionMs',
  'placeAtMs',
  'playing',
  'repeat',
  'savedAtMs',
  'song',
] as const satisfies readonly (keyof typeof queueProperties)[];

export const QueuesSchema = {
  type: 'array',
  items: { type: 'object', required: queueNames, properties: queueProperties },
} as const;
export type QueueJson = XStatic<typeof QueuesSchema>[number];

export const QueueSchema = {
  type: 'object',
  required: [...queueNames, 'songs'],
  properties: { ...queueProperties, songs: { ...songs, description: 'Ids of the songs' } },
} as const;
export type WholeQueueJson = QueueJson & { readonly songs: readonly string[] };

export const QueueSongsSchema = { type: 'array', items: SongSchema } as const;

export const QueueParamsSchema = {
  type: 'object',
  additionalProperties: false,
  required: ['person', 'id'],
  properties: { person, id },
} as const;

export const WishSchema = {
  type: 'object',
  additionalProperties: false,
  properties: {
    songs,
    index: count,
    song: { ...id, description: 'The song at this index. At a party, votes may have changed the order meanwhile.' },
    positionMs: count,
    placeAtMs: houseMs,
    ifBeganAtMs: { ...houseMs, description: 'Nothing changes, unless the song began at this time of the house' },
    playing: flag,
    devices: { ...devices, description: 'Devices that sound from now on. Other queues lose them.' },
    repeat: { type: 'string', pattern: `^(${REPEATS.join('|')})$` },
  },
} as const;

const volume = { type: ['integer', 'null'], minimum: 0, maximum: 100, description: 'Percent' } as const;
const lateMs = {
  type: 'integer',
  minimum: -SOUND_LATE_MS_MAX,
  maximum: SOUND_LATE_MS_MAX,
  description: 'Time from the moment in the clock to the sound',
} as const;

const known = {
  name: { anyOf: [text, { type: 'null' }], description: 'Null until somebody names it' },
  volume,
  lateMs,
} as const;

export const KnownDeviceSchema = { type: 'object', required: ['name', 'volume', 'lateMs'], properties: known } as const;
export type KnownDeviceJson = XStatic<typeof KnownDeviceSchema>;

export const DevicesSchema = {
  type: 'array',
  items: {
    type: 'object',
    required: ['id', 'name', 'type', 'person', 'machine', 'offMs', 'volume', 'lateMs'],
    properties: {
      id,
      type: { enum: DEVICE_TYPES },
      person: { ...text, description: 'Name of the person who uses it; empty for a loudspeaker' },
      machine: { ...id, description: 'Machine that it is connected to' },
      offMs: {
        anyOf: [{ type: 'number' }, { type: 'null' }],
        description: 'Distance to its place in the music, while several devices play in step',
      },
      ...known,
    },
  },
} as const;
export type DeviceJson = XStatic<typeof DevicesSchema>[number];

export const DeviceParamsSchema = {
  type: 'object',
  additionalProperties: false,
  required: ['id'],
  properties: { id },
} as const;
export const DeviceBodySchema = {
  type: 'object',
  additionalProperties: false,
  properties: {
    name: { type: 'string', maxLength: 4 * DEVICE_NAME_CHARACTERS_MAX, description: 'Empty to take the name back' },
    volume: { type: 'integer', minimum: 0, maximum: 100 },
    lateMs,
  },
} as const;

export const StepSchema = {
  type: 'object',
  additionalProperties: false,
  properties: { offMs: { type: 'number', description: 'Left out by a device that plays for itself' } },
} as const;

/** A page that can play names itself, and is a device for as long as it is connected. */
export const EventsQuerySchema = {
  type: 'object',
  additionalProperties: false,
  properties: {
    device: {
      ...id,
      description: 'Random id that the device chose for itself. Others can play music on it while it follows.',
    },
    type: { type: 'string', pattern: `^(${DEVICE_TYPES.join('|')})$` },
    profile: person,
  },
} as const;
