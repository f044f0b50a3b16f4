// Albums, artists and genres as clients see them.
import type {
  AlbumJson,
  AlbumPageJson,
  AlbumsJson,
  ArtistJson,
  ArtistPageJson,
  ArtistsJson,
  GenreJson,
  GenrePageJson,
  GenresJson,
  TrackJson,
  TracksJson,
} from '../../lib/api/library.ts';
import type { PeerId, SongId } from '../../lib/ids.ts';
import type { Millis } from '../../lib/time.ts';
import type { Album, Artist, Genre, LibrarySong } from '../../storage/library/album-artist-genre.ts';
import { mostPlayed, shuffled } from '../../storage/library/album-orders.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { AlbumOrder, Library } from '../../storage/library/library.ts';
import { matching } from '../../storage/library/matching.ts';
import { splitDisc } from '../../storage/library/names.ts';
import { albumOrOthers, albumOrOthersWith, albumsAndOthers, NO_ARTIST } from '../../storage/library/other-songs.ts';
import type { Song } from '../../storage/library/song-view.ts';
import { recordingsOf } from '../../storage/library/versions.ts';
import { toSongJson } from './song-json.ts';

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

/** The part of a session that is needed here. */
export interface LibrarySession {
  readonly catalog: Pick<Catalog, 'library' | 'songs'>;
  /** How often each song was played in this house. */
  readonly people: { readonly plays: { ofAll(): ReadonlyMap<SongId, number> } };
  readonly lives: (peer: PeerId) => boolean;
}

export class LibraryApi {
  readonly #session: LibrarySession;

  constructor(session: LibrarySession) {
    this.#session = session;
  }

