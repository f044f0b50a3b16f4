// Tidying and converting give their plans the true facts, on real files.
import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import t from 'tap';
import { Conversion } from '../../../peer/backup-disks/convert.ts';
import type { Workbench } from '../../../peer/backup-disks/placer.ts';
import { Tidier } from '../../../peer/backup-disks/tidy.ts';
import { Backup } from '../../../storage/backup-disk/backup.ts';
import { BackupWriter } from '../../../storage/backup-disk/writer.ts';
import { payloadOfName } from '../../../storage/cache/stored-copies.ts';
import { readLabel, writeLabel } from '../../../storage/cache/labels.ts';
import { SkippingClock } from '../../fixtures/clocks.ts';
import { writtenDisk } from '../../fixtures/backups/written-disk.ts';

const none = () => [];
const HOLDERS = { filesOf: none, deletedFilesOf: none, audiosOf: none };
const LIBRARY = { entry: () => undefined, holders: HOLDERS } as never;

async function benchAt(root: string): Promise<Workbench> {
  const backup = new Backup(root, async () => {});
  await backup.load();
  const writer = new BackupWriter(backup);
  await writer.prepare();
  return { backup, writer, clock: new SkippingClock(), signal: new AbortController().signal };
}

const tidierAt = async (root: string, worth?: 'trash' | 'free') =>
  new Tidier(await benchAt(root), { isEmptied: () => false, worthOf: () => worth });

t.test('a full disk keeps a song that is still in the trash, whatever the clock says', async (t) => {
  const { root, song } = await (await writtenDisk(t)).backup();
  const path = 'Deleted/1970-01-01/1.mp3';
  await song('1.mp3', 'one', { state: 'deleted', sinceMs: 1, path });
  await (await tidierAt(root, 'trash')).freeSpace(1, LIBRARY);
  t.ok(existsSync(join(root, path)));
  await (await tidierAt(root, 'free')).freeSpace(1, LIBRARY);
  t.notOk(existsSync(join(root, path)));
});

t.test('a retagged file keeps its audio if its successor turns out to be damaged', async (t) => {
  const { root, song } = await (await writtenDisk(t)).backup();
  await song('1.mp3', 'old:one', { state: 'retagged', path: 'Deleted/day/1.mp3' });
  await song('1.mp3', 'new:one', { stored: 'new:o?e' });
  await song('2.mp3', 'old:two', { state: 'retagged', path: 'Deleted/day/2.mp3' });
  await song('2.mp3', 'new:two');
  await (await tidierAt(root)).run(LIBRARY);
  t.ok(existsSync(join(root, 'Deleted/day/1.mp3')));
  t.notOk(existsSync(join(root, 'Deleted/day/2.mp3')));
});

for (const isEmptied of [true, false])
  t.test(`${isEmptied ? 'an emptied trash' : 'a full disk'} spares only the files that 0.6 nested`, async (t) => {
    const { backup, restore, restored } = await writtenDisk(t);
    const { root, song } = await backup();
    for (const [i, folder] of ['Music/'.repeat(30), 'Music/Music/', 'Weezer/Weezer/'].entries())
      await song(`${folder}A/${i}.mp3`, `song ${i}`, {
        state: 'deleted',
        sinceMs: 1,
        path: `Deleted/day/${folder}A/${i}.mp3`,
      });
    const library = { holders: { ...HOLDERS, deletedFilesOf: () => [{}] } } as never;
    const tidier = new Tidier(await benchAt(root), { isEmptied: () => isEmptied, worthOf: () => 'free' });
    await tidier.run(library);
    if (!isEmptied) await tidier.freeSpace(Infinity, library);
    t.equal((await benchAt(root)).backup.index.songs.length, 1);
    await restore();
    t.strictSame(await restored(), { 'A/0.mp3': 'song 0' });
  });

t.test('two files with the same audio are both converted', async (t) => {
  const { backup, cache, restore, restored } = await writtenDisk(t);
  const { root } = await backup();
  const { folder, song } = await cache('attic', '0123abcd');
  const { chunks } = await song('Album/1.mp3', 'album:one');
  const payload = payloadOfName(basename(chunks));
  const first = await readLabel(folder, payload);
  await song('Hits/1.mp3', 'hits:one');
  await writeLabel(folder, payload, [...first, ...(await readLabel(folder, payload))]);
  const catalog = { library: async () => LIBRARY, holdingsOf: async () => [] };
  await new Conversion(folder, await benchAt(root), { catalog, source: {} as never }).run();
  t.notOk(existsSync(folder));
  await restore();
  t.strictSame(await restored(), { 'Album/1.mp3': 'album:one', 'Hits/1.mp3': 'hits:one' });
});
