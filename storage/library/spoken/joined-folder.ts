// For spoken recordings, the folder is better evidence than the tags. A show's folder joins all its episodes, and a
// book's folder joins the files whose albums are missing, or equal apart from the number of a part.
import { groupBy } from '../../../lib/collections/group-by.ts';
import { mostUsed, tally } from '../../../lib/music/most-used.ts';
import { plainName, splitDisc } from '../../../lib/music/names.ts';
import { ownAlbumCredit } from '../grouping/folder-album.ts';
import type { Row } from '../table/row.ts';
import type { Credit } from '../table/shared-tags.ts';
import { splitPart } from './part-numbers.ts';
import { wholeBooksAmong } from './whole-books.ts';

/** The name and artist that a file's album has instead of those in its tags. */
export interface JoinedAlbum {
  readonly name: string;
  readonly credit: Credit;
}

const ownNameOf = (song: Row): string => splitDisc(song.albumTags.name).album;
const bookNameOf = (song: Row): string => splitPart(ownNameOf(song)).name;
const isTagged = (song: Row): boolean => !song.is('guessedAlbum');

/** The songs that pass a test, or all of them if none does. */
function preferring<T>(songs: readonly T[], test: (song: T) => boolean): readonly T[] {
  return songs.some(test) ? songs.filter(test) : songs;
}

function mostUsedBy(songs: readonly Row[], textOf: (song: Row) => string): string {
  const counts = new Map<string, number>();
  for (const song of songs) tally(counts, textOf(song));
  return mostUsed(counts);
}

function creditOf(songs: readonly Row[]): Credit {
  const voters = preferring(songs, (song) => song.namesAlbumArtist).toSorted((a, b) => (a.id < b.id ? -1 : 1));
  const text = mostUsedBy(voters, (song) => ownAlbumCredit(song).text);
  return ownAlbumCredit(voters.find((song) => ownAlbumCredit(song).text === text) as Row);
}

const differIn = (songs: readonly Row[], textOf: (song: Row) => string): boolean =>
  new Set(songs.map(textOf).map((text) => plainName(text))).size > 1;

/** Undefined if the tags hold the episodes together already. */
function showOf(episodes: readonly Row[]): JoinedAlbum | undefined {
  if (!differIn(episodes, ownNameOf) && !differIn(episodes, (song) => ownAlbumCredit(song).text)) return undefined;

  const credit = creditOf(episodes);
  // Some publishers repeat each episode's title as its album.
  const named = episodes.filter((song) => song.albumTags.name !== song.title);
  const name = mostUsedBy(preferring(named, isTagged), ownNameOf) || credit.text || mostUsedBy(episodes, ownNameOf);
  return { name, credit };
}

/** A folder such as "To listen" has several shows. Publishers change the album or the artist, but rarely both, so
 *  episodes are another show if they share an album and an artist that the most used album doesn't have. */
function episodesByShow<T extends Row>(episodes: readonly T[]): (readonly T[])[] {
  const tagged = episodes.filter(isTagged);
  if (!differIn(tagged, ownNameOf)) return [episodes];

  const artistOf = (song: T): string => plainName(ownAlbumCredit(song).text);
  const albums = groupBy(tagged, ownNameOf);
  const hosts = new Set(albums.get(mostUsedBy(tagged, ownNameOf))?.map(artistOf));
  const others = [...albums.values()].filter(
    (some) => some.length > 1 && new Set(some.map(artistOf)).size === 1 && !hosts.has(artistOf(some[0])),
  );
  const apart = new Set(others.flat());
  return [episodes.filter((song) => !apart.has(song)), ...others];
}

/** Undefined if the files have one album name, because their artists are then inferred as those of music are. */
function bookOf(parts: readonly Row[]): JoinedAlbum | undefined {
  if (!differIn(parts, ownNameOf)) return undefined;
  const tagged = preferring(parts, isTagged);
  return { name: mostUsedBy(tagged, differIn(tagged, ownNameOf) ? bookNameOf : ownNameOf), credit: creditOf(tagged) };
}

/** Files without an album belong to the folder's book, unless it has several. An M4B is named after its own title
 *  instead (signs.ts), because the folder may be its author's. */
function partsByBook<T extends Row>(files: readonly T[]): (readonly T[])[] {
  const keyOf = (song: T): string => plainName(bookNameOf(song));
  const [only, another] = new Set(files.filter(isTagged).map(keyOf));
  const mayJoin = (song: T): boolean => another === undefined && song.albumTags.name !== song.title;
  const books = groupBy(files, (song) => (mayJoin(song) ? only : undefined) ?? keyOf(song));

  return [...books.values()].map((songs) => {
    const wholeBooks = wholeBooksAmong(songs);
    return songs.filter((song) => !wholeBooks.has(song));
  });
}

function joinsAmong<T extends Row>(songs: readonly T[]): (readonly [T, JoinedAlbum | undefined])[] {
  const shows = episodesByShow(songs.filter((song) => song.is('episode')));
  const books = partsByBook(songs.filter((song) => !song.is('episode')));
  const albums = [
    ...shows.map((episodes) => [episodes, showOf(episodes)] as const),
    ...books.map((parts) => [parts, bookOf(parts)] as const),
  ];
  return albums.flatMap(([some, album]) => some.map((song) => [song, album] as const));
}

/** The joined album of each file whose tags don't give it. Deleted files have no say about those that exist.
 *  @param songs the spoken recordings in one folder and its numbered subfolders */
export function joinedAlbumsIn<T extends Row>(songs: readonly T[]): ReadonlyMap<T, JoinedAlbum | undefined> {
  const existing = songs.filter((song) => song.exists);
  const deleted = existing.length < songs.length ? joinsAmong(songs).filter(([song]) => !song.exists) : [];
  return new Map([...deleted, ...joinsAmong(existing)]);
}

/** Sorts the files of a joined book by the parts that their albums name, each of which may have its own track 1.
 *  @param songs in the order of their other numbers */
export function inPartOrder<T extends Row>(songs: readonly T[]): readonly T[] {
  if (!songs.some((song) => song.joinedName !== '' && !song.is('episode'))) return songs;

  const parts = songs.map((song) => ({ song, part: splitPart(song.albumTags.name).part }));
  if (parts.some(({ part }) => part === 0)) return songs;
  return parts.sort((a, b) => a.part - b.part).map(({ song }) => song);
}
