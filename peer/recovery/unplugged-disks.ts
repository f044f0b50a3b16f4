// Keeps Put back from writing under the mount point of an unplugged disk, which would hide the files once it is back.
// The scanner can't tell, because it only follows the disks that still have songs.
import { dirname, resolve, sep } from 'node:path';
import type { PayloadId } from '../../lib/ids.ts';
import { pathOnDisk } from '../../lib/system/path-bytes.ts';
import type { FileStore } from '../../storage/file-store.ts';
import { entriesOf } from '../../storage/gate/entries.ts';
import { realpath, stat } from '../../storage/gate/fs.ts';
import { isMusic } from '../../storage/scanner/folders/folder.ts';
import { isBelow } from '../../storage/scanner/folders/is-below.ts';

export interface DeletedPlace {
  readonly path: string;
  readonly payload: PayloadId | undefined;
  /** From `mountPointOf`, if it was recorded with the deletion. */
  readonly mountPoint?: string | undefined;
}

const deviceOf = async (path: string): Promise<number | undefined> =>
  (await stat(pathOnDisk(path)).catch(() => undefined))?.dev;

async function isMountPoint(folder: string): Promise<boolean> {
  const device = await deviceOf(folder);
  return device !== undefined && (dirname(folder) === folder || device !== (await deviceOf(dirname(folder))));
}

/** The real path at which a folder's disk is mounted; undefined if that can't be found out. */
export async function mountPointOf(folder: string): Promise<string | undefined> {
  let path = await realpath(pathOnDisk(folder)).catch(() => undefined);
  while (path !== undefined && !(await isMountPoint(path))) path = dirname(path) === path ? undefined : dirname(path);
  return path;
}

/** A folder that has music again is no bare mount point, as after its disk's files were moved into it. */
async function isBare(folder: string): Promise<boolean> {
  if (await isMountPoint(folder)) return false;
  return !(await entriesOf(folder).catch(() => [])).some(isMusic);
}

async function isUnplugged(
  { path, payload, mountPoint }: DeletedPlace,
  files: Pick<FileStore, 'get' | 'removed'>,
): Promise<boolean> {
  const realFolder = await realpath(pathOnDisk(dirname(path))).catch(() => undefined);
  // A link may lead to another disk by now.
  if (mountPoint !== undefined && (realFolder ?? mountPoint) === mountPoint && (await isBare(mountPoint))) return true;

  // The scanner's last record names the mount or link inside the music folder, whoever deleted the file.
  const { disk = '' } = (await files.get(path)) ?? (payload && (await files.removed(payload))) ?? {};
  if (disk === '' || !isBelow(path, resolve(disk))) return false;
  // A linked folder is also empty if the deleted files were all that it had.
  if (disk.endsWith(sep) && realFolder !== undefined) return false;
  return isBare(resolve(disk));
}

/** Whether the disk of any of these files is unplugged. */
export async function isAnyUnplugged(
  places: readonly DeletedPlace[],
  files: Pick<FileStore, 'get' | 'removed'>,
): Promise<boolean> {
  const onePerFolder = new Map(places.map((place) => [dirname(place.path), place]));
  for (const place of onePerFolder.values()) if (await isUnplugged(place, files)) return true;
  return false;
}
