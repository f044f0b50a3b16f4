// The command and the route restore a backup of ordinary files, and hand on its library.
import { join } from 'node:path';
import t from 'tap';
import { restoredLibraries } from '../../../peer/recovery/disk/restored-libraries.ts';
import { quickly } from '../../fixtures/command.ts';
import { computer } from '../../fixtures/computer.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { put, writtenDisk } from '../../fixtures/backups/written-disk.ts';

const { from, to, data, backup } = await writtenDisk(t);
const { root, library, song } = await backup();
await song('1.mp3', 'one');
await song('2.mp3', 'two', { state: 'deleted', path: 'Deleted/2026-01-01/2.mp3' });
await put(join(root, 'Music/3.mp3'), 'three');

t.test('the command needs no peer, and the next start is still the first', async (t) => {
  const run = (...args: string[]) => quickly('restore', '--from', from, '--data', data, ...args);
  t.match(await run(), {
    code: 0,
    stdout: /^1.mp3\n3.mp3\n\n2 songs .* from attic.*1 song \(deleted or no longer shared\)/s,
  });
  t.strictSame(await restoredLibraries(data), []);
  t.match(await run('--to', to), {
    code: 0,
    stdout: /Restored 2 of 2.*Couldn't verify 1 file.*1 song \(deleted or no longer shared\)/s,
  });
  const { peer } = await computer(t, 'laptop', { music: to, data });
  t.ok(peer.isFirstStart);
  t.strictSame(await restoredLibraries(data), [library]);
});

t.test('the route hands on the library too', async (t) => {
  const { api, music, data } = await computer(t, 'hall');
  await api.post('restore', { from, to: music });
  await eventually(async () => (await api.get('restore')).state, 'done');
  t.match(await api.get('restore'), { restored: 2, unverified: 1 });
  t.strictSame(await restoredLibraries(data), [library]);
});

t.test('a song that was copied back by hand under its adjusted name is not written again', async (t) => {
  const disk = await writtenDisk(t);
  const written = await disk.backup();
  await written.song('Live: 1999/Why?.mp3', 'why', { path: 'Music/Live_ 1999/Why_.mp3' });
  await written.song('Who?.mp3', 'who', { path: 'Music/Who_.mp3' });
  await put(join(disk.to, 'Live_ 1999/Why_.mp3'), 'why');
  await put(join(disk.to, 'Who_.mp3'), 'own');
  await disk.restore();
  t.strictSame(Object.values(await disk.restored()).sort(), ['own', 'who', 'why']);
});
