// Remote control: the queues and devices of the house.
import { DEVICE_NAME_CHARACTERS_MAX, QUEUE_DEVICES_MAX, QUEUE_SONGS_MAX, SOUND_LATE_MS_MAX } from '../limits.ts';
import { count, deviceId, id, OkSchema, personName, songId, text, WrittenSchema } from './fields.ts';
import type { Routes } from './route.ts';
import {
  array,
  choice,
  flag,
  type Infer,
  input,
  integer,
  nullable,
  number,
  object,
  oneOf,
  orNull,
  string,
} from './schema.ts';
import { SongSchema } from './songs.ts';

export const REPEATS = ['off', 'all', 'one'] as const;
export const DEVICE_TYPES = ['computer', 'phone', 'tablet', 'speaker'] as const;

export const person = { ...personName, description: 'Name of the profile whose queue it is' };

const houseMs = number({
  description: "Time of the house's clock at which the song stood at positionMs (see /api/time)",
});
const devices = array(deviceId, { maxItems: QUEUE_DEVICES_MAX });
const songs = array(songId, { maxItems: QUEUE_SONGS_MAX });

const queueProperties = {
  person,
  id: { ...id, description: 'Device that began the queue. Together with the person it names the queue.' },
  devices: { ...devices, description: 'Devices that follow this queue. The first one records what was played.' },
  chosen: { ...count, description: 'Lamport time at which somebody chose the devices' },
  index: { ...count, description: 'Index of the current song' },
  positionMs: integer({ description: 'Below 0 while devices get ready to begin together' }),
  placeAtMs: houseMs,
  playing: flag,
  repeat: oneOf(REPEATS),
  savedAtMs: { ...count, description: 'Milliseconds since 1970, by a wall clock. For display only.' },
  song: { ...nullable(SongSchema), description: 'The current song; null if no known machine has it' },
};

const QueuesSchema = array(object(queueProperties));
export type QueueJson = Infer<typeof QueuesSchema>[number];

const QueueSchema = object({ ...queueProperties, songs: { ...songs, description: 'Ids of the songs' } });
export type WholeQueueJson = Infer<typeof QueueSchema>;

const QueueSongsSchema = array(SongSchema);

const QueueParamsSchema = input({ person, id: deviceId });
const volume = orNull(integer({ minimum: 0, maximum: 100, description: 'Percent' }));

const lateMs = integer({
  minimum: -SOUND_LATE_MS_MAX,
  maximum: SOUND_LATE_MS_MAX,
  description: 'Time from the moment in the clock to the sound',
});
const known = { name: { ...nullable(text), description: 'Null until somebody names it' }, volume, lateMs };

const KnownDeviceSchema = object(known);

const DevicesSchema = array(
  object({
    id,
    type: oneOf(DEVICE_TYPES),
    person: { ...text, description: 'Name of the person who uses it; empty for a loudspeaker' },
    machine: { ...id, description: 'Machine that it is connected to' },
    offMs: {
      ...nullable(number()),
      description: 'Distance to its place in the music, while several devices play in step',
    },
    ...known,
  }),
);
export type DeviceJson = Infer<typeof DevicesSchema>[number];

const DeviceParamsSchema = input({ id: deviceId });

export const playbackRoutes = {
  'GET /api/queues': {
    summary: 'List what people play, and what they played lately, with the devices; the latest first',
    audience: 'listener',
    response: QueuesSchema,
  },
  'GET /api/queues/:person/:id': {
    summary: 'Show a queue with the ids of its songs',
    audience: 'listener',
    params: QueueParamsSchema,
    response: QueueSchema,
  },
  'GET /api/queues/:person/:id/songs': {
    summary: 'List the songs of a queue, without those that nobody has any more',
    audience: 'listener',
    params: QueueParamsSchema,
    response: QueueSongsSchema,
  },
  'POST /api/queues/:person/:id': {
    summary:
      'Play, pause, seek, change the songs, or take the music to other devices. What is left out stays as it is.',
    audience: 'listener',
    params: QueueParamsSchema,
    body: input(
      {},
      {
        songs,
        index: count,
        song: {
          ...songId,
          description: 'The song at this index. At a party, votes may have changed the order meanwhile.',
        },
        positionMs: count,
        placeAtMs: houseMs,
        ifBeganAtMs: { ...houseMs, description: 'Nothing changes, unless the song began at this time of the house' },
        playing: flag,
        devices: { ...devices, description: 'Devices that sound from now on. Other queues lose them.' },
        repeat: choice(REPEATS),
      },
    ),
    response: WrittenSchema,
  },
  'GET /api/devices': {
    summary: 'List the devices that are on: open web players, and machines with loudspeakers',
    audience: 'listener',
    response: DevicesSchema,
  },
  'GET /api/devices/:id': {
    summary: 'Show the name and the volume of a device, whether it is on or not',
    audience: 'listener',
    params: DeviceParamsSchema,
    response: KnownDeviceSchema,
  },
  'POST /api/devices/:id/step': {
    summary: 'Tell how far a device is from its place in the music. For devices that are connected to this machine.',
    audience: 'listener',
    params: DeviceParamsSchema,
    body: input({}, { offMs: number({ description: 'Left out by a device that plays for itself' }) }),
    response: OkSchema,
    uncounted: true,
  },
  'POST /api/devices/:id': {
    summary: 'Name a device, or set its volume. What is left out stays as it is.',
    audience: 'member',
    params: DeviceParamsSchema,
    body: input(
      {},
      {
        name: string({ maxLength: 4 * DEVICE_NAME_CHARACTERS_MAX, description: 'Empty to take the name back' }),
        volume: integer({ minimum: 0, maximum: 100 }),
        lateMs,
      },
    ),
    response: WrittenSchema,
  },
} as const satisfies Routes;
