// Composers and their songs.
import { HTTP_PAGE_ALBUMS_MAX, HTTP_PAGE_SONGS_MAX, QUERY_CHARACTERS_MAX } from '../limits.ts';
import { albumId, count, id, libraryId, text } from './fields.ts';
import { TrackSchema } from './library.ts';
import type { Routes } from './route.ts';
import { array, flag, type Infer, input, integer, nullable, object, string } from './schema.ts';

const composerId = string({ pattern: '^co-[0-9a-f]{32}$' });

const ComposerSchema = object({
  id: composerId,
  name: text,
  songs: count,
  cover: { ...nullable(id), description: 'The cover of one of their songs; null if none has one' },
});
export type ComposerJson = Infer<typeof ComposerSchema>;

const WorkSchema = object({
  name: text,
  recordings: array(
    object({
      albumId,
      album: text,
      artist: { ...text, description: 'The performers of its first movement' },
      year: count,
      cover: nullable(id),
      durationMs: count,
      songs: array(id, { description: 'Its movements, in order' }),
    }),
    { description: 'The oldest album first' },
  ),
});
export type WorkJson = Infer<typeof WorkSchema>;

const libraryAndPage = (maximum: number) => ({
  library: libraryId,
  limit: integer({ minimum: 1, maximum, description: 'Default: 50' }),
  offset: { ...count, description: 'Default: 0' },
});

export const composerRoutes = {
  'GET /api/composers': {
    summary: 'List the composers of music by name (paginated)',
    audience: 'listener',
    scope: 'chosen',
    query: input(
      {},
      {
        q: string({ maxLength: QUERY_CHARACTERS_MAX, description: 'Words to search for in the name' }),
        ...libraryAndPage(HTTP_PAGE_ALBUMS_MAX),
      },
    ),
    response: object({ total: count, composers: array(ComposerSchema) }),
  },
  'GET /api/composers/:id': {
    summary: 'Get a composer with their songs, album by album (paginated)',
    audience: 'listener',
    scope: 'chosen',
    params: input({ id: composerId }),
    query: input(
      {},
      {
        works: { ...flag, description: 'Whether to add all their works, by name' },
        otherSongs: { ...flag, description: 'Whether to list only the songs that are part of no work' },
        ...libraryAndPage(HTTP_PAGE_SONGS_MAX),
      },
    ),
    response: object(
      { composer: ComposerSchema, total: count, songs: array(TrackSchema) },
      { works: array(WorkSchema) },
    ),
  },
} as const satisfies Routes;
