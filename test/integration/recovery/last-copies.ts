// Tests that the last copy of a song survives a full cache, a computer's departure and a change of networks.
import { readdir, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import t, { type Test } from 'tap';
import { closeNetwork, codeOf } from '../../../lib/crypto/network-key.ts';
import { STANDARD, writeAlbum } from '../../fixtures/music/album-files.ts';
import { BackgroundControl } from '../../fixtures/background.ts';
import { SkippingClock } from '../../fixtures/clocks.ts';
import { type Computer, computer, hashesIn, protectedSongs } from '../../fixtures/computer.ts';
import { cacheFiles, damage, writeSong } from '../../fixtures/faults/damage.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { home, networkOf, songsOf } from '../../fixtures/whole-peer.ts';
import { wav } from '../../lab/music.ts';

const DAY_MS = 86_400_000;
const TITLES = STANDARD.titles.toSorted();

const titlesOn = async ({ peer }: Computer) => (await songsOf(peer)).map(({ title }) => title).sort();
const statusOf = ({ peer }: Computer) => peer.core.status();
const restorable = async ({ api }: Computer): Promise<string[]> =>
  (await api.get('trash')).songs.flatMap(({ title, copy }: any) => (copy === 'none' ? [] : title)).sort();
const contentsOf = async (folder: string) => Object.values(await hashesIn(folder)).sort();
const cachedSongs = async ({ data }: Computer) =>
  (await readdir(join(data, 'cache'), { recursive: true })).filter((name) => name.endsWith('.chunks')).length;
const partnersCode = (t: Test) => codeOf(closeNetwork(networkOf(t)));

async function restart(t: Test, one: Computer, options = {}): Promise<Computer> {
  await one.peer.stop();
  return computer(t, one.peer.core.name, one, options);
}

async function monthLater(t: Test, one: Computer, options = {}): Promise<Computer> {
  const clock = new SkippingClock();
  await clock.skip(31 * DAY_MS);
  return restart(t, one, { ...options, clock });
}

/** A laptop has an album, of which hall has the only copy, and has been told to leave. */
async function retiredLaptop(t: Test) {
  const folders = await home(t);
  const album = await writeAlbum(folders.music, STANDARD);
  // Other music stays in the folder, which would count as an unplugged disk if it were empty.
  await writeFile(join(folders.music, 'notes.flac'), 'not a song');
  const originals = await contentsOf(album);
  const laptop = await computer(t, 'laptop', folders);
  const hall = await computer(t, 'hall');
  await protectedSongs(laptop, 4);
  await laptop.api.post('leave', { leaving: true });
  await eventually(async () => (await statusOf(hall)).copyOnly?.songs, 4);
  return { laptop, hall, album, originals };
}

async function restoresAll(t: Test, one: Computer, originals: readonly string[], to = one.music): Promise<void> {
  t.match(await one.run('restore', '--copy-only', '--to', to), { code: 0, stdout: /Restored 4 of 4 songs/ });
  t.strictSame(await contentsOf(to), originals);
}

t.test('the last copy of a deleted song outranks spares for a week, and longer if someone likes it', async (t) => {
  const folders = await home(t);
  const write = (title: string) =>
    writeFile(join(folders.music, `${title}.wav`), wav({ title, artist: 'Noise', album: title }, title, 200_000));
  for (const title of ['Kept', 'Liked', 'Plain']) await write(title);
  const attic = await computer(t, 'attic', folders);
  const options = { cacheBytes: 700_000, clock: new SkippingClock() };
  let hall = await computer(t, 'hall', undefined, options);
  await protectedSongs(attic, 3);
  await hall.api.act('stars', { songs: (await hall.api.album('Liked', 1, 'wav')).map(({ id }) => id), starred: true });
  for (const title of ['Liked', 'Plain']) await rm(join(attic.music, `${title}.wav`));
  await eventually(() => restorable(hall), ['Liked', 'Plain']);

  for (const title of ['New 1', 'New 2']) await write(title);
  const lacking = async () => (await statusOf(attic)).copies?.shortfall?.songs;
  await eventually(lacking, 2);
  hall = await restart(t, hall, options);
  await eventually(lacking, 2);
  t.same(await restorable(hall), ['Liked', 'Plain']);
  t.equal((await statusOf(hall)).trashAtRisk, 0);

  const background = new BackgroundControl().hold('copies');
  hall = await restart(t, hall, { ...options, background });
  await options.clock.skip(8 * DAY_MS);
  await eventually(async () => (await statusOf(hall)).trashAtRisk, 1);
  t.match((await hall.run('status')).stdout, /The last copies of 1 deleted song will be removed if/);
  hall = await restart(t, hall, options);
  await protectedSongs(attic, 2);
  t.same(...(await eventually(() => restorable(hall), ['Liked'])));
  t.same(...(await eventually(lacking, 1)));
});

t.test('deleting the files on a computer that has left is not a deletion, until leaving is cancelled', async (t) => {
  const { laptop: before, hall, album } = await retiredLaptop(t);
  await rm(album, { recursive: true });
  await before.peer.core.folders.rescan();
  const laptop = await restart(t, before);
  t.ok((await statusOf(laptop)).peer.leaving);
  await eventually(async () => (await statusOf(laptop)).members.some(({ inSync }) => inSync), true);
  t.same([await titlesOn(hall), await restorable(hall)], [TITLES, []]);

  t.match(await laptop.run('retire', '--cancel'), { code: 0 });
  t.same(...(await eventually(async () => [await titlesOn(hall), await restorable(hall)], [[], TITLES])));
});

t.test('a computer that has left can be restarted and wiped, and its songs are offered as files', async (t) => {
  const { laptop: before, hall: first, album, originals } = await retiredLaptop(t);
  const laptop = await restart(t, await restart(t, before));
  t.match((await laptop.run('status')).stdout, /leaving, .*retire --cancel/);
  t.notOk((await statusOf(first)).peer.leaving);
  await rm(album, { recursive: true });
  await laptop.peer.core.folders.rescan();
  await eventually(async () => (await statusOf(laptop)).members.some(({ inSync }) => inSync), true);
  await eventually(async () => (await statusOf(first)).copyOnly?.songs, 4);
  await laptop.peer.stop();

  const hall = await monthLater(t, first, { cacheBytes: 0 });
  t.same(await titlesOn(hall), TITLES);
  const advice = /4 songs have only copies, and no readable original file\n.*--copy-only --to DIR/;
  t.match((await hall.run('status')).stdout, advice);
  await restoresAll(t, hall, originals);
  t.same(...(await eventually(async () => (await statusOf(hall)).copyOnly?.songs, 0)));
  t.match(await hall.run('restore', '--copy-only', '--to', hall.music), { code: 4 });
});

for (const how of ['left', 'was forgotten']) {
  t.test(`the songs of a computer that ${how} come along with --bring`, async (t) => {
    const { laptop, hall: before, originals } = await retiredLaptop(t);
    if (how === 'was forgotten') {
      await laptop.api.post('leave', { leaving: false });
      await eventually(async () => (await statusOf(before)).copyOnly?.songs, 0);
    }
    await laptop.peer.stop();
    if (how === 'was forgotten') await before.peer.core.forget(laptop.peer.core.id);
    t.match(await before.peer.core.network.join(partnersCode(t), { bring: true }), { songsCame: 4 });
    const hall = await monthLater(t, before);
    t.same(await titlesOn(hall), TITLES);
    t.same((await statusOf(hall)).copyOnly, { songs: 4, onlyHere: 4, onRetiring: 0, leftBehind: 0 });
    await restoresAll(t, hall, originals);
  });
}

t.test('without --bring, last copies stay on disk, unshared and restorable', async (t) => {
  const { laptop, hall: before, originals } = await retiredLaptop(t);
  await laptop.peer.stop();
  const joined = await before.run('house', 'join', partnersCode(t));
  t.match(joined, { code: 0, stdout: /Copies of 4 songs with no original file stay on this computer, unshared/ });
  let hall = await monthLater(t, before, { cacheBytes: 0 });
  t.match((await hall.run('status')).stdout, /4 songs from a previous house may exist only on this computer/);
  await restoresAll(t, hall, originals, join(dirname(hall.music), 'elsewhere'));
  t.same(await titlesOn(hall), []);

  await restoresAll(t, hall, originals);
  await eventually(() => titlesOn(hall), TITLES);
  t.equal((await statusOf(hall)).copyOnly?.leftBehind, 0);
  hall = await monthLater(t, hall);
  t.equal(await cachedSongs(hall), 0, 'the copies go once the songs are files');
});

for (const [owner, kept] of [
  ['online', 0],
  ['offline', 4],
] as const) {
  t.test(`${kept} copies are kept for good after leaving a network whose owner was ${owner}`, async (t) => {
    const folders = await home(t);
    await writeAlbum(folders.music, STANDARD);
    const attic = await computer(t, 'attic', folders);
    const before = await computer(t, 'hall');
    await protectedSongs(before, 4);
    if (owner === 'offline') await attic.peer.stop();
    const joined = await before.peer.core.network.join(partnersCode(t), { bring: true });
    t.equal(joined.songsCame, undefined, 'songs that may still have an original are not shared with another household');
    const hall = await monthLater(t, before);
    t.same([await cachedSongs(hall), (await statusOf(hall)).copyOnly?.leftBehind], [kept, kept]);
  });
}

t.test('before it changes networks, a computer hands its last copies to one that stays', async (t) => {
  const { laptop, hall, originals } = await retiredLaptop(t);
  await hall.api.post('network/set', { copies: 1 });
  await laptop.peer.stop();
  const attic = await computer(t, 'attic');
  await eventually(async () => (await statusOf(attic)).copyOnly?.songs, 4);
  t.match(await hall.run('house', 'join', partnersCode(t)), { code: 0, stderr: /Handing over .* 4 songs/ });
  await restoresAll(t, attic, originals);
});

t.test('a last copy is not evicted when part of it turns out to be damaged', async (t) => {
  const folders = await home(t);
  await writeSong(folders, 'Rain');
  const laptop = await computer(t, 'laptop', folders);
  const hall = await computer(t, 'hall');
  await protectedSongs(hall, 1);
  await laptop.peer.stop();
  for (const path of await cacheFiles(hall, '.chunks')) damage(path);
  t.match(await hall.run('verify'), { code: 1 });
  await eventually(async () => (await statusOf(hall)).copies?.missing, 1);
  t.match(await hall.run('storage', '--cache', '0'), { code: 0 });
  t.equal(await cachedSongs(hall), 1);
});

t.test('after a music disk is replaced with an empty one, restore says how to get its songs back', async (t) => {
  const folders = await home(t);
  const album = await writeAlbum(folders.music, STANDARD);
  const originals = await contentsOf(album);
  const before = await computer(t, 'attic', folders);
  await computer(t, 'hall');
  await protectedSongs(before, 4);
  await before.peer.stop();
  await rm(album, { recursive: true });
  const attic = await computer(t, 'attic', folders);
  const hint = /A music folder on this computer is empty or missing.*restore --computer (\w+) --to DIR/;
  t.match(await attic.run('restore', '--deleted', '--to', attic.music), { code: 4, stderr: hint });
  const [, id = ''] = hint.exec((await attic.run('restore', '--deleted')).stdout) ?? [];
  await eventually(async () => (await statusOf(attic)).members.some(({ inSync }) => inSync), true);
  t.match(await attic.run('restore', '--computer', id, '--to', attic.music), { code: 0 });
  t.strictSame(await contentsOf(attic.music), originals);
});
