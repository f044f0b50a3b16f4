// The cache of others' music, on real temporary folders: it keeps its bound, gives no wrong byte, and is no trouble when its disk is.
import { randomBytes } from 'node:crypto';
import { readdirSync, statSync, writeFileSync } from 'node:fs';
import * as fileSystem from 'node:fs/promises';
import { readdir, readFile, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import * as fc from 'fast-check';
import t, { type Test } from 'tap';
import { type FileId, type PayloadId, randomId } from '../../../../lib/ids.ts';
import { CHUNK_BYTES } from '../../../../lib/limits.ts';
import { systemClock } from '../../../../lib/time.ts';
import { type CacheEvents, type CacheOptions, ChunkCache } from '../../../../storage/cache/chunk-cache.ts';
import { CacheEntry, wholeDiskBytes } from '../../../../storage/cache/entry.ts';
import { type CacheFileSystem, chunksName, edgesName } from '../../../../storage/cache/folder.ts';
import type { EvictionClassifier } from '../../../../storage/cache/songs.ts';
import { OpenFiles } from '../../../../storage/open-files.ts';
import { chunkOf, fillCache, madeSong, type MadeSong, tagged } from '../../../fixtures/made-song.ts';

const BYTES_MAX = 64e6;
/** Place of the first chunk in the file of a song of less than 1 MB. */
const CHUNKS_AT = 4_096;

async function opened(t: Test, folder: string, { listener = {}, ...options }: Partial<CacheOptions> & { readonly listener?: Partial<CacheEvents> } = {}): Promise<ChunkCache> {
  const files = new OpenFiles();
  const cache = await ChunkCache.open(folder, { bytesMax: BYTES_MAX, files, ...options }, listener);
  t.teardown(() => cache.close().then(() => files.close()));
  return cache;
}

const indexesOf = ({ manifest }: MadeSong): number[] => Array.from({ length: manifest.byteLength / 32 }, (_, index) => index);
const withEdges = (song: MadeSong) => tagged(song, randomBytes(9_000), randomBytes(20));

/** @returns chunks that are here; throws at a wrong byte */
async function readAll(cache: ChunkCache, song: MadeSong): Promise<number[]> {
  const right: number[] = [];
  for (const index of indexesOf(song)) {
    const chunk = await cache.read(song.payload, index);
    if (chunk !== null && !chunkOf(song, index).equals(chunk)) throw new Error(`chunk ${index} is wrong`);
    if (chunk !== null) right.push(index);
  }
  return right;
}

async function overwrite(path: string, position: number, bytes: Buffer): Promise<void> {
  const handle = await fileSystem.open(path, 'r+');
  await handle.write(bytes, 0, bytes.byteLength, position);
  await handle.close();
}

const failure = (code: string): Error => Object.assign(new Error(`${code}: the disk says so`), { code });

/** A disk whose steps fail for as long as `fails` says so. */
function sickDisk(): CacheFileSystem & { fails: (step: 'open' | 'read' | 'write' | 'datasync', path: string, flags?: unknown) => string | undefined } {
  const check = (...step: Parameters<typeof disk.fails>): void => {
    const code = disk.fails(...step);
    if (code !== undefined) throw failure(code);
  };
  const disk: ReturnType<typeof sickDisk> = {
    ...fileSystem,
    fails: () => undefined,
    open: async (path, flags, mode) => {
      check('open', String(path), flags);
      const handle = await fileSystem.open(path, flags, mode);
      for (const step of ['read', 'write', 'datasync'] as const) {
        const work = handle[step].bind(handle) as (...some: unknown[]) => Promise<unknown>;
        Object.defineProperty(handle, step, { value: async (...some: unknown[]) => (check(step, String(path)), work(...some)) });
      }
      return handle;
    },
  };
  return disk;
}

t.test('a damaged manifest costs no chunk: the song may be the last copy', async (t) => {
  const folder = t.testdir();
  const song = madeSong(5 * CHUNK_BYTES + 7);
  const cache = await opened(t, folder);
  await fillCache(cache, song);
  await cache.close();
  const path = join(folder, chunksName(song.payload));
  const bytes = await readFile(path);
  bytes[new CacheEntry(song.payload, song.bytes.byteLength, 0).manifestAt + 40]! ^= 1;
  await writeFile(path, bytes);
  const again = await opened(t, folder);
  for (const index of indexesOf(song)) t.ok(chunkOf(song, index).equals((await again.read(song.payload, index)) ?? Buffer.alloc(0)));
  t.ok(again.complete(song.payload));
});

t.test('what was written is read back, and survives a restart with its edges and its order of use', async (t) => {
  const folder = t.testdir();
  const songs = [madeSong(3 * CHUNK_BYTES + 17), madeSong(CHUNK_BYTES), madeSong(1), madeSong(40 * CHUNK_BYTES)] as const;
  const edges = withEdges(songs[0]);
  const completed: PayloadId[] = [];
  let now = 0;
  const cache = await opened(t, folder, { clock: { ...systemClock, now: () => now, wall: () => now++ }, listener: { completed: (payload) => completed.push(payload) } });
  for (const song of songs.slice(0, 3)) t.ok(await fillCache(cache, song));
  t.ok(await fillCache(cache, songs[3], [39, 7]));
  t.ok(await cache.keepEdges(songs[0].payload, edges.file, edges));
  await cache.read(songs[1].payload, 0);
  t.strictSame(completed, songs.slice(0, 3).map(({ payload }) => payload));
  await cache.close();
  t.notOk(await cache.write(songs[3].payload, 0, chunkOf(songs[3], 0)), 'a closed cache takes nothing');

  const again = await opened(t, folder);
  t.strictSame(again.payloads(), cache.payloads());
  t.strictSame(again.payloads().at(-1), songs[1].payload);
  t.equal(again.bytes, cache.bytes);
  for (const song of songs) t.strictSame(await readAll(again, song), song === songs[3] ? [7, 39] : indexesOf(song));
  t.ok(songs[0].manifest.equals((await again.manifestOf(songs[0].payload)) ?? Buffer.alloc(0)));
  t.equal(await again.read(songs[0].payload, 2 ** 32), null, 'an index that a stranger made up');
  for (const edge of ['prefix', 'suffix'] as const) t.ok(edges[edge].equals((await again.readEdge(edges.file, edge)) ?? Buffer.alloc(0)));
});

/** Of the disk. Some file systems allocate ahead of what is written, and give it back. */
function diskBytesOf(folder: string): number {
  let bytes = 0;
  for (const name of readdirSync(folder)) {
    const { size = 0, blocks = 0 } = statSync(join(folder, name), { throwIfNoEntry: false }) ?? {};
    bytes += Math.min(blocks * 512, Math.ceil(size / 4096) * 4096);
  }
  return bytes;
}

t.test('whatever is written, held, judged and deleted, many at once, the bound holds on the disk at every moment, and only what may go goes', async (t) => {
  const root = t.testdir();
  const songs = Array.from({ length: 6 }, (_, i) => madeSong(i * CHUNK_BYTES + 1000));
  const edgesOf = songs.map((song, i) => tagged(song, randomBytes(i * 9_000), randomBytes(20)));
  const kinds = ['free', 'wanted', 'last'] as const;
  const command = fc.record({ what: fc.constantFrom('fill', 'fill', 'fill', 'fill-free', 'keep', 'hold', 'delete', 'read', ...kinds), song: fc.nat(songs.length - 1), wait: fc.boolean() });
  let [run, evictions] = [0, 0];
  await fc.assert(
    fc.property(fc.array(command, { maxLength: 40, size: 'max' }), fc.integer({ min: 1, max: 12 }), async (commands, chunks) => {
      const folder = join(root, String(run++));
      const bytesMax = chunks * CHUNK_BYTES;
      const files = new OpenFiles();
      const cache = await ChunkCache.open(folder, { bytesMax, files });
      const judged = new Map<PayloadId, ReturnType<EvictionClassifier>>();
      const held = new Set<PayloadId>();
      const kindOf: EvictionClassifier = (payload) => judged.get(payload) ?? 'free';
      cache.judgeWith(kindOf);
      let deleting: PayloadId | undefined;
      const wrong: string[] = [];
      const went = (payload: PayloadId): void => {
        if (cache.has(payload) || payload === deleting) return;
        evictions += 1;
        if (held.has(payload) || kindOf(payload) === 'last') wrong.push(`a ${kindOf(payload)} one went that may not go`);
      };
      cache.listen({ lost: went, edges: went });
      const look = (): void => {
        const onDisk = diskBytesOf(folder);
        if (onDisk > bytesMax || cache.bytes > bytesMax) wrong.push(`${onDisk} on disk and ${cache.bytes} reserved of ${bytesMax}`);
        if (wrong.length > 0) throw new Error(wrong[0]);
      };
      const work: Promise<unknown>[] = [];
      for (const { what, song: n, wait } of commands) {
        const song = songs[n] as MadeSong;
        const { payload } = song;
        if (what === 'fill') work.push(fillCache(cache, song));
        else if (what === 'fill-free') work.push(fillCache(cache, song, undefined, 'free'));
        else if (what === 'keep') work.push(cache.keepEdges(payload, edgesOf[n]!.file, edgesOf[n]!));
        else if (what === 'read') work.push(cache.read(payload, 0));
        else if (what === 'hold') {
          const letGo = cache.hold(payload);
          held.add(payload);
          work.push(cache.read(payload, 0).then(() => (letGo(), held.delete(payload))));
        } else if (what === 'delete') {
          deleting = payload;
          work.push(cache.delete(payload));
          deleting = undefined;
        } else judged.set(payload, what);
        look();
        if (wait) await Promise.all(work);
        look();
      }
      await Promise.all(work);
      look();
      for (const song of songs) if (cache.complete(song.payload) && (await readAll(cache, song)).length < indexesOf(song).length) throw new Error('a song that is said to be whole is not');
      await cache.close();
      const again = await ChunkCache.open(folder, { bytesMax, files });
      if (again.bytes !== cache.bytes) throw new Error(`${again.bytes} found, ${cache.bytes} counted`);
      await again.close();
      await files.close();
    }),
    { numRuns: 100 },
  );
  t.ok(evictions > 5, `${evictions} went`);
});

t.test('free songs go before wanted ones, the least recently used first, the last copies and held songs never', async (t) => {
  const size = 4 * CHUNK_BYTES;
  const [last, wanted, free, other, a, b, c] = Array.from({ length: 7 }, () => madeSong(size)) as [MadeSong, MadeSong, MadeSong, MadeSong, MadeSong, MadeSong, MadeSong];
  const evicted: PayloadId[] = [];
  const cache = await opened(t, t.testdir(), { bytesMax: 4 * wholeDiskBytes(size), listener: { lost: (payload) => evicted.push(payload) } });
  for (const song of [last, wanted, free, other]) t.ok(await fillCache(cache, song));
  const kinds = new Map([[last.payload, 'last'], [wanted.payload, 'wanted'], [a.payload, 'wanted'], [b.payload, 'wanted']] as const);
  cache.judgeWith((payload) => kinds.get(payload) ?? 'free');
  t.equal(cache.roomFor(), 2 * wholeDiskBytes(size));
  await cache.read(free.payload, 0);
  t.ok(await fillCache(cache, a, undefined, 'free'));
  t.ok(await fillCache(cache, b));
  t.strictSame(evicted, [other.payload, free.payload]);
  t.equal(cache.roomFor(), 0);
  t.notOk(await fillCache(cache, c, undefined, 'free'), 'a background copy lets nothing go that is wanted');
  const letGo = cache.hold(wanted.payload);
  t.ok(await fillCache(cache, c));
  letGo();
  t.strictSame(evicted, [other.payload, free.payload, a.payload]);
  cache.judgeWith(() => 'last');
  t.notOk(await fillCache(cache, free));
  t.ok(cache.complete(last.payload));
});

t.test('a bound that became smaller takes no last copy, and a bound of zero keeps nothing', async (t) => {
  const folder = t.testdir();
  const songs = [madeSong(CHUNK_BYTES), madeSong(CHUNK_BYTES)] as const;
  const before = await opened(t, folder);
  for (const song of songs) await fillCache(before, song);
  await before.close();
  const cache = await opened(t, folder, { bytesMax: 100, judge: () => 'last' });
  t.equal(cache.songs, 2, 'nobody knows yet what is the last');
  cache.judgeWith((payload) => (payload === songs[0].payload ? 'last' : 'wanted'));
  t.strictSame(cache.payloads(), [songs[0].payload]);
  await cache.close();
  const none = await opened(t, folder, { bytesMax: 0 });
  t.notOk(await fillCache(none, songs[0]));
  t.strictSame(await readdir(folder), []);
});

t.test('a chunk that rotted is forgotten, withdrawn, and written anew in its place', async (t) => {
  const folder = t.testdir();
  const song = madeSong(3 * CHUNK_BYTES);
  const events: unknown[] = [];
  const cache = await opened(t, folder, { listener: { damaged: (_, part) => events.push(part), lost: () => events.push('lost'), completed: () => events.push('completed') } });
  await fillCache(cache, song);
  const path = join(folder, chunksName(song.payload));
  const { size } = await stat(path);
  await overwrite(path, CHUNKS_AT + CHUNK_BYTES + 200, randomBytes(100));
  t.strictSame(await readAll(cache, song), [0, 2]);
  t.equal(cache.hasChunk(song.payload, 1), false);
  t.ok(await fillCache(cache, song, [1]));
  t.strictSame(events, ['completed', 1, 'lost', 'completed']);
  t.strictSame(await readAll(cache, song), [0, 1, 2]);
  t.equal((await stat(path)).size, size);
});

t.test('whatever is done to its file while nothing runs, no wrong byte is read, and the song can be filled again', async (t) => {
  const root = t.testdir();
  const song = madeSong(5 * CHUNK_BYTES + 100);
  const cache = await opened(t, join(root, 'whole'));
  await fillCache(cache, song);
  await cache.close();
  const original = await readFile(join(root, 'whole', chunksName(song.payload)));
  const place = fc.oneof(fc.nat(40), fc.nat(300), fc.nat(original.byteLength - 1));
  const damages = fc.oneof(
    fc.record({ cut: fc.nat(original.byteLength), at: fc.constant(0), bytes: fc.constant(Buffer.alloc(0)) }),
    fc.record({ cut: fc.constant(original.byteLength), at: place, bytes: fc.oneof(fc.constant(Buffer.alloc(5_000)), fc.uint8Array({ minLength: 1, maxLength: 40 })) }),
  );
  let run = 0;
  await fc.assert(
    fc.property(damages, async ({ cut, at, bytes }) => {
      const folder = join(root, `damaged-${run++}`);
      await fileSystem.mkdir(folder);
      const damaged = Buffer.from(original.subarray(0, cut));
      damaged.set(bytes.subarray(0, damaged.byteLength - at), at);
      await writeFile(join(folder, chunksName(song.payload)), damaged);
      const files = new OpenFiles();
      const survivor = await ChunkCache.open(folder, { bytesMax: BYTES_MAX, files });
      await readAll(survivor, song);
      if (!(await fillCache(survivor, song)) || !survivor.complete(song.payload)) throw new Error('cannot be filled again');
      if ((await readAll(survivor, song)).length < 6) throw new Error('not whole after filling');
      await survivor.close();
      await files.close();
    }),
    { numRuns: 100, verbose: 1 },
  );
});

t.test('a start reads headers and no music; what it cannot read now it leaves alone, and has at the next start', async (t) => {
  const folder = t.testdir();
  const [song, other] = [madeSong(20 * CHUNK_BYTES), madeSong(CHUNK_BYTES)];
  const edges = withEdges(song);
  const before = await opened(t, folder);
  for (const one of [song, other]) await fillCache(before, one);
  await before.keepEdges(song.payload, edges.file, edges);
  await before.close();
  await writeFile(join(folder, `${randomId()}.chunks`), 'none of ours');
  for (const code of ['EIO', 'EACCES']) {
    const disk = sickDisk();
    disk.fails = (step, path) => (step !== 'write' && path.endsWith(chunksName(song.payload)) ? code : undefined);
    const cache = await opened(t, folder, { fileSystem: disk });
    t.strictSame(cache.payloads(), [other.payload]);
    disk.fails = () => undefined;
    t.notOk(await fillCache(cache, song), 'it is not written over');
    await cache.close();
    t.strictSame((await readdir(folder)).sort(), [chunksName(song.payload), edgesName(song.payload, edges.file), chunksName(other.payload)].sort());
  }
  const disk = sickDisk();
  let reads = 0;
  disk.fails = (step) => void (reads += step === 'read' ? 1 : 0);
  const cache = await opened(t, folder, { fileSystem: disk });
  t.ok(reads < 10, `${reads} reads`);
  t.ok(cache.complete(song.payload));
  t.strictSame(cache.filesOf(song.payload), [edges.file]);
});

t.test('two thousand songs are opened', async (t) => {
  const folder = t.testdir();
  for (let i = 0; i < 2000; i++) {
    const entry = new CacheEntry(randomId<PayloadId>(), 60 * CHUNK_BYTES, i);
    await writeFile(join(folder, chunksName(entry.payload)), entry.header());
  }
  t.equal((await opened(t, folder, { bytesMax: 10e9 })).songs, 2000);
});

for (const code of ['ENOSPC', 'EROFS']) {
  t.test(`a disk that takes nothing (${code}) stops the caching for a while with one line, and what is here can still be read`, async (t) => {
    const folder = t.testdir();
    const disk = sickDisk();
    let now = 0;
    const troubles: string[] = [];
    const [song, begun, other] = [madeSong(CHUNK_BYTES), madeSong(3 * CHUNK_BYTES), madeSong(CHUNK_BYTES)];
    const files = new OpenFiles();
    const cache = await opened(t, folder, { files, fileSystem: disk, clock: { ...systemClock, now: () => now, wall: () => now }, listener: { trouble: (error) => troubles.push(error.code) } });
    await fillCache(cache, song);
    await fillCache(cache, begun, [0]);
    await files.close();
    disk.fails = (step, _, flags) => (step === 'write' || (code === 'EROFS' && step === 'open' && flags !== 'r') ? code : undefined);
    t.notOk(await cache.write(begun.payload, 1, chunkOf(begun, 1)));
    t.notOk(cache.takes);
    t.equal(cache.roomFor(), 0);
    t.notOk(await fillCache(cache, other), 'not even tried');
    now += 61_000;
    t.ok(cache.takes);
    t.notOk(await fillCache(cache, other), 'tried again');
    t.strictSame(await readAll(cache, song), [0]);
    t.strictSame(troubles, [code === 'ENOSPC' ? 'DISK_FULL' : 'DATA_FOLDER_UNUSABLE']);
    disk.fails = () => undefined;
    await files.close();
    now += 61_000;
    for (const one of [begun, other]) t.ok(await fillCache(cache, one));
  });
}

t.test('under the default limit, a nearly full disk gets no new songs and loses none', async (t) => {
  let freeShare = 0.051;
  let now = 0;
  const statfs = async () => ({ bsize: 1e6, blocks: 1e6, bavail: freeShare * 1e6 });
  const clock = { ...systemClock, now: () => (now += 2_000) };
  const cache = await opened(t, t.testdir(), { isDefaultLimit: true, clock, fileSystem: { ...fileSystem, statfs } as unknown as CacheFileSystem });
  const [kept, refused] = [madeSong(2 * CHUNK_BYTES), madeSong(3 * CHUNK_BYTES)];
  t.ok(await fillCache(cache, kept));

  freeShare = 0.049;
  t.notOk(await fillCache(cache, refused));
  t.same([cache.roomFor('wanted'), cache.unusedBytes, cache.fits(1, 'wanted')], [0, 0, false]);
  t.ok(cache.diskFreeBytes > 0, 'the advice is to set a limit, which ends the pause, and not to get another disk');
  await cache.resize(BYTES_MAX, true);
  t.strictSame(cache.payloads(), [kept.payload]);

  await cache.resize(BYTES_MAX, false);
  t.ok(await fillCache(cache, refused), 'a limit that somebody set holds');
});

t.test('a cache leaves a part of its disk to the database, whatever its bound is, and gives way to what others write', async (t) => {
  let othersChunks = 70;
  const troubles: string[] = [];
  const statfs = async () => ({ bsize: CHUNK_BYTES, blocks: 100, bavail: 100 - othersChunks - Math.floor(cache?.bytes / CHUNK_BYTES || 0) });
  let cache = undefined as unknown as ChunkCache;
  cache = await opened(t, t.testdir(), { fileSystem: { ...fileSystem, statfs } as unknown as CacheFileSystem, listener: { trouble: ({ code }) => troubles.push(code) } });
  const [large, small, other] = [madeSong(30 * CHUNK_BYTES), madeSong(10 * CHUNK_BYTES), madeSong(9 * CHUNK_BYTES)];
  t.equal(cache.roomFor(), 20 * CHUNK_BYTES, 'a tenth of the disk is kept free');
  t.notOk(await fillCache(cache, large));
  t.strictSame(troubles, ['DISK_FULL']);
  t.ok(await fillCache(cache, small), 'less may fit');
  othersChunks = 79;
  t.ok(await fillCache(cache, other));
  t.strictSame(cache.payloads(), [other.payload]);
  cache.judgeWith(() => 'last');
  t.notOk(await fillCache(cache, small));
});

t.test('edges go with their song; edges that rotted or were half written are forgotten, and kept anew', async (t) => {
  const folder = t.testdir();
  const song = madeSong(100);
  const edges = withEdges(song);
  const path = join(folder, edgesName(song.payload, edges.file));
  const events: string[] = [];
  const cache = await opened(t, folder, { listener: { damaged: (_, part) => events.push(`damaged ${part}`), edges: () => events.push('edges') } });
  t.notOk(await cache.keepEdges(song.payload, edges.file, edges), 'not without the song');
  await fillCache(cache, song);
  const { bytes } = cache;
  t.notOk(await cache.keepEdges(song.payload, randomId<FileId>(), edges), 'edges of another file are refused');
  const keep = (): Promise<boolean> => cache.keepEdges(song.payload, edges.file, edges);
  t.same(await Promise.all([keep(), keep()]), [true, true]);
  const whole = await readFile(path);
  await overwrite(path, 200, randomBytes(8));
  t.equal(await cache.readEdgePiece(edges.file, 'prefix', 0), null);
  t.strictSame([cache.filesOf(song.payload), cache.bytes], [[], bytes]);
  t.ok(await keep());
  t.ok(edges.prefix.subarray(10).equals((await cache.readEdgePiece(edges.file, 'prefix', 10)) ?? Buffer.alloc(0)));
  t.strictSame(events, ['edges', 'damaged edges', 'edges', 'edges']);
  await cache.close();
  for (const torn of [whole.subarray(0, 40), whole.subarray(0, 5_000), Buffer.concat([Buffer.alloc(80), whole.subarray(80)])]) {
    await writeFile(path, torn);
    const again = await opened(t, folder);
    t.strictSame(again.filesOf(song.payload), []);
    await again.close();
    t.strictSame(await readdir(folder), [chunksName(song.payload)]);
  }
  const last = await opened(t, folder);
  t.ok(await last.keepEdges(song.payload, edges.file, edges));
  await last.delete(song.payload);
  t.equal(await last.readEdge(edges.file, 'prefix'), null);
  t.strictSame([last.bytes, await readdir(folder)], [0, []]);
});

t.test('a song that is wanted again while it is being removed is kept', async (t) => {
  const folder = t.testdir();
  const song = madeSong(3 * CHUNK_BYTES);
  const edges = withEdges(song);
  const cache = await opened(t, folder);
  for (let round = 0; round < 20; round++) {
    await fillCache(cache, song);
    const kept = cache.keepEdges(song.payload, edges.file, edges);
    const removed = cache.delete(song.payload);
    const filled = fillCache(cache, song);
    await Promise.all([kept, removed]);
    t.ok(await filled);
    t.strictSame(await readAll(cache, song), [0, 1, 2]);
    await cache.delete(song.payload);
    t.strictSame(await readdir(folder), []);
  }
});

t.test('a folder that cannot be used gives a cache that holds nothing, and says so once; one that was emptied is no trouble', async (t) => {
  const troubles: string[] = [];
  const listener = { trouble: ({ code }: { readonly code: string }) => troubles.push(code) };
  const song = madeSong(CHUNK_BYTES);
  const unusable = await opened(t, join(t.testdir({ file: 'not a folder', cache: {} }), 'file', 'cache'), { listener });
  for (let i = 0; i < 2; i++) t.notOk(await fillCache(unusable, song));
  t.strictSame(troubles, ['DATA_FOLDER_UNUSABLE']);
  const folder = join(t.testdirName, 'cache');
  const files = new OpenFiles();
  const cache = await opened(t, folder, { files, listener });
  await fillCache(cache, song);
  await files.close();
  await fileSystem.rm(folder, { recursive: true });
  t.equal(await cache.read(song.payload, 0), null);
  t.equal(cache.bytes, 0);
  t.ok(await fillCache(cache, song));
  t.equal(troubles.length, 1);
});

t.test('a copy only counts once its audio and its edges are flushed', async (t) => {
  const [disk, steps] = [sickDisk(), [] as string[]];
  const cache = await opened(t, t.testdir(), { fileSystem: disk, listener: { edges: () => steps.push('reported') } });
  const copy = async (code?: string): Promise<number> => {
    disk.fails = (step, path) => (step === 'datasync' ? (steps.push(path.split('.').at(-1) as string), code) : undefined);
    const song = madeSong(100);
    const edges = withEdges(song);
    await fillCache(cache, song);
    await cache.keepEdges(song.payload, edges.file, edges);
    return cache.filesOf(song.payload).length;
  };
  t.strictSame([await copy(), steps], [1, ['chunks', 'edges', 'reported']]);
  t.equal(await copy('EINVAL'), 1, 'a file system that never flushes still takes copies');
  t.equal(await copy('EIO'), 0);
});

t.test('a batch that completes a copy is flushed before the copy is reported', async (t) => {
  const [disk, steps] = [sickDisk(), [] as string[]];
  const listener = { completed: () => steps.push('reported') };
  const cache = await opened(t, t.testdir(), { fileSystem: disk, listener });
  const song = madeSong(2 * CHUNK_BYTES + 5);
  const edges = withEdges(song);
  await fillCache(cache, song, [0]);
  await cache.keepEdges(song.payload, edges.file, edges);
  t.notOk(await cache.write(song.payload, 0, song.bytes.subarray(0, -1)), 'a batch ends where a chunk does');
  t.notOk(await cache.write(song.payload, 1, song.bytes), 'and within the song');
  disk.fails = (step) => void steps.push(step);
  t.ok(await cache.write(song.payload, 0, song.bytes));
  t.strictSame(steps.slice(-3), ['write', 'datasync', 'reported']);
  t.ok(chunkOf(song, 2).equals((await cache.read(song.payload, 2))!));
});

t.test('a large cache is judged once for many reports, and not at all for a song that fits', async (t) => {
  const [folder, songs] = [t.testdir(), 2_100];
  for (let i = 0; i < songs; i++) {
    const entry = new CacheEntry(randomId<PayloadId>(), 100, i);
    writeFileSync(join(folder, chunksName(entry.payload)), entry.header());
  }
  let [judged, now] = [0, 0];
  const judge: EvictionClassifier = (payload) => (judged++, now === 0 && payload < '8' ? 'free' : 'ordinary');
  const cache = await opened(t, folder, { judge, clock: { ...systemClock, now: () => now } });
  t.ok(cache.fits(100, 'trash') && (await fillCache(cache, madeSong(100))));
  for (let i = 0; i < 3; i++) await cache.measureRoom();
  t.equal(judged, songs + 1);
  await cache.delete(cache.payloads()[0] as PayloadId);
  t.equal(cache.bytes, songs * wholeDiskBytes(100));
  for (now of [0, 1_000]) {
    const roomFor = await cache.measureRoom();
    t.strictSame([roomFor('trash'), roomFor('ordinary')], [cache.roomFor('trash'), cache.roomFor('ordinary')]);
  }
});
