// Turns releases into the rows of a wishlist, and ranks them by what a purchase would bring.
//
// A row is one album, which may join several releases, or an artist's songs that have no album. A person can dismiss a
// row or a whole artist as "Not wanted".
import type { WishlistAlbumJson } from '../../../lib/api/wishlist.ts';
import { TOP_ALBUMS } from '../../../lib/user-data/wishlist-summary.ts';
import { groupBy } from '../../../lib/collections/group-by.ts';
import { remembering } from '../../../lib/collections/remembering.ts';
import { contentId } from '../../../lib/ids.ts';
import { VARIOUS_ARTISTS, withoutGuests } from '../../../storage/library/names.ts';
import { nameInIds } from '../../user-data/playlists/files/match-name.ts';
import { plainTitle } from '../../../lib/music/title-notes.ts';
import { byText, plainer, type Release, type Song, songIn } from './releases.ts';

interface Row {
  /** The ids of all its releases. Dismissing any of them dismisses the row. */
  readonly ids: readonly string[];
  readonly releases: readonly Release[];
  readonly songs: Map<string, Song>;
  readonly isDismissed: boolean;
}
type Artist = { readonly id: string; readonly name: string };

export interface Rows {
  readonly wanted: readonly WishlistAlbumJson[];
  readonly unwanted: readonly WishlistAlbumJson[];
}

const SONGS_LISTED = 50;
/** An artist with more of a joined album's songs is its artist, and the others are guests. */
const MAIN_ARTIST_SHARE = 2 / 3;

export const playsOf = (all: Iterable<{ readonly plays: number }>): number =>
  [...all].reduce((sum, { plays }) => sum + plays, 0);

/** A credit without its guests, then the first name if it is a list. "Earth, Wind & Fire" is one name. */
export function artistsIn(credit: string): Artist[] {
  const main = withoutGuests(credit).replace(/;.*/, '');
  const isOneName = /&| and /i.test(main);
  const names = isOneName ? [main] : [main, main.replace(/,.*/, '')];
  // "Not wanted" is stored with these ids, so the way they are derived must not change.
  return [...new Set(names)].map((name) => ({ id: contentId('unwanted artist', nameInIds(name)), name }));
}

function addSong({ songs }: Row, key: string, { title, plays, liked, playlistEntries }: Song): void {
  const song = songIn(songs, key, title);
  song.plays += plays;
  song.liked ||= liked;
  song.playlistEntries += playlistEntries;
}

function rowOf(ids: readonly string[], releases: readonly Release[], isDismissed: boolean): Row {
  const row: Row = { ids, releases, songs: new Map(), isDismissed };
  for (const { songs } of releases) for (const [key, song] of songs) addSong(row, key, song);
  return row;
}

/** Whether the row is named after its only song, in one version or several. */
const isSingle = ({ songs, releases }: Row): boolean =>
  [...songs.values()].every(({ title }) => nameInIds(plainTitle(title)) === nameInIds(releases[0]?.album ?? ''));

/** A row's claim to a song that other rows list too. */
interface Claim {
  readonly row: Row;
  readonly isSingle: boolean;
  /** The plays of the row's songs on any release, all of which buying this one would cover. */
  readonly coveredPlays: number;
  readonly songCount: number;
  readonly ownPlays: number;
}

/** An album beats a single, and then a wanted row beats a dismissed one. After that, the better purchase wins. */
const strongestFirst = (a: Claim, b: Claim): number =>
  Number(a.isSingle) - Number(b.isSingle) ||
  Number(a.row.isDismissed) - Number(b.row.isDismissed) ||
  b.coveredPlays - a.coveredPlays ||
  b.songCount - a.songCount ||
  b.ownPlays - a.ownPlays;

/** Moves each song that several rows list to the row with the strongest claim, so that its plays count for one
 *  purchase. A dismissed row keeps its songs, and only takes singles. */
function creditSongs(rows: readonly Row[]): void {
  const listings = rows.flatMap((row) =>
    Array.from(row.songs, ([key, song]) => ({ row, key, song, plays: song.plays })),
  );
  const bySong = groupBy(listings, ({ key }) => key);
  const totalPlaysOf = remembering((key) => playsOf(bySong.get(key) ?? []));
  // Claims are cached, so a row's claim stays the same while its songs are being moved.
  const claimOf = remembering((row: Row): Claim => ({
    row,
    isSingle: isSingle(row),
    coveredPlays: [...row.songs.keys()].reduce((sum, key) => sum + totalPlaysOf(key), 0),
    songCount: row.songs.size,
    ownPlays: playsOf(row.songs.values()),
  }));

  for (const rivals of bySong.values()) {
    if (rivals.length === 1) continue;
    const [best] = rivals.map(({ row }) => claimOf(row)).sort(strongestFirst);
    for (const { row, key, song } of rivals) {
      if (!best || row === best.row || row.isDismissed) continue;
      addSong(best.row, key, song);
      row.songs.delete(key);
    }
  }
}

