// After the first search for mixes, only the folders in which a stored file has changed are read again.
import { basename, dirname, join, resolve } from 'node:path';
import t from 'tap';
import { MixFolders } from '../../../peer/features/imports/following/mix-folders.ts';

/** Each file's name is also the name of its album. */
const filesIn = (folder: string, albums: string): string[] => [...albums].map((album) => join(resolve(folder), album));

function library(initial: readonly string[]) {
  const stored = new Set(initial);
  const read: string[] = [];
  const disk = { isBroken: false };
  let listener = (_payloads: never[], _paths: readonly string[]): void => undefined;

  const mixes = new MixFolders({
    onChange: (each: typeof listener) => void (listener = each),
    paths: () => [[...stored]],
    songsIn: (folder: string) => [
      [folder, [...stored].filter((path) => dirname(path) === folder).map((path) => ({ name: basename(path) }))],
    ],
    getMany: async (paths: readonly string[]) => {
      if (disk.isBroken) throw new Error('disk error');
      read.push(...paths);
      return paths.map((path) => ({ path, description: { tags: { album: basename(path) } } }));
    },
  } as never);

  const add = (paths: readonly string[]): void => {
    for (const path of paths) stored.add(path);
    listener([], paths);
  };
  const names = async (): Promise<string[]> => (await mixes.all()).map((path) => basename(path));
  return { add, names, read, disk };
}

t.test('only changed folders are read again', async (t) => {
  const { add, names, read } = library([...filesIn('/Wedding', 'abcde'), ...filesIn('/Party', 'abcd')]);
  t.strictSame(await names(), ['Wedding']);

  read.length = 0;
  t.strictSame([await names(), read], [['Wedding'], []]);
  add(filesIn('/Party', 'e'));
  t.strictSame([await names(), read], [['Party', 'Wedding'], filesIn('/Party', 'abcde')]);
});

t.test('no change is lost in a large scan, or to a failed read', async (t) => {
  const { add, names, disk } = library([]);
  await names();
  add([...Array.from({ length: 2_000 }, (_, i) => filesIn(`/${i}`, 'a')).flat(), ...filesIn('/Wedding', 'abcde')]);
  t.strictSame(await names(), ['Wedding']);

  add(filesIn('/Party', 'abcde'));
  disk.isBroken = true;
  await t.rejects(names(), /disk error/);
  disk.isBroken = false;
  t.strictSame(await names(), ['Party', 'Wedding']);
});
