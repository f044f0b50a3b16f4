// Delete file: what it refuses, what the trash then lists, and that no kill loses a file.
import * as fs from 'node:fs/promises';
import { dirname, join } from 'node:path';
import t from 'tap';
import type { SongFileJson } from '../../../lib/api/songs.ts';
import { pathOnDisk } from '../../../lib/system/path-bytes.ts';
import { callInPool } from '../../../storage/gate/calls.ts';
import { routeCalls } from '../../../storage/gate/fs.ts';
import { gateOf } from '../../../storage/gate/gates.ts';
import { flac, m4a } from '../../fixtures/audio.ts';
import { Browser } from '../../fixtures/clients/browser.ts';
import {
  filesOf,
  homeWith,
  keptIn,
  putBack,
  recordSteps,
  remove,
  song,
  trashOf,
  waitForSongs,
  WRITTEN_AT,
} from '../../fixtures/clients/deleting.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { SkippingClock } from '../../fixtures/clocks.ts';
import { computer, hashesIn } from '../../fixtures/computer.ts';
import { damage, writeSong } from '../../fixtures/faults/damage.ts';
import { failWith } from '../../fixtures/faults/faulty-disk.ts';
import type { DiskState } from '../../fixtures/faults/kill-points.ts';
import { bookSheet, cueSheet } from '../../fixtures/music/cue.ts';
import { settled } from '../../fixtures/settled.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';

const DAY_MS = 86_400_000;
const ON_LINUX = { skip: process.platform !== 'linux' && 'needs links, and names that differ only in case' };

const stoppedBy = (reason: string) => ({ state: 'stopped', songs: 0, obstacle: { reason, computer: 'nas' } });

t.test("a folder's only songs wait in the trash, and return with their bytes, times, likes and dates", async (t) => {
  const folders = await homeWith(t, { 'One.flac': song('One'), 'cover.jpg': 'picture' });
  const broken = await writeSong(folders, 'Broken');
  let nas = await computer(t, 'nas', folders, { cacheBytes: 0 });
  await waitForSongs(nas, 2);
  await nas.api.act('stars', { songs: (await songsOf(nas.peer)).map(({ id }) => id), starred: true });
  damage(broken);
  await nas.run('verify');
  const likes = async () =>
    (await nas.api.get('stars?profile=Anna')).stars.map(({ song }: any) => `${song.title} ${song.addedAtMs}`).sort();
  const before = [await hashesIn(folders.music), await likes()];

  t.match(await remove(nas, await filesOf(nas)), { state: 'done', songs: 2, skipped: 0 });
  t.strictSame(await fs.readdir(folders.music), ['cover.jpg']);
  await waitForSongs(nas, 0);
  await nas.peer.stop();
  nas = await computer(t, 'nas', folders, { cacheBytes: 0 });
  t.strictSame(await nas.api.get('folders/lost'), []);
  t.match(await nas.api.get('trash'), { total: 2, withCopy: 2 });
  t.match(await nas.run('restore', '--deleted'), { stdout: /Deleted files:.*nas: .*One\.flac.*--in-place/s });

  t.match(await nas.run('restore', '--deleted', '--in-place'), { code: 0, stdout: /Put back 2 songs/ });
  await waitForSongs(nas, 2);
  t.strictSame([await hashesIn(folders.music), await likes()], before);
  t.equal(Math.round((await fs.stat(join(folders.music, 'One.flac'))).mtimeMs), WRITTEN_AT.getTime());
  t.strictSame([await trashOf(nas), await keptIn(folders)], [[], []]);
});

