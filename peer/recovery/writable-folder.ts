// Checks a folder that somebody has chosen on this computer's disks.
import { isAbsolute, join, relative, resolve, sep } from 'node:path';
import { codeOf, messageOf, PeerError } from '../../lib/errors.ts';
import { expandHome } from '../../lib/home-path.ts';
import { makeFolder } from '../../storage/durable.ts';
import { mkdtemp, realpath, rmdir } from '../../storage/gate/fs.ts';
import { isSharedWith } from '../../storage/scanner/folders/folder.ts';

const REASONS: Readonly<Record<string, string>> = {
  EACCES: 'permission denied',
  EPERM: 'permission denied',
  ENOSPC: 'the disk is full',
  ENOTDIR: 'it is not a folder',
  EROFS: 'the disk is read-only',
};

/** Creates the folder if necessary. @returns its full path @throws PeerError BAD_USAGE */
export async function writableFolder(typed: string): Promise<string> {
  if (!isAbsolute(expandHome(typed)))
    throw new PeerError('BAD_USAGE', `'${typed}' is not a full path; use one such as ${expandHome('~/Music')}`);
  const folder = resolve(expandHome(typed));
  try {
    await makeFolder(folder, 0o777);
    await rmdir(await mkdtemp(join(folder, '.spotify-peer-')));
    return folder;
  } catch (cause) {
    const reason = REASONS[codeOf(cause) ?? ''] ?? messageOf(cause);
    throw new PeerError('BAD_USAGE', `cannot write to ${folder} (${reason}); choose another folder`, { cause });
  }
}

const realPathsOf = (paths: readonly string[]): Promise<string[]> =>
  Promise.all(paths.map((path) => realpath(path).catch(() => path)));

/** Whether a folder is in a music folder, and is not left out. */
export async function isSharedIn(folder: string, musicFolders: readonly string[]): Promise<boolean> {
  const [path = folder, ...roots] = await realPathsOf([folder, ...musicFolders]);
  for (const root of roots) if (await isSharedWith(path, { root })) return true;
  return false;
}

/** Whether a folder is one of the others, or inside one. */
export async function isWithin(folder: string, others: readonly string[]): Promise<boolean> {
  const [path = folder, ...parents] = await realPathsOf([folder, ...others]);
  return parents
    .map((parent) => relative(parent, path))
    .some((rest) => rest.split(sep)[0] !== '..' && !isAbsolute(rest));
}
