// Which disk a path is on, with a made-up /proc and /sys.
import { mkdir, rm, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import t from 'tap';
import { payloadsAmong } from '../../../storage/cache/stored-copies.ts';
import { hostOf } from '../../../storage/disks/file-server.ts';
import { linuxDiskOf } from '../../../storage/disks/linux.ts';
import { macDiskOf, remembering } from '../../../storage/disks/system.ts';
import { createTemporaryFolder } from '../../fixtures/temporary-folder.ts';

const FILES = {
  'proc/self/mountinfo': String.raw`1 0 8:1 / / rw shared:1 - ext4 /dev/sda1 rw
2 1 253:0 / /home rw - ext4 /dev/mapper/home rw
3 1 0:40 / /my\040disk rw - btrfs /dev/sdb rw
4 1 0:41 / /nas rw - autofs systemd-1 rw
5 4 0:42 / /nas rw - cifs //192.0.2.8/music rw,addr=192.0.2.7
6 1 7:0 / /image rw - vfat /dev/loop0 rw
7 1 0:43 / /cloud rw - fuse.rclone drive: rw
8 1 0:44 / /pool rw - fuse.mergerfs a:b rw
9 1 0:45 / /volume1 rw - btrfs /dev/mapper/my--vg-volume_1 rw
10 1 0:46 / /volume2 rw - btrfs /dev/my-vg/volume_1 rw`,
  'sys/dm-0/dm/name': 'my--vg-volume_1\n',
  'sys/sda/sda1/partition': '1',
  'sys/sda/sda2/partition': '2',
  'sys/sdb/size': '1',
  'sys/loop0/loop/backing_file': '/my disk/image\n',
};
const LINKS = {
  'sys/dm-0/slaves/sda2': 'sys/sda/sda2',
  'sys/dev/block/8:1': 'sys/sda/sda1',
  'sys/dev/block/253:0': 'sys/dm-0',
  'sys/dev/block/7:0': 'sys/loop0',
  'sys/class/block/dm-0': 'sys/dm-0',
  'sys/class/block/sdb': 'sys/sdb',
};

const skip = process.platform === 'win32' && 'Windows allows no colons in file names';

t.test('partitions, volumes and images lead to their drive, and shares to their server', { skip }, async (t) => {
  const root = createTemporaryFolder('disks-');
  t.teardown(() => rm(root, { recursive: true }));
  for (const path of Object.keys({ ...FILES, ...LINKS })) await mkdir(dirname(join(root, path)), { recursive: true });
  for (const [path, text] of Object.entries(FILES)) await writeFile(join(root, path), text);
  for (const [path, target] of Object.entries(LINKS)) await symlink(join(root, target), join(root, path), 'junction');
  for (const [path, ids, isShare] of [
    ['/nasty', ['sda'], false],
    ['/home/anna', ['sda'], false],
    ['/my disk', ['sdb'], false],
    ['/image/copies', ['sdb'], false],
    ['/nas/jazz', ['192.0.2.7'], true],
    ['/cloud', [], true],
    ['/pool', [], false],
    ['/volume1', ['sda'], false],
    ['/volume2', ['sda'], false],
  ] as const)
    t.strictSame(await linuxDiskOf(path, root), { ids, isShare }, path);
});

t.test("a share's server is found in each system's notation", async (t) => {
  const sources = ['//anna@nas._smb._tcp.local/music', '\\\\nas\\music', 'anna@nas:/music', '[fd00::1]:/a', 'C:\\a'];
  t.strictSame(sources.map(hostOf), ['nas.local', 'nas', 'nas', 'fd00::1', undefined]);
});

t.test("a Mac's exFAT, FAT and NTFS volumes are disks, not shares", async (t) => {
  for (const source of ['/dev/disk4s1', 'exfat://disk4s1/My Disk', 'fat://disk4s1/A', 'ntfs://disk4s1/A']) {
    const run = async (_: string, args: readonly string[]) =>
      args.join() === 'info,disk4s1' ? '   Part of Whole:   disk4\n' : `Filesystem\n${source} 10 5 5 50% /Volumes/A\n`;
    t.strictSame(await macDiskOf('/Volumes/A', run), { ids: ['disk4'], isShare: false }, source);
  }
});

t.test("the ._ files that a Mac leaves on exFAT aren't songs", async (t) => {
  const payload = 'ab'.repeat(16);
  t.strictSame(payloadsAmong([`${payload}.chunks`, `._${payload}.chunks`]), [payload]);
});

t.test('a failure to identify a disk is retried soon, and an answer is kept', async (t) => {
  let seconds = 0;
  const askedAt: number[] = [];
  const ask = async () => {
    if (askedAt.push(seconds) < 3) throw new Error('timed out');
    return { ids: ['1'], isShare: false };
  };
  const diskOf = remembering(ask, { now: () => seconds * 1_000 });
  for (; seconds < 600; seconds += 10) await diskOf(import.meta.dirname);
  t.strictSame(askedAt, [0, 30, 90]);
});
