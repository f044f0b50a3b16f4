// Files that their computer can't read don't count as protection, and count again when they are back.
import { copyFile, rename, rm } from 'node:fs/promises';
import { basename, join } from 'node:path';
import t, { type Test } from 'tap';
import { closeNetwork, codeOf } from '../../../lib/crypto/network-key.ts';
import { SkippingClock } from '../../fixtures/clocks.ts';
import { type Computer, computer, hashesIn, protectedSongs } from '../../fixtures/computer.ts';
import { cacheFiles, damage, writeSong } from '../../fixtures/faults/damage.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { settled } from '../../fixtures/settled.ts';
import { home, networkOf, songsOf } from '../../fixtures/whole-peer.ts';

const HOUR_MS = 3_600_000;

const contentsOf = async (folder: string) => Object.values(await hashesIn(folder)).sort();

async function countsOn({ peer }: Computer) {
  const { copies, copyOnly } = await peer.core.status();
  const unreadable = copies?.unreadable?.map(({ name, songs, folders }) => [name, songs, folders]);
  return { protected: copies?.protected, missing: copies?.missing, copyOnly: copyOnly?.songs, unreadable };
}

async function restart(t: Test, one: Computer, options = {}): Promise<Computer> {
  await one.peer.stop();
  return computer(t, one.peer.core.name, one, options);
}

async function move({ peer }: Computer, from: string, to: string): Promise<void> {
  await rename(from, to);
  await peer.core.folders.rescan();
}

/** The attic has two songs on a disk and no space for copies, and the hall has copies of both. */
async function twoComputers(t: Test) {
  const folders = await home(t);
  const path = await writeSong(folders, 'Rain');
  await writeSong(folders, 'Snow');
  const originals = await contentsOf(folders.music);
  const attic = await computer(t, 'attic', folders, { cacheBytes: 0 });
  const hall = await computer(t, 'hall');
  await protectedSongs(hall, 2);
  return { attic, hall, path, originals };
}

t.test('the songs of a missing folder are not protected until it is back, also after restarts', async (t) => {
  const folders = await home(t);
  const { music: disk } = await home(t);
  const kept = await writeSong(folders, 'Kept');
  await copyFile(kept, join(disk, 'also kept.wav'));
  for (const title of ['Rain', 'Snow']) await writeSong({ music: disk }, title);
  const options = { folders: [folders.music, disk], cacheBytes: 0 };
  let attic = await computer(t, 'attic', folders, options);
  let hall = await computer(t, 'hall');
  await protectedSongs(hall, 3);

  await move(attic, disk, `${disk}-away`);
  const away = { protected: 1, missing: 0, copyOnly: 2, unreadable: [['attic', 2, 1]] };
  for (const one of [attic, hall]) t.same(...(await eventually(() => countsOn(one), away)));
  const warning = `attic can't read its music folder "${basename(disk)}", so 2 songs aren't counted there`;
  t.match((await hall.run('status')).stdout, warning);
  t.match((await hall.run('safe')).stdout, new RegExp(`^1 of 3 songs safe[^]*${warning}`));
  const seen = async (route: string): Promise<any> => (await fetch(`${hall.peer.httpUrl}/api/${route}`)).json();
  for (const { unreadable } of [await seen('safe'), (await seen('status')).copies])
    t.strictSame(unreadable[0].folderNames, [], 'visitors are not told the names of folders');

  await attic.peer.stop();
  hall = await restart(t, hall);
  t.same(...(await eventually(() => countsOn(hall), { ...away, protected: 0 })));
  attic = await computer(t, 'attic', attic, options);
  for (const one of [attic, hall]) t.same(...(await eventually(() => countsOn(one), away)));
  t.same([(await songsOf(hall.peer)).length, (await hall.api.get('trash')).songs.length], [3, 0]);

  await rm(kept);
  t.same(...(await eventually(async () => (await countsOn(hall)).unreadable, [['attic', 3, 1]])));
  await move(attic, `${disk}-away`, disk);
  const back = { protected: 3, missing: 0, copyOnly: 0, unreadable: [] };
  for (const one of [attic, hall]) t.same(...(await eventually(() => countsOn(one), back)));
});

