// Finds the authors, episode dates and listening progress of audiobooks and podcasts, for the library's lists.
import type { SongId } from '../../lib/ids.ts';
import { type BookPart, timeLeftIn } from '../../lib/playback/book-progress.ts';
import { isPodcastGenre } from '../../lib/playback/resumable.ts';
import type { Millis } from '../../lib/time.ts';
import type { Album, Artist, LibrarySong } from '../../storage/library/album-artist-genre.ts';
import { isAudiobook, isAudiobookAlbum } from '../../storage/library/audiobooks.ts';
import type { Library } from '../../storage/library/library.ts';
import { inPlayingOrder } from '../../storage/library/track-order.ts';
import type { Profile } from '../user-data/base/profile.ts';
import type { People } from '../user-data/user-data.ts';
import { following } from './following.ts';
import { selectAlbums } from './selections.ts';

/** The time left in each book that a person has begun, the last heard first. A finished book has none. */
export type BookProgress = ReadonlyMap<Album, Millis>;

/** The library's artists, without those who only have books. An author with a recording on no album stays listed,
 *  because no book's page leads to it. */
function withoutAuthors(library: Library): readonly Artist[] {
  const books = new Set<Album | undefined>(selectAlbums(library, 'name', { books: 'only' }));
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

const DAY = /^(19|20)\d\d-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])$/;

/** The day in a spoken recording's tags, or else in its file name, as in "2026-03-14 Salt.mp3". */
export function episodeDateOf(song: LibrarySong | undefined): string | undefined {
  if (song === undefined || !isAudiobook(song)) return undefined;

  const { releaseDate = '', originalReleaseDate = '' } = song.albumTags;
  const numbers = song.nameNumbers.map((number) => String(number).padStart(2, '0'));
  const inName = numbers.map((_, i) => numbers.slice(i, i + 3).join('-'));
  return [releaseDate, originalReleaseDate, ...inName].find((date) => DAY.test(date));
}

interface Sources {
  readonly people: Pick<People, 'bookmarks' | 'finished'>;
  readonly library: Library;
  readonly resumeMs: (song: SongId) => Millis;
}

/** The index of the first unfinished part after `after`, or else of an earlier one that was skipped.
 *  @returns -1 if there is none */
function nextUnfinished(parts: readonly BookPart[], after: number): number {
  const next = parts.findIndex(({ isFinished }, i) => i > after && !isFinished);
  return next >= 0 ? next : parts.findIndex(({ isFinished }) => !isFinished);
}

/** Looks only at the books that the person has begun, so the size of the library doesn't matter. */
export function bookProgressOf(profile: Profile, { people, library, resumeMs }: Sources): BookProgress {
  const bookmarked = people.bookmarks
    .of(profile)
    .map(({ song, changedAt }) => ({ song, at: changedAt, isPlace: true }));
  const finished = people.finished
    .of(profile)
    .map(({ song, finishedAt }) => ({ song, at: finishedAt, isPlace: false }));
  const finishedIds = new Set(finished.map(({ song }) => library.recordings.idOf(song)));

  // The latest event in each album says where to continue: at a bookmark (`isPlace`), or after a finished part.
  const latest = new Map<Album, (typeof finished)[number]>();
  for (const heard of [...bookmarked, ...finished].sort((a, b) => b.at - a.at)) {
    const album = library.song(heard.song)?.album?.of;
    if (album && !latest.has(album)) latest.set(album, heard);
  }

  const progress = new Map<Album, Millis>();
  for (const [album, { song, isPlace }] of latest) {
    if (!isAudiobookAlbum(album)) continue;

    const songs = inPlayingOrder(album.songs);
    const ids = songs.map(({ id }) => library.recordings.idOf(id));
    const parts = songs.map(({ id, durationMs }) => ({
      durationMs,
      heardMs: resumeMs(id),
      isFinished: finishedIds.has(library.recordings.idOf(id)),
    }));
    const last = ids.indexOf(library.recordings.idOf(song));
    const areEpisodes = [...album.totals.genres].some(({ name }) => isPodcastGenre(name));
    progress.set(album, timeLeftIn(parts, isPlace ? last : nextUnfinished(parts, last), areEpisodes));
  }
  return progress;
}

export function unfinishedFirst(albums: readonly Album[], progress: BookProgress): readonly Album[] {
  const listed = new Set(albums);
  const unfinished = [...progress.keys()].filter((album) => progress.get(album) && listed.has(album));
  return [...unfinished, ...albums.filter((album) => !progress.get(album))];
}
