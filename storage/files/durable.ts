// Saves files so that they survive a power cut or a pulled disk. Report success, or delete a source, only after these
// functions have returned.
import { dirname } from 'node:path';
import { codeOf, PeerError } from '../../lib/errors.ts';
import { access, constants, link, lstat, mkdir, open, rename, rm, writeFile } from '../gate/fs.ts';

/** A buffer holds a name that isn't valid UTF-8. */
type Path = string | Buffer;

/** Some network and FUSE file systems can't sync at all. */
export const CANNOT_SYNC = ['EINVAL', 'ENOSYS', 'ENOTSUP'];
/** Windows can't sync folders, and a folder that we may write to need not be readable. */
const CANNOT_SYNC_FOLDER = [...CANNOT_SYNC, 'EACCES', 'EBADF', 'EISDIR', 'EPERM'];

const folderOf = (path: Path): Path =>
  typeof path === 'string' ? dirname(path) : Buffer.from(dirname(path.toString('latin1')), 'latin1');

async function sync(path: Path, flags: string, harmless: readonly string[]): Promise<void> {
  try {
    const handle = await open(path, flags);
    await handle.sync().finally(() => handle.close());
  } catch (error) {
    if (!harmless.includes(codeOf(error) ?? '')) throw error;
  }
}

/** Flushes a file to the disk. It is opened for writing only on Windows, which needs that, because a read-only song
 *  doesn't allow it. */
export const syncFile = (path: Path): Promise<void> =>
  sync(path, process.platform === 'win32' ? 'r+' : 'r', CANNOT_SYNC);

/** Saves the names in a folder. */
export const syncFolder = (folder: Path): Promise<void> => sync(folder, 'r', CANNOT_SYNC_FOLDER);

/** Like `mkdir -p`. Node's own recursive mkdir never returns where a file system takes no folders, as in /proc. */
export async function makeFolder(folder: Path, mode = 0o700): Promise<void> {
  const parent = folderOf(folder);
  try {
    await mkdir(folder, { mode });
  } catch (error) {
    if (codeOf(error) === 'EEXIST') return;
    if (codeOf(error) !== 'ENOENT' || String(parent) === String(folder)) throw error;
    await makeFolder(parent, mode);
    // Another task may be creating the same folders.
    await mkdir(folder, { mode }).catch((again: unknown) =>
      codeOf(again) === 'EEXIST' ? undefined : Promise.reject(again),
    );
  }
  await syncFolder(parent);
}

export const exists = (path: Path): Promise<boolean> =>
  lstat(path).then(
    () => true,
    (error: unknown) => (codeOf(error) === 'ENOENT' ? false : Promise.reject(error)),
  );

/** Unlike `exists`, this follows links and takes any error for a no. */
export const isReachable = (path: Path): Promise<boolean> =>
  access(path).then(
    () => true,
    () => false,
  );

/** Renaming would replace an existing file, whereas linking fails. FAT disks and some network drives have no links. */
async function addName(temporary: Path, path: Path): Promise<void> {
  try {
    await link(temporary, path);
  } catch (cause) {
    if (codeOf(cause) === 'EEXIST' || (await exists(path)))
      throw new PeerError('EXISTS', `another program has just created ${path}`, { cause });
    await rename(temporary, path);
  }
}

/**
 * Gives a finished file its name, in a folder that existed or that `makeFolder` created.
 * Without `replace`, the temporary name may remain, and the caller removes it.
 * @throws PeerError EXISTS without `replace`, and the system's errors
 */
export async function putInPlace(temporary: Path, path: Path, { replace = true } = {}): Promise<void> {
  await syncFile(temporary);
  await (replace ? rename : addName)(temporary, path);
  await syncName(path);
}

/** Saves the name that a file has just got. */
export async function syncName(path: Path): Promise<void> {
  // FAT writes the new name with a size of 0, and corrects that only when the file itself is synced.
  await syncFile(path);
  await syncFolder(folderOf(path));
}

/** Replaces a file with complete new contents, or not at all. By default, only this user can read it. */
export async function saveFile(
  path: string,
  contents: Parameters<typeof writeFile>[1],
  { temporary = `${path}.new`, mode = 0o600 } = {},
): Promise<void> {
  // A file that a kill has left would keep its mode.
  await rm(temporary, { force: true });
  try {
    await writeFile(temporary, contents, { mode });
    await putInPlace(temporary, path);
  } catch (error) {
    await rm(temporary, { force: true }).catch(() => undefined);
    throw error;
  }
}

/** Adds to the end of a file, which is created if necessary. It follows no link. */
export async function appendToFile(path: string, contents: string | Uint8Array): Promise<void> {
  const { O_WRONLY, O_CREAT, O_APPEND, O_NOFOLLOW } = constants;
  const file = await open(path, O_WRONLY | O_CREAT | O_APPEND | O_NOFOLLOW);
  await file.appendFile(contents).finally(() => file.close());
  await syncFile(path);
}
