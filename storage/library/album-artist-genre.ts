// Artists, albums and genres. Tags spell one name in several ways; each shows the spelling that most of its songs
// use, and goes when its last song does.
import type { PeerId } from '../../lib/ids.ts';
import { editionMarkOf } from './grouping/editions.ts';
import { findableWords } from './matching.ts';
import { mostUsed } from './most-used.ts';
import {
  type AlbumId,
  albumIdOf,
  type ArtistId,
  editionIdOf,
  type GenreId,
  sortText,
  splitDisc,
  VARIOUS_ARTISTS,
} from './names.ts';
import { Row } from './table/row.ts';

/** One way to write a name, with what the tags want it sorted as. */
export interface Spelling<T> {
  readonly key: string;
  readonly of: T;
  readonly text: string;
  readonly sort: string;
  songs: number;
}

/** Where a track is listed. Tracks with the same album, artists and genres share one. */
export interface Listing {
  readonly key: string;
  songs: LibrarySong[];
  readonly isOwn: boolean;
  readonly artists: readonly Spelling<Artist>[];
  readonly genres: readonly Spelling<Genre>[];
  readonly album: Spelling<Album> | undefined;
  readonly albumArtists: readonly Spelling<Artist>[];
}

export const UNLISTED: Listing = {
  key: '',
  songs: [],
  isOwn: false,
  artists: [],
  genres: [],
  album: undefined,
  albumArtists: [],
};

/** A row of the song table, with the album, artists and genres of its track. */
export class LibrarySong extends Row {
  listing = UNLISTED;
  /** The other encodings of its track. Undefined unless this is the encoding that is listed. */
  versions: readonly LibrarySong[] | undefined;

  get artists(): Listing['artists'] {
    return this.listing.artists;
  }

  get genres(): Listing['genres'] {
    return this.listing.genres;
  }

  get album(): Listing['album'] {
    return this.listing.album;
  }

  get albumArtists(): Listing['albumArtists'] {
    return this.listing.albumArtists;
  }
}

/** The songs of an album or artist. It refers to whole listings, so a song costs it no memory. */
export class ListedSongs implements Iterable<LibrarySong> {
  readonly listings: Pick<Listing, 'songs'>[] = [];

  get size(): number {
    return this.listings.reduce((sum, { songs }) => sum + songs.length, 0);
  }

  [Symbol.iterator](): Iterator<LibrarySong> {
    const [only] = this.listings;
    return (only && this.listings.length === 1 ? only.songs : this.listings.flatMap(({ songs }) => songs)).values();
  }
}

interface ShownName {
  readonly name: string;
  readonly sortName: string;
  readonly sort: string;
}

export abstract class Named<Id extends string> {
  readonly id: Id;
  readonly spellings = new Set<Spelling<unknown>>();
  #words: string | undefined;
  #shown: ShownName | undefined;

  constructor(id: Id) {
    this.id = id;
  }

  get name(): string {
    return this.#look().name;
  }

  abstract readonly isEmpty: boolean;

  /** Text by which lists are ordered. */
  get sort(): string {
    return this.#look().sort;
  }

  /** The sort name as the tags have it; empty without one. */
  get sortName(): string {
    return this.#look().sortName;
  }

  /** A song or a spelling came or went. */
  changed(): void {
    this.#shown = undefined;
    this.#words = undefined;
  }

  /** Words by which it is found, with a space before each. */
  get words(): string {
    return (this.#words ??= findableWords(...this.texts));
  }

  protected get texts(): readonly string[] {
    return [this.name];
  }

  #look(): ShownName {
    if (this.#shown === undefined) {
      // Several spellings can have the same text, and how songs are split between them depends on their order of arrival.
      const [names, sorts] = [new Map<string, number>(), new Map<string, number>()];
      for (const { text, sort, songs } of this.spellings) {
        names.set(text, (names.get(text) ?? 0) + songs);
        if (sort !== '') sorts.set(sort, (sorts.get(sort) ?? 0) + songs);
      }
      const [name, sort] = [mostUsed(names), mostUsed(sorts)];
      this.#shown = { name, sortName: sort, sort: sortText(name, sort) };
    }
    return this.#shown;
  }
}

export class Genre extends Named<GenreId> {
  get songs(): number {
    return [...this.spellings].reduce((sum, { songs }) => sum + songs, 0);
  }

  get isEmpty(): boolean {
    return this.spellings.size === 0;
  }
}

export class Artist extends Named<ArtistId> {
  readonly songs = new ListedSongs();
  /** Albums by this artist, each with how many of its songs say so. */
  readonly albums = new Map<Album, number>();
  #formerIds: readonly ArtistId[] | undefined;

  override changed(): void {
    super.changed();
    this.#formerIds = undefined;
  }

  get isEmpty(): boolean {
    return this.songs.listings.length === 0 && this.albums.size === 0;
  }

