// Songs and artists that a person has hidden.
import { HTTP_BODY_BYTES_MAX } from '../limits.ts';
import { artistIds, id, profile, songIds, text, time, WrittenSchema } from './fields.ts';
import type { Routes } from './route.ts';
import { array, flag, type Infer, input, object, oneOf } from './schema.ts';
import { song } from './songs.ts';

const HiddenSchema = object({
  hidden: array(object({ what: oneOf(['song', 'artist']), id: text, name: text, hiddenAtMs: time, song }), {
    description: 'Hidden songs and artists, most recent first',
  }),
  songs: array(id, { description: 'IDs of all songs to exclude: hidden songs and songs by hidden artists' }),
});
export type HiddenJson = Infer<typeof HiddenSchema>;

export const hiddenRoutes = {
  'GET /api/hidden': {
    summary: "List a profile's hidden songs and artists",
    audience: 'listener',
    query: input({ profile }),
    response: HiddenSchema,
  },
  'POST /api/hidden': {
    summary: 'Hide or unhide songs and artists for a profile',
    audience: 'member',
    body: input({ profile, hidden: flag }, { songs: songIds, artists: artistIds }),
    bodyBytesMax: 2 * HTTP_BODY_BYTES_MAX,
    response: WrittenSchema,
  },
} as const satisfies Routes;
