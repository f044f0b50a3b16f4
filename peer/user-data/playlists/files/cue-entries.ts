// Finds the track that an entry means, if its path leads to an album in one file or to its cue sheet. Programs name the
// track in different ways:
//
//     Reeds.cue/track0003     MPD, by its position in the sheet
//     Reeds.flac#20-34.5      Lyrion, by its start and end in seconds
//     Reeds.flac              most others, by the title, start time or number that goes with the path
import type { PlaylistEntry } from './entries.ts';
import type { KnownFileSong, KnownSong, KnownTrack } from './known-songs.ts';
import { hasLengthOf, isSameArtist, isSameTitle, nearest } from './likeness.ts';
import { TRACK_IN_PATH } from './location.ts';

/** An entry whose path is that of a file. */
export interface FileEntry extends PlaylistEntry {
  /** Position of the track in its sheet, from 1. */
  readonly position?: number;
  /** Whether the path went on to name a track, so that the whole file can't be meant. */
  readonly namesTrack?: boolean;
}

/** Some programs round a track's start to whole seconds. */
const START_DIFFERENCE_MS = 1_000;

/** Moves the track out of an entry's path. */
export function fileEntryOf(entry: PlaylistEntry): FileEntry {
  const found = TRACK_IN_PATH.exec(entry.path ?? '');
  if (!found) return entry;

  const [, position, seconds] = found;
  const track = position ? { position: Number(position) } : { startMs: Math.round(Number(seconds) * 1_000) };
  return { ...entry, ...track, path: found.input.slice(0, found.index), namesTrack: true };
}

function byPosition(position: number, tracks: readonly KnownTrack[]): KnownTrack | undefined {
  // If some of a sheet's files are missing, only the tracks' own numbers are left to go by.
  const isWholeSheet = tracks.length === tracks[0]?.tracksInSheet;
  return isWholeSheet ? tracks[position - 1] : tracks.find(({ number }) => number === position);
}

function byStart(startMs: number, tracks: readonly KnownTrack[]): KnownTrack | undefined {
  const distance = (track: KnownTrack): number => Math.abs(track.startMs - startMs);
  return tracks.filter((track) => distance(track) < START_DIFFERENCE_MS).sort((a, b) => distance(a) - distance(b))[0];
}

/** Of several tracks with the entry's title, its number decides first, then its artist, then its length. */
function byTitle(entry: PlaylistEntry, tracks: readonly KnownTrack[]): KnownSong | undefined {
  const { title, artist = '' } = entry;
  if (title === undefined) return undefined;

  // A title with a hyphen may have been taken for an artist and a title.
  const titled = tracks.filter((track) => [title, `${artist} - ${title}`].some((one) => isSameTitle(one, track.title)));
  const exact = titled.filter((track) => track.title === title);
  const named = exact.length > 0 ? exact : titled;
  const credited = named.filter((track) => isSameArtist(artist, track.artist));
  return named.find(({ number }) => number === entry.track) ?? nearest(entry, credited) ?? nearest(entry, named);
}

/** The song that an entry means in a file: one of its tracks, or all of it.
 *  @returns undefined if the entry describes a track that the file doesn't have */
export function songIn(file: KnownFileSong | undefined, entry: FileEntry): KnownSong | undefined {
  if (file === undefined) return undefined;
  const { tracks = [] } = file;
  const whole = entry.namesTrack || file.hasSeveralFiles ? undefined : file;
  if (tracks.length === 0) return whole;
  if (entry.position !== undefined) return byPosition(entry.position, tracks);

  const started = entry.startMs === undefined ? undefined : byStart(entry.startMs, tracks);
  if (started) return started;

  const titled = byTitle(entry, tracks);
  const hasLength = (song: KnownSong): boolean => Boolean(entry.durationMs) && hasLengthOf(entry, song);
  const hasAlbumTitle = [file.title, tracks[0]?.album ?? ''].some(
    (name) => entry.title !== undefined && isSameTitle(entry.title, name),
  );
  // An album is often named after one of its tracks, and then only the length tells them apart.
  if (hasAlbumTitle && (!titled || (hasLength(file) && !hasLength(titled)))) return whole;
  if (titled) return titled;
  if (hasLength(file)) return whole;

  const numbered = tracks.find(({ number }) => number === entry.track);
  if (numbered && hasLengthOf(entry, numbered)) return numbered;
  return entry.title !== undefined && entry.durationMs ? undefined : whole;
}
