// A restore from a disk reads only regular files.
import { execFileSync } from 'node:child_process';
import { rename, rm, symlink } from 'node:fs/promises';
import { basename, join } from 'node:path';
import t from 'tap';
import { writtenDisk } from '../../fixtures/backups/written-disk.ts';

const onLinux = { skip: process.platform !== 'linux' && 'needs Linux' };

t.test('links and pipes on a disk are never opened', onLinux, async (t) => {
  const { base, backup, cache, restore, restored } = await writtenDisk(t);
  const old = await cache('attic', '0000abcd');
  const { root, library, song } = await backup();
  for (const name of ['folder/1.mp3', 'link.mp3', 'pipe.mp3', 'good.mp3']) await song(name, name);
  for (const path of [
    join(root, 'Music/folder'),
    join(root, 'Music/link.mp3'),
    (await old.song('1.mp3', '1')).chunks,
  ]) {
    await rename(path, join(base, basename(path)));
    await symlink(join(base, basename(path)), path);
  }
  for (const path of [join(root, 'Music/pipe.mp3'), (await old.song('2.mp3', '2')).chunks]) {
    await rm(path);
    execFileSync('mkfifo', [path]);
  }
  t.match(await restore({ house: library }), { state: 'done', restored: 1, missing: 3 });
  t.match(await restore({ house: '0000abcd' }), { state: 'done', missing: 2 });
  t.strictSame(Object.keys(await restored()), ['good.mp3']);
});
