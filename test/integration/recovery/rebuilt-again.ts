// Which user data a backup disk restores once it has outlived a computer, a key or a release.
import { mkdir, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import t, { type Test } from 'tap';
import { readBackupDisk } from '../../../peer/recovery/disk-data/on-disk.ts';
import { writeAlbum } from '../../fixtures/music/album-files.ts';
import { linesOf } from '../../fixtures/backups/backups.ts';
import { SkippingClock } from '../../fixtures/clocks.ts';
import { PASSWORD } from '../../fixtures/private-house.ts';
import { type Computer, computer, hashesIn } from '../../fixtures/computer.ts';
import { DUSK, homeWithPlaylist, playlistsOn, save, shows } from '../../fixtures/music/followed-playlist.ts';
import { dataOn, hasSongs, lostHouse } from '../../fixtures/houses/lost-house.ts';
import { settled } from '../../fixtures/settled.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const newDisk = async (t: Test): Promise<string> => (await home(t)).music;

async function choose(t: Test, laptop: Computer, disk: string): Promise<void> {
  t.match(await laptop.run('storage', '--full-copy', '--folder', disk, '--with-data'), { code: 0 });
  await settled(laptop);
}

async function rebuild(t: Test, from: string, songs: number): Promise<Computer> {
  const fresh = await computer(t, 'laptop');
  const [best] = (await readBackupDisk(from)).backups;
  const passwords = best?.accounts.map(({ name }) => ({ name, password: PASSWORD }));
  await fresh.api.post('backup-disk/setup', { from, to: fresh.music, backup: best?.path, passwords });
  await until(
    'the music is restored',
    () => fresh.api.get('restore'),
    ({ state }) => state === 'done',
  );
  await hasSongs(fresh, songs);
  return fresh;
}

/** Has five songs, and the playlists A, B and C. */
async function firstLaptop(t: Test, options: Parameters<typeof computer>[3] = {}): Promise<Computer> {
  const laptop = await computer(t, 'laptop', await homeWithPlaylist(t, []), options);
  for (const name of 'ABC') await laptop.api.act('playlists', { name });
  await hasSongs(laptop, 5);
  return laptop;
}

async function deleteFirstPlaylist({ api }: Computer): Promise<void> {
  await api.post(`playlists/${(await api.get('playlists'))[0].id}/delete`, {});
}

/** The playlists of each series, in the order in which they would be restored. */
async function seriesOn(disk: string): Promise<string[]> {
  const files = await Promise.all((await readBackupDisk(disk)).backups.map(({ path }) => readFile(path)));
  return files.map((file) =>
    linesOf(file)
      .flatMap(({ type, name }) => (type === 'playlist' ? name : []))
      .join(''),
  );
}

for (const isPrivate of [false, true])
  t.test(
    `each rebuild of ${isPrivate ? 'a private' : 'an open'} house gets the latest state, not the largest`,
    async (t) => {
      const { disk } = await lostHouse(t, { songs: 4, isPrivate });
      let laptop = await rebuild(t, disk, 4);
      for (const [round, profile] of ['Anna', 'Benji'].entries()) {
        await choose(t, laptop, disk);
        await writeAlbum(laptop.music, { ...DUSK, album: profile, titles: [profile], seconds: 2 + round });
        await rm(join(laptop.music, 'Música', 'box 0', `take_${round + 1}.flac`));
        await laptop.peer.core.folders.rescan();
        await hasSongs(laptop, 4);
        for (const _ of await laptop.api.get('playlists')) await deleteFirstPlaylist(laptop);
        const songs = (await laptop.api.get('songs')).songs.map(({ id }: { id: string }) => id);
        await laptop.api.post('stars', { profile, starred: false, songs });
        const latest = [await dataOn(laptop), await hashesIn(laptop.music)];
        await laptop.peer.stop();
        laptop = await rebuild(t, disk, 4);
        t.strictSame([await dataOn(laptop), await hashesIn(laptop.music)], latest);
      }
    },
  );

t.test('a larger database only comes first once it has restored all of the data', async (t) => {
  const first = await firstLaptop(t);
  const disk = await newDisk(t);
  await choose(t, first, disk);
  await first.peer.stop();
  const next = await computer(t, 'next', await homeWithPlaylist(t, []));
  for (const name of 'WXYZ') await next.api.act('playlists', { name });
  const restore = ['restore', '--from', disk, '--with-data', '--yes'];
  await next.run(...restore, '--playlist', 'A');
  await choose(t, next, disk);
  t.strictSame(await seriesOn(disk), ['ABC', 'AWXYZ']);
  t.match((await next.run('storage')).stdout, /a restore would choose/);
  await next.run(...restore);
  await settled(next);
  t.strictSame(await seriesOn(disk), ['ABCWXYZ', 'ABC']);
  t.notMatch((await next.run('storage')).stdout, /a restore would choose/);
});

t.test('a house that was rebuilt from one disk carries on with the other', async (t) => {
  const first = await firstLaptop(t);
  const red = await newDisk(t);
  const blue = await newDisk(t);
  for (const disk of [red, blue]) await choose(t, first, disk);
  await deleteFirstPlaylist(first);
  await first.peer.stop();
  const next = await rebuild(t, red, 5);
  await deleteFirstPlaylist(next);
  await choose(t, next, blue);
  t.strictSame([await seriesOn(red), await seriesOn(blue)], [['BC'], ['C', 'BC']]);
});

t.test('another computer of the house comes first once it has the changes that are on the disk', async (t) => {
  const laptop = await firstLaptop(t);
  const disk = await newDisk(t);
  let desk = await computer(t, 'desk');
  await hasSongs(desk, 5);
  await choose(t, laptop, disk);
  await settled(laptop, desk);
  await desk.peer.stop();
  await laptop.api.act('playlists', { name: 'D' });
  await laptop.peer.stop();
  const moved = join(await newDisk(t), 'moved');
  await rename(disk, moved);
  desk = await computer(t, 'desk', desk);
  await deleteFirstPlaylist(desk);
  await choose(t, desk, moved);
  t.strictSame(await seriesOn(moved), ['ABCD', 'BC']);
  const back = await computer(t, 'laptop', laptop);
  await until(
    'D has arrived',
    () => playlistsOn(desk.api),
    ({ length }) => length === 3,
  );
  await settled(back, desk);
  t.strictSame(await seriesOn(moved), ['BCD', 'ABCD']);
});

t.test('the latest state restores after a clock is corrected, and after a change of key', async (t) => {
  const clock = new SkippingClock();
  await clock.skip(400 * 86_400_000);
  const early = await firstLaptop(t, { clock });
  const disk = await newDisk(t);
  await choose(t, early, disk);
  await early.peer.stop();
  const laptop = await computer(t, 'laptop', early);
  await deleteFirstPlaylist(laptop);
  await choose(t, laptop, disk);
  t.strictSame(await seriesOn(disk), ['BC']);
  await laptop.api.post('network/close', {});
  await settled(laptop);
  await deleteFirstPlaylist(laptop);
  await laptop.peer.stop();
  t.strictSame(await seriesOn(disk), ['C', 'BC']);
});

t.test("a catch-up renews the day's backup, under another name", async (t) => {
  const laptop = await firstLaptop(t);
  const disk = await newDisk(t);
  await choose(t, laptop, disk);
  const [before] = (await readBackupDisk(disk)).backups;
  await deleteFirstPlaylist(laptop);
  await writeAlbum(laptop.music, { ...DUSK, album: 'Dawn', titles: ['Lark'], seconds: 2 });
  await laptop.peer.core.folders.rescan();
  await hasSongs(laptop, 6);
  t.strictSame(await seriesOn(disk), ['BC']);
  t.not((await readBackupDisk(disk)).backups[0]?.path, before?.path);
  for (let i = 0; i < 10; i++) await laptop.api.post('storage/data', { withData: true });
  t.ok((await readdir(dirname(before!.path))).length <= 3, "the day's earlier ones are thinned out");
  t.has(await laptop.api.post('backup-disk/restore', { from: disk, backup: before?.path }), { hadEverything: true });
});

for (const withData of [true, false])
  t.test(`a conversion moves the earlier backups ${withData ? 'with' : 'without'} consent`, async (t) => {
    const laptop = await firstLaptop(t);
    const disk = await newDisk(t);
    await laptop.run('storage', '--folder', disk, '--with-data');
    t.match(await laptop.api.post('storage/data', { withData }), { error: null });
    const { path, house } = (await readBackupDisk(disk)).backups[0]!;
    const bytes = await readFile(path);
    await deleteFirstPlaylist(laptop);
    await laptop.run('storage', '--full-copy');
    await laptop.peer.stop();
    t.strictSame(await readdir(disk), ['spotify-peer backup']);
    const expected = [withData ? 'BC' : 'ABC'];
    t.strictSame(await seriesOn(disk), expected);

    await mkdir(dirname(path), { recursive: true });
    await writeFile(path, bytes);
    t.strictSame(await seriesOn(disk), expected, 'a half-moved series is listed once');
    const fresh = await computer(t, 'fresh');
    const result = await fresh.run('restore', '--from', disk, '--to', fresh.music, '--with-data', '--house', house);
    t.equal(result.stderr, '');
    t.match(result.stdout, /\d playlists.*5 of 5 songs/s, 'the old id still chooses the library');
  });

t.test('a followed playlist restores as editable, and can follow its file again', async (t) => {
  const folders = await homeWithPlaylist(t, ['Owl', 'Bat', 'Moth']);
  const disk = await newDisk(t);
  const fileOn = ({ music }: Computer): string => join(music, basename(folders.file));
  const follow = (on: Computer) => on.run('playlist', 'import', fileOn(on), '--follow', '--profile', 'Anna');
  const putBack = async (on: Computer, ...titles: string[]): Promise<void> => {
    await save(fileOn(on), ['Owl', 'Bat', 'Moth', ...titles]);
    await on.peer.core.folders.rescan();
    await settled(on);
  };
  const first = await computer(t, 'laptop', folders);
  await follow(first);
  await choose(t, first, disk);
  await first.peer.stop();

  const untouched = await rebuild(t, disk, 5);
  t.strictSame(await playlistsOn(untouched.api), ['Evening: Owl Bat Moth']);
  await putBack(untouched);
  t.same(...(await shows(untouched.api, 'Evening (follows): Owl Bat Moth')));
  await untouched.peer.stop();

  const changed = await rebuild(t, disk, 5);
  await putBack(changed, 'Fox');
  await follow(changed);
  t.strictSame(await playlistsOn(changed.api), ['Evening (follows): Owl Bat Moth Fox']);
  await changed.peer.stop();

  const edited = await rebuild(t, disk, 5);
  t.match(await edited.run('playlist', 'add', 'Evening', 'Toad', '--profile', 'Anna'), { code: 0 });
  await putBack(edited);
  t.strictSame(await playlistsOn(edited.api), ['Evening: Owl Bat Moth Toad']);
});
