// Likes, ratings and hiding that contradict each other. The person's later action has to win.
import { action, withEach, type World } from '../../action.ts';
import { synced } from '../../checks.ts';
import type { Model } from '../../model.ts';
import { DAY_MS } from '../../time.ts';
import { takeTurns } from '../../turns.ts';
import { type Actor, peopleWho, profileOf, subject } from '../actors.ts';
import { songIdOf } from '../shelf.ts';

type Choice = Actor & { readonly song: string; readonly other: string; readonly isLiked: boolean };

/** Each song that a person has ever liked, with a second computer if there is one, and their final opinion. */
function choices(model: Model): Choice[] {
  const songs = withEach(peopleWho(model), 'song', (actor) =>
    [...profileOf(model, actor).items.values()].flatMap(({ kind, name }) => (kind === 'like' ? name : [])),
  );
  const pairs = withEach(songs, 'other', ({ computer }) => {
    const others = model.onlineOthersOf(computer).map(({ name }) => name);
    return others.length > 0 ? others : [computer];
  });
  return withEach(pairs, 'isLiked', () => [true, false]);
}

const onTwoComputers = (model: Model): Choice[] => choices(model).filter(({ computer, other }) => computer !== other);
const opposite = (choice: Choice): Choice => ({ ...choice, computer: choice.other, isLiked: !choice.isLiked });
const opinion = (choice: Choice): string =>
  `${subject(choice)} ${choice.isLiked ? 'likes' : 'unlikes'} "${choice.song}"`;
const ratingOf = ({ isLiked }: Choice): 1 | 5 => (isLiked ? 5 : 1);

async function setLiked(world: World, { computer, name, song, isLiked }: Choice, at?: number): Promise<void> {
  const songs = [await songIdOf(world, computer, song)];
  await world.house.client(computer).api('POST /api/stars', { body: { profile: name, songs, starred: isLiked, at } });
}

async function mark(world: World, choice: Choice): Promise<void> {
  const { computer, name: profile, isLiked } = choice;
  const client = world.house.client(computer);
  const song = await songIdOf(world, computer, choice.song);
  await setLiked(world, choice);
  await client.api('POST /api/ratings', { body: { profile, song, rating: ratingOf(choice) } });
  await client.api('POST /api/hidden', { body: { profile, songs: [song], hidden: !isLiked } });
}

/** Checks the marks on every computer, and records the like for the checks after all later steps. */
async function demand(world: World, choice: Choice): Promise<void> {
  const { house, model } = world;
  const { computer, song, isLiked } = choice;
  model.people.addItem(profileOf(model, choice), { kind: 'like', name: song, state: isLiked ? 'kept' : 'removed' });
  const query = { profile: choice.name };
  const id = await songIdOf(world, computer, song);
  await synced(world);
  for (const { name } of [model.computer(computer), ...model.onlineOthersOf(computer)]) {
    const client = house.client(name);
    await house.time.until(async () => {
      const { ratings } = await client.api('GET /api/ratings', { query });
      const isLater = {
        like: (await client.api('GET /api/stars/ids', { query })).songs.includes(id) === isLiked,
        rating: ratings.find(({ songId }) => songId === id)?.rating === ratingOf(choice),
        hiding: (await client.api('GET /api/hidden', { query })).songs.includes(id) !== isLiked,
      };
      return Object.entries(isLater).flatMap(([kind, holds]) =>
        holds ? [] : { rule: 'loss', text: `On ${name}, the earlier action decides the ${kind} of "${song}".` },
      );
    });
  }
  // The model has no hidden songs.
  await house.client(computer).api('POST /api/hidden', { body: { ...query, songs: [id], hidden: false } });
}

export const MARK_ACTIONS = {
  markApart: action({
    weight: 5,
    followUps: ['restart', 'saveBackup', 'reportLate', 'markWithWrongClock'],
    choices: onTwoComputers,
    tell: (choice) => `${opinion(choice)}, after doing the opposite on ${choice.other}. The two aren't on together.`,
    async run(world, choice) {
      const earlier = async (): Promise<void> => {
        // Repeating it makes this the busier computer, whose writes come last in the shared order.
        for (let i = 0; i < 5; i++) await mark(world, opposite(choice));
      };
      await takeTurns(
        world,
        { computer: choice.other, act: earlier },
        { computer: choice.computer, act: () => mark(world, choice) },
      );
      await demand(world, choice);
    },
  }),

  markWithWrongClock: action({
    weight: 5,
    followUps: ['markApart', 'reportLate', 'restart'],
    choices: (model) => withEach(onTwoComputers(model), 'days', () => [2, 400]),
    tell: (choice) =>
      `${opinion(choice)}, after doing the opposite on ${choice.other}. The first clock is ${choice.days} days behind, and the second as far ahead.`,
    async run(world, choice) {
      const { clockErrorsMs } = world.house;
      clockErrorsMs.set(choice.computer, -choice.days * DAY_MS).set(choice.other, choice.days * DAY_MS);
      await mark(world, opposite(choice));
      await synced(world);
      await mark(world, choice);
      await demand(world, choice);
      clockErrorsMs.clear();
    },
  }),

  reportLate: action({
    weight: 5,
    followUps: ['restart', 'rename', 'markApart'],
    choices: (model) => withEach(choices(model), 'isApart', ({ computer, other }) => [false, computer !== other]),
    tell: (choice) =>
      `${opinion(choice)}. A phone that did the opposite earlier reports to ${choice.other}${choice.isApart ? ', which was off' : ''}.`,
    async run(world, choice) {
      const at = world.house.time.wall();
      await world.house.time.skip(10);
      const atHome = { computer: choice.computer, act: () => mark(world, choice) };
      const report = { computer: choice.other, act: () => setLiked(world, opposite(choice), at) };
      if (choice.isApart) await takeTurns(world, atHome, report);
      else for (const { act } of [atHome, report]) await act();
      await demand(world, choice);
    },
  }),
};
