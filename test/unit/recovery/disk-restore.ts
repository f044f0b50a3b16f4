// Restores from the disk that release 0.4.0 wrote: as it is, damaged, and with labels of all kinds.
import { cp, mkdir, readdir, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { type FileId, type PayloadId, type PeerId, randomId, type SongId } from '../../../lib/ids.ts';
import { type DiskRequest, DiskRestore, planDiskRestore } from '../../../peer/recovery/disk/disk-restore.ts';
import { RestoreJob } from '../../../peer/recovery/restore-job.ts';
import { writeLabel } from '../../../storage/cache/labels.ts';
import { scanFile } from '../../../storage/scanner/scan-file.ts';
import { hashesIn } from '../../fixtures/computer.ts';
import { createTemporaryFolder } from '../../fixtures/temporary-folder.ts';

const RELEASED = 'test/fixtures/released-data/0.4.0/disk';
const CACHE = 'spotify-peer copies (attic)/475f398f';

async function setUp(t: Test) {
  const root = createTemporaryFolder('disk-');
  t.teardown(() => rm(root, { recursive: true, force: true }));
  const from = join(root, 'usb');
  const to = join(root, 'out');
  await cp(RELEASED, from, { recursive: true });
  const cache = join(from, CACHE);
  const edges = (await readdir(cache)).filter((name) => name.endsWith('.edges')).sort();
  const ids = edges.map((name) => name.split('.') as [PayloadId, FileId]);
  const restore = async (request: Partial<DiskRequest> = {}) => {
    const job = new RestoreJob(
      new DiskRestore(await planDiskRestore({ from, to, ...request }, []), join(root, 'data')),
    );
    await job.finished;
    return job.progress;
  };
  const rest = { computer: randomId<PeerId>(), folderId: randomId(), folder: '', changedMs: 0 };
  const label = (index: number, ...paths: string[]): Promise<void> => {
    const [payload, file] = ids[index]!;
    const names = paths.map((path) => ({ path, ...rest }));
    return writeLabel(cache, payload, [{ file, song: randomId<SongId>(), state: 'current', names, descriptions: [] }]);
  };
  return { root, from, to, cache, edges, ids, restore, label };
}

async function flip(path: string, at: number): Promise<void> {
  const bytes = await readFile(path);
  bytes[at < 0 ? bytes.length + at : at]! ^= 1;
  await writeFile(path, bytes);
}

t.test('a disk from release 0.4.0 is restored by its tags, and is not changed', async (t) => {
  const { from, to, ids, restore } = await setUp(t);
  t.match(await restore(), { state: 'done', songs: 7, restored: 7 });
  const files: string[] = [];
  for (const path of Object.keys(await hashesIn(to)).filter((each) => !each.endsWith('.cue'))) {
    const { file, tags, suffix } = (await scanFile(join(to, path))).description;
    t.ok(path.endsWith(`${tags.title}.${suffix}`) && path.split('/').length === 3, path);
    files.push(file);
  }
  t.strictSame(files.sort(), ids.map(([, file]) => file).sort());
  t.match(await restore(), { restored: 0, existing: 7 });
  await t.rejects(restore({ to: join(from, 'new', 'folder') }), { code: 'BAD_USAGE' });
  await t.rejects(restore({ from: to }), { code: 'NOT_FOUND' });
  t.strictSame(await hashesIn(from), await hashesIn(RELEASED));
  t.equal((await readdir(from)).length, 1);
});

t.test('a damaged copy is reported, and the others are restored', async (t) => {
  const { from, to, cache, edges, ids, restore, label } = await setUp(t);
  await flip(join(cache, `${ids[0]![0]}.chunks`), -1);
  await flip(join(cache, edges[1]!), -1);
  await rm(join(cache, `${ids[2]![0]}.chunks`));
  // Neither the stored hashes nor the label are needed.
  await flip(join(cache, `${ids[3]![0]}.chunks`), 40);
  await label(4, 'named.mp3');
  await flip(join(cache, `${ids[4]![0]}.label`), 40);
  t.match(await restore(), {
    state: 'done',
    restored: 4,
    missing: 3,
    problems: { length: 3, 0: { reason: 'damaged' } },
  });
  t.equal(Object.keys(await hashesIn(to)).length, 4);

  await cp(join(RELEASED, CACHE), join(from, CACHE.replace('attic', 'hall')), { recursive: true });
  t.match(await restore(), { restored: 3, existing: 4, missing: 0 }, "another computer's folder fills the gaps");
});

t.test('stored paths stay inside the target folder', async (t) => {
  const { root, from, to, restore, label } = await setUp(t);
  await mkdir(join(root, 'private'));
  await mkdir(to);
  await symlink(join(root, 'private'), join(to, 'link'), 'junction');
  await writeFile(join(to, 'mine.mp3'), 'mine');
  await label(
    0,
    '../private/a.mp3',
    join(root, 'private/b.mp3').replace(/^\w:/, '/'),
    '.config/c.mp3',
    'run.sh',
    'a\0.mp3',
  );
  await label(1, 'link/d.mp3');
  await label(2, 'mine.mp3');
  await label(3, 'usb/e.mp3');
  await label(4, `${'long'.repeat(100)}.mp3`);
  t.match(await restore(), { state: 'done', restored: 7 });
  t.strictSame(await readdir(join(root, 'private')), []);
  t.strictSame(await readdir(join(to, 'link (2)')), ['d.mp3']);
  t.equal(await readFile(join(to, 'mine.mp3'), 'utf8'), 'mine');
  t.match(await restore({ to: root }), { restored: 7 });
  t.equal((await readdir(from)).length, 1, 'nor do they lead onto the disk');
});

t.test('names that only Linux allows are kept', { skip: process.platform !== 'linux' && 'needs Linux' }, async (t) => {
  const { to, restore, label } = await setUp(t);
  await label(0, 'caf\uefe9/a.mp3');
  await label(1, 'caf\uefe9/A.mp3', 'caf\uefe9/why?\\.mp3');
  await restore();
  const folder = Buffer.concat([Buffer.from(`${to}/caf`), Buffer.of(0xe9)]);
  t.strictSame((await readdir(folder)).sort(), ['A.mp3', 'a.mp3', 'why?\\.mp3']);
});

t.test('only one house is restored', async (t) => {
  const { from, cache, edges, ids, restore } = await setUp(t);
  for (const name of [edges[0]!, `${ids[0]![0]}.chunks`]) {
    await cp(join(cache, name), join(from, 'spotify-peer copies (guest)', '0000abcd', name));
    await rm(join(cache, name));
  }
  t.match(await restore(), { songs: 6, restored: 6 });
  t.match(await restore({ house: '0000abcd' }), { songs: 1, restored: 1 });
  await t.rejects(restore({ house: 'other' }), { code: 'NOT_FOUND' });
});
