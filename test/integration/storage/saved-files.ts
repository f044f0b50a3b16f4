// Follows the real file calls, and works out what a FAT disk would lose if it were pulled at that moment.
import fs from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import { dirname, join } from 'node:path';
import t, { type Test } from 'tap';
import { NamedFolder } from '../../../peer/recovery/named-folder.ts';
import { Problems } from '../../../peer/recovery/problems.ts';
import { describeFile } from '../../fixtures/description.ts';
import type { Result } from '../../../peer/features/uploads/records.ts';
import { carryOut } from '../../../peer/features/uploads/store.ts';
import { moveCache, moveCaches } from '../../../storage/cache/move-caches.ts';
import { saveFile } from '../../../storage/files/durable.ts';

const NETWORK = '0123abcd';
const OTHER_NETWORK = '4567abcd';
const failure = (code: string): Promise<never> => Promise.reject(Object.assign(new Error(code), { code }));

/** @param errorOf the error code with which syncing a path fails */
function fatDisk(t: Test, errorOf: (path: string) => string | false = () => false) {
  const real = { ...fs };
  const unsaved = new Set<string>();
  const tooEarly: string[] = [];
  Object.assign(fs, {
    link: () => failure('EPERM'),
    copyFile: () => failure('EPERM'),
    async mkdir(path: string, options: object) {
      await real.mkdir(path, options);
      unsaved.add(dirname(path));
    },
    async writeFile(path: string, contents: string, options: object) {
      await real.writeFile(path, contents, options);
      unsaved.add(path);
    },
    async rename(from: string, to: string) {
      if (unsaved.delete(from)) tooEarly.push(`renamed ${from}`);
      await real.rename(from, to);
      unsaved.add(to).add(dirname(to));
    },
    async rm(path: string, options: { recursive?: boolean }) {
      if (options.recursive && unsaved.size > 0) tooEarly.push(`deleted ${path}`);
      await real.rm(path, options);
    },
    async open(path: string, flags = 'r') {
      if (flags.startsWith('w')) unsaved.add(path);
      const code = errorOf(path);
      const sync = async () => (code ? failure(code) : unsaved.delete(path));
      return Object.assign(await real.open(path, flags), { sync });
    },
  });
  syncBuiltinESMExports();
  t.teardown(() => {
    const { link, copyFile, mkdir, writeFile, rename, rm, open } = real;
    Object.assign(fs, { link, copyFile, mkdir, writeFile, rename, rm, open });
    syncBuiltinESMExports();
  });
  return { risks: () => [...unsaved, ...tooEarly] };
}

const textOf = (...path: string[]): Promise<string> => fs.readFile(join(...path), 'utf8');

t.test('moved copies are on the disk before the old ones are deleted', async (t) => {
  const root = t.testdir({ old: { [NETWORK]: { 'a.edges': 'tags' }, 'notes.txt': 'mine' } });
  const { risks } = fatDisk(t);
  await moveCaches(join(root, 'old'), join(root, 'usb', 'copies'));
  await moveCache(join(root, 'usb', 'copies'), NETWORK, OTHER_NETWORK);
  t.strictSame(risks(), []);
  t.equal(await textOf(root, 'usb', 'copies', OTHER_NETWORK, 'a.edges'), 'tags');
  t.strictSame(await fs.readdir(join(root, 'old')), ['notes.txt']);
});

t.test('a move to a disk that fails to save deletes nothing', async (t) => {
  const root = t.testdir({ old: { [NETWORK]: { 'a.edges': 'tags' } } });
  fatDisk(t, (path) => path === join(root, 'usb', NETWORK) && 'EIO');
  await t.rejects(moveCaches(join(root, 'old'), join(root, 'usb')), { code: 'EIO' });
  t.equal(await textOf(root, 'old', NETWORK, 'a.edges'), 'tags');
});

t.test('restored and uploaded songs are on the disk, with their new folders', async (t) => {
  const root = t.testdir({ staged: 'uploaded' });
  const { risks } = fatDisk(t);
  const contents = { open: () => [Buffer.from('restored')], changedMs: 0 };
  t.ok(await new NamedFolder(root, new Problems()).put('Ida/Reeds/Heron.mp3', describeFile(), contents));
  t.strictSame(risks(), []);
  const json = { outcome: 'added', storedAs: 'Nora/Blue/Boats.mp3' };
  await carryOut(root, [{ staged: join(root, 'staged'), json } as Result]);
  t.strictSame(risks(), []);
  t.equal(await textOf(root, json.storedAs), 'uploaded');
});

t.test('a setting is replaced whole or not at all, also on a share that cannot sync', async (t) => {
  const root = t.testdir({ failing: 'old', share: 'old' });
  fatDisk(t, (path) => (path.endsWith('failing.new') ? 'ENOSPC' : 'ENOTSUP'));
  await t.rejects(saveFile(join(root, 'failing'), 'new'), { code: 'ENOSPC' });
  await saveFile(join(root, 'share'), 'new');
  t.strictSame([await textOf(root, 'failing'), await textOf(root, 'share')], ['old', 'new']);
  t.strictSame((await fs.readdir(root)).sort(), ['failing', 'share']);
});
