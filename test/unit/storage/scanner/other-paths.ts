// The paths that links give to folders, from a look at real folders to the songs that are listed at each path.
import { mkdir, mkdtemp, realpath, rename, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import t, { type Test } from 'tap';
import { FOLDER_PATHS_MAX } from '../../../../lib/limits.ts';
import { FileStore } from '../../../../storage/file-store.ts';
import { LinkedFiles } from '../../../../storage/linked-files.ts';
import { OperationStore } from '../../../../storage/operation-store.ts';
import { FileIndex } from '../../../../storage/scanner/folders/file-index.ts';
import { FolderTree } from '../../../../storage/scanner/folders/folder-tree.ts';
import { LookSigns } from '../../../../storage/scanner/folders/look-signs.ts';
import { describeFile } from '../../../fixtures/description.ts';
import { openReplica } from '../../../fixtures/replica.ts';

interface Layout {
  /** A file's name, or `link -> target`. */
  readonly entries: readonly string[];
  readonly roots?: readonly string[];
  readonly nested?: readonly string[];
}

async function disk(t: Test, { entries, roots = ['M'], nested = [] }: Layout) {
  const top = await realpath(await mkdtemp(join(tmpdir(), 'other-paths-')));
  t.teardown(() => rm(top, { recursive: true }));
  const at = (name: string): string => join(top, name);
  const nameOf = (path: string): string => relative(top, path).replaceAll('\\', '/');
  async function add(entry: string, content = 'x'): Promise<void> {
    const [name = '', target] = entry.split(' -> ');
    await mkdir(dirname(at(name)), { recursive: true });
    await (target === undefined ? writeFile(at(name), content) : symlink(at(target), at(name), 'junction'));
  }
  for (const entry of entries) await add(entry);

  const { database } = await openReplica(t, OperationStore);
  const files = new FileStore(database);
  const index = new FileIndex();
  const signs = new LookSigns();
  const start = (musicFolders = roots) => ({
    tree: new FolderTree({ roots: musicFolders.map(at), nested: nested.map(at), index, signs, onFolder() {} }),
    linked: new LinkedFiles(database, files),
  });
  let running = start();

  /** @returns the files that would be read, moved or deleted */
  async function look(...asked: string[]): Promise<string[]> {
    for (const folder of asked) signs.addEvent(at(folder));
    const found = await running.tree.look(asked.length > 0 ? new Set(asked.map(at)) : undefined);
    const removed = [...found.gone, ...found.renamed.map(({ from }) => from)];
    for (const path of removed) index.delete(path);
    await running.linked.update(running.tree.otherPaths(found));

    const added = [...found.changed, ...found.renamed.map(({ file }) => file)];
    for (const file of added) index.set(file.path, { ...file, song: true });
    const records = added.map((file) => ({ ...file, readAs: '', problem: null, description: describeFile() }));
    await files.write([...removed.map((path) => ({ path })), ...records.map((file) => ({ path: file.path, file }))]);
    return [
      ...found.changed.map(({ path }) => `read ${nameOf(path)}`),
      ...found.renamed.map(({ file }) => `moved ${nameOf(file.path)}`),
      ...[...found.gone, ...found.lost.keys()].map((path) => `gone ${nameOf(path)}`),
    ].sort();
  }

  async function listed(): Promise<string[]> {
    const folders = await Array.fromAsync(running.linked.songsIn(top, { isDeep: true }));
    return folders.flatMap(([folder, songs]) => songs.map(({ name }) => nameOf(join(folder, name)))).sort();
  }
  const restart = (musicFolders?: string[]): void => void (running = start(musicFolders));
  return { at, add, look, listed, restart, revision: () => running.linked.revision() };
}

t.test('a folder is read once under its real path, and listed at every path, also through two links', async (t) => {
  const entries = ['M/Z/Album/CD/a.mp3', 'M/Best/One -> M/Z/Album', 'M/Kids/All -> M/Best', 'N/Far -> M/Z/Album/CD'];
  const { look, listed } = await disk(t, { entries, roots: ['N', 'M'] });
  t.strictSame(await look(), ['read M/Z/Album/CD/a.mp3']);
  t.strictSame(await listed(), ['M/Best/One/CD/a.mp3', 'M/Kids/All/One/CD/a.mp3', 'M/Z/Album/CD/a.mp3', 'N/Far/a.mp3']);
});

t.test('a link that is added while stopped moves nothing, and paths are known before the first look', async (t) => {
  const { add, look, listed, restart, revision } = await disk(t, { entries: ['Out/a.mp3', 'M/Z/l -> Out'] });
  await look();
  const before = await revision();
  await add('M/A/l -> Out');
  restart();
  t.strictSame(await look(), []);
  const after = await revision();
  t.not(after, before);

  restart();
  t.strictSame([await listed(), await revision()], [['M/A/l/a.mp3', 'M/Z/l/a.mp3'], after]);
});

t.test('songs that are known through a link stay there, until the link goes and they move', async (t) => {
  const { at, look, listed, restart } = await disk(t, { entries: ['N/Z/a.mp3', 'M/l -> N/Z', 'M/own.mp3'] });
  await look();
  restart(['M', 'N']);
  t.strictSame([await look(), await listed()], [[], ['M/l/a.mp3', 'M/own.mp3', 'N/Z/a.mp3']]);

  await rm(at('M/l'));
  t.strictSame([await look('M'), await listed()], [['moved N/Z/a.mp3'], ['M/own.mp3', 'N/Z/a.mp3']]);
});

t.test('songs that are known through a link to another music folder survive every look', async (t) => {
  const { look, listed, restart } = await disk(t, { entries: ['N/Z/a.mp3', 'M/l -> N', 'M/own.mp3'] });
  await look();
  restart(['M', 'N']);
  t.strictSame([await look(), await look('M'), await look()], [[], [], []]);
  t.strictSame(await listed(), ['M/l/Z/a.mp3', 'M/own.mp3', 'N/Z/a.mp3']);
});

t.test('a link leads nowhere once its folder is renamed, and replaces a folder of its name', async (t) => {
  const entries = ['M/A/Old/a.mp3', 'M/Kids/l -> M/A/Old', 'M/Kids/Copy/b.mp3'];
  const { at, add, look, listed } = await disk(t, { entries });
  await look();
  await rename(at('M/A/Old'), at('M/A/New'));
  await look('M/A');
  t.strictSame(await listed(), ['M/A/New/a.mp3', 'M/Kids/Copy/b.mp3']);

  await rm(at('M/Kids/Copy'), { recursive: true });
  await add('M/Kids/Copy -> M/A/New');
  await look('M/Kids');
  t.strictSame(await listed(), ['M/A/New/a.mp3', 'M/Kids/Copy/a.mp3']);
});

t.test('paths stay while the disk that they lead to is unplugged', async (t) => {
  const entries = ['N/Album/a.mp3', 'M/Kids/l -> N/Album'];
  const { at, look, listed, restart } = await disk(t, { entries, roots: ['M', 'N'] });
  await look();
  await rename(at('N'), at('Unplugged'));
  restart();
  await look();
  t.strictSame(await listed(), ['M/Kids/l/a.mp3', 'N/Album/a.mp3']);
});

t.test('a link back to a folder on its own way adds nothing', async (t) => {
  const links = ['M/Kids/up -> M', 'M/Kids/self -> M/Kids', 'M/A/b -> M/B', 'M/B/a -> M/A'];
  const { look, listed } = await disk(t, { entries: ['M/A/a.mp3', 'M/B/b.mp3', 'M/Kids/k.mp3', ...links] });
  await look();
  t.strictSame(await listed(), ['M/A/a.mp3', 'M/A/b/b.mp3', 'M/B/a/a.mp3', 'M/B/b.mp3', 'M/Kids/k.mp3']);
});

t.test('folders that all link to each other get a limited number of paths, the shortest first', async (t) => {
  const names = [...'abcdefghijkl'];
  const links = names.flatMap((from) => names.map((to) => `M/${from}/${to} -> M/${to}`));
  const { look, listed } = await disk(t, { entries: ['M/l/song.mp3', ...links] });
  await look();
  const paths = await listed();
  t.equal(paths.length, FOLDER_PATHS_MAX);
  t.ok(names.slice(0, -1).every((name) => paths.includes(`M/${name}/l/song.mp3`)));
});

t.test('ignore files apply at each path', async (t) => {
  const files = ['M/A/a.mp3', 'M/A/scary.mp3', 'M/A/Demos/d.mp3', 'M/Secret/s.mp3'];
  const links = ['M/Kids/l -> M/A', 'M/Kids/no -> M/A', 'M/Kids/open -> M/Secret'];
  const { add, look, listed } = await disk(t, { entries: [...files, ...links] });
  await add('M/.ndignore', '/Secret');
  await add('M/Kids/.ndignore', 'scary.mp3\nl/Demos\nno');
  await look();
  const inKids = ['M/Kids/l/a.mp3', 'M/Kids/open/s.mp3'];
  t.strictSame(await listed(), ['M/A/Demos/d.mp3', 'M/A/a.mp3', 'M/A/scary.mp3', ...inKids]);
});

t.test("a link to a folder around a music folder doesn't name that music folder", async (t) => {
  const files = ['M/A/a.mp3', 'M/A/Inner/i.mp3', 'Out/Private/p.mp3'];
  const entries = [...files, 'M/l -> M/A', 'M/out -> Out'];
  const { look, listed } = await disk(t, { entries, roots: ['M', 'Out/Private'], nested: ['M/A/Inner'] });
  await look();
  t.strictSame(await listed(), ['M/A/Inner/i.mp3', 'M/A/a.mp3', 'M/l/a.mp3', 'Out/Private/p.mp3']);
});
