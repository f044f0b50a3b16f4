// Backups of user data on the backup disk: when they are written, and where they may be restored.
import { cp, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import t, { type Test } from 'tap';
import { DatabaseHealth } from '../../../peer/recovery/database-health.ts';
import { readBackupDisk } from '../../../peer/recovery/disk-data/on-disk.ts';
import { linesOf } from '../../fixtures/backups/backups.ts';
import { SkippingClock } from '../../fixtures/clocks.ts';
import { PASSWORD } from '../../fixtures/private-house.ts';
import { carryOut } from '../../fixtures/command.ts';
import { computer, hashesIn } from '../../fixtures/computer.ts';
import { dataOn, hasSongs, lostHouse } from '../../fixtures/houses/lost-house.ts';
import { settled } from '../../fixtures/settled.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const DAY_MS = 86_400_000;
const REAL_DAMAGE = Object.getOwnPropertyDescriptor(DatabaseHealth.prototype, 'damage') as PropertyDescriptor;

const backupsOn = async (disk: string) => Object.entries(await hashesIn(disk)).filter(([path]) => path.endsWith('.gz'));

const daysOn = async (disk: string) =>
  new Set((await backupsOn(disk)).map(([path]) => basename(path).split('.')[0])).size;

async function house(t: Test) {
  const parts = { clock: new SkippingClock() };
  // Starting just after midnight keeps the date from changing by itself.
  await parts.clock.skip(DAY_MS - (parts.clock.wall() % DAY_MS) + 1_000);
  const laptop = await computer(t, 'laptop', undefined, parts);
  for (const name of ['Marsh', 'Kites']) await laptop.api.act('playlists', { name });
  const nextDay = async (running = laptop): Promise<void> => {
    await parts.clock.skip(DAY_MS);
    await settled(running);
  };
  return { laptop, parts, nextDay, disk: (await home(t)).music };
}

t.test('user data is only saved on a disk that someone has agreed to, and then daily', async (t) => {
  const { laptop, disk, nextDay } = await house(t);
  t.match(await laptop.run('storage', '--with-data'), { code: 2, stderr: /add --folder/ });
  const args = ['storage', '--full-copy', '--folder', disk, '--data', laptop.data];
  t.match(await carryOut({ args: [...args, '--yes'], input: '', isTerminal: true }), { code: 0 });
  t.match(await carryOut({ args, input: 'n\n', isTerminal: true }), { code: 0, stderr: /unencrypted/ });
  await nextDay();
  t.strictSame(await backupsOn(disk), []);
  await carryOut({ args, input: 'y\n', isTerminal: true });
  await nextDay();
  t.equal(await daysOn(disk), 2);

  const other = (await home(t)).music;
  t.match(await laptop.run('storage', '--folder', other), {
    code: 0,
    stdout: /playlists +off/,
  });
  await nextDay();
  t.strictSame([await daysOn(disk), await backupsOn(other)], [3, []]);

  await laptop.api.post('storage/folder', { folder: null });
  await settled(laptop);
  const saved = await backupsOn(disk);
  await nextDay();
  t.strictSame(await backupsOn(disk), saved, 'going back to the data folder ends the backups');
});

t.test('a disk that returns gets a backup', async (t) => {
  const { laptop, disk, parts } = await house(t);
  await laptop.run('storage', '--full-copy', '--folder', disk, '--with-data');
  await laptop.peer.stop();
  await rename(disk, `${disk}-unplugged`);
  const { api, peer } = await computer(t, 'laptop', laptop, parts);
  await api.post('playlists', { profile: 'Ben', name: 'Later' });
  await settled(peer);
  await t.rejects(hashesIn(disk), { code: 'ENOENT' });
  await rename(`${disk}-unplugged`, disk);
  await until(
    'Ben is on the disk',
    () => readBackupDisk(disk),
    ({ backups }) => backups[0]?.people.length === 2,
  );
});

t.test('a new account and a private playlist reach the disk on the same day', async (t) => {
  const { laptop, disk } = await house(t);
  await laptop.run('storage', '--full-copy', '--folder', disk, '--with-data');
  await laptop.api.post('network/close', {});
  await settled(laptop);
  await laptop.api.post('users/add', { name: 'Anna', password: PASSWORD });
  const accounts = async () => (await readBackupDisk(disk)).backups.flatMap((backup) => backup.accounts);
  await until('Anna is on the disk', accounts, (all) => all.some(({ name }) => name === 'Anna'));
  await settled(laptop);
  await laptop.api.post('playlists', { profile: 'Anna', name: 'Presents', visibility: 'private' });
  const path = async () => (await readBackupDisk(disk)).backups.find(({ isPrivate }) => isPrivate)?.path as string;
  const saved = async () => linesOf(await readFile(await path())).find(({ name }) => name === 'Presents');
  t.has((await until('her playlist is on the disk', saved, Boolean)).value, { visibility: 'private' });
});

t.test('a new database neither replaces nor outranks the earlier backups', async (t) => {
  const { laptop, disk, parts, nextDay } = await house(t);
  await laptop.run('storage', '--full-copy', '--folder', disk, '--with-data');
  await nextDay();
  await laptop.peer.stop();
  const saved = Object.fromEntries(await backupsOn(disk));
  await rm(join(laptop.data, 'db'), { recursive: true });
  const rebuilt = await computer(t, 'laptop', laptop, parts);
  await rebuilt.api.act('playlists', { name: 'New' });
  await rebuilt.run('storage', '--with-data');
  for (let day = 0; day < 4; day++) await nextDay(rebuilt);
  t.has(await hashesIn(disk), saved);

  await writeFile(join(disk, Object.keys(saved).sort().at(-1) as string), 'damaged');
  t.match(await rebuilt.run('restore', '--from', disk, '--with-data'), {
    code: 0,
    stdout: /2 playlists.*The disk also has/s,
    stderr: /is damaged/,
  });
});

t.test("an open house refuses a private house's data, and a private one takes it", async (t) => {
  const { disk, files, data, secrets } = await lostHouse(t, { songs: 2, isPrivate: true });
  const backup = (await readBackupDisk(disk)).backups[0]?.path as string;
  const lines = linesOf(await readFile(backup));
  t.notOk(secrets.some((secret) => JSON.stringify(lines).includes(secret)));
  t.strictSame(Object.keys(lines[0].privateHouse.accounts[0]), ['name', 'rank']);

  const fresh = await computer(t, 'fresh');
  const args = ['restore', '--from', disk, '--to', fresh.music, '--with-data', '--yes'];
  t.match(await fresh.run(...args), { code: 1, stderr: /house close.*Anna/ });
  t.match(await fresh.run('restore', '--backup', backup, '--only', 'Anna', '--yes'), { code: 1 });
  t.strictSame([await dataOn(fresh), await hashesIn(fresh.music)], [[], {}]);

  await fresh.api.post('network/close', {});
  const passwords = ['Anna', 'Benji'].map((name) => ({ name, password: PASSWORD }));
  for (const account of passwords) await fresh.api.post('users/add', account);
  await t.rejects(
    fresh.api.post('backup-disk/setup', { from: disk, to: fresh.music, backup, passwords }),
    /already log in to this house/,
  );
  t.has(JSON.parse((await fresh.run(...args, '--json')).stdout), { restored: 2, data: { added: { playlists: 2 } } });
  await fresh.peer.core.folders.rescan();
  await hasSongs(fresh, 2);
  t.strictSame([await dataOn(fresh), await hashesIn(fresh.music)], [data, files]);
});

t.test('a damaged database writes nothing to the disk, and says why', async (t) => {
  const { laptop, disk, nextDay } = await house(t);
  await laptop.run('storage', '--full-copy', '--folder', disk, '--with-data');
  await nextDay();
  const saved = await backupsOn(disk);
  t.equal(await daysOn(disk), 2);
  Object.defineProperty(DatabaseHealth.prototype, 'damage', { get: () => 'a bad block' });
  t.teardown(() => void Object.defineProperty(DatabaseHealth.prototype, 'damage', REAL_DAMAGE));
  t.match((await laptop.run('storage', '--with-data')).stdout, /could not be saved.*database is damaged/);
  for (let day = 0; day < 4; day++) await nextDay();
  t.strictSame(await backupsOn(disk), saved);
});

t.test('a database that has lost changes leaves the earlier backups alone', async (t) => {
  const { laptop, disk, parts, nextDay } = await house(t);
  await laptop.run('storage', '--full-copy', '--folder', disk, '--with-data');
  await laptop.peer.stop();
  const db = join(laptop.data, 'db');
  const earlier = join(laptop.data, 'earlier');
  await cp(db, earlier, { recursive: true });
  const later = await computer(t, 'laptop', laptop, parts);
  await later.api.act('playlists', { name: 'Lost' });
  await nextDay(later);
  await later.peer.stop();
  const saved = Object.fromEntries(await backupsOn(disk));
  await cp(join(db, 'last-stop.json'), join(earlier, 'last-stop.json'));
  await rm(db, { recursive: true });
  await rename(earlier, db);

  const again = await computer(t, 'laptop', laptop, parts);
  // This outlasts the week for which a loss is reported.
  for (let day = 0; day < 9; day++) await nextDay(again);
  t.has(await hashesIn(disk), saved);
  t.equal((await readBackupDisk(disk)).backups.length, 2);
  t.match((await again.run('restore', '--from', disk, '--with-data')).stdout, /Restored .*1 playlist/);
});

t.test("a station's token stays off the disk, and a restore names the station", async (t) => {
  const { laptop, disk } = await house(t);
  const open = 'http://127.0.0.1/free?sid=1';
  const paid = 'http://127.0.0.1/jazz?token=otter-secret';
  await laptop.api.post('stations', { name: 'Free', url: open });
  const { id } = await laptop.api.post('stations', { name: 'Paid', url: paid });
  await laptop.api.act('alarms', { time: '05:30', timeZone: 'UTC', device: 'a'.repeat(32), music: `station:${id}` });
  const alarmStations = ({ peer }: typeof laptop) =>
    peer.core.people(({ alarms, stations }) =>
      alarms.all().map(({ music }) => stations.all().find((one) => music.endsWith(one.id))?.name),
    );
  await laptop.run('storage', '--full-copy', '--folder', disk, '--with-data');
  const [backup] = (await readBackupDisk(disk)).backups;
  t.strictSame(backup?.incompleteStations, ['Paid']);
  const textOf = async (path = '') => JSON.stringify(linesOf(await readFile(path)));
  t.notMatch(await textOf(backup?.path), new RegExp(`otter-secret|${id}`));
  const { automatic } = laptop.peer.core.backups;
  await automatic.saveToday();
  t.match(await textOf((await automatic.list())[0]?.path), paid);
  const args = ['restore', '--from', disk, '--with-data'];
  t.match((await laptop.run(...args)).stdout, /already has everything/);
  await laptop.peer.core.people(({ alarms }) => Promise.all(alarms.all().map(alarms.remove)));
  await laptop.run(...args);
  t.strictSame(await alarmStations(laptop), ['Paid']);
  await laptop.peer.stop();

  const fresh = await computer(t, 'fresh');
  const urls = () => fresh.peer.core.people(({ stations }) => stations.all().map(({ url }) => url));
  t.match((await fresh.run(...args)).stdout, /left out: Paid\n.*station edit/);
  t.strictSame(await urls(), [open, 'http://127.0.0.1/jazz?token=REDACTED']);
  await fresh.run('station', 'edit', 'Paid', '--url', paid);
  t.notMatch((await fresh.run(...args)).stdout, /Paid/);
  t.strictSame(await urls(), [open, paid]);
  t.strictSame(await alarmStations(fresh), ['Paid']);
});

t.test('a restore only suggests restoring music that is missing', async (t) => {
  const { disk } = await lostHouse(t, { songs: 2, isPrivate: false });
  const fresh = await computer(t, 'fresh');
  const args = ['restore', '--from', disk, '--with-data'];
  t.match((await fresh.run(...args)).stdout, /lacks 2 songs.*--to DIR/);
  t.notMatch((await fresh.run(...args, '--to', fresh.music)).stdout, /add the music|--to DIR/);
  await fresh.peer.core.folders.rescan();
  await hasSongs(fresh, 2);
  t.notMatch((await fresh.run(...args)).stdout, /add the music|--to DIR/);
});
