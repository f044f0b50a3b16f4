// Similar songs, radio, mixes and charts. Each song comes with the reason why it was chosen.
import { HTTP_BODY_BYTES_MAX, HTTP_SONGS_MAX, SUGGESTIONS_MAX } from '../limits.ts';
import { count, id, profile, songId, songIds, text } from './fields.ts';
import type { Routes } from './route.ts';
import { array, type Infer, input, integer, nullable, number, object, oneOf, string } from './schema.ts';
import { SongParamsSchema, SongSchema } from './songs.ts';

const time = { ...count, description: 'Milliseconds since 1970' };
const limit = integer({ minimum: 1, maximum: SUGGESTIONS_MAX });

/** Facts behind a suggestion, for clients that write the sentence themselves. */
const ReasonSchema = object(
  {
    kind: {
      ...oneOf(['start', 'sound', 'played', 'playlists', 'loved', 'artist', 'genre', 'favourite', 'both', 'rest']),
      description:
        'start: the radio or path begins with it. sound: sounds like `title`. played: was played in one go with `title`, `times` times. playlists: is in `times` ' +
        'playlists with `title`. loved: `person` loves both. artist: by the same artist. genre: says its genre and ' +
        'year. favourite: `person` loves it or played it often, last at `lastAtMs`. both: `person` plays it too. ' +
        'rest: nothing closer is left here.',
    },
  },
  {
    song: { ...songId, description: 'Song that `title` belongs to' },
    title: text,
    times: count,
    person: { ...text, description: 'Who did it most' },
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
      description: 'How much it sounds like the song at the beginning: 1 for the same sound. Null if not known.',
    },
  },
);
export type SuggestionJson = Infer<typeof SuggestionSchema>;

const SuggestionsSchema = array(SuggestionSchema, { description: 'The best come first' });

const listOptions = { limit, profile: { ...profile, description: 'Leaves out what this profile never wants to hear' } };

/** Kind of a mix with what its name tells of, so that clients can name it in their language. */
const mix = {
  id: { ...text, description: 'Names the mix on its day' },
  kind: {
    ...oneOf(['artist', 'forgotten', 'together', 'new', 'genre']),
    description:
      'artist: more like `name`, whose songs were played `times` times this week (0: drawn by lot). forgotten: favourites not heard for ' +
      'long. together: what `name` and this profile both play. new: never played here, and close to what this ' +
      'profile plays. genre: some songs of `name`.',
  },
  name: text,
  times: count,
  title: { ...text, description: 'Name in English' },
  songs: count,
  durationMs: count,
  covers: array(id),
};

const MixesSchema = object({
  day: { ...text, description: 'Day of the mixes, as 2026-12-24. Tomorrow there are others.' },
  mixes: array(object(mix)),
});
export type MixesJson = Infer<typeof MixesSchema>;

const MixSchema = object({
  day: text,
  mix: object(mix),
  suggestions: SuggestionsSchema,
  described: { ...count, description: 'Songs of the house whose sound is known' },
});
export type MixJson = Infer<typeof MixSchema>;

const ranked = { times: count, people: array(text, { description: 'Who played it, most often first' }) };

const ChartsSchema = object({
  fromMs: time,
  toMs: time,
  plays: count,
  durationMs: { ...count, description: 'Time that people listened' },
  songs: array(object({ song: SongSchema, ...ranked }), {
    description: 'Songs that were played most, the first one first',
  }),
  artists: array(object({ id: text, name: text, cover: nullable(id), ...ranked })),
});
export type ChartsJson = Infer<typeof ChartsSchema>;

export const recommendationRoutes = {
  'GET /api/songs/:id/similar': {
    summary: 'List songs like this one, each with the reason',
    audience: 'listener',
    params: SongParamsSchema,
    query: input({}, listOptions),
    response: SuggestionsSchema,
  },
  'GET /api/songs/:id/path': {
    summary: 'List songs that lead from this one to another, step by step',
    audience: 'listener',
    params: SongParamsSchema,
    query: input({ to: { ...songId, description: 'Song at the end of the path' } }, listOptions),
    response: SuggestionsSchema,
  },
  'POST /api/radio': {
    summary: 'Get the next songs of a radio. Ask again with what it played so far, and it never ends.',
    audience: 'listener',
    body: input(
      {
        from: array(string({ pattern: '^(al-|ar-|ge-|pl-)?[0-9a-f]{32}$' }), {
          minItems: 1,
          maxItems: HTTP_SONGS_MAX,
          description:
            'What the radio begins with: ids of songs, albums, artists and genres, and of playlists after "pl-"',
        }),
      },
      {
        profile,
        heard: { ...songIds, description: 'Songs that this radio had already, the latest last' },
        liked: { ...songIds, description: 'Songs that it should play more like' },
        skipped: { ...songIds, description: 'Songs that it should play less like' },
        far: integer({ minimum: 0, maximum: 100, description: 'How far from the beginning it may go. Default: 35.' }),
        limit,
      },
    ),
    // four lists of songs
    bodyBytesMax: 4 * HTTP_BODY_BYTES_MAX,
    response: SuggestionsSchema,
    uncounted: true,
  },
  'GET /api/mixes': {
    summary: 'List the mixes that were made for a profile today',
    audience: 'listener',
    query: input({ profile }),
    response: MixesSchema,
  },
  'GET /api/mixes/:id': {
    summary: 'Get one of these mixes with its songs',
    audience: 'listener',
    params: input({ id: string({ pattern: '^[a-z0-9-]{1,64}$' }) }),
    query: input({ profile }),
    response: MixSchema,
  },
  'GET /api/charts': {
    summary: 'List what this house played most',
    audience: 'listener',
    query: input(
      {},
      {
        from: {
          ...time,
          description: 'Start of the time to look at, in milliseconds since 1970. Default: the first of this month.',
        },
        to: { ...time, description: 'Its end. Default: now.' },
        limit,
      },
    ),
    response: ChartsSchema,
  },
} as const satisfies Routes;
