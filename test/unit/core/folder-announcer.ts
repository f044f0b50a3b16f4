// The registers for shown folders and libraries follow the file store, on a real database.
import { join, resolve } from 'node:path';
import t, { type Test } from 'tap';
import { Shutdown } from '../../../lib/async/shutdown.ts';
import { VALUE_BYTES_MAX } from '../../../lib/limits.ts';
import { SHOWN_FOLDER_KEY } from '../../../lib/protocol/folder-registers.ts';
import { pathFromBytes } from '../../../lib/system/path-bytes.ts';
import { systemClock } from '../../../lib/time.ts';
import { FolderAnnouncer } from '../../../peer/core/this-computer/marks/announcer.ts';
import { isSameAudience } from '../../../peer/core/this-computer/marks/audience.ts';
import type { Marks } from '../../../peer/core/this-computer/marks/directory-registers.ts';
import { FileStore } from '../../../storage/file-store.ts';
import { OperationStore } from '../../../storage/operation-store.ts';
import type { KnownFile } from '../../../storage/scanner/known-file.ts';
import { describeFile } from '../../fixtures/description.ts';
import { librarySizesIn, shownPathsIn, valuesIn } from '../../fixtures/folder-registers.ts';
import { testTasks } from '../../fixtures/parts/tasks.ts';
import { openReplica } from '../../fixtures/replica.ts';
import { until } from '../../lab/until.ts';

const ROOT = resolve('/home/anna/Music');
const at = (path: string): string => join(ROOT, path);
const FILE = { sizeBytes: 1, mtimeMs: 1, ctimeMs: 1, inode: 1, readAs: '', problem: null, disk: '' };

async function announcing(t: Test, chosen: Partial<Marks>) {
  const { database, store, replica } = await openReplica(t, OperationStore);
  const shutdown = new Shutdown();
  const tasks = testTasks({ shutdown });
  const files = new FileStore(database);
  t.teardown(() => shutdown.run());

  let marks: Marks = { musicFolders: [ROOT], shown: [], libraries: [], secret: 'secret', ...chosen };
  const session = { store, replica, tasks, trouble: () => (error: unknown) => void t.error(error) };
  const announcer = new FolderAnnouncer({
    session,
    files,
    clock: systemClock,
    marks: async () => marks,
    mayBeMoving: async () => false,
  });
  files.onChange((_, paths) => announcer.filesChanged(paths));
  await announcer.update();
  let writes = 0;
  replica.listen({ changed: (changes) => (writes += changes.length) });

  /** @returns the number of registers that the action caused to be written */
  const counting = async (act: () => Promise<unknown>): Promise<number> => {
    writes = 0;
    await act();
    const busy = async (): Promise<number> => (tasks.skipDelays(Infinity), tasks.busy.length);
    await until('the announcer rests', busy, (count) => count === 0);
    return writes;
  };
  const put = (paths: readonly string[], more: Partial<KnownFile> = {}) =>
    counting(() =>
      files.write(
        paths.map(at).map((path) => ({ path, file: { ...FILE, path, description: describeFile(), ...more } })),
      ),
    );
  const remove = (path: string) => counting(() => files.write([{ path: at(path) }]));
  const mark = (changed: Partial<Marks>) => counting(() => ((marks = { ...marks, ...changed }), announcer.update()));
  const setLibraries = (libraries: Marks['libraries']) =>
    counting(() => ((marks = { ...marks, libraries }), announcer.updateLibraries()));
  return { database, store, replica, files, put, remove, mark, setLibraries };
}

t.test('only songs below a shown music folder are announced, by their displayed names', async (t) => {
  const { store, put, mark } = await announcing(t, { musicFolders: [ROOT, at('Private')] });
  const latin1 = pathFromBytes(Buffer.from('Caf\xe9', 'latin1'));
  t.equal(await put(['a.mp3', 'Live/a.mp3', 'Live/m/b.mp3', 'Live/z.mp3', 'Live 2/c.mp3']), 0, 'no marks, no writes');
  await put([`${latin1}/${latin1}.mp3`, 'Private/d.mp3', '../Music 2/e.mp3']);
  await put(['Away/lost.mp3'], { lostFrom: ROOT });
  await put(['Broken/empty.mp3'], { description: null, problem: 'is empty' });

  await mark({ shown: [ROOT] });
  const live = ['Live 2/c.mp3', 'Live/a.mp3', 'Live/m/b.mp3', 'Live/z.mp3'];
  t.strictSame(await shownPathsIn(store), ['Away/lost.mp3', 'Café/Café.mp3', ...live, 'a.mp3']);
  t.equal(await mark({}), 0, 'comparing again writes nothing');

  await mark({ shown: [at('Private')] });
  t.strictSame(await shownPathsIn(store), ['d.mp3'], 'a music folder inside another has its own mark');
});

