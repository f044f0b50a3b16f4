// Remembers which backups this computer was restored from, so that it can carry on with their disks. They are empty
// files in the data folder, because a restore needs no running peer.
import { basename, dirname, join } from 'node:path';
import { contentId, isId } from '../../../lib/ids.ts';
import { makeFolder, saveFile } from '../../../storage/files/durable.ts';
import { readdir } from '../../../storage/gate/fs.ts';

const folderIn = (data: string): string => join(data, 'restored');

/** Releases before 0.6 have no library id, so the name of a folder of copies stands in for it. */
export const libraryOfCache = (cache: string): string =>
  contentId('library', basename(dirname(cache)), basename(cache));

export async function rememberRestored(data: string, libraries: readonly string[]): Promise<void> {
  await makeFolder(folderIn(data));
  for (const library of libraries) await saveFile(join(folderIn(data), library), '');
}

export const restoredLibraries = async (data: string): Promise<string[]> =>
  (await readdir(folderIn(data)).catch(() => [])).filter(isId);
