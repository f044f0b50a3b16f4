// The JSON of suggestions: similar songs, radio, mixes and charts, each song with the reason why it is there.
import type { XStatic } from 'typebox/schema';
import { HTTP_SONGS_MAX, SUGGESTIONS_MAX } from '../../lib/limits.ts';
import { profile } from './routes/fields.ts';
import { ID_PATTERN, SongSchema } from './schemas.ts';

const text = { type: 'string' } as const;
const count = { type: 'integer', minimum: 0 } as const;
const id = { type: 'string', pattern: ID_PATTERN } as const;
const time = { ...count, description: 'Milliseconds since 1970' } as const;
const songIds = { type: 'array', items: id, maxItems: HTTP_SONGS_MAX } as const;
const limit = { type: 'integer', minimum: 1, maximum: SUGGESTIONS_MAX } as const;

/** Facts behind a suggestion, for clients that write the sentence themselves. */
const ReasonSchema = {
  type: 'object',
  required: ['kind'],
  properties: {
    kind: {
      enum: ['start', 'sound', 'played', 'playlists', 'loved', 'artist', 'genre', 'favourite', 'both', 'rest'],
      description:
        'start: the radio or path begins with it. sound: sounds like `title`. played: was played in one go with `title`, `times` times. playlists: is in `times` ' +
        'playlists with `title`. loved: `person` loves both. artist: by the same artist. genre: says its genre and ' +
        'year. favourite: `person` loves it or played it often, last at `lastAtMs`. both: `person` plays it too. ' +
        'rest: nothing closer is left here.',
    },
    song: { ...id, description: 'Song that `title` belongs to' },
    title: text,
    times: count,
    person: { ...text, description: 'Who did it most' },
    genre: text,
    year: count,
    lastAtMs: time,
  },
} as const;
export type ReasonJson = XStatic<typeof ReasonSchema>;

const SuggestionSchema = {
  type: 'object',
  required: ['song', 'why', 'reason'],
  properties: {
    song: SongSchema,
    why: { ...text, description: 'Reason in English, such as "sounds like Slack Water"' },
    reason: ReasonSchema,
    likeness: {
      anyOf: [{ type: 'number' }, { type: 'null' }],
      description: 'How much it sounds like the song at the beginning: 1 for the same sound. Null if not known.',
    },
  },
} as const;
export type SuggestionJson = XStatic<typeof SuggestionSchema>;

export const SuggestionsSchema = {
  type: 'array',
  items: SuggestionSchema,
  description: 'The best come first',
} as const;

export const SimilarQuerySchema = {
  type: 'object',
  additionalProperties: false,
  properties: { limit, profile: { ...profile, description: 'Leaves out what this profile never wants to hear' } },
} as const;

export const PathQuerySchema = {
  type: 'object',
  additionalProperties: false,
  required: ['to'],
  properties: { ...SimilarQuerySchema.properties, to: { ...id, description: 'Song at the end of the path' } },
} as const;

export const RadioBodySchema = {
  type: 'object',
  additionalProperties: false,
  required: ['from'],
  properties: {
    from: {
      type: 'array',
      items: { type: 'string', pattern: '^(al-|ar-|ge-|pl-)?[0-9a-f]{32}$' },
      minItems: 1,
      maxItems: HTTP_SONGS_MAX,
      description: 'What the radio begins with: ids of songs, albums, artists and genres, and of playlists after "pl-"',
    },
    profile,
    heard: { ...songIds, description: 'Songs that this radio had already, the latest last' },
    liked: { ...songIds, description: 'Songs that it should play more like' },
    skipped: { ...songIds, description: 'Songs that it should play less like' },
    far: {
      type: 'integer',
      minimum: 0,
      maximum: 100,
      description: 'How far from the beginning it may go. Default: 35.',
    },
    limit,
  },
} as const;

export const ProfileInputSchema = {
  type: 'object',
  additionalProperties: false,
  required: ['profile'],
  properties: { profile },
} as const;

/** Kind of a mix with what its name tells of, so that clients can name it in their language. */
const mix = {
  id: { ...text, description: 'Names the mix on its day' },
  kind: {
    enum: ['artist', 'forgotten', 'together', 'new', 'genre'],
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
  covers: { type: 'array', items: id },
} as const;
const mixRequired = ['id', 'kind', 'name', 'times', 'title', 'songs', 'durationMs', 'covers'] as const;

export const MixesSchema = {
  type: 'object',
  required: ['day', 'mixes'],
  properties: {
    day: { ...text, description: 'Day of the mixes, as 2026-12-24. Tomorrow there are others.' },
    mixes: { type: 'array', items: { type: 'object', required: mixRequired, properties: mix } },
  },
} as const;
export type MixesJson = XStatic<typeof MixesSchema>;

export const MixParamsSchema = {
  type: 'object',
  additionalProperties: false,
  required: ['id'],
  properties: { id: { type: 'string', pattern: '^[a-z0-9-]{1,64}$' } },
} as const;

export const MixSchema = {
  type: 'object',
  required: ['day', 'mix', 'suggestions', 'described'],
  properties: {
    day: text,
    mix: { type: 'object', required: mixRequired, properties: mix },
    suggestions: SuggestionsSchema,
    described: { ...count, description: 'Songs of the house whose sound is known' },
  },
} as const;
export type MixJson = XStatic<typeof MixSchema>;

export const ChartsQuerySchema = {
  type: 'object',
  additionalProperties: false,
  properties: {
    from: {
      ...time,
      description: 'Start of the time to look at, in milliseconds since 1970. Default: the first of this month.',
    },
    to: { ...time, description: 'Its end. Default: now.' },
    limit,
  },
} as const;

const ranked = {
  times: count,
  people: { type: 'array', items: text, description: 'Who played it, most often first' },
} as const;

export const ChartsSchema = {
  type: 'object',
  required: ['fromMs', 'toMs', 'plays', 'durationMs', 'songs', 'artists'],
  properties: {
    fromMs: time,
    toMs: time,
    plays: count,
    durationMs: { ...count, description: 'Time that people listened' },
    songs: {
      type: 'array',
      items: { type: 'object', required: ['song', 'times', 'people'], properties: { song: SongSchema, ...ranked } },
      description: 'Songs that were played most, the first one first',
    },
    artists: {
      type: 'array',
      items: {
        type: 'object',
        required: ['id', 'name', 'cover', 'times', 'people'],
        properties: { id: text, name: text, cover: { anyOf: [id, { type: 'null' }] }, ...ranked },
      },
    },
  },
} as const;
export type ChartsJson = XStatic<typeof ChartsSchema>;

export const HistorySchema = {
  type: 'object',
  required: ['counts', 'plays'],
  properties: {
    counts: { type: 'boolean', description: 'Whether suggestions may use what this profile hears' },
    plays: { ...count, description: 'How often this profile played a song since it last cleared its history' },
  },
} as const;
export type HistoryJson = XStatic<typeof HistorySchema>;

export const HistoryBodySchema = {
  type: 'object',
  additionalProperties: false,
  required: ['profile', 'counts'],
  properties: { profile, counts: { type: 'boolean' } },
} as const;