t.test('a change rewrites only its own piece, also in and beside a large directory', async (t) => {
  const { store, put, remove, mark } = await announcing(t, { shown: [ROOT] });
  const many = Array.from({ length: 1_100 }, (_, i) => `Large/A rather long name for the song number ${i}.mp3`);
  await put(['A.mp3', ...many, 'Z.mp3']);
  const values = await valuesIn(store, 'holding/');
  t.ok(values.length > 8 && values.every(({ byteLength }) => byteLength <= VALUE_BYTES_MAX));

  t.equal(await remove(many[0]!), 1);
  t.equal(await put([many[1]!]), 1, 'a retagged file has another id');
  t.equal(await put(['M.mp3']), 1);
  t.strictSame(await shownPathsIn(store), ['A.mp3', ...many.slice(1), 'M.mp3', 'Z.mp3'].sort());
  t.equal(await mark({}), 0, 'a full comparison agrees');

  await mark({ shown: [] });
  t.strictSame(await valuesIn(store, 'holding/'), []);
});

t.test('the nearest library wins, and announces no names', async (t) => {
  const libraries = [
    { path: at('Small/Snow'), name: 'Christmas' },
    { path: at('Small'), name: 'Kids' },
  ];
  const { store, put, remove } = await announcing(t, { libraries });
  await put(['Small/a.mp3', 'Small/Bears/b.mp3', 'Small/Snow/Bells/c.mp3', 'Smaller/d.mp3']);
  t.strictSame(await librarySizesIn(store), { Kids: 2, Christmas: 1 });
  t.notMatch(String(Buffer.concat(await valuesIn(store, 'holding/'))), /Small|Bears|mp3/);

  await remove('Small/Snow/Bells/c.mp3');
  t.strictSame(await librarySizesIn(store), { Kids: 2 });
});

t.test('making or undoing a library reads only its own files and registers', async (t) => {
  const large = { path: at('Large'), name: 'Large' };
  const { store, files, put, mark, setLibraries } = await announcing(t, { shown: [ROOT], libraries: [large] });
  await put(['Small/a.mp3', 'Small/Snow/b.mp3', ...Array.from({ length: 50 }, (_, i) => `Large/${i}/a.mp3`)]);

  const read = { files: 0, registers: 0 };
  const songsIn = files.songsIn.bind(files);
  files.songsIn = async function* (folder, depth) {
    for await (const found of songsIn(folder, depth)) {
      read.files += found[1].length;
      yield found;
    }
  };
  const registers = store.registers.bind(store);
  store.registers = async function* (prefix) {
    for await (const found of registers(prefix)) {
      read.registers += found.length;
      yield found;
    }
  };
  const costOf = async (libraries: Marks['libraries']): Promise<object> => {
    Object.assign(read, { files: 0, registers: 0 });
    const writes = await setLibraries([large, ...libraries]);
    return { ...read, writes };
  };

  const kids = { path: at('Small'), name: 'Kids' };
  const snow = { path: at('Small/Snow'), name: 'Snow' };
  // Each directory has a register for its library, and one for its names, which also says which library it is in.
  t.strictSame(await costOf([kids]), { files: 2, registers: 2, writes: 4 });
  t.strictSame(await costOf([kids, snow]), { files: 1, registers: 2, writes: 2 });
  t.strictSame(await costOf([snow]), { files: 2, registers: 4, writes: 2 });
  t.strictSame(await librarySizesIn(store), { Large: 50, Snow: 1 });
  t.equal(await mark({}), 0, 'a full comparison agrees');
});

t.test('folders stay shown only in the house that they were shown to', async (t) => {
  const before = { key: 'one', ids: 'a', forgottenAt: 5 };
  const settings = { areOneHouse: (_: string, other: string) => other === 'own' };
  const stays = (change: object, isOpen = false) =>
    isSameAudience(before, { ...before, ...change }, { isOpen, settings });

  t.ok(stays({}, true));
  t.ok(stays({ key: 'own' }), 'it went private, or got a new key');
  t.notOk(stays({ key: 'own' }, true), 'it was opened');
  t.notOk(stays({ key: 'foreign' }), 'the computer joined another');
  t.notOk(stays({ ids: 'a,b' }), 'it was merged with another');
  t.notOk(stays({ ids: '' }), 'the database is new');
  t.notOk(stays({ forgottenAt: 6 }), 'the computer was forgotten');
});

t.test('everything is compared again only if files, marks or registers have changed since they matched', async (t) => {
  const { database, store, replica, files, put, mark } = await announcing(t, { shown: [ROOT] });
  const songsIn = t.capture(files, 'songsIn', files.songsIn);
  const readsFiles = async (): Promise<boolean> => {
    songsIn();
    await mark({});
    return songsIn().length > 0;
  };
  await put(['a.mp3']);
  t.same([await readsFiles(), await readsFiles()], [true, false]);

  // Another store stands for a run that ended before it had announced the file.
  const path = at('b.mp3');
  await new FileStore(database).write([{ path, file: { ...FILE, path, description: describeFile() } }]);
  t.same([await readsFiles(), await readsFiles(), await readsFiles()], [true, true, false]);
  t.strictSame(await shownPathsIn(store), ['a.mp3', 'b.mp3']);

  for await (const operations of store.registers(SHOWN_FOLDER_KEY.prefix({})))
    await replica.write(operations.map(({ key }) => ({ key, value: null })));
  t.same([await readsFiles(), await readsFiles(), await readsFiles()], [true, true, false]);
  t.strictSame(await shownPathsIn(store), ['a.mp3', 'b.mp3']);

  await mark({ shown: [] });
  t.strictSame(await shownPathsIn(store), []);
});
