// A playlist follows its file, but never a version that is incomplete or still being written.
import { rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import t, { type Test } from 'tap';
import { contentId, type SongId } from '../../../lib/ids.ts';
import { systemClock } from '../../../lib/time.ts';
import { FollowableFiles } from '../../../peer/imports/following/files.ts';
import { Follower } from '../../../peer/imports/following/follower.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import type { People } from '../../../peer/user-data/user-data.ts';
import { ManualClock } from '../../fixtures/clocks.ts';
import { ANNAS_PLAYLIST, annasThings } from '../../fixtures/people.ts';
import { replace } from '../../fixtures/replace.ts';
import { testTasks } from '../../fixtures/tasks.ts';
import { temporaryFolder } from '../../fixtures/temporary-folder.ts';

const NAMES = ['heron.mp3', 'otter.mp3', 'willow.mp3'];
const songOf = (path = '') => contentId<SongId>(basename(path));

/** @returns a function that checks all files once, as after a scan */
function startFollower(t: Test, files: FollowableFiles, people: People): () => Promise<void> {
  const follower = new Follower({
    // The wait for a file's writer ends at once, and only the test starts checks.
    clock: { ...systemClock, after: (_, wake) => systemClock.after(0, wake) },
    tasks: testTasks({ clock: new ManualClock() }),
    files,
    people: async () => people,
    isUpToDate: async () => true,
    match: async (entries) => entries.map(({ path }) => songOf(path)),
    onError: (error) => t.error(error),
  });
  return () => {
    follower.foldersChanged(undefined);
    return follower.checkNow();
  };
}

/** Anna's playlist follows a file that lists Heron and Otter. */
async function followedFile(t: Test) {
  const folder = temporaryFolder(t);
  const path = join(folder, 'Road trip.m3u');
  const files = new FollowableFiles({ roots: async () => [folder], secret: () => 'secret' });
  const { people, written } = annasThings(NAMES.map((name) => songOf(name)));
  const { following } = people.playlists;
  writeFileSync(path, 'heron.mp3\notter.mp3\n');
  const file = await files.read(path);
  const songs = file.entries.map((entry) => songOf(entry.path));
  await following.start(ANNAS_PLAYLIST, { ...file, songs, owner: profileNamed('Anna'), created: undefined });
  written.length = 0;
  const listed = () => NAMES.filter((name) => following.songsOf(ANNAS_PLAYLIST, [{ path: name }])[0]);
  return { path, files, written, listed, check: startFollower(t, files, people) };
}

t.test('a playlist file that is still being written changes nothing until it is finished', async (t) => {
  const { path, files, written, listed, check } = await followedFile(t);
  writeFileSync(path, 'heron.mp3\n');
  const read = files.read.bind(files);
  let isFinished = false;
  replace(t, files, 'read', async (path) => {
    const file = await read(path);
    if (!isFinished) writeFileSync(path, 'heron.mp3\notter.mp3\nwillow.mp3\n');
    isFinished = true;
    return file;
  });
  await check();
  t.strictSame(written, [], 'the two reads differed');
  await check();
  t.strictSame(listed(), NAMES);
});

t.test('a playlist keeps its songs when its file is empty, cut off or gone', async (t) => {
  const { path, written, listed, check } = await followedFile(t);
  for (const contents of ['', 'heron.mp3\nott', 'heron.mp3\n\0\0\0']) {
    writeFileSync(path, contents);
    await check();
    t.strictSame(written, [], JSON.stringify(contents));
  }
  rmSync(path);
  await check();
  t.strictSame(listed(), ['heron.mp3', 'otter.mp3']);
});
