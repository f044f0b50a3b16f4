// New damage starts a check of the whole computer, and no cache relies on that computer until it ends.
import { rename, utimes } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { RETRY_MS } from '../../../peer/verification/damage-check.ts';
import { openDatabase, section } from '../../../storage/database.ts';
import { BackgroundControl } from '../../fixtures/background.ts';
import { SkippingClock } from '../../fixtures/clocks.ts';
import { type Computer, computer, hashesIn, protectedSongs } from '../../fixtures/computer.ts';
import { cacheFiles, damage, writeSong } from '../../fixtures/faults/damage.ts';
import { failWith } from '../../fixtures/faults/faulty-disk.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { settled } from '../../fixtures/settled.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';

const pathOf = ({ music }: Computer, title: string): string => join(music, `${title}.wav`);
const idsOf = async ({ peer }: Computer, title: string) =>
  (await songsOf(peer)).flatMap((song) => (song.title === title ? song.id : []));
const damagedOn = async ({ peer }: Computer) =>
  (await peer.core.status()).verification?.damagedSongs.map(({ title }) => title);
const isSuspect = async ({ peer: { core } }: Computer) =>
  (await (await core.session()).catalog.library()).holders.unreadable.isSuspect(core.id);

async function verify(on: Computer, title: string): Promise<void> {
  await on.api.post('verify', { songs: await idsOf(on, title) });
  await settled(on);
}

/** It has no space for copies, and its checks wait until the test releases them. */
async function atticWithSongs(t: Test) {
  const folders = await home(t);
  for (const title of ['Hail', 'Rain', 'Snow']) await writeSong(folders, title);
  const options = { background: new BackgroundControl().hold('verification'), clock: new SkippingClock() };
  const start = () => computer(t, 'attic', folders, { ...options, cacheBytes: 0 });
  return { attic: await start(), start, ...options };
}

/** @returns how many copies are left after lowering the limit */
async function squeeze(hall: Computer, cacheBytes: number): Promise<number> {
  await hall.api.post('storage', { cacheBytes });
  await settled(hall);
  return (await cacheFiles(hall, '.chunks')).length;
}

t.test('a full cache keeps the copies of a failing disk until it has been checked', async (t) => {
  const { attic: first, start, background } = await atticWithSongs(t);
  let hall = await computer(t, 'hall');
  await protectedSongs(hall, 3);
  const originals = await hashesIn(first.music);
  // Unlike a changed byte, a bad sector is invisible to a scan.
  const sectors = ['Hail', 'Rain'].map((title) => failWith('EIO', pathOf(first, title), ['read']));
  await verify(first, 'Rain');
  await settled(first, hall);
  t.equal(await squeeze(hall, 3_000), 3);

  await Promise.all([first.peer.stop(), hall.peer.stop()]);
  hall = await computer(t, 'hall', hall);
  t.equal(await squeeze(hall, 2_000), 3, 'while it is off');
  const attic = await start();
  await settled(attic, hall);
  t.equal(await squeeze(hall, 1_000), 3, 'after both have restarted');

  background.release('verification');
  await settled(attic, hall);
  t.strictSame(await damagedOn(attic), ['Hail', 'Rain']);
  t.equal(await squeeze(hall, 0), 2, 'the copy of the intact song can go again');
  for (const sector of sectors) sector.resume();
  for (const title of ['Hail', 'Rain']) damage(pathOf(attic, title));
  await attic.run('verify', '--repair');
  t.has(await hashesIn(attic.music), originals);
});

t.test('neither safe nor retire relies on a computer with new damage until it has been checked', async (t) => {
  const { attic, background } = await atticWithSongs(t);
  const hall = await computer(t, 'hall');
  await protectedSongs(hall, 3);
  damage(pathOf(attic, 'Rain'));
  await verify(attic, 'Rain');
  await settled(attic, hall);

  t.match((await hall.run('safe')).stdout, /0 of 3 songs safe[^]*attic found a damaged file/);
  t.match(await hall.run('safe', 'hall'), { code: 1, stdout: /3 songs would be lost[^]*attic found a damaged file/ });
  await hall.api.post('leave', { leaving: true });
  await settled(attic, hall);
  await hall.api.get('leave');
  await settled(attic, hall);
  const waiting = { unconfirmed: 2, checking: [{ name: 'attic' }], verification: { verified: 0, waiting: 0 } };
  t.match(await hall.api.get('leave'), waiting);
  await hall.api.post('leave', { leaving: false });

  background.release('verification');
  await settled(attic, hall);
  t.match((await hall.run('safe')).stdout, /2 of 3 songs safe/);
  t.match((await hall.run('safe', 'hall')).stdout, /1 song would be lost/);
});

t.test('known damage starts no second check, unless an older release found it', async (t) => {
  const { attic: first, start } = await atticWithSongs(t);
  damage(pathOf(first, 'Rain'));
  await first.run('verify');
  await verify(first, 'Rain');
  await utimes(pathOf(first, 'Rain'), 1_000, 1_000);
  await first.peer.core.folders.rescan();
  await first.peer.stop();
  const second = await start();
  await settled(second);
  t.strictSame([await damagedOn(second), await isSuspect(second)], [['Rain'], false]);

  await second.peer.stop();
  const database = await openDatabase(second.data);
  await section(database, 'verification').del('suspicion');
  await database.close();
  const updated = await start();
  await settled(updated);
  t.equal(await isSuspect(updated), true);
});

t.test('a read error during playback starts the check, which waits for a disk that drops out', async (t) => {
  const { attic, background, clock } = await atticWithSongs(t);
  for (const title of ['Rain', 'Snow']) t.teardown(failWith('EIO', pathOf(attic, title), ['read']).resume);
  const [id] = await idsOf(attic, 'Rain');
  await t.rejects(attic.api.get(`songs/${id}/audio`));
  t.equal(...(await eventually(() => isSuspect(attic), true)));
  await settled(attic);

  await rename(attic.music, `${attic.music} away`);
  await attic.peer.core.folders.rescan();
  background.release('verification');
  await settled(attic);
  t.equal(await isSuspect(attic), true);
  await rename(`${attic.music} away`, attic.music);
  await attic.peer.core.folders.rescan();
  await clock.skip(RETRY_MS);
  await settled(attic);
  t.strictSame([await damagedOn(attic), await isSuspect(attic)], [['Rain', 'Snow'], false]);
});
