// A playlist follows its file, but never a version that is incomplete or still being written.
import { copyFileSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import t, { type Test } from 'tap';
import { contentId, type PeerId, type SongId } from '../../../lib/ids.ts';
import { systemClock } from '../../../lib/time.ts';
import { FollowableFiles } from '../../../peer/features/imports/following/files.ts';
import { Follower } from '../../../peer/features/imports/following/follower.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import type { People } from '../../../peer/user-data/user-data.ts';
import { ManualClock } from '../../fixtures/clocks.ts';
import { ANNAS_PLAYLIST, annasThings } from '../../fixtures/parts/people.ts';
import { replace } from '../../fixtures/replace.ts';
import { testTasks } from '../../fixtures/parts/tasks.ts';
import { playlistPathsBelow } from '../../fixtures/music/playlist-paths.ts';
import { temporaryFolder } from '../../fixtures/temporary-folder.ts';

const NAMES = ['heron.mp3', 'otter.mp3', 'willow.mp3'];
const songOf = (path = '') => contentId<SongId>(basename(path));

/** @returns a function that checks all files once, as after a scan */
function startFollower(t: Test, files: FollowableFiles, people: People): () => Promise<void> {
  const follower = new Follower({
    self: () => contentId<PeerId>('attic'),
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
  const newFiles = () => new FollowableFiles({ playlistPaths: playlistPathsBelow(folder), secret: () => 'secret' });
  const files = newFiles();
  const { people, written } = annasThings(NAMES.map((name) => songOf(name)));
  const { following } = people.playlists;
  writeFileSync(path, 'heron.mp3\notter.mp3\n');
  const file = await files.read(path);
  const songs = file.entries.map((entry) => songOf(entry.path));
  await following.start(ANNAS_PLAYLIST, { ...file, songs, owner: profileNamed('Anna'), created: undefined });
  written.length = 0;
  const listed = () => NAMES.filter((name) => following.songsOf(ANNAS_PLAYLIST, [{ path: name }])[0]);
  const problem = () => following.problemOf(ANNAS_PLAYLIST);
  const restart = () => startFollower(t, newFiles(), people);
  return { path, files, following, problem, restart, written, listed, check: startFollower(t, files, people) };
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

t.test('a check that is under way does not undo a newer version that a command has read', async (t) => {
  const { path, files, following, listed, check } = await followedFile(t);
  const update = following.update.bind(following);
  replace(t, following, 'update', async (...args) => {
    writeFileSync(path, 'willow.mp3\n');
    const reading = { ...(await files.read(path)), songs: [songOf('willow.mp3')] };
    await following.start(ANNAS_PLAYLIST, { ...reading, owner: profileNamed('Anna'), created: undefined });
    return update(...args);
  });
  await check();
  t.strictSame(listed(), ['willow.mp3']);
});

t.test('a playlist keeps its songs and says why while its file cannot be followed', async (t) => {
  const { path, listed, problem, check } = await followedFile(t);
  await check();
  for (const [contents, expected] of [
    ['', 'incomplete'],
    ['a.mp3\n'.repeat(10_001), 'tooLarge'],
    ['heron.mp3\nott', 'incomplete'],
    ['<html>', 'unreadable'],
    ['heron.mp3\n\0\0\0', 'incomplete'],
    [undefined, 'missing'],
    ['heron.mp3\notter.mp3\n', undefined],
  ]) {
    if (contents === undefined) rmSync(path);
    else writeFileSync(path, contents);
    await check();
    t.strictSame([listed(), problem()], [['heron.mp3', 'otter.mp3'], expected]);
  }
});

t.test('a file is followed after a move, also if it was edited or the computer was off', async (t) => {
  for (const how of ['moved', 'edited', 'off']) {
    const { path, listed, problem, check, restart } = await followedFile(t);
    const moved = join(dirname(path), 'Lists', 'Journey.m3u');
    await check();
    mkdirSync(dirname(moved));
    renameSync(path, moved);
    if (how === 'edited') writeFileSync(moved, '../heron.mp3\n../otter.mp3\n');
    const checkAgain = how === 'off' ? restart() : check;
    await checkAgain();
    writeFileSync(moved, 'willow.mp3\n');
    writeFileSync(path, 'otter.mp3\n');
    await checkAgain();
    t.strictSame([listed(), problem()], [['willow.mp3'], undefined], how);
    rmSync(moved);
    await checkAgain();
    t.strictSame([listed(), problem()], [['willow.mp3'], 'missing'], 'a new file at the old path is another one');
  }
});

t.test('a file that moves between a search and its reading is not reported as missing', async (t) => {
  const { path, files, problem, check } = await followedFile(t);
  await check();
  const read = files.read.bind(files);
  replace(t, files, 'read', (asked) => {
    if (asked === path) renameSync(path, join(dirname(path), 'Journey.m3u'));
    return read(asked);
  });
  for (const when of ['at once', 'after the next search']) {
    await check();
    t.equal(problem(), undefined, when);
  }
});

t.test('neither an older copy nor an unrelated new file replaces a deleted one', async (t) => {
  const { path, problem, check, restart } = await followedFile(t);
  copyFileSync(path, join(dirname(path), 'Backup.m3u'));
  await check();
  rmSync(path);
  writeFileSync(join(dirname(path), 'Other.m3u'), 'heron.mp3\nwillow.mp3\n');
  await check();
  await restart()();
  t.equal(problem(), 'missing');
});

t.test('a computer that can read the file overrules one that cannot, which then stays quiet', async (t) => {
  const { following, problem, check } = await followedFile(t);
  const complain = () =>
    following.report(ANNAS_PLAYLIST, contentId<PeerId>('hall'), { reader: contentId('mount'), problem: 'missing' });
  await check();
  await complain();
  t.equal(problem(), 'missing');
  await check();
  await complain();
  t.equal(problem(), undefined);
});
