// Plays a story in a real house, and checks the rules after every step.
import type { Millis } from '../../lib/time.ts';
import { PATIENCE_MS } from '../lab/patience.ts';
import type { Action, World } from './action.ts';
import { ACTIONS } from './actions.ts';
import { canFollow } from './backups/actions/sharing.ts';
import { checkAfterStep, stuck } from './checks.ts';
import { House } from './house.ts';
import { Model } from './model.ts';
import { checkPeople } from './people/checks.ts';
import { type Breach, BreachError } from './rules.ts';
import { choose, type Step } from './story.ts';
import { HouseTime } from './time.ts';

export interface Outcome {
  /** The steps that happened, by their index in the story. */
  readonly told: readonly { readonly index: number; readonly text: string }[];
  readonly breach: Breach | null;
}

export interface PlayOptions {
  /** How long the computers get to put something right. */
  readonly patienceMs?: Millis;
  /** Receives each step as it starts, and the peers' logs. */
  readonly log?: (line: string) => void;
  /** Whether every step must happen. Otherwise one that needs copies is left out if they have been slow. */
  readonly isScripted?: boolean;
}

function untilPossible({ house, model }: World, { action }: Step): Promise<void> {
  return house.time.until(async () => {
    await house.time.pause();
    model.holdings = house.holdings();
    return (ACTIONS[action] as Action).choices(model).length > 0 ? [] : stuck(`${action} never becomes possible.`);
  });
}

export async function play(story: readonly Step[], options: PlayOptions = {}): Promise<Outcome> {
  const { patienceMs = PATIENCE_MS, log = () => undefined } = options;
  const model = new Model();
  const world = { house: new House(model, new HouseTime(patienceMs), log), model };
  const told: { index: number; text: string }[] = [];
  try {
    for (const [index, step] of story.entries()) {
      if (options.isScripted) await untilPossible(world, step);
      const action = ACTIONS[step.action] as Action;
      const choice = choose(action.choices(world.model), step.taste);
      if (!choice || !canFollow(model, step.action)) continue;
      const line = { index, text: action.tell(choice) };
      told.push(line);
      log(`== ${line.text}`);
      const outcome = await action.run(world, choice);
      if (outcome) line.text += ` ${outcome}`;
      if (action.isUnchecked) continue;
      if (step.isHurried) line.text += ' Nobody waits for copies.';
      await (world.model.people.households.length > 0 ? checkPeople(world, told.length) : checkAfterStep(world, step));
    }
    return { told, breach: null };
  } catch (error) {
    if (error instanceof BreachError) return { told, breach: error.breach };
    return { told, breach: { rule: 'progress', text: `The step failed: ${(error as Error).stack}` } };
  } finally {
    await world.house.close();
  }
}

export function storyText({ told, breach }: Outcome): string {
  const lines = told.map(({ text }, i) => `${String(i + 1).padStart(4)}. ${text}`);
  return [...lines, ...(breach ? [`   => ${breach.text}`] : [])].join('\n');
}
