// Files and folders can change while their batch waits for a worker, or before its results are back.
import { mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { systemClock } from '../../../../lib/time.ts';
import { ScanPool } from '../../../../storage/scanner/pool.ts';
import { scanFile } from '../../../../storage/scanner/scan-file.ts';
import { Scanner } from '../../../../storage/scanner/scanner.ts';
import { flac } from '../../../fixtures/audio.ts';
import { MemoryFileStore } from '../../../fixtures/file-store.ts';
import { SOON_MS, until } from '../../../lab/until.ts';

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
  const { value } = await until('the edit is stored', SOON_MS, stored, (file) => file?.sizeBytes === sizeBytes);
  t.equal(value?.description?.file, description.file);
});
