// Albums, artists and genres of all songs, kept up to date song by song. What a list shows of a thing is counted from
// its songs when somebody looks, and kept until one of them changes.
import type { PeerId, SongId } from '../../lib/ids.ts';
import { type FileDescription, sizeOf } from '../../lib/music/song.ts';
import { type AlbumArtist, FolderAlbum } from './folder-album.ts';
import {
  type AlbumId,
  albumIdOf,
  type ArtistId,
  artistIdOf,
  type GenreId,
  genreIdOf,
  isVarious,
  plainName,
  splitDisc,
  VARIOUS_ARTISTS,
  withoutGuests,
} from './names.ts';
import type { SortedList } from './sorted-list.ts';
import { placeOn } from './search/songs.ts';
import { NameTable } from './name-table.ts';
import type { Song } from './song-view.ts';
import { Album, Artist, Genre, hashOf, type LibrarySong, type Spelling, type Named } from './album-artist-genre.ts';

export type AlbumOrder = 'artist' | 'name' | 'newest' | 'year';

const NONE: readonly never[] = [];
const coverOf = ({ details }: FileDescription): string | undefined => details.cover?.id;
const compareTexts = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);
const byName = (a: Album | Artist | Genre, b: Album | Artist | Genre): number =>
  compareTexts(a.sort, b.sort) || compareTexts(a.id, b.id);

export const ALBUM_ORDERS: Readonly<Record<AlbumOrder, (a: Album, b: Album) => number>> = {
  artist: (a, b) =>
    compareTexts(a.facts.artistSort, b.facts.artistSort) || a.facts.year - b.facts.year || byName(a, b),
  name: byName,
  newest: (a, b) => b.facts.addedSeconds - a.facts.addedSeconds || byName(a, b),
  year: (a, b) => b.facts.year - a.facts.year || byName(a, b),
};

