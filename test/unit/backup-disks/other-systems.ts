// A disk that moves between Linux, macOS and Windows.
import { mkdir, rename } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { DiskPaths } from '../../../peer/backup-disks/disk-paths.ts';
import { describeDrives } from '../../../peer/backup-disks/storage-json.ts';
import { Backup } from '../../../storage/backup-disk/backup.ts';
import { failWith } from '../../fixtures/faults/faulty-disk.ts';
import { temporaryFolder } from '../../fixtures/temporary-folder.ts';
import { writtenDisk } from '../../fixtures/backups/written-disk.ts';

t.test('new names are composed and allowed on Windows, but existing albums stay together', async (t) => {
  const paths = new DiskPaths();
  for (const album of ['Music/R.E.M./Why?', 'Music/Bjo\u0308rk/Post']) paths.addAlbum(album);
  for (const [name, path] of Object.entries({
    'R.E.M./Live: 1/CON.mp3': 'R.E.M/Live_ 1/_CON.mp3',
    'R.E.M./Why?/How?.mp3': 'R.E.M./Why?/How_.mp3',
    'Björk/De\u0301but/Jo\u0301ga.mp3': 'Bjo\u0308rk/Début/Jóga.mp3',
    'Caf\uefe9.mp3': 'Café.mp3',
    '\uf029\uf029/..\\a.mp3': '_/_._a.mp3',
  }))
    t.equal(paths.of(name), `Music/${path}`);
});

t.test("a song under a Mac's spelling restores and counts", { skip: process.platform !== 'linux' }, async (t) => {
  const { backup, restore, restored } = await writtenDisk(t);
  const { root, song } = await backup();
  const name = 'Bjo\u0308rk Jr./"*:<>?|.mp3';
  const onMac = 'Music/Björk Jr\uf029/\uf020\uf021\uf022\uf023\uf024\uf025\uf027.mp3';
  await song(name, 'one');
  await mkdir(join(root, onMac, '..'));
  await rename(join(root, 'Music', name), join(root, onMac));
  await restore();
  t.strictSame(await restored(), { [name]: 'one' });
  const connected = new Backup(root, async () => {});
  await connected.load();
  await connected.inspect(connected.index.songs, { isThorough: true });
  t.match(connected.index.songs, [{ path: onMac, name }]);
  t.notOk(await connected.inspect(connected.index.songs), 'a second inspection changes nothing');
});

t.test('a read-only drive is not offered', async (t) => {
  const writable = await temporaryFolder(t);
  const readOnly = await temporaryFolder(t);
  t.teardown(failWith('EROFS', readOnly, ['access']).resume);
  t.strictSame(
    (await describeDrives([writable, readOnly], [], [])).map(({ path }) => path),
    [writable],
  );
});

t.test('only the drive that a music folder is on is said to have music', async (t) => {
  const top = t.testdir({ media: { usb: {} }, music: {}, 'music 2': {} });
  const drives = ['media', 'media/usb', 'music', 'music 2'].map((name) => join(top, name));
  const described = await describeDrives(drives, [], [join(top, 'media/usb/Albums'), join(top, 'music')]);
  t.strictSame(
    described.map(({ hasMusic }) => hasMusic),
    [false, true, true, false],
  );
});
