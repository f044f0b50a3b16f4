// The peer is killed while it backs up extras, and while it restores them.
import { existsSync, watch } from 'node:fs';
import { cp, mkdir, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { DiskRestore, planDiskRestore } from '../../../peer/recovery/disk/disk-restore.ts';
import { RestoreJob } from '../../../peer/recovery/restore-job.ts';
import { caughtUp, deletedOn, fill, laptopWithDisk, musicOn, onDisk } from '../../fixtures/backups/backup-disks.ts';
import { EXTRAS, hashesOf, SONGS } from '../../fixtures/backups/extras.ts';
import { Listener } from '../../fixtures/clients/listener.ts';
import { PROGRAM } from '../../fixtures/command.ts';
import { hashesIn } from '../../fixtures/computer.ts';
import { setState, statesDuring } from '../../fixtures/faults/kill-points.ts';
import { startProgram } from '../../fixtures/released.ts';
import { GROUP, home, networkOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

/** There are enough of them for the work to be unfinished when the first one appears. */
const SCANS = Object.fromEntries(
  Array.from({ length: 150 }, (_, page) => [`Kites/page ${page}.pdf`, Buffer.alloc(100_000, `page ${page}`)]),
);

/** Resolves when a file appears in a folder. */
function firstFileIn(t: Test, folder: string): Promise<unknown> {
  return new Promise((resolve) => {
    const watcher = watch(folder, resolve);
    t.teardown(() => watcher.close());
  });
}

t.test('the program finishes a backup and a restore of extras that SIGKILL has interrupted', async (t) => {
  const folders = await home(t);
  const { music, data } = folders;
  const disk = (await home(t)).music;
  const all = hashesOf({ ...SONGS, ...SCANS });
  const start = async () => {
    const network = ['--network', networkOf(t), '--group', `${GROUP.host}:${GROUP.port}`];
    const program = await startProgram(t, PROGRAM, [music, '--data', data, ...network]);
    return { ...program, api: new Listener(program.http, folders) };
  };
  const isComplete = (api: Listener) =>
    until(
      'the disk has everything',
      async () => ({ storage: await api.get('storage'), status: await api.get('status') }),
      ({ storage: { backupDisks }, status }) =>
        backupDisks[0]?.state === 'complete' &&
        backupDisks[0].songs === 4 &&
        !status.catalog.scanning &&
        status.catalog.otherFiles === 0,
    );

  await fill(music, SONGS);
  const first = await start();
  await first.api.post('storage/disks', { folder: disk });
  await isComplete(first.api);
  const staging = (await home(t)).music;
  await fill(staging, SCANS);
  const isWriting = firstFileIn(t, onDisk(disk, '.spotify-peer/incoming')).then(first.kill);
  await cp(staging, music, { recursive: true });
  await isWriting;
  t.not(Object.keys(await musicOn(disk)).length, Object.keys(all).length, 'the backup is unfinished');

  const second = await start();
  await until(
    'the last extra is on the disk',
    async () => Object.keys(SCANS).filter((path) => !existsSync(onDisk(disk, 'Music', path))),
    (missing) => missing.length === 0,
  );
  await isComplete(second.api);
  t.strictSame(await musicOn(disk), all);
  t.strictSame(await hashesIn(onDisk(disk, '.spotify-peer/incoming')), {});

  const to = (await home(t)).music;
  await mkdir(join(to, 'Kites'));
  const isRestoring = firstFileIn(t, join(to, 'Kites')).then(second.kill);
  // The kill may come before the answer.
  await second.api.post('restore', { from: disk, to }).catch(() => undefined);
  await isRestoring;
  t.notSame(await hashesIn(to), all, 'the restore is unfinished');

  const third = await start();
  await third.api.post('restore', { from: disk, to });
  await until(
    'the restore ends',
    () => third.api.get('restore'),
    (restore) => restore?.state === 'done',
  );
  t.strictSame(await hashesIn(to), all);
  t.strictSame(await hashesIn(music), all, 'no original has changed');
  t.strictSame(await musicOn(disk), all);
});

t.test('a backup of new, edited, renamed and deleted extras continues from wherever it was killed', async (t) => {
  const { laptop, disk, drawer } = await laptopWithDisk(t, { ...SONGS, ...EXTRAS });
  const at = (path: string): string => join(laptop.music, path);
  const whileUnplugged = async (work: () => unknown): Promise<void> => {
    await rename(disk, drawer);
    await caughtUp(laptop);
    await work();
    await rename(drawer, disk);
  };

  await whileUnplugged(async () => {
    await fill(laptop.music, { 'Box/poster.pdf': 'new', 'Kites/notes.txt': 'recorded in June' });
    await rename(at('Box/box.m3u'), at('Box/All.m3u'));
    await rm(at('Box/CD2/rip.log'));
    await caughtUp(laptop);
  });
  const originals = await hashesIn(laptop.music);
  const states = await statesDuring([disk], () => caughtUp(laptop));
  t.ok(states.length > 15, `${states.length} states`);

  // The files that identify the disk stay, because new ones would make it look like a clone.
  const isIdentity = (path: string): boolean => /(?:disk|disk-2|writer)\.json$/.test(path);
  for (const [i, state] of states.entries()) {
    await whileUnplugged(async () => {
      for (const path of Object.keys(await hashesIn(drawer))) if (!isIdentity(path)) await rm(join(drawer, path));
      const files = state.filter(({ path }) => !isIdentity(path));
      setState(
        [],
        files.map((file) => ({ ...file, path: drawer + file.path.slice(disk.length) })),
      );
    });
    await caughtUp(laptop);
    t.strictSame(await musicOn(disk), originals, `state ${i}`);
    t.strictSame(await deletedOn(disk), ['Box/CD2/rip.log', 'Kites/notes.txt']);
  }
  t.strictSame(await hashesIn(laptop.music), originals);
});

t.test('a restore of extras continues from wherever it was killed', async (t) => {
  const { laptop, disk } = await laptopWithDisk(t, { ...SONGS, ...EXTRAS });
  await laptop.peer.stop();
  const { music: to, data } = await home(t);
  const restore = async (): Promise<void> =>
    new RestoreJob(new DiskRestore(await planDiskRestore({ from: disk, to }, []), data)).finished;

  const states = await statesDuring([to], restore);
  t.ok(states.length > 10, `${states.length} states`);
  for (const [i, state] of states.entries()) {
    // The app only offers the rest of a restore while a song is missing.
    const paths = state.map(({ path }) => path);
    if (paths.some((path) => path.endsWith('.flac')))
      t.ok(Object.keys(EXTRAS).every((path) => paths.includes(join(to, path))));

    setState([to], state);
    await restore();
    t.strictSame(await hashesIn(to), hashesOf({ ...SONGS, ...EXTRAS }), `state ${i}`);
  }
});
