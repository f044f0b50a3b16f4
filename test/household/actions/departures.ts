// Actions in which a computer goes for good, or moves to another network.
import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { isDone } from '../../../lib/leave-wait.ts';
import { handedOverText } from '../../../bin/output/leaving.ts';
import { action, computersThat, withEach, type World } from '../action.ts';
import { COPYING_MS, met, synced } from '../checks.ts';
import { fetchAll, takeAway } from '../drill.ts';
import { NETWORKS } from '../house.ts';
import { dispensable, switchOn } from './computers.ts';

const FAREWELLS = {
  off: 'it is switched off for good',
  wipe: 'its music is deleted before it is switched off for good',
  restartAndWipe: 'it restarts, and its music is deleted before it is switched off for good',
};

/** Its backup disks go into the drawer. */
export function discard({ house, model }: World, computer: string): void {
  for (const disk of model.backupDisks) if (disk.computer === computer && disk.port) house.places.unplug(disk);
  model.loseFiles(computer);
  model.computer(computer).state = 'gone';
  model.destroy((holding) => holding.computer === computer);
}

/** Does what the command does, but in the household's time. @returns its last words if it succeeds */
async function runLeave({ house }: World, computer: string): Promise<string> {
  const client = house.client(computer);
  let leaving = await client.api('POST /api/leave', { body: { leaving: true } });
  await house.time.within(COPYING_MS, async () => isDone((leaving = await client.api('GET /api/leave'))));
  await house.time.pause();
  return isDone(leaving) ? handedOverText(leaving, await client.status()) : '';
}

/** As `house join` does, this offers the last copies to the computers that stay. */
async function handOver({ house, model }: World, computer: string): Promise<void> {
  const client = house.client(computer);
  const isHandedOver = async (): Promise<boolean> => (await client.status()).copyOnly?.onlyHere === 0;
  if (model.onlineOthersOf(computer).length === 0 || (await isHandedOver())) return;
  await client.api('POST /api/leave', { body: { leaving: true } });
  await house.time.within(COPYING_MS, isHandedOver);
  await house.time.pause();
  await client.api('POST /api/leave', { body: { leaving: false } });
}

