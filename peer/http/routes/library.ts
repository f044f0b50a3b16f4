// Routes for albums, artists and genres.
import { PeerError } from '../../../lib/errors.ts';
import type { AlbumQuery, ApiLibrary, Page } from '../api-library.ts';
import {
  AlbumPageSchema,
  AlbumParamsSchema,
  type AlbumsJson,
  AlbumsQuerySchema,
  AlbumsSchema,
  ArtistPageSchema,
  ArtistParamsSchema,
  type ArtistsJson,
  ArtistsSchema,
  GenrePageSchema,
  GenreParamsSchema,
  GenresSchema,
  NamesQuerySchema,
  PageQuerySchema,
  TracksQuerySchema,
  TracksSchema,
} from '../library-schemas.ts';
import type { PeoplePeer } from './fields.ts';
import { type PlaylistJson, playlistsNamed } from './playlists.ts';
import type { Route } from './index.ts';

const LIMIT_DEFAULT = 50;
const SEEDS = 2 ** 31;

const pageOf = ({ limit = LIMIT_DEFAULT, offset = 0 }: Record<string, unknown>): Page => ({
  limit: limit as number,
  offset: offset as number,
});
const wordsOf = ({ q = '' }: Record<string, unknown>): string => (q as string).trim();

const found = <T>(value: T | null, what: string): T => {
  if (value === null) throw new PeerError('NOT_FOUND', `there is no such ${what}`);
  return value;
};

/** Albums, artists and playlists to show above the songs of a search: as many as fit there. */
const GROUP = { limit: 6, offset: 0 };

export async function groupsOf(
  peer: PeoplePeer,
  words: string,
): Promise<Pick<AlbumsJson, 'albums'> & Pick<ArtistsJson, 'artists'> & { readonly playlists: readonly PlaylistJson[] }> {
  const { library } = peer;
  const [{ albums }, { artists }, playlists] = await Promise.all([
    library.albums({ words, order: 'name', seed: 0, ...GROUP }),
    library.artists(words, GROUP),
    playlistsNamed(peer, words, GROUP.limit),
  ]);
  return { albums, artists, playlists };
}

export function libraryRoutesOf(library: ApiLibrary): readonly Route[] {
  return [
    {
      method: 'GET',
      path: '/api/albums',
      summary: 'List albums, page by page',
      audience: 'listener',
      query: AlbumsQuerySchema,
      answer: AlbumsSchema,
      handle: ({ query }) => {
        const {
          order = 'artist',
          seed = Math.floor(Math.random() * SEEDS),
          artist,
          genre,
        } = query as Partial<AlbumQuery>;
        return library.albums({ words: wordsOf(query), order, seed, artist, genre, ...pageOf(query) });
      },
    },
    {
      method: 'GET',
      path: '/api/albums/:id',
      summary: 'Get one album with its songs',
      audience: 'listener',
      params: AlbumParamsSchema,
      answer: AlbumPageSchema,
      handle: async ({ params }) => found(await library.album(params.id as string), 'album'),
    },
    {
      method: 'GET',
      path: '/api/artists',
      summary: 'List artists by name, page by page',
      audience: 'listener',
      query: NamesQuerySchema,
      answer: ArtistsSchema,
      handle: ({ query }) => library.artists(wordsOf(query), pageOf(query)),
    },
    {
      method: 'GET',
      path: '/api/artists/:id',
      summary: 'Get one artist, with their own albums and the albums of others that they appear on',
      audience: 'listener',
      params: ArtistParamsSchema,
      answer: ArtistPageSchema,
      handle: async ({ params }) => found(await library.artist(params.id as string), 'artist'),
    },
    {
      method: 'GET',
      path: '/api/artists/:id/songs',
      summary: 'List the songs of one artist: first their own albums by year, then their other songs',
      audience: 'listener',
      params: ArtistParamsSchema,
      query: TracksQuerySchema,
      answer: TracksSchema,
      handle: async ({ params, query }) =>
        found(await library.songsOfArtist(params.id as string, pageOf(query)), 'artist'),
    },
    {
      method: 'GET',
      path: '/api/genres',
      summary: 'List genres by name, page by page',
      audience: 'listener',
      query: NamesQuerySchema,
      answer: GenresSchema,
      handle: ({ query }) => library.genres(wordsOf(query), pageOf(query)),
    },
    {
      method: 'GET',
      path: '/api/genres/:id',
      summary: 'Get one genre with its albums, page by page',
      audience: 'listener',
      params: GenreParamsSchema,
      query: PageQuerySchema,
      answer: GenrePageSchema,
      handle: async ({ params, query }) => found(await library.genre(params.id as string, pageOf(query)), 'genre'),
    },
    {
      method: 'GET',
      path: '/api/genres/:id/songs',
      summary: 'List the songs of one genre, in a mixed order that stays the same',
      audience: 'listener',
      params: GenreParamsSchema,
      query: TracksQuerySchema,
      answer: TracksSchema,
      handle: async ({ params, query }) =>
        found(await library.tracksOfGenre(params.id as string, pageOf(query)), 'genre'),
    },
  ];
}
