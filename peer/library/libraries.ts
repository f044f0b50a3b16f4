// Decides which libraries a request covers, and which songs, albums and artists are in them. Here a library is Music,
// Books or a named one such as Kids, while the class `Library` holds the songs of them all.
import type { LibraryJson } from '../../lib/api/library.ts';
import { BOOKS, MUSIC } from '../../lib/music/libraries.ts';
import { type Album, type Artist, type LibrarySong, withVersions } from '../../storage/library/album-artist-genre.ts';
import { isAudiobook, isAudiobookAlbum, isAudiobookGenre } from '../../storage/library/audiobooks.ts';
import type { Library, LibraryChanges } from '../../storage/library/library.ts';
import { otherSongsIdOf } from '../../storage/library/names.ts';
import { SongSet } from '../../storage/library/search/song-set.ts';
import { COLUMN } from '../../storage/library/table/columns.ts';
import type { Profile } from '../user-data/base/profile.ts';
import type { People } from '../user-data/user-data.ts';
import { following, followingByKey } from './following.ts';

/** Some of the house's libraries. An undefined scope covers everything. */
export interface LibraryScope {
  /** Default: all libraries. */
  readonly ids?: readonly number[] | undefined;
  /** Narrows them to their books or to their music, as a named library can have both. */
  readonly books?: 'only' | 'without' | undefined;
}

export interface LibraryRequest {
  /** The library that the request names. Default: all that the person may use. */
  readonly library?: number | undefined;
  readonly books?: LibraryScope['books'];
  /** Given if the program picks the music. Named libraries then have to be asked for, unless the person has a limit or
   *  Music is empty, which would leave alarms and shuffle without a song. */
  readonly pickFrom?: Library | undefined;
}

/** The libraries that need no setup. Picks have their own rules for when a book is welcome. */
export const BUILT_IN = [MUSIC, BOOKS] as const;

/** The scopes for which a cache keeps a value: enough for a household's libraries and limits. */
export const SCOPES_MAX = 8;

/** The libraries that a request covers. Naming one that doesn't exist, or is beyond the person's limit, covers none.
 *  @param profile undefined if nobody in particular is asking */
export function librariesCovered(
  { privacy }: Pick<People, 'privacy'>,
  profile: Profile | undefined,
  { library, books, pickFrom }: LibraryRequest = {},
): LibraryScope | undefined {
  const limit = profile && privacy.librariesOf(profile);
  const usual = limit ?? (pickFrom && !namedLibrariesHaveAllMusic(pickFrom) ? BUILT_IN : undefined);
  const ids = library === undefined ? usual : [library].filter((id) => limit?.includes(id) ?? true);
  return ids || books ? { ids, books } : undefined;
}

/** A key for caches. */
export const scopeKey = (scope: LibraryScope | undefined): string =>
  scope ? `${scope.ids?.join() ?? 'all'} ${scope.books}` : '';

const IN_MUSIC = [MUSIC] as const;
const IN_BOOKS = [BOOKS] as const;

/** A spoken interlude on an album of music isn't a book. */
function isBook(track: LibrarySong): boolean {
  if (!isAudiobook(track)) return false;
  const album = track.album?.of;
  return album === undefined || isAudiobookAlbum(album);
}

function findLibraries(library: Library, track: LibrarySong): readonly number[] {
  const named = library.named.isEmpty ? [] : withVersions(track).flatMap((entry) => library.namedLibrariesOf(entry));
  if (named.length > 0) return [...new Set(named)];
  return isBook(track) ? IN_BOOKS : IN_MUSIC;
}

/** The rows of the tracks whose libraries may have changed. Whether a track is a book depends on its whole album. */
export const changedRows = ({ songs, albums }: LibraryChanges): Set<number> =>
  new Set([...songs, ...[...albums].flatMap((album) => Array.from(album.songs, ({ row }) => row))]);

