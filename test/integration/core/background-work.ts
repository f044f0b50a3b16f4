// `settled` covers each kind of background work, so nothing here polls. And no task outlives its peer.
import { readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import t, { type Test } from 'tap';
import { Tasks } from '../../../lib/async/tasks.ts';
import type { Task } from '../../../lib/async/task.ts';
import { flac } from '../../fixtures/audio.ts';
import { BackgroundControl } from '../../fixtures/background.ts';
import { SkippingClock } from '../../fixtures/clocks.ts';
import { PROGRAM } from '../../fixtures/command.ts';
import { computer, type Computer, hashesIn } from '../../fixtures/computer.ts';
import { Listener } from '../../fixtures/clients/listener.ts';
import { interrupt, settledPeer } from '../../fixtures/peer.ts';
import { startProgram } from '../../fixtures/released.ts';
import { replace } from '../../fixtures/replace.ts';
import { settled } from '../../fixtures/settled.ts';
import { GROUP, type Home, home, networkOf, tags } from '../../fixtures/whole-peer.ts';

const SONGS = 12;

async function withSongs(t: Test): Promise<Home> {
  const folders = await home(t);
  for (let i = 0; i < SONGS; i++)
    await writeFile(
      join(folders.music, `${i}.flac`),
      flac({ seconds: 2, frequency: 300 + i, tags: tags(`Song ${i}`) }),
    );
  return folders;
}

const countIn = async ({ data }: Home, ending: string): Promise<number> =>
  (await readdir(data, { recursive: true })).filter((name) => name.endsWith(ending)).length;

t.test('settled computers have finished scanning, replicating, copying, restoring and evicting', async (t) => {
  const atticHome = await withSongs(t);
  const hallHome = await home(t);
  const to = (await home(t)).music;
  const attic = await settledPeer(t, atticHome, { name: 'attic', graceMs: 100 });
  const hall = await computer(t, 'hall', hallHome);
  await settled(attic, hall);
  t.match((await hall.peer.core.status()).catalog, { songs: SONGS });
  t.strictSame([await countIn(hall, '.chunks'), await countIn(hall, '.label')], [SONGS, SONGS]);

  await hall.api.post('restore', { to, machine: attic.core.id });
  await settled(hall);
  t.strictSame(Object.values(await hashesIn(to)).sort(), Object.values(await hashesIn(atticHome.music)).sort());

  await hall.run('house', 'set', 'copies', '1');
  await hall.api.post('storage', { cacheBytes: 0 });
  await settled(attic, hall);
  t.equal(await countIn(hall, '.chunks'), 0);
});

t.test('a computer has its network id, songs and copies as soon as it has started', async (t) => {
  const attic = await computer(t, 'attic', await withSongs(t));
  t.match(await attic.peer.core.status(), { network: { id: /./ }, catalog: { songs: SONGS } });

  const hall = await computer(t, 'hall');
  t.equal(await countIn(hall, '.chunks'), SONGS);
});

t.test('stopping and skipping time wait for a running task, unless the test asks for an interruption', async (t) => {
  const clock = new SkippingClock();
  const attic = await computer(t, 'attic', undefined, { clock });
  const hall = await computer(t, 'hall', undefined, { network: `${networkOf(t)}-other` });

  /** Whether a task that takes two seconds has finished by the end of the action. */
  const waitsForTask = async ({ peer }: Computer, action: () => Promise<void>): Promise<boolean> => {
    let isFinished = false;
    const { tasks } = await peer.core.session();
    const task = tasks.add('chore', { onError: () => undefined }, async (signal) => {
      isFinished = await sleep(2_000, true, { signal });
    });
    task.request();
    await action();
    return isFinished;
  };

  t.equal(await waitsForTask(attic, () => clock.skip(1)), true);
  t.equal(await waitsForTask(attic, () => clock.skipWhileBusy(1)), false);
  t.equal(await waitsForTask(attic, () => attic.peer.stop()), true);
  t.equal(await waitsForTask(hall, () => interrupt(hall.peer)), false);
});

t.test('a running program can be awaited too', async (t) => {
  const attic = await computer(t, 'attic', await withSongs(t));
  const nas = await home(t);
  const args = [nas.music, '--data', nas.data, '--network', networkOf(t), '--group', `${GROUP.host}:${GROUP.port}`];
  const program = new Listener((await startProgram(t, PROGRAM, args)).http, nas);
  await attic.api.act('playlists', { name: 'Marsh' });
  await settled(attic, program);
  t.match(await program.get('playlists'), [{ name: 'Marsh' }]);
  t.equal(await countIn(nas, '.chunks'), SONGS);
});

t.test('a slow copy is awaited, but not one that a test holds back', async (t) => {
  const background = new BackgroundControl().hold('copies');
  const attic = await computer(t, 'attic', await withSongs(t));
  const hall = await computer(t, 'hall', undefined, { background });
  await settled(attic, hall);
  t.equal(await countIn(hall, '.chunks'), 0);

  const { payloads } = (await hall.peer.core.session()).sharing;
  const fill = payloads.fill.bind(payloads);
  const slowStart = sleep(3_000);
  replace(t, payloads, 'fill', (request) => slowStart.then(() => fill(request)));
  background.release('copies');
  await settled(attic, hall);
  t.equal(await countIn(hall, '.chunks'), SONGS);
});

t.test('stopping a peer leaves no task running or planned, also from its earlier session', async (t) => {
  const tasks = new Map<Task, string>();
  const running = new Set<string>();
  const { add } = Tasks.prototype;
  replace(t, Tasks.prototype, 'add', function (this: Tasks, name, options, work) {
    const task = add.call(this, name, options, async (signal) => {
      running.add(name);
      try {
        await work(signal);
      } finally {
        // Every run is still under way when the peer stops, and those that may hang outlast the other parts.
        await sleep(options.mayHang ? 800 : 50);
        running.delete(name);
      }
    });
    tasks.set(task, name);
    return task;
  });
  const laptop = await computer(t, 'laptop', await withSongs(t));
  await laptop.run('storage', '--full-copy', '--folder', (await home(t)).music, '--with-data');
  for (const task of tasks.keys()) void task.runNow();
  await sleep(0);
  t.ok(running.size > 10, 'most tasks are running');

  await interrupt(laptop.peer);
  t.strictSame([...running], []);
  t.strictSame(
    [...tasks].flatMap(([task, name]) => (task.isStopped && !task.isBusy ? [] : name)),
    [],
  );
});
