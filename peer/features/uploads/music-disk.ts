// Tells a music disk that was replaced and restored from the mount point of one that is unplugged.
import { pathOnDisk } from '../../../lib/system/path-bytes.ts';
import { isSharedIn, nearestExisting } from '../../recovery/writable-folder.ts';
import type { UploadContext } from './context.ts';
import { statsOf } from './disk.ts';

/** Whether the inbox, or else the nearest part of its music folder that exists, holds a song that the scanner knows. */
export async function isMusicDiskThere(inbox: string, { music, musicFolders }: UploadContext): Promise<boolean> {
  const folder = await nearestExisting(inbox);
  if (!(await isSharedIn(folder, musicFolders()))) return false;

  // One song is enough to ask, since all those of an unplugged disk are missing.
  for await (const { path } of music.files.below(folder))
    if (!music.lostPaths().has(path)) return (await statsOf(pathOnDisk(path))) !== undefined;
  return false;
}