function placeTracks(
  apart: Map<number, readonly number[]>,
  rows: Iterable<number>,
  library: Library,
): Map<number, readonly number[]> {
  for (const row of rows) {
    const track = library.trackAt(row);
    const ids = track ? findLibraries(library, track) : IN_MUSIC;
    if (ids === IN_MUSIC) apart.delete(row);
    else apart.set(row, ids);
  }
  return apart;
}

/** The rows of the spoken tracks, and of those whose audio is in a named library. All others are in Music. */
function rowsMaybeApart(library: Library): Uint32Array {
  const hasBooks = library.genres.some(({ spellings }) => spellings.some(isAudiobookGenre));
  const rows = hasBooks ? Array.from(library.rowsWhere(isAudiobook)) : [];
  for (const audio of library.named.audios())
    for (const entry of library.glanceAt(audio)) rows.push(entry.cell(COLUMN.leader) || entry.row);
  return new Uint32Array(rows).sort();
}

/** The libraries of each track that isn't in Music, by its row. */
export const tracksApart: (library: Library) => ReadonlyMap<number, readonly number[]> = following({
  build: (library) => placeTracks(new Map(), rowsMaybeApart(library), library),
  update: (apart, changes, library) => placeTracks(apart, changedRows(changes), library),
});

/** An album's tracks that aren't in Music: their number, the libraries that have some, and those that have all. */
type AlbumsApart = Map<Album, { tracks: number; readonly ids: Set<number>; shared: readonly number[] }>;

function findAlbumsApart(library: Library): AlbumsApart {
  const albums: AlbumsApart = new Map();
  for (const [row, ids] of tracksApart(library)) {
    const track = library.glanceAtRow(row);
    const album = track.album?.of ?? library.otherSongs(otherSongsIdOf(track.artists[0]?.of.id));
    if (!album) continue;

    const apart = albums.getOrInsertComputed(album, () => ({ tracks: 0, ids: new Set(), shared: ids }));
    apart.tracks += 1;
    if (apart.shared !== ids) apart.shared = apart.shared.filter((id) => ids.includes(id));
    for (const id of ids) apart.ids.add(id);
  }
  return albums;
}

const albumsApart = following({ build: findAlbumsApart, update: (_, __, library) => findAlbumsApart(library) });

const namedLibrariesHaveAllMusic = (library: Library): boolean =>
  !library.named.isEmpty && tracksApart(library).size === library.size;

/** @param song any encoding of the track */
export const librariesOfTrack = (library: Library, song: LibrarySong): readonly number[] =>
  tracksApart(library).get(song.trackRow) ?? IN_MUSIC;

function findArtistsApart(library: Library): ReadonlySet<Artist> {
  const credited = new Set<Artist>();
  for (const row of tracksApart(library).keys()) {
    const { artists, albumArtists } = library.glanceAtRow(row);
    for (const { of } of [...artists, ...albumArtists]) credited.add(of);
  }
  return credited;
}

/** The artists who are named on a track that isn't in Music. All others are in Music alone, and need no test. */
export const artistsApart: (library: Library) => ReadonlySet<Artist> = following({
  build: findArtistsApart,
  update: (_, __, library) => findArtistsApart(library),
});

/** Whether all of an album's tracks are in some libraries. False may also mean that each track has to be tested. */
export function hasWholeAlbum(library: Library, scope: LibraryScope | undefined, album: Album): boolean {
  const ids = scope?.ids;
  if (ids === undefined) return true;

  const apart = albumsApart(library).get(album);
  const hasMusic = ids.includes(MUSIC) || apart?.tracks === album.songs.size;
  return hasMusic && (apart?.shared.some((id) => ids.includes(id)) ?? true);
}

/** Like `hasWholeAlbum`, for an artist's songs and albums. */
export const hasWholeArtist = (library: Library, scope: LibraryScope | undefined, artist: Artist): boolean =>
  scope?.ids === undefined || (scope.ids.includes(MUSIC) && !artistsApart(library).has(artist));

/** The tracks of an album that are in some libraries. */
export const tracksOn = (library: Library, scope: LibraryScope | undefined, album: Album): Iterable<LibrarySong> =>
  hasWholeAlbum(library, scope, album) ? album.songs : [...album.songs].filter(within(library, scope).track);

