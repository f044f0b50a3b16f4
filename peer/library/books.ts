// Finds the listening progress of audiobooks and podcasts, for the library's lists.
import type { Millis } from '../../lib/time.ts';
import type { Album } from '../../storage/library/album-artist-genre.ts';
import { isAudiobookAlbum } from '../../storage/library/audiobooks.ts';
import { markedRecordings, progressOf, type Stores, toRecording } from './progress.ts';
import type { Profile } from '../user-data/base/profile.ts';

/** The time left in each book that a person has begun, the last heard first. A finished book has none. */
export type BookProgress = ReadonlyMap<Album, Millis>;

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
