// Imports from other programs. An import is filled with files, previewed, and then applied. It stays on the computer
// that it was created on, for half an hour after its last use. Once applied, it can be listed and undone on any computer.
import { forEachImportCount, LEFT_OUT_REASONS } from '../user-data/import-counts.ts';
import { PATH_CHARACTERS_MAX, PLAYLIST_FILE_BYTES_MAX, PLAYLIST_NAME_CHARACTERS_MAX } from '../limits.ts';
import { acknowledged, count, id, profile, songIds, text } from './fields.ts';
import type { Routes } from './route.ts';
import { array, extensible, flag, type Infer, input, nullable, object, oneOf, record, string } from './schema.ts';
import { WishlistSchema } from './wishlist.ts';

const TallySchema = object({
  added: { ...count, description: 'New to the library. In a preview: what would be added.' },
  known: { ...count, description: 'Already there or imported before, and left as it is' },
  missing: { ...count, description: 'About songs, albums or artists that are not in the library' },
});

const unsureFile = {
  ...text,
  description: 'Set if many songs are missing: a file that is not Unicode, and whose code page may have been misjudged',
};

const SummarySchema = object(
  {
    playlists: TallySchema,
    playlistSongs: { ...TallySchema, description: 'Missing songs are added too, and play once the library has them' },
    latePlaylistSongs: { ...count, description: 'Number of the added playlist entries whose songs are missing' },
    likes: { ...TallySchema, description: 'Missing songs are liked once the library has them' },
    lateLikes: { ...count, description: 'Number of those likes of missing songs that are new' },
    ratings: TallySchema,
    hidden: TallySchema,
    plays: TallySchema,
    dates: { ...TallySchema, description: 'Dates on which songs were added. The earliest counts, for everyone.' },
    playsBeforeClear: { ...count, description: 'Always 0: clearing the history does not affect later imports' },
    arePlaylistsPrivate: flag,
    scanning: {
      ...flag,
      description: 'Whether this computer was scanning its music folders, so missing songs may still appear',
    },
    missingSongs: { ...count, description: 'Number of different songs that are not in the library' },
    missing: array(object({ artist: text, title: text, album: text, times: count }), {
      description: 'Up to 1,000 of them, those that are mentioned most often first',
    }),
  },
  {
    wishlist: { ...WishlistSchema, description: "The first ten albums of the person's wishlist with this import" },
    leftOut: array(object({ reason: extensible(LEFT_OUT_REASONS), count }), {
      description: 'Rows that are not imported',
    }),
    droppedDates: {
      ...count,
      description: 'Number of unclear dates added in tables, whose songs are imported without them; absent if none',
    },
    unsureFile,
    playlistFiles: { ...count, description: 'Number of playlist files, such as M3U; absent if there are none' },
    followed: { ...count, description: 'How many of those are now followed; absent unless `follow` was given' },
    albumPlaylists: {
      ...count,
      description: 'Number of playlist files that were skipped because they only repeat their album',
    },
  },
);
export type ImportSummaryJson = Infer<typeof SummarySchema>;

const HeadingsSchema = object({ title: text, artist: text }, { album: text, time: text });
/** The columns that a table was read from. With `time` it was read as a history, and otherwise as playlists. */
export type TableHeadings = Infer<typeof HeadingsSchema>;

const guessed = array(object({ name: text, format: text }, { headings: HeadingsSchema }), {
  description: 'This file, or those in this archive, if they only resemble the format that they were read as',
});

const ImportSchema = object({
  id,
  profile: text,
  state: oneOf(['open', 'matching', 'previewed', 'writing', 'done', 'failed']),
  files: array(object({ name: text, formats: array(text), records: count }, { guessed })),
  done: { ...count, description: 'Progress while matching or writing, out of `total`' },
  total: count,
  summary: { ...nullable(SummarySchema), description: 'Present once it is previewed or done' },
  error: { ...nullable(text), description: 'Why it failed' },
  acknowledged: nullable(acknowledged),
});
export type ImportJson = Infer<typeof ImportSchema>;

const CountsSchema = object(forEachImportCount(() => count));

const PastImportSchema = object({
  id,
  profile: text,
  importedAtMs: count,
  files: array(text, { description: 'Names of the first three files' }),
  fileCount: count,
  formats: array(text),
  added: {
    ...CountsSchema,
    description: 'What it added to music that the library had, or took over from an undone import',
  },
});
export type PastImportJson = Infer<typeof PastImportSchema>;

const UndoneImportSchema = object(
  {
    id,
    profile: text,
    removed: CountsSchema,
    keptPlaylists: array(text, { description: 'Names of the imported playlists that remain because they were edited' }),
    acknowledged,
  },
  {
    handedOver: {
      ...CountsSchema,
      description: 'What remains because other imports have it too, and now counts as theirs',
    },
  },
);
export type UndoneImportJson = Infer<typeof UndoneImportSchema>;

/** The fields that the routes for a single import share. */
const singleImport = { audience: 'member', scope: 'none', params: input({ id }), response: ImportSchema } as const;

