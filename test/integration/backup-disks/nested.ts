// Release 0.6 nests the files of a backup that is shared as music, and the computer is then updated.
import { rm } from 'node:fs/promises';
import { join, posix } from 'node:path';
import t from 'tap';
import { IndexFile } from '../../../storage/backup-disk/index-file.ts';
import { caughtUp, fill, onDisk, song } from '../../fixtures/backups/backup-disks.ts';
import { computer, hashesIn } from '../../fixtures/computer.ts';
import { releasedComputer } from '../../fixtures/released-computer.ts';
import { releasedMissing, SIXTH } from '../../fixtures/released.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

/** A deep album reaches the scanner's limit in a few rounds. */
const ALBUM = [...'abcdefghijklmnopqrstuvwxyz'].join('/');

/** Release 0.6 scans this many levels of folders. */
const DEPTH_MAX = 32;

/** Whether release 0.6 finds a file in a shared folder. Both paths are relative to the backup's root. */
function isScanned(path: string, shared: string): boolean {
  const folders = posix.relative(shared, path).split('/').slice(0, -1);
  return folders[0] !== '..' && folders.length <= DEPTH_MAX;
}

t.jobs = 2;
for (const [shared, isEmptied] of [
  ['', true],
  ['Music', false],
] as const) {
  const title = isEmptied ? 'nested songs outlast the trash' : 'nested songs return from the trash';
  t.test(title, { skip: releasedMissing() }, async (t) => {
    const old = await releasedComputer(t, SIXTH, { [`${ALBUM}/1.flac`]: song(1) });
    const before = await hashesIn(old.music);
    const { music: disk } = await home(t);
    const { music: to } = await home(t);
    await old.api.post('storage/disks', { folder: disk });
    await until(
      'the disk has the song',
      () => old.api.get('storage'),
      ({ backupDisks }) => backupDisks[0]?.songs === 1,
    );
    await old.api.post('folders/add', { path: onDisk(disk, shared) });
    await until(
      'nesting has begun',
      () => new IndexFile(onDisk(disk)).read(),
      (entries) => entries.length > 2,
    );
    await rm(join(old.music, 'a'), { recursive: true });
    await fill(old.music, { 'notes.txt': 'An empty folder would pass for an unplugged disk.' });
    // The song also passes through the trash between two rounds, when a scan misses its file in the middle of a move.
    await until(
      'nesting has ended',
      () => new IndexFile(onDisk(disk)).read(),
      (entries) => !entries.some(({ path }) => isScanned(path, shared)),
    );
    await until(
      'the song is in the trash',
      () => old.api.get('trash'),
      ({ total }) => total === 1,
    );
    await old.stop();

    const laptop = await computer(t, 'laptop', old);
    await laptop.run('folders', 'remove', onDisk(disk, shared));
    t.match(await caughtUp(laptop), [{ state: 'complete', heldSongs: 0 }]);
    if (isEmptied) {
      await laptop.api.post('trash/empty', {});
      await caughtUp(laptop);
      t.match(await laptop.run('restore', '--from', disk, '--to', to), { code: 0 });
      // With a second music folder, the first one's name may have become part of the path.
      const restored = Object.entries(await hashesIn(to)).map(([path, hash]) => [path.replace(/^music\//, ''), hash]);
      t.strictSame(restored, Object.entries(before));
    } else {
      t.match(await laptop.run('restore', '--deleted', '--in-place'), { code: 0 });
      await rm(join(old.music, 'notes.txt'));
      // Now and then, release 0.6 writes a round twice, and numbers the second file.
      const restored = Object.entries(await hashesIn(old.music));
      t.strictSame(
        restored.map(([path, hash]) => [path.replace(/ \(\d+\)(?=\.flac$)/, ''), hash]),
        Object.entries(before),
      );
    }
  });
}
