// The only way to list a folder with the types of its entries. On Windows, Node lists every reparse point as a link,
// which includes all files and folders in OneDrive. `lstat` tells them from real links without downloading them.
import type { Dirent } from 'node:fs';
import { join } from 'node:path';
import { codeOf } from '../../lib/errors.ts';
import { mayBeLossy, pathFromBytes, pathOnDisk } from '../../lib/system/path-bytes.ts';
import { lstatIn, readdir } from './fs.ts';

type EntryType = Pick<Dirent, 'isFile' | 'isDirectory' | 'isSymbolicLink'>;

export interface FolderEntry extends EntryType {
  /** Paths with this name need `pathOnDisk`, because it may not be valid UTF-8. */
  readonly name: string;
}

const entryOf = (name: string, type: EntryType): FolderEntry => ({
  name,
  isFile: () => type.isFile(),
  isDirectory: () => type.isDirectory(),
  isSymbolicLink: () => type.isSymbolicLink(),
});

async function unconfirmedEntriesOf(folder: string): Promise<FolderEntry[]> {
  const path = pathOnDisk(folder);
  const entries = await readdir(path, { withFileTypes: true });
  if (!entries.some(({ name }) => mayBeLossy(name))) return entries;
  const exact = await readdir(path, { withFileTypes: true, encoding: 'buffer' });
  return exact.map((entry) => entryOf(pathFromBytes(entry.name), entry));
}

async function confirmLink(folder: string, link: FolderEntry): Promise<FolderEntry> {
  try {
    return entryOf(link.name, await lstatIn(pathOnDisk(folder), pathOnDisk(join(folder, link.name))));
  } catch (error) {
    // A share that has stopped responding must not pass for a folder of links.
    if (codeOf(error) === 'ETIMEDOUT') throw error;
    // One entry that is protected or has just been deleted must not hide the others.
    return link;
  }
}

/** @throws NotResponding, and the system's error if the folder can't be listed */
export async function entriesOf(folder: string): Promise<FolderEntry[]> {
  const entries = await unconfirmedEntriesOf(folder);
  // One at a time, so that a song that is playing doesn't wait behind thousands of calls.
  for (const [index, entry] of entries.entries())
    if (entry.isSymbolicLink()) entries[index] = await confirmLink(folder, entry);
  return entries;
}
