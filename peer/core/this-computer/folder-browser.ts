// Lists this computer's folders for the folder picker.
import { homedir } from 'node:os';
import { basename, dirname, isAbsolute, join, resolve } from 'node:path';
import type { ListingJson, PlaceJson } from '../../../lib/api/computer.ts';
import { codeOf, PeerError } from '../../../lib/errors.ts';
import { expandHome } from '../../../lib/system/home-path.ts';
import { BROWSED_FOLDERS_MAX } from '../../../lib/limits.ts';
import { displayPath } from '../../../lib/system/path-bytes.ts';
import { containsFolder } from '../../../storage/gate/contains-folder.ts';
import { entriesOf } from '../../../storage/gate/entries.ts';
import { withGate } from '../../../storage/gate/gates.ts';
import { lookUpFolder, lookUpRealPath, NO_ANSWER, unlessStalled } from '../../../storage/gate/look-up.ts';
import { isMusic, reasonOf } from '../../../storage/scanner/folders/folder.ts';

/** @throws PeerError BAD_USAGE */
export function fullPath(typed: string): string {
  // "Copy as path" on Windows adds quotes.
  const path = expandHome(typed.replace(/^"(.*)"$/, '$1'));
  if (isAbsolute(path) && !path.includes('\0')) return resolve(path);
  throw new PeerError('BAD_USAGE', `'${typed}' is not a full path; use one such as ${expandHome('~/Music')}`, {
    reason: 'notFullPath',
  });
}

export const realPathOf = async (path: string): Promise<string> =>
  (await lookUpRealPath(path, { isPatient: true })) ?? path;

/** The audio files and folders that a scan would consider. @throws PeerError BAD_USAGE, NOT_FOUND */
export async function readFolder(path: string): ReturnType<typeof entriesOf> {
  try {
    return (await withGate(path, () => entriesOf(path))).filter(isMusic);
  } catch (cause) {
    const folder = displayPath(path);
    if (codeOf(cause) === 'ENOENT') throw new PeerError('NOT_FOUND', `there is no folder at ${folder}`);
    if (codeOf(cause) === 'ENOTDIR')
      throw new PeerError('BAD_USAGE', `${folder} is not a folder; choose a folder instead of a file`, {
        reason: 'notFolder',
      });

    const isStalled = codeOf(cause) === 'ETIMEDOUT';
    const why = isStalled ? 'is not responding; check its disk or server' : `${reasonOf(cause)}; choose another folder`;
    throw new PeerError('BAD_USAGE', `${folder} ${why}`, { cause, reason: 'cannotRead', values: { folder } });
  }
}

const isFolder = async (path: string, group = path): Promise<boolean> =>
  typeof (await lookUpFolder(path, { group })) === 'string';

async function filterAsync<T>(items: readonly T[], test: (item: T) => boolean | Promise<boolean>): Promise<T[]> {
  const passed = await Promise.all(items.map(test));
  return items.filter((_, index) => passed[index]);
}

/** The paths at which this system may have disks. */
async function disks(home: string): Promise<string[]> {
  if (process.platform === 'win32') return [...'CDEFGHIJKLMNOPQRSTUVWXYZ'].map((letter) => `${letter}:\\`);
  const user = basename(home);
  const parents = ['/Volumes', '/mnt', '/media', `/media/${user}`, `/run/media/${user}`];
  const mounts = await Promise.all(
    parents.map(async (parent) => {
      // A share may be mounted on the parent itself.
      const entries = (await isFolder(parent)) ? await unlessStalled(readFolder(parent).catch(() => [])) : [];
      return entries === NO_ANSWER ? [] : entries.map(({ name }) => join(parent, name));
    }),
  );
  return [...mounts.flat().filter((path) => !parents.includes(path)), '/'];
}

/** The picker's shortcuts that exist on this computer: Music, Downloads, the home folder and the disks. */
async function places(home: string, music: string | undefined): Promise<PlaceJson[]> {
  const place = (kind: PlaceJson['kind'], path: string): PlaceJson => ({
    kind,
    path,
    name: displayPath(basename(path) || path),
  });
  const candidates = [
    ...(music === undefined ? [] : [place('music', music)]),
    place('downloads', join(home, 'Downloads')),
    place('home', home),
    ...(await disks(home)).map((path) => place('disk', path)),
  ];
  return filterAsync(candidates, ({ path }) => isAbsolute(path) && isFolder(path));
}

/** @param typed by default the Music folder, or else the first shortcut that exists
 *  @throws PeerError BAD_USAGE, NOT_FOUND */
export async function browse(
  typed: string | undefined,
  { music }: { readonly music: string | undefined },
): Promise<ListingJson> {
  const home = homedir();
  const shortcuts = await places(home, music);
  const path = fullPath(typed ?? shortcuts.find(({ kind }) => kind !== 'downloads')?.path ?? home);

  const entries = await readFolder(path);
  // The links are looked up as one group with a limited number of threads, since thousands of them may lead to one
  // network share.
  const links = join(path, '*');
  const folders = await filterAsync(entries, (entry) =>
    entry.isSymbolicLink() ? isFolder(join(path, entry.name), links) : !entry.isFile(),
  );
  const names = folders.map(({ name }) => name).sort(new Intl.Collator(undefined, { numeric: true }).compare);

  return {
    path,
    label: displayPath(path),
    parent: dirname(path) === path ? null : dirname(path),
    folders: names.slice(0, BROWSED_FOLDERS_MAX).map((name) => ({ path: join(path, name), name: displayPath(name) })),
    moreFolders: Math.max(0, names.length - BROWSED_FOLDERS_MAX),
    audioFiles: entries.filter((entry) => entry.isFile()).length,
    containsHome: await containsFolder(path, { inner: home }),
    places: shortcuts,
  };
}
