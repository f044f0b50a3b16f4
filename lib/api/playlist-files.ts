// Importing playlist files, and the paths needed to export them.
import { PATH_CHARACTERS_MAX, PLAYLIST_FILE_BYTES_MAX, PLAYLIST_NAME_CHARACTERS_MAX } from '../limits.ts';
import { acknowledged, count, id, profile, songIds, text } from './fields.ts';
import type { Routes } from './route.ts';
import { array, type Infer, input, object, record, string } from './schema.ts';

const path = string({ minLength: 1, maxLength: PATH_CHARACTERS_MAX });

const FilesSchema = array(text, { description: 'Paths on this machine' });

const ImportedSchema = object({
  id,
  name: text,
  songs: { ...count, description: 'Number of songs in the playlist, missing ones included' },
  missing: array(text, {
    description: 'Songs that nobody has now. Each keeps its place, and plays as soon as somebody has it.',
  }),
  streams: { ...count, description: 'Number of web addresses in the file, which were left out' },
  acknowledged,
});
export type ImportedJson = Infer<typeof ImportedSchema>;

const PathsSchema = object({
  paths: {
    ...record(text),
    description: 'File path for each song id. Songs that are not on this machine are left out.',
  },
});

export const playlistFileRoutes = {
  'GET /api/playlists/files': {
    summary: 'List playlist files in the music folders of this machine',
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
          description: 'Path of the playlist file. Relative paths inside the file start at its folder.',
        },
      },
      {
        content: {
          ...text,
          description: 'Content of the file in base64. Default: this machine reads the file from a music folder.',
        },
        name: string({
          minLength: 1,
          maxLength: 4 * PLAYLIST_NAME_CHARACTERS_MAX,
          description: 'Name of the new playlist. Default: the name that the file gives.',
        }),
      },
    ),
    bodyBytesMax: Math.ceil((PLAYLIST_FILE_BYTES_MAX * 4) / 3) + 4 * PATH_CHARACTERS_MAX,
    response: ImportedSchema,
  },
  'POST /api/songs/paths': {
    summary: 'Find the files of songs on this machine, for players that run here',
    audience: 'owner',
    body: input({ songs: songIds }),
    response: PathsSchema,
  },
} as const satisfies Routes;
