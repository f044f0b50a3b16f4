// Causes each problem with songs and their copies in a house of two computers, and follows its remedy.
import { readFile, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { closeNetwork, codeOf } from '../../../lib/crypto/network-key.ts';
import { flac } from '../../fixtures/audio.ts';
import { BackgroundControl } from '../../fixtures/background.ts';
import { caughtUp, fill, musicOn, song, withMusic } from '../../fixtures/backups/backup-disks.ts';
import { SkippingClock } from '../../fixtures/clocks.ts';
import { type Computer, computer, hashesIn, protectedSongs } from '../../fixtures/computer.ts';
import { TESTS_AT_ONCE } from '../../fixtures/concurrency.ts';
import { damage, SONG_BYTES, writeSong } from '../../fixtures/faults/damage.ts';
import { expectFixed, expectNoProblems, expectOnly, expectProblem } from '../../fixtures/problems.ts';
import { settled } from '../../fixtures/settled.ts';
import { type Home, home, networkOf, tags } from '../../fixtures/whole-peer.ts';

t.jobs = TESTS_AT_ONCE;

const DAY_MS = 86_400_000;
const MUSIC = { '1.flac': song(1) };

const putBackTrash = async ({ api }: Computer): Promise<unknown> =>
  api.post('trash/put-back', { songs: (await api.get('trash')).songs.map(({ id }: any) => id) });

async function restoreCopies(one: Computer): Promise<void> {
  await one.api.post('restore', { copyOnly: true, to: one.music, originalNames: true });
  await settled(one);
}

t.test('an attic with music, and a hall with its copies', async (t) => {
  const folders = await home(t);
  const rain = await writeSong(folders, 'Rain');
  await fill(folders.music, { 'heron.flac': flac({ frequency: 500, tags: tags('Heron') }) });
  const originals = await hashesIn(folders.music);
  const usb = join((await home(t)).music, 'usb');
  const background = new BackgroundControl().hold('copies');
  const attic = await computer(t, 'attic', folders);
  const hall = await computer(t, 'hall', undefined, { background });
  const expectHealthy = async (t: Test): Promise<void> => {
    await caughtUp(attic, hall);
    for (const one of [attic, hall]) await expectNoProblems(t, one);
    t.has(await hashesIn(attic.music), originals);
  };

  await t.test('copying ends by itself', async (t) => {
    await expectProblem(t, attic, 'copying', { songs: 2 });
    background.release('copies');
    await expectFixed(t, attic, 'copying', 'check-copies');
    await expectHealthy(t);
  });

  await t.test('copies are turned on again', async (t) => {
    await attic.api.post('network/set', { copies: 1 });
    await settled(attic, hall);
    await fill(attic.music, MUSIC);
    await caughtUp(attic, hall);
    await expectProblem(t, attic, 'copies-off');
    await attic.api.post('network/set', { copies: 2 });
    await expectFixed(t, attic, 'copies-off', 'turn-on-copies');
    await expectHealthy(t);
  });

  await t.test('the suggested space is enough', async (t) => {
    await hall.api.post('storage', { cacheBytes: 0 });
    await settled(attic, hall);
    const facts = { computer: { name: 'hall' }, shortfall: { songs: 3 } };
    const { shortfall } = await expectProblem(t, attic, 'no-space', facts);
    await hall.api.post('storage', { cacheBytes: shortfall.computers[0]?.suggestedCacheBytes });
    await expectFixed(t, attic, 'no-space', 'make-space');
    await expectHealthy(t);
  });

  await t.test('a damaged file is repaired, and kept under another name', async (t) => {
    damage(rain);
    const damaged = await readFile(rain);
    await attic.run('verify');
    await expectProblem(t, attic, 'damaged-files', { songs: 1, examples: [{ title: 'Rain' }] });
    await expectProblem(t, hall, 'unreadable-files', { songs: 1, computer: { name: 'attic' } });
    await expectOnly(t, hall, ['unreadable-files']);
    await attic.api.post('verify/repair', { knownOnly: true });
    await expectFixed(t, attic, 'damaged-files', 'repair');
    await expectFixed(t, hall, 'unreadable-files', 'repair');
    await expectHealthy(t);
    t.ok(damaged.equals(await readFile(`${rain}.damaged`)));
  });

  await t.test('a music folder is reconnected', async (t) => {
    await rename(attic.music, `${attic.music} away`);
    await attic.api.post('folders/rescan', {});
    await expectProblem(t, hall, 'unreadable-folders', {
      folders: 1,
      songs: 3,
      canRestore: true,
      computer: { name: 'attic' },
    });
    await expectOnly(t, hall, ['unreadable-folders']);
    for (const name of ['status', 'safe'])
      t.match((await hall.run(name)).stdout, /gone for good.*attic.*restore --computer/);
    await rename(`${attic.music} away`, attic.music);
    await attic.api.post('folders/rescan', {});
    await expectFixed(t, hall, 'unreadable-folders', 'check-folders');
    await expectHealthy(t);
  });

  await t.test('copies return to the data folder when their disk is gone', async (t) => {
    await hall.api.post('storage/folder', { folder: usb });
    await settled(attic, hall);
    await rename(usb, `${usb} away`);
    await hall.peer.core.storage.noticeDisk();
    await expectProblem(t, hall, 'copies-disk-missing');
    await hall.api.post('storage/folder', { folder: null });
    await expectFixed(t, hall, 'copies-disk-missing', 'check-copies');
    await expectHealthy(t);
  });

  await t.test('the monthly check is turned on again', async (t) => {
    await hall.api.post('storage', { verify: false });
    await expectProblem(t, attic, 'not-verifying', { computer: { name: 'hall' } });
    await hall.api.post('storage', { verify: true });
    await expectFixed(t, attic, 'not-verifying', 'turn-on-check');
    await expectHealthy(t);
  });

  await t.test('leaving is cancelled', async (t) => {
    await attic.api.post('leave', { leaving: true });
    await expectProblem(t, attic, 'leaving');
    await attic.api.post('leave', { leaving: false });
    await expectFixed(t, attic, 'leaving', 'cancel-leaving');
    await expectHealthy(t);
  });

  await t.test('a file whose tags were wiped is put back beside the wiped one', async (t) => {
    await writeFile(join(attic.music, 'heron.flac'), flac({ frequency: 500, tags: {} }));
    const wiped = await hashesIn(attic.music);
    await caughtUp(attic, hall);
    await expectProblem(t, attic, 'wiped-tags', { songs: 1 });
    await putBackTrash(attic);
    await expectFixed(t, attic, 'wiped-tags', 'open-trash');
    const after = await hashesIn(attic.music);
    t.has(after, wiped);
    t.ok(Object.values(after).includes(originals['heron.flac']!));
  });
});

t.test('while a computer is off', async (t) => {
  const usb = (await home(t)).music;
  const options = { cacheBytes: 0, network: networkOf(t) };
  const desk = await withMusic(t, 'desk', MUSIC, options);
  const laptop = await withMusic(t, 'laptop', MUSIC, options);
  await settled(desk, laptop);
  await laptop.peer.stop();

  await t.test('a disk protects the songs of the other one', async (t) => {
    await expectProblem(t, desk, 'no-copy', { songs: 1 });
    await desk.api.post('storage/disks', { folder: usb });
    await caughtUp(desk);
    await expectFixed(t, desk, 'no-copy', 'add-disk');
    await expectNoProblems(t, desk);
    t.strictSame(await musicOn(usb), await hashesIn(desk.music));
  });

  await t.test('its songs are listed, and the disk waits for them', async (t) => {
    await desk.api.post('storage', { fullCopy: false });
    await fill(laptop.music, { '2.flac': song(2) });
    const visit = await computer(t, 'laptop', laptop, options);
    await settled(desk, visit);
    await visit.peer.stop();
    await desk.api.post('storage', { fullCopy: true });
    await expectProblem(t, desk, 'backup-waiting', { songs: 1 });
    const problem = await expectProblem(t, desk, 'offline-songs', { songs: 1, computer: { name: 'laptop' } });
    t.match((await desk.api.get(`safe?peer=${problem.computer.id}`)).vanishing.songs, [{ title: 'Song 2' }]);
    await caughtUp(desk, await computer(t, 'laptop', laptop, options));
    await expectFixed(t, desk, 'offline-songs', 'show-songs');
    await expectNoProblems(t, desk);
    t.has(await musicOn(usb), await hashesIn(laptop.music));
  });
});

t.test('two computers on one disk need a second disk', async (t) => {
  const usb = (await home(t)).music;
  const diskOf = async (path: string) => ({ ids: [path.startsWith(usb) ? 'usb' : 'shared'], isShare: false });
  const host = await withMusic(t, 'host', MUSIC, { diskOf });
  const container = await withMusic(t, 'container', {}, { diskOf });
  await expectProblem(t, host, 'copies-on-same-disk', { songs: 1 });
  await host.api.post('storage/disks', { folder: usb });
  await caughtUp(host, container);
  await expectFixed(t, host, 'copies-on-same-disk', 'add-disk');
  await expectNoProblems(t, host);
  t.strictSame(await musicOn(usb), await hashesIn(host.music));
});

async function afterRetirement(t: Test): Promise<{ laptop: Home; hall: Computer }> {
  const laptop = await withMusic(t, 'laptop', MUSIC);
  const hall = await computer(t, 'hall');
  await protectedSongs(laptop, 1);
  await laptop.api.post('leave', { leaving: true });
  await expectProblem(t, hall, 'files-on-retiring', { songs: 1 });
  await laptop.peer.stop();
  await expectProblem(t, hall, 'copy-only', { songs: 1 });
  return { laptop, hall };
}

t.test("a retired computer's songs are restored from their copies", async (t) => {
  const { laptop, hall } = await afterRetirement(t);
  await restoreCopies(hall);
  await expectFixed(t, hall, 'copy-only', 'restore-copies');
  t.strictSame(await hashesIn(hall.music), await hashesIn(laptop.music));
});

t.test('the last copies from a previous house are restored', async (t) => {
  const { laptop, hall } = await afterRetirement(t);
  await hall.api.post('network/join', { code: codeOf(closeNetwork(networkOf(t))) });
  await expectProblem(t, hall, 'left-behind', { songs: 1 });
  await restoreCopies(hall);
  await expectFixed(t, hall, 'left-behind', 'restore-copies');
  t.strictSame(await hashesIn(hall.music), await hashesIn(laptop.music));
});

t.test('a deleted song is put back before its last copy gives way to a new song', async (t) => {
  const folders = await home(t);
  const deleted = await writeSong(folders, 'Deleted');
  await writeSong(folders, 'Kept');
  const originals = await hashesIn(folders.music);
  const clock = new SkippingClock();
  const background = new BackgroundControl();
  const attic = await computer(t, 'attic', folders, { clock });
  const hall = await computer(t, 'hall', undefined, { clock, background, cacheBytes: 2.5 * SONG_BYTES });
  await protectedSongs(attic, 2);
  await rm(deleted);
  await writeSong(folders, 'New');
  await caughtUp(attic, hall);
  background.hold('copies');
  await clock.skip(8 * DAY_MS);
  await expectProblem(t, hall, 'trash-at-risk', { songs: 1 });
  await protectedSongs(attic, 1);
  await putBackTrash(attic);
  await expectFixed(t, hall, 'trash-at-risk', 'open-trash');
  t.has(await hashesIn(attic.music), originals);
});
