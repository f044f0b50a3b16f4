// Finds the songs that have neither a track gain and peak in their tags nor a measurement.
import type { SongId } from '../../lib/ids.ts';
import { measurementId } from '../../lib/music/measured-loudness.ts';
import { type LibrarySong, withVersions } from '../../storage/library/album-artist-genre.ts';
import type { Library } from '../../storage/library/library.ts';

export interface Unmeasured {
  /** Its `measurementId`. */
  readonly id: SongId;
  readonly audio: SongId;
}

export function unmeasured(song: LibrarySong, library: Library): Unmeasured | undefined {
  // Deleted songs aren't measured, and a file with a cue sheet is measured track by track.
  if (!song.is('live')) return undefined;
  const { audio } = song;
  const id = measurementId(audio, song.excerpt);
  return library.measurements.has(id) || song.furtherDetails.trackLoudness?.peak ? undefined : { id, audio };
}

/** Goes album by album, so that an album's gain soon stops changing. Yields undefined for each song that it skips,
 *  which lets the caller pause. */
export function* allUnmeasured(library: Library): Generator<Unmeasured | undefined> {
  const albums = new Set<string>();
  const yielded = new Set<number>();
  for (const song of library.allEntries()) {
    const found = yielded.delete(song.row) ? undefined : unmeasured(song, library);
    const album = found && song.album?.of;
    if (!album || albums.has(album.id)) {
      yield found;
      continue;
    }
    albums.add(album.id);
    const others = [...album.songs].flatMap(withVersions).filter(({ row }) => row > song.row);
    for (const { row } of others) yielded.add(row);
    yield* [found, ...others.map((other) => unmeasured(other, library))];
  }
}

/** Includes every track of a cue sheet. */
export function* unmeasuredOf(audios: Iterable<SongId>, library: Library): Generator<Unmeasured | undefined> {
  for (const audio of new Set(audios)) yield* library.entriesOf(audio).map((song) => unmeasured(song, library));
}

export const entryOf = ({ id, audio }: Unmeasured, library: Library): LibrarySong | undefined =>
  library.entriesOf(audio).find((song) => song.is('live') && measurementId(audio, song.excerpt) === id);
