// A followed playlist is an ordinary one while every computer that has read its file is forgotten.
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import t, { type Test } from 'tap';
import { contentId, type PeerId, type SongId } from '../../../lib/ids.ts';
import { systemClock } from '../../../lib/time.ts';
import { FollowableFiles } from '../../../peer/features/imports/following/files.ts';
import { Follower } from '../../../peer/features/imports/following/follower.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { sourceChange, statusChange } from '../../../peer/user-data/playlists/follow-records.ts';
import { ManualClock } from '../../fixtures/clocks.ts';
import { ANNAS_PLAYLIST, annasThings, HERE } from '../../fixtures/parts/people.ts';
import { testTasks } from '../../fixtures/parts/tasks.ts';
import { playlistPathsBelow } from '../../fixtures/music/playlist-paths.ts';
import { temporaryFolder } from '../../fixtures/temporary-folder.ts';

const LAPTOP = contentId<PeerId>('laptop');
const NAS = contentId<PeerId>('nas');

function writePlaylist(music: string, album: string, contents = '01.mp3\n'): string {
  const path = join(music, album, 'playlist.m3u');
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, contents);
  return path;
}

/** Anna's playlist follows Dusk/playlist.m3u on the laptop. This computer replaces the laptop once that is forgotten. */
async function followedOnLaptop(t: Test) {
  let forgotten: readonly PeerId[] = [];
  const { people, says } = annasThings([], {
    forgottenComputers: () => forgotten,
    currentComputer: (peer) => (peer === LAPTOP && forgotten.includes(peer) ? HERE : peer),
  });
  const { playlists } = people;
  const laptop = new FollowableFiles({ playlistPaths: playlistPathsBelow(), secret: () => 'laptop' });
  const file = await laptop.read(writePlaylist(temporaryFolder(t), 'Dusk'));
  const songs = [contentId<SongId>('Dusk')];
  await playlists.following.start(ANNAS_PLAYLIST, { ...file, songs, owner: profileNamed('Anna'), created: undefined });
  const report = async (peer: PeerId, reader: string, problem: 'missing' | null): Promise<void> => {
    const source = sourceChange(ANNAS_PLAYLIST, { ...file.source, reader });
    for (const { key, value } of [source, statusChange(ANNAS_PLAYLIST, peer, { reader, problem })])
      says(peer, key, value);
    await people.settled();
  };
  await report(LAPTOP, file.source.reader, null);
  const forget = (...peers: PeerId[]): void => void (forgotten = peers);
  return { people, playlists, report, forget, reader: file.source.reader };
}

t.test("a playlist follows until its last computer is forgotten, and ignores a forgotten one's report", async (t) => {
  const { playlists, report, forget, reader } = await followedOnLaptop(t);
  await report(NAS, contentId('nas'), 'missing');
  await report(LAPTOP, reader, null);
  const state = () => {
    const { isFollowing, fileProblem } = playlists.playlist(ANNAS_PLAYLIST);
    return { isFollowing, fileProblem, isBackedUpAsFollowed: playlists.following.saved(ANNAS_PLAYLIST) !== undefined };
  };
  t.strictSame(state(), { isFollowing: true, fileProblem: undefined, isBackedUpAsFollowed: true });
  forget(LAPTOP);
  t.strictSame(state(), { isFollowing: true, fileProblem: 'missing', isBackedUpAsFollowed: true });
  forget(LAPTOP, NAS);
  t.strictSame(state(), { isFollowing: false, fileProblem: undefined, isBackedUpAsFollowed: false });
});

t.test('the computer that restores a playlist from the trash does not count as having read its file', async (t) => {
  const { people, playlists, forget } = await followedOnLaptop(t);
  await playlists.delete(ANNAS_PLAYLIST);
  const { id } = await playlists.restore(ANNAS_PLAYLIST);
  await people.settled();
  t.ok(playlists.playlist(id).isFollowing);
  forget(LAPTOP);
  t.notOk(playlists.playlist(id).isFollowing);
});

t.test("the replacement takes neither an edited copy nor another album's file with the same bytes", async (t) => {
  const { people, playlists, forget } = await followedOnLaptop(t);
  const music = temporaryFolder(t);
  const follower = new Follower({
    self: () => HERE,
    clock: { ...systemClock, after: (_, wake) => systemClock.after(0, wake) },
    tasks: testTasks({ clock: new ManualClock() }),
    files: new FollowableFiles({ playlistPaths: playlistPathsBelow(music), secret: () => 'here' }),
    people: async () => people,
    isUpToDate: async () => true,
    match: async (entries) => entries.map(({ path = '' }) => contentId<SongId>(dirname(relative(music, path)))),
    onError: (error) => t.error(error),
  });
  const followsAfterScan = async (): Promise<boolean> => {
    follower.foldersChanged(undefined);
    await follower.checkNow();
    return playlists.playlist(ANNAS_PLAYLIST).isFollowing;
  };
  forget(LAPTOP);
  writePlaylist(music, 'Dawn');
  writePlaylist(music, 'Dusk', '01.mp3\n02.mp3\n');
  t.notOk(await followsAfterScan());
  writePlaylist(music, 'Dusk');
  t.ok(await followsAfterScan());
});
