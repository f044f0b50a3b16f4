// The questions that the command line asks about backup disks.
import { readdir, rename, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import t, { type Test } from 'tap';
import { SkippingClock } from '../../fixtures/clocks.ts';
import { carryOut } from '../../fixtures/command.ts';
import { type Computer, computer, hashesIn } from '../../fixtures/computer.ts';
import { writeSong } from '../../fixtures/faults/damage.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { hasSongs, lostHouse } from '../../fixtures/houses/lost-house.ts';
import { settled } from '../../fixtures/settled.ts';
import { home } from '../../fixtures/whole-peer.ts';

const answering = ({ data }: Computer, answer: 'n' | 'y', ...args: string[]) =>
  carryOut({ args: [...args, '--data', data], input: `${answer}\n`, isTerminal: true });

const disksOf = async ({ api }: Computer) => (await api.get('storage')).backupDisks;

async function withDisk(t: Test, titles: readonly string[], clock = new SkippingClock()) {
  const folders = await home(t);
  for (const title of titles) await writeSong(folders, title);
  const laptop = await computer(t, 'laptop', folders, { clock });
  const disk = join(dirname((await home(t)).music), 'RED');
  const { code, stderr } = await laptop.run('storage', '--full-copy', '--folder', disk, '--yes');
  t.strictSame({ code, stderr }, { code: 0, stderr: '' });
  await settled(laptop);
  return { laptop, disk };
}

t.test("another library's disk is left alone until someone agrees to a second backup", async (t) => {
  const { disk } = await lostHouse(t, { songs: 2, isPrivate: false });
  const before = await hashesIn(disk);
  const fresh = await computer(t, 'fresh');
  const args = ['storage', '--full-copy', '--folder', disk, '--no-verify'];
  t.match(await fresh.run(...args), { code: 1, stderr: /another library.*restore --from.*add --yes/s });
  t.match(await answering(fresh, 'n', ...args), { code: 1, stderr: /Start a second backup beside it\?/ });
  t.match(await fresh.api.get('storage'), { fullCopy: false, verify: true, isFolderChosen: false });
  t.strictSame(await hashesIn(disk), before);
  t.match(await fresh.run(...args, '--yes'), { code: 0, stdout: /backup \(2\).*playlists +off/s });
  t.has(await hashesIn(disk), before);
});

t.test('--folder adds a disk while full copy is on, and moves the cache with --no-full-copy', async (t) => {
  const { laptop, disk } = await withDisk(t, ['Heron']);
  const blue = join(dirname(disk), 'BLUE');
  const cache = join(dirname(disk), 'cache');
  t.equal((await laptop.run('storage', '--folder', blue, '--yes')).stderr, '');
  await settled(laptop);
  for (const command of ['storage', 'status', 'safe']) {
    const { stdout } = await laptop.run(command);
    t.equal(stdout.match(/(RED|BLUE) on laptop: 1 of 1 song, last complete on .*; can be unplugged/g)?.length, 2);
  }
  t.match(await laptop.run('storage', '--no-full-copy', '--folder', cache), { code: 0, stdout: /RED is paused/ });
  t.strictSame(await readdir(cache), ['spotify-peer copies (laptop)']);
});

t.test('forgetting a disk asks first if it has last copies', async (t) => {
  const { laptop, disk } = await withDisk(t, ['Heron']);
  await laptop.api.post('storage', { cacheBytes: 0 });
  const folders = await home(t);
  await writeSong(folders, 'Song of attic');
  const attic = await computer(t, 'attic', folders);
  await eventually(async () => (await disksOf(laptop))[0].songs, 2);
  await attic.peer.stop();
  await laptop.peer.core.forget(attic.peer.core.id);
  await settled(laptop);
  const refused = { code: 1, stderr: /RED has the last copy of 1 song.*Forget it anyway/s };
  t.match(await answering(laptop, 'n', 'backup-disk', 'forget', 'red'), refused, 'while it is connected');
  await rename(disk, `${disk} unplugged`);
  t.match(await answering(laptop, 'n', 'backup-disk', 'forget', 'red'), refused, 'while it is unplugged');
  t.match(await laptop.run('backup-disk', 'forget', 'blue'), { code: 4, stderr: /choose from: RED/ });
  t.match(await answering(laptop, 'y', 'backup-disk', 'forget', 'RED'), { code: 0 });
  t.strictSame(await disksOf(laptop), []);
});

t.test('a mass deletion can be confirmed after the trash has expired', async (t) => {
  const clock = new SkippingClock();
  const { laptop } = await withDisk(t, ['Heron', 'Kite', 'Bittern'], clock);
  const held = async (): Promise<number> => (await disksOf(laptop))[0].heldSongs;
  for (const name of (await readdir(laptop.music)).slice(1)) await rm(join(laptop.music, name));
  await laptop.run('folders', 'rescan');
  await hasSongs(laptop, 1);
  await eventually(held, 2);
  t.match(await answering(laptop, 'n', 'empty-trash'), { stderr: /2 songs from all computers and backup disks\?/ });
  await clock.skip(31 * 86_400_000);
  await eventually(async () => (await laptop.api.get('trash')).total, 0);
  t.match(await answering(laptop, 'n', 'empty-trash'), { stderr: /2 deleted songs from the backup disks\?/ });
  await settled(laptop);
  t.equal(await held(), 2);
  await answering(laptop, 'y', 'empty-trash');
  t.equal(...(await eventually(held, 0)));
});
