// Describes the computers that can't read some of their files, for `status`, `safe` and the web app.
import type { UnreadableJson } from '../../../lib/api/copies.ts';
import type { PeerId } from '../../../lib/ids.ts';
import type { Catalog } from '../../../storage/library/catalog.ts';

/** Computers that have left are left out, because nobody expects their folders back. */
export function unreadableOf(
  catalog: Pick<Catalog, 'current' | 'isForgotten' | 'leaves'>,
  nameOf: (peer: PeerId) => string,
): UnreadableJson[] {
  const library = catalog.current;
  if (!library) return [];
  const songs = new Map<PeerId, number>();
  for (const [{ unreadable = [] }, count] of library.holderCounts)
    for (const peer of unreadable) songs.set(peer, (songs.get(peer) ?? 0) + count);
  const { folders } = library.holders.unreadable;
  return [...new Set([...songs.keys(), ...folders.keys()])]
    .filter((peer) => !catalog.leaves(peer) && !catalog.isForgotten(peer))
    .sort()
    .map((id) => {
      const folderNames = [...(folders.get(id) ?? [])];
      const lost = library.holders.unreadable.lossesOf(id) ?? { names: [], songs: 0 };
      // Two folders may have the same name.
      for (const name of lost.names) if (folderNames.includes(name)) folderNames.splice(folderNames.indexOf(name), 1);

      const unread = Math.max(0, (songs.get(id) ?? 0) - lost.songs);
      return { id, name: nameOf(id), songs: unread, lostSongs: lost.songs, folders: folderNames.length, folderNames };
    });
}

/** Like the paths of a computer's own folders, the names are only for those who manage a computer. */
export function withoutFolderNames<Counts extends { readonly unreadable?: readonly UnreadableJson[] }>(
  counts: Counts,
): Counts {
  return { ...counts, unreadable: counts.unreadable?.map((computer) => ({ ...computer, folderNames: [] })) ?? [] };
}
