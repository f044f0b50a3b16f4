// Files that vanish while their neighbours stay: links to another disk, and albums on a pool of drives.
import { cpSync, mkdirSync, realpathSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import t, { type Test } from 'tap';
import { VANISHED_SONGS_MAX } from '../../../../lib/limits.ts';
import { systemClock } from '../../../../lib/time.ts';
import { type Disk, UNKNOWN_DISK } from '../../../../storage/disks/disk.ts';
import { FileIndex } from '../../../../storage/scanner/folders/file-index.ts';
import { FolderTree } from '../../../../storage/scanner/folders/folder-tree.ts';
import { LookSigns } from '../../../../storage/scanner/folders/look-signs.ts';
import { Scanner, type ScannerOptions } from '../../../../storage/scanner/scanner.ts';
import { flac, wav } from '../../../fixtures/audio.ts';
import { eventually } from '../../../fixtures/clients/listener.ts';
import { MemoryFileStore } from '../../../fixtures/file-store.ts';

const SHARE: Disk = { ids: ['192.0.2.1'], isShare: true };
const DRIVE: Disk = { ids: ['sda'], isShare: false };

/** A music folder in which the album Kept stays, and the album Pooled has this many songs. */
function pool(t: Test, songs: number, options: Partial<ScannerOptions> = {}) {
  const root = join(realpathSync(t.testdir({ music: {} })), 'music');
  const at = (name: string): string => join(root, name);
  const write = (name: string, number: number, encode = wav): void => {
    const tags = { title: `Song ${number}`, artist: 'Ada Reed' };
    mkdirSync(dirname(at(name)), { recursive: true });
    writeFileSync(at(name), encode({ seconds: 0.05, frequency: 200 + number, tags }));
  };
  write('Kept/0.wav', 0);
  for (let number = 1; number <= songs; number++) write(`Pooled/${number}.wav`, number);

  const files = new MemoryFileStore();
  const deleted: string[] = [];
  const listener = {
    onFound() {},
    onChanged() {},
    onLost: ({ path }: { path: string }) => void deleted.push(basename(path)),
  };
  const start = async (): Promise<Scanner> => {
    const diskOf = async (): Promise<Disk> => SHARE;
    const scanner = new Scanner({ folders: [root], files, clock: systemClock, diskOf, ...listener, ...options });
    t.teardown(() => scanner.close());
    await scanner.start();
    return scanner;
  };
  const changeWhileStopped = async (change: () => void): Promise<Scanner> => {
    await (await start()).close();
    change();
    return start();
  };
  const failDrive = (): void => renameSync(at('Pooled'), at('../failed'));
  return { root, at, write, files, deleted, start, changeWhileStopped, failDrive };
}

t.test('101 songs that vanish from a share are missing until they return or are given up', async (t) => {
  const { root, at, deleted, start, changeWhileStopped, failDrive } = pool(t, VANISHED_SONGS_MAX + 1);
  await (await changeWhileStopped(failDrive)).close();
  const scanner = await start();
  await scanner.setFolders([root]);
  t.strictSame([scanner.lostPlaces, deleted], [[{ path: root, songs: 101, isAway: false }], []]);

  rmSync(at('../failed/1.wav'));
  renameSync(at('../failed'), at('Pooled'));
  await scanner.setFolders([root]);
  t.strictSame([[...scanner.lostPaths], deleted], [[at('Pooled/1.wav')], []]);
  await scanner.giveUp(root);
  t.strictSame([scanner.lostPlaces, deleted], [[], ['1.wav']]);
});

for (const [where, disk, songs, missing] of [
  ['a share', SHARE, 2, 0],
  ['an unidentified disk', UNKNOWN_DISK, 3, 3],
  ['a known drive', DRIVE, 3, 0],
] as const)
  t.test(`with a limit of two, ${missing} of ${songs} songs that vanish from ${where} are missing`, async (t) => {
    const { deleted, changeWhileStopped, failDrive } = pool(t, songs, {
      vanishedSongsMax: 2,
      diskOf: async () => disk,
    });
    const scanner = await changeWhileStopped(failDrive);
    t.strictSame([scanner.lostPaths.size, deleted.length], [missing, songs - missing]);
  });

t.test('songs are missing from a known drive whose other files may only have been restored, as on exFAT', async (t) => {
  const { at, files, deleted, start, failDrive } = pool(t, 3, { vanishedSongsMax: 2, diskOf: async () => DRIVE });
  await (await start()).close();
  const kept = (await files.get(at('Kept/0.wav')))!;
  await files.put({ ...kept, inode: kept.inode! + 1 }, null);
  failDrive();
  t.strictSame([(await start()).lostPaths.size, deleted], [3, []]);
});

for (const [vanishedSongsMax, expected] of [
  [2, { missing: 0, deleted: ['2.wav', '3.wav', '4.wav'] }],
  [1, { missing: 2, deleted: ['2.wav'] }],
] as const)
  t.test(`a moved and a replaced song don't count towards a limit of ${vanishedSongsMax}`, async (t) => {
    const { at, write, deleted, changeWhileStopped, failDrive } = pool(t, 4, { vanishedSongsMax });
    const scanner = await changeWhileStopped(() => {
      cpSync(at('Pooled/1.wav'), at('Sorted/first.wav'));
      write('Lossless/second.flac', 2, flac);
      write('New/unrelated.wav', 9);
      failDrive();
    });
    t.strictSame({ missing: scanner.lostPaths.size, deleted: deleted.sort() }, expected);
  });

t.test('songs that are deleted from a share while it is watched count as deleted, however many', async (t) => {
  const { deleted, start, failDrive } = pool(t, 3, { vanishedSongsMax: 2 });
  const scanner = await start();
  failDrive();
  t.strictSame(...(await eventually(async () => deleted.length + scanner.lostPaths.size, 3)));
  t.equal(deleted.length, 3);
});

t.test('an event about another file does not mean that vanished songs were watched', async (t) => {
  const { root, at, write, failDrive } = pool(t, 1);
  write('Other/2.wav', 2);
  const index = new FileIndex();
  const signs = new LookSigns();
  const tree = new FolderTree({ roots: [root], index, signs, diskOf: async () => SHARE, onFolder() {} });
  for (const file of (await tree.look()).changed) index.set(file.path, { ...file, song: true });

  failDrive();
  rmSync(at('Other/2.wav'));
  signs.addEvent(root, at('notes.txt'));
  const { vanished } = await tree.look(new Set([root]));
  t.strictSame(
    vanished.map((songs) => [...songs.keys()].sort()),
    [[at('Other/2.wav'), at('Pooled/1.wav')]],
    'and all folders are counted',
  );
});

const needsLinks = { skip: process.platform === 'win32' && 'links to files need a privilege on Windows' };

t.test('songs whose links lead nowhere are missing, until their disk is noticed again', needsLinks, async (t) => {
  const { root, at, write, deleted, start } = pool(t, 0, { diskOf: async () => DRIVE });
  for (const [i, album] of ['One', 'Two', 'Three'].entries()) {
    write(`../usb/${album}.wav`, i + 1);
    mkdirSync(at(album));
    symlinkSync(at(`../usb/${album}.wav`), at(`${album}/${album}.wav`));
  }
  const scanner = await start();
  rmSync(at('Three/Three.wav'));
  renameSync(at('../usb'), at('../drawer'));
  await scanner.setFolders([root]);
  t.strictSame([scanner.lostPlaces, deleted], [[{ path: root, songs: 2, isAway: false }], ['Three.wav']]);

  renameSync(at('../drawer'), at('../usb'));
  scanner.checkPlaces();
  t.strictSame(...(await eventually(async () => scanner.lostPlaces, [])));
});
