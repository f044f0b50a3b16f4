// Artwork and lyrics.
import { HTTP_PICTURE_SIDE_MAX } from '../limits.ts';
import { id, text } from './fields.ts';
import type { Routes } from './route.ts';
import { array, flag, type Infer, input, integer, nullable, number, object } from './schema.ts';
import { SongParamsSchema } from './songs.ts';

const LyricsSchema = object(
  {
    synced: { ...flag, description: 'Whether every line has a time' },
    lines: array(
      object({
        startMs: {
          ...nullable(number({ minimum: 0 })),
          description: 'Time from the start of the song to this line; null if unknown',
        },
        text: text,
      }),
    ),
  },
  { language: { ...text, description: 'Language as the tags name it, such as eng or de' } },
);
export type LyricsJson = Infer<typeof LyricsSchema>;

export const artworkRoutes = {
  'GET /api/covers/:id': {
    summary: 'Get a cover, in its original size or smaller',
    audience: 'party',
    params: input({ id: { ...id, description: 'Id of the cover, derived from its content' } }),
    query: input(
      {},
      {
        size: integer({
          minimum: 1,
          maximum: HTTP_PICTURE_SIDE_MAX,
          description:
            'Longest side in pixels. Smaller pictures are not enlarged. Default: the picture as it was saved.',
        }),
      },
    ),
    type: 'image/*',
  },
  'GET /api/songs/:id/lyrics': {
    summary: 'Get the lyrics of a song, with the time of each line if known',
    audience: 'listener',
    params: SongParamsSchema,
    response: LyricsSchema,
  },
} as const satisfies Routes;
