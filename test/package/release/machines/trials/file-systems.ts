// Everyday use of music on FAT32, exFAT and NTFS.
import assert from 'node:assert/strict';
import type { VerifyJson } from '../../../../../lib/api/recovery.ts';
import { type Home, newDisk, switchOn, type Trial } from '../home.ts';
import { assertHasSongs, makeSong, type Song } from '../songs.ts';
import { ALL_FORMATS, type Format } from '../usb-disk.ts';
import { eventually } from '../wait.ts';

const AWKWARD_TITLES = ['What? A "B" <C>: D|E*', 'CON', 'Wait...', 'Echo', 'ECHO'];

async function musicDisk(home: Home, format: Format) {
  const disk = await newDisk(home, format);
  const song = (word: string): Song => makeSong(`${format} ${word}`);
  const liked = song('liked');
  const deleted = song('deleted');
  const damaged = song('damaged');
  const untagged = song('old');
  const retagged = { ...makeSong(`${format} new`, { sound: untagged.title }), name: untagged.name };
  const uploads = AWKWARD_TITLES.map((title) => makeSong(title, { album: `${format}: Live?`, sound: format + title }));
  const scanned = [liked, deleted, damaged, untagged];
  await home.guest.writeFiles(`${disk.path}/Album`, scanned);
  return { disk, scanned, liked, deleted, damaged, retagged, uploads, kept: [liked, deleted, damaged, retagged] };
}

export async function fileSystems(home: Home, trial: Trial): Promise<void> {
  const { guest, peer, desk } = home;
  const disks = await Promise.all(ALL_FORMATS.map((format) => musicDisk(home, format)));
  const onEach = async (claim: string, check: (music: (typeof disks)[number]) => Promise<unknown>) => {
    for (const music of disks) await trial(`${music.disk.format}: ${claim}`, () => check(music));
  };
  const verify = async (...args: string[]): Promise<VerifyJson> =>
    JSON.parse((await peer.tryCommand('verify', '--json', ...args)).stdout);

  for (const { disk } of disks) await peer.command('folders', 'add', disk.path);
  await onEach('its songs are scanned', ({ scanned }) => peer.assertPlays(scanned));
  await desk.waitUntilProtected(disks.flatMap(({ scanned }) => scanned).length);

  await onEach('awkward and case-colliding names are uploaded', async ({ disk, uploads }) => {
    await peer.command('folders', 'inbox', `${disk.path}/Inbox`);
    assert.match(await peer.upload(uploads), /You can delete your copy\./);
    assertHasSongs(await guest.readFiles(`${disk.path}/Inbox`), uploads);
  });

  for (const { disk, deleted } of disks) await guest.run(`rm '${disk.path}/Album/${deleted.name}'`);
  const trash = () => peer.client.api('GET /api/trash');
  await eventually('the deleted songs are in the trash', trash, ({ withCopy }) => withCopy === disks.length);
  await peer.command('restore', '--deleted', '--in-place');
  await onEach('a deleted song is restored', async ({ disk, deleted }) => {
    assert.deepEqual((await guest.readFiles(`${disk.path}/Album`)).get(deleted.name), deleted.bytes);
    await peer.find([deleted]);
  });

  for (const { disk, retagged } of disks) await guest.writeFiles(`${disk.path}/Album`, [retagged]);
  await onEach('new tags of the same size are noticed', ({ retagged }) => desk.find([retagged]));

  const songs = await peer.find(disks.map(({ liked }) => liked));
  await peer.client.api('POST /api/stars', { body: { profile: 'anna', starred: true, songs } });
  await Promise.all(disks.map(({ disk }) => disk.eject()));
  for (const { disk, damaged } of disks) await disk.damage(damaged.bytes.subarray(-100, -50));
  // They return in another order, and so as other devices, and in another time zone. NTFS stores UTC.
  for (const { disk } of disks.toReversed())
    await disk.plug(disk.format === 'NTFS' ? 'uid=1000' : 'uid=1000,time_offset=60');
  await peer.rescan();
  await peer.waitForMissingFolders(0);
  await onEach('a like survives remounting', async ({ liked }) => {
    const { stars } = await peer.client.api('GET /api/stars', { query: { profile: 'anna' } });
    assert(stars.some(({ song }) => song?.title === liked.title));
    await peer.assertPlays([liked]);
  });

  const found = await verify();
  await onEach('damage is recognised after remounting', async ({ disk, damaged, kept }) => {
    const titles = found.damagedFiles.filter(({ path }) => path?.startsWith(disk.path)).map(({ title }) => title);
    assert.deepEqual(titles, [damaged.title], JSON.stringify(found));
    await peer.assertKept(kept);
  });
  await verify('--repair');
  await guest.cutPower();
  await switchOn(home);
  await onEach('the repair, the restore and the uploads are on the image', async ({ disk, kept, uploads }) =>
    assertHasSongs(await disk.files(), [...kept, ...uploads]),
  );

  await peer.rescan();
  await onEach('an empty mount point at boot deletes nothing', async ({ disk, kept }) => {
    const folders = await peer.client.api('GET /api/folders');
    assert(folders.find(({ path }) => path === disk.path)?.problem, JSON.stringify(folders));
    for (const computer of [peer, desk]) await computer.assertKept(kept);
  });
  await trial('the inbox refuses uploads without its disk', async () => {
    const mountPoints = disks.map(({ disk }) => disk.path).join(' ');
    await guest.run(`chown anna ${mountPoints}`);
    await assert.rejects(peer.upload([makeSong('Too late')]), /for uploads.*(missing|disk)/);
    assert.equal(await guest.run(`find ${mountPoints} -mindepth 1`), '');
  });
}
