// Albums, artists and genres.
import { HTTP_BODY_BYTES_MAX, HTTP_PAGE_ALBUMS_MAX, HTTP_PAGE_SONGS_MAX, QUERY_CHARACTERS_MAX } from '../limits.ts';
import { albumId, artistId, count, genreId, id, libraryId, originalsOn, profile, songIds, text } from './fields.ts';
import type { Routes } from './route.ts';
import { array, choice, extend, flag, type Infer, input, integer, nullable, object, string } from './schema.ts';
import { chapters, SongSchema } from './songs.ts';

const coverId = { ...nullable(id), description: 'Cover ID, for /api/covers/{id}; null if there is no cover' };
const sortName = { ...text, description: 'Sort name as tagged, such as "Abel, Zora"' };
const date = { ...text, description: 'YYYY, YYYY-MM or YYYY-MM-DD' };
/** Off by default, because commands up to release 0.8 apply their changes to whichever match these lists return. */
const respell = {
  ...flag,
  description: 'Whether `q` forgives typos and a space more or less, as /api/search does. Exact matches come first.',
};

export const AlbumSchema = object(
  {
    id: albumId,
    name: text,
    artist: { ...text, description: 'Artist to show for the album; "Various Artists" for a compilation' },
    artists: array(object({ id: artistId, name: text })),
    year: count,
    genres: array(text),
    songs: count,
    durationMs: count,
    sizeBytes: count,
    addedAtMs: { ...count, description: 'When the most recent song was added, in milliseconds since the Unix epoch' },
    addedBy: { ...nullable(id), description: 'ID of the computer that added the most recent song; null if unknown' },
    cover: coverId,
  },
  {
    sortName,
    musicBrainzId: { ...text, description: 'MusicBrainz release ID, as a UUID' },
    coverSource: { ...choice(['coverArtArchive']), description: 'Present if the cover was found online' },
    isCompilation: flag,
    version: { ...text, description: 'Edition, such as "Deluxe Edition", or the date of a concert' },
    releaseDate: date,
    originalReleaseDate: date,
    releaseTypes: array(text),
    recordLabels: array(text),
    moods: array(text),
    explicitStatus: choice(['explicit', 'clean']),
    discTitles: array(object({ disc: count, title: text })),
    narrators: array(text, { description: 'The people who read a book' }),
    series: object({
      name: text,
      part: { ...text, description: 'The number of the book in its series, such as "2.5"; empty if unknown' },
    }),
    leftMs: {
      ...count,
      description: 'With `progressOf`: the time left in a book that the profile has begun; 0 if it is finished',
    },
  },
);
export type AlbumJson = Infer<typeof AlbumSchema>;

export const ArtistSchema = object(
  {
    id: artistId,
    name: text,
    albums: { ...count, description: 'Number of albums by this artist, excluding albums they only appear on' },
    songs: count,
    cover: coverId,
  },
  {
    picture: { ...id, description: "ID of the artist's own picture, which is then also the cover" },
    songCover: { ...id, description: 'If `cover` is null: the cover of one of their songs, such as on a compilation' },
    otherSongs: { ...count, description: 'Number of songs by this artist that are not on an album' },
    sort: { ...text, description: 'Sort name: lower case, without a leading article' },
    sortName,
    musicBrainzId: { ...text, description: 'MusicBrainz artist ID, as a UUID' },
  },
);
export type ArtistJson = Infer<typeof ArtistSchema>;

export const GenreSchema = object(
  { id: genreId, name: text, songs: count },
  {
    albums: count,
    covers: array(id, { description: 'In the list of genres: the covers of up to three recent albums' }),
  },
);
export type GenreJson = Infer<typeof GenreSchema>;

const LibrarySchema = object(
  {
    id: { ...count, description: 'The same on every computer: 1 for Music, 2 for Books, and a hash of any other name' },
    name: { ...text, description: 'In English for Music and Books' },
    kind: choice(['music', 'books', 'named']),
    songs: count,
  },
  { hasBooks: { ...flag, description: 'Present if a named library has audiobooks or podcasts' } },
);
export type LibraryJson = Infer<typeof LibrarySchema>;

