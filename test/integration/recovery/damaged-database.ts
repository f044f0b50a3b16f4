// A database that is damaged, or has lost changes, says so and names a backup. An intact one never does.
import { cp, open, readdir, readFile, rename, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { encode } from '../../../lib/codec.ts';
import { systemClock } from '../../../lib/time.ts';
import { watchForDamage } from '../../../storage/stores/database-damage.ts';
import { type Database, openDatabase } from '../../../storage/database.ts';
import { writeAlbum } from '../../fixtures/music/album-files.ts';
import { run } from '../../fixtures/command.ts';
import { type Computer, computer } from '../../fixtures/computer.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { copyData, openLog } from '../../fixtures/log-pages.ts';
import { expectFixed, expectProblem } from '../../fixtures/problems.ts';
import { type Home, home } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const DAY_MS = 86_400_000;
const INTACT = { damaged: false, lossNoticedAtMs: null, backup: null };

const databaseOf = async ({ peer }: Computer) => (await peer.core.status()).database;
const playlistsOn = async ({ api }: Computer): Promise<string[]> =>
  (await api.get('playlists')).map(({ name }: { name: string }) => name).sort();
const lossesIn = ({ events }: Computer) => events.filter(({ event }) => event === 'changes-lost');
/** The output of `status`, without its line breaks. */
const statusOn = async (one: Computer): Promise<string> => (await one.run('status')).stdout.replace(/\s+/g, ' ');

async function overwrite(path: string, at: number, bytes: number): Promise<void> {
  const file = await open(path, 'r+');
  await file.write(Buffer.alloc(bytes, 0xa5), 0, bytes, at);
  await file.close();
}

/** Each block of 32 KiB is damaged near its start, so that no later commit survives to reveal a gap. */
async function loseLog({ data }: Home): Promise<void> {
  const { name, bytes } = openLog(data);
  for (let at = 20; at < bytes; at += 32_768) await overwrite(join(data, 'db', name), at, 16);
}

/** A stopped computer with an album, the playlist Marsh and a daily backup. */
async function withBackup(t: Test): Promise<Home & { readonly backup: { name: string; path: string } }> {
  const folders = await home(t);
  await writeAlbum(folders.music, {
    artist: 'Ida Marsh',
    album: 'Reeds',
    year: 2003,
    titles: ['Heron'],
    format: 'flac',
  });
  const { api, peer } = await computer(t, 'attic', folders);
  await api.act('playlists', { name: 'Marsh', songs: (await api.album('Reeds', 1)).map(({ id }) => id) });
  await peer.core.backups.automatic.saveToday();
  const [backup] = await api.get('backups');
  await peer.stop();
  return { ...folders, backup };
}

/** Opening a database moves its log into a table. */
async function reopen({ data }: Home, change?: (database: Database) => Promise<void>): Promise<void> {
  const database = await openDatabase(data);
  await change?.(database);
  await database.close();
}

t.test('losing the end of the log is reported for a week, with the backup from before the loss', async (t) => {
  const folders = await withBackup(t);
  const { backup } = folders;
  const before = await computer(t, 'attic', folders);
  await before.api.act('playlists', { name: 'New' });
  await before.peer.stop();
  await loseLog(folders);

  let days = 0;
  const clock = { ...systemClock, wall: () => systemClock.wall() + days * DAY_MS };
  const after = await computer(t, 'attic', folders, { clock });
  t.strictSame(await playlistsOn(after), ['Marsh']);
  t.match(lossesIn(after), [{ backup: backup.path }]);
  const status = await statusOn(after);
  t.match(status, /database Recent changes were lost.*made private may be shared again/);
  t.match(status, backup.name);
  t.notMatch(status, /in sync with \S+ again|will send back/, 'no other computer can help');
  const noticed = await databaseOf(after);
  t.notMatch(JSON.stringify(noticed), folders.data, 'listeners see no paths');
  await after.peer.stop();

  const restarted = await computer(t, 'attic', folders, { clock });
  t.strictSame(await databaseOf(restarted), noticed, 'a restart neither ends nor renews the notice');
  t.equal(lossesIn(restarted).length, 1);
  days = 8;
  t.strictSame(await databaseOf(restarted), INTACT);
});

t.test('only restoring a backup from before the loss ends the notice, for good', async (t) => {
  const folders = await withBackup(t);
  await loseLog(folders);
  const attic = await computer(t, 'attic', folders);
  await attic.api.act('playlists', { name: 'Since' });
  const later = `${folders.data}-later.jsonl.gz`;
  await attic.run('backup', later);
  t.match(await attic.run('restore', '--backup', later), { code: 0 });
  const { backup } = await expectProblem(t, attic, 'database-loss');
  await attic.api.post('backup/restore', { automatic: backup });
  await expectFixed(t, attic, 'database-loss', 'restore-user-data');
  t.strictSame(await playlistsOn(attic), ['Marsh', 'Since']);
  await attic.peer.stop();
  const restarted = await computer(t, 'attic', folders);
  t.strictSame([await databaseOf(restarted), lossesIn(restarted)], [INTACT, []]);
});

t.test('the backup that a loss points to outlives newer ones', async (t) => {
  const folders = await withBackup(t);
  const named = 'spotify-peer-2020-01-04.jsonl.gz';
  const place = (name: string): string => join(folders.data, 'backups', name);
  await rename(folders.backup.path, place(named));
  await loseLog(folders);
  const attic = await computer(t, 'attic', folders);
  t.match(await databaseOf(attic), { backup: named }, 'even the loss of everything since the first start is noticed');
  t.match(await attic.run('restore', '--backup', place(named)), { code: 0, stdout: /1 playlist/ });
  for (const month of [2, 3, 4, 5, 6]) await writeFile(place(`spotify-peer-2020-0${month}-01.jsonl.gz`), '');
  await attic.peer.core.backups.automatic.saveToday();
  const kept = await readdir(place(''));
  t.strictSame([kept.includes(named), kept.includes('spotify-peer-2020-02-01.jsonl.gz')], [true, false]);
});

t.test('a gap in the middle of the commits is reported in the same way', async (t) => {
  const folders = await withBackup(t);
  await reopen(folders, async (database) => {
    const [firstCommit] = await database.keys({ gt: '!commits@', limit: 1 }).all();
    await database.del(firstCommit as string);
  });
  const attic = await computer(t, 'attic', folders);
  t.match(lossesIn(attic), [{ backup: folders.backup.path }]);
  t.match(await statusOn(attic), /Recent changes were lost/);
});

t.test('status says when another computer has sent the lost changes back', async (t) => {
  const folders = await withBackup(t);
  const before = await computer(t, 'attic', folders);
  const hall = await computer(t, 'hall');
  await eventually(() => playlistsOn(hall), ['Marsh']);
  await before.api.act('playlists', { name: 'New' });
  await eventually(() => playlistsOn(hall), ['Marsh', 'New']);
  await before.peer.stop();
  await loseLog(folders);

  const after = await computer(t, 'attic', folders);
  t.strictSame(...(await eventually(() => playlistsOn(after), ['Marsh', 'New'])));
  const isSaid = (status: string): boolean => /changes were lost.*in sync with hall again/.test(status);
  await until('status names hall', () => statusOn(after), isSaid);
  t.strictSame(await databaseOf(hall), INTACT);
});

t.test('a kill, a restored image, a deleted database and an older release raise no alarm', async (t) => {
  const folders = await withBackup(t);
  const { data } = folders;
  const lastStop = join(data, 'db', 'last-stop.json');
  const stopped = `${data}-stopped`;
  const killed = `${data}-killed`;
  const firstStop = await readFile(lastStop);
  await cp(data, stopped, { recursive: true });
  const running = await computer(t, 'attic', folders);
  await running.api.act('playlists', { name: 'New' });
  copyData(join(data, 'db'), killed);
  await running.api.act('playlists', { name: 'Newer' });
  await running.peer.stop();

  const replace = async (target: string, image: string): Promise<void> => {
    await rm(target, { recursive: true });
    await cp(image, target, { recursive: true });
  };
  const stories: Record<string, () => Promise<void>> = {
    'a clean stop': async () => undefined,
    'an older release, which commits and leaves the file as it was': () => writeFile(lastStop, firstStop),
    'a damaged record of the last stop': () => writeFile(lastStop, '{"commits":'),
    'the database as a kill leaves it': () => replace(join(data, 'db'), killed),
    'an image of the data folder': () => replace(data, stopped),
    'a deleted database': () => rm(join(data, 'db'), { recursive: true }),
  };
  for (const [story, prepare] of Object.entries(stories)) {
    await prepare();
    const attic = await computer(t, 'attic', folders);
    t.strictSame([await databaseOf(attic), lossesIn(attic)], [INTACT, []], story);
    await attic.peer.stop();
  }
});

t.test('a start that runs into a damaged table gives advice, and following it brings the playlists back', async (t) => {
  const folders = await withBackup(t);
  const db = join(folders.data, 'db');
  await reopen(folders);
  for (const table of (await readdir(db)).filter((name) => name.endsWith('.ldb')))
    await overwrite(join(db, table), 0, (await stat(join(db, table))).size >> 1);

  for (const attempt of ['the first start', 'a second one']) {
    const { code, message } = await computer(t, 'attic', folders).then(
      () => ({}),
      (error) => error,
    );
    t.equal(code, 'DATA_FOLDER_UNUSABLE', attempt);
    t.match(message, /the database is damaged.*restore --database$/);
  }

  t.match(await run('restore', '--database', '--data', folders.data), { code: 0, stdout: folders.backup.path });
  const restarted = await computer(t, 'attic', folders);
  const [{ id }] = await restarted.api.get('playlists');
  t.match(await restarted.api.get(`playlists/${id}`), { name: 'Marsh', items: [{ song: { title: 'Heron' } }] });
  t.strictSame(await databaseOf(restarted), INTACT);
});

t.test("a database that doesn't open gives the same advice, and is rescued without a backup", async (t) => {
  const folders = await withBackup(t);
  await reopen(folders);
  await rm(join(folders.data, 'db', 'CURRENT'));
  await rm(folders.backup.path);
  await t.rejects(computer(t, 'attic', folders), { message: /CURRENT is missing.*restore --database/ });
  t.match(await run('restore', '--database', '--data', folders.data), { code: 0, stdout: /no daily backup/ });
  t.strictSame(await playlistsOn(await computer(t, 'attic', folders)), ['Marsh']);
});

t.test('damage that is found after the start is reported, and no good backup is replaced', async (t) => {
  const folders = await withBackup(t);
  const { backup } = folders;
  await reopen(folders, async (database) => {
    const rows = await database.keys().all();
    await database.put(rows.find((row) => /^!registers@.*!item\//.test(row)) as string, encode('nonsense'));
  });
  const clock = { ...systemClock, wall: () => systemClock.wall() + 2 * DAY_MS };
  const attic = await computer(t, 'attic', folders, { clock });
  const advice = () => attic.events.find(({ what }) => String(what).startsWith('the database is damaged'))?.['what'];
  t.match(String((await until('the damage is logged', advice, Boolean)).value), 'restore --database');
  t.strictSame(await databaseOf(attic), { damaged: true, lossNoticedAtMs: null, backup: backup.name });
  t.match(await statusOn(attic), /database is damaged.*restore --database/);

  const good = await readFile(backup.path);
  await attic.peer.core.backups.automatic.saveToday();
  t.match(await attic.run('backup', backup.path), { code: 1, stderr: /may be incomplete; keep / });
  t.strictSame(await readdir(join(folders.data, 'backups')), [backup.name]);
  t.ok(good.equals(await readFile(backup.path)));

  await expectProblem(t, attic, 'database-damaged');
  await attic.api.post('database/recover', {});
  await attic.peer.stop();
  const recovered = await computer(t, 'attic', folders, { clock });
  await eventually(async () => (await recovered.api.get('database/recovery')).state, 'done');
  const [{ id }] = await recovered.api.get('playlists');
  t.match(await recovered.api.get(`playlists/${id}`), { name: 'Marsh', items: [{ song: { title: 'Heron' } }] });
  await expectFixed(t, recovered, 'database-damaged', 'recover-database');
});

t.test('a damaged table is noticed by whichever read runs into it', async (t) => {
  const { data } = await home(t);
  const written = await openDatabase(data);
  await written.put('key', Buffer.alloc(10_000));
  await written.close();
  await reopen({ data, music: '' });
  const [table] = (await readdir(join(data, 'db'))).filter((name) => name.endsWith('.ldb'));
  await overwrite(join(data, 'db', table as string), 0, 16);

  const database = await openDatabase(data);
  t.teardown(() => database.close());
  const found: string[] = [];
  watchForDamage(database, (damage) => found.push(damage));
  const reads: (() => Promise<unknown>)[] = [
    () => database.get('key'),
    () => database.getMany(['key']),
    () => database.keys().all(),
    () => database.values().next(),
  ];
  for (const read of reads) {
    await t.rejects(read(), { code: 'LEVEL_CORRUPTION' });
    t.match(found.splice(0), [/^Corruption/]);
  }
});
