// A restore gives a name to the latest version of a file, and numbers the earlier ones.
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { type PeerId, randomId } from '../../../lib/ids.ts';
import type { FileName } from '../../../storage/cache/file-name.ts';
import { put, writtenDisk } from '../../fixtures/backups/written-disk.ts';

const HELD = { state: 'held', sinceMs: 1 } as const;
const TRACKS = [...'123456'];
const LAPTOP = randomId<PeerId>();
const FOLDER = randomId();

const nameOf = (path: string, fields: Partial<FileName> = {}): FileName => ({
  path,
  computer: LAPTOP,
  folderId: FOLDER,
  folder: '',
  changedMs: 1_000,
  ...fields,
});

t.test('rewritten songs get their own names, also after an interruption and in a second restore', async (t) => {
  const { to, backup, restore, restored } = await writtenDisk(t);
  const { song } = await backup();
  const expected: Record<string, string> = {};
  for (const track of TRACKS) {
    await song(`A/${track}.mp3`, `old ${track}`, HELD);
    await song(`A/${track}.mp3`, `new ${track}`, { path: `Music/A/${track} (2).mp3` });
    expected[`A/${track}.mp3`] = `new ${track}`;
    expected[`A/${track} (2).mp3`] = `old ${track}`;
  }
  t.match(await restore(), { restored: 12 });
  t.strictSame(await restored(), expected);

  for (const name of ['1.mp3', '1 (2).mp3', '2 (2).mp3', '3.mp3']) await rm(join(to, 'A', name));
  t.match(await restore(), { restored: 4, existing: 8 });
  t.match(await restore(), { restored: 0, existing: 12 });
  t.strictSame(await restored(), expected);
});

t.test('an earlier version takes neither the name of a damaged song nor that of a song with a number', async (t) => {
  const { backup, restore, restored } = await writtenDisk(t);
  const { song } = await backup();
  await song('1.mp3', 'old 1', HELD);
  await song('1.mp3', 'new 1', { path: 'Music/1 (2).mp3', stored: 'rot 1' });
  await song('2.mp3', 'old 2', HELD);
  await song('2.mp3', 'new 2', { path: 'Music/2 (3).mp3' });
  await song('2 (2).mp3', 'reprise', { names: [] });
  t.match(await restore(), { restored: 4, missing: 1 });
  t.strictSame(await restored(), {
    '1 (2).mp3': 'old 1',
    '2.mp3': 'new 2',
    '2 (2).mp3': 'reprise',
    '2 (3).mp3': 'old 2',
  });
});

t.test('files that release 0.7 misnamed are neither renamed nor written again', async (t) => {
  const { to, backup, restore, restored } = await writtenDisk(t);
  const { song } = await backup();
  for (const track of '12') {
    await song(`${track}.mp3`, `old ${track}`, HELD);
    await song(`${track}.mp3`, `new ${track}`, { path: `Music/${track} (2).mp3` });
  }
  const misnamed = { '1.mp3': 'old 1', '1 (2).mp3': 'new 1', '2.mp3': 'old 2' };
  for (const [name, text] of Object.entries(misnamed)) await put(join(to, name), text);
  t.match(await restore(), { restored: 1, existing: 3 });
  t.strictSame(await restored(), { ...misnamed, '2 (2).mp3': 'new 2' });
});

t.test('the newer file gets the name if the disk was unplugged before it held the older one', async (t) => {
  const { backup, restore, restored } = await writtenDisk(t);
  const { song } = await backup();
  for (const track of TRACKS) {
    const name = `${track}.mp3`;
    await song(name, `old ${track}`, { names: [nameOf(name)] });
    await song(name, `new ${track}`, { path: `Music/${track} (2).mp3`, names: [nameOf(name, { changedMs: 2_000 })] });
  }
  await restore();
  const files = await restored();
  for (const track of TRACKS) t.equal(files[`${track}.mp3`], `new ${track}`);
});

t.test('songs with one path in different music folders are not versions of each other', async (t) => {
  const { backup, restore, restored } = await writtenDisk(t);
  const { song } = await backup();
  const elsewhere = nameOf('Hits/1.mp3', { folderId: randomId(), changedMs: 2_000 });
  await song('Hits/1.mp3', 'jazz', { names: [nameOf('Hits/1.mp3')] });
  await song('Hits/1.mp3', 'folk', { path: 'Music/Hits (2)/1.mp3', names: [elsewhere] });
  t.match(await restore(), { problems: { length: 0 } });
  t.strictSame(await restored(), { 'Hits/1.mp3': 'jazz', 'Hits (2)/1.mp3': 'folk' });
});
