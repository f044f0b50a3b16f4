// Records the paths that released versions give, because a repeated restore must find its earlier files.
import { mkdir, readdir, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import type { SongId } from '../../../lib/ids.ts';
import { leftCopies } from '../../fixtures/backups/left-copies.ts';
import { put, writtenDisk } from '../../fixtures/backups/written-disk.ts';

t.test('paths from tags ignore case, and a song without a copy keeps its number', async (t) => {
  const { to, add, restore, restored } = await leftCopies(t);
  await put(join(to, 'Ida/Reeds/01 Heron.mp3'), 'mine');
  await add('a.mp3', 'one');
  await add('b.mp3', 'two', { artist: 'IDA', album: 'reeds', title: 'HERON' });
  await put((await add('c.mp3', 'three')).chunks, '');
  await add('d.mp3', 'four');
  await add('e.mp3', 'five', { artist: '..', album: 'CON', title: 'a/b', disc: 2 });
  t.match(await restore({ originalNames: false }), {
    restored: 4,
    problems: [{ path: /01 Heron \(\d\).mp3$/, reason: 'no-copy' }],
  });
  t.match(await restore({ originalNames: false }), { restored: 0, existing: 4 });
  const ignoresCase = (await readdir(join(to, 'IDA')).catch(() => [])).length > 0;
  t.strictSame(await restored(), {
    'Ida/Reeds/01 Heron.mp3': 'mine',
    'Ida/Reeds/01 Heron (2).mp3': 'one',
    [`Ida/Reeds/01 HERON${ignoresCase ? ' (3)' : ''}.mp3`]: 'two',
    [`Ida/Reeds/01 Heron (${ignoresCase ? 5 : 4}).mp3`]: 'four',
    '_/_CON/2-01 a_b.mp3': 'five',
  });
});

t.test('paths from tags follow a linked folder, but stored paths do not', async (t) => {
  const { base, to, add, restore } = await leftCopies(t);
  for (const folder of [to, join(base, 'linked')]) await mkdir(folder);
  await symlink(join(base, 'linked'), join(to, 'Ida'), 'junction');
  await add('Ida/stored.mp3', 'one');
  await restore({ originalNames: false });
  await restore({ originalNames: true });
  t.match(await restore({ originalNames: true }), { existing: 1 });
  t.strictSame(await readdir(join(base, 'linked/Reeds')), ['01 Heron.mp3']);
  t.strictSame(await readdir(join(to, 'Ida (2)')), ['stored.mp3']);
});

t.test("a disk's current version gets the name, before held and then deleted ones", async (t) => {
  const { backup, restore, restored } = await writtenDisk(t);
  const { song } = await backup();
  const low = '0'.repeat(32) as SongId;
  const high = 'f'.repeat(32) as SongId;
  await song('1.mp3', 'deleted', { song: low, state: 'deleted', path: 'Deleted/2026-01-01/1.mp3' });
  await song('1.mp3', 'held', { song: low, state: 'held' });
  await song('1.mp3', 'current', { song: high, path: 'Music/1 (2).mp3' });
  await restore({ withDeleted: true });
  t.match(await restore({ withDeleted: true }), { existing: 3 });
  t.strictSame(await restored(), { '1.mp3': 'current', '1 (2).mp3': 'held', '1 (3).mp3': 'deleted' });
});
