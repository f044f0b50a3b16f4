// The music that a person has hidden, and whether explicit songs play for them.
import { HTTP_BODY_BYTES_MAX, HTTP_SONGS_MAX } from '../limits.ts';
import { albumId, albumIds, artistIds, genreIds, id, profile, songIds, text, time, WrittenSchema } from './fields.ts';
import type { Routes } from './route.ts';
import { array, extensible, flag, type Infer, input, object } from './schema.ts';
import { song } from './songs.ts';

const what = extensible(['song', 'artist', 'album', 'genre', 'computer', 'playlist']);
const sourceIds = array(id, { maxItems: HTTP_SONGS_MAX });

const HiddenSchema = object(
  {
    hidden: array(object({ what, id: text, name: text, hiddenAtMs: time, song }), {
      description: 'Hidden songs, artists, albums, genres, computers and playlists, most recent first',
    }),
    songs: array(id, { description: 'IDs of all songs to exclude: hidden songs and songs by hidden artists' }),
  },
  {
    notShuffled: array(id, {
      description: 'IDs of the songs of hidden albums, genres, computers and playlists, which play only when chosen',
    }),
    notSuggested: array(albumId, { description: 'IDs of the albums that have only such songs' }),
    explicitOff: { ...flag, description: 'Set if explicit songs are turned off; see POST /api/explicit/check' },
  },
);
export type HiddenJson = Infer<typeof HiddenSchema>;

export const hiddenRoutes = {
  'GET /api/hidden': {
    summary: "List a profile's hidden music",
    audience: 'listener',
    scope: 'limit',
    query: input({ profile }),
    response: HiddenSchema,
  },
  'POST /api/hidden': {
    summary: 'Hide or unhide songs, artists, albums, genres, computers and playlists for a profile',
    audience: 'member',
    scope: 'limit',
    body: input(
      { profile, hidden: flag },
      {
        songs: songIds,
        artists: artistIds,
        albums: albumIds,
        genres: genreIds,
        computers: sourceIds,
        playlists: sourceIds,
      },
    ),
    bodyBytesMax: 2 * HTTP_BODY_BYTES_MAX,
    response: WrittenSchema,
  },
  'GET /api/explicit': {
    summary: 'Show whether explicit songs play for a profile',
    audience: 'listener',
    scope: 'limit',
    query: input({ profile }),
    response: object({
      allowed: flag,
      locked: { ...flag, description: 'Whether only an owner can allow them again' },
    }),
  },
  'POST /api/explicit': {
    summary: 'Turn explicit songs on or off for your profile',
    audience: 'listener',
    scope: 'limit',
    body: input({ profile, allowed: flag }),
    response: WrittenSchema,
  },
  'POST /api/explicit/check': {
    summary: 'List those of some songs that are turned off for a profile, with their clean versions',
    audience: 'listener',
    scope: 'limit',
    uncounted: true,
    body: input({ profile, songs: songIds }),
    bodyBytesMax: 2 * HTTP_BODY_BYTES_MAX,
    response: array(object({ id, clean: song })),
  },
} as const satisfies Routes;
