// Patterns in ignore files, the songs that they withdraw, and music behind names that begin with a dot.
import { rename, rm, symlink } from 'node:fs/promises';
import { relative } from 'node:path';
import t, { type Test } from 'tap';
import { DOT_FOLDER_LISTINGS_MAX, IGNORE_FILE_BYTES_MAX } from '../../../../lib/limits.ts';
import { systemClock } from '../../../../lib/time.ts';
import { Places } from '../../../../peer/features/uploads/places.ts';
import { ENTRIES_WITHOUT_WORKER } from '../../../../storage/scanner/folders/folder-lister.ts';
import { isSharedWith } from '../../../../storage/scanner/folders/is-shared.ts';
import { Scanner, type ScannerOptions } from '../../../../storage/scanner/scanner.ts';
import { wav } from '../../../fixtures/audio.ts';
import { MemoryFileStore } from '../../../fixtures/file-store.ts';
import { musicFolder } from '../../../fixtures/parts/looked-at-folder.ts';

interface Case {
  readonly files: Readonly<Record<string, string | Buffer>>;
  readonly shared: readonly string[];
  /** A folder ends with a slash, and holds one song. */
  readonly leftOut: readonly string[];
}

const utf16 = (text: string): Buffer => Buffer.from(`\ufeff${text}`, 'utf16le');

const CASES: Readonly<Record<string, Case>> = {
  'a name matches at any depth, in its own case, and only below its file': {
    files: { 'A/.ndignore': 'unsorted\n', 'B/.mpdignore': '*.wav\nunsorted' },
    shared: ['unsorted/a.mp3', 'A/Unsorted 2/a.mp3', 'A/x/Unsorted/a.mp3', 'A/a.wav', 'B/a.mp3'],
    leftOut: ['A/unsorted/', 'A/y/z/unsorted/', 'B/unsorted/', 'B/x/y/z/a.wav'],
  },
  'slashes anchor a pattern or limit it to folders': {
    files: { '.ndignore': '/top\nA/**/demos\nlive*/\n' },
    shared: ['A/top/a.mp3', 'B/demos/a.mp3', 'live.mp3'],
    leftOut: ['top/', 'A/x/y/demos/', 'B/live 1/'],
  },
  'an inner file overrides an outer one': {
    files: { '.ndignore': 'live/\n*.wav\n!keep.wav', 'A/B/.ndignore': '!live/' },
    shared: ['A/B/live/a.mp3', 'A/B/live/CD 1/a.mp3', 'A/keep.wav'],
    leftOut: ['A/live/', 'A/B/live/a.wav'],
  },
  'MPD has no negation, and its empty file means nothing': {
    files: { '.mpdignore': '!New', 'A/.mpdignore': '', 'B/.mpdignore': '*\n' },
    shared: ['New/a.mp3', 'A/a.mp3'],
    leftOut: ['!New/', 'B/'],
  },
  'files are read as any editor saves them': {
    files: {
      'A/.ndignore': utf16('# Entwürfe\r\n  Entwürfe \r\n'),
      'B/.ndignore': utf16('\r\n'),
      'C/.ndignore': Buffer.from('Entwürfe\rx\r', 'latin1'),
      'D/.ndignore': `\ufeff${'Entwürfe'.normalize('NFD')}`,
      'E/.ndignore': Buffer.from('d0e0e7edeee520e820f7e5f0edeee2e8eae8', 'hex'),
    },
    shared: ['A/a.mp3', 'C/a.mp3', 'D/a.mp3', 'E/a.mp3'],
    leftOut: ['A/Entwürfe/', 'B/', 'C/Entwürfe/', 'D/Entwürfe/', 'E/Разное и черновики/'],
  },
  'music behind a dot is named, and the data of programs is not': {
    files: Object.fromEntries(
      ['.git/a.mp3', '.stversions/A/a.mp3', '.Trash-1000/files/a.mp3', '.zfs/a.mp3', '._a.mp3', '.notes/x/a.txt'].map(
        (name) => [name, 'x'],
      ),
    ),
    shared: ['...And Then Rain/a.mp3'],
    leftOut: ['.45 Express/', 'A/.5 The Album/', '.45 Express - Caboose.mp3'],
  },
};

for (const [title, { files, shared, leftOut }] of Object.entries(CASES)) {
  t.test(title, async (t) => {
    const songs = leftOut.map((name) => (name.endsWith('/') ? `${name}CD 1/a.mp3` : name));
    const { root, at, put, look } = await musicFolder(t, [...shared, ...songs]);
    for (const [name, content] of Object.entries(files)) await put(name, content);
    const expected = { shared: shared.toSorted(), leftOut: leftOut.map((name) => name.replace(/\/$/, '')).sort() };
    t.strictSame(await look(), expected);
    for (const name of [...shared, ...songs])
      t.equal(await isSharedWith(at(`${name}/..`), { root }), shared.includes(name) || leftOut.includes(name), name);
  });
}

t.test('a pattern applies to subfolders when it comes and goes, except to those shared by name', async (t) => {
  const named = ['A/old/named/a.wav'];
  const others = ['A/B/C/a.wav', 'A/old/a.mp3'];
  const { at, put, look } = await musicFolder(t, [...named, ...others], ['A/old/named']);
  await Promise.all(Array.from({ length: ENTRIES_WITHOUT_WORKER }, (_, i) => put(`${i}.log`)));
  await look();
  await put('.ndignore', '*.wav\nold');
  for (const asked of [['.'], ['A/B/C'], ['A/old'], []])
    t.strictSame(await look(...asked), { shared: named, leftOut: ['A/B/C/a.wav', 'A/old'] });
  await put('.ndignore', 'old');
  t.strictSame((await look('.')).leftOut, ['A/old']);
  await rm(at('.ndignore'));
  t.strictSame(await look('.'), { shared: [...named, ...others].sort(), leftOut: [] });
});

