// Routes for playlist files: files in the music folders of this machine, and files that people send.
import type { XStatic } from 'typebox/schema';
import { PeerError } from '../../../lib/errors.ts';
import type { SongId } from '../../../lib/ids.ts';
import { PATH_CHARACTERS_MAX, PLAYLIST_FILE_BYTES_MAX, PLAYLIST_NAME_CHARACTERS_MAX } from '../../../lib/limits.ts';
import type { PlaylistEntry } from '../../user-data/playlists/files/entries.ts';
import { readPlaylistFile } from '../../user-data/playlists/files/read.ts';
import type { CalledSong } from '../../user-data/playlists/playlist-records.ts';
import { profileNamed } from '../../user-data/profile.ts';
import { readNsp } from '../../user-data/playlists/smart/nsp.ts';
import type { Route } from './index.ts';
import { acknowledged, count, id, type PeoplePeer, profile, songs, text } from './fields.ts';

const path = { type: 'string', minLength: 1, maxLength: PATH_CHARACTERS_MAX } as const;

const FilesSchema = { type: 'array', items: text, description: 'Paths on this machine' } as const;

const ImportBodySchema = {
  type: 'object',
  additionalProperties: false,
  required: ['profile', 'path'],
  properties: {
    profile,
    path: { ...path, description: 'Path of the playlist file. Relative paths inside the file start at its folder.' },
    content: { type: 'string', description: 'Content of the file in base64. Default: this machine reads the file from a music folder.' },
    name: { type: 'string', minLength: 1, maxLength: 4 * PLAYLIST_NAME_CHARACTERS_MAX, description: 'Name of the new playlist. Default: the name that the file gives.' },
  },
} as const;

export const ImportedSchema = {
  type: 'object',
  required: ['id', 'name', 'songs', 'missing', 'streams', 'acknowledged'],
  properties: {
    id,
    name: text,
    songs: { ...count, description: 'Number of songs in the playlist, missing ones included' },
    missing: { type: 'array', items: text, description: 'Songs that nobody has now. Each keeps its place, and plays as soon as somebody has it.' },
    streams: { ...count, description: 'Number of web addresses in the file, which were left out' },
    acknowledged,
  },
} as const;
export type ImportedJson = XStatic<typeof ImportedSchema>;

const PathsBodySchema = { type: 'object', additionalProperties: false, required: ['songs'], properties: { songs } } as const;
const PathsSchema = { type: 'object', required: ['paths'], properties: { paths: { type: 'object', additionalProperties: text, description: 'File path for each song id. Songs that are not on this machine are left out.' } } } as const;
export type PathsJson = XStatic<typeof PathsSchema>;

export const playlistFileRoutes = (peer: PeoplePeer): readonly Route[] => [
  {
    method: 'GET',
    path: '/api/playlists/files',
    summary: 'List playlist files in the music folders of this machine',
    audience: 'owner',
    answer: FilesSchema,
    handle: () => peer.playlistFiles.offered(),
  },
  {
    method: 'POST',
    path: '/api/playlists/import',
    summary: 'Create a playlist from an M3U, PLS or XSPF file, or a smart playlist from an NSP file',
    audience: 'member',
    body: ImportBodySchema,
    bodyBytesMax: Math.ceil((PLAYLIST_FILE_BYTES_MAX * 4) / 3) + 4 * PATH_CHARACTERS_MAX,
    answer: ImportedSchema,
    handle: async ({ body }): Promise<ImportedJson> => {
      const { path: from, content, name } = body as { readonly path: string; readonly content?: string; readonly name?: string };
      const bytes = content === undefined ? await peer.playlistFiles.read(from) : Buffer.from(content, 'base64');
      if (/\.nsp$/i.test(from)) return importSmart(peer, { profile: body.profile as string, bytes, name: name ?? '', file: nameOf(from) });
      const file = readPlaylistFile(bytes, from);
      const found = await peer.playlistFiles.match(file.entries, folderOf(from));
      const entries = file.entries.map((entry, i) => found[i] ?? calledBy(entry));
      if (entries.length === 0) throw new PeerError('BAD_USAGE', `${file.name} lists no song${file.streams > 0 ? ', only web addresses' : ''}`);
      const wanted = { name: name ?? file.name, songs: entries };
      const created = await peer.people(({ playlists }) => playlists.create(profileNamed(body.profile as string), wanted));
      return {
        id: created.id,
        name: wanted.name,
        songs: entries.length,
        missing: entries.flatMap((entry) => (typeof entry === 'string' ? [] : [entry.artist ? `${entry.artist} - ${entry.title}` : entry.title])),
        streams: file.streams,
        acknowledged: created.acknowledged,
      };
    },
  },
  {
    method: 'POST',
    path: '/api/songs/paths',
    summary: 'Find the files of songs on this machine, for players that run here',
    audience: 'owner',
    body: PathsBodySchema,
    answer: PathsSchema,
    handle: async ({ body }): Promise<PathsJson> => {
      const paths: Record<string, string> = {};
      for (const song of body.songs as SongId[]) {
        const found = await peer.playlistFiles.pathOf(song);
        if (found !== undefined) paths[song] = found;
      }
      return { paths };
    },
  },
];

async function importSmart(peer: PeoplePeer, { profile: who, bytes, name, file }: { readonly profile: string; readonly bytes: Uint8Array; readonly name: string; readonly file: string }): Promise<ImportedJson> {
  const smart = readNsp(bytes);
  const wanted = { name: name || smart.name || file, rules: smart.rules };
  const { id: playlist, acknowledged: how } = await peer.people(({ playlists }) => playlists.create(profileNamed(who), wanted));
  return { id: playlist, name: wanted.name, songs: (await peer.smartSongs(playlist)).length, missing: [], streams: 0, acknowledged: how };
}

/** File name without folder and ending. */
const nameOf = (file: string): string => file.slice(Math.max(file.lastIndexOf('/'), file.lastIndexOf('\\')) + 1).replace(/\.[^.]*$/, '');

/** Folder of a path, with slashes or backslashes. */
const folderOf = (from: string): string => from.slice(0, Math.max(from.lastIndexOf('/'), from.lastIndexOf('\\'), 0));

/** Names of a song that nobody has. Without a title, the file name serves as one. */
function calledBy({ path: file = '', artist = '', title = '', album = '', durationMs = 0 }: PlaylistEntry): CalledSong {
  return { artist, title: title || nameOf(file) || file, album, durationMs };
}
