// The albums, artists and genres of the downloaded songs. Each is worked out when a page first asks for it.
import type { AlbumJson, ArtistJson, GenreJson } from '../../../../lib/api/library.ts';
import type { SongJson } from '../../../../lib/api/songs.ts';
import { GENRE_COVERS } from '../../../../lib/music/browsing.ts';
import { mostUsed, tally } from '../../../../lib/music/most-used.ts';
import { plainName, sortText, splitDisc } from '../../../../lib/music/names.ts';
import { once } from '../../../../lib/once.ts';
import type { Downloaded, DownloadState } from '../../../api/offline.ts';
import type { Download } from '../../../storage/downloads.ts';
import { byName, byYear, inAlbumOrder } from './orders.ts';

export const durationOf = (songs: readonly SongJson[]): number => songs.reduce((sum, song) => sum + song.durationMs, 0);

function grouped<T>(items: Iterable<T>, keysOf: (item: T) => readonly string[]): Map<string, T[]> {
  const groups = new Map<string, T[]>();
  for (const item of items)
    for (const key of new Set(keysOf(item))) {
      if (!groups.has(key)) groups.set(key, []);
      groups.get(key)?.push(item);
    }
  return groups;
}

function commonest(texts: readonly string[]): string {
  const counts = new Map<string, number>();
  for (const text of texts) tally(counts, text);
  return mostUsed(counts);
}

const creditsOf = ({ artists = [], albumArtists = [] }: SongJson) => [...artists, ...albumArtists];

const coversOf = (songs: readonly SongJson[]): string[] => [...new Set(songs.flatMap(({ cover }) => cover ?? []))];

function albumFromTags(id: string, songs: readonly SongJson[]): AlbumJson {
  return {
    id,
    name: splitDisc(commonest(songs.map(({ album }) => album))).album,
    artist: commonest(songs.map(({ albumArtists }) => albumArtists?.[0]?.name ?? '')),
    artists: [...new Map(songs.flatMap(({ albumArtists = [] }) => albumArtists).map((one) => [one.id, one])).values()],
    year: Number(commonest(songs.map(({ year }) => String(year || '')))),
    genres: [...new Set(songs.flatMap(({ genre }) => genre))].sort(),
    songs: songs.length,
    durationMs: durationOf(songs),
    sizeBytes: songs.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0),
    addedAtMs: songs.reduce((latest, { addedAtMs = 0 }) => Math.max(latest, addedAtMs), 0),
    addedBy: null,
    cover: commonest(songs.map(({ albumCover, cover }) => albumCover ?? cover ?? '')) || null,
  };
}

export class StoredLibrary implements Downloaded {
  /** The downloaded lists, by the addresses of their pages. */
  readonly lists: ReadonlyMap<string, Download>;
  readonly songs = new Map<string, SongJson>();
  #pages: Map<string, DownloadState> | undefined;

  constructor(lists: readonly Download[], hasAudio: (id: string) => boolean) {
    this.lists = new Map(lists.map((list) => [list.href, list]));
    for (const { songs } of lists) for (const song of songs) if (hasAudio(song.id)) this.songs.set(song.id, song);
  }

