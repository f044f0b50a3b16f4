// Routes for queues, which this API calls playback sessions.
import type { XStatic } from 'typebox/schema';
import { PeerError } from '../../../lib/errors.ts';
import type { DeviceId, SongId } from '../../../lib/ids.ts';
import { QUEUE_SONGS_MAX } from '../../../lib/limits.ts';
import { profileNamed } from '../../user-data/profile.ts';
import type { Route } from './index.ts';
import { count, id, type PeoplePeer, profile, time, written, WrittenSchema } from './fields.ts';

const queueProperties = {
  device: { ...id, description: 'Random id that the device chose for itself' },
  queue: { type: 'array', items: id, maxItems: QUEUE_SONGS_MAX },
  index: { ...count, description: 'Index in the queue of the current song' },
  positionMs: count,
  playing: { type: 'boolean' },
} as const;

export const PlaybackSessionsSchema = {
  type: 'array',
  items: { type: 'object', required: ['device', 'queue', 'index', 'positionMs', 'playing', 'savedAtMs'], properties: { ...queueProperties, savedAtMs: time } },
} as const;
export type PlaybackSessionJson = XStatic<typeof PlaybackSessionsSchema>[number];

const OfProfileQuerySchema = { type: 'object', additionalProperties: false, required: ['profile'], properties: { profile } } as const;
const PlaybackSessionBodySchema = {
  type: 'object',
  additionalProperties: false,
  required: ['profile', 'device', 'queue', 'index', 'positionMs', 'playing'],
  properties: { profile, ...queueProperties },
} as const;

export const queueRoutes = (peer: PeoplePeer): readonly Route[] => [
  {
    method: 'GET',
    path: '/api/playback-sessions',
    summary: 'List what the devices of a profile play: their queues, and the place in each',
    audience: 'listener',
    query: OfProfileQuerySchema,
    answer: PlaybackSessionsSchema,
    handle: async ({ query }): Promise<PlaybackSessionJson[]> => {
      const queues = await peer.people((made) => made.queues.of(profileNamed(query.profile as string).profile));
      return [...queues].map(([device, { songs, index, positionMs, playing, at }]) => ({ device, queue: [...songs], index, positionMs, playing, savedAtMs: at }));
    },
  },
  {
    method: 'POST',
    path: '/api/playback-sessions',
    summary: 'Save what a device plays',
    audience: 'listener',
    body: PlaybackSessionBodySchema,
    answer: WrittenSchema,
    handle: ({ body }) => {
      const { device, queue, index, positionMs, playing } = body as unknown as Omit<PlaybackSessionJson, 'savedAtMs'>;
      if (index >= Math.max(1, queue.length)) throw new PeerError('BAD_USAGE', 'the index is beyond the end of the queue');
      const said = { songs: queue as SongId[], index, positionMs, playing };
      return written(peer.people(({ queues }) => queues.save(profileNamed(body.profile as string), device as DeviceId, said)));
    },
  },
];
