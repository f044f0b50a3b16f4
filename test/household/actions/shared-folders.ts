// Actions on music that several computers have: on a NAS, in mirrored folders, or copied by hand.
import { cpSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { action, computersThat, withEach } from '../action.ts';
import { met } from '../checks.ts';
import { takeAway } from '../drill.ts';
import { switchOn, unusedComputers } from './computers.ts';
import { fileOf, intactFiles } from './files.ts';

export const SHARED_FOLDER_ACTIONS = {
  setUpWithNas: action({
    weight: 0,
    choices: (model) => (model.computers.size === 0 ? unusedComputers(model) : []),
    tell: ({ computer }) => `${computer} is set up, with its music on the NAS.`,
    async run({ house, model }, { computer }) {
      model.addComputer(computer, 0, { isOnNas: true });
      await house.install(computer, 0);
    },
  }),

  shareFolder: action({
    weight: 1,
    followUps: ['waitForSpares', 'uploadAlbum'],
    choices: (model) =>
      withEach(unusedComputers(model), 'neighbour', () => model.online.map(({ name }) => name)).map((choice) => ({
        ...choice,
        isOnNas: model.computer(choice.neighbour).isOnNas,
      })),
    tell: ({ computer, neighbour, isOnNas }) =>
      `A new computer, ${computer}, ${isOnNas ? 'mounts' : 'mirrors'} the music folder of ${neighbour}.`,
    async run(world, { computer, neighbour, isOnNas }) {
      const { house, model } = world;
      const { network, folderOf } = model.computer(neighbour);
      model.addComputer(computer, network, { isOnNas, folderOf });
      house.places.mirror(neighbour);
      await house.install(computer, network);
      await met(world, { isRealTime: true });
    },
  }),

  copyByHand: action({
    weight: 2,
    followUps: ['waitForSpares', 'deleteInTurns'],
    choices: (model) =>
      withEach(intactFiles(model), 'other', ({ computer, song }) =>
        model.onlineOthersOf(computer).flatMap(({ name }) => (model.song(song).owners.has(name) ? [] : name)),
      ),
    tell: ({ computer, song, other }) => `The file of "${song}" is copied from ${computer} to ${other}.`,
    async run({ house, model }, { computer, song, other }) {
      const target = join(house.homeOf(other).music, model.song(song).album, `${song}.wav`);
      cpSync(fileOf(model, { computer, song }).path, target, { preserveTimestamps: true });
      await house.rescan(other);
    },
  }),

  loseFolder: action({
    weight: 1,
    followUps: ['restoreComputer'],
    choices: (model) =>
      computersThat(
        model,
        ({ name }) => model.originalsOn(name).length > 0 && model.sharersOf(name).every(({ state }) => state === 'on'),
      ),
    tell: ({ computer }) => `The music folder of ${computer} is lost overnight, on every computer that has it.`,
    async run(world, { computer }) {
      const { house, model } = world;
      const names = [computer, ...model.sharersOf(computer).map(({ name }) => name)];
      await takeAway(world, computer, 'stop');
      for (const name of names.slice(1)) await house.stop(name);
      for (const name of names) {
        const { music } = house.homeOf(name);
        rmSync(music, { recursive: true });
        mkdirSync(music);
        model.loseFiles(name);
        model.computer(name).state = 'off';
      }
      for (const name of names) await switchOn(world, name);
    },
  }),
};
