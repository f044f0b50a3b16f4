// Importing playlist files, and the paths needed to export them.
import { PATH_CHARACTERS_MAX, PLAYLIST_FILE_BYTES_MAX, PLAYLIST_NAME_CHARACTERS_MAX } from '../limits.ts';
import { acknowledged, count, id, profile, songIds, text } from './fields.ts';
import type { Routes } from './route.ts';
import { array, type Infer, input, object, record, string } from './schema.ts';

const path = string({ minLength: 1, maxLength: PATH_CHARACTERS_MAX });

const FilesSchema = array(text, { description: 'Paths on this computer' });

const ImportedSchema = object({
  id,
  name: text,
  songs: { ...count, description: 'Number of songs in the playlist, including missing ones' },
  missing: array(text, {
    description:
      'Songs that are not in the library. Each keeps its position and becomes playable once a computer has it.',
  }),
  streams: { ...count, description: 'Number of URLs in the file, which were skipped' },
  acknowledged,
});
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
    response: FilesSchema,
  },
  'POST /api/playlists/import': {
    summary: 'Create a playlist from an M3U, PLS or XSPF file, or a smart playlist from an NSP file',
    audience: 'member',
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
        name: string({
          minLength: 1,
          maxLength: 4 * PLAYLIST_NAME_CHARACTERS_MAX,
          description: 'Name of the new playlist. Default: the name in the file.',
        }),
      },
    ),
    bodyBytesMax: Math.ceil((PLAYLIST_FILE_BYTES_MAX * 4) / 3) + 4 * PATH_CHARACTERS_MAX,
    response: ImportedSchema,
  },
  'POST /api/songs/paths': {
    summary: 'Get the file paths of songs on this computer, for local players',
    audience: 'owner',
    body: input({ songs: songIds }),
    response: PathsSchema,
  },
} as const satisfies Routes;