export class Library {
  readonly #songs = new Map<SongId, LibrarySong>();
  readonly #albums = new NameTable<AlbumId, Album>(Album);
  readonly #artists = new NameTable<ArtistId, Artist>(Artist);
  readonly #genres = new NameTable<GenreId, Genre>(Genre);
  /** By folder and name of the album: songs without an album artist. */
  readonly #folderAlbums = new Map<string, FolderAlbum<LibrarySong>>();
  /** Songs by albums that they were on before. */
  readonly #former = new Map<string, Set<LibrarySong>>();
  readonly #byCover = new Map<string, Set<LibrarySong>>();
  readonly #peers = new Map<PeerId, PeerId>();
  readonly #albumLists = {
    artist: this.#albums.inOrder(ALBUM_ORDERS.artist),
    name: this.#albums.inOrder(ALBUM_ORDERS.name),
    newest: this.#albums.inOrder(ALBUM_ORDERS.newest),
    year: this.#albums.inOrder(ALBUM_ORDERS.year),
  } satisfies Readonly<Record<AlbumOrder, SortedList<Album>>>;
  readonly #artistList = this.#artists.inOrder(byName);
  readonly #genreList = this.#genres.inOrder(byName);

  /** Grows with every song that comes, goes or changes. */
  version = 0;

  get counts(): { readonly albums: number; readonly artists: number } {
    return { albums: this.#albums.things.size, artists: this.#artists.things.size };
  }

  albums(order: AlbumOrder): readonly Album[] {
    return this.#albumLists[order].items;
  }

  get artists(): readonly Artist[] {
    return this.#artistList.items;
  }

  get genres(): readonly Genre[] {
    return this.#genreList.items;
  }

  /** @param id also of an album whose tags were put right since: its songs lead to the one that they are on now */
  album(id: string): Album | undefined {
    const found = this.#albums.things.get(id as AlbumId);
    if (found !== undefined) return found;
    let first: LibrarySong | undefined;
    for (const song of this.#former.get(id) ?? [])
      if (song.album !== undefined && (first === undefined || song.id < first.id)) first = song;
    return first?.album?.of ?? this.#albumOfFolder(id);
  }

  /** Ids by which an album was known before its tags were put right, and by which `album` finds it now. */
  formerAlbums(id: string): readonly string[] {
    const former = new Set<string>();
    const album = this.#albums.things.get(id as AlbumId);
    for (const { formerAlbums } of album?.songs ?? NONE)
      for (const each of formerAlbums) if (this.album(`al-${each}`)?.id === id) former.add(`al-${each}`);
    for (const each of album === undefined ? NONE : idsOfSingleSongs(album))
      if (!this.#albums.things.has(each)) former.add(each);
    return [...former];
  }

  /** Album of songs that name no album artist, by an id that it had while fewer of them were known. */
  #albumOfFolder(id: string): Album | undefined {
    for (const { name, undecided } of this.#folderAlbums.values()) {
      if (undecided.length === 0) continue;
      const artists = new Set(undecided.map(({ artists: [own] }) => own?.text ?? ''));
      for (const artist of [VARIOUS_ARTISTS, ...artists]) {
        if (albumIdOf(artist, name) !== id) continue;
        const songs = undecided.filter(({ artists: [own] }) => artist === VARIOUS_ARTISTS || own?.text === artist);
        return songs.reduce((first, song) => (song.id < first.id ? song : first)).album?.of;
      }
    }
    return undefined;
  }

  artist(id: string): Artist | undefined {
    return this.#artists.things.get(id as ArtistId);
  }

  genre(id: string): Genre | undefined {
    return this.#genres.things.get(id as GenreId);
  }

  /** Number of songs. */
  get size(): number {
    return this.#songs.size;
  }

  get songs(): Iterable<LibrarySong> {
    return this.#songs.values();
  }

  song(id: SongId): LibrarySong | undefined {
    return this.#songs.get(id);
  }

  songsWithCover(cover: string): SongId[] {
    return [...(this.#byCover.get(cover) ?? [])].map(({ id }) => id);
  }

  /** Takes in a song, or what it says now.
   *  @param holdings see `LibrarySong` */
  put({ id, shown: { description, owners }, files }: Song, holdings = ''): void {
    this.delete(id);
    const { tags, details } = description;
    const { album: name, disc } = splitDisc(tags.album);
    const isCompiled = isVarious(tags.albumArtist);
    const isAlone = name === '' || details.folder === '';
    const artists = details.artists.length > 0 ? details.artists : [withoutGuests(tags.artist)];
    const song: LibrarySong = {
      id: ownText(id),
      artists: this.#spellArtists(artists, details.sort.artist),
      genres: distinct(tags.genre.map((text) => this.#genres.spell(text, { idOf: () => genreIdOf(text) }))),
      album: undefined,
      albumArtists: NONE,
      folderAlbum: isAlone ? undefined : this.#folderAlbumOf(details.folder, name),
      namesAlbumArtist: tags.albumArtist !== '',
      place: tags.track > 0 ? placeOn(disc || tags.disc, tags.track) : 0,
      titleHash: hashOf(plainName(tags.title)),
      year: tags.year,
      durationMs: description.durationMs,
      sizeBytes: sizeOf(description),
      addedSeconds: Math.floor(details.addedMs / 1_000),
      addedBy: this.#samePeer(owners[0]),
      cover: this.#sameCover(
        coverOf(description) ??
          files.map((file) => coverOf(file.description)).find((cover) => cover !== undefined) ??
          '',
      ),
      formerAlbums: details.formerAlbums.length > 0 ? details.formerAlbums : NONE,
      holdings,
    };
    this.#songs.set(song.id, song);
    for (const artist of song.artists) this.#count(this.#artists, artist, song, 1);
    for (const genre of song.genres) this.#genres.count(genre, 1);
    for (const former of song.formerAlbums) addTo(this.#former, `al-${former}`, song);
    if (song.cover !== '') addTo(this.#byCover, song.cover, song);
    if (name === '') return;
    const { folderAlbum } = song;
    folderAlbum?.add(song);
    const shown = song.namesAlbumArtist
      ? {
          artist: isCompiled ? VARIOUS_ARTISTS : tags.albumArtist,
          artists: isCompiled ? NONE : details.albumArtists,
          artistSort: details.sort.albumArtist,
        }
      : albumArtistOf(song);
    this.#putOn(song, { name, sort: details.sort.album, ...shown });
    if (folderAlbum !== undefined) this.#decide(folderAlbum);
  }

  delete(id: SongId): void {
    this.version += 1;
    const song = this.#songs.get(id);
    if (song === undefined) return;
    this.#songs.delete(id);
    for (const artist of song.artists) this.#count(this.#artists, artist, song, -1);
    for (const genre of song.genres) this.#genres.count(genre, -1);
    for (const former of song.formerAlbums) deleteFrom(this.#former, `al-${former}`, song);
    if (song.cover !== '') deleteFrom(this.#byCover, song.cover, song);
    this.#takeOff(song);
    const { folderAlbum } = song;
    if (folderAlbum === undefined) return;
    folderAlbum.delete(song);
    if (folderAlbum.songs.size === 0) this.#folderAlbums.delete(folderAlbum.key);
    else this.#decide(folderAlbum);
  }

  /** The registers of a song have changed, and others may have come. */
  forgetHoldings(id: SongId): void {
    const song = this.#songs.get(id);
    if (song !== undefined) song.holdings = '';
  }

  /** Equal texts are kept once: every register brings its own. */
  #sameCover(cover: string): string {
    for (const song of this.#byCover.get(cover) ?? []) return song.cover;
    return cover;
  }

  #samePeer(peer: PeerId | undefined): PeerId | undefined {
    const known = peer && this.#peers.get(peer);
    if (peer && !known) this.#peers.set(peer, peer);
    return known ?? peer;
  }

  #folderAlbumOf(folder: string, name: string): FolderAlbum<LibrarySong> {
    const key = `${folder} ${plainName(name)}`;
    const known = this.#folderAlbums.get(key) ?? new FolderAlbum<LibrarySong>(key, name);
    this.#folderAlbums.set(key, known);
    return known;
  }

  /** Puts songs of a folder that name no album artist where they belong now. */
  #decide(folderAlbum: FolderAlbum<LibrarySong>): void {
    for (const song of folderAlbum.undecided) {
      if (song.album === undefined) continue;
      const { text: name, sort, by } = song.album;
      const shown = albumArtistOf(song);
      if (shown.artist === by && shown.artists.length <= 1 && song.albumArtists.length <= 1) continue;
      this.#takeOff(song);
      this.#putOn(song, { name, sort, ...shown });
    }
  }

  #putOn(
    song: LibrarySong,
    {
      name,
      sort,
      artist,
      artists = NONE,
      artistSort = '',
    }: {
      readonly name: string;
      readonly sort: string;
      readonly artist: string;
      readonly artists?: readonly string[];
      readonly artistSort?: string;
    },
  ): void {
    song.album = this.#albums.spell(name, { sort, by: artist, idOf: () => albumIdOf(artist, name) });
    song.albumArtists = this.#spellArtists(artists.length > 0 ? artists : [artist], artistSort);
    this.#count(this.#albums, song.album, song, 1);
    for (const spelling of song.albumArtists) this.#credit(spelling, song.album.of, 1);
  }

  #takeOff(song: LibrarySong): void {
    if (song.album === undefined) return;
    for (const spelling of song.albumArtists) this.#credit(spelling, song.album.of, -1);
    this.#count(this.#albums, song.album, song, -1);
    song.album = undefined;
  }

  /** @param sort belongs to all of them together, so it is left out where there are several */
  #spellArtists(names: readonly string[], sort: string): readonly Spelling<Artist>[] {
    const known = names.filter((name) => name !== '');
    return distinct(
      known.map((name) =>
        this.#artists.spell(name, { sort: known.length === 1 ? sort : '', idOf: () => artistIdOf(name) }),
      ),
    );
  }

  #count<Id extends string, T extends Named<Id> & { readonly songs: Set<LibrarySong> }>(
    shelf: NameTable<Id, T>,
    spelling: Spelling<T>,
    song: LibrarySong,
    by: 1 | -1,
  ): void {
    if (by > 0) spelling.of.songs.add(song);
    else spelling.of.songs.delete(song);
    shelf.count(spelling, by);
  }

  #credit(spelling: Spelling<Artist>, album: Album, by: 1 | -1): void {
    const { albums } = spelling.of;
    const songs = (albums.get(album) ?? 0) + by;
    if (songs > 0) albums.set(album, songs);
    else albums.delete(album);
    this.#artists.count(spelling, by);
  }
}

