// Derives an album's name, artist, year and other facts from its songs.
import {
  type Album,
  type AlbumFacts,
  type AlbumTotals,
  type Artist,
  type Credited,
  type LibrarySong,
  withVersions,
} from './album-artist-genre.ts';
import { albumCoverOf } from './album-cover.ts';
import type { Genre } from './genres.ts';
import { formerAlbumIdsOf } from './former-ids/former-album-ids.ts';
import { mostUsed, tally } from '../../lib/music/most-used.ts';
import { type ReleaseDates, releaseDayIn } from '../../lib/music/release-day.ts';
import { OTHER_SONGS } from './names.ts';
import { COLUMN } from './table/columns.ts';
import { NAMED } from './table/named-rows.ts';
import { albumKeywordsOf } from './table/shared-tags.ts';

/** Fills an album's row. */
export function describeAlbum(album: Album): void {
  const {
    row,
    isOthers,
    listings: {
      columns,
      albums: { rows },
    },
  } = album;
  const songs = [...album.songs];
  const encodings = isOthers ? [] : songs.flatMap(withVersions);

  const names = new Map<string, number>();
  const sorts = new Map<string, number>();
  for (const song of isOthers ? [] : songs) {
    tally(names, song.albumName);
    if (song.cell(COLUMN.namedByTitle) === 0) tally(sorts, song.albumTags.sort);
  }

  const { artist, mainArtist, year, addedSeconds, addedBy, cover } = factsOf(songs);
  const genres = songs[0]?.cell(COLUMN.genres) ?? 0;

  rows.set(row, NAMED.year, year);
  rows.set(row, NAMED.releaseDay, releaseDayIn(year, releaseDatesOf(encodings, year)));
  rows.set(row, NAMED.addedSeconds, addedSeconds);
  rows.set(row, NAMED.addedBy, columns.peers.find(addedBy ?? ''));
  rows.set(row, NAMED.cover, columns.covers.find(cover));
  rows.set(row, NAMED.mainArtist, mainArtist?.row ?? 0);
  rows.set(row, NAMED.genres, songs.every((song) => song.cell(COLUMN.genres) === genres) ? genres + 1 : 0);

  rows.describe(row, {
    name: isOthers ? OTHER_SONGS : mostUsed(names),
    sortName: mostUsed(sorts),
    artist,
    keywords: keywordsIn(encodings),
    formerIds: formerAlbumIdsOf(album.id, encodings),
  });
}

/** The texts, such as disc titles, that find an album besides its name and artist. */
export const keywordsIn = (encodings: readonly LibrarySong[]): string[] => [
  ...new Set([...new Set(encodings.map(({ albumTags }) => albumTags))].flatMap(albumKeywordsOf)),
];

/** Songs on no album are gathered under their own main artist. */
const albumArtistsOf = (song: LibrarySong): readonly Credited[] =>
  song.album ? song.albumArtists : song.artists.slice(0, 1);

export function totalsOf(songs: Iterable<LibrarySong>): AlbumTotals {
  const artists = new Set<Artist>();
  const genres = new Set<Genre>();
  let durationMs = 0;
  let sizeBytes = 0;
  for (const song of [...songs].sort((a, b) => a.disc - b.disc || a.position - b.position || (a.id < b.id ? -1 : 1))) {
    for (const { of } of albumArtistsOf(song)) artists.add(of);
    for (const { of } of song.genres) genres.add(of);
    for (const encoding of withVersions(song)) sizeBytes += encoding.sizeBytes;
    durationMs += song.durationMs;
  }
  return { durationMs, sizeBytes, artists, genres };
}

/** The dates that most of an album's encodings have. @param year the album's year */
export function releaseDatesOf(encodings: readonly LibrarySong[], year: number): ReleaseDates {
  const releases = new Map<string, number>();
  const originals = new Map<string, number>();
  for (const { albumTags } of encodings) {
    tally(releases, albumTags.releaseDate);
    tally(originals, albumTags.originalReleaseDate);
  }

  // The songs of a compilation first came out in various years, which say nothing about the album.
  const original = mostUsed(originals);
  const originalYears = new Set([...originals.keys()].map((date) => date.slice(0, 4)));
  const isAlbumsOwn = originalYears.size === 1 || original.startsWith(String(year));

  return {
    releaseDate: mostUsed(releases) || undefined,
    originalReleaseDate: (isAlbumsOwn && original) || undefined,
  };
}

export function factsOf(tracks: Iterable<LibrarySong>): AlbumFacts {
  const songs = [...tracks];
  const artists = new Map<string, number>();
  const artistsByName = new Map<string, Artist>();
  const years = new Map<string, number>();
  const releaseYears = new Map<string, number>();
  let last: LibrarySong | undefined;

  for (const song of songs) {
    const [first] = albumArtistsOf(song);
    // Of several artists with the same name, the one with the lowest id is taken, whatever the order of the songs.
    const namesake = first && artistsByName.get(first.text);
    if (first && namesake !== first.of && (!namesake || first.of.id < namesake.id))
      artistsByName.set(first.text, first.of);

    tally(artists, first?.text ?? '');
    // The best encoding is not always the best tagged one.
    const encodings = withVersions(song);
    tally(years, String(encodings.find(({ year }) => year > 0)?.year ?? ''));
    tally(releaseYears, song.albumTags.releaseDate?.slice(0, 4) ?? '');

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
    cover: albumCoverOf(songs),
  };
}
