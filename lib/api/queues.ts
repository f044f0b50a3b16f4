// Saved queues, which these routes call playback sessions.
import { QUEUE_SONGS_MAX } from '../limits.ts';
import { count, deviceId, profile, songId, time, WrittenSchema } from './fields.ts';
import { QUEUE_BODY_BYTES_MAX } from './playback.ts';
import type { Routes } from './route.ts';
import { array, flag, input, object } from './schema.ts';

const queueProperties = {
  device: { ...deviceId, description: 'Random ID chosen by the device' },
  queue: array(songId, { maxItems: QUEUE_SONGS_MAX }),
  index: { ...count, description: 'Index of the current song in the queue' },
  positionMs: count,
  playing: flag,
};

const PlaybackSessionsSchema = array(object({ ...queueProperties, savedAtMs: time }));

const PlaybackSessionBodySchema = input({ profile, ...queueProperties });

export const queueRoutes = {
  'GET /api/playback-sessions': {
    summary: "List the queue and playback position of each of a profile's devices",
    audience: 'listener',
    scope: 'limit',
    query: input({ profile }),
    response: PlaybackSessionsSchema,
  },
  'POST /api/playback-sessions': {
    summary: "Save a device's queue and playback position",
    audience: 'listener',
    scope: 'none',
    body: PlaybackSessionBodySchema,
    bodyBytesMax: QUEUE_BODY_BYTES_MAX,
    response: WrittenSchema,
  },
} as const satisfies Routes;
