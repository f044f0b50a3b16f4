// Connects the playlists that follow files and folders to the scanner, the library and the network.
import type { ApiEvent } from '../../lib/api/events.ts';
import type { Tasks } from '../../lib/async/tasks.ts';
import { messageOf, PeerError } from '../../lib/errors.ts';
import type { PeerId } from '../../lib/ids.ts';
import type { Log } from '../../lib/log.ts';
import type { Shutdown } from '../../lib/async/shutdown.ts';
import type { Clock } from '../../lib/time.ts';
import { FollowedFiles } from '../features/imports/followed-files.ts';
import type { PlaylistFiles } from '../library/playlist-files.ts';
import type { People } from '../user-data/user-data.ts';
import { firstSync } from './networks/first-sync.ts';
import type { Session } from './session/session.ts';
import type { OwnMusic } from './this-computer/local-music.ts';

interface Host {
  readonly id: PeerId;
  readonly token: string;
  readonly folders: { readonly paths: readonly string[] };
  readonly playlistFiles: PlaylistFiles;
  session(): Promise<Session>;
  people<T>(work: (people: People) => T): Promise<T>;
  onEvent(listener: (event: ApiEvent) => void): unknown;
}

interface Options {
  readonly music: OwnMusic;
  readonly clock: Clock;
  readonly tasks: Tasks;
  readonly log: Log;
  readonly shutdown: Shutdown;
}

export function openFollowedFiles(core: Host, { music, clock, tasks, log, shutdown }: Options): FollowedFiles {
  const session = async (): Promise<Session> => {
    if (shutdown.hasBegun) throw new PeerError('CLOSED', 'this computer is stopping');
    return core.session();
  };
  // A playlist may have been detached while this computer was off.
  const startedAt = performance.now();
  let synced: Promise<boolean> | undefined;
  const followed = new FollowedFiles({
    clock,
    tasks,
    music,
    pathsOf: async (id) => {
      const song = await (await session()).catalog.song(id);
      return music.files.pathsOfSong(song?.shown.description.song ?? id);
    },
    self: () => core.id,
    roots: music.roots,
    folders: () => core.folders.paths,
    secret: () => core.token,
    people: () => core.people((people) => people),
    members: async () => (await session()).members,
    match: (entries, folder) => core.playlistFiles.match(entries, folder),
    isUpToDate: async () => {
      await (synced ??= firstSync(session, startedAt).catch(() => false));
      return (await session()).replica.behind === 0;
    },
    onError: (error) => log('trouble', { what: 'cannot follow a playlist file', why: messageOf(error) }),
  });
  const { follower, folderFollower } = followed;
  music.onLook = (folders) => {
    follower.foldersChanged(folders);
    folderFollower.scanChanged();
  };
  music.files.onChange(() => folderFollower.scanChanged());
  core.onEvent(({ kind, changes }) => {
    if (kind === 'catalog') follower.libraryChanged();
    if (kind === 'userData' && (changes?.some((change) => change.kind === 'playlists') ?? true)) {
      follower.check();
      folderFollower.task.request();
    }
  });
  return followed;
}