const DecadeSchema = object({
  decade: { ...count, description: 'Its first year, such as 1990' },
  albums: count,
  covers: array(id, { description: 'The covers of up to three of its albums' }),
});

const albums = array(AlbumSchema);
const artists = array(ArtistSchema);

const letters = array(object({ letter: text, offset: count }), {
  description: 'With `letters`: where each initial letter begins in the whole list, as in /api/songs/letters',
});

const AlbumsSchema = object({ total: count, albums }, { letters });
export type AlbumsJson = Infer<typeof AlbumsSchema>;

const ArtistsSchema = object({ total: count, artists }, { letters });
export type ArtistsJson = Infer<typeof ArtistsSchema>;

const GenresSchema = object({ total: count, genres: array(GenreSchema) });
export type GenresJson = Infer<typeof GenresSchema>;

export const TrackSchema = extend(
  SongSchema,
  { versions: array(id, { description: 'IDs of other encodings of the same recording' }) },
  { date: { ...text, description: "An episode's day as YYYY-MM-DD, from its tags or file name; absent otherwise" } },
);
export type TrackJson = Infer<typeof TrackSchema>;

export const TracksSchema = object({ total: count, songs: array(TrackSchema) });
export type TracksJson = Infer<typeof TracksSchema>;

const AlbumPageSchema = object(
  {
    album: AlbumSchema,
    tracks: array(TrackSchema, { description: 'Songs, sorted by disc and track' }),
  },
  {
    otherVersions: array(AlbumSchema, { description: 'Absent if the artist has no other album of this name' }),
    splitInto: array(albumId, { description: 'If the requested ID is that of an album that was split: all its parts' }),
  },
);
export type AlbumPageJson = Infer<typeof AlbumPageSchema>;

const FileChaptersSchema = object({ id, chapters });
export type FileChaptersJson = Infer<typeof FileChaptersSchema>;

