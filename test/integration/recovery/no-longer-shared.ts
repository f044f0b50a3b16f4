// The songs of a folder that is no longer shared stay in the trash, but nobody is told that they were deleted.
import { rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import t from 'tap';
import { eventually } from '../../fixtures/clients/listener.ts';
import { type Computer, computer, hashesIn, protectedSongs } from '../../fixtures/computer.ts';
import { writeAlbum } from '../../fixtures/music/album-files.ts';
import { settled } from '../../fixtures/settled.ts';
import { type Home, home } from '../../fixtures/whole-peer.ts';

const REEDS = ['Heron', 'Punt', 'Sluice', 'Weir', 'Eel', 'Pike'];

const album = ({ music }: Home, name: string, titles: readonly string[]): Promise<string> =>
  writeAlbum(music, { artist: 'Ida Marsh', album: name, year: 2003, titles, format: 'flac', seconds: 1 });

async function trashOf({ api }: Computer): Promise<{ leftOut: number; deleted: string[] }> {
  const songs: { title: string; isLeftOut?: boolean }[] = (await api.get('trash')).songs;
  const deleted = songs.filter(({ isLeftOut }) => !isLeftOut).map(({ title }) => title);
  return { leftOut: songs.length - deleted.length, deleted };
}

t.test('every computer tells the songs of a dropped folder from deleted ones, until it is shared again', async (t) => {
  const folders = await home(t);
  const books = await home(t);
  await album(folders, 'Reeds', REEDS);
  const memos = await album(folders, 'Memos', ['Diary']);
  const first = await computer(t, 'laptop', folders);
  const hall = await computer(t, 'hall');
  await first.run('backup-disk', 'add', join(dirname((await home(t)).music), 'RED'), '--yes');
  await protectedSongs(first, 7);
  await settled(first, hall);
  await first.peer.stop();

  await rm(memos, { recursive: true });
  const files = await hashesIn(folders.music);
  const withBooks = { ...folders, music: books.music };
  const second = await computer(t, 'laptop', withBooks);
  t.strictSame(...(await eventually(() => trashOf(second), { leftOut: 6, deleted: ['Diary'] })));
  await settled(second, hall);
  await second.peer.stop();

  const laptop = await computer(t, 'laptop', withBooks);
  for (const one of [laptop, hall]) {
    t.strictSame(...(await eventually(() => trashOf(one), { leftOut: 6, deleted: ['Diary'] })));
    await eventually(async () => (await one.api.get('storage')).backupDisks[0].heldSongs, 7);
    const { stdout } = await one.run('status');
    t.match(stdout, /1 deleted song\n +6 songs no longer shared.*\n.*folders add DIR/);
    t.match(stdout, /--data \S+ folders add DIR/, 'the advice leads to this peer');
    t.notMatch(stdout, /disappeared|Recycle Bin/);
    t.match((await one.run('backup-disk')).stdout, /keeps 6 songs that are no longer shared/);
  }

  const listed = (await hall.run('restore', '--deleted', 'reeds')).stdout;
  t.match(listed, /Heron.*no longer shared.*folders add DIR/s);
  t.notMatch(listed, /--to DIR/);
  t.match((await laptop.run('restore', '--deleted', 'reeds', '--in-place')).stdout, /folders add DIR/);
  const to = join(dirname(hall.music), 'restored');
  t.match((await hall.run('restore', '--deleted', 'reeds', '--to', to)).stdout, /Restored 6 of 6/);

  await laptop.run('folders', 'add', folders.music);
  for (const one of [laptop, hall])
    t.strictSame(...(await eventually(() => trashOf(one), { leftOut: 0, deleted: ['Diary'] })));
  t.strictSame(await hashesIn(folders.music), files);
});

t.test('the songs of a folder that is removed while running are no longer shared either', async (t) => {
  const folders = await home(t);
  await album(folders, 'Reeds', REEDS);
  const laptop = await computer(t, 'laptop', folders);
  await laptop.api.album('Reeds', 6);
  await laptop.run('folders', 'remove', folders.music);
  t.strictSame(...(await eventually(() => trashOf(laptop), { leftOut: 6, deleted: [] })));
  t.equal((await laptop.peer.core.status()).trash?.massDeletion, null);
});

t.test('a backup inside a music folder is accepted with a warning', async (t) => {
  const laptop = await computer(t, 'laptop');
  t.match(await laptop.run('backup-disk', 'add', laptop.music), { code: 0, stderr: /inside your music folder/ });
});
