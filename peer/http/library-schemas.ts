// The JSON of albums, artists and genres, written as plain JSON Schema like schemas.ts.
import type { XStatic } from 'typebox/schema';
import { HTTP_PAGE_ALBUMS_MAX, HTTP_PAGE_SONGS_MAX, QUERY_CHARACTERS_MAX } from '../../lib/limits.ts';
import { PlaylistsSchema } from './routes/playlists.ts';
import { ID_PATTERN, SearchSchema, SongSchema } from './schemas.ts';

const text = { type: 'string' } as const;
const count = { type: 'integer', minimum: 0 } as const;
const id = { type: 'string', pattern: ID_PATTERN } as const;
const albumId = { type: 'string', pattern: '^al-[0-9a-f]{32}$' } as const;
const artistId = { type: 'string', pattern: '^ar-[0-9a-f]{32}$' } as const;
const genreId = { type: 'string', pattern: '^ge-[0-9a-f]{32}$' } as const;
const coverId = { anyOf: [id, { type: 'null' }], description: 'Id of the cover, for /api/covers/{id}; null without one' } as const;

const AlbumSchema = {
  type: 'object',
  required: [
    'id',
    'name',
    'artist',
    'artists',
    'year',
    'genres',
    'songs',
    'durationMs',
    'sizeBytes',
    'addedAtMs',
    'addedBy',
    'cover',
  ],
  properties: {
    id: albumId,
    name: text,
    artist: { ...text, description: 'Artist to show for the album; "Various Artists" for a compilation' },
    artists: {
      type: 'array',
      items: { type: 'object', required: ['id', 'name'], properties: { id: artistId, name: text } },
    },
    year: count,
    genres: { type: 'array', items: text },
    songs: count,
    durationMs: count,
    sizeBytes: count,
    addedAtMs: { ...count, description: 'Time when the latest song was added, in milliseconds since 1970' },
    addedBy: { anyOf: [id, { type: 'null' }], description: 'Id of the machine that added the latest song; null if unknown' },
    cover: coverId,
  },
} as const;
export type AlbumJson = XStatic<typeof AlbumSchema>;

const ArtistSchema = {
  type: 'object',
  required: ['id', 'name', 'albums', 'songs', 'cover'],
  properties: {
    id: artistId,
    name: text,
    albums: { ...count, description: 'Number of albums by this artist, without albums of others that they appear on' },
    songs: count,
    otherSongs: { ...count, description: 'Number of songs by this artist that are on no album' },
    cover: coverId,
    sort: { ...text, description: 'Name as lists are ordered by it, in lower case and without an article' },
  },
} as const;
export type ArtistJson = XStatic<typeof ArtistSchema>;

const GenreSchema = {
  type: 'object',
  required: ['id', 'name', 'songs'],
  properties: { id: genreId, name: text, songs: count, albums: count },
} as const;
export type GenreJson = XStatic<typeof GenreSchema>;

const albums = { type: 'array', items: AlbumSchema } as const;
const artists = { type: 'array', items: ArtistSchema } as const;

export const AlbumsSchema = {
  type: 'object',
  required: ['total', 'albums'],
  properties: { total: count, albums },
} as const;
export type AlbumsJson = XStatic<typeof AlbumsSchema>;
export const ArtistsSchema = {
  type: 'object',
  required: ['total', 'artists'],
  properties: { total: count, artists },
} as const;
export type ArtistsJson = XStatic<typeof ArtistsSchema>;
export const GenresSchema = {
  type: 'object',
  required: ['total', 'genres'],
  properties: { total: count, genres: { type: 'array', items: GenreSchema } },
} as const;
export type GenresJson = XStatic<typeof GenresSchema>;

/** A search for songs, with albums, artists and playlists where they were asked for. */
export const GroupedSearchSchema = {
  ...SearchSchema,
  properties: { ...SearchSchema.properties, albums, artists, playlists: PlaylistsSchema },
} as const;

const TrackSchema = {
  ...SongSchema,
  required: [...SongSchema.required, 'versions'],
  properties: {
    ...SongSchema.properties,
    versions: { type: 'array', items: id, description: 'Ids of other encodings of the same recording' },
  },
} as const;
export type TrackJson = XStatic<typeof TrackSchema>;

export const TracksSchema = {
  type: 'object',
  required: ['total', 'songs'],
  properties: { total: count, songs: { type: 'array', items: TrackSchema } },
} as const;
export type TracksJson = XStatic<typeof TracksSchema>;

export const AlbumPageSchema = {
  type: 'object',
  required: ['album', 'tracks'],
  properties: {
    album: AlbumSchema,
    tracks: { type: 'array', items: TrackSchema, description: 'Songs in order of disc and track' },
  },
} as const;
export type AlbumPageJson = XStatic<typeof AlbumPageSchema>;

export const ArtistPageSchema = {
  type: 'object',
  required: ['artist', 'albums', 'appearsOn'],
  properties: {
    artist: ArtistSchema,
    albums: { ...albums, description: 'Albums by this artist, in order of year' },
    appearsOn: { ...albums, description: 'Albums of others that this artist appears on, in order of year' },
  },
} as const;
export type ArtistPageJson = XStatic<typeof ArtistPageSchema>;

export const GenrePageSchema = {
  type: 'object',
  required: ['genre', 'total', 'albums'],
  properties: { genre: GenreSchema, total: { ...count, description: 'Number of albums with songs of this genre' }, albums },
} as const;
export type GenrePageJson = XStatic<typeof GenrePageSchema>;

const page = {
  limit: { type: 'integer', minimum: 1, maximum: HTTP_PAGE_ALBUMS_MAX, description: 'Default: 50' },
  offset: { ...count, description: 'Default: 0' },
} as const;
const q = { type: 'string', maxLength: QUERY_CHARACTERS_MAX, description: 'Words to find in the name' } as const;

export const TracksQuerySchema = {
  type: 'object',
  additionalProperties: false,
  properties: { ...page, limit: { ...page.limit, maximum: HTTP_PAGE_SONGS_MAX } },
} as const;
export const PageQuerySchema = { type: 'object', additionalProperties: false, properties: page } as const;
export const NamesQuerySchema = { type: 'object', additionalProperties: false, properties: { q, ...page } } as const;
export const AlbumsQuerySchema = {
  type: 'object',
  additionalProperties: false,
  properties: {
    q: { ...q, description: 'Words to find in the name of the album or its artist' },
    order: { type: 'string', pattern: '^(artist|name|newest|year|played|random)$', description: 'Default: artist' },
    seed: { ...count, description: 'Seed for order=random. The same seed gives the same order. Default: a new order for each request.' },
    artist: artistId,
    genre: genreId,
    ...page,
  },
} as const;

export const AlbumParamsSchema = {
  type: 'object',
  additionalProperties: false,
  required: ['id'],
  properties: { id: albumId },
} as const;
export const ArtistParamsSchema = {
  type: 'object',
  additionalProperties: false,
  required: ['id'],
  properties: { id: artistId },
} as const;
export const GenreParamsSchema = {
  type: 'object',
  additionalProperties: false,
  required: ['id'],
  properties: { id: genreId },
} as const;
