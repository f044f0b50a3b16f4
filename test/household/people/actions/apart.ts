// Privacy changes made on two computers that aren't on together. The stricter one has to win, in either order.
import { action, withEach, type World } from '../../action.ts';
import type { Model } from '../../model.ts';
import { takeTurns } from '../../turns.ts';
import { accountHolders, type Actor, profileOf, subject } from '../actors.ts';
import { isKept, itemOf, playlistsOf, setListening, setVisibility } from './own-data.ts';

type Apart = Actor & { readonly other: string; readonly when: 'before' | 'after' };

const apart = <Details extends Actor>(model: Model, choices: readonly Details[]): (Details & Apart)[] =>
  withEach(
    withEach(choices, 'other', ({ computer }) => model.onlineOthersOf(computer).map(({ name }) => name)),
    'when',
    () => ['before', 'after'],
  );

const sharing = ({ when, other }: Apart): string => `${when} sharing it on ${other}. The two aren't on together.`;

function disagree(
  world: World,
  { computer, other, when }: Apart,
  set: (computer: string, isPrivate: boolean) => Promise<void>,
): Promise<void> {
  const hide = { computer, act: () => set(computer, true) };
  const share = {
    computer: other,
    async act() {
      // Switching back and forth makes this the busier computer, whose writes come last in the shared order.
      for (let i = 0; i < 10; i++) await set(other, i % 2 === 0);
    },
  };
  return when === 'before' ? takeTurns(world, hide, share) : takeTurns(world, share, hide);
}

export const APART_ACTIONS = {
  hidePlaylistApart: action({
    weight: 8,
    followUps: ['sharePlaylist', 'dropPlaylist', 'editInApp', 'loadBackup', 'openNetwork'],
    choices: (model) => apart(model, playlistsOf(model, accountHolders(model), isKept)),
    tell: (choice) => `${subject(choice)} makes "${choice.playlist}" private, ${sharing(choice)}`,
    async run(world, choice) {
      await disagree(world, choice, (computer, isPrivate) =>
        setVisibility(world, { ...choice, computer }, isPrivate ? 'private' : 'visible'),
      );
      itemOf(world.model, choice).isPrivate = true;
    },
  }),

  hideListeningApart: action({
    weight: 6,
    followUps: ['switchListening', 'rename', 'saveBackup', 'openNetwork'],
    choices: (model) => apart(model, accountHolders(model)),
    tell: (choice) => `${subject(choice)} makes their listening private, ${sharing(choice)}`,
    async run(world, choice) {
      await disagree(world, choice, (computer, isPrivate) => setListening(world, { ...choice, computer, isPrivate }));
      profileOf(world.model, choice).isListeningPrivate = true;
    },
  }),
};
