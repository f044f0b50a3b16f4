// Finds the albums that a phone's download stands for now. All its songs are witnesses (lib/music/references.ts),
// because a sample could miss a small half of a split album, whose songs the phone would then delete.
import type { SongId } from '../../lib/ids.ts';
import type { Album } from '../../storage/library/album-artist-genre.ts';
import type { Library } from '../../storage/library/library.ts';
import { albumOrOthers } from '../../storage/library/other-songs.ts';
import { subjectsOf } from '../../storage/library/references.ts';

/** A phone only has the ids that its songs were listed under. Unlike a stable id, such an id passes on when an earlier
 *  album with the same audio arrives. */
function witnessOf(library: Library, song: SongId, albumId: string): SongId {
  const entry = library.entry(song);
  if (!entry || entry.is('cueTrack') || entry.id !== entry.audio) return song;

  const entries = library.entriesOf(entry.audio);
  const meant =
    entries.find(({ listedAlbum }) => listedAlbum?.id === albumId) ??
    entries.find(({ listedAlbum }) => listedAlbum?.formerIds.some((former) => former === albumId));
  return (meant ?? entry).stableId;
}

export function albumsOfDownload(library: Library, id: string, listed: readonly SongId[]): Album[] {
  const others = albumOrOthers(library, id);
  if (others?.isOthers) return [others];

  const songs = [...new Set(listed.map((song) => witnessOf(library, song, id)))];
  const witnesses = songs.length > 0 ? { id, total: songs.length, songs } : undefined;
  return subjectsOf(library, { id, witnesses }).flatMap((album) => library.album(album.id) ?? []);
}
