// A cache on a disk that hangs, fails or is pulled.
import { randomBytes } from 'node:crypto';
import type { StatsFs } from 'node:fs';
import { readdir, rename } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { CHUNK_BYTES } from '../../../../lib/limits.ts';
import { systemClock } from '../../../../lib/time.ts';
import { ChunkCache } from '../../../../storage/cache/chunk-cache.ts';
import { DiskSpace } from '../../../../storage/cache/disk-space.ts';
import { type CacheFileSystem, chunksName } from '../../../../storage/cache/folder.ts';
import { readLabel } from '../../../../storage/cache/labels.ts';
import { holdGate } from '../../../../storage/gate/gates.ts';
import { OpenFiles } from '../../../../storage/open-files.ts';
import { failWith } from '../../../fixtures/faults/faulty-disk.ts';
import { fillCache, madeSong, tagged } from '../../../fixtures/made-song.ts';

async function setUp(t: Test) {
  const disk = join(t.testdir({ usb: {} }), 'usb');
  const folder = join(disk, 'cache');
  const files = new OpenFiles();
  const { release } = holdGate(disk);
  const cache = await ChunkCache.open(folder, { bytesMax: 1e7, files });
  t.teardown(() =>
    cache
      .close()
      .then(() => files.close())
      .then(release),
  );
  const song = madeSong(2 * CHUNK_BYTES);
  const other = madeSong(CHUNK_BYTES);
  const edges = tagged(song, randomBytes(90), randomBytes(20));
  for (const one of [song, other]) await fillCache(cache, one);
  await cache.keepEdges(song.payload, edges.file, edges);
  const verify = ({ payload } = song) => cache.verify(payload, () => undefined);
  return { disk, folder, cache, song, other, edges, verify };
}

t.test('a disk that is away loses no copy', async (t) => {
  const { disk, folder, cache, song, edges, verify } = await setUp(t);
  cache.listen({ damaged: () => t.fail('damaged'), lost: () => t.fail('lost') });
  for (const code of ['EIO', 'ENOTCONN', 'ETIMEDOUT', 'ENOENT']) {
    const fault = failWith(code, disk);
    t.equal(await cache.read(song.payload, 0), null);
    t.equal(await cache.readEdge(edges.file, 'prefix'), null);
    await t.rejects(verify(), { message: /cannot use .*usb / });
    if (code !== 'ENOENT') await t.rejects(readLabel(folder, song.payload), { message: /cannot use .*usb / });
    fault.resume();
    t.strictSame([await verify(), cache.filesOf(song.payload)], ['intact', [edges.file]], code);
  }
});

t.test('one unreadable copy on a working disk is damaged', async (t) => {
  const { folder, song, other, verify } = await setUp(t);
  t.teardown(failWith('EIO', join(folder, chunksName(song.payload)), ['read']).resume);
  t.strictSame([await verify().catch(String), await verify(other)], ['damaged', 'intact']);
});

t.test('nothing is written where a pulled disk was', async (t) => {
  const { disk, cache } = await setUp(t);
  await rename(disk, `${disk}-pulled`);
  t.notOk(await fillCache(cache, madeSong(100)));
  await t.rejects(readdir(disk), { code: 'ENOENT' });
});

t.test('a full folder on FAT32 is told from a full disk', async (t) => {
  const reportOf = async (disk: Partial<StatsFs>): Promise<string> => {
    const fs = { statfs: async () => ({ bsize: 32_768, blocks: 1e6, ...disk }) } as unknown as CacheFileSystem;
    let report = '';
    const space = new DiskSpace('/usb', {
      fs,
      clock: systemClock,
      unwritten: () => 0,
      tell: ({ message }) => (report = message),
    });
    await space.refresh();
    space.failed({ code: 'ENOSPC', syscall: 'open' });
    return report;
  };
  t.match(await reportOf({ type: 0x4d44, bavail: 1e5 }), /usb: FAT32 holds only.*exFAT/);
  t.match(await reportOf({ type: 0x4d44, bavail: 0 }), /usb is full/);
  t.match(await reportOf({ type: 0xef53, bavail: 1e5 }), /usb is full/);
});
