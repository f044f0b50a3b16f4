// Works out music folders from the folders that hold known files, for data from versions that did not record them.
//
// The result covers every known file. Neighbouring folders are replaced by their parent, so that new albums are found too,
// but only where that shares no music that wasn't shared before.
import { homedir } from 'node:os';
import { dirname } from 'node:path';
import { PeerError } from '../../../lib/errors.ts';
import { displayPath } from '../../../lib/system/path-bytes.ts';
import { entriesOf } from '../../../storage/gate/entries.ts';
import { gateOf, withGate } from '../../../storage/gate/gates.ts';
import { isBelow } from '../../../storage/scanner/folders/folder-look.ts';
import { deviceOf, identityOf, listFolder, type Listing, statOf } from '../../../storage/scanner/folders/folder.ts';

/** A folder with more subfolders than this is assumed to hold music, rather than searched to the end. */
const SEARCHED_FOLDERS_MAX = 200;

/** The music folders that together contain the known files below one folder. */
interface Cover {
  readonly roots: readonly string[];
  /** Everything known below the folder is there, and nothing else below it is music. */
  readonly isComplete: boolean;
}

/** @param withFiles absolute paths of the folders that directly hold known files
 *  @throws PeerError TIMED_OUT */
export async function inferRoots(withFiles: readonly string[], home: string = homedir()): Promise<string[]> {
  const leaves = new Set(withFiles);
  const children = new Map<string, Set<string>>();
  const tops = new Set<string>();
  for (let folder of leaves) {
    for (let parent = dirname(folder); parent !== folder; folder = parent, parent = dirname(folder)) {
      children.getOrInsertComputed(parent, () => new Set<string>()).add(folder);
    }
    tops.add(folder);
  }

  const cover = async (folder: string): Promise<Cover> => {
    const isTooWide = folder === home || isBelow(home, folder) || dirname(folder) === folder;
    const listing = isTooWide ? undefined : await list(folder);
    // Sharing is recursive, so everything below a known file's folder was shared. An empty one may be an unmounted disk.
    if (leaves.has(folder))
      return {
        roots: [folder],
        isComplete: listing !== undefined && listing.files.length + listing.folders.length > 0,
      };
    const known = children.get(folder) as Set<string>;
    const covers: Cover[] = [];
    for (const child of known) covers.push(await cover(child));
    const roots = covers.flatMap((each) => each.roots);
    if (!listing || listing.files.length > 0 || !covers.every((each) => each.isComplete))
      return { roots, isComplete: false };

    const others = listing.folders.map(({ path }) => path).filter((path) => !known.has(path));
    const device = await lookAt(folder, async () => deviceOf(identityOf(await statOf(folder))));
    // A folder of mount points, such as /mnt, would share the next disk that is plugged in.
    const hasMounts = listing.folders.some(({ identity, link }) => !link && deviceOf(identity) !== device);
    if (hasMounts || (await mayHoldMusic(others))) return { roots, isComplete: false };
    // A library consists mostly of music folders. Two albums among somebody's documents don't make it one.
    const isLibrary = known.size > 1 && known.size > 2 * others.length;
    return { roots: isLibrary ? [folder] : roots, isComplete: true };
  };

  const roots: string[] = [];
  for (const top of tops) roots.push(...(await cover(top)).roots);
  return roots.sort();
}

/** Reads a folder through a gate. If its share hangs, this throws and the start fails, because a guess at the music
 *  folders would be remembered for good.
 *  @returns undefined after any other error */
const lookAt = <T>(folder: string, read: () => Promise<T>): Promise<T | undefined> =>
  withGate(folder, async () => {
    const found = await read().catch(() => undefined);
    if (gateOf(folder)?.presence !== 'away') return found;
    throw new PeerError(
      'TIMED_OUT',
      `a disk or network share at ${displayPath(folder)} is not responding; reconnect it, or name all your music folders after "start"`,
    );
  });

const list = (path: string): Promise<Listing | undefined> =>
  lookAt(path, async () => listFolder({ path, identity: '', disk: '' }, await entriesOf(path), statOf));

async function mayHoldMusic(folders: readonly string[]): Promise<boolean> {
  const queue = [...folders];
  for (const folder of queue) {
    const listing = await list(folder);
    if (listing === undefined || listing.files.length > 0 || queue.length > SEARCHED_FOLDERS_MAX) return true;
    for (const { path } of listing.folders) queue.push(path);
  }
  return false;
}
