// What the file systems of Windows and macOS do differently, imitated on whatever system runs the tests.
import fs, {
  mkdirSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  truncateSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { basename, dirname, join, relative } from 'node:path';
import t, { type Test } from 'tap';
import { systemClock } from '../../../../lib/time.ts';
import { outlastingLocks, RENAME_LOCKED } from '../../../../storage/gate/locks.ts';
import { FileIndex } from '../../../../storage/scanner/folders/file-index.ts';
import { FolderTree } from '../../../../storage/scanner/folders/folder-tree.ts';
import { Scanner, type ScannerOptions } from '../../../../storage/scanner/scanner.ts';
import { wav } from '../../../fixtures/audio.ts';
import { MemoryFileStore } from '../../../fixtures/file-store.ts';
import { until } from '../../../lab/until.ts';

const LONG_AGO = new Date('2020-01-01');

function write(path: string, seconds = 0.2): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, wav({ seconds }));
  utimesSync(path, LONG_AGO, LONG_AGO);
}

/** Replaces a function of node:fs for one test. */
function replace(t: Test, object: any, name: string, wrap: (original: any) => unknown): void {
  const original = object[name];
  object[name] = wrap(original);
  syncBuiltinESMExports();
  t.teardown(() => {
    object[name] = original;
    syncBuiltinESMExports();
  });
}

async function scan(t: Test, folder: string, options: Partial<ScannerOptions>) {
  const troubles: string[] = [];
  const files = options.files ?? new MemoryFileStore();
  const listener = { onFound() {}, onChanged() {}, onLost() {}, onTrouble: (line: string) => troubles.push(line) };
  const scanner = new Scanner({ folders: [folder], files, clock: systemClock, ...listener, ...options });
  t.teardown(() => scanner.close());
  await scanner.start();
  const songs = async () => {
    const paths: string[] = [];
    for await (const some of files.outlines())
      for (const { path, description } of some)
        if (description) paths.push(relative(folder, path).replaceAll('\\', '/'));
    return paths.sort().join(' ');
  };
  return { scanner, troubles, songs };
}

for (const [what, idOf] of [
  ['64-bit ids that round to the same double', (album: bigint) => (200n << 48n) + 100_000n + album],
  ['no ids at all', () => 0n],
] as const) {
  t.test(`every album is found on a disk with ${what}`, async (t) => {
    const folder = t.testdir();
    for (let album = 0; album < 20; album++) write(join(folder, `Album ${album}`, 'song.wav'), 0.01);
    replace(t, fs.promises, 'stat', (stat) => async (path: string, options?: { bigint: boolean }) => {
      const stats = await stat(path, options);
      const album = /Album (\d+)$/.exec(path)?.[1];
      if (album !== undefined) stats.ino = options?.bigint ? idOf(BigInt(album)) : Number(idOf(BigInt(album)));
      return stats;
    });
    const { changed } = await new FolderTree({ roots: [folder], index: new FileIndex(), onFolder() {} }).look();
    t.equal(changed.length, 20);
  });
}

t.test('one recursive watch covers a music folder, and one more each linked folder', async (t) => {
  const top = realpathSync(t.testdir());
  const folder = join(top, 'music');
  write(join(folder, 'Artist', 'Album', 'a.wav'));
  write(join(top, 'elsewhere', 'Album', 'b.wav'), 0.3);
  symlinkSync(join(top, 'elsewhere'), join(folder, 'link'), 'junction');
  const watches = new Map<string, (type: string, name: string | null) => void>();
  replace(t, fs, 'watch', () => (path: string, { recursive }: { recursive: boolean }, listener: () => void) => {
    t.ok(recursive);
    watches.set(path, listener);
    return { on() {}, close: () => watches.delete(path) };
  });
  const { songs } = await scan(t, folder, { platform: 'win32' });
  t.same([...watches.keys()], [folder, join(folder, 'link')]);
  const expect = (wanted: string) =>
    t.resolves(
      until(wanted, songs, (found) => found === wanted),
      wanted,
    );

  write(join(folder, 'Artist', 'New', 'CD 1', 'c.wav'), 0.4);
  watches.get(folder)?.('rename', join('Artist', 'New', 'CD 1', 'c.wav'));
  await expect('Artist/Album/a.wav Artist/New/CD 1/c.wav link/Album/b.wav');
  renameSync(join(folder, 'Artist'), join(folder, 'Band'));
  watches.get(folder)?.('rename', 'Band');
  await expect('Band/Album/a.wav Band/New/CD 1/c.wav link/Album/b.wav');
  rmSync(join(folder, 'Band', 'Album', 'a.wav'));
  watches.get(folder)?.('rename', null);
  await expect('Band/New/CD 1/c.wav link/Album/b.wav');
});

t.test('online-only files are skipped and counted, unless they are asked for or were shared before', async (t) => {
  const folder = realpathSync(t.testdir());
  write(join(folder, 'here.wav'), 1);
  write(join(folder, 'cloud.wav'), 2);
  replace(t, fs.promises, 'stat', (stat) => async (path: string, options?: object) => {
    const stats = await stat(path, options);
    return basename(path).startsWith('cloud') ? Object.assign(stats, { blocks: 0 }) : stats;
  });
  const files = new MemoryFileStore();
  const start = async (options: Partial<ScannerOptions>) => {
    const { scanner, songs, troubles } = await scan(t, folder, { files, platform: 'darwin', ...options });
    await scanner.close();
    return [await songs(), troubles.length, scanner.problems().map(({ reason }) => reason)];
  };
  t.same(await start({}), ['here.wav', 1, ['is stored only in the cloud']]);
  t.same(await start({ cloudFiles: true }), ['cloud.wav here.wav', 0, []]);
  t.same(await start({}), ['cloud.wav here.wav', 0, []], 'a song that was moved to the cloud stays');
  truncateSync(join(folder, 'cloud.wav'), statSync(join(folder, 'cloud.wav')).size - 2);
  t.same(await start({}), ['here.wav', 1, ['is stored only in the cloud']], 'until it changes there');
  t.same(
    await start({ platform: 'linux' }),
    ['cloud.wav here.wav', 0, []],
    'on Linux, only network mounts report no blocks',
  );
});

t.test('a rename waits for a virus scanner on Windows, and gives up in the end', async (t) => {
  const attempts = async (code: string, failures: number) => {
    let count = 0;
    const failing = async () => {
      if (++count <= failures) throw Object.assign(new Error(code), { code });
    };
    const result = await outlastingLocks(failing, RENAME_LOCKED, async () => {})().then(
      () => 'renamed',
      (error) => error.code,
    );
    return [result, count];
  };
  t.same(await attempts('EPERM', 3), ['renamed', 4]);
  t.same(await attempts('EBUSY', Infinity), ['EBUSY', 9]);
  t.same(await attempts('ENOENT', 1), ['ENOENT', 1]);
});
