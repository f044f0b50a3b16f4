// Checks a folder that somebody has chosen on this computer's disks.
import { basename, dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { PeerError } from '../../lib/errors.ts';
import { expandHome } from '../../lib/system/home-path.ts';
import { cannotWrite, diskProblem } from '../../storage/disks/disk-error.ts';
import { exists, makeFolder } from '../../storage/files/durable.ts';
import { mkdtemp, realpath, rmdir } from '../../storage/gate/fs.ts';
import { withGate } from '../../storage/gate/gates.ts';
import { isSharedWith } from '../../storage/scanner/folders/is-shared.ts';

/** Puts folders that somebody has named behind gates while `work` runs. A gate gives up on calls to a disk that hangs.
 *  Relative paths get none, and `work` has to refuse them. */
export function withTypedFolders<T>([typed, ...others]: readonly string[], work: () => Promise<T>): Promise<T> {
  if (typed === undefined) return work();
  const folder = expandHome(typed);
  const rest = () => withTypedFolders(others, work);
  return isAbsolute(folder) ? withGate(resolve(folder), rest) : rest();
}

/** @throws PeerError BAD_USAGE */
export function fullPathOf(typed: string): string {
  if (isAbsolute(expandHome(typed))) return resolve(expandHome(typed));
  throw new PeerError('BAD_USAGE', `'${typed}' is not a full path; use one such as ${expandHome('~/Music')}`, {
    reason: 'notFullPath',
  });
}

export async function nearestExisting(path: string): Promise<string> {
  const isLast = dirname(path) === path || (await exists(path).catch(() => true));
  return isLast ? path : nearestExisting(dirname(path));
}

/** Creates the folder if necessary. @returns its full path @throws PeerError BAD_USAGE */
export async function writableFolder(typed: string): Promise<string> {
  const folder = fullPathOf(typed);
  try {
    await makeFolder(folder, 0o777);
    await rmdir(await mkdtemp(join(folder, '.spotify-peer-')));
    return folder;
  } catch (cause) {
    const problem = diskProblem('write to', folder, cause);
    throw new PeerError('BAD_USAGE', `${problem}; choose another folder`, cannotWrite(folder, cause));
  }
}

/** Checks that a folder below `root`, or its nearest existing parent, is writable. @throws the system's errors */
export async function checkWritable(folder: string, { root }: { readonly root: string }): Promise<void> {
  let existing = folder;
  while (existing.length > root.length && !(await exists(existing))) existing = dirname(existing);
  await rmdir(await mkdtemp(join(existing, '.spotify-peer-')));
}

/** Whether a writable folder takes names that differ only in case for one. @throws the system's errors */
export async function ignoresCase(folder: string): Promise<boolean> {
  const trial = await mkdtemp(join(folder, '.spotify-peer-'));
  return exists(join(folder, basename(trial).toUpperCase())).finally(() => rmdir(trial));
}

const realPathsOf = (paths: readonly string[]): Promise<string[]> =>
  Promise.all(paths.map((path) => realpath(path).catch(() => path)));

/** The innermost music folder that a folder is in, unless the scanner's rules exclude it. */
export async function musicFolderOf(folder: string, musicFolders: readonly string[]): Promise<string | undefined> {
  // The music folders that seem to contain it are tried first, because the disk of any other may hang.
  const rank = (root: string): number => (folder.startsWith(root) ? 0 : 1);
  for (const musicFolder of musicFolders.toSorted((a, b) => rank(a) - rank(b) || b.length - a.length)) {
    const [path = folder, root = musicFolder] = await realPathsOf([folder, musicFolder]);
    if (await isSharedWith(path, { root })) return musicFolder;
  }
  return undefined;
}

/** Whether a folder is in a music folder, and the scanner's rules don't exclude it. */
export const isSharedIn = async (folder: string, musicFolders: readonly string[]): Promise<boolean> =>
  (await musicFolderOf(folder, musicFolders)) !== undefined;

/** Whether a folder is one of the others, or inside one. */
export async function isWithin(folder: string, others: readonly string[]): Promise<boolean> {
  const [path = folder, ...parents] = await realPathsOf([folder, ...others]);
  return parents
    .map((parent) => relative(parent, path))
    .some((rest) => rest.split(sep)[0] !== '..' && !isAbsolute(rest));
}
