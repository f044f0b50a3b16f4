// How backup disks, and computers that are switched off, count in reports.
import { rename } from 'node:fs/promises';
import { basename } from 'node:path';
import t, { type Test } from 'tap';
import type { PeerOptions } from '../../../peer/core/options.ts';
import { systemDisks } from '../../../storage/disks/system.ts';
import { SkippingClock } from '../../fixtures/clocks.ts';
import { type Computer, computer } from '../../fixtures/computer.ts';
import { writeSong } from '../../fixtures/faults/damage.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { protectionIs } from '../../fixtures/backups/protection.ts';
import { home } from '../../fixtures/whole-peer.ts';

const DAY_MS = 86_400_000;

async function withSong(t: Test, name: string, options: Partial<PeerOptions> = {}): Promise<Computer> {
  const folders = await home(t);
  await writeSong(folders, `Song of ${name}`);
  return computer(t, name, folders, options);
}

t.test('a single computer is offered a backup disk, which counts until it has been away for 30 days', async (t) => {
  const clock = new SkippingClock();
  const { music: usb } = await home(t);
  let laptop = await withSong(t, 'laptop');
  t.match((await laptop.run('status')).stdout, /0 of 1 song safe.*\n.*To add a backup disk/);
  t.notMatch((await laptop.run('storage', '--full-copy', '--folder', usb)).stdout, /own disk/);
  await protectionIs(laptop, { songs: 1 });
  t.match((await laptop.api.get('safe')).machines, [{ only: 1, onlyUnsafe: 0 }]);
  t.equal((await laptop.api.get('safe')).protected, 0, 'the older field is still about computers');
  t.match((await laptop.run('safe', 'laptop')).stdout, /The disk alone can restore 1 of them/);

  await rename(usb, `${usb} unplugged`);
  await laptop.peer.stop();
  await writeSong(laptop, 'Bought later');
  await clock.skip(29 * DAY_MS);
  laptop = await computer(t, 'laptop', laptop, { clock });
  t.match((await laptop.run('safe')).stdout, /^1 of 2 songs safe.*\nThe backup disk is unplugged \(last seen \d/);
  t.match((await laptop.api.get('safe')).machines, [{ only: 2, onlyUnsafe: 1 }], 'the unplugged disk has one song');
  t.match((await laptop.run('safe', 'laptop')).stdout, /The disk alone can restore 1 of them/);
  await clock.skip(2 * DAY_MS);
  t.match((await laptop.api.get('safe')).machines, [{ only: 2, onlyUnsafe: 2 }]);
  t.notMatch((await laptop.run('safe', 'laptop')).stdout, /can restore/);
  t.match((await laptop.run('safe')).stdout, /^0 of 2 songs safe.*\nThe backup disk hasn't been seen since/);
});

t.test("a full copy on the music's own disk gets a warning, and protects nothing", async (t) => {
  const laptop = await withSong(t, 'laptop', { diskOf: systemDisks('laptop') });
  t.match((await laptop.run('storage', '--full-copy', '--folder', (await home(t)).music)).stdout, /music's own disk/);
  await eventually(async () => (await laptop.peer.core.storage.describe()).songsHere, 1);
  t.match((await laptop.run('status')).stdout, /0 of 1 song safe.*\n.*music's own disk/);
});

t.test('a computer that is switched off counts in reports for 30 days, but never for leaving', async (t) => {
  const clock = new SkippingClock();
  const attic = await withSong(t, 'attic');
  const hall = await withSong(t, 'hall', { clock });
  await protectionIs(hall, { songs: 2 });
  await attic.peer.stop();
  await eventually(async () => (await hall.api.get('safe')).protected, 0);
  await writeSong(hall, 'Bought later');
  await hall.run('folders', 'rescan');
  await protectionIs(hall, { total: 3 });
  t.match(
    (await hall.run('safe')).stdout,
    /^2 of 3 songs safe, 3 playable right now\nThat counts attic, .*last seen \d/,
  );
  t.match(await hall.run('safe', 'hall'), {
    code: 1,
    stdout: /1 song would be lost.*\n {2}Bought later.*\n.*2 more songs would be unavailable for now.\nAlso on attic/,
  });
  t.equal((await (await hall.peer.core.session()).copiesApi.leaving()).total, 3);
  await clock.skip(31 * DAY_MS);
  t.match((await hall.run('safe')).stdout, /^0 of 3 songs safe/);
  t.match((await hall.run('safe', 'hall')).stdout, /3 songs would be lost/);
});

t.test('forgetting an unplugged disk warns about the last copies on it', async (t) => {
  const attic = await withSong(t, 'attic');
  const { music: usb } = await home(t);
  let hall = await withSong(t, 'hall', { cacheBytes: 0 });
  await hall.run('storage', '--full-copy', '--folder', usb);
  await eventually(async () => (await hall.peer.core.storage.describe()).songsHere, 2);
  await attic.peer.stop();
  await hall.peer.core.forget(attic.peer.core.id);
  await hall.peer.stop();
  await rename(usb, `${usb} unplugged`);
  hall = await computer(t, 'hall', hall);
  t.match(await hall.run('backup-disk', 'forget', basename(usb)), { code: 0, stderr: /last copy of 1 song\./ });

  await rename(`${usb} unplugged`, usb);
  await hall.run('storage', '--full-copy', '--folder', usb);
  await t.resolves(protectionIs(hall, { playable: 2 }), 'choosing it again brings the song back');
});
