// The saved index is always what the records would give, and is only a cache.
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import t, { type Test } from 'tap';
import { UNSAVED_FILES_MAX } from '../../../../lib/limits.ts';
import { NO_DETAILS } from '../../../../lib/music/file-details.ts';
import { openDatabase, section, writeFailureOf } from '../../../../storage/database.ts';
import { FileStore } from '../../../../storage/file-store.ts';
import { sectionsOf } from '../../../../storage/library/snapshot/archive.ts';
import type { KnownFile } from '../../../../storage/scanner/known-file.ts';
import { KnownFiles } from '../../../../storage/scanner/known-files.ts';
import { KnownIndex } from '../../../../storage/scanner/known-index.ts';
import { INDEX_FORMAT, type SavedIndex } from '../../../../storage/scanner/saved-index.ts';
import { describeFile } from '../../../fixtures/description.ts';
import { home } from '../../../fixtures/whole-peer.ts';

const READ_AS = '1 ';
const never = (): boolean => false;
const ignore = (): void => undefined;

const song = (path: string, more: Partial<KnownFile> = {}): KnownFile => ({
  path: resolve(path),
  ...{ sizeBytes: 1_010, mtimeMs: 2.5, ctimeMs: 3.25, inode: 2 ** 40, readAs: READ_AS, disk: '', problem: null },
  description: describeFile(),
  ...more,
});
const songs = (count: number): KnownFile[] => Array.from({ length: count }, (_, i) => song(`/many/${i % 99}/${i}.mp3`));

const EVERY_KIND = [
  song('/music/a/1.mp3', { sidecars: { cover: 'cover.jpg', lyrics: '1.lrc' }, companionStamp: 4 }),
  song('/music/a/2.mp3', { sidecars: { cover: 'cover.jpg' }, companionStamp: 4 }),
  song('/music/a/3.mp3', { sidecars: { cover: 'cover.jpg' }, remarks: [{ path: 'caf\udce9.jpg', reason: 'is tiny' }] }),
  song('/music/a/4.mp3', { readAs: 'older', description: { ...describeFile(), details: NO_DETAILS } }),
  song('/music/b/empty.mp3', { description: null, problem: 'is empty' }),
  song('/music/b/guests.mp3', { description: describeFile({ artist: 'Ada feat. Bo' }), guestStamp: 6 }),
  song('/music/b/rip.flac', { sheetStamp: 5, cue: { tracks: [], problems: [{ path: 'rip.cue', reason: 'is cut' }] } }),
  song('/music/stick/lost.mp3', { disk: '/music/stick', lostFrom: '/music/stick' }),
];

function viewOf(
  { problems, cueProblems, remarks }: Pick<KnownIndex, 'cueProblems' | 'problems' | 'remarks'>,
  files: KnownIndex['files'],
) {
  const paths = files.folders().flatMap((folder) => files.filesIn(folder));
  return {
    stamps: paths.sort().map((path) => [path, files.get(path)]),
    folders: files.folders([resolve('/music')]).sort(),
    songs: files.songs,
    disks: files.disks().sort(),
    lost: [...files.lost.counts],
    problems: [...problems],
    cueProblems,
    remarks,
  };
}

async function computer(t: Test, files = EVERY_KIND) {
  const { data } = await home(t);
  const database = await openDatabase(data);
  t.teardown(() => database.close());
  const path = join(data, 'files.snapshot');
  const put = (store: FileStore, all: readonly KnownFile[]) =>
    store.write(all.map((file) => ({ path: file.path, file })));

  /** Also checks that the index is what the records give. */
  const start = async (readAs = READ_AS) => {
    const store = new FileStore(database);
    const passes = t.capture(store, 'outlines', store.outlines);
    const listener = { onFound: ignore, onChanged: ignore, onLost: ignore };
    const options = { store, listener, readAs, onKept: ignore, onTakenBack: ignore };
    const known = new KnownFiles({ ...options, savedIndex: { path, store } });
    await known.load(never);

    const expected = new KnownIndex(readAs);
    await expected.readRecords(new FileStore(database), never);
    t.strictSame(viewOf(known, known.index), viewOf(expected, expected.files), 'the index matches the records');

    const from = passes().length === 0 ? 'file' : 'records';
    const saved = known.savedIndex as SavedIndex;
    return { from, store, known, saved, passes, put: (...all: KnownFile[]) => put(store, all) };
  };

  await put(new FileStore(database), files);
  const first = await start();
  return { database, path, start, first };
}

t.test('a restart reads no records, even with problems, lost songs and cue sheets', async (t) => {
  const { start, first } = await computer(t);
  t.equal(first.from, 'records');
  const { from, known } = await start();
  t.equal(from, 'file');
  t.same([known.problems.size, known.cueProblems.length, known.remarks.length], [1, 1, 1]);
  t.same([...known.index.lost.paths], [resolve('/music/stick/lost.mp3')]);
});

t.test('a stop saves the changes of a run without reading all records', async (t) => {
  const { start } = await computer(t);
  for (const [i, { path }] of EVERY_KIND.entries()) {
    const { from, store, saved, put, passes } = await start();
    t.equal(from, 'file');
    await put(
      song(`/music/new/${i}.mp3`, { disk: '/music/stick', sizeBytes: i }),
      song('/music/a/1.mp3', { inode: i }),
    );
    await put(song(`/music/${9 - i}.mp3`, { description: null, problem: 'is short' }));
    await store.write([{ path }]);
    await saved.close();
    t.same(passes(), []);
  }
  t.equal((await start()).from, 'file');
});

