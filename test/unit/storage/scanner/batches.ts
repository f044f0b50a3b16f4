// Files are listed, read and stored in bulk, with the same outcome as one by one.
import { rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { systemClock } from '../../../../lib/time.ts';
import { openDatabase } from '../../../../storage/database.ts';
import { FileStore } from '../../../../storage/file-store.ts';
import { entriesOf } from '../../../../storage/gate/entries.ts';
import { FileIndex } from '../../../../storage/scanner/folders/file-index.ts';
import { ENTRIES_WITHOUT_WORKER, FolderLister } from '../../../../storage/scanner/folders/folder-lister.ts';
import { FolderTree } from '../../../../storage/scanner/folders/folder-tree.ts';
import { listFolder, type SeenFile, statOf } from '../../../../storage/scanner/folders/folder.ts';
import { SIBLINGS_AHEAD } from '../../../../storage/scanner/folders/list-ahead.ts';
import type { KnownFile } from '../../../../storage/scanner/known-file.ts';
import { ScanLanes } from '../../../../storage/scanner/scan-lanes.ts';
import { Scanner } from '../../../../storage/scanner/scanner.ts';
import { flac } from '../../../fixtures/audio.ts';
import { MemoryFileStore } from '../../../fixtures/file-store.ts';
import { musicFolder } from '../../../fixtures/parts/looked-at-folder.ts';

async function lanesFor(count: number, { sizeBytes = 1, isDiskBound = true }) {
  const batches: number[] = [];
  let running = 0;
  let widest = 0;
  const read = async (files: readonly SeenFile[]) => {
    batches.push(files.length);
    widest = Math.max(widest, ++running);
    await new Promise(setImmediate);
    running -= 1;
    return { isDiskBound };
  };
  const lanes = new ScanLanes({
    clock: systemClock,
    lanesMax: () => 3,
    read,
    readNames: async () => [],
    nameOf: String,
    onUrgency() {},
    onChange() {},
  });
  const stamp = { sizeBytes, mtimeMs: 1, ctimeMs: 1, inode: 1, device: 1, disk: '', isPlaceholder: false };
  lanes.add(Array.from({ length: count }, (_, i) => ({ path: `/flat/${i}.mp3`, ...stamp })));
  await lanes.idle();
  return { batches, widest, done: lanes.progress.filesDone };
}

t.test('batches are bounded by files and bytes, and only a fast disk gets several readers', async (t) => {
  t.strictSame(await lanesFor(800, {}), { batches: [8, 16, 32, 64, 128, 256, 256, 40], widest: 1, done: 800 });
  t.strictSame((await lanesFor(3, { sizeBytes: 1e9 })).batches, [1, 1, 1]);
  t.has(await lanesFor(800, { isDiskBound: false }), { widest: 3, done: 800 });
});

t.test('an album is stored in one write', async (t) => {
  const folder = t.testdir();
  for (let i = 0; i < 6; i++) writeFileSync(join(folder, `${i}.flac`), flac({ seconds: 0.02, frequency: 200 + i }));
  const files = new MemoryFileStore();
  const scanner = new Scanner({
    folders: [folder],
    files,
    clock: systemClock,
    onFound() {},
    onChanged() {},
    onLost() {},
  });
  await scanner.start();
  await scanner.close();
  t.strictSame(files.batches, [6]);
});

t.test('each copy of a file is announced before the next one is stored or removed', async (t) => {
  const top = t.testdir({ music: { 'other.mp3': 'no song' } });
  const database = await openDatabase(join(top, 'data'));
  const scan = async (): Promise<number[]> => {
    const files = new FileStore(database);
    const copies: number[] = [];
    const count = async ({ description }: KnownFile) =>
      void copies.push((await files.copiesOf(description!.file)).length);
    const listener = { onFound: count, onChanged() {}, onLost: count };
    const scanner = new Scanner({ folders: [join(top, 'music')], files, clock: systemClock, ...listener });
    await scanner.start();
    await scanner.close();
    return copies;
  };
  const pathOf = (name: string): string => join(top, 'music', `${name}.flac`);
  for (const name of 'ab') writeFileSync(pathOf(name), flac({ seconds: 0.02 }));
  t.strictSame(await scan(), [1, 2]);
  writeFileSync(pathOf('c'), flac({ seconds: 0.02 }));
  t.strictSame(await scan(), [3], 'after a restart');
  for (const name of 'abc') rmSync(pathOf(name));
  t.strictSame(await scan(), [2, 1, 0]);
  await database.close();
});

t.test('a large folder is listed by the worker, with the same result and the same errors', async (t) => {
  const path = t.testdir({ 'cover.jpg': 'x', 'all.cue': 'x', '\uef80.mp3': 'x', below: {} });
  for (let i = 0; i < ENTRIES_WITHOUT_WORKER; i++) writeFileSync(join(path, `${i}.mp3`), '');
  symlinkSync('nowhere', join(path, 'dead.mp3'), 'junction');
  const place = { path, identity: '', disk: '' };
  const lister = new FolderLister(() => Promise.reject(new Error('not in the worker')), { patienceMs: 600_000 });
  t.teardown(() => lister.close());
  const [found, wanted] = [await lister.list(place), await listFolder(place, await entriesOf(path), statOf)].map(
    ({ files, ...rest }) => ({ files: files.map((file) => JSON.stringify(file)).sort(), ...rest }),
  );
  t.strictSame(found, wanted);
  await t.rejects(lister.list({ ...place, path: join(path, 'gone') }), { code: 'ENOENT' });
});

t.test('folders that are listed ahead are watched first, and none that is left out is entered', async (t) => {
  const songs = Array.from({ length: 3 * SIBLINGS_AHEAD }, (_, i) => `Artist ${i % 40}/Album ${i}/CD 1/a.mp3`);
  const filler = Array.from({ length: ENTRIES_WITHOUT_WORKER + 1 }, (_, i) => `${i}.txt`);
  const leftOut = ['Muted/.nomedia', 'Muted/Below/a.mp3', 'Ruled/Out/Below/a.mp3'];
  const { root, put } = await musicFolder(t, [...songs, ...filler, ...leftOut]);
  await put('Ruled/.ndignore', 'Out');

  const watched: string[] = [];
  const index = new FileIndex();
  const onFolder = ({ path }: { readonly path: string }): void => {
    watched.push(path);
    if (path.endsWith('CD 1')) writeFileSync(join(path, 'b.mp3'), 'written just before the watch began');
  };
  const tree = new FolderTree({ roots: [root], index, onFolder });
  const { changed } = await tree.look();
  const wanted = songs.flatMap((song) => [join(root, song), join(root, song, '../b.mp3')]);
  t.strictSame(changed.map(({ path }) => path).sort(), wanted.sort());
  t.equal(new Set(watched).size, watched.length, 'each is watched once');
  t.notOk(watched.some((path) => path.endsWith('Below')));

  for (const file of changed) index.set(file.path, { ...file, song: true });
  watched.length = 0;
  await put(songs[1]!, 'changed');
  await put('Artist 2/New/a.mp3', 'added');
  rmSync(join(root, songs[3]!));
  const again = await tree.look();
  t.strictSame(
    again.changed.map(({ path }) => path),
    [join(root, songs[1]!), join(root, 'Artist 2/New/a.mp3')],
  );
  t.strictSame([again.gone, watched], [[join(root, songs[3]!)], [join(root, 'Artist 2/New')]]);
});

t.test('a folder is not passed over as unchanged if only a cover that is older than its songs has gone', async (t) => {
  const { root, put } = await musicFolder(t, ['Album/cover.jpg']);
  await put('Album/a.mp3', 'song');
  await put('Album/b.mp3', 'song');
  const index = new FileIndex();
  const tree = new FolderTree({ roots: [root], index, onFolder: () => undefined });
  for (const file of (await tree.look()).changed) index.set(file.path, { ...file, song: true });

  rmSync(join(root, 'Album/cover.jpg'));
  const { changed } = await tree.look();
  t.strictSame(changed.map(({ path }) => path).sort(), [join(root, 'Album/a.mp3'), join(root, 'Album/b.mp3')]);
});
