// Every folder that can't be read is reported with its reason, for as long as that lasts.
import fs from 'node:fs';
import { rm } from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import { relative } from 'node:path';
import t, { type Test } from 'tap';
import { blockDevices } from '../../../../storage/gate/block-devices.ts';
import { FolderWatch } from '../../../../storage/scanner/folders/folder-watch.ts';
import { causeOf, warningsFor } from '../../../../storage/scanner/folders/unreadable-folders.ts';
import { musicFolder } from '../../../fixtures/parts/looked-at-folder.ts';
import { refusedFolders } from '../../../fixtures/faults/refused-folders.ts';
import { replace } from '../../../fixtures/replace.ts';

const DENIED = { code: 'EACCES' };

async function setUp(t: Test, files: readonly string[], nested: readonly string[] = []) {
  const music = await musicFolder(t, files, nested);
  const refused = refusedFolders(t);
  /** @returns a line for each reported folder, with its cause */
  const report = async (...asked: string[]): Promise<string[]> => {
    const { unreadableFolders } = await music.tree.look(asked.length > 0 ? new Set(asked.map(music.at)) : undefined);
    const nameOf = (path: string): string => relative(music.root, path).replaceAll('\\', '/') || '.';
    return unreadableFolders.map(({ path, reason }) => `${nameOf(path)} ${causeOf(reason)}`);
  };
  return { ...music, refused, report };
}

t.test('folders are reported at any depth, but only those with known songs count as missing', async (t) => {
  const { root, at, put, look, tree, refused, report } = await setUp(t, ['Known/a.mp3']);
  await look();
  await put('A/B/New/b.mp3');
  refused.set(at('Known'), DENIED).set(at('A/B/New'), { code: 'EIO' });
  t.strictSame(await report(), ['A/B/New disk-error', 'Known permission']);
  t.match(await tree.look(), { gone: { length: 0 }, rootProblems: { length: 1, 0: { path: at('Known') } } });
  t.strictSame(await report('A'), ['A/B/New disk-error', 'Known permission'], 'a look elsewhere keeps them');
  refused.set(root, DENIED);
  t.strictSame(await report(), ['. permission'], 'a folder stands for those inside it');
  refused.clear();
  t.strictSame(await report('.'), []);
});

t.test('a report ends when the folder is readable or gone, which is noticed without an event', async (t) => {
  const { at, tree, refused, report } = await setUp(t, ['Empty/notes.txt', 'A/B/New/b.mp3']);
  refused.set(at('A/B/New'), DENIED);
  await report();
  refused.set(at('Empty'), DENIED);
  await report('Empty');
  t.strictSame(await report('.'), ['A/B/New permission', 'Empty permission']);
  t.ok(tree.places().includes(at('Empty')));
  t.equal(await tree.needsLook(at('Empty')), false);
  refused.delete(at('Empty'));
  t.equal(await tree.needsLook(at('Empty')), true);
  t.strictSame(await report('Empty'), ['A/B/New permission']);
  await rm(at('A'), { recursive: true });
  t.strictSame(await report('.'), []);
});

t.test('a folder that can be listed but not entered is reported instead of its files', async (t) => {
  const { at, tree, refused, report } = await setUp(t, ['Album/a.mp3', 'Album/Disc 2/b.mp3']);
  refused.set(at('Album'), { ...DENIED, isListable: true });
  t.strictSame(await report(), ['Album permission']);
  t.match((await tree.look()).problems, [{ isOfFolder: true }, { isOfFolder: true }]);
  t.equal(await tree.needsLook(at('Album')), false);
});

t.test('ignored folders and those of the system cause no warning, unless they are shared by name', async (t) => {
  const system = ['lost+found', 'System Volume Information', '$RECYCLE.BIN', '.Trashes', '#recycle', 'A/@eaDir'];
  const folders = [...system, 'A/Private', 'Song.band', 'B/Private', 'Muted/Inside'];
  const files = [...folders.map((folder) => `${folder}/a.mp3`), 'Muted/.nomedia'];
  const { at, put, refused, report } = await setUp(t, files, ['B/Private']);
  await put('.ndignore', 'Private/');
  for (const folder of folders) refused.set(at(folder), DENIED);
  t.strictSame(await report(), ['B/Private permission']);
});

t.test(
  "on a Mac, the advice for Apple Music's folder names its own setting",
  { skip: process.platform === 'win32' },
  async (t) => {
    const { at, tree, refused, report } = await setUp(t, ['Music/Music/Media/a.mp3', 'Documents/b.mp3']);
    refused.set(at('Music/Music'), { code: 'EPERM' }).set(at('Documents'), { code: 'EPERM' });
    replace(t, process, 'platform', 'darwin');
    // A Mac has no list of block devices, so the disk would seem to have been pulled.
    replace(t, blockDevices, 'wasPulled', () => false);
    t.strictSame(await report(), ['Documents macos-files', 'Music/Music macos-media']);
    t.match((await tree.look()).unreadableFolders[1]?.reason, /Privacy & Security > Media & Apple Music\)$/);
  },
);

t.test('a folder that may not be read is no failure of watching', async (t) => {
  t.teardown(syncBuiltinESMExports);
  replace(t, fs, 'watch', () => {
    throw Object.assign(new Error('permission denied'), DENIED);
  });
  syncBuiltinESMExports();
  const failures: string[] = [];
  const watch = new FolderWatch({
    recursive: false,
    onEvent() {},
    onOverflow() {},
    onFailure: (code) => failures.push(code),
  });
  watch.add({ path: '/music/Private', isTreeTop: false });
  t.strictSame(failures, []);
});

t.test('many folders cause a few warnings, once', async (t) => {
  const folders = Array.from({ length: 2_000 }, (_, i) => ({ path: `/music/${i}`, reason: 'cannot be read' }));
  t.match(warningsFor(folders, []).map(String), { length: 4, 0: '/music/0 cannot be read', 3: '1,997 more folders' });
  t.strictSame(warningsFor(folders, folders), []);
});
