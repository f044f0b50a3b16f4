// The scanner holds back changes that look like damage, and accepts edits, with real files and a real store.
import {
  chmodSync,
  copyFileSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  truncateSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { Readable } from 'node:stream';
import t, { type Test } from 'tap';
import type { FileId, SongId } from '../../../lib/ids.ts';
import { CHUNK_BYTES } from '../../../lib/limits.ts';
import { eachStep } from '../../../lib/async/shutdown.ts';
import { systemClock } from '../../../lib/time.ts';
import { Originals } from '../../../peer/verification/originals.ts';
import { openDatabase } from '../../../storage/database.ts';
import { FileStore } from '../../../storage/file-store.ts';
import { replaceDamagedFile } from '../../../storage/files/replace-damaged-file.ts';
import { rename } from '../../../storage/gate/fs.ts';
import { recordToKeep } from '../../../storage/scanner/damage.ts';
import type { KnownFile } from '../../../storage/scanner/known-file.ts';
import { Scanner } from '../../../storage/scanner/scanner.ts';
import type { Original } from '../../../storage/files/verify-original.ts';
import { damage, writeSong } from '../../fixtures/faults/damage.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { wav } from '../../lab/music.ts';

async function scannedSong(t: Test) {
  const folders = await home(t);
  const path = await writeSong(folders, 'Rain');
  await mkdir(folders.data);
  const database = await openDatabase(folders.data);
  const files = new FileStore(database);
  const told: string[] = [];
  const scanner = new Scanner({
    folders: [folders.music],
    files,
    clock: systemClock,
    onFound: () => {},
    onChanged: () => void told.push('changed'),
    onLost: () => void told.push('lost'),
  });
  await scanner.start();
  const good = (await files.get(path)) as Original;
  const originals = new Originals(files, scanner);
  return {
    path,
    good,
    bytes: readFileSync(path),
    files,
    scanner,
    originals,
    told,
    close: () => eachStep([() => scanner.close(), () => database.close()]),
    /** Reads the file again, and says what became of it. */
    rescan: async (at = path): Promise<string> => {
      await scanner.scanAgain((await files.get(at)) as Original);
      const { description, isDamaged } = (await files.get(at)) as Original;
      const isSame = description?.file === good.description.file;
      t.equal((await originals.damaged(1)).total, isDamaged ? 1 : 0);
      return isSame ? (isDamaged ? 'damaged' : 'intact') : 'edited';
    },
  };
}

const touch = (path: string, seconds: number): void => utimesSync(path, seconds, seconds);

/** Replaces a file in one step, so that no scan sees it half written. */
async function replace(path: string, bytes: Buffer, seconds: number): Promise<void> {
  writeFileSync(`${path}.new`, bytes);

  // The kernel's clock ticks every few milliseconds, and an edit is only visible if it gets another ctime.
  do touch(`${path}.new`, seconds);
  while (statSync(`${path}.new`).ctimeMs === statSync(path).ctimeMs);

  await rename(`${path}.new`, path);
}

t.test('damaged and truncated files keep their song until the good bytes are back', async (t) => {
  const { path, good, bytes, told, rescan, close } = await scannedSong(t);
  const changes = {
    'audio that changed while size and time stayed': () => damage(path),
    'a header that can no longer be read': () => damage(path, 0),
    'a header with another sample rate': () => damage(path, bytes.indexOf('fmt ') + 12),
    'a file that ends within its audio': () => truncateSync(path, 3 * CHUNK_BYTES + 1_000),
    'a file that ends within its first chunk': () => truncateSync(path, 5_000),
    'a file that ends within its header': () => truncateSync(path, 20),
    'an empty file': () => truncateSync(path, 0),
  };
  for (const [name, change] of Object.entries(changes)) {
    await change();
    t.equal(await rescan(), 'damaged', name);
    touch(path, 5_000);
    t.equal(await rescan(), 'damaged', 'also after it was touched');
    await replace(path, bytes, good.mtimeMs / 1_000);
    t.equal(await rescan(), 'intact', 'until it is restored from a backup');
  }
  t.notOk(told.includes('lost'));
  await close();
});

t.test('a time that was put back with less precision counts as unchanged', async (t) => {
  const { path, bytes, rescan, close } = await scannedSong(t);
  for (const seconds of [5_000.123, 5_000]) {
    await replace(path, bytes, 5_000.1234);
    t.equal(await rescan(), 'intact');
    await replace(path, Buffer.from(bytes).fill(0, 300_000, 300_100), seconds);
    t.equal(await rescan(), 'damaged');
  }
  await close();
});

t.test('edits are not taken for damage', async (t) => {
  const { path, good, bytes, rescan, close } = await scannedSong(t);
  const tags = { title: 'Hail', artist: 'Noise', album: 'Static' };
  const edited = wav({ ...tags, title: 'Rain' }, 'louder', 700_000);
  const shorter = wav({ ...tags, title: 'Rain' }, 'another take', 200_000);
  const changes = {
    'other audio of the same length': () => replace(path, edited, 5_000),
    'a shorter recording': () => replace(path, shorter, 5_000),
    'new tags with the old time': () => replace(path, wav(tags, 'Rain', 700_000), good.mtimeMs / 1_000),
  };
  for (const [name, change] of Object.entries(changes)) {
    await change();
    t.equal(await rescan(), 'edited', name);
    await replace(path, bytes, 6_000);
    await rescan();
    touch(path, good.mtimeMs / 1_000);
    t.equal(await rescan(), 'intact');
  }
  damage(path);
  t.equal(await rescan(), 'damaged');
  await replace(path, shorter, 7_000);
  t.equal(await rescan(), 'edited', 'a damaged file that is replaced by another recording');
  await close();
});

t.test('a damaged file stays on record when it is renamed, and goes when it is accepted', async (t) => {
  const { path, files, scanner, originals, rescan, close } = await scannedSong(t);
  damage(path);
  t.equal(await rescan(), 'damaged');
  const moved = path.replace('Rain.wav', 'Drizzle.wav');
  renameSync(path, moved);
  await scanner.rescan();
  t.equal(await rescan(moved), 'damaged');
  await originals.accept((await files.get(moved)) as Original);
  t.equal(await rescan(moved), 'edited');
  await close();
});

t.test('a scan is ignored if the file was repaired, changed or removed meanwhile', async (t) => {
  const { path, good, files, scanner, close } = await scannedSong(t);
  copyFileSync(path, `${path}.damaged`);
  const after = { ...good, inode: statSync(`${path}.damaged`).ino, description: null };
  const kept = (scan: KnownFile) => recordToKeep({ before: good, after: scan, manifest: null, store: files });
  await scanner.close();
  t.equal(await kept(after), good);
  t.equal(await kept({ ...after, inode: good.inode, sizeBytes: 5_000 }), good);
  rmSync(path);
  t.equal(await kept(after), good);
  await close();
});

t.test('a scan of the damaged bytes is ignored if a repair overtakes it', async (t) => {
  const { path, good, bytes, files, scanner, close } = await scannedSong(t);
  await scanner.close();
  const description = { ...good.description, song: 'rotten' as SongId, file: 'rotten' as FileId };
  await replaceDamagedFile(path, Readable.from([bytes]), good.mtimeMs);
  // Both records get the restored time, which the disk may have rounded.
  const before = { ...good, mtimeMs: statSync(path).mtimeMs };
  t.equal(await recordToKeep({ before, after: { ...before, description }, manifest: null, store: files }), before);
  await close();
});

t.test('a retagged copy replaces a damaged MP4 or WMA file whose format release 0.9 misread', async (t) => {
  const { good, files, scanner, close } = await scannedSong(t);
  await scanner.close();

  const staysDamaged = async (suffix: string, codecs: readonly [before: string, after: string]): Promise<boolean> => {
    const details = { ...good.description.details, channels: 6, samplesPerSecond: 96_000 };
    const before = {
      ...good,
      isDamaged: true,
      mtimeMs: 1,
      description: { ...good.description, suffix, codec: codecs[0] },
    };
    const description = { ...good.description, file: 'retagged' as FileId, suffix, codec: codecs[1], details };
    const kept = await recordToKeep({ before, after: { ...good, description }, manifest: null, store: files });
    return kept?.isDamaged === true;
  };

  t.notOk(await staysDamaged('m4a', ['aac', 'aac']));
  t.notOk(await staysDamaged('m4a', ['aac', 'mp3']));
  t.notOk(await staysDamaged('wma', ['wma', 'wma']));
  t.ok(await staysDamaged('m4a', ['aac', 'mp4c']), 'unless its codec is garbled');
  t.ok(await staysDamaged('wav', ['wav', 'wav']), 'other formats were always read correctly');
  await close();
});

t.test("a repair keeps the file's permissions", async (t) => {
  const path = await writeSong(await home(t), 'Rain');
  // A new file is never executable, whatever the umask is.
  chmodSync(path, 0o740);
  const { mode, mtimeMs } = statSync(path);
  await replaceDamagedFile(path, Readable.from([Buffer.from('good')]), mtimeMs);
  t.strictSame([readFileSync(path, 'utf8'), statSync(path).mode], ['good', mode]);
});