t.test('new copies are made if the folder stays away, even on its own computer', async (t) => {
  const folders = await home(t);
  await writeSong(folders, 'Rain');
  const originals = await contentsOf(folders.music);
  const clocks = [new SkippingClock(), new SkippingClock()] as const;
  const attic = await computer(t, 'attic', folders, { clock: clocks[0], graceMs: HOUR_MS });
  const hall = await computer(t, 'hall', undefined, { clock: clocks[1], graceMs: HOUR_MS });
  await protectedSongs(hall, 1);
  await move(attic, attic.music, `${attic.music}-away`);
  for (const one of [attic, hall]) await eventually(async () => (await countsOn(one)).copyOnly, 1);
  await settled(attic, hall);
  t.strictSame(await cacheFiles(attic, '.chunks'), [], 'the disk may be back in a moment');

  await Promise.all(clocks.map((clock) => clock.skip(HOUR_MS)));
  await protectedSongs(attic, 1);
  await hall.peer.stop();
  const { music: to } = await home(t);
  t.match(await attic.run('restore', '--copy-only', '--to', to), { code: 0 });
  t.strictSame(await contentsOf(to), originals);
});

t.test('the copies of an unreadable folder are not evicted, and come along to another network', async (t) => {
  const { attic, hall: before, originals } = await twoComputers(t);
  await move(attic, attic.music, `${attic.music}-away`);
  await eventually(async () => (await countsOn(before)).copyOnly, 2);
  await (await before.peer.core.session()).copies.keeping.settled();
  await before.api.post('storage', { cacheBytes: 0 });
  t.equal((await cacheFiles(before, '.chunks')).length, 2);

  const joined = await before.peer.core.network.join(codeOf(closeNetwork(networkOf(t))), { bring: true });
  t.equal(joined.songsCame, 2);
  const hall = await restart(t, before);
  t.same(...(await eventually(async () => (await countsOn(hall)).copyOnly, 2)));
  t.match(await hall.run('restore', '--copy-only', '--to', hall.music), { code: 0 });
  t.strictSame(await contentsOf(hall.music), originals);
});

t.test('a damaged original does not count until its bytes are good again', async (t) => {
  const { attic: before, hall, path } = await twoComputers(t);
  damage(path);
  await before.run('verify');
  const damaged = { protected: 1, missing: 0, copyOnly: 1, unreadable: [['attic', 1, 0]] };
  t.same(...(await eventually(() => countsOn(hall), damaged)));
  const attic = await restart(t, before, { cacheBytes: 0 });
  for (const one of [attic, hall]) t.same(...(await eventually(() => countsOn(one), damaged)));

  damage(path);
  await attic.run('verify');
  t.same(...(await eventually(() => countsOn(hall), { protected: 2, missing: 0, copyOnly: 0, unreadable: [] })));
});

t.test('after leaving a network, the copy of a damaged original is kept, and that of a good one is not', async (t) => {
  const { attic, hall: before, path } = await twoComputers(t);
  const good = (await hashesIn(attic.music))[basename(path)];
  damage(path);
  await attic.run('verify');
  await eventually(async () => (await countsOn(before)).copyOnly, 1);
  await before.peer.core.network.join(codeOf(closeNetwork(networkOf(t))), { bring: false });
  const hall = await restart(t, before, { cacheBytes: 0 });
  await hall.run('restore', '--copy-only', '--to', hall.music);
  t.strictSame(await contentsOf(hall.music), [good]);
});

t.test('songs that are only on an unplugged disk stay in the library, and keep leave from finishing', async (t) => {
  const folders = await home(t);
  await writeSong(folders, 'Rain');
  const attic = await computer(t, 'attic', folders);
  await move(attic, attic.music, `${attic.music}-away`);
  const away = { protected: 0, missing: 1, copyOnly: 0, unreadable: [['attic', 1, 1]] };
  t.same(...(await eventually(() => countsOn(attic), away)));
  t.equal((await songsOf(attic.peer)).length, 1);
  t.equal((await attic.api.get('leave')).total, 1);
});
