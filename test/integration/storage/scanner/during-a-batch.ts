// Files and folders can change while they are listed, while their batch waits, or before its results are back.
import { mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { systemClock } from '../../../../lib/time.ts';
import { FileIndex } from '../../../../storage/scanner/folders/file-index.ts';
import { FolderTree } from '../../../../storage/scanner/folders/folder-tree.ts';
import { statOf } from '../../../../storage/scanner/folders/folder.ts';
import { ScanPool } from '../../../../storage/scanner/pool.ts';
import { scanFile } from '../../../../storage/scanner/scan-file.ts';
import { Scanner } from '../../../../storage/scanner/scanner.ts';
import { flac } from '../../../fixtures/audio.ts';
import { MemoryFileStore } from '../../../fixtures/file-store.ts';
import { until } from '../../../lab/until.ts';

function setUp(t: Test) {
  const music = join(t.testdir(), 'music');
  mkdirSync(music);
  for (const frequency of [200, 300])
    writeFileSync(join(music, `${frequency}.flac`), flac({ seconds: 0.02, frequency }));
  const files = new MemoryFileStore();
  const listener = { onFound() {}, onChanged() {}, onLost() {} };
  const scanner = new Scanner({ folders: [music], files, clock: systemClock, ...listener });
  t.teardown(() => scanner.close());
  return { music, files, scanner, look: () => scanner.setFolders([music]) };
}

/** Acts just before or after a real worker reads the next batch. */
function aroundNextBatch({ before = () => {}, after = async () => {} }): void {
  const { run } = ScanPool.prototype;
  ScanPool.prototype.run = async function (requests) {
    ScanPool.prototype.run = run;
    before();
    const result = await run.call(this, requests);
    await after();
    return result;
  };
}

t.test('a new file that is deleted during its batch does not become a song', async (t) => {
  const { music, scanner, look } = setUp(t);
  aroundNextBatch({
    after() {
      rmSync(join(music, '200.flac'));
      return look();
    },
  });
  await scanner.start();
  t.equal(scanner.progress.songs, 1);
});

t.test("songs that were read stay if their folder can't be listed for a moment", async (t) => {
  const { music, scanner, look } = setUp(t);
  aroundNextBatch({
    after() {
      renameSync(music, `${music}-away`);
      return look();
    },
  });
  await scanner.start();
  t.equal(scanner.progress.songs, 2);
});

t.test('a renamed file that is edited before it is read again gets new hashes', async (t) => {
  const { music, files, scanner } = setUp(t);
  mkdirSync(join(music, 'album'));
  renameSync(join(music, '200.flac'), join(music, 'album/song.flac'));
  await scanner.start();
  const path = join(music, 'renamed/song.flac');
  const edited = new Promise<void>((resolve) =>
    aroundNextBatch({ before: () => resolve(writeFileSync(path, flac({ seconds: 0.1, frequency: 400 }))) }),
  );
  renameSync(join(music, 'album'), join(music, 'renamed'));
  await Promise.all([scanner.rescan(), edited]);
  const { description, sizeBytes } = await scanFile(path);
  const stored = () => files.get(path);
  const { value } = await until('the edit is stored', stored, (file) => file?.sizeBytes === sizeBytes);
  t.equal(value?.description?.file, description.file);
});

t.test('a song stays if its disk is unplugged just before its changed file is read', async (t) => {
  const { music, scanner, look } = setUp(t);
  await scanner.start();
  aroundNextBatch({ before: () => renameSync(music, `${music}-away`) });
  writeFileSync(join(music, '200.flac'), flac({ seconds: 0.1 }));
  await scanner.rescan();
  t.equal(scanner.progress.songs, 2);
  rmSync(join(`${music}-away`, '200.flac'));
  renameSync(`${music}-away`, music);
  await look();
  t.equal(scanner.progress.songs, 1, 'a deletion is still noticed');
});

t.test('no song is gone if the disk is unplugged at any step of listing its folders', async (t) => {
  const music = join(t.testdir({ music: { a: { '1.mp3': '', '2.mp3': '' }, b: { '3.mp3': '' } } }), 'music');
  const index = new FileIndex();
  let statsLeft = -1;
  const stat = (path: string) => {
    if (statsLeft-- === 0) renameSync(music, `${music}-away`);
    return statOf(path);
  };
  const tree = new FolderTree({ roots: [music], index, stat, onFolder() {} });
  for (const file of (await tree.look()).changed) index.set(file.path, { ...file, song: true });
  for (const [asked, steps] of [
    [undefined, 6],
    [new Set([join(music, 'a')]), 3],
  ] as const) {
    for (let step = 0; step < steps; step++) {
      statsLeft = step;
      const { gone, rootProblems } = await tree.look(asked);
      t.strictSame([gone, rootProblems.map(({ path }) => path)], [[], [music]], `step ${step}`);
      renameSync(`${music}-away`, music);
      t.strictSame((await tree.look()).rootProblems, []);
    }
  }
});
