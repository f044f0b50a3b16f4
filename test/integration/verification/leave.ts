// `retire` only says that it is safe once the files that will be left have been read.
import { rm } from 'node:fs/promises';
import t, { type Test } from 'tap';
import { BackgroundControl } from '../../fixtures/background.ts';
import { run } from '../../fixtures/command.ts';
import { type Computer, computer, hashesIn, protectedSongs } from '../../fixtures/computer.ts';
import { cacheFiles, damage, writeSong } from '../../fixtures/faults/damage.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

async function laptopWith(t: Test, titles: readonly string[]): Promise<Computer> {
  const folders = await home(t);
  for (const title of titles) await writeSong(folders, title);
  return computer(t, 'laptop', folders);
}

const leave = ({ data }: Computer): ReturnType<typeof run> => run('retire', '--data', data);

t.test('damaged copies are replaced before it is safe to leave, and every song can be restored', async (t) => {
  const laptop = await laptopWith(t, ['A', 'B', 'C', 'D', 'E']);
  const before = await computer(t, 'nas');
  await protectedSongs(laptop, 5);
  await before.peer.stop();
  const background = new BackgroundControl().hold('copies');
  const nas = await computer(t, 'nas', before, { background });
  const chunks = await cacheFiles(nas, '.chunks');
  const edges = await cacheFiles(nas, '.edges');
  damage(chunks[0] as string);
  damage(edges[1] as string, 84);
  await rm(chunks[2] as string);
  // The next start would delete a copy whose header is damaged.
  damage(chunks[3] as string, 0);
  damage(edges[3] as string, 20);

  const { copiesApi: copies } = await laptop.peer.core.session();
  await copies.setLeaving(true);
  const { value: found } = await until(
    'the damage is found',
    () => copies.leaving(),
    ({ total, verification }) => total === 3 && verification?.verified === 2,
  );
  t.equal(found.verification?.damaged, 0, 'copies can be replaced, so nobody has to step in');
  background.release('copies');
  t.match(await leave(laptop), { code: 0, stdout: /verified there\. It is safe to switch it off\.\n$/ });

  await laptop.peer.stop();
  await nas.peer.stop();
  const restarted = await computer(t, 'nas', nas);
  const { music: to } = await home(t);
  t.match(await restarted.run('restore', '--computer', 'laptop', '--to', to), { code: 0 });
  t.strictSame(Object.values(await hashesIn(to)).sort(), Object.values(await hashesIn(laptop.music)).sort());
});

t.test(
  'a damaged original on the remaining computer gets a copy, even if an earlier leave found it intact',
  async (t) => {
    const folders = await home(t);
    const path = await writeSong(folders, 'Rain');
    const good = Object.values(await hashesIn(folders.music));
    const nas = await computer(t, 'nas', folders);
    const laptop = await computer(t, 'laptop');
    await protectedSongs(laptop, 1);
    const [song] = await songsOf(laptop.peer);
    t.match(await leave(laptop), { code: 0 });

    damage(path);
    t.match(await leave(laptop), { code: 0, stdout: /It is safe/ });
    await laptop.peer.stop();
    t.strictSame(
      (await songsOf(nas.peer)).map(({ id }) => id),
      [song?.id],
      'the damaged file did not become the song',
    );
    const { music: to } = await home(t);
    t.match(await nas.run('restore', '--copy-only', '--to', to), { code: 0 });
    t.strictSame(Object.values(await hashesIn(to)), good);
  },
);
