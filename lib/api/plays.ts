// Plays, skips, bookmarks and listening history.
import { HISTORY_ITEMS_MAX, PLACES_MAX } from '../limits.ts';
import { count, id, libraryId, networkTag, paging, profile, songId, text, time, WrittenSchema } from './fields.ts';
import { AlbumSchema, ArtistSchema } from './library.ts';
import type { Routes } from './route.ts';
import { array, extensible, flag, type Infer, input, integer, nullable, object } from './schema.ts';
import { song, SongSchema } from './songs.ts';
import { MixSummarySchema } from './recommendations.ts';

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

const limit = integer({ minimum: 1, maximum: HISTORY_ITEMS_MAX, description: 'Length of each list. Default: 20.' });

const recentLibrary = {
  ...libraryId,
  description: `${libraryId.description} Music includes Books here. Playlists and stations are always listed.`,
};

const RecentSourceSchema = object(
  {
    kind: extensible(['playlist', 'album', 'artist', 'mix', 'liked', 'station']),
    href: { ...text, description: 'Its page in the web app' },
    name: text,
    cover: nullable(id),
  },
  { album: AlbumSchema, mix: MixSummarySchema },
);
export type RecentSourceJson = Infer<typeof RecentSourceSchema>;

const RecentSchema = object(
  {
    firstPlayedAtMs: { ...nullable(time), description: 'Time of the earliest play; null if there is none' },
    songs: array(object({ song: SongSchema, playedAtMs: time }), {
      description: 'Each song once, with its latest play, unless `everyPlay` is set',
    }),
    albums: array(AlbumSchema),
  },
  { sources: array(RecentSourceSchema, { description: 'What the person has started, the latest first' }) },
);
export type RecentJson = Infer<typeof RecentSchema>;

const TopSchema = object({
  plays: { ...count, description: 'Number of plays in the period, of songs that are still in the library' },
  durationMs: { ...count, description: 'Total length of the songs of those plays' },
  songs: array(object({ song: SongSchema, times: count })),
  artists: array(object({ artist: ArtistSchema, times: count })),
  albums: array(object({ album: AlbumSchema, times: count })),
});
export type TopJson = Infer<typeof TopSchema>;

const songIds = array(id, { description: 'IDs of the recording, in all its encodings and on all its albums' });

const JumpSchema = object({
  song: id,
  positionMs: count,
  landedMs: { ...count, description: 'The position that the jump led to' },
  isLong: { ...flag, description: 'Whether it went further than five minutes' },
});

const BookmarkSchema = object(
  {
    songIds,
    positionMs: count,
    resumeMs: { ...count, description: 'Where playback should start; 0 unless it is a long recording or an audiobook' },
    audiobook: flag,
    comment: text,
    changedAtMs: time,
  },
  {
    jump: { ...JumpSchema, description: 'The place that the last jump has left' },
    cueTrack: {
      ...object({ song: id, resumeMs: count }),
      description: "The same place in a track of the book's cue sheet, for clients that have stored those tracks",
    },
  },
);
export type BookmarkJson = Infer<typeof BookmarkSchema>;

const FinishedSchema = object(
  { songIds, finishedAtMs: time },
  {
    place: {
      ...object({ positionMs: count, changedAtMs: time }),
      description: 'The bookmark that returns if the recording is marked as unfinished',
    },
  },
);
export type FinishedJson = Infer<typeof FinishedSchema>;

const PlaceSchema = input(
  { song: songId, positionMs: count },
  {
    isFinished: {
      ...flag,
      description:
        'Marks the recording as finished or unfinished, whatever the position. False takes a mark back, or else removes the bookmark.',
    },
    at: {
      ...time,
      description:
        'When it was heard. If the profile has listened to the book since, it only counts if it is further on, and that listening was under five minutes, without a jump. Default: now.',
    },
  },
);

const HeardBodySchema = input(
  { profile, song: songId, listenedMs: count },
  {
    at: {
      ...time,
      description: 'When the listener started the song, in milliseconds since the Unix epoch. Default: now.',
    },
    once: { ...flag, description: 'Counts reports with the same song and `at` once, so that they can be repeated' },
    networkTag,
  },
);

export const playRoutes = {
  'GET /api/plays': {
    summary: 'List the songs a profile has played, with play counts, most played first',
    audience: 'listener',
    scope: 'limit',
    query: input({ profile }, paging),
    response: PlaysSchema,
  },
  'POST /api/plays': {
    summary: 'Record that a song was played',
    audience: 'listener',
    scope: 'unlimited',
    body: HeardBodySchema,
    response: WrittenSchema,
  },
  'POST /api/skips': {
    summary: 'Record that a listener skipped a song',
    audience: 'listener',
    scope: 'unlimited',
    body: HeardBodySchema,
    response: WrittenSchema,
  },
  'GET /api/bookmarks': {
    summary: 'List the positions at which a profile stopped listening, most recent first',
    audience: 'listener',
    scope: 'limit',
    query: input({ profile }),
    response: object(
      { bookmarks: array(BookmarkSchema) },
      { finished: array(FinishedSchema, { description: 'The recordings that it has finished, most recent first' }) },
    ),
  },
  'POST /api/bookmarks': {
    summary: 'Save positions in audiobooks and long recordings, or mark them as finished. Other songs are ignored.',
    audience: 'listener',
    scope: 'unlimited',
    body: input(
      { profile, places: array(PlaceSchema, { maxItems: PLACES_MAX }) },
      {
        sentAt: { ...time, description: "The client's current time, which corrects `at` if its clock is wrong" },
        networkTag,
      },
    ),
    bodyBytesMax: 160 * PLACES_MAX,
    response: WrittenSchema,
  },
  'GET /api/history': {
    summary: "Show whether a profile's listening history may be used for recommendations",
    audience: 'listener',
    scope: 'limit',
    query: input({ profile }),
    response: HistorySchema,
  },
  'GET /api/history/recent': {
    summary: 'List the songs and albums that a profile has played, most recent first',
    audience: 'listener',
    scope: 'chosen',
    query: input(
      { profile },
      { limit, library: recentLibrary, everyPlay: { ...flag, description: 'Whether to list a song for each play' } },
    ),
    response: RecentSchema,
  },
  'GET /api/history/top': {
    summary: "List a profile's most played songs, artists and albums in a period",
    audience: 'listener',
    scope: 'chosen',
    query: input(
      { profile },
      {
        from: { ...time, description: 'Start of the period, in milliseconds since the Unix epoch. Default: no start.' },
        to: { ...time, description: 'End of the period (exclusive). Default: no end.' },
        library: libraryId,
        limit,
      },
    ),
    response: TopSchema,
  },
  'POST /api/history': {
    summary: "Set whether a profile's listening history may be used for recommendations",
    audience: 'listener',
    scope: 'limit',
    body: input({ profile, counts: flag }),
    response: WrittenSchema,
  },
  'POST /api/history/forget': {
    summary: "Clear a profile's listening history, including skips. In an open house, this needs the computer's login.",
    audience: 'listener',
    scope: 'limit',
    body: input({ profile }),
    response: WrittenSchema,
  },
  'GET /api/privacy': {
    summary: "Show whether a profile's listening is private, and which computers ignore privacy settings",
    audience: 'listener',
    scope: 'none',
    query: input({ profile }),
    response: PrivacySchema,
  },
  'POST /api/privacy': {
    summary: "Set whether a profile's listening is private",
    audience: 'listener',
    scope: 'none',
    body: input({ profile, privateListening }),
    response: WrittenSchema,
  },
} as const satisfies Routes;