/** An album or artist is in every library that has one of its tracks. The tests are valid until the library changes. */
export interface ScopeTests {
  readonly track: (track: LibrarySong) => boolean;
  readonly album: (album: Album) => boolean;
  readonly artist: (artist: Artist) => boolean;
  /** Like `track`, but no book's page leads to a recording on no album, so that one keeps its author listed. */
  readonly leadsToArtist: (track: LibrarySong) => boolean;
}

const EVERYTHING: ScopeTests = { track: () => true, album: () => true, artist: () => true, leadsToArtist: () => true };

function some<T>(items: Iterable<T>, isWanted: (item: T) => boolean): boolean {
  for (const item of items) if (isWanted(item)) return true;
  return false;
}

export function within(library: Library, scope: LibraryScope | undefined): ScopeTests {
  if (scope === undefined) return EVERYTHING;
  const { ids, books } = scope;
  const apart = ids && tracksApart(library);
  const isCovered = ({ row }: LibrarySong): boolean =>
    ids === undefined || (apart?.get(row) ?? IN_MUSIC).some((id) => ids.includes(id));

  let albums: AlbumsApart | undefined;
  const hasTracksIn = (one: Album, id: number): boolean => {
    const outside = (albums ??= albumsApart(library)).get(one);
    return id === MUSIC ? one.songs.size > (outside?.tracks ?? 0) : (outside?.ids.has(id) ?? false);
  };

  const track = (one: LibrarySong): boolean => isCovered(one) && (!books || isBook(one) === (books === 'only'));
  const album = (one: Album): boolean =>
    (!books || isAudiobookAlbum(one) === (books === 'only')) && (ids?.some((id) => hasTracksIn(one, id)) ?? true);
  const leadsToArtist = (one: LibrarySong): boolean => track(one) || (one.album === undefined && isCovered(one));
  const artist = (one: Artist): boolean => some(one.songs, leadsToArtist) || some(one.albums.keys(), album);
  return { track, album, artist, leadsToArtist };
}

/** Whether a scope has all of Music, so that only `tracksApart` can be outside it. */
export const coversMusic = ({ ids, books }: LibraryScope): boolean =>
  books !== 'only' && (ids?.includes(MUSIC) ?? true);

const songSets = followingByKey<SongSet>(SCOPES_MAX);

/** The songs of a scope, by their numbers in the search index. */
export function songsWithin(library: Library, scope: LibraryScope): SongSet {
  const build = (): SongSet => {
    const { songs } = library.index.parts;
    const isCovered = within(library, scope).track;
    const hasMusic = coversMusic(scope);
    const exceptions = new SongSet(songs.end);
    for (const row of tracksApart(library).keys())
      if (isCovered(library.glanceAtRow(row)) !== hasMusic) exceptions.add(songs.find(library.idAt(row)));
    if (!hasMusic) return exceptions;

    const all = new SongSet(songs.end);
    all.addUntil(songs.end);
    all.removeAll(exceptions);
    return all;
  };
  return songSets(library, scopeKey(scope), { build, update: build });
}

/** Music, then Books if there are any, then the named libraries by name. */
export function listLibraries(library: Library, scope: LibraryScope | undefined): LibraryJson[] {
  const apart = tracksApart(library);
  const counts = new Map<number, number>();
  for (const ids of apart.values()) for (const id of ids) counts.set(id, (counts.get(id) ?? 0) + 1);

  const books = counts.get(BOOKS);
  const named = Array.from(library.named.names, ([id, name]) => ({ id, name, songs: counts.get(id) ?? 0 }));
  const all: LibraryJson[] = [
    { id: MUSIC, name: 'Music', kind: 'music', songs: library.size - apart.size },
    ...(books ? [{ id: BOOKS, name: 'Books', kind: 'books', songs: books } as const] : []),
    ...named.sort((a, b) => a.name.localeCompare(b.name, 'en')).map((one) => ({ ...one, kind: 'named' as const })),
  ];
  return all.filter(({ id }) => scope?.ids?.includes(id) ?? true);
}
