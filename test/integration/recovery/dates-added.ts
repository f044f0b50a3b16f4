// Albums keep their dates added when their files are copied or restored.
import { cp, rename, rm, utimes } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import t from 'tap';
import { systemClock } from '../../../lib/time.ts';
import { flac } from '../../fixtures/audio.ts';
import { caughtUp, fill } from '../../fixtures/backups/backup-disks.ts';
import { type Computer, computer } from '../../fixtures/computer.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { home } from '../../fixtures/whole-peer.ts';

const THIS_YEAR = new Date().getUTCFullYear();

/** Writes an album whose file was last modified in the given year. */
async function addAlbum(music: string, album: string, year: number): Promise<void> {
  const staging = dirname(music);
  await fill(staging, {
    [`${album}/1.flac`]: flac({ frequency: year, tags: { title: album, artist: 'Ada Reed', album } }),
  });
  await utimes(join(staging, album, '1.flac'), new Date(), new Date(Date.UTC(year, 5)));
  await rename(join(staging, album), join(music, album));
}

async function newest(one: Computer): Promise<string[]> {
  const { albums } = await one.api.get('albums');
  return albums
    .sort((a: any, b: any) => b.addedAtMs - a.addedAtMs)
    .map(({ name, addedAtMs }: any) => `${name} ${new Date(addedAtMs).getUTCFullYear()}`);
}

const threeDaysAgo = Object.create(systemClock, { wall: { value: () => systemClock.wall() - 72 * 3_600_000 } });

t.test('copying keeps the dates added', async (t) => {
  const folders = await home(t);
  for (const [album, year] of Object.entries({ Middle: 2016, Newest: 2024, Oldest: 2008, Zipped: 1980 }))
    await addAlbum(folders.music, album, year);
  const laptop = await computer(t, 'laptop', folders);
  const expected = [`Zipped ${THIS_YEAR}`, 'Newest 2024', 'Middle 2016', 'Oldest 2008'];
  t.strictSame(await newest(laptop), expected, 'a copied collection keeps its order');

  const copy = await home(t);
  await cp(folders.music, copy.music, { recursive: true });
  await laptop.run('folders', 'add', copy.music);
  await caughtUp(laptop);
  t.strictSame(await newest(laptop), expected, 'so does a second copy, whose files have new times');
});

t.test('an album that arrives later is new despite its old files, also after a restore', async (t) => {
  const folders = await home(t);
  const before = await computer(t, 'laptop', folders, { clock: threeDaysAgo });
  await addAlbum(folders.music, 'First', 2016);
  await eventually(async () => (await newest(before)).length, 1);
  await before.peer.stop();
  await addAlbum(folders.music, 'Bought', 2001);
  const laptop = await computer(t, 'laptop', folders);
  t.ok((await newest(laptop)).includes(`Bought ${THIS_YEAR}`));

  const datesOn = async ({ api }: Computer) =>
    (await api.get('albums')).albums.map(({ id, addedAtMs }: any) => [id, addedAtMs]);
  const dates = await datesOn(laptop);
  const { music: disk } = await home(t);
  await laptop.run('storage', '--full-copy', '--folder', disk);
  await caughtUp(laptop);
  await laptop.peer.stop();
  await rm(laptop.music, { recursive: true });
  const fresh = await computer(t, 'new');
  await fresh.run('restore', '--from', disk, '--to', fresh.music);
  t.strictSame(...(await eventually(() => datesOn(fresh), dates)));
});
