// Decides where this computer's extras belong on a backup disk, and what becomes of those that it no longer has.
// Nothing here touches a disk: extras-round.ts does that.
//
// Like a song, an extra only leaves the disk's Music folder on evidence, and only its own computer can have any.
import { posix } from 'node:path';
import type { PeerId, SongId } from '../../lib/ids.ts';
import type { BackupIndex } from '../../storage/backup-disk/backup-index.ts';
import { type IndexedExtra, isInMusic } from '../../storage/backup-disk/entry.ts';
import type { ExtraOrigin } from '../../storage/backup-disk/extra-entry.ts';
import { MUSIC } from '../../storage/backup-disk/layout.ts';
import type { Library } from '../../storage/library/library.ts';
import type { Trash } from '../copies/trash/trash.ts';
import { albumKeyOf, albumsOf, pathInAlbum } from '../recovery/album-places.ts';
import { portablePath } from '../recovery/file-names.ts';
import { DiskPaths } from './disk-paths.ts';

export const originOn = ({ origins }: IndexedExtra, computer: PeerId): ExtraOrigin | undefined =>
  origins.find((origin) => origin.computer === computer);

/** The folders of the albums in a disk's Music folder, which may be numbered, or named as another computer has them. */
export class AlbumsOnDisk {
  readonly #names = new Map<string, string>();
  readonly #folders = new Map<string, string>();
  readonly #paths = new DiskPaths();

  constructor(index: BackupIndex) {
    for (const entry of index.songs.filter(isInMusic)) {
      const path = entry.wantedPath ?? entry.path;
      // A path with the entry's key is the fallback for one that the disk refused, so it isn't an album's folder.
      const isInAlbum = path.startsWith(`${MUSIC}/`) && !path.includes(entry.key);
      for (const name of entry.names) {
        for (const [key, folder] of albumsOf(name, entry.name)) this.#names.set(key, folder);
        for (const [key, folder] of isInAlbum ? albumsOf(name, path) : []) this.#folders.set(key, folder);
      }
    }
  }

  has(origin: ExtraOrigin): boolean {
    return this.#names.has(albumKeyOf(origin));
  }

  /** An extra's true name and its path on the disk, which are beside its album's songs. */
  placeOf(origin: ExtraOrigin): Pick<IndexedExtra, 'name' | 'path'> {
    const key = albumKeyOf(origin);
    const name = pathInAlbum(origin, this.#names.get(key) ?? posix.join(origin.folder, origin.album));
    const folder = this.#folders.get(key);
    const path = folder ? `${folder}/${portablePath(pathInAlbum(origin, '.'))}` : this.#paths.of(name);
    return { name, path };
  }
}

/** Whether an entry that no extra has claimed may be moved to one with the same contents. An album whose disk is
 *  unplugged keeps its own file. */
export function mayMoveTo(wanted: ExtraOrigin, entry: IndexedExtra, albums: AlbumsOnDisk): boolean {
  return entry.origins.every((origin) => {
    const isSameAlbum = albumKeyOf(origin) === albumKeyOf(wanted);
    const hasAlbumMoved = isInMusic(entry) && !albums.has(origin);
    return origin.computer === wanted.computer && (isSameAlbum || origin.stamp === wanted.stamp || hasAlbumMoved);
  });
}

export interface AlbumEvidence {
  readonly index: BackupIndex;
  readonly library: Library;
  readonly trash: Pick<Trash, 'isEmptied'>;
}

/** What has become of an album's songs on the disk. Their own rules (deletions.ts) thus decide about an album that has
 *  vanished, is no longer shared, or is held after a mass deletion. */
export function fateOfAlbum(
  songs: readonly SongId[],
  { index, library, trash }: AlbumEvidence,
): 'present' | 'deleted' | 'emptied' | 'unknown' {
  if (songs.some((song) => index.songsWith(song).some(isInMusic))) return 'present';

  const deletionsOf = (song: SongId) => library.holders.deletedFilesOf(song).map((record) => ({ ...record, song }));
  const isDeleted = (song: SongId): boolean =>
    library.holders.filesOf(song).length === 0 && deletionsOf(song).length > 0;
  if (songs.length === 0 || !songs.every(isDeleted)) return 'unknown';

  return songs.flatMap(deletionsOf).every((deletion) => trash.isEmptied(deletion)) ? 'emptied' : 'deleted';
}

/** The extras to remove so that further songs fit, the largest first. None goes unless that makes room for a song.
 *  @param songBytes the space that each waiting song needs */
export function extrasThatYield(
  extras: readonly IndexedExtra[],
  { songBytes, roomBytes }: { readonly songBytes: readonly number[]; readonly roomBytes: number },
): IndexedExtra[] {
  const roomBytesMax = extras.reduce((sum, { bytes }) => sum + bytes, roomBytes);
  const fittingBytes = songBytes.reduce((sum, bytes) => (sum + bytes <= roomBytesMax ? sum + bytes : sum), 0);
  if (fittingBytes === 0) return [];

  const chosen: IndexedExtra[] = [];
  for (const extra of extras.toSorted((a, b) => b.bytes - a.bytes)) {
    if (roomBytes >= fittingBytes) break;
    chosen.push(extra);
    roomBytes += extra.bytes;
  }
  return chosen;
}