  /** The download state of albums, artists and lists, by the addresses of their pages. */
  get pages(): ReadonlyMap<string, DownloadState> {
    if (this.#pages) return this.#pages;

    const pages = new Map<string, DownloadState>();
    // This runs after each song that arrives, so it avoids the work of grouping.
    const albums = new Set<string>();
    const artists = new Set<string>();
    for (const song of this.songs.values()) {
      if (song.albumId) albums.add(song.albumId);
      for (const { id } of creditsOf(song)) artists.add(id);
    }

    for (const id of albums) pages.set(`/albums/${id}`, 'partial');
    for (const id of artists) pages.set(`/artists/${id}`, 'partial');

    for (const { href, songs, playlist } of this.lists.values()) {
      const done = songs.filter(({ id }) => this.songs.has(id)).length;
      if (done > 0 || (playlist && songs.length === 0))
        pages.set(href, done === songs.length ? 'downloaded' : 'partial');
    }

    return (this.#pages = pages);
  }

  readonly #byAlbum = once(() => grouped(this.songs.values(), ({ albumId }) => (albumId ? [albumId] : [])));
  readonly #byArtist = once(() => grouped(this.songs.values(), ({ artists = [] }) => artists.map(({ id }) => id)));
  readonly #byGenre = once(() => grouped(this.songs.values(), ({ genre }) => genre.map(plainName)));
  readonly #credits = once(() => grouped([...this.songs.values()].flatMap(creditsOf), ({ id }) => [id]));
  readonly #pictures = once(() =>
    grouped(
      [...this.songs.values()].flatMap(({ artistPictures = [] }) => artistPictures),
      ({ artist }) => [artist],
    ),
  );
  readonly #albumsByArtist = once(() => grouped(byYear(this.albums()), ({ artists }) => artists.map(({ id }) => id)));

  /** An album that is still downloading lists all its songs. */
  tracksOf(id: string): readonly SongJson[] {
    return this.lists.get(`/albums/${id}`)?.songs ?? inAlbumOrder(this.#byAlbum().get(id) ?? []);
  }

  album(id: string): AlbumJson | undefined {
    const list = this.lists.get(`/albums/${id}`);
    const songs = list?.songs ?? this.#byAlbum().get(id);
    if (!songs) return undefined;
    return list?.album
      ? { ...list.album, songs: songs.length, durationMs: durationOf(songs) }
      : albumFromTags(id, songs);
  }

  readonly albums = once(() => byName([...this.#byAlbum().keys()].flatMap((id) => this.album(id) ?? [])));

  albumsWith(songs: readonly SongJson[]): AlbumJson[] {
    const ids = new Set(songs.map(({ albumId }) => albumId));
    return this.albums().filter(({ id }) => ids.has(id));
  }

  /** An artist's own albums, by year. */
  albumsBy(id: string): readonly AlbumJson[] {
    return this.#albumsByArtist().get(id) ?? [];
  }

  /** An artist's songs that are on no album of their own. */
  otherSongsBy(id: string): SongJson[] {
    const own = new Set(this.albumsBy(id).map((album) => album.id));
    return inAlbumOrder((this.#byArtist().get(id) ?? []).filter(({ albumId }) => !own.has(albumId ?? '')));
  }

  artist(id: string): ArtistJson | undefined {
    const credits = this.#credits().get(id);
    if (!credits) return undefined;

    const name = commonest(credits.map((credit) => credit.name));
    const albums = this.albumsBy(id);
    const songs = this.#byArtist().get(id) ?? [];
    const picture = commonest((this.#pictures().get(id) ?? []).map((one) => one.picture)) || undefined;
    const cover = picture ?? albums.findLast((album) => album.cover)?.cover ?? null;

    return {
      id,
      name,
      albums: albums.length,
      songs: songs.length,
      otherSongs: songs.filter(({ albumId, artists }) => !albumId && artists?.[0]?.id === id).length,
      cover,
      picture,
      songCover: cover ? undefined : coversOf(songs)[0],
      sort: sortText(name),
    };
  }

  readonly artists = once(() => byName([...this.#credits().keys()].flatMap((id) => this.artist(id) ?? [])));

  songsOfGenre({ name }: GenreJson): readonly SongJson[] {
    return this.#byGenre().get(plainName(name)) ?? [];
  }

  /** @param known a computer's genres. Their ids are hashes, which a page on plain HTTP has no way to compute. */
  genres(known: readonly GenreJson[] = []): GenreJson[] {
    const byKey = new Map(known.map((genre) => [plainName(genre.name), genre]));
    return byName(
      Array.from(this.#byGenre(), ([key, songs]) => ({
        id: byKey.get(key)?.id ?? `ge-${Array.from(key, (letter) => letter.codePointAt(0)).join('-')}`,
        name: byKey.get(key)?.name ?? songs[0]?.genre.find((name) => plainName(name) === key) ?? key,
        songs: songs.length,
        albums: new Set(songs.flatMap(({ albumId }) => albumId ?? [])).size,
        covers: coversOf(songs).slice(0, GENRE_COVERS),
      })),
    );
  }
}
