// Finds the authors and listening progress of audiobooks and podcasts, for the library's lists.
import type { Millis } from '../../lib/time.ts';
import type { Album, Artist } from '../../storage/library/album-artist-genre.ts';
import { isAudiobookAlbum } from '../../storage/library/audiobooks.ts';
import type { Library } from '../../storage/library/library.ts';
import { markedRecordings, progressOf, type Stores, toRecording } from './progress.ts';
import type { Profile } from '../user-data/base/profile.ts';
import { following } from './following.ts';
import { selectAlbums } from './selections.ts';

/** The time left in each book that a person has begun, the last heard first. A finished book has none. */
export type BookProgress = ReadonlyMap<Album, Millis>;

/** The library's artists, without those who only have books. An author with a recording on no album stays listed,
 *  because no book's page leads to it. */
function withoutAuthors(library: Library): readonly Artist[] {
  const books = new Set<Album | undefined>(selectAlbums(library, 'name', { libraries: { books: 'only' } }));
  if (books.size === 0) return library.artists;

  const credited = new Set<Artist>();
  for (const book of books)
    for (const { artists, albumArtists } of book?.songs ?? [])
      for (const { of } of [...artists, ...albumArtists]) credited.add(of);

  const hasOnlyBooks = ({ albums, songs }: Artist): boolean =>
    [...albums.keys()].every((album) => books.has(album)) && [...songs].every(({ album }) => books.has(album?.of));
  return library.artists.filter((artist) => !credited.has(artist) || !hasOnlyBooks(artist));
}

export const artistsWithMusic = following<readonly Artist[]>({
  build: withoutAuthors,
  update: (_artists, _changes, library) => withoutAuthors(library),
});

/** Looks only at the books that the person has begun, so the size of the library doesn't matter. */
export function bookProgressOf(profile: Profile, stores: Stores): BookProgress {
  const { people, library } = stores;
  const progress = progressOf(profile, stores);
  const timesLeft = new Map<Album, Millis>();

  for (const { song: id } of markedRecordings(people, profile)) {
    const song = library.song(id);
    const album = song?.album?.of;
    if (song && album && !timesLeft.has(album) && isAudiobookAlbum(album))
      timesLeft.set(album, progress.in(progress.partsOf(toRecording(song, library))).leftMs);
  }
  return timesLeft;
}

export function unfinishedFirst(albums: readonly Album[], progress: BookProgress): readonly Album[] {
  const listed = new Set(albums);
  const unfinished = [...progress.keys()].filter((album) => progress.get(album) && listed.has(album));
  return [...unfinished, ...albums.filter((album) => !progress.get(album))];
}
