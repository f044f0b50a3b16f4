// The scanner knows the playlist files in the music folders, so offering them lists no folder.
import fs, { mkdirSync, realpathSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { dirname, join, relative, sep } from 'node:path';
import t, { type Test } from 'tap';
import { systemClock } from '../../../../lib/time.ts';
import { readPlaylistBytes } from '../../../../peer/library/playlist-bytes.ts';
import { PlaylistFiles } from '../../../../peer/library/playlist-files.ts';
import { GatedWatch } from '../../../../storage/scanner/folders/gated-watch.ts';
import { Scanner, type ScannerOptions } from '../../../../storage/scanner/scanner.ts';
import { wav } from '../../../fixtures/audio.ts';
import { eventually } from '../../../fixtures/clients/listener.ts';
import { MemoryFileStore } from '../../../fixtures/file-store.ts';
import { recordCalls, replace } from '../../../fixtures/replace.ts';
import { temporaryFolder } from '../../../fixtures/temporary-folder.ts';

const hasLinks = { skip: process.platform === 'win32' };

function folderWith(t: Test, files: Record<string, string | Buffer>): string {
  const top = realpathSync(temporaryFolder(t));
  for (const [path, contents] of Object.entries(files)) {
    mkdirSync(dirname(join(top, path)), { recursive: true });
    writeFileSync(join(top, path), contents);
  }
  return top;
}

/** A scanner that hasn't started. @param names the music folders, below `top` */
function scannerOf(t: Test, top: string, names = ['.'], options: Partial<ScannerOptions> = {}) {
  const folders = names.map((name) => join(top, name));
  const listener = { onFound: () => {}, onChanged: () => {}, onLost: () => {} };
  const scanner = new Scanner({ folders, files: new MemoryFileStore(), clock: systemClock, ...listener, ...options });
  t.teardown(() => scanner.close());
  const unused = () => Promise.reject(new Error('not asked for'));
  const playlists = new PlaylistFiles({ folders: () => folders, scanner, files: {} as never, catalog: unused });
  const offered = async () => (await playlists.offered()).map((path) => relative(top, path).replaceAll(sep, '/'));
  return { scanner, playlists, offered };
}

t.test('hidden and ignored files and conflict copies are left out', async (t) => {
  const leftOut = ['secret.m3u', '._a.m3u', 'Lists/a.sync-conflict-20240301-180500-ABCDEFG.m3u'];
  const folders = ['.stversions', '@eaDir', 'Drafts/below', 'Phone', 'Private', 'Lists'];
  const root = folderWith(t, {
    '.ndignore': 'Drafts/\nsecret.m3u\n',
    'Phone/.nomedia': '',
    'Private/.ndignore': '',
    ...Object.fromEntries([...leftOut, ...folders.map((folder) => `${folder}/a.m3u`)].map((path) => [path, ''])),
  });
  const { scanner, offered } = scannerOf(t, root);
  await scanner.start();
  t.strictSame(await offered(), ['Lists/a.m3u']);

  writeFileSync(join(root, '.ndignore'), '*.m3u\n');
  await scanner.playlistPaths(root);
  t.strictSame(await offered(), [], 'a new rule applies to unchanged subfolders');
});

t.test('only playlist files in the music folders are offered and read', async (t) => {
  const top = folderWith(t, { 'private.m3u': '', 'music/a.m3u': 'a.mp3', 'music/a.txt': '', 'music/more/b.PLS': '' });
  const { scanner, playlists, offered } = scannerOf(t, top, ['missing', 'music', 'music/more']);
  await scanner.start();
  t.strictSame(await offered(), ['music/a.m3u', 'music/more/b.PLS'], 'those of one folder, though another is missing');
  t.ok((await scanner.playlistPaths()).isAnyFolderAway);
  t.equal(Buffer.from(await playlists.read(join(top, 'music/a.m3u'))).toString(), 'a.mp3');
  for (const path of ['private.m3u', 'music/../private.m3u', 'music/a.txt'])
    await t.rejects(playlists.read(`${top}/${path}`), { code: 'NOT_FOUND' }, path);
});

t.test('links are not followed, except for a music folder that is one', hasLinks, async (t) => {
  const top = folderWith(t, { 'private/diary.m3u': '', 'disk/A/a.txt': '', 'disk/B/Album/CD1/b.m3u': '' });
  symlinkSync(join(top, 'disk'), join(top, 'music'));
  symlinkSync(join(top, 'private/diary.m3u'), join(top, 'disk/link.m3u'));
  symlinkSync(join(top, 'private'), join(top, 'disk/Private'));
  // The scanner finds this album through the link first.
  symlinkSync(join(top, 'disk/B/Album'), join(top, 'disk/A/Favourite'));
  const { scanner, offered } = scannerOf(t, top, ['music']);
  await scanner.start();
  t.strictSame(await offered(), ['music/B/Album/CD1/b.m3u']);
  t.strictSame(await scanner.playlistPaths(), { paths: [join(top, 'disk/B/Album/CD1/b.m3u')], isAnyFolderAway: false });
  await t.rejects(readPlaylistBytes(join(top, 'disk/link.m3u')), { code: 'BAD_USAGE' });
});

t.test('offering and reading list no folder', async (t) => {
  const root = folderWith(t, { 'Lists/a.m3u': '', 'Album/notes.txt': '' });
  t.teardown(syncBuiltinESMExports);
  const listings = recordCalls(t, fs.promises, 'readdir');
  syncBuiltinESMExports();
  // macOS may report the files that were just written.
  replace(t, GatedWatch.prototype, 'add', async () => undefined);

  const { scanner, playlists, offered } = scannerOf(t, root);
  await scanner.start();
  t.ok(listings.splice(0).length >= 3, 'the listings of the scan are counted');
  t.strictSame(await offered(), ['Lists/a.m3u']);
  await playlists.read(join(root, 'Lists', 'a.m3u'));
  t.strictSame(listings, []);
});

t.test('added, renamed and removed files are noticed', async (t) => {
  const root = folderWith(t, { 'Lists/a.m3u': '' });
  const { scanner, offered } = scannerOf(t, root);
  await scanner.start();

  writeFileSync(join(root, 'b.m3u'), '');
  t.same(...(await eventually(offered, ['Lists/a.m3u', 'b.m3u'])));
  renameSync(join(root, 'Lists'), join(root, 'Mixes'));
  t.same(...(await eventually(offered, ['Mixes/a.m3u', 'b.m3u'])));
  rmSync(join(root, 'Mixes', 'a.m3u'));
  t.same(...(await eventually(offered, ['b.m3u'])));
});

t.test('a new file on a share that reports no changes can be read by its path', async (t) => {
  replace(t, GatedWatch.prototype, 'add', async () => undefined);
  const root = folderWith(t, { 'a.m3u': '' });
  const { scanner, playlists } = scannerOf(t, root);
  await scanner.start();

  mkdirSync(join(root, 'New', 'Lists'), { recursive: true });
  writeFileSync(join(root, 'New', 'Lists', 'b.m3u'), 'b.mp3');
  t.equal(Buffer.from(await playlists.read(join(root, 'New', 'Lists', 'b.m3u'))).toString(), 'b.mp3');
});

t.test('an early request waits for the first look, but not until the songs are read', async (t) => {
  const root = folderWith(t, { 'a.m3u': '', 'a.wav': wav() });
  let release = (): void => undefined;
  const held = new Promise<void>((resolve) => (release = resolve));
  const { scanner, offered } = scannerOf(t, root, ['.'], { background: { run: (_kind, work) => held.then(work) } });

  const early = offered();
  const started = scanner.start();
  t.strictSame(await early, ['a.m3u']);
  t.match(scanner.progress, { scanning: true, songs: 0 });
  release();
  await started;
});

t.test('a scanner that never looked does not claim that there are no playlists', async (t) => {
  const { scanner, offered } = scannerOf(t, folderWith(t, { 'a.m3u': '' }));
  const refused = t.rejects(offered(), { code: 'CLOSED' });
  await scanner.close();
  await refused;
});
