// Restores keep the order of books whose tags don't give one, and agree with what release 0.8 has written.
import { rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import t from 'tap';
import type { RestoreJson } from '../../../lib/api/recovery.ts';
import { caughtUp, inodesOn, onDisk, withMusic } from '../../fixtures/backups/backup-disks.ts';
import { filesOf } from '../../fixtures/collections/books.ts';
import { song } from '../../fixtures/collections/files.ts';
import { type Computer, computer, hashesIn, protectedSongs } from '../../fixtures/computer.ts';
import { eventually, type Listener } from '../../fixtures/clients/listener.ts';
import { ALL_FILES, BOOKS, ordersOn, RIGHT_ORDERS } from '../../fixtures/music/named-parts.ts';
import { releasedComputer } from '../../fixtures/released-computer.ts';
import { EIGHTH, releasedMissing } from '../../fixtures/released.ts';
import { home } from '../../fixtures/whole-peer.ts';

const SONGS = Object.keys(ALL_FILES).length;

async function restore(api: Listener, request: object): Promise<RestoreJson> {
  await api.post('restore', request);
  await eventually(async () => (await api.get('restore')).state, 'done');
  return api.get('restore');
}

const pathsIn = async (folder: string): Promise<string[]> => Object.keys(await hashesIn(folder)).sort();
const trashed = async ({ api }: Computer): Promise<number> => (await api.get('trash')).songs.length;

t.test('restored books keep their order, and get the same names when they are restored again', async (t) => {
  const attic = await withMusic(t, 'attic', { ...ALL_FILES });
  await computer(t, 'hall');
  await protectedSongs(attic, SONGS);

  const deleteAndRestore = async (paths: readonly string[]): Promise<string[]> => {
    for (const path of paths) await rm(join(attic.music, path));
    await caughtUp(attic);
    await eventually(() => trashed(attic), paths.length);
    t.match(await restore(attic.api, { to: attic.music, originalNames: false }), { restored: paths.length });
    await caughtUp(attic);
    t.strictSame(...(await eventually(() => ordersOn(attic.api), RIGHT_ORDERS)));
    return pathsIn(attic.music);
  };

  // A music folder without any songs would count as an unplugged disk.
  const isBook = (path: string): boolean => !path.includes('Roads/');
  await deleteAndRestore(Object.keys(ALL_FILES).filter((path) => !isBook(path)));
  const first = await deleteAndRestore(Object.keys(ALL_FILES).filter(isBook));
  t.strictSame(
    first.map((path) => path.replace('Ona Quill/', '')).filter((path) => /^(Roads|Shore|Show|Tale|Twelve)/.test(path)),
    [
      ...['01 Gravel', '02 Route 66', '03 Dust'].map((name) => `Roads/${name}.flac`),
      ...['0001', '0002', '0003'].map((number) => `Shore/${number} Shore.flac`),
      ...['05-03', '05-10', '11-01'].map((day) => `Show/2024-${day} Show.flac`),
      ...['0000 Prologue', '0001 Storm', '0101 Home', '0102 End'].map((name) => `Tale/${name}.flac`),
      ...[1, 10, 2].map((number) => `Twelve/Chapter ${number}.flac`),
    ],
  );

  t.strictSame(await deleteAndRestore(first.filter(isBook)), first);
  const onePart = first.filter((path) => path.includes('Shore/0002'));
  t.strictSame(await deleteAndRestore(onePart), first, 'one part is ordered among those that stayed');
});

t.test('after an upgrade from 0.8, nothing is written twice or renamed', { skip: releasedMissing() }, async (t) => {
  const files = { ...BOOKS.Tale, ...BOOKS.Shore, ...BOOKS.Saga, ...BOOKS.Dome };
  const songs = Object.keys(files).length;
  const oldAttic = await releasedComputer(t, EIGHTH, files);
  const oldHall = await releasedComputer(t, EIGHTH, {});
  const { music: disk } = await home(t);
  const to = join(dirname(oldHall.music), 'restored');

  await oldHall.api.post('storage/disks', { folder: disk });
  const pathsOnDisk = (): Promise<string[]> => pathsIn(onDisk(disk, 'Music')).catch(() => []);
  await eventually(pathsOnDisk, Object.keys(files).sort());
  await eventually(async () => (await oldHall.api.get('storage')).backupDisks[0].songs, songs);
  const machine = (await oldAttic.api.get('computers'))[0].id;
  t.match(await restore(oldHall.api, { machine, to }), { restored: songs });
  await Promise.all([oldAttic.stop(), oldHall.stop()]);
  const restored = await hashesIn(to);
  const inodes = await inodesOn(disk);

  const attic = await computer(t, 'attic', oldAttic);
  const hall = await computer(t, 'hall', oldHall);
  const shore = async (): Promise<unknown> => (await ordersOn(hall.api))['Shore'];
  t.strictSame(...(await eventually(shore, RIGHT_ORDERS['Shore'])));
  await caughtUp(hall, attic);
  t.strictSame(await inodesOn(disk), inodes, 'the backup disk has the same files');

  t.match(await restore(hall.api, { machine, to, originalNames: false }), { restored: 0, existing: songs });
  t.strictSame(await hashesIn(to), restored);

  await rm(join(to, 'Ona Quill/Shore/01 Shore.flac'));
  t.match(
    await restore(hall.api, { machine, to, originalNames: false }),
    { restored: 1, existing: songs - 1 },
    'a gap hides no other file',
  );
});

t.test('the tenth disc of a book is restored as the tenth', async (t) => {
  const tags = { ARTIST: 'Ona Quill', ALBUM: 'Winter', TITLE: 'Winter' };
  const parts = [2, 10].map((disc) => song(`Winter/Part ${disc}/01.flac`, tags, { sound: `${disc}` }));
  const attic = await withMusic(t, 'attic', await filesOf(parts));
  await computer(t, 'hall');
  await protectedSongs(attic, 2);

  await rm(join(attic.music, 'Winter/Part 10'), { recursive: true });
  await eventually(() => trashed(attic), 1);
  await restore(attic.api, { to: attic.music, originalNames: false });

  const positions = (await attic.api.album('Winter', 2)).map(({ disc, track }) => `${disc}-${track}`);
  t.strictSame(positions, ['2-1', '10-1']);
});
