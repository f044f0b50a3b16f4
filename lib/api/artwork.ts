// Artwork and lyrics.
import { HTTP_PICTURE_SIDE_MAX } from '../limits.ts';
import { id, text } from './fields.ts';
import type { Routes } from './route.ts';
import { array, flag, type Infer, input, integer, nullable, number, object } from './schema.ts';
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
  { language: { ...text, description: 'Language code from the tags, such as eng or de' } },
);
export type LyricsJson = Infer<typeof LyricsSchema>;

export const artworkRoutes = {
  'GET /api/covers/:id': {
    summary: 'Get a cover, at its original size or scaled down',
    audience: 'party',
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
  'GET /api/songs/:id/lyrics': {
    summary: "Get a song's lyrics, with timestamps if available",
    audience: 'listener',
    params: SongParamsSchema,
    response: LyricsSchema,
  },
} as const satisfies Routes;
