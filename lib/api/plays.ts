// Plays, skips, bookmarks and listening history.
import { count, id, paging, profile, songId, text, time, WrittenSchema } from './fields.ts';
import type { Routes } from './route.ts';
import { array, flag, type Infer, input, object } from './schema.ts';
import { song } from './songs.ts';

const HistorySchema = object({
  counts: { ...flag, description: "Whether this profile's listening history may be used for recommendations" },
  plays: { ...count, description: 'Number of plays since this profile last cleared its listening history' },
});

const privateListening = {
  ...flag,
  description:
    "Whether this profile's plays, likes, ratings, hidden songs, bookmarks and queues are hidden from other accounts",
};

const PrivacySchema = object({
  available: { ...flag, description: 'Whether playlists and listening can be private, which requires accounts' },
  privateListening,
  olderComputers: array(object({ id, name: text }), {
    description: 'Computers, online or offline, that last ran a version which shows private data to everyone',
  }),
  openComputers: array(object({ id, name: text }), {
    description: 'Computers that have not joined the private network yet, and show everyone the data from before',
  }),
});
export type PrivacyJson = Infer<typeof PrivacySchema>;

const PlaysSchema = object({
  total: { ...count, description: 'Number of distinct songs' },
  plays: array(
    object({
      songId: id,
      plays: count,
      skips: { ...count, description: 'Number of times the listener skipped the song before it ended' },
      lastPlayedAtMs: time,
      song,
    }),
  ),
});

const BookmarkSchema = object({
  songIds: array(id, { description: 'IDs of the recording, in all its encodings and on all its albums' }),
  positionMs: count,
  resumeMs: { ...count, description: 'Where playback should start; 0 unless it is a long recording or an audiobook' },
  audiobook: flag,
  comment: text,
  changedAtMs: time,
});
export type BookmarkJson = Infer<typeof BookmarkSchema>;

const HeardBodySchema = input(
  { profile, song: songId, listenedMs: count },
  {
    at: {
      ...time,
      description: 'When the listener started the song, in milliseconds since the Unix epoch. Default: now.',
    },
  },
);

export const playRoutes = {
  'GET /api/plays': {
    summary: 'List the songs a profile has played, with play counts, most played first',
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
  'GET /api/bookmarks': {
    summary: 'List the positions at which a profile stopped listening, most recent first',
    audience: 'listener',
    query: input({ profile }),
    response: object({ bookmarks: array(BookmarkSchema) }),
  },
  'GET /api/history': {
    summary: "Show whether a profile's listening history may be used for recommendations",
    audience: 'listener',
    query: input({ profile }),
    response: HistorySchema,
  },
  'POST /api/history': {
    summary: "Set whether a profile's listening history may be used for recommendations",
    audience: 'listener',
    body: input({ profile, counts: flag }),
    response: WrittenSchema,
  },
  'POST /api/history/forget': {
    summary: "Clear a profile's listening history, including skips",
    audience: 'listener',
    body: input({ profile }),
    response: WrittenSchema,
  },
  'GET /api/privacy': {
    summary: "Show whether a profile's listening is private, and which computers ignore privacy settings",
    audience: 'listener',
    query: input({ profile }),
    response: PrivacySchema,
  },
  'POST /api/privacy': {
    summary: "Set whether a profile's listening is private",
    audience: 'listener',
    body: input({ profile, privateListening }),
    response: WrittenSchema,
  },
} as const satisfies Routes;
