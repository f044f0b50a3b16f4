// Similar songs, radio, mixes and charts. Each song comes with the reason why it was chosen.
import { HTTP_BODY_BYTES_MAX, HTTP_SONGS_MAX, SUGGESTIONS_MAX } from '../limits.ts';
import { count, id, libraryId, originalsOn, profile, songId, songIds, text } from './fields.ts';
import type { Routes } from './route.ts';
import { array, extensible, type Infer, input, integer, nullable, number, object, oneOf, string } from './schema.ts';
import { SongParamsSchema, SongSchema } from './songs.ts';
import { ArtistParamsSchema } from './library.ts';

const time = { ...count, description: 'Milliseconds since the Unix epoch' };
const limit = integer({ minimum: 1, maximum: SUGGESTIONS_MAX });

export const radioSeed = string({ pattern: '^(al-|ar-|ge-|pl-)?[0-9a-f]{32}$' });

/** Facts behind a suggestion, for clients that write the sentence themselves. */
export const ReasonSchema = object(
  {
    kind: {
      ...extensible(['start', 'sound', 'played', 'playlists', 'loved', 'artist', 'genre', 'favourite', 'both', 'rest']),
      description:
        'start: the first song of the radio or path. sound: sounds like `title`. played: played in the same session as `title`, `times` times. playlists: is in `times` ' +
        'playlists with `title`. loved: `person` likes both. artist: by the same artist. genre: chosen for its genre and ' +
        'year. favourite: `person` likes it or played it often, most recently at `lastAtMs`. both: `person` plays it too. ' +
        'rest: no closer matches are left.',
    },
  },
  {
    song: { ...songId, description: 'Song that `title` refers to' },
    title: text,
    times: count,
    person: { ...text, description: 'Person who contributed most to this reason' },
    genre: text,
    year: count,
    lastAtMs: time,
  },
);
export type ReasonJson = Infer<typeof ReasonSchema>;

const SuggestionSchema = object(
  {
    song: SongSchema,
    why: { ...text, description: 'Reason in English, such as "sounds like Slack Water"' },
    reason: ReasonSchema,
  },
  {
    likeness: {
      ...nullable(number()),
      description: 'Audio similarity to the starting song, where 1 is identical; null if unknown',
    },
  },
);
export type SuggestionJson = Infer<typeof SuggestionSchema>;

const SuggestionsSchema = array(SuggestionSchema, { description: 'Best matches first' });

const listOptions = { limit, profile: { ...profile, description: "Excludes this profile's hidden songs" } };

/** Kind of a mix with what its name tells of, so that clients can name it in their language. */
const mix = {
  id: { ...text, description: 'Identifies the mix within its day' },
  kind: {
    ...oneOf(['artist', 'forgotten', 'together', 'new', 'genre']),
    description:
      'artist: more like `name`, whose songs were played `times` times this week (0 if picked at random). forgotten: favourites not played for a ' +
      'long time. together: songs that both `name` and this profile play. new: unplayed songs similar to what this ' +
      'profile plays. genre: a selection from the genre `name`.',
  },
  name: text,
  times: count,
  title: { ...text, description: 'Name in English' },
  songs: count,
  durationMs: count,
  covers: array(id),
};

export const MixSummarySchema = object(mix, {
  key: { ...text, description: 'Can be used instead of `id`, and still means this mix after the mixes have changed' },
});

const MixesSchema = object({
  day: { ...text, description: 'Date of the mixes, such as 2026-12-24. Mixes change daily.' },
  mixes: array(MixSummarySchema),
});
export type MixesJson = Infer<typeof MixesSchema>;

const MixSchema = object({
  day: text,
  mix: MixSummarySchema,
  suggestions: SuggestionsSchema,
  described: { ...count, description: 'Songs in the library whose audio has been analysed' },
});
export type MixJson = Infer<typeof MixSchema>;

const ranked = { times: count, people: array(text, { description: 'People who played it, most plays first' }) };

const ChartsSchema = object({
  fromMs: time,
  toMs: time,
  plays: count,
  durationMs: { ...count, description: 'Total listening time' },
  songs: array(object({ song: SongSchema, ...ranked }), {
    description: 'Most played songs, in descending order',
  }),
  artists: array(object({ id: text, name: text, cover: nullable(id), ...ranked })),
});
export type ChartsJson = Infer<typeof ChartsSchema>;

const mixLibrary = {
  ...libraryId,
  description: 'Keeps only the songs of this library. Mixes are made from Music, or the libraries of a limited person.',
};

export const recommendationRoutes = {
  'GET /api/songs/:id/similar': {
    summary: 'List similar songs, each with a reason',
    audience: 'listener',
    scope: 'limit',
    params: SongParamsSchema,
    query: input({}, listOptions),
    response: SuggestionsSchema,
  },
  'GET /api/songs/:id/path': {
    summary: 'List songs that form a gradual transition from this song to another',
    audience: 'listener',
    scope: 'limit',
    params: SongParamsSchema,
    query: input({ to: { ...songId, description: 'Song at the end of the path' } }, listOptions),
    response: SuggestionsSchema,
  },
  'GET /api/artists/:id/top': {
    summary: "List an artist's most played songs, without other people's private listening",
    audience: 'listener',
    scope: 'chosen',
    params: ArtistParamsSchema,
    query: input({}, { ...listOptions, library: libraryId }),
    response: array(SongSchema),
  },
  'POST /api/radio': {
    summary: 'Get the next songs for a radio. For endless playback, call again with the songs played so far.',
    audience: 'listener',
    scope: 'limit',
    body: input(
      {
        from: array(radioSeed, {
          minItems: 1,
          maxItems: HTTP_SONGS_MAX,
          description:
            'Seeds for the radio: IDs of songs, albums, artists and genres, or playlist IDs prefixed with "pl-"',
        }),
      },
      {
        profile,
        heard: { ...songIds, description: 'Songs this radio has already played, most recent last' },
        liked: { ...songIds, description: 'Play more songs like these' },
        skipped: { ...songIds, description: 'Play fewer songs like these' },
        far: integer({
          minimum: 0,
          maximum: 100,
          description: 'How far the radio may stray from its seeds. Default: 35.',
        }),
        limit,
      },
    ),
    // four lists of songs
    bodyBytesMax: 4 * HTTP_BODY_BYTES_MAX,
    response: SuggestionsSchema,
    uncounted: true,
  },
  'GET /api/mixes': {
    summary: "List today's mixes for a profile",
    audience: 'listener',
    scope: 'chosen',
    query: input({ profile }, { library: mixLibrary }),
    response: MixesSchema,
  },
  'GET /api/mixes/:id': {
    summary: 'Get a mix with its songs',
    audience: 'listener',
    scope: 'chosen',
    params: input({ id: string({ pattern: '^[a-z0-9-]{1,64}$' }) }),
    query: input({ profile }, { library: mixLibrary }),
    response: MixSchema,
  },
  'GET /api/charts': {
    summary: 'List the most played music across all computers',
    audience: 'listener',
    scope: 'chosen',
    query: input(
      {},
      {
        from: {
          ...time,
          description: 'Start of the period, in milliseconds since the Unix epoch. Default: the first of this month.',
        },
        to: { ...time, description: 'End of the period. Default: now.' },
        computer: originalsOn,
        library: libraryId,
        limit,
      },
    ),
    response: ChartsSchema,
  },
} as const satisfies Routes;
