// A restore distrusts its disk, and one bad file doesn't stop it.
import { truncate } from 'node:fs/promises';
import { basename, join } from 'node:path';
import t from 'tap';
import { COPY_LABEL_VALUES_MAX, PICTURE_BYTES_MAX } from '../../../lib/limits.ts';
import { readLabel, writeLabel } from '../../../storage/cache/labels.ts';
import { payloadOfName } from '../../../storage/cache/stored-copies.ts';
import { countCalls, failWith, stall } from '../../fixtures/faults/faulty-disk.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { put, writtenDisk } from '../../fixtures/backups/written-disk.ts';

const onLinux = { skip: process.platform !== 'linux' && 'needs Linux' };

t.test("an index's unsafe names give way to the paths on the disk", async (t) => {
  const { backup, restore, restored } = await writtenDisk(t);
  const { song, sidecar } = await backup();
  const sidecars = [await sidecar('../run.sh', 'cover', 'Music/cover.jpg')];
  for (const [number, name] of ['../a.mp3', '.config/a.mp3', 'run.sh', 'a\0.mp3'].entries())
    await song(name, name, { path: `Music/${number}.mp3`, sidecars });
  await restore();
  t.strictSame(Object.keys(await restored()).sort(), ['0.mp3', '1.mp3', '2.mp3', '3.mp3', 'cover.jpg']);
});

t.test('a path that is too long for the target is shortened', onLinux, async (t) => {
  const { cache, restore, restored } = await writtenDisk(t);
  await (
    await cache('attic', '0000abcd')
  ).song(`${`${'a'.repeat(203)}/`.repeat(20)}Album/1.mp3`, 'one', { cover: 'x' });
  t.match(await restore(), { restored: 1 });
  t.match(await restore(), { existing: 1 });
  t.match(Object.keys(await restored()).sort(), [/a\/Album\/1.mp3$/, /a\/Album\/Front.jpg$/]);
});

t.test("a file that can't be written is reported, whereas a full disk stops the restore", async (t) => {
  const { to, backup, restore } = await writtenDisk(t);
  const { song } = await backup();
  for (const text of 'abcdefghijkl') await song(`${text}/1.mp3`, text);
  const refusal = failWith('EACCES', join(to, 'a'));
  const problems = [{ path: 'a/1.mp3', reason: 'unwritable', detail: 'permission denied' }];
  t.match(await restore(), { state: 'done', restored: 11, missing: 1, problems });
  refusal.resume();
  t.teardown(failWith('ENOSPC', to, ['write']).resume);
  t.match(await restore(), { state: 'failed', error: /disk is full/ });
});

t.test('an unreadable folder is reported, even if the index lacks it', async (t) => {
  const { backup, restore } = await writtenDisk(t);
  const { root } = await backup();
  for (const name of ['A', 'B']) await put(join(root, 'Music', name, '1.mp3'), name);
  t.teardown(failWith('EACCES', join(root, 'Music/A')).resume);
  t.match(await restore(), { restored: 1, missing: 1, problems: [{ path: 'A', reason: 'damaged' }] });
});

t.test('a restore gives up on a disk that hangs', async (t) => {
  const { backup, restore } = await writtenDisk(t);
  const { root, song } = await backup();
  await song('1.mp3', 'one');
  const hang = stall(join(root, 'Music/1.mp3'));
  const counter = countCalls(join(root, 'Music/1.mp3'));
  const result = restore();
  await eventually(async () => counter.calls, 1);
  hang.skip();
  t.match(await result, { state: 'failed', error: /not responding/, missing: 0 });
  hang.resume();
});

t.test('an oversized cover is refused once and unread, and so is a label with too many values', async (t) => {
  const { cache, restore } = await writtenDisk(t);
  const { folder, song } = await cache('attic', '0000abcd');
  for (const text of 'abc') await song(`A/${text}.mp3`, text, { cover: 'cover' });
  const { cover, edges, label } = await song('A/d.mp3', 'tags:d', { cover: 'cover' });
  for (const path of [cover, edges]) await truncate(path, PICTURE_BYTES_MAX + 1);
  const counter = countCalls(cover);
  t.match(await restore(), { restored: 3, problems: [{ path: 'A/Front.jpg' }, { path: 'A/d.mp3' }] });
  t.equal(counter.calls, 1);

  const payload = payloadOfName(basename(label));
  const [file] = await readLabel(folder, payload);
  await writeLabel(folder, payload, [{ ...file!, descriptions: Array<string>(COPY_LABEL_VALUES_MAX).fill('') }]);
  t.equal((await readLabel(folder, payload)).length, 0);
});
