// Routes for playlist files: files in the music folders of this machine, and files that people send.
import type { ImportedJson, playlistFileRoutes } from '../../../lib/api/imports.ts';
import { PeerError } from '../../../lib/errors.ts';
import type { Core } from '../../core/core.ts';
import { fullPath } from '../../core/this-computer/folder-browser.ts';
import { songWithin } from '../../library/scope.ts';
import { calledBy, describedSong, nameOf } from '../../user-data/playlists/files/entries.ts';
import { foundFew, readPlaylistFile } from '../../user-data/playlists/files/read.ts';
import { readNsp } from '../../user-data/playlists/smart/nsp.ts';
import { usesAny } from '../../user-data/playlists/smart/sources.ts';
import type { NamedProfile } from '../../user-data/base/profile.ts';
import type { Handlers } from '../../http/route.ts';
import type { FollowedFiles } from './followed-files.ts';
import { folderName } from './following/folders.ts';
import type { Followed } from './start-following.ts';
import { copyOf, isFollowable } from './following/file-ref.ts';

export const playlistFileHandlers = (followedFiles: FollowedFiles): Handlers<typeof playlistFileRoutes> => ({
  'GET /api/playlists/files': ({ core }) => core.playlistFiles.offered(),

  'POST /api/playlists/import': async ({ body, who, core, scope }) => {
    const { path: from, content, name } = body;
    // The files in music folders may name any song.
    if (scope.limit && (body.follow || content === undefined))
      throw new PeerError('FORBIDDEN', 'with a limit to some libraries, you can only import a copy of your own file');
    if (body.follow) return follow(followedFiles, { who, path: from, content, name });

    const bytes = content === undefined ? await core.playlistFiles.read(from) : Buffer.from(content, 'base64');
    if (/\.nsp$/i.test(from)) return importSmart(core, { who, bytes, name: name ?? '', file: nameOf(from) });

    const file = readPlaylistFile(bytes, from, await core.playlistFiles.namesBeside(from));
    const found = await core.playlistFiles.match(file.entries, folderOf(from));
    const library = await (await core.session()).catalog.soFar();
    const allowed = found.map((song) => song && songWithin(library, scope.limit, song));
    const entries = file.entries.map((entry, i) => allowed[i] ?? calledBy(entry));
    if (entries.length === 0)
      throw new PeerError('BAD_USAGE', `${file.name} contains no songs${file.streams > 0 ? ', only URLs' : ''}`);

    const wanted = { name: name ?? file.name, songs: entries };
    const created = await core.people(({ playlists }) => playlists.create(who, wanted));
    const missing = entries.flatMap((entry) => (typeof entry === 'string' ? [] : [describedSong(entry)]));
    const isSuspect = file.isUnsure && foundFew({ missing: missing.length, songs: entries.length });
    return {
      id: created.id,
      name: wanted.name,
      songs: entries.length,
      missing,
      streams: file.streams,
      ...(isSuspect && { unsureFile: file.name }),
      acknowledged: created.acknowledged,
    };
  },

  'GET /api/folders/mixes': async ({ query }) =>
    (await followedFiles.offeredFolders(query.profile)).map((path) => ({ path, name: folderName(path) })),

  'POST /api/folders/playlist': async ({ body, who, core }) => {
    const folder = await followedFiles.readFolder(fullPath(body.path));
    if (body.follow)
      return jsonOf(await followedFiles.followFolder(folder, { who, name: body.name, isPrivate: false }));

    const wanted = { name: body.name ?? folder.name, songs: folder.songs };
    const { id, acknowledged } = await core.people(({ playlists }) => playlists.create(who, wanted));
    return { id, name: wanted.name, songs: folder.songs.length, missing: [], streams: 0, acknowledged };
  },

  'POST /api/songs/paths': async ({ body, core, scope }) => {
    const paths: Record<string, string> = {};
    // A song's file may be in a folder outside the limit. Without a path, a player streams the song.
    if (scope.limit) return { paths };

    for (const song of body.songs) {
      const found = await core.playlistFiles.pathOf(song);
      if (found !== undefined) paths[song] = found;
    }
    return { paths };
  },
});

interface Wanted {
  readonly who: NamedProfile;
  readonly path: string;
  readonly content: string | undefined;
  readonly name: string | undefined;
}

async function follow(followedFiles: FollowedFiles, { who, path, content, name }: Wanted): Promise<ImportedJson> {
  if (!isFollowable(path))
    throw new PeerError(
      'BAD_USAGE',
      'only M3U, PLS, XSPF, WPL and ZPL files can be followed, or a folder on its own computer',
    );

  const copy = content === undefined ? undefined : copyOf(path, Buffer.from(content, 'base64'));
  const followed = await followedFiles.follow({ path, copy }, { who, name, isPrivate: false });
  if (followed === undefined)
    throw new PeerError(
      'NOT_FOUND',
      `cannot follow ${path}: it is not in a music folder of any computer that is online and up to date`,
    );
  return jsonOf(followed);
}

function jsonOf({ was, ...imported }: Followed): ImportedJson {
  return { ...imported, ...(was !== 'new' && { isConverted: true }) };
}

async function importSmart(
  core: Core,
  {
    who,
    bytes,
    name,
    file,
  }: { readonly who: NamedProfile; readonly bytes: Uint8Array; readonly name: string; readonly file: string },
): Promise<ImportedJson> {
  const smart = readNsp(bytes);
  const wanted = { name: name || smart.name || file, rules: smart.rules };
  const { id: playlist, acknowledged: how } = await core.people(({ playlists }) => playlists.create(who, wanted));

  const { smartLists } = await core.session();
  return {
    id: playlist,
    name: wanted.name,
    songs: (await smartLists.songs(playlist)).length,
    missing: [],
    streams: 0,
    ...(usesAny(smart.rules, 'tagPath') && { usesTagPath: true }),
    acknowledged: how,
  };
}

/** Folder of a path, with slashes or backslashes. */
const folderOf = (from: string): string => from.slice(0, Math.max(from.lastIndexOf('/'), from.lastIndexOf('\\'), 0));
