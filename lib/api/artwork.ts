// Artwork and lyrics.
import { HTTP_PICTURE_SIDE_MAX } from '../limits.ts';
import { albumId, id, text, WrittenSchema } from './fields.ts';
import type { Routes } from './route.ts';
import { array, flag, type Infer, input, integer, nullable, number, object, oneOf } from './schema.ts';
import { SongParamsSchema } from './songs.ts';

const WordSchema = object(
  { startMs: { ...number({ minimum: 0 }), description: 'Time from the start of the song to this word' }, text },
  { endMs: { ...number({ minimum: 0 }), description: 'Time at which the word ends, if known' } },
);

const LyricsSchema = object(
  {
    synced: { ...flag, description: 'Whether every line has a timestamp' },
    lines: array(
      object(
        {
          startMs: {
            ...nullable(number({ minimum: 0 })),
            description: 'Time from the start of the song to this line; null if unknown',
          },
          text: text,
        },
        {
          words: {
            ...array(WordSchema),
            description:
              'Words or syllables with their own times, if known. Their texts add up to the text of the line.',
          },
        },
      ),
    ),
  },
  {
    language: { ...text, description: 'Language code from the tags, such as eng or de' },
    source: { ...oneOf(['lrclib']), description: 'The service to credit, if the lyrics were looked up' },
  },
);
export type LyricsJson = Infer<typeof LyricsSchema>;

export const artworkRoutes = {
  'GET /api/covers/:id': {
    summary: 'Get a cover, at its original size or scaled down',
    audience: 'party',
    scope: 'limit',
    params: input({ id: { ...id, description: 'ID of the cover, derived from its content' } }),
    query: input(
      {},
      {
        size: integer({
          minimum: 1,
          maximum: HTTP_PICTURE_SIDE_MAX,
          description: 'Longest side in pixels. Smaller images are not enlarged. Default: the original size.',
        }),
      },
    ),
    type: 'image/*',
  },
  'POST /api/albums/:id/cover/reject': {
    summary: "Remove an album's looked-up cover for the whole house, for good",
    audience: 'member',
    scope: 'limit',
    params: input({ id: albumId }),
    response: WrittenSchema,
  },
  // Without lyrics, the error's code says why. NOT_FOUND: there are none, or `lookup` in the status is false.
  // NOT_LOOKED_UP: the caller's listening is private, or the query has `lookup=false`.
  // INTERNET_FAILED: try again later.
  'GET /api/songs/:id/lyrics': {
    summary: "Get a song's lyrics, with timestamps if available",
    audience: 'listener',
    scope: 'limit',
    params: SongParamsSchema,
    query: input({}, { lookup: { ...flag, description: 'With false, LRCLIB is not asked. Default: true.' } }),
    response: LyricsSchema,
  },
  'POST /api/songs/:id/lyrics/lookup': {
    summary: "Get a song's lyrics, looking them up even if your listening is private",
    audience: 'listener',
    scope: 'limit',
    params: SongParamsSchema,
    response: LyricsSchema,
  },
  'POST /api/songs/:id/lyrics/reject': {
    summary: "Remove a song's looked-up lyrics for the whole house, for good",
    audience: 'member',
    scope: 'limit',
    params: SongParamsSchema,
    response: WrittenSchema,
  },
} as const satisfies Routes;
