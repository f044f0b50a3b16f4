// Search across songs, albums, artists, genres and playlists.
import { HTTP_PAGE_SONGS_MAX, QUERY_CHARACTERS_MAX } from '../limits.ts';
import { count } from './fields.ts';
import { AlbumSchema, ArtistSchema, GenreSchema } from './library.ts';
import { PlaylistsSchema } from './playlists.ts';
import type { Routes } from './route.ts';
import { array, choice, extend, flag, type Infer, input, integer, nullable, object, string } from './schema.ts';
import { SongSchema } from './songs.ts';
import { folderParents, FolderSchema } from './tree.ts';

const SearchSchema = object({
  total: { ...nullable(count), description: 'Number of matching songs; null if unknown' },
  songs: array(SongSchema),
});
export type SearchJson = Infer<typeof SearchSchema>;

const foundNames = {
  folders: array(extend(FolderSchema, { parents: folderParents }), {
    description: 'On the first page: up to `limit` shown folders with these words. Absent if there are none.',
  }),
  byFileName: array(SongSchema, {
    description: 'Likewise, further songs that only match with the name of a shown file. `total` leaves them out.',
  }),
};
const FoundNamesSchema = object({}, foundNames);
export type FoundNamesJson = Infer<typeof FoundNamesSchema>;

/** A search for songs, with albums, artists, genres and playlists where they were asked for. */
const GroupedSearchSchema = extend(
  SearchSchema,
  {},
  {
    albums: array(AlbumSchema),
    artists: array(ArtistSchema),
    genres: array(GenreSchema),
    playlists: PlaylistsSchema,
    ...foundNames,
    areNamesPending: { ...flag, description: 'Set if `names=ifReady` has left out `folders` and `byFileName`' },
  },
);

export const searchRoutes = {
  'GET /api/search': {
    summary: 'Search for songs that match all the words, best matches first',
    audience: 'listener',
    scope: 'limit',
    query: input(
      {},
      {
        q: string({
          maxLength: QUERY_CHARACTERS_MAX,
          description: 'Words to search for. Default: all songs, ordered by artist and album.',
        }),
        limit: integer({ minimum: 1, maximum: HTTP_PAGE_SONGS_MAX }),
        offset: integer({ minimum: 0 }),
        groups: {
          ...flag,
          description: 'Whether to also return the top few matching albums, artists, genres and playlists',
        },
        names: {
          ...choice(['always', 'ifReady', 'never']),
          description:
            'Whether to also search the names of shown folders and files, which can take seconds after a start. ' +
            '`ifReady` only waits for that if nothing else is found. Default: `always`.',
        },
      },
    ),
    response: GroupedSearchSchema,
  },
} as const satisfies Routes;
