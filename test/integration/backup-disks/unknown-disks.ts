// A backup disk beside music whose drives the system can't name, such as a mergerfs pool.
import { rename } from 'node:fs/promises';
import { basename } from 'node:path';
import t, { type Test } from 'tap';
import { type Disk, UNKNOWN_DISK } from '../../../storage/disks/disk.ts';
import { computer } from '../../fixtures/computer.ts';
import { writeSong } from '../../fixtures/faults/damage.ts';
import { protectionIs } from '../../fixtures/backups/protection.ts';
import { settled } from '../../fixtures/settled.ts';
import { home } from '../../fixtures/whole-peer.ts';

async function nasWith(t: Test, disks: { music: Disk; usb: Disk }) {
  const folders = await home(t);
  const { music: usb } = await home(t);
  await writeSong(folders, 'Rain');
  const diskOf = async (path: string) => (path.startsWith(usb) ? disks.usb : disks.music);
  const start = () => computer(t, 'nas', folders, { diskOf });
  const nas = await start();
  await nas.run('storage', '--full-copy', '--folder', usb);
  await settled(nas);
  return { nas, usb, start, confirm: () => nas.run('storage', '--separate', basename(usb)) };
}

t.test('a confirmed disk counts in the whole house, after a restart, and in a drawer', async (t) => {
  const { nas, usb, start, confirm } = await nasWith(t, { music: UNKNOWN_DISK, usb: UNKNOWN_DISK });
  t.match((await nas.run('safe')).stdout, /^0 of 1 song safe.*\nCan't tell.*\n.*storage --separate/);
  t.notMatch((await confirm()).stdout, /Can't tell/);
  const hall = await computer(t, 'hall', undefined, { cacheBytes: 0 });
  await protectionIs(hall, { songs: 1 });
  t.notMatch(JSON.stringify(await hall.api.get('safe')), nas.music);
  await nas.peer.stop();
  await rename(usb, `${usb} in a drawer`);
  await protectionIs(await start(), { songs: 1 });
});

t.test('a confirmation covers neither a new music folder nor a disk that was forgotten', async (t) => {
  const { nas, usb, confirm } = await nasWith(t, { music: UNKNOWN_DISK, usb: { ids: ['usb'], isShare: false } });
  await confirm();
  await protectionIs(nas, { songs: 1 });
  await nas.run('folders', 'add', (await home(t)).music);
  await protectionIs(nas, { songs: 0 });
  await confirm();
  await protectionIs(nas, { songs: 1 });
  await nas.run('backup-disk', 'forget', basename(usb));
  await nas.run('storage', '--full-copy', '--folder', usb);
  await settled(nas);
  t.match((await nas.run('safe')).stdout, /^0 of 1 song safe.*\nCan't tell/);
});

t.test("a folder on the music's own file system can't be confirmed", async (t) => {
  const pool = { ...UNKNOWN_DISK, volume: 44 };
  const { nas, confirm } = await nasWith(t, { music: pool, usb: pool });
  t.match(await confirm(), { code: 2, stderr: /music's own disk/ });
  await protectionIs(nas, { songs: 0 });
});

t.test('a disk counts by itself once the system can name it', async (t) => {
  const disks = { music: { ids: ['0'], isShare: false }, usb: UNKNOWN_DISK };
  const { nas } = await nasWith(t, disks);
  await protectionIs(nas, { songs: 0 });
  disks.usb = { ids: ['1'], isShare: false };
  await t.resolves(protectionIs(nas, { songs: 1 }));
});