t.test('each file of a song is listed, put back, emptied and expires by itself', ON_LINUX, async (t) => {
  const one = song('One');
  const latin1 = 'Caf\uefe9/\uefe8.flac';
  const folders = await homeWith(t, { 'a.flac': one, 'A.flac': one, [latin1]: one, 'Two.flac': song('Two') });
  const { music } = folders;
  const linked = await homeWith(t, { 'Far.flac': song('Far') });
  await fs.symlink(linked.music, join(music, 'Linked'));
  await fs.link(join(music, 'a.flac'), join(music, 'hard.flac'));
  const clock = new SkippingClock();
  const nas = await computer(t, 'nas', folders, { clock });
  await eventually(async () => (await filesOf(nas)).length, 6);
  const listed = async (name: string) =>
    (await trashOf(nas)).filter(({ deletedFile }) => deletedFile?.location?.endsWith(name));

  const chosen = await filesOf(nas, '/A.flac', latin1, 'hard.flac', 'Far.flac', 'Two.flac');
  t.match(await remove(nas, chosen), { state: 'done', songs: 5 });
  await eventually(async () => (await filesOf(nas)).length, 1);
  t.equal((await trashOf(nas)).length, 5);
  t.match((await nas.peer.core.status()).trash, { songs: 5, massDeletion: null });
  const { json } = await new Browser(nas.peer.httpUrl).ask('/api/trash');
  t.match(json.songs[0].deletedFile, { computer: 'nas' });
  t.notMatch(JSON.stringify(json), /\.flac|Linked/, 'paths need the login');

  await fs.rmdir(pathOnDisk(dirname(join(music, latin1))));
  await fs.writeFile(join(music, 'hard.flac'), 'another file');
  for (const name of ['/A.flac', 'Café/è.flac', 'hard.flac', 'Far.flac'])
    t.match(await putBack(nas, await listed(name)), { state: 'done', songs: 1 });
  for (const name of ['A.flac', latin1, 'hard (2).flac'])
    t.ok(one.equals(await fs.readFile(pathOnDisk(join(music, name)))), name);
  t.equal(await fs.readFile(join(music, 'hard.flac'), 'utf8'), 'another file');
  t.strictSame(await fs.readdir(linked.music), ['Far.flac']);

  await eventually(async () => (await filesOf(nas)).length, 5);
  await remove(nas, await filesOf(nas, '/A.flac'));
  t.match(await nas.run('empty-trash', 'two'), { stdout: /Removed 1 song/ });
  t.match(await trashOf(nas), { length: 1, 0: { title: 'One' } }, 'its song does not take its place');
  await settled(nas);
  await clock.skip(29 * DAY_MS);
  await nas.peer.features.uploads.uploads.undone.sweep();
  t.equal((await keptIn(folders)).length, 2, 'a record and a copy');
  await clock.skip(2 * DAY_MS);
  t.same(...(await eventually(() => keptIn(folders), [])));
});

t.test('nothing is deleted unless all the files can be', ON_LINUX, async (t) => {
  const image = { 'c/live.flac': flac({ seconds: 3 }), 'c/live.cue': cueSheet('live.flac', ['Intro', 'Outro']) };
  const folders = await homeWith(t, { 'a/One.flac': song('One'), 'b/Two.flac': song('Two'), ...image });
  const { music, data } = folders;
  await fs.symlink(join(music, 'a/One.flac'), join(music, 'link.flac'));
  const nas = await computer(t, 'nas', folders);
  await waitForSongs(nas, 4);
  const both = [...(await filesOf(nas, 'One.flac')), ...(await filesOf(nas, 'Two.flac'))];
  const [one, two] = both as [SongFileJson, SongFileJson];
  const before = await hashesIn(music);

  t.match(await remove(nas, [one, ...(await filesOf(nas, 'live.flac'))]), stoppedBy('cue-track'));
  t.match(await remove(nas, [two, ...(await filesOf(nas, 'link.flac'))]), stoppedBy('link'));
  t.match(await remove(nas, [one, { ...two, file: one.file }]), stoppedBy('changed'));
  t.match(await remove(nas, [{ ...one, path: join(music, 'c/live.cue') }]), stoppedBy('changed'));

  const readOnly = failWith('EROFS', join(music, 'b'), ['mkdtemp']);
  t.match(await remove(nas, both).finally(readOnly.resume), stoppedBy('read-only'));
  const locked = failWith('EPERM', two.path as string, ['unlink']);
  t.match(await remove(nas, both).finally(locked.resume), stoppedBy('read-only'));

  // This disk has room for the copies, but not beside the database's reserve.
  const nearlyFull = { bsize: 1, blocks: 1e12, bavail: 256 * 1024 * 1024 + 100 };
  const run = async (call: Parameters<typeof callInPool>[0]) =>
    call.name === 'statfs' ? nearlyFull : callInPool(call);
  routeCalls((path) => (path === join(data, 'inbox', 'undone') ? { run } : gateOf(path)));
  t.match(await remove(nas, [two]).finally(() => routeCalls(gateOf)), stoppedBy('cannot-keep'));
  t.strictSame([await hashesIn(music), await keptIn(folders)], [before, []]);

  await fs.appendFile(two.path as string, 'edited');
  t.match(await remove(nas, [two]), stoppedBy('changed'));
});

