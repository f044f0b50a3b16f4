// Lists each track under its album, artists and genres, and in the search index.
import type { SongId } from '../../lib/ids.ts';
import { Album, Artist, Genre, type LibrarySong, type Listing, type Spelling, UNLISTED } from './album-artist-genre.ts';
import { NameTable } from './name-table.ts';
import { type AlbumId, type ArtistId, type GenreId, genreIdOf, splitDisc } from './names.ts';
import type { SongIndex } from './search/song-index.ts';
import type { SortedList } from './sorted-list.ts';
import { COLUMN } from './table/columns.ts';

export type AlbumOrder = 'artist' | 'name' | 'newest' | 'year';

const compareTexts = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);
const byName = (a: Album | Artist | Genre, b: Album | Artist | Genre): number =>
  compareTexts(a.sort, b.sort) || compareTexts(a.id, b.id);

export const ALBUM_ORDERS: Readonly<Record<AlbumOrder, (a: Album, b: Album) => number>> = {
  artist: (a, b) => compareTexts(a.artistSort, b.artistSort) || a.facts.year - b.facts.year || byName(a, b),
  name: byName,
  newest: (a, b) => b.facts.addedSeconds - a.facts.addedSeconds || byName(a, b),
  year: (a, b) => b.facts.year - a.facts.year || byName(a, b),
};

const LISTED_BY = [COLUMN.credit, COLUMN.genres, COLUMN.albumTags, COLUMN.albumCredit, COLUMN.albumId];

export class Listings {
  readonly albums = new NameTable<AlbumId, Album>(Album);
  readonly artists = new NameTable<ArtistId, Artist>(Artist);
  readonly genres = new NameTable<GenreId, Genre>(Genre);
  readonly albumLists: Readonly<Record<AlbumOrder, SortedList<Album>>> = {
    artist: this.albums.inOrder(ALBUM_ORDERS.artist),
    name: this.albums.inOrder(ALBUM_ORDERS.name),
    newest: this.albums.inOrder(ALBUM_ORDERS.newest),
    year: this.albums.inOrder(ALBUM_ORDERS.year),
  };
  readonly artistList = this.artists.inOrder(byName);
  readonly genreList = this.genres.inOrder(byName);
  /** Tracks of which this machine has a file. */
  ownSongs = 0;
  readonly #index: SongIndex;
  /** Most tracks of an album share one listing. */
  readonly #listings = new Map<string, Listing>();
  /** The spellings of each credit and list of genres, by its number in the table. Listings share them. */
  readonly #credits = new Map<number, readonly Spelling<Artist>[]>();
  readonly #genreLists = new Map<number, readonly Spelling<Genre>[]>();
  /** They stay in the search index until `finish`, so that an edited song keeps its number there. */
  readonly #hidden = new Set<SongId>();
  /** The sort names that artists had before the current changes. */
  readonly #sortsBefore = new Map<Artist, string>();

  constructor(index: SongIndex) {
    this.#index = index;
  }

  /** Lists a track as its best encoding, unless all of its files were deleted. */
  show(encodings: readonly LibrarySong[], { isIndexed = false } = {}): void {
    const [best, ...rest] = encodings as [LibrarySong, ...LibrarySong[]];
    for (const song of rest) this.hide(song);
    const wasListed = best.versions !== undefined;
    if (!best.exists) return;
    const existing = encodings.filter((song) => song.exists);
    const isOwn = existing.some((song) => song.is('own'));
    const key = keyOf(best, isOwn);
    if (!wasListed || best.listing.key !== key) {
      if (wasListed) this.#unlist(best);
      this.#list([best], isOwn);
    } else if (best.album) {
      this.albums.changed(best.album.of);
    }
    best.versions = existing.length > 1 ? existing.slice(1) : NO_OTHERS;
    for (const song of rest) song.listing = best.listing;
    if (!wasListed && !isIndexed) this.#addToIndex(best);
  }

  /** Lists tracks of one encoding each that are already in the search index, a whole listing at a time. */
  *restore(songs: readonly LibrarySong[]): Generator<number> {
    const groups = new Map<number, LibrarySong[][]>();
    for (const song of songs) {
      let hash = Number(song.is('own'));
      for (const column of LISTED_BY) hash = (Math.imul(hash, 0x9e37_79b1) + song.cell(column)) >> 1;
      const similar = groups.get(hash);
      const group = similar?.find(([first]) => areListedAlike(first as LibrarySong, song));
      if (group) group.push(song);
      else if (similar) similar.push([song]);
      else groups.set(hash, [[song]]);
      song.versions = NO_OTHERS;
    }
    for (const group of [...groups.values()].flat()) {
      this.#list(group, group[0]?.is('own') ?? false);
      yield 1;
    }
  }

  hide(song: LibrarySong): void {
    if (song.versions !== undefined) {
      this.#unlist(song);
      this.#hidden.add(song.id);
    }
    song.versions = undefined;
    song.listing = UNLISTED;
  }

