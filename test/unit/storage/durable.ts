// Saving a file never damages the one that was there, whatever the disk refuses to do.
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { exists, makeFolder, putInPlace, saveFile } from '../../../storage/files/durable.ts';
import { holdGate } from '../../../storage/gate/gates.ts';
import { failWith } from '../../fixtures/faults/faulty-disk.ts';

type Calls = Parameters<typeof failWith>[2];

/** A real folder with these files, in which chosen calls can be made to fail. */
function diskWith(t: Test, files: Record<string, string>) {
  const folder = t.testdir(files);
  t.teardown(holdGate(folder).release);
  const path = (name: string) => join(folder, name);
  return {
    path,
    fail: (calls: Calls, code: string, name = '') => t.teardown(failWith(code, path(name), calls).resume),
    contents: () => Object.fromEntries(readdirSync(folder).map((name) => [name, readFileSync(path(name), 'utf8')])),
  };
}

/** FAT has no hard links. */
function fatDiskWith(t: Test, files: Record<string, string>) {
  const disk = diskWith(t, files);
  disk.fail(['link'], 'EPERM');
  return disk;
}

t.test('a new file never replaces one that has just appeared', async (t) => {
  const { path, contents } = diskWith(t, { temporary: 'ours', song: 'theirs' });
  await t.rejects(putInPlace(path('temporary'), path('song'), { replace: false }), { code: 'EXISTS' });
  t.strictSame(contents(), { temporary: 'ours', song: 'theirs' });
});

t.test('on a disk without hard links, a file that has just appeared is not replaced either', async (t) => {
  const { path, contents } = fatDiskWith(t, { temporary: 'ours', song: 'theirs' });
  await t.rejects(putInPlace(path('temporary'), path('song'), { replace: false }), { code: 'EXISTS' });
  t.strictSame(contents(), { temporary: 'ours', song: 'theirs' });
});

t.test('on a disk without hard links, a new file takes a name that is free', async (t) => {
  const { path, contents } = fatDiskWith(t, { temporary: 'ours', other: 'theirs' });
  await putInPlace(path('temporary'), path('song'), { replace: false });
  t.strictSame(contents(), { song: 'ours', other: 'theirs' });
});

t.test("a name that can't be checked is not taken to be free", async (t) => {
  const { path, fail, contents } = fatDiskWith(t, { temporary: 'ours', song: 'theirs' });
  fail(['lstat'], 'EIO', 'song');
  await t.rejects(exists(path('song')), { code: 'EIO' });
  await t.rejects(putInPlace(path('temporary'), path('song'), { replace: false }), { code: 'EIO' });
  t.strictSame(contents(), { temporary: 'ours', song: 'theirs' });
});

t.test('saving replaces only its own file, and clears up after an interrupted save', async (t) => {
  const { path, contents } = diskWith(t, { settings: 'old', 'settings.new': 'half', other: 'theirs' });
  await saveFile(path('settings'), 'new');
  t.strictSame(contents(), { settings: 'new', other: 'theirs' });
  if (process.platform !== 'win32') t.equal(statSync(path('settings')).mode & 0o777, 0o600, 'only its user reads it');
});

t.test('a save that fails keeps the old contents and leaves nothing behind', async (t) => {
  for (const call of ['write', 'fsync', 'rename'] as const) {
    await t.test(`when ${call} fails`, async (t) => {
      const { path, fail, contents } = diskWith(t, { settings: 'old' });
      fail([call], 'ENOSPC');
      await t.rejects(saveFile(path('settings'), 'new'), { code: 'ENOSPC' });
      t.strictSame(contents(), { settings: 'old' });
    });
  }
});

t.test('a save is not reported as done until the file is synced under its new name', async (t) => {
  const { path, fail } = diskWith(t, {});
  fail(['fsync'], 'EIO', 'settings');
  await t.rejects(saveFile(path('settings'), 'new'), { code: 'EIO' });
});

t.test("saving works on a share that can't sync", async (t) => {
  const { path, fail, contents } = diskWith(t, { settings: 'old' });
  fail(['fsync'], 'ENOTSUP');
  await saveFile(path('settings'), 'new');
  t.strictSame(contents(), { settings: 'new' });
});

t.test('a new folder is not reported as created until it is synced', async (t) => {
  const { path, fail } = diskWith(t, {});
  fail(['fsync'], 'EIO');
  await t.rejects(makeFolder(path('Reeds')), { code: 'EIO' });
});