export const importRoutes = {
  'POST /api/imports': {
    summary: 'Create an empty import for a profile',
    audience: 'member',
    scope: 'none',
    body: input({ profile }),
    response: ImportSchema,
  },
  'POST /api/imports/:id/files': {
    ...singleImport,
    summary:
      'Add an export, sent as the body with the type application/octet-stream. A file that is refused changes nothing.',
    query: input({ name: string({ minLength: 1, maxLength: PATH_CHARACTERS_MAX, description: 'Name of the file' }) }),
    upload: true,
    // Adding a file doesn't count towards the rate limit on changes.
    uncounted: true,
  },
  'POST /api/imports/:id/folders': {
    ...singleImport,
    summary: "Add the playlists and rating tags in this computer's music folders",
    audience: 'owner',
    scope: 'none',
  },
  'POST /api/imports/:id/preview': { ...singleImport, summary: 'Start working out what the import would add' },
  'POST /api/imports/:id/apply': {
    ...singleImport,
    summary: 'Start adding it to the library',
    query: input(
      {},
      {
        follow: {
          ...flag,
          description: 'True to follow the playlist files that are in a music folder. Others are copied.',
        },
      },
    ),
  },
  'GET /api/imports/:id': { ...singleImport, summary: "Show an import's progress and summary" },
  'GET /api/imports': {
    summary: 'List past imports, newest first. An account sees only its own.',
    audience: 'member',
    scope: 'none',
    query: input({}, { profile }),
    response: array(PastImportSchema),
  },
  'POST /api/imports/:id/undo': {
    ...singleImport,
    summary: 'Remove what an import added, except what was changed since or is also in another import',
    query: input({}, { profile }),
    response: UndoneImportSchema,
  },
} as const satisfies Routes;

// --- single playlist files

const path = string({ minLength: 1, maxLength: PATH_CHARACTERS_MAX });

/** The limit leaves room for names that get shorter when they are tidied. */
const name = string({ minLength: 1, maxLength: 4 * PLAYLIST_NAME_CHARACTERS_MAX });

const FilesSchema = array(text, { description: 'Paths on this computer' });

const ImportedSchema = object(
  {
    id,
    name: text,
    songs: { ...count, description: 'Number of songs in the playlist, including missing ones' },
    missing: array(text, {
      description:
        'Songs that are not in the library. Each keeps its position and becomes playable once a computer has it.',
    }),
    streams: { ...count, description: 'Number of URLs in the file, which were skipped' },
    acknowledged,
  },
  {
    isConverted: { ...flag, description: 'Set if an existing playlist follows the file, instead of a new one' },
    unsureFile,
    usesTagPath: {
      ...flag,
      description: 'Set if rules about file paths are compared with paths made from tags instead',
    },
  },
);
export type ImportedJson = Infer<typeof ImportedSchema>;

const PathsSchema = object({
  paths: {
    ...record(text),
    description: 'File path for each song ID. Songs that are not on this computer are omitted.',
  },
});

export const playlistFileRoutes = {
  'GET /api/playlists/files': {
    summary: "List the playlist files in this computer's music folders",
    audience: 'owner',
    scope: 'none',
    response: FilesSchema,
  },
  'POST /api/playlists/import': {
    summary: 'Create a playlist from an M3U, PLS, XSPF or WPL file, or a smart playlist from an NSP file',
    audience: 'member',
    scope: 'limit',
    body: input(
      {
        profile,
        path: {
          ...path,
          description: 'Path of the playlist file. Relative paths in the file are resolved against its folder.',
        },
      },
      {
        content: {
          ...text,
          description: 'Base64-encoded file content. By default, this computer reads the file from a music folder.',
        },
        follow: {
          ...flag,
          description:
            "True to follow the file in any computer's music folder that has this path, or this name and content",
        },
        name: { ...name, description: 'Name of the new playlist. Default: the name in the file.' },
      },
    ),
    // Base64 takes four bytes for every three of the file.
    bodyBytesMax: Math.ceil((PLAYLIST_FILE_BYTES_MAX * 4) / 3) + 4 * PATH_CHARACTERS_MAX,
    response: ImportedSchema,
  },
  'GET /api/folders/mixes': {
    summary: "List this computer's folders that look like mixes, except those that a profile's playlists follow",
    audience: 'machine',
    scope: 'none',
    query: input({ profile }),
    response: array(object({ path: text, name: text })),
  },
  'POST /api/folders/playlist': {
    summary: 'Create a playlist of the scanned songs in a folder on this computer, including its subfolders',
    audience: 'machine',
    scope: 'none',
    body: input(
      { profile, path },
      { name, follow: { ...flag, description: 'True to keep it the same as the folder' } },
    ),
    response: ImportedSchema,
  },
  'POST /api/songs/paths': {
    summary: 'Get the file paths of songs on this computer, for local players',
    audience: 'owner',
    scope: 'limit',
    body: input({ songs: songIds }),
    response: PathsSchema,
  },
} as const satisfies Routes;
