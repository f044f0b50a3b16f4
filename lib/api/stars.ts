// Starred songs, albums and artists.
import { HTTP_BODY_BYTES_MAX } from '../limits.ts';
import {
  albumIds,
  artistIds,
  count,
  id,
  networkTag,
  paging,
  profile,
  songIds,
  text,
  time,
  WrittenSchema,
} from './fields.ts';
import type { Routes } from './route.ts';
import { array, flag, type Infer, input, object } from './schema.ts';
import { missing, song } from './songs.ts';

const namedStars = array(object({ id: text, name: text, starredAtMs: time }));

const otherIds = array(id, {
  description: 'IDs of the same recording on other albums and in other files, including deleted ones; absent if none',
});

const StarsSchema = object({
  total: { ...count, description: 'Number of liked songs' },
  stars: array(object({ songId: id, starredAtMs: time, song }, { missing, otherIds })),
  albums: { ...namedStars, description: 'All liked albums' },
  artists: { ...namedStars, description: 'All liked artists' },
});
export type StarsJson = Infer<typeof StarsSchema>;
export type StarJson = StarsJson['stars'][number];

export const starRoutes = {
  'GET /api/stars': {
    summary: "List a profile's liked songs, albums and artists, most recent first",
    audience: 'listener',
    scope: 'limit',
    query: input({ profile }, paging),
    response: StarsSchema,
  },
  'GET /api/stars/ids': {
    summary: 'List the IDs of everything that a profile likes',
    audience: 'listener',
    scope: 'limit',
    query: input({ profile }),
    response: object({
      songs: array(id, { description: 'Every ID of each liked recording, in no particular order' }),
      albums: array(text),
      artists: array(text),
    }),
  },
  'POST /api/stars': {
    summary: 'Like or unlike songs, albums and artists',
    audience: 'member',
    scope: 'unlimited',
    body: input(
      { profile, starred: flag },
      {
        songs: songIds,
        albums: albumIds,
        artists: artistIds,
        networkTag,
        at: { ...time, description: 'When this was done. Default: now.' },
        isUndo: { ...flag, description: 'True to give likes that were just removed their dates back' },
      },
    ),
    bodyBytesMax: 3 * HTTP_BODY_BYTES_MAX,
    response: WrittenSchema,
  },
} as const satisfies Routes;
