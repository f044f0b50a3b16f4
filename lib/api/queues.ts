// Saved queues, which these routes call playback sessions.
import { QUEUE_SONGS_MAX } from '../limits.ts';
import { count, deviceId, profile, songId, time, WrittenSchema } from './fields.ts';
import type { Routes } from './route.ts';
import { array, flag, input, object } from './schema.ts';

const queueProperties = {
  device: { ...deviceId, description: 'Random id that the device chose for itself' },
  queue: array(songId, { maxItems: QUEUE_SONGS_MAX }),
  index: { ...count, description: 'Index in the queue of the current song' },
  positionMs: count,
  playing: flag,
};

const PlaybackSessionsSchema = array(object({ ...queueProperties, savedAtMs: time }));

const PlaybackSessionBodySchema = input({ profile, ...queueProperties });

export const queueRoutes = {
  'GET /api/playback-sessions': {
    summary: 'List what the devices of a profile play: their queues, and the place in each',
    audience: 'listener',
    query: input({ profile }),
    response: PlaybackSessionsSchema,
  },
  'POST /api/playback-sessions': {
    summary: 'Save what a device plays',
    audience: 'listener',
    body: PlaybackSessionBodySchema,
    response: WrittenSchema,
  },
} as const satisfies Routes;
