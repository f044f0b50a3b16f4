// Covers and lyrics that are kept beside the songs of a cache: for as long as those songs, and within the same bound.
import { randomBytes } from 'node:crypto';
import * as fileSystem from 'node:fs/promises';
import { readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { coverId } from '../../../../lib/music/sidecars.ts';
import { CHUNK_BYTES } from '../../../../lib/limits.ts';
import { ChunkCache } from '../../../../storage/cache/chunk-cache.ts';
import { type CompanionFileSystem, CompanionStore } from '../../../../storage/cache/companion-store.ts';
import { OpenFiles } from '../../../../storage/open-files.ts';
import { fillCache, madeSong, type MadeSong } from '../../../fixtures/made-song.ts';

interface Opened {
  readonly cache: ChunkCache;
  readonly store: CompanionStore;
  readonly troubles: string[];
}

async function opened(
  t: Test,
  folder: string,
  { bytesMax = 64e6, fs = fileSystem }: { readonly bytesMax?: number; readonly fs?: CompanionFileSystem } = {},
): Promise<Opened> {
  const files = new OpenFiles();
  const troubles: string[] = [];
  const cache = await ChunkCache.open(folder, { bytesMax, files }, { trouble: ({ code }) => troubles.push(code) });
  const store = await CompanionStore.open(folder, cache, fs);
  t.teardown(() =>
    cache
      .close()
      .then(() => store.close())
      .then(() => files.close()),
  );
  return { cache, store, troubles };
}

const fileOf = ({ payload }: MadeSong) => ({ payload, prefixBytes: 100, suffixBytes: 0 });
const companionsIn = async (folder: string): Promise<string[]> =>
  (await readdir(folder)).filter((name) => !name.endsWith('.chunks'));

t.test('a cover stays as long as one of its songs, also over a start, and goes with the last', async (t) => {
  const folder = t.testdir({});
  const one = madeSong(CHUNK_BYTES);
  const two = madeSong(CHUNK_BYTES);
  const cover = randomBytes(3e6);
  const id = coverId(cover);
  const first = await opened(t, folder);
  t.notOk(await first.store.keep(fileOf(one), id, cover), 'not without its song');
  for (const song of [one, two]) {
    await fillCache(first.cache, song);
    t.ok(await first.store.keep(fileOf(song), id, cover));
  }
  // nothing is closed: that is what a kill leaves
  const { cache, store } = await opened(t, folder);
  t.equal(cache.bytes, first.cache.bytes, 'it counts like its songs');
  t.ok(cache.bytes > 3e6);
  await cache.delete(one.payload);
  t.ok((await store.read(id))?.every((byte, i) => byte === cover[i]));
  await cache.delete(two.payload);
  await store.close();
  t.equal(await store.read(id), null);
  t.equal(cache.bytes, 0);
  t.strictSame(await companionsIn(folder), []);
});

t.test('a start removes what a kill left half written, and what belongs to no song', async (t) => {
  const folder = t.testdir({});
  const song = madeSong(CHUNK_BYTES);
  const cover = randomBytes(9_000);
  const id = coverId(cover);
  const first = await opened(t, folder);
  await fillCache(first.cache, song);
  await first.store.keep(fileOf(song), id, cover);
  const other = 'a'.repeat(32);
  for (const name of [
    `${other}.companion`,
    `${other}.companion.new`,
    `${other}.${id}.uses`,
    `${song.payload}.${'b'.repeat(32)}.uses`,
  ])
    await writeFile(join(folder, name), 'x');
  const { cache, store } = await opened(t, folder);
  t.strictSame((await companionsIn(folder)).sort(), [`${id}.companion`, `${song.payload}.${id}.uses`].sort());
  t.equal(cache.bytes, first.cache.bytes);
  t.ok(await store.read(id));
});

t.test('a cover that rotted is not shown, and can be kept anew', async (t) => {
  const folder = t.testdir({});
  const song = madeSong(CHUNK_BYTES);
  const cover = randomBytes(9_000);
  const id = coverId(cover);
  const { cache, store } = await opened(t, folder);
  await fillCache(cache, song);
  await store.keep(fileOf(song), id, cover);
  await writeFile(join(folder, `${id}.companion`), randomBytes(9_000));
  t.equal(await store.read(id), null);
  t.ok(await store.keep(fileOf(song), id, cover));
  t.ok(await store.read(id));
});

t.test('a cover takes no room that its song needs', async (t) => {
  const song = madeSong(CHUNK_BYTES);
  const { cache, store } = await opened(t, t.testdir({}), { bytesMax: 200_000 });
  await fillCache(cache, song);
  const bytes = cache.bytes;
  const cover = randomBytes(200_000 - bytes - 8_192);
  const edges = { payload: song.payload, suffixBytes: 0 };
  t.notOk(await store.keep({ ...edges, prefixBytes: 12_000 }, coverId(cover), cover));
  t.equal(cache.bytes, bytes);
  t.ok(await store.keep({ ...edges, prefixBytes: 100 }, coverId(cover), cover));
  t.ok(cache.complete(song.payload));
});

t.test('a cover takes the room of songs that are safe elsewhere, and of no other', async (t) => {
  const song = madeSong(CHUNK_BYTES);
  const other = madeSong(CHUNK_BYTES);
  const { cache, store } = await opened(t, t.testdir({}), { bytesMax: 200_000 });
  for (const one of [song, other]) await fillCache(cache, one);
  const cover = randomBytes(100_000);
  const keep = (): Promise<boolean> => store.keep(fileOf(song), coverId(cover), cover);
  cache.judgeWith(() => 'wanted');
  t.notOk(await keep());
  t.ok(cache.complete(song.payload) && cache.complete(other.payload));
  cache.judgeWith(() => 'free');
  t.ok(await keep());
  t.ok(cache.complete(song.payload));
  t.notOk(cache.has(other.payload));
});

t.test('a cover goes with its last song, also where only a part of that was here', async (t) => {
  const folder = t.testdir({});
  const whole = madeSong(CHUNK_BYTES);
  const part = madeSong(2 * CHUNK_BYTES);
  const { cache, store } = await opened(t, folder);
  await fillCache(cache, whole);
  await fillCache(cache, part, [0]);
  const cover = randomBytes(9_000);
  for (const song of [whole, part]) t.ok(await store.keep(fileOf(song), coverId(cover), cover));
  await cache.delete(whole.payload);
  t.ok(await store.read(coverId(cover)));
  await cache.delete(part.payload);
  await store.close();
  t.equal(await store.read(coverId(cover)), null);
  t.equal(cache.bytes, 0);
  t.strictSame(await companionsIn(folder), []);
});

t.test('a full disk costs the cover and one line, and no music', async (t) => {
  const folder = t.testdir({});
  const song = madeSong(CHUNK_BYTES);
  const full = {
    ...fileSystem,
    writeFile: async () => Promise.reject(Object.assign(new Error('ENOSPC'), { code: 'ENOSPC' })),
  } as unknown as CompanionFileSystem;
  const { cache, store, troubles } = await opened(t, folder, { fs: full });
  await fillCache(cache, song);
  const bytes = cache.bytes;
  for (const cover of [randomBytes(9_000), randomBytes(9_000)])
    t.notOk(await store.keep(fileOf(song), coverId(cover), cover));
  t.strictSame(troubles, ['DISK_FULL']);
  t.equal(cache.bytes, bytes);
  t.ok(await cache.read(song.payload, 0));
});
