// A download that stalls leaves one song, in the library and on a backup disk.
import { renameSync, writeFileSync } from 'node:fs';
import { rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { wav } from '../../fixtures/audio.ts';
import {
  caughtUp,
  deletedOn,
  fill,
  laptopWithDisk,
  musicOn,
  song as otherSong,
  withMusic,
} from '../../fixtures/backups/backup-disks.ts';
import { type Computer, computer, hashesIn, protectedSongs } from '../../fixtures/computer.ts';

const WHOLE = wav({ seconds: 30 });
const thirds = (count: number): Buffer => WHOLE.subarray(0, Math.floor((WHOLE.length * count) / 3));

const idsIn = async ({ api }: Computer, list: 'songs' | 'trash'): Promise<string[]> =>
  (await api.get(list)).songs.map(({ id }: { id: string }) => id);

t.test(
  'likes and playlists follow a growing file through a restart and a rename, and the trash stays empty',
  async (t) => {
    let laptop = await withMusic(t, 'laptop', { 'track.wav': thirds(1) });
    const attic = await computer(t, 'attic');
    await protectedSongs(attic, 1);
    const songs = await idsIn(attic, 'songs');
    await attic.api.act('stars', { songs, starred: true });
    const playlist = await attic.api.act('playlists', { name: 'New', songs });

    await laptop.peer.stop();
    await fill(laptop.music, { 'track.wav': thirds(2) });
    laptop = await computer(t, 'laptop', laptop);
    await caughtUp(laptop, attic);
    writeFileSync(join(laptop.music, 'track.wav'), WHOLE);
    renameSync(join(laptop.music, 'track.wav'), join(laptop.music, 'Heron.wav'));
    await caughtUp(laptop, attic);

    const song = { title: 'Heron', durationMs: 30_000 };
    for (const each of [laptop, attic]) {
      t.equal((await idsIn(each, 'songs')).length, 1);
      t.strictSame(await idsIn(each, 'trash'), []);
      t.match(await each.api.get('stars?profile=Anna'), { stars: [{ song }] });
      t.match(await each.api.get(`playlists/${playlist.id}`), { items: [{ song }] });
    }
  },
);

t.test('another file with the short audio stays a song, and goes to the trash when it is deleted', async (t) => {
  const laptop = await withMusic(t, 'laptop', { 'track.wav': thirds(1) });
  const attic = await withMusic(t, 'attic', { 'intro.wav': thirds(1) });
  await caughtUp(laptop, attic);
  const short = await idsIn(attic, 'songs');
  await fill(laptop.music, { 'track.wav': WHOLE });
  await caughtUp(laptop, attic);
  t.equal((await idsIn(laptop, 'songs')).length, 2);
  await rm(join(attic.music, 'intro.wav'));
  await caughtUp(laptop, attic);
  t.strictSame(await idsIn(laptop, 'trash'), short);
});

t.test('a disk keeps only the longest file, whether it was connected or in a drawer', async (t) => {
  const { laptop, disk, drawer } = await laptopWithDisk(t, { 'track.wav': thirds(0.5), 'old.flac': otherSong(1) });
  await fill(laptop.music, { 'track.wav': thirds(1) });
  await caughtUp(laptop);
  t.strictSame([await musicOn(disk), await deletedOn(disk)], [await hashesIn(laptop.music), []]);

  await rename(disk, drawer);
  await caughtUp(laptop);
  await rm(join(laptop.music, 'old.flac'));
  for (const count of [2, 3]) {
    await fill(laptop.music, { 'track.wav': thirds(count) });
    await caughtUp(laptop);
  }
  await rename(drawer, disk);
  t.match(await caughtUp(laptop), [{ state: 'complete' }]);
  t.strictSame(await musicOn(disk), await hashesIn(laptop.music));
  t.strictSame(await deletedOn(disk), ['old.flac'], 'one deleted song of two is no mass deletion');
  t.equal((await idsIn(laptop, 'trash')).length, 1);
});
