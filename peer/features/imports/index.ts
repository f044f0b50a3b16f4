// Imports from other programs, and playlists that follow a file or a folder.
import { PeerError } from '../../../lib/errors.ts';
import { unlessStalled } from '../../../storage/gate/look-up.ts';
import type { FeatureContext } from '../../core/feature-context.ts';
import { firstSync } from '../../core/networks/first-sync.ts';
import type { Session } from '../../core/session/session.ts';
import { matchSongs } from '../../library/playlist-files.ts';
import type { PlaylistEntry } from '../../user-data/playlists/files/entries.ts';
import { FollowedFiles } from './followed-files.ts';
import { Imports } from './imports.ts';
import { LateResolver } from './late-resolver.ts';
import { playlistFileHandlers } from './playlist-file-routes.ts';
import { importHandlers } from './routes.ts';

export function openImports(context: FeatureContext) {
  const { core, music, uploadedFiles, clock } = context;
  const followedFiles = openFollowedFiles(context);
  keepFollowing(followedFiles, context);
  const imports = new Imports({
    follow: (file, request) => followedFiles.follow(file, request),
    uploads: uploadedFiles,
    target: () => core.backups.target(),
    isScanning: () => music.scanning(),
    match: (songs) => core.playlistFiles.match(songs),
    wall: () => clock.wall(),
    async *folderRecords() {
      const { folderRecords } = await import('./music-folders.ts');
      yield* folderRecords({ playlistPaths: () => core.playlistFiles.offered(), files: music.files });
    },
  });
  core.onSession((session) => {
    session.neighbours.serve(followedFiles.handlers());
    const { people, catalog, replica, members, tasks, trouble } = session;
    const match = (songs: readonly PlaylistEntry[]) => matchSongs(songs, { files: music.files, catalog });
    new LateResolver({ self: core.id, people, catalog, replica, members, tasks, trouble, match }).start();
  });
  return { imports, followedFiles, handlers: { ...importHandlers(imports), ...playlistFileHandlers(followedFiles) } };
}

function openFollowedFiles({ core, music, clock, tasks, trouble, shutdown }: FeatureContext): FollowedFiles {
  const session = async (): Promise<Session> => {
    if (shutdown.hasBegun) throw new PeerError('CLOSED', 'this computer is stopping');
    return core.session();
  };
  // A playlist may have been detached while this computer was off.
  const startedAt = performance.now();
  let synced: Promise<boolean> | undefined;
  return new FollowedFiles({
    clock,
    tasks,
    music,
    pathsOf: async (id) => {
      const song = await (await session()).catalog.song(id);
      return music.files.pathsOfSong(song?.shown.description.song ?? id);
    },
    self: () => core.id,
    playlistPaths: music.playlistPaths,
    folders: () => core.folders.paths,
    secret: () => core.token,
    people: () => core.people((people) => people),
    members: async () => (await session()).members,
    match: (entries, folder) => core.playlistFiles.match(entries, folder),
    isUpToDate: async () => {
      await (synced ??= firstSync(session, startedAt).catch(() => false));
      return (await session()).replica.behind === 0;
    },
    onError: trouble('cannot follow a playlist file'),
  });
}

/** Tells the followers about changes to the music folders, the library and the playlists. */
function keepFollowing({ follower, folderFollower }: FollowedFiles, { core, music }: FeatureContext): void {
  music.onLook((folders) => {
    follower.foldersChanged(folders);
    folderFollower.scanChanged();
  });
  music.files.onChange(() => folderFollower.scanChanged());
  core.hooks.afterRescan = async () => {
    await unlessStalled(follower.checkNow());
    await unlessStalled(folderFollower.task.runNow());
  };
  core.onEvent(({ kind, changes }) => {
    if (kind === 'catalog') follower.libraryChanged();
    if (kind === 'userData' && (changes?.some((change) => change.kind === 'playlists') ?? true)) {
      follower.check();
      folderFollower.task.request();
    }
  });
}
