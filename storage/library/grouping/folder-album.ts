// Infers the album artist for the songs of one folder that name the same album. Some of them name no album artist, and
// then the others show whose album it is: most songs of an album are by its artist, and where nobody has most of them
// it is a compilation. Below, a song is "named" if it has an album artist tag, and an album's "owner" is its artist.
import { groupBy } from '../../../lib/collections/group-by.ts';
import { mostUsed } from '../../../lib/music/most-used.ts';
import { artistIdOf, VARIOUS_ARTISTS } from '../names.ts';
import { isFirstTrack } from '../search/songs.ts';
import { COLUMN } from '../table/columns.ts';
import type { Row } from '../table/row.ts';
import { type Credit, NO_CREDIT, VARIOUS_CREDIT } from '../table/shared-tags.ts';
import { type AlbumVote, hostOf, nameOf } from './duets.ts';

interface FolderSong extends AlbumVote {
  /** The id of its main artist. */
  readonly singer: string;
  /** The ids of its album artists, or else `singer`. */
  readonly artists: string;
  /** Disc and track in one number; 0 when the track is unknown. */
  readonly place: number;
  readonly titleHash: number;
}

/** Two duets make no compilation. */
const ARTISTS_MIN = 3;
/** Two artists share an album if their songs together have the numbers from 1 on. With fewer songs that is chance. */
const SHARED_ALBUM_MIN = 4;
/** A second album of the same name needs this many songs. If fewer repeat the track numbers of others, they are
 *  taken for the second disc of an album whose discs have no numbers. */
const SECOND_ALBUM_MIN = 3;
/** At most this many albums of one name are split off in a folder, because each takes another pass over all songs. */
const EQUAL_NAMES_MAX = 8;
/** With more songs than this, nothing is inferred, because every new song causes another pass over all songs of the
 *  album. The largest real compilations have some 200. */
const SONGS_MAX = 2_000;

const VARIOUS_ID: string = artistIdOf(VARIOUS_ARTISTS);

/** Songs by the ids of their artists. */
type Group<T> = readonly [artists: string, songs: readonly T[]];

/** The album artist of a song by its own tags: the one that it names, or else its main artist. */
export function ownAlbumCredit(song: Row): Credit {
  if (song.namesAlbumArtist) return song.columns.credits.at(song.cell(COLUMN.taggedAlbumCredit));
  const [name] = song.credit.names;
  return name === undefined ? NO_CREDIT : { text: name, names: [name], ids: song.credit.ids?.slice(0, 1) };
}

/** The album artist of each song in a folder. Deleted files keep theirs, but have no say about the remaining ones. */
export function albumCreditsIn<T extends Row>(songs: readonly T[]): ReadonlyMap<T, Credit> {
  const existing = songs.filter((song) => song.exists);
  return new Map([...(existing.length < songs.length ? inferCredits(songs) : []), ...inferCredits(existing)]);
}

function inferCredits<T extends Row>(rows: readonly T[]): (readonly [T, Credit])[] {
  const own = rows.map((row) => [row, ownAlbumCredit(row)] as const);
  const isSettled = rows.every((row) => row.namesAlbumArtist) || new Set(own.map(([, { text }]) => text)).size === 1;
  if (isSettled && rows.every((row) => row.namesAlbumArtist === rows[0]?.namesAlbumArtist)) return own;
  if (rows.length > SONGS_MAX) return own;

  const songs = own.map(([{ credit: artists, namesAlbumArtist, place, titleHash }, credit]): FolderSong => {
    const [singer = ''] = artists.names.slice(0, 1).map(artistIdOf);
    const ids = namesAlbumArtist ? credit.names.map(artistIdOf).join(' ') : singer;
    return { singer, artists: ids, credit, namesAlbumArtist, place, titleHash };
  });
  const owners = ownersOf(new Set(songs));

  return own.map(([row, credit], i) => {
    // Without an owner the songs only happen to lie together, and each is on an album of its own artist.
    const owner = row.namesAlbumArtist ? undefined : owners.get(artistsOf(songs[i] as FolderSong));
    return [row, owner?.text ? owner : credit];
  });
}

const singerOf = ({ singer }: FolderSong): string => singer;
const artistsOf = ({ artists }: FolderSong): string => artists;

/** The album artist for each value of `FolderSong.artists`, where one can be inferred. */
function ownersOf<T extends FolderSong>(songs: ReadonlySet<T>): ReadonlyMap<string, Credit> {
  const named = namedAlbumsByArtist(songs);
  const byArtists = groupBy(
    songs,
    (song) => (isNamed(song) ? undefined : named.get(singerOf(song))) ?? artistsOf(song),
  );
  let groups: Group<T>[] = [...byArtists].sort(
    ([a, { length: songsOfA }], [b, { length: songsOfB }]) => songsOfB - songsOfA || (a < b ? -1 : 1),
  );

  const owners = new Map<string, Credit>();
  while (groups.length > 1 && owners.size < EQUAL_NAMES_MAX && isAnotherAlbum(groups)) {
    const [[artists, own], ...others] = groups as [Group<T>, ...Group<T>[]];
    owners.set(artists, nameOf(own));
    groups = others;
  }

  const owner = ownerOf(groups);
  for (const [artists, own] of groups) {
    if (own.some(isNamed)) owners.set(artists, nameOf(own));
    else if (owner !== undefined) owners.set(artists, owner);
  }

  return new Map([
    ...owners,
    ...[...named].map(([artist, artists]) => [artist, owners.get(artists) as Credit] as const),
  ]);
}