t.test('what only the running scanner believes is not saved', async (t) => {
  const { start, first } = await computer(t);
  const from = EVERY_KIND[0] as KnownFile;
  first.known.move(from.path, { ...from, path: resolve('/music/c/1.mp3'), device: 1, isPlaceholder: false });
  first.known.problems.set(resolve('/music/a/2.mp3'), 'is not responding');
  await first.known.settled;
  await first.saved.close();
  t.equal((await start()).from, 'file');
});

t.test('the records are read after a kill, and when tags are read in another way', async (t) => {
  const { start, first } = await computer(t);
  await first.put(song('/music/late.mp3'));
  t.equal((await start()).from, 'records');
  t.equal((await start('1 windows-1251')).from, 'records');
  t.equal((await start('1 windows-1251')).from, 'file');
  t.equal((await start('2 windows-1251')).from, 'records');
});

t.test("another database's index is not used", async (t) => {
  const one = await computer(t);
  const other = await computer(t, songs(3));
  writeFileSync(other.path, readFileSync(one.path));
  t.equal((await other.start()).from, 'records');
});

t.test('a missing or damaged file is replaced', async (t) => {
  const { path, start } = await computer(t);
  const good = readFileSync(path);
  const flipped = (at: number): Buffer => Buffer.from(good.map((byte, i) => (i === at ? byte ^ 1 : byte)));
  const stamp = Buffer.from(Float64Array.of(1_010).buffer);
  const damages = {
    'an empty file': Buffer.alloc(0),
    'a truncated file': good.subarray(0, -9),
    'another name, which still decodes': flipped(good.indexOf('2.mp3')),
    'another size, which still decodes': flipped(good.lastIndexOf(stamp) + 6),
  };
  for (const [name, bytes] of Object.entries(damages)) {
    writeFileSync(path, bytes);
    t.equal((await start()).from, 'records', name);
    t.equal((await start()).from, 'file');
  }

  const { saved, put } = await start();
  rmSync(path);
  await put(song('/music/late.mp3'));
  await saved.saveIfDue(never);
  t.equal((await start()).from, 'file', 'also while running');
});

t.test('a record that cannot be read is dropped by the next start', async (t) => {
  const { database, start, first } = await computer(t);
  const { path } = EVERY_KIND[1] as KnownFile;
  await section(database, 'files').put(path, Buffer.from('ff', 'hex'));
  await first.store.get(path);
  await first.put(song('/music/late.mp3'));
  await first.saved.close();
  t.equal((await start()).known.index.get(path), undefined);
});

t.test('a write that fails but is stored all the same is not missed', async (t) => {
  const { database, start, first } = await computer(t);
  t.capture(first.store, 'write', async (writes) => {
    await new FileStore(database).write(writes);
    throw new Error('disk error');
  });
  first.known.forget(resolve('/music/a/2.mp3'));
  await first.known.settled;
  await first.saved.saveIfDue(never);
  first.saved.allowSave();
  await first.saved.saveIfDue(never);
  t.equal((await start()).from, 'file');
});

t.test('a full disk only costs the cache', { skip: !existsSync('/dev/full') }, async (t) => {
  const { database, path, start, first } = await computer(t);
  symlinkSync('/dev/full', `${path}.draft`);
  await first.put(song('/music/late.mp3'));
  const before = readFileSync(path);
  await first.saved.saveIfDue(never);
  t.ok(readFileSync(path).equals(before));
  t.equal(writeFailureOf(database), undefined);

  await first.put(song('/music/later.mp3'));
  await first.saved.saveIfDue(never);
  t.equal((await start()).from, 'file', 'the next save has both changes');
});

t.test('small changes are only saved once they add up, or all files have been looked at', async (t) => {
  const { path, first } = await computer(t, songs(500));
  let added = 0;
  const isSavedAfterOne = async (): Promise<boolean> => {
    const before = readFileSync(path);
    await first.put(song(`/music/${added++}.mp3`));
    await first.saved.saveIfDue(never);
    return !readFileSync(path).equals(before);
  };
  const saves = [];
  while (saves.length < 8) saves.push(await isSavedAfterOne());
  t.same(saves, [false, false, false, false, false, true, false, false]);

  first.saved.allowSave();
  t.same([await isSavedAfterOne(), await isSavedAfterOne()], [true, false]);
});

t.test('a large scan is saved from the records, including what changes meanwhile', async (t) => {
  const { start, first } = await computer(t);
  await first.put(...songs(UNSAVED_FILES_MAX + 1));
  t.capture(first.store, 'outlines', async function* (this: FileStore) {
    yield* FileStore.prototype.outlines.call(this);
    await first.put(song('/music/late.mp3'));
  });
  await first.saved.saveIfDue(never);
  t.equal((await start()).from, 'file');
});

t.test("a file's copies are still known after a restart", async (t) => {
  const { start } = await computer(t);
  const { store, put } = await start();
  const original = EVERY_KIND[0] as KnownFile;
  await put({ ...original, path: resolve('/music/copy.mp3') });
  t.equal((await store.copiesOf(original.description!.file)).length, 2);
});

t.test('the format has a number', { skip: process.platform === 'win32' }, async (t) => {
  const index = new KnownIndex(READ_AS);
  for (const file of EVERY_KIND) index.put(file);
  const hash = createHash('sha256');
  for (const part of sectionsOf(index))
    hash.update('array' in part ? new Float64Array(part.array.buffer).join() : JSON.stringify(part.value));
  t.same(
    [INDEX_FORMAT, hash.digest('hex').slice(0, 16)],
    [1, '41add72a4149bed1'],
    'if this fails, increment INDEX_FORMAT and update both values here',
  );
});
