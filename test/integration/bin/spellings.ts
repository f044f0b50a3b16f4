// Runs each new spelling of a command beside the one that earlier releases had.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { allCommands, createCommandLine } from '../../../bin/command-line.ts';
import { recorded, recordingHead } from '../../../bin/monitor/recording.ts';
import { GROUP_BASE, GROUP_PORT } from '../../../discovery/group.ts';
import { ALBUMS, caughtUp, musicOn, withMusic } from '../../fixtures/backups/backup-disks.ts';
import { quickly, run } from '../../fixtures/command.ts';
import { type Computer, computer, hashesIn, protectedSongs } from '../../fixtures/computer.ts';
import { home } from '../../fixtures/whole-peer.ts';

const jsonOf = async ({ run }: Computer, line: string) => JSON.parse((await run(...line.split(' '), '--json')).stdout);

t.test('house is network', async (t) => {
  const laptop = await computer(t, 'laptop');
  for (const line of ['', 'show', 'show --json', 'set copies 9', 'join', 'back', 'sing']) {
    const words = line.split(' ').filter(Boolean);
    t.strictSame(await laptop.run('house', ...words), await laptop.run('network', ...words), line);
  }
  t.match(await jsonOf(laptop, 'house close'), { open: false });
  t.match(await jsonOf(laptop, 'network show'), { open: false });
  t.match(await jsonOf(laptop, 'network open'), { open: true });
  t.match(await jsonOf(laptop, 'house'), { open: true });
});

t.test('like, unlike and likes are star, unstar and stars', async (t) => {
  const laptop = await withMusic(t, 'laptop', ALBUMS);
  const outputs = [];
  for (const [like, unlike] of [
    ['like', 'unlike'],
    ['star', 'unstar'],
  ]) {
    const liked = await jsonOf(laptop, `${like} song 3 --profile Anna`);
    const list = await jsonOf(laptop, 'likes --profile Anna');
    t.strictSame(await jsonOf(laptop, 'stars --profile Anna'), list);
    t.match(JSON.stringify(list), /song 3/i);
    outputs.push([liked, await jsonOf(laptop, `${unlike} song 3 --profile Anna`)].map(Object.keys));
  }
  t.strictSame(outputs[0], outputs[1]);
});

t.test('edit is correct', async (t) => {
  const laptop = await withMusic(t, 'laptop', ALBUMS);
  const year = async () => (await jsonOf(laptop, 'search song 3'))[0].year;
  for (const [command, other] of [
    ['edit', 'correct'],
    ['correct', 'edit'],
  ]) {
    await jsonOf(laptop, `${command} song 3 --year 1987 --profile Anna`);
    t.equal(await year(), 1987);
    t.strictSame(await jsonOf(laptop, `${command} --profile Anna`), await jsonOf(laptop, `${other} --profile Anna`));
    await jsonOf(laptop, `${other} song 3 --undo --profile Anna`);
    t.not(await year(), 1987);
  }
});

t.test('retire is leave, and restore takes --computer for --machine', async (t) => {
  // All these songs are restored into one album folder, which gets the cover of whichever song is written first.
  const withOneCover = { ...ALBUMS, 'Kites/cover.jpg': ALBUMS['Reeds/Marsh/Folder.JPG']! };
  const laptop = await withMusic(t, 'laptop', withOneCover);
  const desk = await computer(t, 'desk');
  await protectedSongs(desk, 4);
  const isLeaving = async () => (await laptop.peer.core.status()).peer.leaving;

  const restored = [];
  for (const option of ['--computer', '--machine']) {
    const { music } = await home(t);
    t.match(await desk.run('restore', option, 'laptop', '--to', music), { code: 0 });
    restored.push(await hashesIn(music));
  }
  t.ok(Object.keys(restored[0]!).length >= 4);
  t.strictSame(restored[0], restored[1]);
  t.strictSame(
    await desk.run('restore', '--computer=nobody', '--to', desk.music),
    await desk.run('restore', '--machine=nobody', '--to', desk.music),
  );

  const results = [];
  for (const command of ['retire', 'leave']) {
    const { code, stdout } = await laptop.run(command, '--json');
    results.push({ code, fields: Object.keys(JSON.parse(stdout)), isLeaving: await isLeaving() });
    t.match(await laptop.run(command, '--cancel'), { code: 0 });
    t.notOk(await isLeaving());
  }
  t.match(results[0], { code: 0, isLeaving: true });
  t.strictSame(results[0], results[1]);
});

