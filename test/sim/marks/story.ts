// Draws a story from a seed, plays it, and shortens it if it fails.
import { seededRandom } from '../../../lib/random.ts';
import { oneOf } from '../../fixtures/effort.ts';
import { ACTIONS, add, MUSIC } from './actions.ts';
import { House, type Side, WrongMark } from './house.ts';

const STEPS = 24;
/** A story is about a few albums, so that its steps affect each other. */
const MUSIC_PER_STORY = 4;

type Action = keyof typeof ACTIONS;

const CHOICES = [...Object.keys(ACTIONS), 'markAlbum', 'markAlbum', 'markArtist', 'rename', 'partition'] as Action[];

/** Each step has its own seed, so that it does the same when others are left out. */
type Step = Pick<Parameters<typeof add>[0], 'side' | 'music' | 'other'> & { action: Action; seed: number };

function stepsOf(seed: number): Step[] {
  const random = seededRandom(seed);
  const chosen = new Set<Step['music']>();
  while (chosen.size < MUSIC_PER_STORY) chosen.add(oneOf(random, MUSIC));
  const all = [...chosen];

  const step = (action: Action, music = oneOf(random, all)): Step => ({
    action,
    music,
    other: oneOf(
      random,
      all.filter((one) => one !== music),
    ),
    side: oneOf<Side>(random, [0, 1]),
    seed: Math.floor(random() * 2 ** 32),
  });
  const opening = [...all.slice(1).map((music) => step('add', music)), step('markAlbum', all[1]), step('markArtist')];
  return [...opening, ...Array.from({ length: STEPS }, () => step(oneOf(random, CHOICES)))];
}

/** @returns the story up to its failure; undefined if it passes */
async function play(steps: readonly Step[]): Promise<string[] | undefined> {
  const house = new House();
  const lines: string[] = [];
  const check = async (): Promise<void> => {
    await house.rest();
    await house.check();
  };

  try {
    for (const { action, seed, ...step } of steps) {
      const told = lines.length;
      await ACTIONS[action]({ ...step, house, random: seededRandom(seed), tell: (line) => lines.push(line) });
      if (lines.length > told) await check();
    }
    if (house.isApart) lines.push('the computers meet');
    house.isApart = false;
    await check();
    return undefined;
  } catch (error) {
    return [...lines, error instanceof WrongMark ? error.message : String((error as Error).stack)];
  }
}

/** Plays a seed's story. @returns a short form of it that fails; undefined if it passes */
export async function failureOf(seed: number): Promise<string | undefined> {
  let steps = stepsOf(seed);
  let failure = await play(steps);
  if (!failure) return undefined;

  for (let length = Infinity; steps.length < length;) {
    length = steps.length;
    for (let i = steps.length - 1; i >= 0; i--) {
      const shorter = steps.toSpliced(i, 1);
      const found = await play(shorter);
      if (!found) continue;
      steps = shorter;
      failure = found;
    }
  }
  return failure.join('\n');
}
