// Finds the folder that an album has got on a backup disk or in a restore, so that its extras can follow its songs.
import { posix } from 'node:path';
import type { ExtraOrigin } from '../../storage/backup-disk/extra-entry.ts';
import type { FileName } from '../../storage/cache/file-name.ts';
import { DISC } from '../../storage/scanner/tags/path-words.ts';

/** Identifies a folder in one computer's music folder. */
export const albumKeyOf = ({
  computer,
  folderId,
  album,
}: Pick<ExtraOrigin, 'album' | 'computer' | 'folderId'>): string => `${computer} ${folderId} ${album}`;

/** The albums that a song belongs to, by `albumKeyOf`, each with the folder that it has if the song has this path. A
 *  song in a folder such as CD1 also belongs to the folder above that. */
export function albumsOf(name: FileName, path: string): [key: string, folder: string][] {
  const album = posix.dirname(name.path);
  const folder = posix.dirname(path);
  const own: [string, string] = [albumKeyOf({ ...name, album }), folder];
  if (!DISC.test(posix.basename(album))) return [own];
  return [own, [albumKeyOf({ ...name, album: posix.dirname(album) }), posix.dirname(folder)]];
}

/** The path of an extra whose album has this folder. */
export const pathInAlbum = ({ path, album }: ExtraOrigin, folder: string): string =>
  posix.join(folder, path.slice(album.length + 1));
