// Keeps the cue tracks of a book that release 0.9 has downloaded. The library now lists the book's file instead, and the
// tracks only give way once that is stored too, so the book plays offline throughout.
import type { SongJson } from '../../../lib/api/songs.ts';
import type { Download } from '../../storage/downloads.ts';

const isCueTrack = ({ sourceCodec }: SongJson): boolean => sourceCodec !== undefined;

/** Puts the stored tracks back in place of each file that has yet to be downloaded. */
export function withStoredTracks(latest: Download, before: Download, hasAudio: (id: string) => boolean): Download {
  const tracks = before.songs.filter((song) => isCueTrack(song) && hasAudio(song.id));
  // A playlist still lists the tracks themselves.
  if (tracks.length === 0 || latest.playlist) return latest;

  const isOfFile = (track: SongJson, file: SongJson): boolean =>
    track.files.some(({ id }) => file.files.some((other) => other.id === id));
  const tracksOf = (song: SongJson): SongJson[] =>
    isCueTrack(song) || hasAudio(song.id) ? [] : tracks.filter((track) => isOfFile(track, song));

  const incoming = latest.songs.filter((song) => tracksOf(song).length > 0);
  if (incoming.length === 0) return latest;
  return {
    ...latest,
    incoming,
    songs: latest.songs.flatMap((song) => (incoming.includes(song) ? tracksOf(song) : song)),
  };
}