t.test('a second hard link is deleted too, unless its bytes were changed in secret', ON_LINUX, async (t) => {
  const folders = await homeWith(t, { 'a/One.flac': song('One'), 'b/Two.flac': song('Two'), 'c/notes.txt': '' });
  const { music } = folders;
  await fs.link(join(music, 'a/One.flac'), join(music, 'b/Hard.flac'));
  await fs.link(join(music, 'b/Two.flac'), join(music, 'c/Outside.txt'));
  const download = join((await home(t)).music, 'One.flac');
  await fs.link(join(music, 'a/One.flac'), download);
  const nas = await computer(t, 'nas', folders);
  await waitForSongs(nas, 2);
  const [first, second, edited] = await Promise.all(['One', 'Hard', 'Two'].map((name) => filesOf(nas, `${name}.flac`)));

  // No scan follows a change outside the music folders, so the scanner still has the earlier ctime.
  await settled(nas);
  await fs.rm(download);
  t.match(await remove(nas, first ?? []), { state: 'done', songs: 1 });
  t.match(await remove(nas, second ?? []), { state: 'done', songs: 1 });

  const bytes = await fs.readFile(join(music, 'c/Outside.txt'));
  await fs.writeFile(join(music, 'c/Outside.txt'), bytes.toString('latin1').replace('Two', 'Owt'), 'latin1');
  await fs.utimes(join(music, 'c/Outside.txt'), WRITTEN_AT, WRITTEN_AT);
  t.match(await remove(nas, edited ?? []), stoppedBy('changed'));
});

t.test('a book with a cue sheet is one file in the trash, and returns with its chapters', async (t) => {
  const book = { 'Gale.m4b': m4a({ seconds: 70 }), 'Gale.cue': bookSheet('Gale.m4b', ['Calm', 'Storm']) };
  const folders = await homeWith(t, book);
  const nas = await computer(t, 'nas', folders);
  const [{ id } = {}] = await nas.api.album('Gale', 1, 'm4a');
  const before = await hashesIn(folders.music);

  t.match(await remove(nas, await filesOf(nas)), { state: 'done', songs: 1 });
  await waitForSongs(nas, 0);
  t.match(await trashOf(nas), { length: 1, 0: { title: 'Gale', deletedFile: { song: id } } });

  await putBack(nas, await trashOf(nas));
  t.strictSame(await hashesIn(folders.music), before);
  await waitForSongs(nas, 1);
  t.match((await nas.api.get(`songs/${id}`)).chapters, [{ title: 'Calm' }, { title: 'Storm' }]);
});

