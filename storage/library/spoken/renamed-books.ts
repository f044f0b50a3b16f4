// A book's cuts are found by its author and title (cuts.ts), but an edit or a retag renames only one of them: the files
// that exist at that time. The former ids of either cut then lead from the deleted files to the listed ones.
import { groupBy } from '../../../lib/collections/group-by.ts';
import type { Album, LibrarySong } from '../album-artist-genre.ts';
import { albumIdOfKey } from '../names.ts';
import { COLUMN } from '../table/columns.ts';
import type { SongTable } from '../table/song-table.ts';

/** Finds an album by its current id or a former one. */
export type FindAlbum = (id: string) => Album | undefined;

/** Maps the album keys of deleted books to those of the books that are listed under another name. */
export function renamedBookKeys(table: SongTable, findAlbum: FindAlbum): ReadonlyMap<number, number> {
  const keyOf = (song: LibrarySong): number => song.cell(COLUMN.albumKey);
  const renamed = new Map<number, number>();

  for (const [key, [part]] of groupBy(table.deletedBookParts(), keyOf)) {
    if (key === 0 || table.having('albumKey', key).some(({ exists }) => exists)) continue;

    const ids = [albumIdOfKey(table.columns.texts.at(key)), ...(part.albumTags.former ?? []).map((id) => `al-${id}`)];
    const [listed] = ids.flatMap((id) => findAlbum(id) ?? [])[0]?.songs ?? [];
    if (listed) renamed.set(key, keyOf(listed));
  }
  return renamed;
}
