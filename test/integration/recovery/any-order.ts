// Whatever people do first on a new computer, following the restore offers brings everything back, once each.
import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { integerBetween, type Random, seededRandom } from '../../../lib/random.ts';
import { caughtUp, musicOn } from '../../fixtures/backups/backup-disks.ts';
import { hashesIn } from '../../fixtures/computer.ts';
import { effort, oneOf, seed as firstSeed } from '../../fixtures/effort.ts';
import { dataOn, lostHouse } from '../../fixtures/houses/lost-house.ts';
import { NewLaptop } from '../../fixtures/houses/new-laptop.ts';
import { followOffers, offerOn } from '../../fixtures/backups/restore-offers.ts';
import { settled } from '../../fixtures/settled.ts';
import { home, networkOf, songsOf } from '../../fixtures/whole-peer.ts';

/** A restore writes six files at a time, so an interruption needs more than that to leave songs behind. */
const SONGS = 16;
const SEEDS = effort({ short: 2, long: 15 });
const STEP_CHANCE = 0.7;
const NEW_PLAYLIST = 'Made on the new laptop';

type LostHouse = Awaited<ReturnType<typeof lostHouse>> & { readonly network: string; readonly isPrivate: boolean };

interface Step {
  readonly text: string;
  readonly addsPlaylist?: boolean;
  run(laptop: NewLaptop): Promise<unknown>;
}

function setUp(random: Random): Step {
  const folder = oneOf(random, ['Music', 'Records']);
  return {
    text: `set up with ${folder}`,
    addsPlaylist: true,
    async run(laptop) {
      await laptop.shareFolder(folder);
      await laptop.client.api('POST /api/playlists', { body: { profile: 'Anna', name: NEW_PLAYLIST } });
    },
  };
}

function copyByHand(random: Random, lost: LostHouse): Step {
  const share = oneOf(random, [0.2, 0.5, 1]);
  const all = Object.entries(lost.files).sort(([a], [b]) => (a < b ? -1 : 1));
  const files = all.filter(() => random() < share);
  const folder = oneOf(random, [undefined, 'Rescued']);
  return {
    text: `copy ${files.length} songs into ${folder ?? 'their own folders'}`,
    run: (laptop) => laptop.copyByHand(files, folder),
  };
}

function goPrivate(random: Random): Step {
  const owner = oneOf(random, [undefined, 'Anna']);
  return { text: `go private ${owner ? 'with' : 'without'} an account`, run: (laptop) => laptop.goPrivate(owner) };
}

function addDisk(random: Random): Step {
  const withData = oneOf(random, [true, true, false]);
  const beside = oneOf(random, [true, false]);
  return {
    text: `add the disk ${withData ? 'with' : 'without'} user data${beside ? ' (as a second backup if refused)' : ''}`,
    run: (laptop) => laptop.addDisk({ withData, beside }),
  };
}

function interruptRestore(random: Random): Step {
  const files = integerBetween(random, 0, 5);
  const how = oneOf(random, ['restart', 'restart', 'cancel']);
  return {
    text: `restore ${files} songs and ${how}`,
    async run(laptop) {
      await laptop.restoreOnly(files);
      await (how === 'restart' ? laptop.restart() : laptop.client.api('POST /api/restore/cancel'));
    },
  };
}

const restore = (): Step => ({ text: 'restore', run: (laptop) => laptop.restore() });
const restart = (): Step => ({ text: 'restart', run: (laptop) => laptop.restart() });
const wait = (): Step => ({ text: 'wait', run: ({ computer }) => settled(computer) });

function drawSteps(random: Random, lost: LostHouse): Step[] {
  const anyRestore = oneOf(random, [restore, interruptRestore]);
  const steps: Step[] = [];
  for (const draw of [setUp, copyByHand, goPrivate, addDisk, interruptRestore, anyRestore, restart, wait, wait])
    if (random() < STEP_CHANCE) steps.splice(integerBetween(random, 0, steps.length), 0, draw(random, lost));
  return steps;
}

const contentsOf = (files: Record<string, string>): string[] => Object.values(files).sort();

/** @returns the number of playlists that were made on the new laptop */
async function checkRestored(t: Test, laptop: NewLaptop, lost: LostHouse): Promise<number> {
  const { computer, homeFolder } = laptop;
  await settled(computer);
  t.equal((await songsOf(computer.peer)).length, SONGS, 'the library has every song');
  const files = await hashesIn(homeFolder);
  t.strictSame(contentsOf(files), contentsOf(lost.files), 'each song has one file', { paths: Object.keys(files) });
  const data = await dataOn(computer);
  const earlier = data.filter((line) => !line.includes(NEW_PLAYLIST));
  t.strictSame(earlier, lost.data, 'every playlist, like and play is there once');
  if (lost.isPrivate) t.notOk(computer.peer.core.open, 'the house is private');
  return data.length - earlier.length;
}

async function play(t: Test, steps: readonly Step[], lost: LostHouse): Promise<void> {
  const disk = join((await home(t)).music, 'Elements');
  await cp(lost.disk, disk, { recursive: true, preserveTimestamps: true });
  const laptop = await NewLaptop.start(t, { disk, network: lost.network });
  for (const step of steps) await step.run(laptop);
  await followOffers(laptop.client);
  const newPlaylists = await checkRestored(t, laptop, lost);
  t.equal(newPlaylists, steps.filter(({ addsPlaylist }) => addsPlaylist).length, 'a new playlist is kept');

  await laptop.restart();
  await caughtUp(laptop.computer);
  t.equal(await offerOn(laptop.client), undefined, 'no offer returns after a restart');
  await laptop.computer.peer.stop();

  if (!laptop.hasAddedDisk) {
    t.strictSame(await hashesIn(disk), await hashesIn(lost.disk), 'nothing was written to the disk');
    return;
  }
  t.strictSame(contentsOf(await musicOn(disk)), contentsOf(lost.files), 'the disk has each song once');
  await t.test('the disk can rebuild the house again', async (t) => {
    const next = await NewLaptop.start(t, { disk, network: lost.network });
    await followOffers(next.client);
    await checkRestored(t, next, lost);
  });
}

for (const isPrivate of [false, true])
  t.test(`the offers bring back all of ${isPrivate ? 'a private' : 'an open'} house, in any order`, async (t) => {
    const lost = { ...(await lostHouse(t, { songs: SONGS, isPrivate })), network: networkOf(t), isPrivate };
    await t.test('songs that were copied into a folder that is not shared yet get no second file', (t) => {
      const files = Object.entries(lost.files).slice(0, SONGS / 2);
      return play(t, [{ text: 'copy', run: (laptop) => laptop.copyByHand(files, 'Rescued') }], lost);
    });
    for (let seed = firstSeed; seed < firstSeed + SEEDS; seed++) {
      const steps = drawSteps(seededRandom(2 * seed + Number(isPrivate)), lost);
      await t.test(`SEED=${seed}: ${steps.map(({ text }) => text).join(', ')}`, (t) => play(t, steps, lost));
    }
  });