  /** Ids that the artist's songs had before their credits changed. Each goes to the main artist of its song. */
  get formerIds(): readonly ArtistId[] {
    if (this.#formerIds) return this.#formerIds;
    const former = [...this.songs].flatMap(({ artists, credit }) => (artists[0]?.of === this && credit.former) || []);
    return (this.#formerIds = [...new Set(former)].map((id) => `ar-${id}` as ArtistId));
  }

  get seniority(): number {
    return -this.songs.size;
  }
}

export interface AlbumFacts {
  /** Name of the artist as most songs write it. */
  readonly artist: string;
  readonly mainArtist: Artist | undefined;
  /** Named by most songs; 0 when unknown. */
  readonly year: number;
  /** Its latest song. */
  readonly addedSeconds: number;
  readonly addedBy: PeerId | undefined;
  readonly cover: string;
}

/** What the page of an album says beside its facts. */
export interface AlbumTotals {
  readonly durationMs: number;
  /** The size of all encodings together. */
  readonly sizeBytes: number;
  readonly artists: ReadonlySet<Artist>;
  readonly genres: ReadonlySet<Genre>;
}

export class Album extends Named<AlbumId> {
  /** The tracks, each as its best encoding. */
  readonly songs = new ListedSongs();
  /** End of the id as a number, from which an order of chance is made. */
  readonly number = Number.parseInt(this.id.slice(-8), 16);
  #facts: AlbumFacts | undefined;
  #totals: AlbumTotals | undefined;
  #formerIds: readonly AlbumId[] | undefined;

  override changed(): void {
    super.changed();
    this.#facts = undefined;
    this.#totals = undefined;
    this.#formerIds = undefined;
  }

  get isEmpty(): boolean {
    return this.songs.listings.length === 0;
  }

  protected override get texts(): readonly string[] {
    return [this.name, this.facts.artist];
  }

  has(genre: Genre): boolean {
    for (const { genres } of this.songs) if (genres.some(({ of }) => of === genre)) return true;
    return false;
  }

  get facts(): AlbumFacts {
    return (this.#facts ??= factsOf(this.songs));
  }

  get totals(): AlbumTotals {
    return (this.#totals ??= totalsOf(this.songs));
  }

  /** The artist's sort name, which any of their albums may have supplied. */
  get artistSort(): string {
    return this.facts.mainArtist?.sort ?? '';
  }

  get formerIds(): readonly AlbumId[] {
    return (this.#formerIds ??= formerIdsOf(this));
  }

  get seniority(): number {
    return this.facts.addedSeconds;
  }
}

export const withVersions = (song: LibrarySong): readonly LibrarySong[] => [song, ...(song.versions ?? [])];

/** Songs on no album are gathered under their own main artist. */
const albumArtistsOf = (song: LibrarySong): readonly Spelling<Artist>[] =>
  song.album ? song.albumArtists : song.artists.slice(0, 1);

function totalsOf(songs: Iterable<LibrarySong>): AlbumTotals {
  const [artists, genres] = [new Set<Artist>(), new Set<Genre>()];
  let [durationMs, sizeBytes] = [0, 0];
  for (const song of [...songs].sort((a, b) => a.place - b.place || (a.id < b.id ? -1 : 1))) {
    for (const { of } of albumArtistsOf(song)) artists.add(of);
    for (const { of } of song.genres) genres.add(of);
    for (const encoding of withVersions(song)) sizeBytes += encoding.sizeBytes;
    durationMs += song.durationMs;
  }
  return { durationMs, sizeBytes, artists, genres };
}

function factsOf(songs: Iterable<LibrarySong>): AlbumFacts {
  const artists = new Map<string, number>();
  const artistsByName = new Map<string, Artist>();
  const years = new Map<string, number>();
  const releaseYears = new Map<string, number>();
  const covers = new Map<string, number>();
  const count = (texts: Map<string, number>, text: string): void =>
    void (text !== '' && texts.set(text, (texts.get(text) ?? 0) + 1));
  let last: LibrarySong | undefined;
  for (const song of songs) {
    const [first] = albumArtistsOf(song);
    if (first) artistsByName.set(first.text, first.of);
    count(artists, first?.text ?? '');
    // The best encoding is not always the best tagged one.
    const encodings = withVersions(song);
    count(years, String(encodings.find(({ year }) => year > 0)?.year ?? ''));
    count(releaseYears, song.albumTags.releaseDate?.slice(0, 4) ?? '');
    count(covers, encodings.find(({ cover }) => cover !== '')?.cover ?? '');
    if (
      last === undefined ||
      song.addedSeconds > last.addedSeconds ||
      (song.addedSeconds === last.addedSeconds && song.id < last.id)
    )
      last = song;
  }
  const artist = mostUsed(artists);
  return {
    artist,
    mainArtist: artistsByName.get(artist),
    // The songs of a compilation have their original years, and none of these is the album's.
    year: Number(mostUsed(years.size > 1 && releaseYears.size === 1 ? releaseYears : years)),
    addedSeconds: last?.addedSeconds ?? 0,
    addedBy: last?.addedBy,
    cover: mostUsed(covers),
  };
}

/** The ids that an album had before its tags were corrected, while it shared its name with another album, while its
 *  discs were separate albums, and while too few of its songs were known to tell its artist. */
function formerIdsOf(album: Album): readonly AlbumId[] {
  const ids = new Set<AlbumId>();
  const artists = new Set<string>();
  const names = new Set<string>();
  const marks = new Set<string>();
  let base = album.id;
  for (const song of [...album.songs].flatMap(withVersions)) {
    const { albumTags, albumCredit, credit } = song;
    const name = splitDisc(albumTags.name).album;
    for (const former of albumTags.former ?? []) ids.add(`al-${former}` as AlbumId);
    if (artists.size === 0) base = albumIdOf(albumCredit.text, name);
    artists.add(albumCredit.text);
    names.add(name).add(albumTags.name);
    marks.add(editionMarkOf(song));
    const [own = ''] = credit.names;
    if (!song.namesAlbumArtist && own !== '' && own !== albumCredit.text) artists.add(own).add(VARIOUS_ARTISTS);
  }
  for (const artist of artists) for (const name of names) ids.add(albumIdOf(artist, name));
  for (const mark of marks) ids.add(editionIdOf(base, mark));
  ids.delete(album.id);
  return [...ids];
}
