// A computer notices what a connected backup could bring back.
import { cp, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import type { RestoreDiskJson } from '../../../lib/api/restore-offers.ts';
import { callInPool } from '../../../storage/gate/calls.ts';
import { routeCalls } from '../../../storage/gate/fs.ts';
import { gateOf } from '../../../storage/gate/gates.ts';
import { caughtUp, laptopWithDisk, onDisk, song, withMusic } from '../../fixtures/backups/backup-disks.ts';
import { PASSWORD } from '../../fixtures/private-house.ts';
import { carryOut } from '../../fixtures/command.ts';
import { type Computer, computer, hashesIn } from '../../fixtures/computer.ts';
import { dataOn, lostHouse } from '../../fixtures/houses/lost-house.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const SONGS = { '1.flac': song(1), '2.flac': song(2), '3.flac': song(3) };
const NOTHING = { songs: 0, bytes: 0, playlists: 0, playlistSongs: 0, likes: 0, plays: 0 };
const profile = 'Anna';

async function disksOf(one: Computer): Promise<RestoreDiskJson[]> {
  await caughtUp(one);
  let disks: RestoreDiskJson[] = [];
  const isReady = async (): Promise<boolean> => {
    const list = await one.api.get('restore/disks');
    disks = list.disks;
    return !list.isBusy && !list.isLooking;
  };
  await until('the disks are compared', isReady, Boolean);
  return disks;
}

async function followStatus(one: Computer): Promise<void> {
  const { stdout } = await one.run('status');
  for (const [command] of stdout.matchAll(
    /(?<=^ +(?:node )?\S+ --data \S+ )(?:restore|house close|user add|folders add).*/gm,
  )) {
    const words = command.match(/'[^']*'|"[^"]*"|\S+/g) ?? [];
    const args = [...words.map((word) => word.replaceAll(/['"]/g, '')), '--data', one.data];
    if (words[0] === 'user') args.push('--password-stdin');
    const { code, stderr } = await carryOut({
      args,
      input: words[0] === 'user' ? `${PASSWORD}\n` : 'y\n',
      isTerminal: words[0] === 'restore',
    });
    if (code !== 0) throw new Error(`${command}: ${stderr}`);
  }
}

async function saveData(one: Computer, folder: string): Promise<void> {
  await one.api.post('storage/disks', { folder, withData: true });
  await caughtUp(one);
}

/** Runs `before` ahead of each call to the file system. */
function watchCalls(before: (name: string, path: string) => unknown): void {
  routeCalls((path) => ({
    run: async (call) => {
      await before(call.name, String(path));
      return gateOf(path)?.run(call) ?? callInPool(call);
    },
  }));
}

for (const isPrivate of [false, true])
  t.test(`the commands in status restore a disk that was never added (private: ${isPrivate})`, async (t) => {
    const { disk, data } = await lostHouse(t, { songs: 4, isPrivate });
    const before = await hashesIn(disk);
    const fresh = await computer(t, 'fresh', undefined, { listDrives: async () => [disk] });
    const missing = { songs: 4, playlists: 2, likes: 2, plays: 2 };
    t.match(await disksOf(fresh), [{ from: disk, missing, isPrivate, offered: true, isBackupDisk: false }]);
    await cp(onDisk(disk, 'Music/Música/box 0/take_0.flac'), join(fresh.music, 'by hand.flac'));
    await disksOf(fresh);
    t.match((await fresh.run('status')).stdout, 'has 3 songs, 2 playlists, 2 likes and 2 plays that');
    await followStatus(fresh);
    t.match(await disksOf(fresh), [{ missing: NOTHING, offered: false }]);
    t.equal(Object.keys(await hashesIn(fresh.music)).length, 4);
    t.strictSame(await dataOn(fresh), data);
    t.strictSame(await hashesIn(disk), before);
  });

t.test('what people deleted is not offered, even from an outdated disk', async (t) => {
  const { laptop, disk, drawer } = await laptopWithDisk(t, SONGS);
  const { api } = laptop;
  const songs = (await api.get('songs')).songs.map(({ id }: { id: string }) => id);
  for (const name of ['A', 'B']) await api.post('playlists', { profile, name, songs });
  await api.post('stars', { profile, starred: true, songs });
  await api.post('plays', { profile, song: songs[0], listenedMs: 1_000 });
  await saveData(laptop, disk);
  t.match(await disksOf(laptop), [{ name: 'RED', songs: 3, missing: NOTHING, offered: false, isBackupDisk: true }]);
  const series = join((await disksOf(laptop))[0]!.backup!.replace(disk, drawer), '..');
  await rename(disk, drawer);
  // Under another name, the series can only be judged by its contents.
  await rename(series, series.slice(0, -8) + '0'.repeat(8));
  const isQuiet = async (claim: string): Promise<void> => {
    await disksOf(laptop);
    t.match((await api.get(`restore/disks?from=${drawer}`)).disks, [{ missing: NOTHING, backup: /00000000/ }], claim);
  };

  const [a, b] = await api.get('playlists');
  await api.post(`playlists/${a.id}/delete`, {});
  await api.post(`playlists/${b.id}/remove`, { items: [(await api.get(`playlists/${b.id}`)).items[0].id] });
  await api.post('stars', { profile, starred: false, songs });
  await api.post('history/forget', { profile });
  await rm(join(laptop.music, '1.flac'));
  await caughtUp(laptop);
  await api.post('trash/empty', {});
  await api.post('folders/remove', { path: laptop.music });
  await isQuiet('after the deletions');
  await api.post('network/close', {});
  await isQuiet('after going private');
});

t.test('the source of an unfinished restore and a dismissal both survive a restart', async (t) => {
  const { laptop, disk: from, drawer } = await laptopWithDisk(t, SONGS);
  await laptop.peer.stop();
  let fresh = await computer(t, 'fresh');
  await fresh.peer.stop();
  const to = join(fresh.music, 'restored');
  await fresh.run('restore', '--from', from, '--to', to);
  await rm(join(to, '3.flac'));
  fresh = await computer(t, 'fresh', fresh);
  t.match(await disksOf(fresh), [{ from, missing: { songs: 1 }, offered: true }]);
  t.equal((await fresh.api.get('restore/disks')).to, to);
  await fresh.api.post('storage/disks', { folder: from });
  t.equal((await disksOf(fresh)).length, 1);
  for (const command of ['status', 'safe']) {
    const { stdout } = await fresh.run(command);
    t.match(stdout, 'RED has 1 song that this library lacks');
    t.notMatch(stdout, /songs safe|: 2 of 2/);
  }
  await t.rejects(fresh.api.post('restore/disks/dismiss', { from: to }), /no backup in/);
  await t.rejects(fresh.api.get('restore/disks?from=RED'), /not a full path/);
  await fresh.api.post('restore/disks/dismiss', { from });
  await fresh.peer.stop();
  await rename(from, drawer);
  fresh = await computer(t, 'fresh', fresh);
  t.strictSame(await disksOf(fresh), []);
  t.match((await fresh.run('backup-disk', 'forget', 'RED', '--yes')).stderr, 'RED has the last copy of 1 song');
  await rename(drawer, from);
  t.match(await disksOf(fresh), [{ missing: { songs: 1 }, offered: false }]);
});

t.test("after a rebuild from the older of two disks, the other's newer playlist is offered", async (t) => {
  const { laptop, disk: older, drawer } = await laptopWithDisk(t, SONGS);
  const newer = join((await home(t)).music, 'BLUE');
  await laptop.api.post('playlists', { profile, name: 'Early', songs: [] });
  await saveData(laptop, older);
  await rename(older, drawer);
  await laptop.api.post('playlists', { profile, name: 'Late', songs: [] });
  await saveData(laptop, newer);
  await laptop.peer.stop();

  const fresh = await computer(t, 'fresh');
  await fresh.run('restore', '--from', drawer, '--to', fresh.music, '--with-data');
  await saveData(fresh, newer);
  t.match(await disksOf(fresh), [{ name: 'BLUE', missing: { ...NOTHING, playlists: 1 } }, { offered: false }]);
  t.match((await fresh.run('backup-disk', 'forget', 'BLUE')).stderr, 'BLUE has 1 playlist that this library lacks');
  await saveData(fresh, newer);
  await fresh.api.post(`playlists/${(await fresh.api.get('playlists'))[0].id}/delete`, {});
  await followStatus(fresh);
  t.strictSame(
    (await fresh.api.get('playlists')).map(({ name }: { name: string }) => name),
    ['Late'],
  );
  t.match(await disksOf(fresh), [{ offered: false }, { offered: false }]);
});

t.test('a disk is read once, is listed beside a hung share, and is not offered during a restore', async (t) => {
  const { laptop, disk } = await laptopWithDisk(t, SONGS);
  await laptop.peer.stop();
  const share = (await home(t)).music;
  const drives = [disk];
  const fresh = await withMusic(t, 'fresh', { 'one.flac': song(1) }, { listDrives: async () => drives });
  await disksOf(fresh);
  let release = (): void => undefined;
  const hang = new Promise<void>((resolve) => (release = resolve));
  const calls = new Set<string>();
  watchCalls((name, path) => {
    if (/index-\d|backup.Music/.test(path)) calls.add(name);
    return (path === share || path === onDisk(disk, 'Music/2.flac')) && hang;
  });
  t.match(await disksOf(fresh), [{ offered: true }]);
  t.strictSame([...calls], ['lstat']);
  await fresh.api.post('restore', { from: disk, to: fresh.music });
  drives.unshift(share);
  t.match(await fresh.api.get('restore/disks'), { isBusy: true, isLooking: true, disks: [{ offered: false }] });
  release();
});

t.test('the songs of a backup that lost its index are compared by size', async (t) => {
  const { laptop, disk, parts } = await laptopWithDisk(t, { '1.flac': song(1), '2.flac': song(2, 'Long'.repeat(50)) });
  await laptop.peer.stop();
  for (const copy of [1, 2]) await rm(onDisk(disk, `.spotify-peer/index-${copy}.txt`));
  t.match(await disksOf(await withMusic(t, 'fresh', { 'one.flac': song(1) }, parts)), [{ missing: { songs: 1 } }]);
});
