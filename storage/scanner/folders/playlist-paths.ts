// The playlist files that the looks have come across. Unlike songs, they never count through a link, which may lead to
// a private file. They must also be regular files, because reading a pipe blocks.
import { basename, dirname, join, sep } from 'node:path';
import { ignorerOf } from './ignore-rules.ts';
import { isWithin } from './is-below.ts';
import type { KnownFolders } from './known-folders.ts';

export interface PlaylistPaths {
  /** Real paths, in no particular order. */
  readonly paths: readonly string[];
  /** Whether a music folder is unreadable, or has neither subfolders nor playlists, as while its disk is unplugged. */
  readonly isAnyFolderAway: boolean;
}

export function playlistPathsIn(folders: KnownFolders, roots: readonly string[]): PlaylistPaths {
  const unreadable = new Set([...folders.missing.keys(), ...folders.refused.keys()]);
  const directPathsOf = directPathFinder(folders, roots);

  const paths = new Set<string>();
  for (const [folder, names] of folders.playlists) {
    if (isWithin(folder, unreadable)) continue;
    for (const direct of directPathsOf(folder)) for (const name of names) paths.add(join(direct, name));
  }

  const isBare = (root: string): boolean => !folders.playlists.has(root) && folders.childrenOf(root).length === 0;
  return { paths: [...paths], isAnyFolderAway: roots.some((root) => unreadable.has(root) || isBare(root)) };
}

/** A folder is only listed under one of the paths that lead to it, which may go through a link.
 *  @returns a function that gives the paths of a listed folder that don't */
function directPathFinder(folders: KnownFolders, roots: readonly string[]): (folder: string) => string[] {
  const secondNames = new Map<string, string[]>();

  function directPathsOf(folder: string): string[] {
    if (roots.includes(folder)) return [folder];
    const place = folders.get(folder);
    if (place === undefined) return [];

    const isLink = place.disk === folder + sep;
    const throughParent = isLink ? [] : directPathsOf(dirname(folder)).map((parent) => join(parent, basename(folder)));
    return [...throughParent, ...(secondNames.get(place.identity) ?? [])];
  }

  for (const [parent, subfolders] of folders.secondNames) {
    if (!directPathsOf(parent).includes(parent)) continue;
    for (const { path, identity, link } of subfolders)
      if (!link && !ignorerOf(path, [], folders.rulesIn(parent)))
        secondNames.set(identity, [...(secondNames.get(identity) ?? []), path]);
  }
  return directPathsOf;
}
