// The part of a search's results that comes from shown folders.
import type { FoundNamesJson } from '../../../lib/api/search.ts';
import { inTurns } from '../../../lib/async/in-turns.ts';
import type { SongId } from '../../../lib/ids.ts';
import { HTTP_PAGE_SONGS_MAX } from '../../../lib/limits.ts';
import type { LibrarySong } from '../../../storage/library/album-artist-genre.ts';
import type { LibraryApi } from '../browse.ts';
import type { LibraryScope } from '../libraries.ts';
import type { FolderTree } from './folder-tree.ts';
import { findByFileName, findFolders } from './name-search.ts';

export interface NameQuery {
  readonly words: string;
  readonly limit: number;
  readonly libraries: LibraryScope | undefined;
}

const searchedTrees = new WeakSet<FolderTree>();

/** Whether a search has been through the whole tree, so that the next has little or nothing to read. */
export const areNamesReady = (folderTree: FolderTree): boolean => searchedTrees.has(folderTree);

/** Empty lists are left out, so that a house without shown folders gets neither. */
export async function searchNames(
  { folderTree, library: api }: { readonly folderTree: FolderTree; readonly library: Pick<LibraryApi, 'tracksOf'> },
  { words, limit, libraries }: NameQuery,
): Promise<FoundNamesJson> {
  if (await folderTree.isEmpty()) {
    searchedTrees.add(folderTree);
    return {};
  }
  const view = await folderTree.view(libraries);

  // The search by tags also forgives typos, and knows genres and composers.
  let byTags: ReadonlySet<SongId> | undefined;
  const isFoundAlready = ({ id }: LibrarySong): boolean =>
    (byTags ??= new Set(view.library.index.find(words, { limit: HTTP_PAGE_SONGS_MAX, offset: 0 }).ids)).has(id);

  const directories = await inTurns(findFolders(view, words));
  const folders = directories.slice(0, limit).map((each) => ({ ...view.toJson(each), parents: view.parentsOf(each) }));
  const rows = await findByFileName(view, { words, limit, isFoundAlready });
  // A search that reaches its limit leaves the remaining names unread.
  if (rows.length < limit) searchedTrees.add(folderTree);
  const byFileName = await api.tracksOf(view.tracksAt(rows)).toArray();

  return { ...(folders.length > 0 && { folders }), ...(byFileName.length > 0 && { byFileName }) };
}
