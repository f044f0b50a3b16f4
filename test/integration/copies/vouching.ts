// `safe` and `retire` only vouch for what they have seen, and say where the songs really are.
import { existsSync } from 'node:fs';
import { mkdtemp, realpath, rm, stat, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import type { StatusJson } from '../../../lib/api/status.ts';
import { caughtUp, fill, song, withMusic } from '../../fixtures/backups/backup-disks.ts';
import { run } from '../../fixtures/command.ts';
import { type Computer, computer, protectedSongs } from '../../fixtures/computer.ts';
import { cacheFiles } from '../../fixtures/faults/damage.ts';
import { settled } from '../../fixtures/settled.ts';
import { home } from '../../fixtures/whole-peer.ts';

const SONGS = { 'a.flac': song(1), 'b.flac': song(2) };
/** On Linux, this is another device than the one with the tests' folders. */
const OTHER_DEVICE = '/dev/shm';

t.test('safe NAME fails for a computer that is off, which leaves the status once it is forgotten', async (t) => {
  const laptop = await withMusic(t, 'laptop', SONGS);
  const desk = await computer(t, 'desk');
  await protectedSongs(desk, 2);
  t.match(await desk.run('safe', 'laptop'), { code: 0, stdout: /^Right now, no songs would be lost/ });

  await laptop.peer.stop();
  await settled(desk);
  t.match(await desk.run('safe', 'laptop'), { code: 1, stdout: /^Can't tell .*\nlaptop is offline \(last seen / });

  const listed = async (): Promise<string[]> => {
    const { members, offline = [] }: StatusJson = await desk.api.get('status');
    return [...members, ...offline].map(({ name }) => name);
  };
  t.strictSame(await listed(), ['laptop', 'laptop']);
  await desk.run('forget', 'laptop');
  t.strictSame(await listed(), []);
});

/** The desk's backup disk has the only copies of the laptop's songs. */
async function houseWithDisk(t: Test, deskOptions = {}) {
  const desk = await computer(t, 'desk', undefined, deskOptions);
  await desk.api.post('network/set', { copies: 1 });
  await desk.api.post('storage/disks', { folder: join((await home(t)).music, 'RED') });
  const laptop = await withMusic(t, 'laptop', SONGS);
  await settled(desk, laptop);
  t.match(await caughtUp(desk, laptop), [{ state: 'complete', songs: 2 }]);
  t.equal(await cachedOn(desk), 0);
  return { desk, laptop };
}

const cachedOn = async (one: Computer): Promise<number> => (await cacheFiles(one, '.edges')).length;
const retire = ({ data }: Computer) => run('retire', '--data', data);

t.test('retire copies the songs on a backup disk to its computer', async (t) => {
  const { desk, laptop } = await houseWithDisk(t);
  t.match(await retire(laptop), { code: 0, stdout: /is also on another one, and was verified/ });
  t.equal(await cachedOn(desk), 2);
});

t.test("a retired computer's songs are only on a backup disk while nothing else has them", async (t) => {
  const { desk, laptop } = await houseWithDisk(t);
  const onlyThere = async (): Promise<number[] | undefined> => {
    await settled(desk);
    const { copies }: StatusJson = await desk.api.get('status');
    return copies?.protection?.backupDisks?.map((disk) => disk.onlyThere);
  };
  await retire(laptop);
  await laptop.peer.stop();
  t.strictSame(await onlyThere(), [0], 'the cache has them too');
  t.notMatch((await desk.run('storage')).stdout, 'last copy');

  const { chunks } = (await desk.peer.core.session()).cache;
  for (const payload of [...chunks.completed()]) await chunks.delete(payload);
  t.strictSame(await onlyThere(), [2]);

  await desk.api.post('storage/disks', { folder: join((await home(t)).music, 'BLUE') });
  t.strictSame(await onlyThere(), [0, 0], 'a second disk has them too');
});

t.test('retire says if only a backup disk has the songs, and uses any other computer that has room', async (t) => {
  const { desk, laptop } = await houseWithDisk(t, { cacheBytes: 0 });
  const hall = await computer(t, 'hall', undefined, { cacheBytes: 0 });
  await settled(desk, laptop, hall);
  t.match(await retire(laptop), { code: 0, stdout: /Only a backup disk has 2 songs[^]*or its backup disk/ });

  await hall.api.post('storage', { cacheBytes: 10_000_000 });
  t.match(await retire(laptop), { code: 0, stdout: /is also on another one, and was verified/ });
  t.equal(await cachedOn(hall), 2);
});

for (const linked of ['Reeds', 'Reeds/a.flac']) {
  t.test(`a link to ${linked} counts on the disk that it leads to`, async (t) => {
    const folders = await home(t);
    if (!existsSync(OTHER_DEVICE) || (await stat(OTHER_DEVICE)).dev === (await stat(folders.music)).dev)
      return void t.pass('needs a second device', { skip: true });

    const second = await mkdtemp(join(OTHER_DEVICE, 'spotify-peer-'));
    t.teardown(() => rm(second, { recursive: true, force: true }));
    await fill(second, { 'Reeds/a.flac': song(1) });
    const backup = (await home(t)).music;
    const diskOf = async (path: string) => {
      const real = await realpath(path);
      return { ids: [[second, backup].some((top) => real.startsWith(top)) ? 'second' : 'first'], isShare: false };
    };
    await fill(folders.music, { 'b.flac': song(2) });
    const laptop = await computer(t, 'laptop', folders, { diskOf });
    await laptop.api.post('storage/disks', { folder: join(backup, 'RED') });
    t.match(await caughtUp(laptop), [{ isSameDisk: false }]);

    const link = join(folders.music, linked.replace('/', ' '));
    await symlink(join(second, linked), link);
    t.match(await caughtUp(laptop), [{ songs: 2, isSameDisk: true }]);
    t.match((await laptop.run('safe')).stdout, /0 of 2 songs safe/);

    await rm(link);
    t.match(await caughtUp(laptop), [{ isSameDisk: false }]);
  });
}