  #library(): Promise<Library> {
    return this.#session.catalog.library();
  }

  async albums({ words, order, seed, otherSongs, artist, genre, years, ...page }: AlbumQuery): Promise<AlbumsJson> {
    const { catalog, people } = this.#session;
    const library = await catalog.library();
    const all = (by: AlbumOrder): readonly Album[] => (otherSongs ? albumsAndOthers(library, by) : library.albums(by));
    const albumOf = (song: SongId): Album | undefined =>
      otherSongs ? albumOrOthersWith(library, song) : library.song(song)?.album?.of;
    const inOrder =
      order === 'random'
        ? shuffled(all('name'), seed)
        : order === 'played'
          ? mostPlayed(people.plays.ofAll(), albumOf)
          : all(order);
    let albums = matching(inOrder, words, library.version);
    if (artist !== undefined) {
      const wanted = library.artist(artist)?.albums;
      albums = albums.filter((album) => (artist === NO_ARTIST ? album.facts.artist === '' : wanted?.has(album)));
    }
    if (genre !== undefined) {
      const wanted = library.genre(genre);
      albums = albums.filter((album) => wanted !== undefined && album.has(wanted));
    }
    if (years !== undefined) albums = withinYears(albums, years);
    return albumPage(albums, page);
  }

  /** Albums in the order of the ids, without those that nobody has any more. */
  async albumsByIds(ids: readonly string[], page: Page): Promise<AlbumsJson> {
    const library = await this.#library();
    return albumPage([...new Set(ids.flatMap((id) => albumOrOthers(library, id) ?? []))], page);
  }

  /** Albums of some songs, in the order of the songs. */
  async albumsOfSongs(songs: readonly SongId[], page: Page): Promise<AlbumsJson> {
    const library = await this.#library();
    return albumPage([...new Set(songs.flatMap((id) => albumOrOthersWith(library, id) ?? []))], page);
  }

  /** @param id current id of the album, one that it had before its tags were corrected, or that of other songs */
  async album(id: string): Promise<AlbumPageJson | null> {
    const album = albumOrOthers(await this.#library(), id);
    if (album === undefined) return null;
    const tracks = await this.#tracksOf(inPlace(album.songs));
    return {
      album: toAlbumJson(album),
      tracks: tracks.sort(
        (a, b) => Math.max(a.disc, 1) - Math.max(b.disc, 1) || a.track - b.track || (a.title < b.title ? -1 : 1),
      ),
    };
  }

  async #tracksOf(recordings: readonly (readonly LibrarySong[])[]): Promise<TrackJson[]> {
    const { catalog, lives } = this.#session;
    const library = await catalog.library();
    const read = await catalog.songs(recordings.flat().map(({ id }) => id));
    const known = new Map(read.flatMap((song) => (song === undefined ? [] : [[song.id, song]])));
    return recordings.flatMap((versions) => {
      const songs = versions.flatMap(({ id }) => known.get(id) ?? []);
      const [best, ...others] = songs.sort((a, b) => qualityOf(b) - qualityOf(a) || (a.id < b.id ? -1 : 1));
      if (best === undefined) return [];
      const song = toSongJson(best, { library, lives });
      // "Live (Disc 2)" is often all that says so, while the tag for the disc says 1.
      const disc = splitDisc(song.album).disc || song.disc;
      return [{ ...song, disc, versions: others.map(({ id }) => id as string) }];
    });
  }

  async artists(words: string, page: Page): Promise<ArtistsJson> {
    const library = await this.#library();
    const artists = matching(library.artists, words, library.version);
    return { total: artists.length, artists: pageOf(artists, page).map(toArtistJson) };
  }

  async artist(id: string): Promise<ArtistPageJson | null> {
    const artist = (await this.#library()).artist(id);
    if (artist === undefined) return null;
    const others = [...albumsOf(artist.songs)].filter((album) => !artist.albums.has(album));
    return {
      artist: toArtistJson(artist),
      albums: byYear([...artist.albums.keys()]).map(toAlbumJson),
      appearsOn: byYear(others).map(toAlbumJson),
    };
  }

  /** Albums of the artist by year, then their songs that are on no album or on those of others. */
  async songsOfArtist(id: string, page: Page): Promise<TracksJson | null> {
    const artist = (await this.#library()).artist(id);
    if (artist === undefined) return null;
    const others = [...artist.songs].filter(({ album }) => album === undefined || !artist.albums.has(album.of));
    const recordings = [...byYear([...artist.albums.keys()]).map(({ songs }) => songs), others].flatMap(inPlace);
    return { total: recordings.length, songs: await this.#tracksOf(pageOf(recordings, page)) };
  }

  /** Songs that name the artist; empty if nobody has any. */
  async songIdsOfArtist(id: string): Promise<readonly SongId[]> {
    return [...((await this.#library()).artist(id)?.songs ?? [])].map((song) => song.id);
  }

  async genres(words: string, page: Page): Promise<GenresJson> {
    const library = await this.#library();
    const genres = matching(library.genres, words, library.version);
    const albums = albumsByGenre(library);
    return {
      total: genres.length,
      genres: pageOf(genres, page).map((genre) => toGenreJson(genre, albums.get(genre)?.size ?? 0)),
    };
  }

  async genre(id: string, page: Page): Promise<GenrePageJson | null> {
    const library = await this.#library();
    const genre = library.genre(id);
    if (genre === undefined) return null;
    const albums = library.albums('artist').filter((album) => album.has(genre));
    return { genre: toGenreJson(genre, albums.length), ...albumPage(albums, page) };
  }

  async songsOfGenre(genre: string, page: Page): Promise<readonly SongId[]> {
    const library = await this.#library();
    const wanted = library.genre(genre);
    const songs = [...library.songs].filter(({ genres }) => genres.some(({ of }) => of === wanted)).map(({ id }) => id);
    return pageOf(songs.sort(), page);
  }

  /** The same songs, with their tags. */
  async tracksOfGenre(id: string, page: Page): Promise<TracksJson | null> {
    const library = await this.#library();
    const genre = library.genre(id);
    if (genre === undefined) return null;
    const songs = (await this.songsOfGenre(id, page)).flatMap((song) => library.song(song) ?? []);
    return { total: genre.songs, songs: await this.#tracksOf(songs.map((song) => [song])) };
  }

  async randomSongs({ count, genre, years, without }: RandomSongsQuery): Promise<readonly SongId[]> {
    const { from = 0, to = Infinity } = years;
    const library = await this.#library();
    const wanted = genre === undefined ? undefined : library.genre(genre);
    if (genre !== undefined && wanted === undefined) return [];
    const songs = [...library.songs].filter(
      ({ id, genres, year }) =>
        (wanted === undefined || genres.some(({ of }) => of === wanted)) &&
        year >= from &&
        year <= to &&
        !without.has(id),
    );
    const drawn: SongId[] = [];
    // each song that was drawn makes room for the last one
    while (drawn.length < count && songs.length > 0) {
      const at = Math.floor(Math.random() * songs.length);
      drawn.push((songs[at] as LibrarySong).id);
      songs[at] = songs.at(-1) as LibrarySong;
      songs.pop();
    }
    return drawn;
  }

  /** How long some songs take together. */
  async lengthOf(songs: readonly SongId[]): Promise<Millis> {
    const library = await this.#library();
    return songs.reduce((sum, id) => sum + (library.song(id)?.durationMs ?? 0), 0);
  }

  /** Ids of the first few different covers of some songs. */
  async coversOf(songs: readonly SongId[], count: number): Promise<readonly string[]> {
    const library = await this.#library();
    const covers = new Set<string>();
    for (const id of songs) {
      const song = library.song(id);
      const cover = song?.cover || song?.album?.of.facts.cover;
      if (cover) covers.add(cover);
      if (covers.size === count) break;
    }
    return [...covers];
  }
}

const albumPage = (albums: readonly Album[], page: Page): AlbumsJson => ({
  total: albums.length,
  albums: pageOf(albums, page).map(toAlbumJson),
});

function withinYears(
  albums: readonly Album[],
  { from, to }: { readonly from: number; readonly to: number },
): readonly Album[] {
  const [first, last] = [Math.min(from, to), Math.max(from, to)];
  const within = albums.filter(({ facts: { year } }) => year >= first && year <= last);
  return from > to ? within : within.toReversed();
}

function albumsByGenre(library: Library): ReadonlyMap<Genre, ReadonlySet<Album>> {
  const albums = new Map<Genre, Set<Album>>();
  for (const { genres, album } of library.songs) {
    if (album === undefined) continue;
    for (const { of } of genres) {
      const known = albums.get(of);
      if (known === undefined) albums.set(of, new Set([album.of]));
      else known.add(album.of);
    }
  }
  return albums;
}

const pageOf = <T>(items: readonly T[], { limit, offset }: Page): readonly T[] => items.slice(offset, offset + limit);

/** Recordings in the order of discs and tracks. */
const inPlace = (songs: Iterable<LibrarySong>): [LibrarySong, ...LibrarySong[]][] =>
  recordingsOf(songs).sort(([a], [b]) => a.place - b.place || (a.id < b.id ? -1 : 1));

const albumsOf = (songs: Iterable<LibrarySong>): ReadonlySet<Album> =>
  new Set([...songs].flatMap(({ album }) => album?.of ?? []));

const byYear = (albums: Album[]): Album[] =>
  albums.sort(
    (a, b) => a.facts.year - b.facts.year || (a.sort < b.sort ? -1 : a.sort > b.sort ? 1 : a.id < b.id ? -1 : 1),
  );

const LOSSLESS = new Set(['alac', 'ape', 'flac', 'wav', 'wavpack']);
const qualityOf = ({
  shown: {
    description: { codec, bitrate },
  },
}: Song): number => (LOSSLESS.has(codec) ? 1e9 : 0) + bitrate;

function toAlbumJson({ id, name, facts, totals }: Album): AlbumJson {
  return {
    id,
    name,
    artist: facts.artist,
    artists: [...totals.artists].map((artist) => ({ id: artist.id, name: artist.name })),
    year: facts.year,
    genres: [...totals.genres].map((genre) => genre.name).sort(),
    songs: totals.songs,
    durationMs: totals.durationMs,
    sizeBytes: totals.sizeBytes,
    addedAtMs: facts.addedSeconds * 1_000,
    addedBy: facts.addedBy ?? null,
    cover: facts.cover || null,
  };
}

function toArtistJson(artist: Artist): ArtistJson {
  const { id, name, sort, albums, songs } = artist;
  const [latest] = [...albums.keys()]
    .filter(({ facts }) => facts.cover !== '')
    .sort((a, b) => b.facts.year - a.facts.year || (a.id < b.id ? -1 : 1));
  let otherSongs = 0;
  for (const { album, artists } of songs) if (album === undefined && artists[0]?.of === artist) otherSongs += 1;
  return { id, name, albums: albums.size, songs: songs.size, otherSongs, cover: latest?.facts.cover ?? null, sort };
}

const toGenreJson = ({ id, name, songs }: Genre, albums: number): GenreJson => ({ id, name, songs, albums });