t.test('monitor takes --computer for --machine, also mixed', async (t) => {
  const file = join((await home(t)).music, 'evening.pcapng');
  const datagrams = ['10.99.0.1', '10.99.0.2', '10.99.0.3'].map((from) =>
    recorded({ from, fromPort: 4_000, to: GROUP_BASE, toPort: GROUP_PORT, bytes: Buffer.from('odd'), at: 1e12 }),
  );
  writeFileSync(file, Buffer.concat([recordingHead(), ...datagrams]));
  const replay = (first: string, second: string) =>
    run('monitor', '--replay', file, '--json', first, '10.99.0.1', second, '10.99.0.3');
  const released = await replay('--machine', '--machine');
  t.match(released.stdout, /10\.99\.0\.1.*10\.99\.0\.3/s);
  t.notMatch(released.stdout, '10.99.0.2');
  t.strictSame(await replay('--computer', '--machine'), released);
});

t.test('backup-disk does what storage does, which keeps its own default', async (t) => {
  const laptop = await withMusic(t, 'laptop', ALBUMS);
  const { music: media } = await home(t);
  const current = join(media, 'RED');
  const released = join(media, 'BLUE');
  t.match(await laptop.run('backup-disk', 'add', current), { code: 0 });
  t.match(await laptop.run('storage', '--full-copy', '--folder', released), { code: 0 });
  const disks = await caughtUp(laptop);
  t.strictSame(await musicOn(current), await hashesIn(laptop.music));
  t.strictSame(await musicOn(released), await musicOn(current));
  t.match(
    Object.fromEntries(disks.map(({ name, withData }) => [name, withData])),
    { RED: true, BLUE: false },
    'only the new spelling includes user data',
  );
  const withoutTimes = (list: object[]) => list.map((disk) => ({ ...disk, completeAtMs: 0 }));
  t.strictSame(
    withoutTimes(await jsonOf(laptop, 'backup-disk')),
    withoutTimes((await jsonOf(laptop, 'storage')).backupDisks),
  );

  t.strictSame(await laptop.run('backup-disk', 'forget', 'none'), await laptop.run('storage', '--forget-disk', 'none'));
  t.match(await laptop.run('backup-disk', 'forget', disks[0]!.id), { code: 0, stderr: /Forgot the backup disk/ });
  t.match(await laptop.run('storage', '--forget-disk', disks[1]!.id), { code: 0, stderr: /Forgot the backup disk/ });
  t.strictSame(await caughtUp(laptop), []);
  t.strictSame(await musicOn(current), await hashesIn(laptop.music), 'the music stays');
});

t.test('help describes every command, and shows only the current spellings', async (t) => {
  const { stdout: all } = await quickly('help', '--all');
  for (const command of createCommandLine().commands) t.match(all, new RegExp(`^ {2}${command.name()} +[A-Z]`, 'm'));
  t.notMatch(all, /^ {3}/m, 'each command takes one row');
  t.strictSame(await quickly('help', 'network', 'close'), await quickly('house', 'close', '--help'));
  t.strictSame(await quickly('help'), await quickly('--help'));
  for (const command of allCommands(createCommandLine()))
    t.notMatch(command.helpInformation(), /--machine|--forget-disk|\|(network|leave|correct)/, command.name());
});
