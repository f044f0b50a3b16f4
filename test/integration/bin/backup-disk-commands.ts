// `backup-disk`, and what it asks about playlists, likes and history.
import { existsSync } from 'node:fs';
import { mkdir, readdir, rename } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { readBackupDisk } from '../../../peer/recovery/disk-data/on-disk.ts';
import { ALBUMS, caughtUp, onDisk, withMusic } from '../../fixtures/backups/backup-disks.ts';
import { carryOut } from '../../fixtures/command.ts';
import { inTerminal, terminalMissing } from '../../fixtures/clients/terminal.ts';
import { home } from '../../fixtures/whole-peer.ts';

async function laptopAndDisk(t: Test, { isPrivate = false } = {}) {
  const laptop = await withMusic(t, 'laptop', ALBUMS);
  await laptop.api.act('playlists', { name: 'Marsh' });
  if (isPrivate) await laptop.run('house', 'close');
  const { music: media } = await home(t);
  const disk = join(media, 'My disk');
  await mkdir(disk);
  return {
    laptop,
    media,
    disk,
    /** Runs `backup-disk` on a terminal, with these answers. */
    answering: (input: string, ...args: string[]) =>
      carryOut({ args: ['backup-disk', ...args, '--data', laptop.data], input, isTerminal: true }),
    choices: async () => (await caughtUp(laptop)).map(({ withData }) => withData),
    hasUserData: async (folder = disk) => (await readBackupDisk(folder)).backups.length > 0,
  };
}

t.test('following the advice of backup and status backs up the music and the playlists of an open house', async (t) => {
  const { laptop, media, disk, hasUserData } = await laptopAndDisk(t);
  for (const args of [['backup', media], ['status'], ['backup-disk']])
    t.match((await laptop.run(...args)).stdout, / backup-disk add DIR$/m, args.join(' '));
  t.match(await laptop.run('backup-disk', 'add', disk), {
    code: 0,
    stdout: /My disk on laptop/,
    stderr: /unencrypted/,
  });
  await caughtUp(laptop);
  t.ok(await hasUserData());
  t.match((await laptop.run('backup-disk')).stdout, /4 of 4 songs.*\n {2}Playlists and likes: up to date/);
});

t.test('a disk that is in use keeps its choice until an option changes it', async (t) => {
  const { laptop, media, disk, choices, hasUserData } = await laptopAndDisk(t);
  await laptop.run('backup-disk', 'add', disk, '--no-with-data');
  await caughtUp(laptop);
  const moved = join(media, 'Elsewhere');
  await rename(disk, moved);
  for (const folder of [moved, onDisk(moved)]) t.match(await laptop.run('backup-disk', 'add', folder), { code: 0 });
  t.strictSame(await choices(), [false]);
  t.notOk(await hasUserData(moved));

  await laptop.run('backup-disk', 'add', moved, '--with-data');
  await laptop.run('backup-disk', 'add', moved);
  t.strictSame(await choices(), [true]);
  t.match(await laptop.run('backup-disk', 'add', moved, '--no-with-data'), { stderr: /earlier backups stay/ });
  t.strictSame(await choices(), [false]);
});

t.test('a private house needs an answer before anything is written, and --yes is not one', async (t) => {
  const { laptop, disk, answering, choices, hasUserData } = await laptopAndDisk(t, { isPrivate: true });
  for (const more of [[], ['--yes']])
    t.match(await laptop.run('backup-disk', 'add', disk, ...more), { code: 2, stderr: /--with-data.*--no-with-data/ });
  t.match(await answering('\n', 'add', disk, '--yes'), {
    code: 1,
    stderr: /unencrypted.*cancelled/s,
  });
  t.strictSame(await readdir(disk), []);

  t.match(await answering('n\n', 'add', disk), { code: 0 });
  t.match(await laptop.run('backup-disk', 'add', disk), { code: 0 }, 'a script may add that disk again');
  t.strictSame(await choices(), [false]);
  t.notOk(await hasUserData());

  await laptop.run('backup-disk', 'forget', 'My', 'disk');
  t.match(await answering('maybe\nyes\n', 'add', disk), { code: 0 }, 'a forgotten disk is asked about again');
  t.strictSame(await choices(), [true]);
  t.ok(await hasUserData());
});

t.test('forgetting a disk deletes its user data only if a person agrees', async (t) => {
  const { laptop, disk, answering, hasUserData } = await laptopAndDisk(t);
  await laptop.run('backup-disk', 'add', disk);
  await caughtUp(laptop);
  t.match(await answering('y\n', 'forget', 'My disk', '--yes', '--json'), { code: 0, stdout: '[]\n' });
  t.ok(await hasUserData());

  await laptop.run('backup-disk', 'add', disk);
  await caughtUp(laptop);
  t.match(await answering('y\n', 'forget', 'My disk'), { code: 0, stderr: /user data was deleted/ });
  t.notOk(await hasUserData());
});

t.test('Ctrl-C at a question cancels the command, instead of answering no', { skip: terminalMissing }, async (t) => {
  const { laptop, disk, choices } = await laptopAndDisk(t);
  await laptop.run('backup-disk', 'add', disk);
  await caughtUp(laptop);
  t.match(await inTerminal(t, laptop.data, 'backup-disk forget My disk', '\x03'), /Also delete.*cancelled/s);
  t.strictSame(await choices(), [true]);
});

t.test('an empty folder name is refused', async (t) => {
  const { laptop, choices } = await laptopAndDisk(t);
  t.match(await laptop.run('backup-disk', 'add', ''), { code: 2, stderr: /folder name is empty/ });
  t.strictSame(await choices(), []);
});

t.test('a folder that does not exist is only created if someone agrees', async (t) => {
  const { laptop, media, answering, choices } = await laptopAndDisk(t);
  const mistyped = join(media, 'My dsik', 'music');
  t.match(await laptop.run('backup-disk', 'add', mistyped), { code: 4, stderr: /doesn't exist.*add --yes/s });
  t.match(await answering('\n', 'add', mistyped), { code: 4, stderr: /Create this folder\?/ });
  const args = ['storage', '--full-copy', '--folder', mistyped, '--data', laptop.data];
  t.match(await carryOut({ args, input: 'n\n', isTerminal: true }), { code: 4, stderr: /Create this folder\?/ });
  t.match(await carryOut({ args, input: '' }), { code: 4, stderr: /add --yes/ }, 'a script never agrees');
  t.strictSame([existsSync(join(media, 'My dsik')), await choices()], [false, []]);

  t.match(await answering('y\n', 'add', mistyped), { code: 0 });
  t.match(await laptop.run('backup-disk', 'add', join(media, 'Another'), '--yes'), { code: 0 });
  t.strictSame(await choices(), [true, true]);
});
