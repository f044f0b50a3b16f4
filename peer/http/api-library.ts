// Albums, artists and genres as the HTTP server needs them; peer/library/browse.ts provides them.
import type { SongId } from '../../lib/ids.ts';
import type { Millis } from '../../lib/time.ts';
import type {
  AlbumPageJson,
  AlbumsJson,
  ArtistPageJson,
  ArtistsJson,
  GenrePageJson,
  GenresJson,
  TracksJson,
} from './library-schemas.ts';

export interface Page {
  readonly limit: number;
  readonly offset: number;
}

export interface AlbumQuery extends Page {
  /** Words of the name or its artist; '' for all. */
  readonly words: string;
  readonly order: 'artist' | 'name' | 'newest' | 'played' | 'random' | 'year';
  /** Seed of a random order. */
  readonly seed: number;
  /** Whether songs on no album are listed too, as one album for each artist. */
  readonly otherSongs?: boolean;
  /** Id of an artist, or NO_ARTIST. */
  readonly artist?: string | undefined;
  readonly genre?: string | undefined;
  /** Years to list, with both ends. From a later to an earlier year, the latest come first. */
  readonly years?: { readonly from: number; readonly to: number } | undefined;
}

export interface RandomSongsQuery {
  readonly count: number;
  readonly genre?: string | undefined;
  readonly years: { readonly from?: number | undefined; readonly to?: number | undefined };
  /** Songs that are never drawn. */
  readonly without: ReadonlySet<string>;
}

/** Methods that take an id and return a page give null if nothing has that id. */
export interface ApiLibrary {
  albums(query: AlbumQuery): Promise<AlbumsJson>;
  /** @param id current id of the album, one that it had before its tags were corrected, or that of other songs */
  album(id: string): Promise<AlbumPageJson | null>;
  /** Albums in the order of the ids, without those that nobody has any more. */
  albumsByIds(ids: readonly string[], page: Page): Promise<AlbumsJson>;
  /** Albums of some songs, in the order of the songs. */
  albumsOfSongs(songs: readonly SongId[], page: Page): Promise<AlbumsJson>;
  artists(words: string, page: Page): Promise<ArtistsJson>;
  artist(id: string): Promise<ArtistPageJson | null>;
  /** Albums of the artist by year, then their songs that are on no album or on those of others. */
  songsOfArtist(id: string, page: Page): Promise<TracksJson | null>;
  /** Songs that name the artist; empty if nobody has any. */
  songIdsOfArtist(id: string): Promise<readonly SongId[]>;
  genres(words: string, page: Page): Promise<GenresJson>;
  genre(id: string, page: Page): Promise<GenrePageJson | null>;
  songsOfGenre(genre: string, page: Page): Promise<readonly SongId[]>;
  /** The same songs, with their tags. */
  tracksOfGenre(id: string, page: Page): Promise<TracksJson | null>;
  randomSongs(query: RandomSongsQuery): Promise<readonly SongId[]>;
  /** How long some songs take together. */
  lengthOf(songs: readonly SongId[]): Promise<Millis>;
  /** Ids of the first few different covers of some songs. */
  coversOf(songs: readonly SongId[], count: number): Promise<readonly string[]>;
}
