// Checks help, the monitor's filter, and the two commands that add a backup disk.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { createCommandLine } from '../../../bin/command-line.ts';
import { recorded, recordingHead } from '../../../bin/monitor/recording.ts';
import { GROUP_BASE, GROUP_PORT } from '../../../discovery/group.ts';
import { ALBUMS, caughtUp, musicOn, withMusic } from '../../fixtures/backups/backup-disks.ts';
import { quickly, run } from '../../fixtures/command.ts';
import { type Computer, hashesIn } from '../../fixtures/computer.ts';
import { home } from '../../fixtures/whole-peer.ts';

const jsonOf = async ({ run }: Computer, line: string) => JSON.parse((await run(...line.split(' '), '--json')).stdout);

t.test('monitor shows only the computers that --computer names', async (t) => {
  const file = join((await home(t)).music, 'evening.pcapng');
  const datagrams = ['10.99.0.1', '10.99.0.2', '10.99.0.3'].map((from) =>
    recorded({ from, fromPort: 4_000, to: GROUP_BASE, toPort: GROUP_PORT, bytes: Buffer.from('odd'), at: 1e12 }),
  );
  writeFileSync(file, Buffer.concat([recordingHead(), ...datagrams]));
  const { stdout } = await run('monitor', '--replay', file, '--json', '--computer=10.99.0.1', '--computer=10.99.0.3');
  t.match(stdout, /10\.99\.0\.1.*10\.99\.0\.3/s);
  t.notMatch(stdout, '10.99.0.2');
});

t.test('backup-disk does what storage does, which keeps its own default', async (t) => {
  const laptop = await withMusic(t, 'laptop', ALBUMS);
  const { music: media } = await home(t);
  const current = join(media, 'RED');
  const byStorage = join(media, 'BLUE');
  t.match(await laptop.run('backup-disk', 'add', current, '--yes'), { code: 0 });
  t.match(await laptop.run('storage', '--full-copy', '--folder', byStorage, '--yes'), { code: 0 });
  const disks = await caughtUp(laptop);
  t.strictSame(await musicOn(current), await hashesIn(laptop.music));
  t.strictSame(await musicOn(byStorage), await musicOn(current));
  t.match(
    Object.fromEntries(disks.map(({ name, withData }) => [name, withData])),
    { RED: true, BLUE: false },
    'only backup-disk includes user data',
  );
  const withoutTimes = (list: object[]) => list.map((disk) => ({ ...disk, completeAtMs: 0 }));
  t.strictSame(
    withoutTimes(await jsonOf(laptop, 'backup-disk')),
    withoutTimes((await jsonOf(laptop, 'storage')).backupDisks),
  );

  for (const { id } of disks)
    t.match(await laptop.run('backup-disk', 'forget', id), { code: 0, stderr: /Forgot the backup disk/ });
  t.strictSame(await caughtUp(laptop), []);
  t.strictSame(await musicOn(current), await hashesIn(laptop.music), 'the music stays');
});

t.test('help describes every command', async (t) => {
  const { stdout: all } = await quickly('help', '--all');
  for (const command of createCommandLine().commands) t.match(all, new RegExp(`^ {2}${command.name()} +[A-Z]`, 'm'));
  t.notMatch(all, /^ {3}/m, 'each command takes one row');
  t.strictSame(await quickly('help', 'house', 'close'), await quickly('house', 'close', '--help'));
  t.strictSame(await quickly('help'), await quickly('--help'));
});
