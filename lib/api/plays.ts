// Plays, skips and listening history.
import { count, id, paging, profile, songId, time, WrittenSchema } from './fields.ts';
import type { Routes } from './route.ts';
import { array, flag, input, object } from './schema.ts';
import { song } from './songs.ts';

const HistorySchema = object({
  counts: { ...flag, description: 'Whether suggestions may use what this profile hears' },
  plays: { ...count, description: 'How often this profile played a song since it last cleared its history' },
});

const PlaysSchema = object({
  total: { ...count, description: 'Number of different songs' },
  plays: array(
    object({
      songId: id,
      plays: count,
      skips: { ...count, description: 'How often the listener skipped to another song before the end' },
      lastPlayedAtMs: time,
      song,
    }),
  ),
});

const HeardBodySchema = input(
  { profile, song: songId, listenedMs: count },
  {
    at: { ...time, description: 'Time when the listener started the song, in milliseconds since 1970. Default: now.' },
  },
);

export const playRoutes = {
  'GET /api/plays': {
    summary: 'List the songs that a profile played, with counts. The most played come first.',
    audience: 'listener',
    query: input({ profile }, paging),
    response: PlaysSchema,
  },
  'POST /api/plays': {
    summary: 'Record that a song was played',
    audience: 'listener',
    body: HeardBodySchema,
    response: WrittenSchema,
  },
  'POST /api/skips': {
    summary: 'Record that a listener skipped a song',
    audience: 'listener',
    body: HeardBodySchema,
    response: WrittenSchema,
  },
  'GET /api/history': {
    summary: 'Show whether suggestions may use what a profile hears',
    audience: 'listener',
    query: input({ profile }),
    response: HistorySchema,
  },
  'POST /api/history': {
    summary: 'Say whether suggestions may use what a profile hears',
    audience: 'listener',
    body: input({ profile, counts: flag }),
    response: WrittenSchema,
  },
  'POST /api/history/forget': {
    summary: 'Clear the history of a profile: everything that it played or skipped until now',
    audience: 'listener',
    body: input({ profile }),
    response: WrittenSchema,
  },
} as const satisfies Routes;
