// Actions in which spares have to be made, and have to count while computers are rarely on together.
import { action, computersThat, quoted, withEach, type World } from '../action.ts';
import { checkProtection, protectedCount } from '../checks.ts';
import type { Holding } from '../model.ts';
import { recentlySeen, survives } from '../protection.ts';
import type { Breach } from '../rules.ts';
import { takeTurns } from '../turns.ts';
import { passDays } from './computers.ts';
import { FILE_ACTIONS, intactFiles } from './files.ts';

/** A peer may wait for a minute before it tries again to make a spare. */
export const SPARES_POLLS_MIN = 400;

/** The songs in the library that have a readable original, and that aren't damaged anywhere. */
export const soundSongs = ({ model }: World, computer: string): string[] =>
  model.playableOn(computer).filter((song) => {
    const own = model.holdings.filter((each) => each.song === song);
    const isReadableFile = (each: Holding): boolean => each.kind === 'original' && model.isReachable(each, computer);
    return own.some(isReadableFile) && own.every(({ isIntact }) => isIntact);
  });

async function missingSpares(world: World, computer: string): Promise<Breach[]> {
  const { house, model } = world;
  const songs = soundSongs(world, computer);
  const holdings = house.holdings();
  const present = holdings.filter((each) => model.isReachable(each, computer));
  const known = [...present, ...recentlySeen(model, computer, holdings)];
  const bare = songs.filter((song) => !known.some((each) => each.song === song && each.kind === 'copy'));
  if (bare.length > 0) return [{ rule: 'protection', text: `No spare is made of ${quoted(bare)}.` }];
  const actual = songs.filter((song) => survives(song, present)).length;
  const claimed = await protectedCount(world, computer);
  const text = `On ${computer}, safe counts only ${claimed} protected, but ${actual} have a spare and two disks.`;
  return claimed < actual ? [{ rule: 'protection', text }] : [];
}

export const SPARE_ACTIONS = {
  waitForSpares: action({
    weight: 6,
    followUps: ['deleteInTurns', 'loseFolder', 'switchOff', 'unplugBackupDisk', 'rebuildFromDisk'],
    choices: (model) =>
      model.online.some(({ isShortOfSpace }) => isShortOfSpace) ||
      model.backupDisks.some(({ limitBytes }) => limitBytes)
        ? []
        : computersThat(
            model,
            ({ name }) =>
              model.backupDisks.some((disk) => model.isConnected(disk)) || model.onlineOthersOf(name).length > 0,
          ),
    tell: ({ computer }) => `${computer} is left running until every song has a spare.`,
    run: (world, { computer }) =>
      world.house.time.until(() => missingSpares(world, computer), { pollsMin: SPARES_POLLS_MIN }),
  }),

  deleteInTurns: action({
    weight: 3,
    followUps: ['restoreDeleted'],
    choices: (model) =>
      withEach(intactFiles(model), 'other', ({ computer }) => model.onlineOthersOf(computer).map(({ name }) => name)),
    tell: ({ computer, other, song }) =>
      `${computer} and ${other} are on in turns, and "${song}" is deleted on each one that has it.`,
    async run(world, { computer, other, song }) {
      const { model } = world;
      const turnOf = (name: string) => ({
        computer: name,
        act: () => FILE_ACTIONS.deleteSong.run(world, { computer: name, song }),
      });
      await takeTurns(world, turnOf(computer), turnOf(other));
      // Now that they have met, all of them have to offer to undo it.
      model.deleteFile(computer, song);
    },
  }),

  addInTurns: action({
    weight: 3,
    followUps: ['waitForSpares', 'loseComputer'],
    choices: (model) =>
      withEach(
        withEach(FILE_ACTIONS.addAlbum.choices(model), 'other', ({ computer }) =>
          model.onlineOthersOf(computer as string).map(({ name }) => name),
        ),
        'days',
        () => [2, 20, 40],
      ),
    tell: ({ computer, other, album, days }) =>
      `The album ${album} is added while only ${computer} is on. Then only ${other} is on, for ${days} days.`,
    run: (world, choice) =>
      takeTurns(
        world,
        { computer: choice['computer'] as string, act: () => FILE_ACTIONS.addAlbum.run(world, choice) },
        {
          computer: choice.other,
          async act() {
            await passDays(world, choice.days);
            await checkProtection(world, choice.other);
          },
        },
      ),
  }),
};
