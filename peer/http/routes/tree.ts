// Routes for the tree of shown folders.
import type { treeRoutes } from '../../../lib/api/tree.ts';
import { inTurns } from '../../../lib/async/in-turns.ts';
import type { Directory } from '../../library/folders/directories.ts';
import type { FolderView } from '../../library/folders/folder-view.ts';
import type { ScopedCaller } from '../auth/viewers.ts';
import type { Handlers, InputOf } from '../route.ts';
import { found } from '../shared.ts';

const LIMIT_DEFAULT = 50;

async function open(
  call: ScopedCaller & { readonly query: InputOf<'GET /api/tree', 'query'> },
): Promise<{ view: FolderView; directory: Directory }> {
  const { folder } = call.query;
  const { folderTree } = await call.core.session();
  const view = await folderTree.view(call.scope.listed);
  if (folder === undefined) await inTurns(view.countBelow(view.top));
  return { view, directory: found(folder === undefined ? view.top : (view.find(folder) ?? null), 'folder') };
}

/** Moves `count` random rows to the front, and returns them. */
function draw(rows: number[], count: number): number[] {
  for (let at = 0; at < Math.min(count, rows.length); at++) {
    const other = at + Math.floor(Math.random() * (rows.length - at));
    [rows[at], rows[other]] = [rows[other] as number, rows[at] as number];
  }
  return rows.slice(0, count);
}

export const treeHandlers: Handlers<typeof treeRoutes> = {
  'GET /api/tree': async (call) => {
    const { limit = LIMIT_DEFAULT, offset = 0 } = call.query;
    const { library } = call.scope;
    const { view, directory } = await open(call);

    const folders = view.foldersIn(directory);
    const rows = view.rowsIn(directory);
    const firstSong = offset - folders.length;
    const shownRows = rows.slice(Math.max(0, firstSong), Math.max(0, firstSong + limit));

    return {
      folder: view.toJson(directory),
      parents: view.parentsOf(directory),
      totalFolders: folders.length,
      totalSongs: rows.length,
      folders: folders.slice(offset, offset + limit).map((each) => view.toJson(each)),
      songs: library.tracksOf(view.tracksAt(shownRows)),
    };
  },

  'GET /api/tree/songs': async (call) => {
    const { shuffle, limit = LIMIT_DEFAULT, offset = 0 } = call.query;
    const { library } = call.scope;
    const { view, directory } = await open(call);

    const rows = view.rowsBelow(directory);
    const shownRows = shuffle ? draw(rows, limit) : rows.slice(offset, offset + limit);
    return { total: rows.length, songs: library.tracksOf(view.tracksAt(shownRows)) };
  },
};
