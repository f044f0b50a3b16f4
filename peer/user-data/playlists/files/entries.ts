// The list of songs in a playlist file. The reader of each format adds them one by one.
import { join } from 'node:path';
import { PeerError } from '../../../../lib/errors.ts';
import { PLAYLIST_FILE_ENTRIES_MAX, PLAYLIST_ITEMS_MAX } from '../../../../lib/limits.ts';
import type { PlaylistEntry } from '../../../../lib/music/playlist-entry.ts';
import { tidy } from '../../../../lib/music/playlist-syntax.ts';
import { endsInTrack, pathIn, songPathInUrl } from './location.ts';
import { PathGuesses } from './path-guesses.ts';
import { meaningOf } from './readings.ts';
import { isNameless, withoutPlaceholders } from './untagged.ts';
import type { CalledSong } from '../playlist-records.ts';

/** The result of a reader of one format. */
export interface Listing {
  /** Name of the playlist. Empty when the file has none. */
  readonly name: string;
  readonly entries: Entries;
}

export type { PlaylistEntry };

/** An entry with its texts exactly as in the file. */
export interface RawEntry extends Omit<PlaylistEntry, 'path'> {
  /** Paths and web addresses of the song. The first path counts. */
  readonly locations: readonly string[];
  /** The whole description, before it was split into an artist and a title. */
  readonly label?: string | undefined;
}

/** The start time in one of the options that VLC writes for an entry. Empty for any other option. */
export function startIn(option: string): Pick<PlaylistEntry, 'startMs'> {
  const seconds = /^start-time=(\d{1,9}(?:\.\d+)?)$/.exec(option.trim())?.[1];
  return seconds === undefined ? {} : { startMs: Math.round(Number(seconds) * 1_000) };
}

/** @throws PeerError TOO_LARGE */
export function refuseMoreThan(most: number, what: 'entries' | 'songs'): never {
  const count = `${most.toLocaleString('en')} ${what}`;
  throw new PeerError('TOO_LARGE', `this file lists more than ${count}; split it into smaller playlists`);
}

/** Counts entries as they are read, so that an oversized file is refused before any song is looked up. */
export class Entries {
  readonly all: PlaylistEntry[] = [];
  /** Number of web addresses, such as radio stations, that were left out. */
  streams = 0;
  #read = 0;

  /** @throws PeerError TOO_LARGE */
  add({ locations, title = '', artist = '', album = '', track = 0, durationMs = 0, startMs, songId }: RawEntry): void {
    this.#read += 1;
    if (this.#read > PLAYLIST_FILE_ENTRIES_MAX) refuseMoreThan(PLAYLIST_FILE_ENTRIES_MAX, 'entries');

    const path = [...locations.map(pathIn), ...locations.map(songPathInUrl)].find((found) => found !== undefined);
    const [tidyTitle, tidyArtist, tidyAlbum] = [title, artist, album].map(tidy);
    // A song on a music server has a length or an album, which a radio station doesn't.
    const isSong = tidyTitle && tidyArtist && (durationMs > 0 || tidyAlbum);
    if (path === undefined && locations.length > 0 && !isSong) {
      this.streams += 1;
      return;
    }
    if (!path && !tidyTitle && !tidyArtist) return;

    if (this.all.length === PLAYLIST_ITEMS_MAX) refuseMoreThan(PLAYLIST_ITEMS_MAX, 'songs');
    this.all.push({
      ...(path && { path }),
      ...(tidyTitle && { title: tidyTitle }),
      ...(tidyArtist && { artist: tidyArtist }),
      ...(tidyAlbum && { album: tidyAlbum }),
      ...(track > 0 && { track }),
      ...(durationMs > 0 && { durationMs }),
      ...(startMs !== undefined && { startMs }),
      ...(songId && { songId }),
    });
  }
}

/** File name without folder and ending. */
export const nameOf = (file: string): string =>
  file.slice(Math.max(file.lastIndexOf('/'), file.lastIndexOf('\\')) + 1).replace(/\.[^.]*$/, '');

/** The names under which an entry is stored if the library lacks its song. The path is not stored, so what it says
 *  about the song is kept in the names. */
export function calledBy(listed: PlaylistEntry): CalledSong {
  const real = withoutPlaceholders(listed);
  // A nameless song keeps its placeholders, or it would later match any "Track 01" of its length.
  const entry = real && !isNameless(meaningOf(real, new PathGuesses())) ? real : listed;

  const { path = '', durationMs = 0 } = entry;
  const guesses = new PathGuesses();
  guesses.add(path);
  const { artist, title, guess } = meaningOf(entry, guesses);
  // A single folder may be named after anything, but two folders are an artist and an album.
  const isFolderName = guess?.album === '' && !nameOf(path).includes(artist);

  // A title that is guessed from the path of a cue track would be its album's.
  const trackName = entry.title === undefined && endsInTrack(path) ? path.split(/[\\/]/).at(-1) : undefined;

  return {
    artist: entry.artist ?? (isFolderName ? '' : tidy(artist)),
    title: tidy(trackName ?? (title || nameOf(path) || path)),
    album: entry.album ?? (entry.artist === undefined ? tidy(guess?.album ?? '') : ''),
    durationMs,
  };
}

export const describedSong = ({ artist, title }: CalledSong): string => (artist ? `${artist} - ${title}` : title);

const ABSOLUTE = /^(?:[\\/]|[a-z]:)/i;

/** The entry with an absolute path. @param folder the folder of its playlist file */
export const resolvedIn = (folder: string, entry: PlaylistEntry): PlaylistEntry =>
  entry.path === undefined || ABSOLUTE.test(entry.path)
    ? entry
    : { ...entry, path: join(folder, entry.path.replaceAll('\\', '/')) };
