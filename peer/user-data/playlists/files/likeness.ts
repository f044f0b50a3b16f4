// Comparisons of known songs with an entry of a playlist file.
import { plainName, splitDisc, withoutGuests } from '../../../../storage/library/names.ts';
import { isBy } from '../../../../storage/scanner/tags/path-words.ts';
import type { PlaylistEntry } from './entries.ts';
import type { KnownSong } from './known-songs.ts';

/** Lengths that differ by no more are the same. Programs count the silence at both ends of a song differently. */
const DIFFERENCE_SECONDS = 5;

export const isSameTitle = (a: string, b: string): boolean =>
  plainName(withoutGuests(a)) === plainName(withoutGuests(b));

/** Whether two artists may be the same: "Nora Feld & Ivo Stern" fits "Nora Feld". An unknown artist fits everybody. */
export const isSameArtist = (a: string, b: string): boolean => a === '' || b === '' || isBy(a, b) || isBy(b, a);

const isOnAlbum = ({ album = '' }: PlaylistEntry, song: KnownSong): boolean =>
  album !== '' && plainName(splitDisc(album).album) === plainName(splitDisc(song.album).album);

/** Difference of the lengths in whole seconds, since most playlists have no fractions. 0 when a length is unknown. */
const secondsBetween = ({ durationMs = 0 }: PlaylistEntry, song: KnownSong): number =>
  durationMs > 0 && song.durationMs > 0 ? Math.floor(Math.abs(durationMs - song.durationMs) / 1_000) : 0;

export const hasLengthOf = (entry: PlaylistEntry, song: KnownSong): boolean =>
  secondsBetween(entry, song) <= DIFFERENCE_SECONDS;

/** Whether a song of the same name is also the same recording, and not a live version. */
export const isRecording = (entry: PlaylistEntry, song: KnownSong): boolean =>
  hasLengthOf(entry, song) || isOnAlbum(entry, song);

/** The best of several songs. The right album counts first, then the closest length, then the order in `songs`. */
export function nearest(entry: PlaylistEntry, songs: readonly KnownSong[]): KnownSong | undefined {
  const [first] = songs.toSorted(
    (a, b) =>
      Number(isOnAlbum(entry, b)) - Number(isOnAlbum(entry, a)) || secondsBetween(entry, a) - secondsBetween(entry, b),
  );
  return first;
}
