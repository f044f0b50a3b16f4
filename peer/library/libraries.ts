// Decides which libraries a request covers, and which songs, albums and artists are in them. Here a library is Music,
// Books or a named one such as Kids, while the class `Library` holds the songs of them all.
import type { LibraryJson } from '../../lib/api/library.ts';
import { BOOKS, MUSIC } from '../../lib/music/libraries.ts';
import { type Album, type Artist, type LibrarySong, withVersions } from '../../storage/library/album-artist-genre.ts';
import { isAudiobook, isAudiobookAlbum, isAudiobookGenre } from '../../storage/library/audiobooks.ts';
import type { Library, LibraryChanges } from '../../storage/library/library.ts';
import type { Profile } from '../user-data/base/profile.ts';
import type { People } from '../user-data/user-data.ts';
import { following } from './following.ts';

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
}

/** The libraries that a request covers. Naming one that doesn't exist, or is beyond the person's limit, covers none.
 *  @param profile undefined if nobody in particular is asking */
export function librariesCovered(
  { privacy }: Pick<People, 'privacy'>,
  profile: Profile | undefined,
  { library, books }: LibraryRequest = {},
): LibraryScope | undefined {
  const limit = profile && privacy.librariesOf(profile);
  const ids = library === undefined ? limit : [library].filter((id) => limit?.includes(id) ?? true);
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

const hasOnlyMusic = (library: Library): boolean =>
  library.named.isEmpty && !library.genres.some(({ spellings }) => spellings.some(isAudiobookGenre));

/** The libraries of each track that isn't in Music, by its row. */
export const tracksApart: (library: Library) => ReadonlyMap<number, readonly number[]> = following({
  build(library) {
    const rows = hasOnlyMusic(library) ? [] : library.rowsWhere((track) => findLibraries(library, track) !== IN_MUSIC);
    return placeTracks(new Map(), rows, library);
  },
  update: (apart, changes, library) => placeTracks(apart, changedRows(changes), library),
});

/** @param track a listed track, rather than another encoding of one */
export const librariesOfTrack = (library: Library, track: LibrarySong): readonly number[] =>
  tracksApart(library).get(track.row) ?? IN_MUSIC;

/** An album or artist is in every library that has one of its tracks. The tests are valid until the library changes. */
export interface ScopeTests {
  readonly track: (track: LibrarySong) => boolean;
  readonly album: (album: Album) => boolean;
  readonly artist: (artist: Artist) => boolean;
}

const EVERYTHING: ScopeTests = { track: () => true, album: () => true, artist: () => true };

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

  const track = (one: LibrarySong): boolean => isCovered(one) && (!books || isBook(one) === (books === 'only'));
  const album = (one: Album): boolean =>
    (!books || isAudiobookAlbum(one) === (books === 'only')) && (ids === undefined || some(one.songs, isCovered));
  return { track, album, artist: (one) => some(one.songs, track) || some(one.albums.keys(), album) };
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