/** Maps a singer to the album artists of the named album on which they sing more than half of the songs. The singer's
 *  songs without an album artist belong there too: the tag was forgotten. A singer is omitted who has two such albums,
 *  or whose other songs repeat the album's track numbers and so are another album. */
function namedAlbumsByArtist(songs: ReadonlySet<FolderSong>): ReadonlyMap<string, string> {
  const singersOf = new Map<string, Map<string, number>>();
  for (const song of songs) {
    if (!isNamed(song)) continue;
    const singers = singersOf.getOrInsertComputed(artistsOf(song), () => new Map<string, number>());
    singers.set(singerOf(song), (singers.get(singerOf(song)) ?? 0) + 1);
  }

  const found = new Map<string, string>();
  const unclear = new Set<string>();
  for (const [artists, singers] of singersOf) {
    const singer = mostUsed(singers);
    const all = [...singers.values()].reduce((sum, count) => sum + count, 0);
    if ((singers.get(singer) ?? 0) * 2 <= all) continue;
    if (found.has(singer)) unclear.add(singer);
    found.set(singer, artists);
  }

  for (const [singer, artists] of found) {
    const named = [...songs].filter((song) => isNamed(song) && artistsOf(song) === artists);
    const others = [...songs].filter((song) => !isNamed(song) && singerOf(song) === singer);
    const [most, rest] = others.length > named.length ? [others, named] : [named, others];
    if (
      unclear.has(singer) ||
      isAnotherAlbum([
        ['', most],
        ['', rest],
      ])
    )
      found.delete(singer);
  }
  return found;
}

/** Whether the first group, which is the largest, is an album of its own. "Greatest Hits" of two bands in one folder
 *  has two first tracks. The band with most songs then fills most track numbers, and most other songs claim the same
 *  ones. */
function isAnotherAlbum<T extends FolderSong>([first, ...others]: readonly Group<T>[]): boolean {
  const own = first?.[1] ?? [];
  const rest = others.flatMap(([, songs]) => songs);
  const taken = placesOf(own);
  const recordings = new Set(own.map(recordingOf));
  const claimed = rest.filter((song) => taken.has(song.place) && !recordings.has(recordingOf(song)));
  const fillsMost = taken.size * 2 > placesOf([...own, ...rest]).size;
  const areEnough = Math.min(own.length, rest.length) >= SECOND_ALBUM_MIN;
  return areEnough && fillsMost && claimed.length * 2 > rest.length;
}

/** Artist of the album that these songs are on, if they are on one. */
function ownerOf<T extends FolderSong>(groups: readonly Group<T>[]): Credit | undefined {
  const [most = []] = groups.map(([, songs]) => songs);
  const songs = groups.flatMap(([, some]) => some);
  const hasMost = most.length * 2 > songs.length;
  if (hasMost && most.some(isNamed)) return nameOf(most);
  if (groups.some(([artists]) => artists === VARIOUS_ID)) return VARIOUS_CREDIT;
  if (hasMost) return nameOf(most);

  const numbered = songs.filter(({ place }) => place > 0);
  const places = placesOf(numbered);
  // One song in two encodings has its place twice.
  const recordings = new Set(numbered.map(recordingOf)).size;
  const isWhole =
    numbered.length === songs.length &&
    recordings >= SHARED_ALBUM_MIN &&
    places.size === recordings &&
    [...places].every((place) => isFirstTrack(place) || places.has(place - 1));
  const named = groups.filter(([, own]) => own.some(isNamed));
  if (isWhole && named.length === 1) return nameOf(named[0]?.[1] ?? []);

  const isNumberedOnce = places.size * 2 > recordings || recordings === 0;
  // Songs that name their album artist are on no compilation.
  const isShared = isWhole || (groups.length - named.length >= ARTISTS_MIN && isNumberedOnce);
  const host = isNumberedOnce ? hostOf(songs) : undefined;
  if (!isShared) return host;

  // Releases up to 0.8 listed such an album under Various Artists, whose id apps may have stored.
  return host ? { ...host, former: [VARIOUS_ID.slice('ar-'.length)] } : VARIOUS_CREDIT;
}

const isNamed = ({ namesAlbumArtist }: FolderSong): boolean => namesAlbumArtist;
const recordingOf = ({ place, titleHash }: FolderSong): string => `${place} ${titleHash}`;
const placesOf = (songs: readonly FolderSong[]): ReadonlySet<number> =>
  new Set(songs.map(({ place }) => place).filter((place) => place > 0));
