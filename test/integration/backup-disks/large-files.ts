// The order in which a backup and a restore read large files.
import { join } from 'node:path';
import t from 'tap';
import { DiskRestore, planDiskRestore } from '../../../peer/recovery/disk/disk-restore.ts';
import { RestoreJob } from '../../../peer/recovery/restore-job.ts';
import { callInPool } from '../../../storage/gate/calls.ts';
import { BLOCK_BYTES_MAX, routeCalls } from '../../../storage/gate/fs.ts';
import { gateOf } from '../../../storage/gate/gates.ts';
import { caughtUp, withMusic } from '../../fixtures/backups/backup-disks.ts';
import { hashesIn } from '../../fixtures/computer.ts';
import { settled } from '../../fixtures/settled.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { wav } from '../../lab/music.ts';

t.test('a backup and a restore read each large song to its end before the next', async (t) => {
  const songs = ['Hail', 'Rain', 'Sleet', 'Snow'].map((title) => [
    `${title}.wav`,
    wav({ title, artist: 'Noise', album: 'Static' }, title, 3 * BLOCK_BYTES_MAX),
  ]);
  const laptop = await withMusic(t, 'laptop', Object.fromEntries(songs));
  await settled(laptop);
  const turns: string[] = [];
  routeCalls((path) => ({
    run: (call) => {
      const name = String(path);
      if (call.name === 'read' && name.endsWith('.wav') && turns.at(-1) !== name) turns.push(name);
      return gateOf(path)?.run(call) ?? callInPool(call);
    },
  }));

  const disk = join((await home(t)).music, 'RED');
  await laptop.api.post('storage/disks', { folder: disk });
  await caughtUp(laptop);
  t.equal(turns.splice(0).length, songs.length);

  const { music, data } = await home(t);
  await new RestoreJob(new DiskRestore(await planDiskRestore({ from: disk, to: music }, []), data)).finished;
  t.equal(turns.length, songs.length);
  t.strictSame(await hashesIn(music), await hashesIn(laptop.music));
});