t.test('an ignore file or a line that cannot be followed is named', async (t) => {
  const { root, put, tree } = await musicFolder(t, ['A/a.mp3', 'A/b.mp3', 'B/a.mp3', 'C/a.mp3']);
  await put('A/.ndignore', '# first\na\0.mp3\n[é-a]\nb.mp3');
  await put('B/.ndignore', '#'.repeat(IGNORE_FILE_BYTES_MAX + 1));
  await put('C/.ndignore', `${'*?'.repeat(30)}x`);
  const { changed, problems } = await tree.look();
  t.equal(changed.length, 3);
  t.strictSame(
    problems.map(({ path, reason }) => `${relative(root, path)[0]} ${reason}`),
    [
      'A has an invalid or too complex pattern on line 2, which is skipped',
      'B is not followed because it is larger than 64 KiB',
      'C has an invalid or too complex pattern on line 1, which is skipped',
    ],
  );
});

t.test('a dot folder is searched only so far, also through a link', async (t) => {
  const wide = Array.from({ length: DOT_FOLDER_LISTINGS_MAX + 1 }, (_, i) => `.wide/${i}/Album/a.mp3`);
  const deep = `.deep/${'d/'.repeat(DOT_FOLDER_LISTINGS_MAX)}a.mp3`;
  const { at, look } = await musicFolder(t, [...wide, deep]);
  await symlink(at('.wide/0'), at('.link'), 'junction');
  t.strictSame(await look(), { shared: [], leftOut: ['.link', '.wide'] });
});

t.test('an upload avoids an ignored folder, and fails if every name is ignored', async (t) => {
  const { root, put } = await musicFolder(t, []);
  await put('.ndignore', 'Demos\nBootleg*');
  t.equal(await new Places(root).folder(['Ada', 'Demos']), 'Ada/Demos (2)');
  await t.rejects(new Places(root).folder(['Bootlegs']), /leaves out "Bootlegs"/);
});

/** A music folder whose songs were shared before it got the patterns `unsorted` and `b.wav`. */
async function sharedBefore(t: Test) {
  const { root, at, put } = await musicFolder(t, []);
  const all = ['a.wav', 'b.wav', 'unsorted/deep/c.wav', 'unsorted/good/d.wav'];
  const add = (name: string): Promise<void> => put(name, wav({ seconds: name.length / 100 }));
  for (const name of all) await add(name);
  const files = new MemoryFileStore();
  const nameOf = (path: string): string => relative(root, path).replaceAll('\\', '/');
  const withdrawn: string[] = [];
  const notices: string[] = [];
  const listener: Pick<ScannerOptions, 'onChanged' | 'onFound' | 'onIgnoredAtStart' | 'onLost'> = {
    onFound() {},
    onChanged() {},
    onLost: ({ path }, cause) => void withdrawn.push(`${nameOf(path)} ${cause?.isLeftOut ? 'left out' : 'deleted'}`),
    onIgnoredAtStart: async (songs) => songs.forEach((count, path) => notices.push(`${nameOf(path)} ${count}`)),
  };
  const start = async (...nested: string[]): Promise<Scanner> => {
    const scanner = new Scanner({ folders: [root, ...nested.map(at)], files, clock: systemClock, ...listener });
    t.teardown(() => scanner.close());
    await scanner.start();
    return scanner;
  };
  await (await start()).close();
  await put('.ndignore', 'unsorted\nb.wav');
  const shared = (): string[] => [...files.files.keys()].map(nameOf).sort();
  return { root, at, put, add, start, shared, withdrawn, notices };
}

t.test('an ignore file applies at the start, also to a song that is in the cloud, and is reported once', async (t) => {
  const { root, at, put, add, start, shared, withdrawn, notices } = await sharedBefore(t);
  await add('unsorted/deep/new.wav');
  await rm(at('b.wav'));
  await put('.b.wav.icloud');
  await (await start()).close();
  t.strictSame(shared(), ['a.wav']);
  t.strictSame(withdrawn.sort(), ['b.wav left out', 'unsorted/deep/c.wav left out', 'unsorted/good/d.wav left out']);

  const scanner = await start();
  await put('.ndignore', '*.wav');
  await scanner.setFolders([root]);
  t.strictSame([shared(), notices], [[], ['.ndignore 3']], 'an edit while it runs needs no notice');
});

t.test('an ignore file on a disk that is connected after the start is reported too', async (t) => {
  const { root, put, start, shared, notices } = await sharedBefore(t);
  await put('.ndignore', 'b.wav');
  await put('unsorted/deep/.nomedia');
  await rename(root, `${root}.away`);
  const scanner = await start();
  await rename(`${root}.away`, root);
  await scanner.setFolders([root]);
  t.strictSame(shared(), ['a.wav', 'unsorted/good/d.wav']);
  t.strictSame(notices.sort(), ['.ndignore 1', 'unsorted/deep/.nomedia 1']);
});

t.test('sharing a folder by name keeps its songs until it is removed', async (t) => {
  const { root, start, shared, notices } = await sharedBefore(t);
  const scanner = await start('unsorted/good');
  t.strictSame(shared(), ['a.wav', 'unsorted/good/d.wav']);
  await scanner.setFolders([root]);
  t.strictSame([shared(), notices], [['a.wav'], ['.ndignore 2']]);
});
