// A playlist takes its folder's songs only when the scanner's list is complete, and short enough.
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { contentId, type PeerId, type SongId } from '../../../lib/ids.ts';
import { FollowableFiles } from '../../../peer/features/imports/following/files.ts';
import { FolderFollower } from '../../../peer/features/imports/following/folder-follower.ts';
import { readFolder } from '../../../peer/features/imports/following/folders.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { ManualClock } from '../../fixtures/clocks.ts';
import { ANNAS_PLAYLIST, annasThings } from '../../fixtures/parts/people.ts';
import { testTasks } from '../../fixtures/parts/tasks.ts';
import { playlistPathsBelow } from '../../fixtures/music/playlist-paths.ts';
import { temporaryFolder } from '../../fixtures/temporary-folder.ts';

const songOf = (number: number) => contentId<SongId>(`${number}`);

async function followedFolder(t: Test) {
  const folder = temporaryFolder(t);
  const scanned = (count: number) =>
    Array.from({ length: count }, (_, i) => ({ path: join(folder, `${i}.mp3`), description: { song: songOf(i) } }));
  let known = scanned(3);
  const music = {
    files: { below: () => known, paths: () => [known.map(({ path }) => path)], hasFilesIn: () => true },
    hasChangesToScan: false,
    scanning: () => false,
    problems: [],
    folderProblems: [],
    roots: async () => [folder],
    scanSettled: async () => undefined,
  };
  const files = new FollowableFiles({ playlistPaths: playlistPathsBelow(folder), secret: () => 'secret' });
  const { people } = annasThings([0, 1, 2].map(songOf));
  const { playlists } = people;
  const reading = await readFolder(folder, music as never, files);
  await playlists.following.start(ANNAS_PLAYLIST, { ...reading, owner: profileNamed('Anna'), created: undefined });
  const clock = new ManualClock();
  const follower = new FolderFollower({
    self: () => contentId<PeerId>('attic'),
    clock,
    tasks: testTasks({ clock }),
    files,
    music: music as never,
    people: async () => people,
    isUpToDate: async () => true,
    pathsOf: async () => [],
    onError: (error) => t.error(error),
  });
  const afterScanning = async (count: number, { isFinished = true } = {}) => {
    known = scanned(count);
    music.hasChangesToScan = !isFinished;
    follower.scanChanged();
    await follower.task.runNow();
    return [playlists.storedItems(ANNAS_PLAYLIST).length, playlists.following.problemOf(ANNAS_PLAYLIST)];
  };
  await afterScanning(3);
  return afterScanning;
}

t.test('an unfinished scan removes nothing', async (t) => {
  const afterScanning = await followedFolder(t);
  t.strictSame(await afterScanning(1, { isFinished: false }), [3, undefined]);
  t.strictSame(await afterScanning(2), [2, undefined]);
});

t.test('a playlist keeps its songs and says why while its folder is too large', async (t) => {
  const afterScanning = await followedFolder(t);
  t.strictSame(await afterScanning(10_001), [3, 'tooLarge']);
  t.strictSame(await afterScanning(2), [2, undefined]);
});
