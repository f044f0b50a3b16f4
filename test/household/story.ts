// Draws a story from a seed. A step only names its action, and gets its details when its turn comes, so every part
// of a story is a valid story too.
import { integerBetween, type Random, seededRandom } from '../../lib/random.ts';
import { fnv1a, mix, pick } from '../sim/chance.ts';
import type { Action, Choice } from './action.ts';

export interface Step {
  readonly action: string;
  /** Decides the details; see `choose`. */
  readonly taste: number;
  /** Whether the next step comes before songs have been copied. */
  readonly isHurried: boolean;
}

/** About a quarter of these can't happen when their turn comes, which leaves about 40 steps with the ends. */
const RANDOM_STEPS = 44;
const FOLLOW_UP_CHANCE = 0.65;
const HURRY_CHANCE = 0.15;
/** Every story ends by getting everything back, also after the waiting periods have run out. */
const ENDING = ['switchOn', 'restoreDeleted', 'passMonth', 'restartAll', 'restoreCopies', 'playEverything'];

type Actions = Readonly<Record<string, Pick<Action, 'followUps' | 'weight'>>>;

function drawAction(random: Random, actions: Actions): string {
  const entries = Object.entries(actions);
  let left = random() * entries.reduce((sum, [, { weight }]) => sum + weight, 0);
  return entries.find(([, { weight }]) => (left -= weight) < 0)?.[0] as string;
}

export function storyOf(seed: number, actions: Actions): Step[] {
  const random = seededRandom(seed);
  const drawTaste = (): number => integerBetween(random, 0, 2 ** 31);
  const calm = (action: string): Step => ({ action, taste: drawTaste(), isHurried: false });
  const computers = Array.from({ length: pick(random, [1, 2, 2, 2, 3, 3]) }, () => 'addComputer');
  const beginning = [...computers, 'addAlbum', 'addAlbum'].map(calm);
  const middle: Step[] = [];
  while (middle.length < RANDOM_STEPS) {
    const previous = middle.at(-1);
    const followUps = (previous && actions[previous.action]?.followUps) ?? [];
    const step =
      previous && followUps.length > 0 && random() < FOLLOW_UP_CHANCE
        ? { action: pick(random, followUps), taste: previous.taste }
        : { action: drawAction(random, actions), taste: drawTaste() };
    middle.push({ ...step, isHurried: random() < HURRY_CHANCE });
  }
  return [...beginning, ...middle, ...ENDING.map(calm)];
}

/**
 * Gives each detail a score, and takes the choice with the best total. Removing other steps therefore doesn't change
 * a step as long as its choice is still possible, and steps with the same taste prefer the same computer and song.
 */
export function choose<Details extends Choice>(choices: readonly Details[], taste: number): Details | undefined {
  const scoreOf = (choice: Details): number =>
    Object.entries(choice).reduce((sum, [key, value]) => sum + mix(fnv1a(`${taste}/${key}/${value}`)), 0);
  return choices.toSorted((a, b) => scoreOf(b) - scoreOf(a))[0];
}
