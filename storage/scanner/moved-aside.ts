// Recognises songs that were moved or renamed to a place that is left out, such as a hidden or ignored folder. Their
// owner has stopped sharing them. If they counted as deleted, any computer could restore them from the trash.
import { basename, join } from 'node:path';
import { groupBy } from '../../lib/collections/group-by.ts';
import { MOVED_ASIDE_PLACES_MAX } from '../../lib/limits.ts';
import { entriesOf } from '../gate/entries.ts';
import { type FileIndex, isAlike } from './folders/file-index.ts';
import type { Look } from './folders/folder-tree.ts';
import { statOf } from './folders/folder.ts';
import type { LeftOut } from './folders/left-out.ts';

type Place = Pick<LeftOut, 'kind' | 'path'>;

/** Goes breadth first, so that one huge folder doesn't keep the others from being searched. Links aren't followed.
 *  @param names the only files in folders that are of interest */
async function* filesIn(places: readonly Place[], names: ReadonlySet<string>, most: number): AsyncGenerator<string> {
  const waiting = places.slice(0, most);
  for (const { kind, path } of waiting) {
    if (kind === 'file') yield path;
    if (kind !== 'folder') continue;

    for (const entry of await entriesOf(path).catch(() => [])) {
      if (entry.isFile() && names.has(entry.name)) yield join(path, entry.name);
      if (entry.isDirectory() && waiting.length < most) waiting.push({ kind, path: join(path, entry.name) });
    }
  }
}

/** Adds those songs to `unshared`. The inode tells a moved file from a copy that was there before.
 *  @param earlier what was left out before this look; the new places are searched first */
export async function withSongsMovedAside(
  look: Look,
  index: FileIndex,
  earlier: ReadonlyMap<string, LeftOut>,
): Promise<Look> {
  const gone = look.gone.filter((path) => !look.unshared.has(path) && index.get(path)?.song);
  if (gone.length === 0) return look;

  const byInode = groupBy(gone, (path) => index.get(path)?.inode);
  const names = new Set(gone.map((path) => basename(path)));
  const places = look.leftOut.toSorted((a, b) => Number(earlier.has(a.path)) - Number(earlier.has(b.path)));

  const unshared = new Set(look.unshared);
  for await (const file of filesIn(places, names, MOVED_ASIDE_PLACES_MAX + gone.length)) {
    const stats = await statOf(file).catch(() => undefined);
    if (!stats) continue;
    for (const path of byInode.get(stats.ino) ?? [])
      if (isAlike(index.get(path), { sizeBytes: stats.size, mtimeMs: stats.mtimeMs })) unshared.add(path);
  }
  return { ...look, unshared };
}
