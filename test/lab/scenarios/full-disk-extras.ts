// Real disks fill up while extras are backed up to them, and while they are restored.
import { skip } from '../world.ts'; // first: it runs this file again in a world of its own
import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { Gate } from '../../../storage/gate/gate.ts';
import { caughtUp, fill, musicOn, onDisk, withMusic } from '../../fixtures/backups/backup-disks.ts';
import { EXTRAS, hashesOf, SONGS, withoutBackup } from '../../fixtures/backups/extras.ts';
import { SkippingClock } from '../../fixtures/clocks.ts';
import { hashesIn } from '../../fixtures/computer.ts';

const DISK_BYTES = 8_000_000;
const RETRY_MS = 60_000;
const ALL = { ...SONGS, ...EXTRAS, 'Kites/poster.pdf': Buffer.alloc(2_000_000, 'poster') };

function smallDisk(folder: string): string {
  mkdirSync(folder);
  execFileSync('mount', ['-t', 'tmpfs', '-o', `size=${DISK_BYTES}`, 'tmpfs', folder]);
  return folder;
}

t.test('a full disk changes no original, and the extras follow when there is space', { skip }, async (t) => {
  execFileSync('ip', ['link', 'set', 'lo', 'up']);
  const disk = smallDisk('/run/backup');
  const filler = join(disk, 'of another program');
  const clock = new SkippingClock();
  const laptop = await withMusic(t, 'laptop', SONGS, { clock });
  await laptop.api.post('storage/disks', { folder: disk });
  await caughtUp(laptop);

  // Another program takes the space after it was measured, just as the first extra is about to be written.
  const { perform } = Gate.prototype;
  Gate.prototype.perform = function (call, thread) {
    if (call.name === 'open' && String(call.args[0]).includes('/incoming/')) {
      Gate.prototype.perform = perform;
      t.throws(() => writeFileSync(filler, Buffer.alloc(DISK_BYTES)), { code: 'ENOSPC' });
    }
    return perform.call(this, call, thread);
  };
  await fill(laptop.music, { ...EXTRAS, 'Kites/poster.pdf': ALL['Kites/poster.pdf'] });
  t.match(await caughtUp(laptop), [{ songs: 4, error: null }]);
  t.strictSame(await musicOn(disk), hashesOf(SONGS));
  t.strictSame(await withoutBackup(laptop), ['laptop']);

  rmSync(filler);
  await clock.skip(RETRY_MS);
  t.match(await caughtUp(laptop), [{ state: 'complete' }]);
  t.strictSame(await musicOn(disk), hashesOf(ALL));
  t.strictSame(readdirSync(onDisk(disk, '.spotify-peer/incoming')), []);
  t.strictSame(await withoutBackup(laptop), []);

  const target = smallDisk('/run/target');
  const to = join(target, 'music');
  writeFileSync(join(target, 'videos'), Buffer.alloc(DISK_BYTES - 1_000_000));
  t.match(await laptop.run('restore', '--from', disk, '--to', to), { code: 1 });
  const restored = await hashesIn(to);
  t.has(restored, hashesOf(SONGS), 'the songs come first');
  t.has(hashesOf(ALL), restored, 'no file is left half-written');

  rmSync(join(target, 'videos'));
  t.match(await laptop.run('restore', '--from', disk, '--to', to), { code: 0 });
  t.strictSame(await hashesIn(to), hashesOf(ALL));
  t.strictSame(await hashesIn(laptop.music), hashesOf(ALL));
});
