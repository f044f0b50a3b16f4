// The reading of one's own files, on real temporary folders.
import { randomBytes } from 'node:crypto';
import * as fileSystem from 'node:fs/promises';
import { stat, truncate, utimes, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { sha256 } from '../../../lib/music/content.ts';
import { type FileId, type PayloadId, randomId } from '../../../lib/ids.ts';
import { CHUNK_BYTES, OPEN_FILES_MAX } from '../../../lib/limits.ts';
import { LocalFiles, type StoredFile } from '../../../storage/local-files.ts';
import { OpenFiles } from '../../../storage/open-files.ts';
import { chunkOf, madeSong as makeSong, type MadeSong as Song, tagged as tag } from '../../fixtures/made-song.ts';

const MiB = 1024 * 1024;

async function stored(folder: string, name: string, song: Song): Promise<StoredFile> {
  const path = join(folder, name);
  await writeFile(path, Buffer.concat([Buffer.from('TAG'), song.bytes, Buffer.from('END!')]));
  const { size, mtimeMs } = await stat(path);
  return {
    path,
    sizeBytes: size,
    mtimeMs,
    prefixBytes: 3,
    payloadBytes: song.bytes.byteLength,
    suffixBytes: 4,
    edgeHashes: { prefix: sha256(Buffer.from('TAG')), suffix: sha256(Buffer.from('END!')) },
  };
}

t.test('chunks and edges are read from own files, and from the next file when one changed', async (t) => {
  const folder = t.testdir();
  const song = makeSong(2 * CHUNK_BYTES + 9);
  const paths = [await stored(folder, 'a.mp3', song), await stored(folder, 'b.mp3', song)];
  const file = randomId<FileId>();
  const changed: string[] = [];
  const files = new OpenFiles();
  t.teardown(() => files.close());
  const index = {
    pathsOf: async (payload: PayloadId) => (payload === song.payload ? paths : []),
    pathsOfFile: async (id: FileId) => (id === file ? paths : []),
    manifestOf: async () => song.manifest,
  };
  const fresh = (): LocalFiles => new LocalFiles(index, files, (path) => changed.push(path));
  const local = fresh();
  const isRight = async (): Promise<boolean> => {
    for (let i = 0; i < 3; i++)
      if (!chunkOf(song, i).equals((await local.read(song.payload, i)) ?? Buffer.alloc(0))) return false;
    return true;
  };
  t.ok(await isRight());
  t.same(await local.readEdge(file, 'prefix', 0), Buffer.from('TAG'));
  t.same(await local.readEdge(file, 'suffix', 1), Buffer.from('ND!'));
  t.equal((await local.readEdge(file, 'suffix', 9))?.byteLength, 0);
  t.equal(await local.read(song.payload, 3), null, 'beyond its end');
  t.equal(await local.read(randomId<PayloadId>(), 0), null);
  t.equal(await local.readEdge(randomId<FileId>(), 'prefix', 0), null);
  t.strictSame(changed, [], 'a question that makes no sense blames no file');

  // Changed without a trace: same size, same time, other bytes, through the handle that is still open.
  const a = paths[0] as StoredFile;
  const handle = await fileSystem.open(a.path, 'r+');
  await handle.write(Buffer.from('XXXX'), 0, 4, 3 + CHUNK_BYTES);
  await handle.close();
  await utimes(a.path, a.mtimeMs / 1000, a.mtimeMs / 1000);
  t.ok(await isRight());
  t.strictSame(changed, [a.path]);

  // Gone, and cut short: nothing is left.
  await files.close();
  await fileSystem.rm(a.path);
  await truncate((paths[1] as StoredFile).path, 100);
  await t.rejects(local.read(song.payload, 0), { code: 'FILE_CHANGED' });
  await t.rejects(fresh().readEdge(file, 'prefix', 0), { code: 'FILE_CHANGED' });
  t.strictSame([...new Set(changed)].sort(), paths.map((path) => path.path).sort());
});

t.test(
  'an edge that was altered, size and time as before, is given to nobody and reported; the next file with it is asked',
  async (t) => {
    const folder = t.testdir();
    const song = makeSong(100);
    const edges = { prefix: randomBytes(300_000), suffix: randomBytes(60) };
    const paths = await Promise.all(
      ['a.flac', 'b.flac'].map(async (name) => {
        const path = join(folder, name);
        await writeFile(path, Buffer.concat([edges.prefix, song.bytes, edges.suffix]));
        const { size, mtimeMs } = await stat(path);
        const edgeHashes = { prefix: sha256(edges.prefix), suffix: sha256(edges.suffix) };
        return { path, sizeBytes: size, mtimeMs, prefixBytes: 300_000, payloadBytes: 100, suffixBytes: 60, edgeHashes };
      }),
    );
    const file = tag(song, edges.prefix, edges.suffix).file;
    const changed: string[] = [];
    const files = new OpenFiles();
    t.teardown(() => files.close());
    const index = { pathsOf: async () => paths, pathsOfFile: async () => paths, manifestOf: async () => song.manifest };
    const fresh = (): LocalFiles => new LocalFiles(index, files, (path, change) => changed.push(`${path} ${change}`));
    const whole = async (local: LocalFiles): Promise<Buffer> =>
      Buffer.concat(
        (await Promise.all([0, 131_072, 262_144].map((offset) => local.readEdge(file, 'prefix', offset)))).map(
          (piece) => piece ?? Buffer.alloc(0),
        ),
      );
    t.ok((await whole(fresh())).equals(edges.prefix));
    t.strictSame(changed, []);
    const alter = async ({ path, mtimeMs }: StoredFile, at: number): Promise<void> => {
      const handle = await fileSystem.open(path, 'r+');
      await handle.write(Buffer.from('XXXX'), 0, 4, at);
      await handle.close();
      await utimes(path, mtimeMs / 1000, mtimeMs / 1000);
    };
    await alter(paths[0] as StoredFile, 200_000);
    const local = fresh();
    t.ok((await whole(local)).equals(edges.prefix));
    t.strictSame([...new Set(changed)], [`${paths[0]?.path} unseen`]);
    await alter(paths[1] as StoredFile, 10);
    await t.rejects(
      fresh().readEdge(file, 'prefix', 262_144),
      { code: 'FILE_CHANGED' },
      'also a piece that is right itself',
    );
    t.same(await local.readEdge(file, 'suffix', 20), edges.suffix.subarray(20), 'the other edge is whole');
  },
);

t.test(
  'of an own edge with more than fits into memory no altered piece goes out, before it was ever read or after',
  async (t) => {
    const folder = t.testdir();
    const song = makeSong(100);
    const prefix = randomBytes(17 * MiB);
    const path = join(folder, 'a.flac');
    await writeFile(path, Buffer.concat([prefix, song.bytes]));
    const { size, mtimeMs } = await stat(path);
    const stored: StoredFile = {
      path,
      sizeBytes: size,
      mtimeMs,
      prefixBytes: prefix.byteLength,
      payloadBytes: 100,
      suffixBytes: 0,
      edgeHashes: { prefix: sha256(prefix), suffix: sha256(Buffer.alloc(0)) },
    };
    const file = tag(song, prefix, Buffer.alloc(0)).file;
    const files = new OpenFiles();
    t.teardown(() => files.close());
    const changed: string[] = [];
    const index = {
      pathsOf: async () => [stored],
      pathsOfFile: async () => [stored],
      manifestOf: async () => song.manifest,
    };
    const fresh = (): LocalFiles => new LocalFiles(index, files, (_, change) => changed.push(change));
    const local = fresh();
    t.ok(
      prefix
        .subarray(16 * MiB, 16 * MiB + 131_072)
        .equals((await local.readEdge(file, 'prefix', 16 * MiB)) ?? Buffer.alloc(0)),
    );
    const handle = await fileSystem.open(path, 'r+');
    await handle.write(Buffer.from('XXXX'), 0, 4, 5 * MiB + 7);
    await handle.close();
    await utimes(path, mtimeMs / 1000, mtimeMs / 1000);
    await t.rejects(local.readEdge(file, 'prefix', 5 * MiB), { code: 'FILE_CHANGED' });
    await t.rejects(fresh().readEdge(file, 'prefix', 0), { code: 'FILE_CHANGED' });
    t.strictSame(changed, ['unseen', 'unseen'], 'its owner learns of it');
  },
);

t.test('no more files stay open than the bound allows, and none is closed under its reader', async (t) => {
  const folder = t.testdir();
  const songs = Array.from({ length: OPEN_FILES_MAX + 20 }, () => makeSong(10));
  const byPayload = new Map<PayloadId, StoredFile>();
  for (const [i, song] of songs.entries()) byPayload.set(song.payload, await stored(folder, `${i}.mp3`, song));
  const files = new OpenFiles();
  t.teardown(() => files.close());
  const index = {
    pathsOf: async (payload: PayloadId) => [byPayload.get(payload) as StoredFile],
    pathsOfFile: async () => [],
    manifestOf: async (payload: PayloadId) => songs.find((song) => song.payload === payload)?.manifest ?? null,
  };
  const local = new LocalFiles(index, files, (path) => t.fail(path));
  for (let round = 0; round < 3; round++) {
    const chunks = await Promise.all(songs.map((song) => local.read(song.payload, 0)));
    t.ok(chunks.every((chunk, i) => (songs[i] as Song).bytes.equals(chunk ?? Buffer.alloc(0))));
  }
  await local.read((songs[0] as Song).payload, 0);
  t.ok(files.size <= OPEN_FILES_MAX, `${files.size} open`);
});
