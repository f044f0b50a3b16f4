// Draws a story from a seed. A step only names its action, and gets its details when its turn comes, so every part
// of a story is a valid story too.
import { integerBetween, type Random, seededRandom } from '../../lib/random.ts';
import { fnv1a, mix, pick } from '../sim/chance.ts';
import type { Choice } from './action.ts';
import { type Plot, PLOTS, topicOf } from './plots.ts';

export interface Step {
  readonly action: string;
  /** Decides the details; see `choose`. */
  readonly taste: number;
  /** Whether the next step comes before songs have been copied. */
  readonly isHurried: boolean;
}

const FOLLOW_UP_CHANCE = 0.65;

function drawAction(random: Random, actions: Plot['actions']): string {
  const entries = Object.entries(actions);
  let left = random() * entries.reduce((sum, [, { weight }]) => sum + weight, 0);
  return entries.find(([, { weight }]) => (left -= weight) < 0)?.[0] as string;
}

export function storyOf(seed: number): Step[] {
  const { actions, beginnings, randomSteps, hurryChance, scenes = [], ending } = PLOTS[topicOf(seed)];
  const random = seededRandom(seed);
  const drawTaste = (): number => integerBetween(random, 0, 2 ** 31);
  const calm = (action: string): Step => ({ action, taste: drawTaste(), isHurried: false });
  const beginning = pick(random, beginnings).map(calm);
  const middle: Step[] = [];
  while (middle.length < randomSteps) {
    const previous = middle.at(-1);
    const followUps = (previous && actions[previous.action]?.followUps?.filter((name) => name in actions)) ?? [];
    const step =
      previous && followUps.length > 0 && random() < FOLLOW_UP_CHANCE
        ? { action: pick(random, followUps), taste: previous.taste }
        : { action: drawAction(random, actions), taste: drawTaste() };
    middle.push({ ...step, isHurried: random() < hurryChance });
  }
  const end = ending.map(calm);
  const parts = middle.map((step) => [step]);
  for (const scene of scenes) {
    const steps = scene.map((alternatives) => calm(pick(random, [alternatives].flat())));
    parts.splice(integerBetween(random, 0, parts.length), 0, steps);
  }
  return [...beginning, ...parts.flat(), ...end];
}

/** Sorts seeds by how early their stories have these actions in a row. Those that don't have them come last. */
export function likeliestFirst(seeds: readonly number[], actions: readonly string[]): number[] {
  const scored = seeds.map((seed) => {
    const story = storyOf(seed);
    const start = story.findIndex((_, at) => actions.every((action, i) => story[at + i]?.action === action));
    return { seed, start: start < 0 ? Number.MAX_SAFE_INTEGER : start };
  });
  return scored.toSorted((a, b) => a.start - b.start).map(({ seed }) => seed);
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