/** Ids that an album had while its songs were alone, and while they seemed to be a compilation. */
function idsOfSingleSongs({ name, songs }: Album): ReadonlySet<AlbumId> {
  const artists = new Set<string>();
  for (const { namesAlbumArtist, artists: [own], albumArtists } of songs)
    if (!namesAlbumArtist && own !== undefined && own.of !== albumArtists[0]?.of) artists.add(own.text);
  return new Set([...(artists.size > 0 ? [VARIOUS_ARTISTS] : []), ...artists].map((artist) => albumIdOf(artist, name)));
}

/** Album artist of a song that names none: the one that its folder shows, else its own artist. */
function albumArtistOf(song: LibrarySong): AlbumArtist {
  const shown = song.folderAlbum?.artistOf(song);
  return shown?.artist ? shown : { artist: song.artists[0]?.text ?? '', artists: NONE };
}

/** The same text in memory of its own: part of a longer one would keep all of that. */
const ownText = <T extends string>(text: T): T => Buffer.from(text, 'latin1').toString('latin1') as T;

/** One spelling for each thing. Songs share the lists that most of them have. */
function distinct<T extends { readonly id: string }>(spellings: readonly Spelling<T>[]): readonly Spelling<T>[] {
  const [first] = spellings;
  if (first === undefined) return NONE;
  return spellings.length === 1
    ? first.alone
    : spellings.filter(({ of }, i) => spellings.findIndex((other) => other.of.id === of.id) === i);
}

function addTo<T>(sets: Map<string, Set<T>>, key: string, item: T): void {
  const set = sets.get(key);
  if (set === undefined) sets.set(key, new Set([item]));
  else set.add(item);
}

function deleteFrom<T>(sets: Map<string, Set<T>>, key: string, item: T): void {
  const set = sets.get(key);
  if (set?.delete(item) && set.size === 0) sets.delete(key);
}