function albumArtist(releases: readonly Release[]): string {
  const hasOneArtist = releases.every(({ album, artistKey }) => album === '' || artistKey === releases[0]?.artistKey);
  if (hasOneArtist) return releases.map(({ artist }) => artist).reduce(plainer);

  const total = releases.reduce((sum, { songs }) => sum + songs.size, 0);
  return releases.find(({ songs }) => songs.size > MAIN_ARTIST_SHARE * total)?.artist ?? VARIOUS_ARTISTS;
}

function toJson({ ids: [id = '', ...otherIds], releases, songs: all }: Row, artists: Artist[]): WishlistAlbumJson {
  const songs = [...all.values()]
    .filter(({ plays, liked, playlistEntries }) => liked || plays + playlistEntries > 0)
    .sort((a, b) => b.plays - a.plays || byText(a.title, b.title));
  return {
    id,
    ...(otherIds.length > 0 && { otherIds }),
    artist: albumArtist(releases),
    artists: [...new Map(artists.map((one) => [one.id, one])).values()].filter(({ name }) => name !== ''),
    album: releases.map(({ album }) => album).reduce(plainer),
    liked: releases.some(({ liked }) => liked),
    plays: playsOf(songs),
    likes: songs.filter(({ liked }) => liked).length,
    playlistEntries: songs.reduce((sum, { playlistEntries }) => sum + playlistEntries, 0),
    songCount: songs.length,
    songs: songs.slice(0, SONGS_LISTED),
  };
}

/** Counts likes and playlist entries, which break ties between rows with equal plays. */
const marksOf = (row: WishlistAlbumJson): number => Number(row.liked) + row.likes + row.playlistEntries;
const bestFirst = (a: WishlistAlbumJson, b: WishlistAlbumJson): number =>
  b.plays - a.plays || marksOf(b) - marksOf(a) || byText(a.artist, b.artist) || byText(a.album, b.album);

/** The first rows that are albums and have been played. `rows` must be ranked already. */
export const topAlbums = (rows: readonly WishlistAlbumJson[]): WishlistAlbumJson[] =>
  rows.filter(({ album, plays }) => album !== '' && plays > 0).slice(0, TOP_ALBUMS);

function isUseful(
  { artist, album, liked, songCount }: WishlistAlbumJson,
  artistsWithAlbums: ReadonlySet<string>,
): boolean {
  // Nobody can shop for a song without an artist or an album.
  if (artist === '' && album === '') return false;
  if (songCount > 0) return true;
  if (album !== '') return liked;
  // A liked artist needs no row beside their albums.
  return liked && !artistsWithAlbums.has(nameInIds(artist));
}

/** A dismissed artist gets one row for all their releases, so that they can be put back together. */
function dismissedArtistRow(artist: Artist, releases: readonly Release[]): WishlistAlbumJson {
  const json = toJson(rowOf([artist.id], releases, true), [artist]);
  return { ...json, artist: artist.name, album: '', liked: false, wholeArtist: true };
}

/** Builds the wanted and the dismissed rows, each with the best first. An element of `albums` holds the releases
 *  that were joined into one album. */
export function rankRows(albums: readonly (readonly Release[])[], dismissedIds: ReadonlySet<string>): Rows {
  const artistsOf = remembering(artistsIn);
  const dismissedArtist = ({ artist }: Release) => artistsOf(artist).find(({ id }) => dismissedIds.has(id));

  // The releases of dismissed artists are left out here, and get their own rows below.
  const rows = albums.flatMap((releases) => {
    const ids = releases.map(({ id }) => id);
    const kept = releases.filter((one) => !dismissedArtist(one));
    const isDismissed = ids.some((id) => dismissedIds.has(id));
    return kept.length > 0 ? rowOf(ids, kept, isDismissed) : [];
  });
  creditSongs(rows);

  const artistsWithAlbums = new Set(
    albums.flat().flatMap(({ artist, album }) => (album === '' ? [] : nameInIds(artist))),
  );
  const wanted: WishlistAlbumJson[] = [];
  const unwanted: WishlistAlbumJson[] = [];
  for (const row of rows) {
    const artists = row.releases.flatMap(({ artist }) => artistsOf(artist).slice(0, 1));
    const json = toJson(row, artists);
    if (isUseful(json, artistsWithAlbums)) (row.isDismissed ? unwanted : wanted).push(json);
  }

  for (const releases of groupBy(albums.flat(), (one) => dismissedArtist(one)?.id).values()) {
    const artist = dismissedArtist(releases[0]);
    if (artist) unwanted.push(dismissedArtistRow(artist, releases));
  }

  wanted.sort(bestFirst);
  // An artist's row may stand for many albums, so the top albums go before it.
  return { wanted: [...new Set([...topAlbums(wanted), ...wanted])], unwanted: unwanted.sort(bestFirst) };
}
