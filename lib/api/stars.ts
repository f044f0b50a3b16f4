// Starred songs, albums and artists.
import { HTTP_BODY_BYTES_MAX } from '../limits.ts';
import { albumIds, artistIds, count, id, paging, profile, songIds, text, time, WrittenSchema } from './fields.ts';
import type { Routes } from './route.ts';
import { array, flag, type Infer, input, object } from './schema.ts';
import { song } from './songs.ts';

const namedStars = array(object({ id: text, name: text, starredAtMs: time }));

const StarsSchema = object({
  total: { ...count, description: 'Number of starred songs' },
  stars: array(object({ songId: id, starredAtMs: time, song })),
  albums: { ...namedStars, description: 'All starred albums' },
  artists: { ...namedStars, description: 'All starred artists' },
});
export type StarsJson = Infer<typeof StarsSchema>;
export type StarJson = StarsJson['stars'][number];

export const starRoutes = {
  'GET /api/stars': {
    summary: 'List the starred songs, albums and artists of a profile. The latest come first.',
    audience: 'listener',
    query: input({ profile }, paging),
    response: StarsSchema,
  },
  'POST /api/stars': {
    summary: 'Star songs, albums and artists, or remove their stars',
    audience: 'member',
    body: input({ profile, starred: flag }, { songs: songIds, albums: albumIds, artists: artistIds }),
    bodyBytesMax: 3 * HTTP_BODY_BYTES_MAX,
    response: WrittenSchema,
  },
} as const satisfies Routes;
