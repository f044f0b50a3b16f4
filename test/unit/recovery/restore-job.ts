// A restore's handling of files that fail, and its report on the files that it wrote.
import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { isIncomplete, progressText, restoredText } from '../../../bin/output/recovery.ts';
import { contentId } from '../../../lib/ids.ts';
import { systemClock } from '../../../lib/time.ts';
import { DiskRestore, planDiskRestore } from '../../../peer/recovery/disk/disk-restore.ts';
import { Problems } from '../../../peer/recovery/problems.ts';
import { type RestoreFile, RestoreJob } from '../../../peer/recovery/restore-job.ts';
import { IndexFile } from '../../../storage/backup-disk/index-file.ts';
import { scanFile } from '../../../storage/scanner/scan-file.ts';
import { flac } from '../../fixtures/audio.ts';
import { failWith } from '../../fixtures/faults/faulty-disk.ts';
import { leftCopies } from '../../fixtures/backups/left-copies.ts';
import { put, writtenDisk } from '../../fixtures/backups/written-disk.ts';

const LATER = new Date(1_700_000_004_000);

for (const originalNames of [false, true])
  t.test(`a read-only folder costs only its songs, with ${originalNames ? 'stored names' : 'tags'}`, async (t) => {
    const { to, add, restore } = await leftCopies(t);
    for (const artist of 'abcdefgh') await add(`${artist}/1.mp3`, artist, { artist });
    const refusal = failWith('EACCES', join(to, 'a'));
    const problems = [{ path: /^a\//, reason: 'unwritable', detail: 'permission denied' }];
    t.match(await restore({ originalNames }), { state: 'done', restored: 7, missing: 1, problems });
    refusal.resume();
    t.teardown(failWith('ENOSPC', to, ['write']).resume);
    t.match(await restore({ originalNames }), { state: 'failed', error: /disk is full/ });
  });

t.test('a rewritten file only counts as edited if its audio is intact', async (t) => {
  const { base, to, backup, restore } = await writtenDisk(t);
  const { root, song } = await backup();
  const original = flac({ tags: { title: 'Heron' } });
  await put(join(base, '1.flac'), original);
  const { file, payload, prefixBytes, payloadBytes, suffixBytes } = (await scanFile(join(base, '1.flac'))).description;
  await song('1.flac', '', { file, payload, prefixBytes, payloadBytes, suffixBytes });
  const versions = {
    retagged: flac({ tags: { title: 'A much longer title' } }),
    empty: Buffer.alloc(0),
    halved: original.subarray(0, original.length >> 1),
    zeroed: Buffer.alloc(original.length),
    rotted: Buffer.from(original.with(-9, original.at(-9)! ^ 1)),
  };
  for (const [name, bytes] of Object.entries(versions)) {
    await put(join(root, 'Music/1.flac'), bytes, LATER);
    const result = await restore({ to: join(to, name) });
    const isIntact = name === 'retagged';
    t.equal(isIncomplete(result), !isIntact, name);
    t.match(restoredText(result), isIntact ? /1 of 1.*intact\):\n {2}1.flac/s : /0 of 1.*damaged:\n {2}1.flac/s);
    t.ok(bytes.equals(await readFile(join(to, name, '1.flac'))));
  }
});

t.test('earlier versions and unlisted files are named, and are no failure', async (t) => {
  const { backup, restore, restored } = await writtenDisk(t);
  const { root, song } = await backup();
  for (const name of '1234') await song(`${name}.mp3`, `good ${name}`, { state: 'held', sinceMs: 1 });
  for (const name of '123') await song(`${name}.mp3`, `ruined ${name}`, { path: `Music/${name} (2).mp3` });
  await put(join(root, 'Music/letter.doc'), 'letter');
  const result = await restore();
  const files = await restored();
  t.strictSame(
    result.problems.map(({ path, reason }) => `${reason}: ${files[path]}`),
    ['earlier: good 1', 'earlier: good 2', 'earlier: good 3', 'unlisted: letter'],
  );
  t.match(restoredText(result), /letter.doc.*Earlier versions/s);
  t.notOk(isIncomplete(result));
});

t.test('partial files beside complete ones are removed', async (t) => {
  const { to, backup, restore, restored } = await writtenDisk(t);
  const { song, sidecar } = await backup();
  await song('1.mp3', 'one', { sidecars: [await sidecar('1.lrc', 'words')] });
  await restore();
  for (const name of ['1.mp3', '1.lrc'])
    await put(join(to, `.spotify-peer-${contentId('name', name).slice(0, 16)}.part`), 'left');
  await put(join(to, 'download.part'), 'mine');
  await restore();
  t.strictSame(await restored(), { '1.mp3': 'one', '1.lrc': 'words', 'download.part': 'mine' });
});

t.test('a partial file is also removed if the next restore leaves its song out', async (t) => {
  const { to, stored, add, restore, restored } = await leftCopies(t);
  await add('1.mp3', 'one');
  // The restore stops after the song has got its name, and a kill would leave its partial file.
  const failure = failWith('EIO', join(to, '1.mp3'), ['open']);
  await restore({ originalNames: true });
  failure.resume();
  await put(join(to, `.spotify-peer-${contentId('name', '1.mp3').slice(0, 16)}.part`), 'one');

  stored.pop();
  await add('2.mp3', 'two');
  await restore({ originalNames: true });
  t.strictSame(await restored(), { '1.mp3': 'one', '2.mp3': 'two' });
});

t.test('a deleted song that the disk drops meanwhile is not called damaged', async (t) => {
  const { from, to, data, backup } = await writtenDisk(t);
  const { root, song } = await backup();
  const key = await song('1.mp3', 'one', { state: 'deleted', path: 'Deleted/2026-01-01/1.mp3' });
  await song('2.mp3', 'two', { state: 'deleted', path: 'Deleted/2026-01-01/2.mp3' });
  const disk = new DiskRestore(await planDiskRestore({ from, to, withDeleted: true }, []), data);
  const files = await disk.list(new AbortController().signal);
  await rm(join(root, 'Deleted'), { recursive: true });
  const index = new IndexFile(root);
  await index.read();
  await index.append([[key, null]]);
  const job = new RestoreJob({ ...disk, list: async () => files });
  await job.finished;
  t.match(job.progress, { songs: 1, missing: 1, problems: [{ path: '2.mp3', reason: 'damaged' }] });
});

t.test('the time left follows the speed so far', async (t) => {
  const texts: string[] = [];
  const restore: RestoreFile['restore'] = async () => {
    texts.push(progressText(job.progress));
    return 'restored';
  };
  const list = async () => [1, 5].map((bytes) => [{ song: String(bytes), bytes, isSong: true, restore }]);
  const source = {
    summary: { to: '', shared: false, songs: 2, bytes: 6 },
    folders: [],
    problems: new Problems(),
    list,
  };
  const job = new RestoreJob(source, { ...systemClock, now: () => texts.length * 60_000 });
  await job.finished;
  t.notMatch(texts[0], /left/);
  t.match(texts[1], /about 5 min.* left/);
  t.equal(job.progress.secondsLeft, undefined);
});