t.test('a file in a backup is refused', async (t) => {
  const desktop = await computer(t, 'desktop', await homeWith(t, { 'One.flac': song('One') }));
  const disk = (await home(t)).music;
  await desktop.api.post('storage/disks', { folder: disk });
  const backedUp = async () => (await fs.readdir(disk, { recursive: true })).find((name) => name.endsWith('One.flac'));
  await eventually(async () => (await backedUp()) !== undefined, true);
  await desktop.peer.stop();

  const name = (await backedUp()) as string;
  const nas = await computer(t, 'nas', { ...(await home(t)), music: dirname(join(disk, name)) });
  await waitForSongs(nas, 1);
  t.match(await remove(nas, await filesOf(nas)), stoppedBy('in-backup'));
});

t.test('other computers list a deleted file without its path, and put it back, but delete none', async (t) => {
  const folders = await homeWith(t, { 'Secret/One.flac': song('One') });
  const nas = await computer(t, 'nas', folders);
  const laptop = await computer(t, 'laptop');
  await waitForSongs(laptop, 1);
  const before = await hashesIn(folders.music);
  const files = await filesOf(nas);
  await t.rejects(remove(laptop, files), /open the app on that computer/);

  await remove(nas, files);
  await waitForSongs(laptop, 0);
  await eventually(async () => (await trashOf(laptop)).map(({ deletedFile }) => deletedFile?.computer), ['nas']);
  t.match(await trashOf(laptop), [{ deletedOn: ['nas'] }]);
  t.notMatch(JSON.stringify(await trashOf(laptop)), /Secret/);
  t.match(await putBack(laptop, await trashOf(laptop)), { state: 'done', songs: 1 });
  t.strictSame(await hashesIn(folders.music), before);

  await nas.peer.stop();
  t.same(
    ...(await eventually(async () => (await remove(laptop, files).catch(() => null))?.obstacle?.reason, 'offline')),
  );
});

t.test("in an open house, emptying one computer's trash leaves the same file in another's", async (t) => {
  const files = { 'One.flac': song('One') };
  const nas = await computer(t, 'nas', await homeWith(t, files), { cacheBytes: 0 });
  const laptop = await computer(t, 'laptop', await homeWith(t, files), { cacheBytes: 0 });
  const before = await hashesIn(nas.music);
  await eventually(async () => (await filesOf(laptop)).length, 2);

  await remove(nas, await filesOf(nas, 'One.flac'));
  await eventually(async () => (await filesOf(laptop)).length, 1);
  await remove(laptop, await filesOf(laptop, 'One.flac'));
  for (const each of [nas, laptop]) await waitForSongs(each, 0);
  await eventually(async () => (await trashOf(laptop)).length, 2);

  t.match(await laptop.run('empty-trash'), { stdout: /Removed 1 song.*deleted on nas/ });
  await settled(nas, laptop);
  await nas.peer.features.uploads.uploads.undone.sweep();
  t.match(await putBack(nas, await trashOf(nas)), { state: 'done', songs: 1 });
  t.strictSame([await hashesIn(nas.music), await keptIn(laptop)], [before, []]);
});

t.test('at every step, a file is in its folder or has a whole copy that the journal names', async (t) => {
  const { songs, deleting, returning, checkRestartFrom } = await recordSteps(t);
  const isSafe = (state: DiskState, [name, contents]: [string, Buffer]): boolean => {
    const paths = state.flatMap(({ path, bytes }) => (bytes.equals(contents) ? path : []));
    const journal = state.find(({ path }) => path.endsWith('.json'))?.bytes.toString() ?? '{"results":[]}';
    const { undone, sha256 } = JSON.parse(journal).results.find(({ json }: any) => json.storedAs.endsWith(name)) ?? {};
    return paths.some((path) => path.endsWith(name) || (undone && path.endsWith(sha256)));
  };
  const isUnsafe = (state: DiskState): boolean => !Object.entries(songs).every((each) => isSafe(state, each));
  t.equal([...deleting, ...returning].findIndex(isUnsafe), -1);

  // delete-kills.ts restarts from every step. These two are right after each file is unlinked.
  for (const left of [1, 0])
    await checkRestartFrom(
      deleting.find((state) => state.filter(({ path }) => path.endsWith('.flac')).length === left) as DiskState,
    );
});
