// Decides where a restored song goes when its stored names are used, which are the paths that it had in music folders.
import { basename } from 'node:path';
import type { PeerId } from '../../lib/ids.ts';
import type { FileName, SidecarName } from '../../storage/cache/file-name.ts';
import { areLikeShelves } from '../../storage/library/spoken/shelves.ts';
import { folderIdOf } from '../copies/names/own-names.ts';

export interface Destination {
  readonly root: string;
  /** Without one, the song is named after its tags. */
  readonly name?: FileName;
  /** Whether it has no name because that isn't passed on (../copies/names/disclosure.ts). */
  readonly isWithheld?: boolean;
}

/** Puts the music folder's name before the paths, if it was stored. */
export function withFolder(name: FileName): FileName {
  if (name.folder === '') return name;
  return withPaths(name, (path) => `${name.folder}/${path}`);
}

/** Changes the paths of a song and of its sidecars. */
export function withPaths(name: FileName, change: (path: string) => string): FileName {
  const moved = <T extends FileName | SidecarName>(each: T): T => ({ ...each, path: change(each.path) });
  const { cover, artistPicture, lyrics, sheet } = name;
  return {
    ...moved(name),
    ...(cover && { cover: moved(cover) }),
    ...(artistPicture && { artistPicture: moved(artistPicture) }),
    ...(lyrics && { lyrics: moved(lyrics) }),
    ...(sheet && { sheet: moved(sheet) }),
  };
}

/** Each of a computer's several music folders becomes a subfolder, except for `root` itself. So does one called
 *  Audiobooks, unless `root` is for books too. */
export function destinationsIn(root: string, names: readonly FileName[], realRoot: string): Destination[] {
  const folderId = folderIdOf(realRoot);
  const isRoot = (name: FileName): boolean =>
    name.folderId === folderId || areLikeShelves(name.folder, basename(realRoot));
  const placed = names.map((name) => (isRoot(name) ? name : withFolder(name)));
  const byPath = new Map(placed.map((name) => [name.path, name]));
  return names.length === 0 ? [{ root }] : [...byPath.values()].map((name) => ({ root, name }));
}

/** The places in this computer's music folders that a song returns to. There are none for a song from another computer,
 *  or from a folder that was removed, which must not be shared again. */
export function destinationsInPlace(
  names: readonly FileName[],
  { self, roots, wasHere }: { readonly self: PeerId; readonly roots: readonly string[]; readonly wasHere: boolean },
): Destination[] {
  const own = names.filter(({ computer }) => computer === self);
  if (own.length === 0) return wasHere ? roots.slice(0, 1).map((root) => ({ root })) : [];
  return own.flatMap((name) => roots.flatMap((root) => (folderIdOf(root) === name.folderId ? { root, name } : [])));
}
