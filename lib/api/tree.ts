// The tree of the folders that computers show. The music folders themselves are in computer.ts.
import { HTTP_PAGE_SONGS_MAX } from '../limits.ts';
import { count, id, libraryId, text } from './fields.ts';
import { TrackSchema, TracksSchema } from './library.ts';
import type { Routes } from './route.ts';
import { array, flag, type Infer, input, integer, nullable, object, string } from './schema.ts';

const folderId = string({ pattern: '^fo-[0-9a-f]{32}$' });

export const FolderSchema = object({
  id: folderId,
  name: { ...text, description: 'Empty for the top folder' },
  songs: { ...count, description: 'Number of songs in it and below it. A song counts once for each folder it is in.' },
  cover: { ...nullable(id), description: 'Cover ID of its first song; null if that has no cover' },
});
export type FolderJson = Infer<typeof FolderSchema>;

export const folderParents = array(object({ id: folderId, name: text }), {
  description: 'The folders that lead to it, the outermost first, without the top folder',
});

const FolderPageSchema = object({
  folder: FolderSchema,
  parents: folderParents,
  totalFolders: { ...count, description: 'Number of its subfolders' },
  totalSongs: { ...count, description: 'Number of its own songs' },
  folders: array(FolderSchema, { description: 'Subfolders, sorted by name' }),
  songs: array(TrackSchema, { description: 'Its own songs: a whole album or disc in its order, others by file name' }),
});
export type FolderPageJson = Infer<typeof FolderPageSchema>;

const folderAndPage = {
  folder: { ...folderId, description: 'Default: the top folder, which is empty until a music folder is shown' },
  library: libraryId,
  limit: integer({ minimum: 1, maximum: HTTP_PAGE_SONGS_MAX, description: 'Default: 50' }),
  offset: { ...count, description: 'Default: 0' },
};

export const treeRoutes = {
  'GET /api/tree': {
    summary: 'Open a shown folder (paginated). Pages run through its subfolders, and then its songs.',
    audience: 'listener',
    scope: 'chosen',
    query: input({}, folderAndPage),
    response: FolderPageSchema,
  },
  'GET /api/tree/songs': {
    summary: "List a shown folder's own songs, and then those of each subfolder. Each song is listed once.",
    audience: 'listener',
    scope: 'chosen',
    query: input(
      {},
      { ...folderAndPage, shuffle: { ...flag, description: 'Whether to draw `limit` of the songs at random' } },
    ),
    response: TracksSchema,
  },
} as const satisfies Routes;