const ArtistPageSchema = object({
  artist: ArtistSchema,
  albums: { ...albums, description: 'Albums by this artist, sorted by year' },
  appearsOn: { ...albums, description: 'Albums by other artists that this artist appears on, sorted by year' },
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
const q = string({ maxLength: QUERY_CHARACTERS_MAX, description: 'Words to search for in the name' });
const withLetters = { ...flag, description: 'Whether to add `letters`. Only a list in alphabetical order has them.' };

const tracksPage = { library: libraryId, ...page, limit: { ...page.limit, maximum: HTTP_PAGE_SONGS_MAX } };
const TracksQuerySchema = input({}, tracksPage);

const wholeWorks = {
  ...flag,
  description: "Whether a work's movements follow its first one. A page may then be longer or shorter than `limit`.",
};
const GenreTracksQuerySchema = input({}, { ...tracksPage, wholeWorks });

export const ArtistParamsSchema = input({ id: artistId });

const GenreParamsSchema = input({ id: genreId });

export const libraryRoutes = {
  'GET /api/libraries': {
    summary: 'List the libraries that the person may use: Music, Books if there are any, and the named ones',
    audience: 'listener',
    scope: 'limit',
    response: object({ libraries: array(LibrarySchema) }),
  },
  'GET /api/albums': {
    summary: 'List albums (paginated)',
    audience: 'listener',
    scope: 'chosen',
    query: input(
      {},
      {
        q: { ...q, description: 'Words to search for in the name, artist, disc titles, series or narrators' },
        respell,
        order: { ...choice(['artist', 'name', 'newest', 'year', 'played', 'random']), description: 'Default: artist' },
        seed: {
          ...count,
          description:
            'Seed for order=random. The same seed gives the same order. Default: a new order for each request.',
        },
        artist: artistId,
        genre: genreId,
        decade: integer({ minimum: 1000, maximum: 9990, description: 'The first of ten years to list, such as 1990' }),
        letters: withLetters,
        computer: originalsOn,
        library: libraryId,
        books: {
          ...choice(['only', 'without']),
          description: 'Whether to list only audiobooks and podcasts, or only music. Default: both.',
        },
        progressOf: {
          ...profile,
          description: "Lists this profile's unfinished books first, the last heard at the top, and adds `leftMs`",
        },
        ...page,
      },
    ),
    response: AlbumsSchema,
  },
  'GET /api/albums/:id': {
    summary: 'Get an album with its songs',
    audience: 'listener',
    scope: 'limit',
    params: input({ id: albumId }),
    response: AlbumPageSchema,
  },
  'POST /api/albums/find': {
    summary: 'Find an album again by the ID and the songs that it had, even if another album has that ID now',
    audience: 'listener',
    scope: 'limit',
    uncounted: true,
    body: input({ id: albumId, songs: songIds }),
    bodyBytesMax: 2 * HTTP_BODY_BYTES_MAX,
    response: object({
      found: array(AlbumPageSchema, { description: 'Several if the album was split, and none if it is gone' }),
      isIdTaken: { ...flag, description: 'Whether the ID now belongs to an album that is not among these' },
    }),
  },
  'POST /api/songs/outside-limit': {
    summary: 'Check which songs are outside your limit, so that a phone keeps them although its lists have lost them',
    audience: 'listener',
    scope: 'limit',
    uncounted: true,
    body: input({ songs: songIds }),
    response: array(text, { description: 'Empty without a limit. With one, it includes the songs that do not exist.' }),
  },
  'GET /api/albums/:id/zip': {
    summary: "Download the original files of an album's songs as a ZIP",
    audience: 'listener',
    scope: 'limit',
    params: input({ id: albumId }),
    type: 'application/zip',
  },
  'GET /api/albums/:id/chapters': {
    summary: 'List the chapters in all files of a book or album',
    audience: 'listener',
    scope: 'limit',
    params: input({ id: albumId }),
    response: object({ files: array(FileChaptersSchema, { description: 'The songs that have chapters, in order' }) }),
  },
  'GET /api/artists': {
    summary: 'List artists by name (paginated)',
    audience: 'listener',
    scope: 'chosen',
    query: input(
      {},
      {
        q,
        respell,
        computer: originalsOn,
        library: libraryId,
        books: { ...choice(['without']), description: 'Leaves out the artists who have nothing but books' },
        albumArtists: { ...flag, description: "Whether to leave out the artists who only appear on others' music" },
        letters: withLetters,
        ...page,
      },
    ),
    response: ArtistsSchema,
  },
  'GET /api/artists/:id': {
    summary: 'Get an artist, with their albums and the albums they appear on',
    audience: 'listener',
    scope: 'chosen',
    params: ArtistParamsSchema,
    query: input({}, { library: libraryId }),
    response: ArtistPageSchema,
  },
  'GET /api/artists/:id/songs': {
    summary: "List an artist's songs: their own albums by year, then their other songs",
    audience: 'listener',
    scope: 'chosen',
    params: ArtistParamsSchema,
    query: TracksQuerySchema,
    response: TracksSchema,
  },
  'GET /api/genres': {
    summary: 'List genres by name (paginated)',
    audience: 'listener',
    scope: 'chosen',
    query: input({}, { q, library: libraryId, ...page }),
    response: GenresSchema,
  },
  'GET /api/genres/:id': {
    summary: 'Get a genre with its albums (paginated)',
    audience: 'listener',
    scope: 'chosen',
    params: GenreParamsSchema,
    query: input({}, { library: libraryId, ...page }),
    response: GenrePageSchema,
  },
  'GET /api/genres/:id/songs': {
    summary: "List a genre's songs in a stable shuffled order",
    audience: 'listener',
    scope: 'chosen',
    params: GenreParamsSchema,
    query: GenreTracksQuerySchema,
    response: TracksSchema,
  },
  'GET /api/decades': {
    summary: 'List the decades that have albums of music, the latest first',
    audience: 'listener',
    scope: 'chosen',
    query: input({}, { library: libraryId }),
    response: object({ decades: array(DecadeSchema) }),
  },
} as const satisfies Routes;
