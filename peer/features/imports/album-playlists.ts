// Recognises the playlist files that rippers and shops put into an album's folder.
import type { SongId } from '../../../lib/ids.ts';
import type { Library } from '../../../storage/library/library.ts';
import { byPosition } from '../../../storage/library/track-order.ts';
import { DISC } from '../../../storage/scanner/tags/path-words.ts';
import { partsOf } from '../../user-data/playlists/files/path-ends.ts';

interface Entry {
  readonly path: string | undefined;
  readonly song: SongId | undefined;
}

/** Only the name is compared, because a ripper may write the full paths of another computer. */
const albumFolderOf = (path = ''): string | undefined =>
  partsOf(path)
    .slice(0, -1)
    .findLast((name) => !DISC.test(name));

/** Whether a file lists the album in its own folder, or whole discs of it, in order. */
export function repeatsAlbum(file: string, entries: readonly Entry[], library: Library): boolean {
  if (entries.some(({ path }) => albumFolderOf(path) !== albumFolderOf(file))) return false;

  const songs = entries.flatMap(({ song }) => (song && library.song(song)) ?? []);
  const album = songs[0]?.album?.of;
  // A few tracks may have been deleted since.
  if (!album || album.isOthers || 2 * songs.length <= entries.length) return false;

  const discs = new Set(songs.map(({ disc }) => disc));
  const listed = new Set(songs.map(({ id }) => id));
  const tracks = [...album.songs].filter(({ disc }) => discs.has(disc));
  const isInOrder = songs.toSorted(byPosition).every((song, i) => song === songs[i]);
  return isInOrder && tracks.length === songs.length && tracks.every(({ id }) => listed.has(id));
}
