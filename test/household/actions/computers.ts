// Actions on computers, their space and their clocks.
import { action, computersThat, withEach, type World } from '../action.ts';
import { checkAfterStep, met } from '../checks.ts';
import { SONG_BYTES_MAX } from '../disks.ts';
import { takeAway } from '../drill.ts';
import type { Model } from '../model.ts';
import { DAY_MS } from '../time.ts';

const NAMES = ['attic', 'den', 'hall', 'kitchen', 'laptop', 'loft', 'shed', 'study', 'tower', 'workshop'];
const COMPUTERS_MAX = 4;
const CLOCK_ERRORS_MS: Readonly<Record<string, number>> = {
  '400 days behind': -400 * DAY_MS,
  'ten minutes ahead': 600_000,
  'three years ahead': 1_095 * DAY_MS,
};

/** Each network keeps one computer on, so every change reaches the others in the order in which it was made. */
export const dispensable = (model: Model): { computer: string }[] =>
  computersThat(model, ({ name }) => model.onlineOthersOf(name).length > 0);

export function unusedComputers(model: Model): { computer: string }[] {
  const existing = [...model.computers.values()].filter(({ state }) => state !== 'gone');
  if (existing.length >= COMPUTERS_MAX) return [];
  return NAMES.filter((name) => !model.computers.has(name)).map((computer) => ({ computer }));
}

export async function switchOn(world: World, computer: string): Promise<void> {
  await world.house.start(computer);
  world.model.computer(computer).state = 'on';
  world.model.networkOf(computer).departed.delete(computer);
  // A computer that finds nobody for a few seconds starts a network of its own, so no time is skipped.
  await met(world, { isRealTime: true });
}

export const passDays = async ({ house, model }: World, days: number): Promise<void> => {
  model.day += days;
  await house.time.skip(days * DAY_MS);
  // The hourly scan runs in real time, so it has to be started by hand.
  for (const { name } of model.online) await house.rescan(name);
};

export const COMPUTER_ACTIONS = {
  addComputer: action({
    weight: 4,
    choices: (model) =>
      withEach(unusedComputers(model), 'neighbour', () =>
        model.online.length > 0 ? model.online.map(({ name }) => name) : [''],
      ),
    tell: ({ computer, neighbour }) =>
      neighbour ? `A new computer, ${computer}, joins the network of ${neighbour}.` : `${computer} is set up.`,
    async run(world, { computer, neighbour }) {
      const network = neighbour ? world.model.computer(neighbour).network : 0;
      world.model.addComputer(computer, network);
      await world.house.install(computer, network);
      await met(world, { isRealTime: true });
    },
  }),

  restart: action({
    weight: 3,
    choices: (model) => withEach(computersThat(model), 'how', () => ['stop', 'kill']),
    tell: ({ computer, how }) => `${computer} ${how === 'kill' ? 'is killed and starts again' : 'restarts'}.`,
    async run(world, { computer, how }) {
      await takeAway(world, computer, how);
      await switchOn(world, computer);
    },
  }),

  restartAll: action({
    weight: 0,
    choices: (model) => (model.online.length > 0 ? [{}] : []),
    tell: () => 'The computers restart, one after the other.',
    async run(world) {
      for (const { name } of world.model.online) {
        await takeAway(world, name, 'stop');
        await switchOn(world, name);
        await checkAfterStep(world, { isHurried: true });
      }
    },
  }),

  switchOff: action({
    weight: 2,
    followUps: ['deleteSong', 'passDays', 'forget'],
    choices: (model) => withEach(dispensable(model), 'how', () => ['stop', 'kill']),
    tell: ({ computer, how }) => `${computer} ${how === 'kill' ? 'is killed, and stays off' : 'is switched off'}.`,
    run: (world, { computer, how }) => takeAway(world, computer, how),
  }),

  switchOn: action({
    weight: 4,
    choices: (model) =>
      [...model.computers.values()].flatMap(({ name, state }) => (state === 'off' ? { computer: name } : [])),
    tell: ({ computer }) => `${computer} is switched on.`,
    run: (world, { computer }) => switchOn(world, computer),
  }),

  runShortOfSpace: action({
    weight: 2,
    followUps: ['addAlbum', 'deleteSong'],
    choices: (model) =>
      withEach(
        model.online.map(({ name }) => ({ holder: name })),
        'songs',
        () => [0, 2, 4],
      ),
    tell: ({ holder, songs }) => `The space for copies on ${holder} is limited to ${songs} songs.`,
    async run({ house, model }, { holder, songs }) {
      const client = house.client(holder);
      const cacheBytes = songs * SONG_BYTES_MAX;
      const { usedBytes, trashBytes } = await client.api('GET /api/storage');
      model.computer(holder).isShortOfSpace = true;
      await client.api('POST /api/storage', { body: { cacheBytes } });
      // `storage --cache` asks for confirmation in this case.
      if (cacheBytes >= usedBytes || trashBytes === 0) return undefined;
      for (const deletion of model.networkOf(holder).deletedSongs.values()) deletion.mayGo = true;
      return 'It warns that deleted songs may go.';
    },
  }),

  passDays: action({
    weight: 3,
    followUps: ['restart', 'addAlbum'],
    choices: () => [1, 5, 8, 20].map((days) => ({ days })),
    tell: ({ days }) => (days === 1 ? 'A day passes.' : `${days} days pass.`),
    run: (world, { days }) => passDays(world, days),
  }),

  passMonth: action({
    weight: 1,
    followUps: ['restart'],
    choices: () => [{}],
    tell: () => 'A month passes.',
    run: (world) => passDays(world, 31),
  }),

  setClockWrong: action({
    weight: 4,
    followUps: ['deleteSong', 'deleteSong', 'deletePlaylist', 'restart'],
    choices: (model) => withEach(computersThat(model), 'error', () => Object.keys(CLOCK_ERRORS_MS)),
    tell: ({ computer, error }) => `The clock of ${computer} is set ${error}.`,
    async run({ house, model }, { computer, error }) {
      house.clockErrorsMs.set(computer, CLOCK_ERRORS_MS[error] as number);
      model.computer(computer).isClockWrong = true;
      model.wasClockWrong = true;
    },
  }),

  correctClock: action({
    weight: 1,
    choices: (model) => computersThat(model, ({ isClockWrong }) => isClockWrong),
    tell: ({ computer }) => `The clock of ${computer} is corrected.`,
    async run({ house, model }, { computer }) {
      house.clockErrorsMs.delete(computer);
      model.computer(computer).isClockWrong = false;
    },
  }),
};