export const DEPARTURE_ACTIONS = {
  leave: action({
    weight: 2,
    followUps: ['changeNetwork', 'changeNetwork', 'restoreCopies', 'runShortOfSpace'],
    choices: (model) =>
      withEach(dispensable(model), 'farewell', ({ computer }) =>
        // Wiping a shared folder would delete the music of the computers that stay.
        model.sharersOf(computer).length > 0 ? ['off'] : ['off', 'wipe', 'restartAndWipe'],
      ),
    tell: ({ computer, farewell }) => `${computer} runs leave. If that says it is safe, ${FAREWELLS[farewell]}.`,
    async run(world, { computer, farewell }) {
      const { house, model } = world;
      const said = await runLeave(world, computer);
      if (!said.includes('It is safe to switch it off') || /Not handed over.*previous house/.test(said)) {
        await house.client(computer).api('POST /api/leave', { body: { leaving: false } });
        return "It doesn't, so leaving is cancelled.";
      }
      const isHere = (song: string): boolean =>
        model.holdings.some(
          (each) =>
            each.computer === computer && each.song === song && each.isIntact && model.isReachable(each, computer),
        );
      const songs = model.playableOn(computer).filter(isHere);
      if (farewell === 'restartAndWipe') {
        await house.stop(computer);
        await switchOn(world, computer);
        await synced(world);
      }
      model.networkOf(computer).departed.add(computer);
      if (farewell !== 'off' && model.computer(computer).disk === 'plugged') {
        const { music } = house.homeOf(computer);
        for (const name of readdirSync(music)) rmSync(join(music, name), { recursive: true });
        await house.rescan(computer);
      }
      await synced(world);
      await house.stop(computer);
      discard(world, computer);
      const computers = model.onlineOthersOf(computer).map(({ name }) => name);
      await fetchAll(world, { songs, computers }, (song) => ({
        rule: 'protection',
        text: `leave said that it was safe, but "${song}" doesn't come back without ${computer}.`,
      }));
      return 'It does.';
    },
  }),

  loseComputer: action({
    weight: 1.5,
    followUps: ['forget', 'restoreComputer', 'changeNetwork'],
    choices: dispensable,
    tell: ({ computer }) => `${computer} breaks down for good.`,
    async run(world, { computer }) {
      await takeAway(world, computer, 'stop');
      discard(world, computer);
    },
  }),

  forget: action({
    weight: 1,
    followUps: ['changeNetwork', 'restoreComputer', 'switchOn'],
    choices: (model) =>
      withEach(
        model.online.map(({ name }) => ({ on: name })),
        'computer',
        ({ on }) =>
          [...model.computers.values()].flatMap(({ name, state, network }) =>
            state !== 'on' && network === model.computer(on).network ? name : [],
          ),
      ),
    tell: ({ on, computer }) => `${on} is told to forget ${computer}.`,
    async run({ house, model }, { on, computer }) {
      const client = house.client(on);
      const peer = house.idOf(computer);
      if (!(await client.api('GET /api/computers')).some(({ id }) => id === peer)) return "It doesn't know it.";
      await client.api('POST /api/forget', { body: { peer } });
      model.networkOf(on).departed.add(computer);
      return undefined;
    },
  }),

  changeNetwork: action({
    weight: 1,
    followUps: ['passMonth', 'addComputer', 'restoreCopies'],
    choices: (model) =>
      withEach(
        computersThat(
          model,
          ({ name, network }) =>
            network + 1 < NETWORKS && (model.onlineOthersOf(name).length > 0 || model.othersOf(name).length === 0),
        ),
        'bring',
        () => [false, true],
      ),
    tell: ({ computer, bring }) => `${computer} joins another network${bring ? ' with --bring' : ''}.`,
    async run(world, { computer, bring }) {
      const { house, model } = world;
      await handOver(world, computer);
      await synced(world);
      const from = model.networkOf(computer);
      const isOrphan = (song: string): boolean => [...model.song(song).owners].every((one) => from.departed.has(one));
      const orphans = house
        .holdings()
        .filter((each) => each.computer === computer && each.isIntact && model.isReachable(each, computer))
        .flatMap(({ song }) => (isOrphan(song) && !from.deletedSongs.has(song) ? song : []));
      const network = model.computer(computer).network + 1;
      model.lastSaw(computer, house.holdings());
      model.move(computer, network);
      const mayHaveNamesake = model.onlineOthersOf(computer).length > 0;
      const body = { code: house.joinCode(network), bring: bring && !mayHaveNamesake };
      await house.client(computer).api('POST /api/network/join', { body });
      await met(world, { isRealTime: true });
      if (!bring) return;
      if (mayHaveNamesake) {
        // These stories have one person, who confirms that the namesake in the other network is her.
        const client = house.client(computer);
        const { namesakes } = await client.api('GET /api/network/preview', { query: { action: 'bring' } });
        await client.api('POST /api/network/join', { body: { bring, same: namesakes.map(({ name }) => ({ name })) } });
        await met(world, { isRealTime: true });
      }
      const to = model.networkOf(computer);
      for (const song of from.likes) if (!to.unliked.has(song)) to.likes.add(song);
      for (const song of from.unliked) to.likes.delete(song);
      for (const [name, songs] of from.playlists) if (!to.deletedPlaylists.has(name)) to.playlists.set(name, songs);
      for (const name of from.deletedPlaylists.keys()) to.playlists.delete(name);
      const songs = orphans.filter((song) => !to.deletedSongs.has(song));
      await fetchAll(world, { songs, computers: [computer] }, (song) => ({
        rule: 'loss',
        text: `"${song}" exists only as a copy, and --bring left it behind.`,
      }));
    },
  }),
};