  /** Completes a round of changes. */
  finish(): void {
    for (const id of this.#hidden) this.#index.delete(id);
    this.#hidden.clear();
    for (const [artist, sort] of this.#sortsBefore)
      if (artist.sort !== sort) for (const album of artist.albums.keys()) this.albums.changed(album);
    this.#sortsBefore.clear();
  }

  #addToIndex(song: LibrarySong): void {
    const { id, title, credit, albumTags, disc, durationMs, addedSeconds } = song;
    this.#hidden.delete(id);
    this.#index.put({
      id,
      title,
      artist: credit.text,
      album: albumTags.name,
      albumArtist: albumTags.artist,
      disc,
      track: song.cell(COLUMN.track),
      keywords: song.columns.texts.at(song.cell(COLUMN.keywords)),
      durationMs,
      addedSeconds,
    });
  }

  #listingOf(song: LibrarySong, key: string, isOwn: boolean): Listing {
    const { columns, albumTags } = song;
    const albumId = columns.texts.at(song.cell(COLUMN.albumId)) as AlbumId | '';
    const spellAlbum = (id: AlbumId): Spelling<Album> =>
      this.albums.spell(splitDisc(albumTags.name).album, { sort: albumTags.sort, by: id, idOf: () => id });
    const spellArtists = (credit: number): readonly Spelling<Artist>[] =>
      spellOnce(this.#credits, credit, () => {
        const { names, sorts } = columns.credits.at(credit);
        const ids = columns.artistIdsOf(credit);
        return names.map((name, i) => this.artists.spell(name, { sort: sorts?.[i], idOf: () => ids[i] as ArtistId }));
      });
    const genres = song.cell(COLUMN.genres);
    return {
      key,
      songs: [],
      isOwn,
      artists: spellArtists(song.cell(COLUMN.credit)),
      genres: spellOnce(this.#genreLists, genres, () =>
        columns.genres.at(genres).map((text) => this.genres.spell(text, { idOf: () => genreIdOf(text) })),
      ),
      album: albumId === '' ? undefined : spellAlbum(albumId),
      albumArtists: albumId === '' ? UNLISTED.albumArtists : spellArtists(song.cell(COLUMN.albumCredit)),
    };
  }

  /** @param songs all belong to the same listing */
  #list(songs: readonly LibrarySong[], isOwn: boolean): void {
    const [first] = songs as [LibrarySong];
    const key = keyOf(first, isOwn);
    const listing = this.#listings.get(key) ?? this.#listingOf(first, key, isOwn);
    if (listing.songs.length === 0) {
      this.#listings.set(key, listing);
      for (const { of } of listersOf(listing)) of.songs.listings.push(listing);
    }
    for (const song of songs) song.listing = listing;
    // A copy has no spare capacity, unlike an array that is pushed to, and most listings never grow.
    if (listing.songs.length === 0) listing.songs = songs.slice();
    else listing.songs.push(...songs);
    this.#count(listing, songs.length);
  }

  #unlist(song: LibrarySong): void {
    const { listing } = song;
    remove(listing.songs, song);
    if (listing.songs.length === 0) {
      this.#listings.delete(listing.key);
      for (const { of } of listersOf(listing)) remove(of.songs.listings, listing);
    }
    this.#count(listing, -1);
  }

  #count({ isOwn, artists, genres, album, albumArtists }: Listing, by: number): void {
    if (isOwn) this.ownSongs += by;
    for (const some of [artists, albumArtists])
      for (const { of } of some)
        if (this.albumLists.artist.isSorted && !this.#sortsBefore.has(of)) this.#sortsBefore.set(of, of.sort);
    for (const artist of artists) this.artists.count(artist, by);
    for (const genre of genres) this.genres.count(genre, by);
    if (album === undefined) return;
    this.albums.count(album, by);
    for (const artist of albumArtists) {
      const songs = (artist.of.albums.get(album.of) ?? 0) + by;
      if (songs > 0) artist.of.albums.set(album.of, songs);
      else artist.of.albums.delete(album.of);
      this.artists.count(artist, by);
    }
  }
}

const keyOf = (song: LibrarySong, isOwn: boolean): string =>
  `${LISTED_BY.map((column) => song.cell(column)).join()} ${isOwn}`;

const areListedAlike = (a: LibrarySong, b: LibrarySong): boolean =>
  a.is('own') === b.is('own') && LISTED_BY.every((column) => a.cell(column) === b.cell(column));

/** The artists and the album whose songs include a listing. */
const listersOf = ({ artists, album }: Listing): readonly Spelling<Artist | Album>[] =>
  album ? [...artists, album] : artists;

function remove<T>(items: T[], item: T): void {
  items.splice(items.lastIndexOf(item), 1);
}

const NO_OTHERS: readonly LibrarySong[] = [];

/** Keeps one spelling for each artist or genre. Cached spellings are good for as long as songs use them. */
function spellOnce<T extends { readonly id: string }>(
  cache: Map<number, readonly Spelling<T>[]>,
  number: number,
  spell: () => readonly Spelling<T>[],
): readonly Spelling<T>[] {
  const cached = cache.get(number);
  if (cached?.every(({ songs }) => songs > 0)) return cached;
  const all = spell();
  const distinct = all.length < 2 ? all : all.filter(({ of }, i) => all.findIndex((other) => other.of === of) === i);
  cache.set(number, distinct);
  return distinct;
}
