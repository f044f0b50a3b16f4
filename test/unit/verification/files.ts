// Verifying single originals and copies on a real disk.
import { cp, readFile, rm, stat, truncate, utimes, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { CHUNK_BYTES } from '../../../lib/limits.ts';
import { sha256 } from '../../../lib/music/content.ts';
import { ChunkCache } from '../../../storage/cache/chunk-cache.ts';
import { chunksName } from '../../../storage/cache/folder.ts';
import { OpenFiles } from '../../../storage/open-files.ts';
import { type Original, verifyOriginal } from '../../../storage/files/verify-original.ts';
import { damage } from '../../fixtures/faults/damage.ts';
import { describeFile } from '../../fixtures/description.ts';
import { fillCache, madeSong, tagged } from '../../fixtures/made-song.ts';
import { home } from '../../fixtures/whole-peer.ts';

const unpaced = (): void => undefined;

async function originalOf(t: Test, payloadBytes: number): Promise<Original> {
  const path = join((await home(t)).music, 'song');
  const song = madeSong(payloadBytes);
  const { file, prefix, suffix } = tagged(song, Buffer.from('before'), Buffer.from('behind'));
  await writeFile(path, Buffer.concat([prefix, song.bytes, suffix]));
  await utimes(path, 1_000, 1_000);
  const { size, mtimeMs, ino } = await stat(path);
  const description = {
    ...describeFile({ file, payload: song.payload }),
    payloadBytes,
    prefixBytes: prefix.byteLength,
    suffixBytes: suffix.byteLength,
    prefixHash: sha256(prefix),
    suffixHash: sha256(suffix),
  };
  // A ctime in the future stands for a disk that rots, which doesn't change it.
  const ctimeMs = Date.now() + 86_400_000;
  return { path, sizeBytes: size, mtimeMs, ctimeMs, inode: ino, description, readAs: '', problem: null, disk: '' };
}

t.test('damage is found in any part of an original of any length', async (t) => {
  for (const bytes of [10, CHUNK_BYTES, 8 * CHUNK_BYTES, 16 * CHUNK_BYTES, 24 * CHUNK_BYTES + 5]) {
    const file = await originalOf(t, bytes);
    let read = 0;
    t.equal(await verifyOriginal(file, (block) => void (read += block)), 'intact');
    t.equal(read, file.sizeBytes);
    for (const position of [0, 6, 6 + bytes / 2 - (bytes % 2) / 2, -10, -4]) {
      damage(file.path, position);
      t.equal(await verifyOriginal(file, unpaced), 'damaged', `at ${position} of ${bytes}`);
      damage(file.path, position);
    }
  }
});

t.test('files that were edited, are missing or are online-only are not called damaged', async (t) => {
  const file = await originalOf(t, 100_000);
  damage(file.path, 0);
  t.equal(await verifyOriginal({ ...file, ctimeMs: 1 }, unpaced), 'changed', 'retagged, with its time kept');
  await utimes(file.path, 2_000, 2_000);
  t.equal(await verifyOriginal(file, unpaced), 'changed');
  await rm(file.path);
  t.equal(await verifyOriginal(file, unpaced), 'unreadable');
  // A sparse file has no blocks, like a cloud drive's placeholder.
  await writeFile(file.path, '');
  await truncate(file.path, file.sizeBytes);
  await utimes(file.path, 1_000, 1_000);
  if ((await stat(file.path)).blocks === 0)
    t.equal(await verifyOriginal(file, () => void t.fail('it was read'), 'darwin'), 'online-only');
});

t.test('a read error counts as damage, because a bad sector can be repaired', async (t) => {
  const failing = (syscall: string) => () => Promise.reject(Object.assign(new Error('EIO'), { code: 'EIO', syscall }));
  const file = await originalOf(t, 100_000);
  t.equal(await verifyOriginal(file, failing('read')), 'damaged');
  t.equal(await verifyOriginal(file, failing('open')), 'unreadable');
});

t.test('verifying keeps the order of use and the files of intact copies, and drops only damaged chunks', async (t) => {
  const { music: folder } = await home(t);
  const files = new OpenFiles();
  const cache = await ChunkCache.open(folder, { bytesMax: 1e8, files });
  const older = madeSong(20 * CHUNK_BYTES);
  const newer = madeSong(1_000);
  for (const song of [older, newer]) await fillCache(cache, song);
  const path = join(folder, chunksName(older.payload));
  const good = await readFile(path);
  t.equal(await cache.verify(older.payload, unpaced), 'intact');
  t.strictSame(cache.payloads(), [older.payload, newer.payload]);
  t.ok((await readFile(path)).equals(good));

  for (const position of [0, 100]) damage(path, position);
  t.equal(await cache.verify(older.payload, unpaced), 'intact');
  t.ok((await readFile(path)).equals(good), 'the header and the manifest were rewritten');

  const dropped: unknown[] = [];
  cache.listen({ damaged: (_payload, part) => void dropped.push(part) });
  damage(path, -20 * CHUNK_BYTES);
  await truncate(path, good.byteLength - CHUNK_BYTES - 1);
  t.equal(await cache.verify(older.payload, unpaced), 'damaged');
  t.strictSame(dropped, [0, 18, 19]);

  await rm(join(folder, chunksName(newer.payload)));
  t.equal(await cache.verify(newer.payload, unpaced), 'damaged', 'although the cache still had the file open');
  await cache.close();
  await files.close();
});

t.test('a copy that was found damaged does not count as whole after a crash', async (t) => {
  const { music: folder, data: afterCrash } = await home(t);
  const files = new OpenFiles();
  const cache = await ChunkCache.open(folder, { bytesMax: 1e8, files });
  const damaged = madeSong(3 * CHUNK_BYTES);
  const intact = madeSong(1_000);
  for (const song of [damaged, intact]) await fillCache(cache, song);
  damage(join(folder, chunksName(damaged.payload)), -10);
  t.equal(await cache.verify(damaged.payload, unpaced), 'damaged');

  await cp(folder, afterCrash, { recursive: true });
  const restarted = await ChunkCache.open(afterCrash, { bytesMax: 1e8, files });
  t.notOk(restarted.complete(damaged.payload));
  t.ok(restarted.hasChunk(damaged.payload, 0), 'its good chunks are kept');
  t.ok(restarted.complete(intact.payload));
  await Promise.all([cache.close(), restarted.close()]);
  await files.close();
});
