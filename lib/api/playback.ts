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

export const person = { ...personName, description: 'Name of the profile that owns the queue' };

const houseMs = number({
  description: 'Time on the shared clock (see /api/time) at which the song was at positionMs',
});
const devices = array(deviceId, { maxItems: QUEUE_DEVICES_MAX });
const songs = array(songId, { maxItems: QUEUE_SONGS_MAX });

const queueProperties = {
  person,
  id: { ...id, description: 'Device that started the queue. Together with the person, it identifies the queue.' },
  devices: { ...devices, description: 'Devices playing this queue. The first one records the listening history.' },
  chosen: { ...count, description: 'Lamport time at which the devices were chosen' },
  index: { ...count, description: 'Index of the current song' },
  positionMs: integer({ description: 'Negative while devices are preparing to start in sync' }),
  placeAtMs: houseMs,
  playing: flag,
  repeat: oneOf(REPEATS),
  savedAtMs: { ...count, description: 'Wall-clock time in milliseconds since the Unix epoch. For display only.' },
  song: { ...nullable(SongSchema), description: 'The current song; null if no known computer has it' },
};

const QueuesSchema = array(object(queueProperties));
export type QueueJson = Infer<typeof QueuesSchema>[number];

const QueueSchema = object({ ...queueProperties, songs: { ...songs, description: 'IDs of the songs' } });
export type WholeQueueJson = Infer<typeof QueueSchema>;

const QueueSongsSchema = array(SongSchema);

const QueueParamsSchema = input({ person, id: deviceId });
const volume = orNull(integer({ minimum: 0, maximum: 100, description: 'Percent' }));

const lateMs = integer({
  minimum: -SOUND_LATE_MS_MAX,
  maximum: SOUND_LATE_MS_MAX,
  description: 'Output latency: the delay between the clock time and audible sound',
});
const known = { name: { ...nullable(text), description: 'Null until the device is named' }, volume, lateMs };

const KnownDeviceSchema = object(known);

const DevicesSchema = array(
  object({
    id,
    type: oneOf(DEVICE_TYPES),
    person: { ...text, description: 'Name of the person using it; empty for a speaker' },
    machine: { ...id, description: 'Computer that it is connected to' },
    offMs: {
      ...nullable(number()),
      description: 'Offset from the expected playback position, while several devices are playing in sync',
    },
    ...known,
  }),
);
export type DeviceJson = Infer<typeof DevicesSchema>[number];

const DeviceParamsSchema = input({ id: deviceId });

export const playbackRoutes = {
  'GET /api/queues': {
    summary: 'List current and recent queues with their devices, most recent first',
    audience: 'listener',
    response: QueuesSchema,
  },
  'GET /api/queues/:person/:id': {
    summary: 'Show a queue with the IDs of its songs',
    audience: 'listener',
    params: QueueParamsSchema,
    response: QueueSchema,
  },
  'GET /api/queues/:person/:id/songs': {
    summary: 'List the songs in a queue, except those no longer in the library',
    audience: 'listener',
    params: QueueParamsSchema,
    response: QueueSongsSchema,
  },
  'POST /api/queues/:person/:id': {
    summary: 'Play, pause, seek, change the songs or move playback to other devices. Omitted fields are unchanged.',
    audience: 'listener',
    params: QueueParamsSchema,
    body: input(
      {},
      {
        songs,
        index: count,
        song: {
          ...songId,
          description: 'The song at this index. At a party, votes may have changed the order in the meantime.',
        },
        positionMs: count,
        placeAtMs: houseMs,
        ifBeganAtMs: {
          ...houseMs,
          description: 'Apply the change only if the song started at this time on the shared clock',
        },
        playing: flag,
        devices: { ...devices, description: 'Devices to play on from now on. They are removed from other queues.' },
        repeat: choice(REPEATS),
      },
    ),
    response: WrittenSchema,
  },
  'GET /api/devices': {
    summary: 'List online devices: open web players and computers acting as speakers',
    audience: 'listener',
    response: DevicesSchema,
  },
  'GET /api/devices/:id': {
    summary: 'Show the name and volume of a device, online or offline',
    audience: 'listener',
    params: DeviceParamsSchema,
    response: KnownDeviceSchema,
  },
  'POST /api/devices/:id/step': {
    summary:
      "Report a device's offset from the expected playback position. Only for devices connected to this computer.",
    audience: 'listener',
    params: DeviceParamsSchema,
    body: input({}, { offMs: number({ description: 'Omitted by a device that is playing on its own' }) }),
    response: OkSchema,
    uncounted: true,
  },
  'POST /api/devices/:id': {
    summary: 'Rename a device or set its volume. Omitted fields are unchanged.',
    audience: 'member',
    params: DeviceParamsSchema,
    body: input(
      {},
      {
        name: string({ maxLength: 4 * DEVICE_NAME_CHARACTERS_MAX, description: 'Empty to clear the name' }),
        volume: integer({ minimum: 0, maximum: 100 }),
        lateMs,
      },
    ),
    response: WrittenSchema,
  },
} as const satisfies Routes;
