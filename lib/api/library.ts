// Albums, artists and genres.
import { HTTP_PAGE_ALBUMS_MAX, HTTP_PAGE_SONGS_MAX, QUERY_CHARACTERS_MAX } from '../limits.ts';
import { albumId, artistId, count, id, text } from './fields.ts';
import type { Routes } from './route.ts';
import { array, choice, extend, type Infer, input, integer, nullable, object, string } from './schema.ts';
import { SongSchema } from './songs.ts';

const genreId = string({ pattern: '^ge-[0-9a-f]{32}$' });
const coverId = { ...nullable(id), description: 'Id of the cover, for /api/covers/{id}; null without one' };

export const AlbumSchema = object({
  id: albumId,
  name: text,
  artist: { ...text, description: 'Artist to show for the album; "Various Artists" for a compilation' },
  artists: array(object({ id: artistId, name: text })),
  year: count,
  genres: array(text),
  songs: count,
  durationMs: count,
  sizeBytes: count,
  addedAtMs: { ...count, description: 'Time when the latest song was added, in milliseconds since 1970' },
  addedBy: { ...nullable(id), description: 'Id of the machine that added the latest song; null if unknown' },
  cover: coverId,
});
export type AlbumJson = Infer<typeof AlbumSchema>;

export const ArtistSchema = object(
  {
    id: artistId,
    name: text,
    albums: { ...count, description: 'Number of albums by this artist, without albums of others that they appear on' },
    songs: count,
    cover: coverId,
  },
  {
    otherSongs: { ...count, description: 'Number of songs by this artist that are on no album' },
    sort: { ...text, description: 'Name as lists are ordered by it, in lower case and without an article' },
  },
);
export type ArtistJson = Infer<typeof ArtistSchema>;

const GenreSchema = object({ id: genreId, name: text, songs: count }, { albums: count });
export type GenreJson = Infer<typeof GenreSchema>;

const albums = array(AlbumSchema);
const artists = array(ArtistSchema);

const AlbumsSchema = object({ total: count, albums });
export type AlbumsJson = Infer<typeof AlbumsSchema>;

const ArtistsSchema = object({ total: count, artists });
export type ArtistsJson = Infer<typeof ArtistsSchema>;

const GenresSchema = object({ total: count, genres: array(GenreSchema) });
export type GenresJson = Infer<typeof GenresSchema>;

const TrackSchema = extend(SongSchema, {
  versions: array(id, { description: 'Ids of other encodings of the same recording' }),
});
export type TrackJson = Infer<typeof TrackSchema>;

const TracksSchema = object({ total: count, songs: array(TrackSchema) });
export type TracksJson = Infer<typeof TracksSchema>;

const AlbumPageSchema = object({
  album: AlbumSchema,
  tracks: array(TrackSchema, { description: 'Songs in order of disc and track' }),
});
export type AlbumPageJson = Infer<typeof AlbumPageSchema>;

const ArtistPageSchema = object({
  artist: ArtistSchema,
  albums: { ...albums, description: 'Albums by this artist, in order of year' },
  appearsOn: { ...albums, description: 'Albums of others that this artist appears on, in order of year' },
});
export type ArtistPageJson = Infer<typeof ArtistPageSchema>;

const GenrePageSchema = object({
  genre: GenreSchema,
  total: { ...count, description: 'Number of albums with songs of this genre' },
  albums,
});
export type GenrePageJson = Infer<typeof GenrePageSchema>;

const page = {
  limit: integer({ minimum: 1, maximum: HTTP_PAGE_ALBUMS_MAX, description: 'Default: 50' }),
  offset: { ...count, description: 'Default: 0' },
};
const q = string({ maxLength: QUERY_CHARACTERS_MAX, description: 'Words to find in the name' });

const TracksQuerySchema = input({}, { ...page, limit: { ...page.limit, maximum: HTTP_PAGE_SONGS_MAX } });

const NamesQuerySchema = input({}, { q, ...page });

const ArtistParamsSchema = input({ id: artistId });

const GenreParamsSchema = input({ id: genreId });

export const libraryRoutes = {
  'GET /api/albums': {
    summary: 'List albums, page by page',
    audience: 'listener',
    query: input(
      {},
      {
        q: { ...q, description: 'Words to find in the name of the album or its artist' },
        order: { ...choice(['artist', 'name', 'newest', 'year', 'played', 'random']), description: 'Default: artist' },
        seed: {
          ...count,
          description:
            'Seed for order=random. The same seed gives the same order. Default: a new order for each request.',
        },
        artist: artistId,
        genre: genreId,
        ...page,
      },
    ),
    response: AlbumsSchema,
  },
  'GET /api/albums/:id': {
    summary: 'Get one album with its songs',
    audience: 'listener',
    params: input({ id: albumId }),
    response: AlbumPageSchema,
  },
  'GET /api/artists': {
    summary: 'List artists by name, page by page',
    audience: 'listener',
    query: NamesQuerySchema,
    response: ArtistsSchema,
  },
  'GET /api/artists/:id': {
    summary: 'Get one artist, with their own albums and the albums of others that they appear on',
    audience: 'listener',
    params: ArtistParamsSchema,
    response: ArtistPageSchema,
  },
  'GET /api/artists/:id/songs': {
    summary: 'List the songs of one artist: first their own albums by year, then their other songs',
    audience: 'listener',
    params: ArtistParamsSchema,
    query: TracksQuerySchema,
    response: TracksSchema,
  },
  'GET /api/genres': {
    summary: 'List genres by name, page by page',
    audience: 'listener',
    query: NamesQuerySchema,
    response: GenresSchema,
  },
  'GET /api/genres/:id': {
    summary: 'Get one genre with its albums, page by page',
    audience: 'listener',
    params: GenreParamsSchema,
    query: input({}, page),
    response: GenrePageSchema,
  },
  'GET /api/genres/:id/songs': {
    summary: 'List the songs of one genre, in a mixed order that stays the same',
    audience: 'listener',
    params: GenreParamsSchema,
    query: TracksQuerySchema,
    response: TracksSchema,
  },
} as const satisfies Routes;
