// Plays the seeds that main.ts sends, one at a time, and shrinks those that fail.
import type { Millis } from '../../lib/time.ts';
import { type Outcome, play, storyText } from './play.ts';
import type { Breach } from './rules.ts';
import { shrink } from './shrink.ts';
import { type Step, storyOf } from './story.ts';

export interface Order {
  readonly seed: number;
  /** Plays only the steps with these indexes. */
  readonly only: readonly number[] | undefined;
  /** Skips these actions, to look past a fault that is already known. */
  readonly without: readonly string[];
  readonly patienceMs: Millis;
  readonly shrinkMs: Millis;
  readonly isVerbose: boolean;
}

export interface Report {
  /** The action of each step that happened. */
  readonly actions: readonly string[];
  readonly ms: Millis;
  readonly cpuMs: Millis;
  readonly rule: Breach['rule'] | null;
  /** The shortest failing story that was found. */
  readonly failure: string | null;
}

/** A story that has failed once is probably failing again, rather than being slow. */
const SHRINKING_PATIENCE_MS: Millis = 1_000;

async function explain(
  story: readonly Step[],
  played: readonly number[],
  first: Outcome,
  { seed, shrinkMs }: Order,
): Promise<string> {
  const endAt = performance.now() + shrinkMs;
  const toldOf = ({ told }: Outcome, some: readonly number[]): number[] =>
    told.map(({ index }) => some[index] as number);
  let shortest = first;
  const indexes = await shrink(toldOf(first, played), {
    hasBudget: () => performance.now() < endAt,
    async retry(some) {
      const steps = some.map((index) => story[index] as Step);
      const outcome = await play(steps, { patienceMs: SHRINKING_PATIENCE_MS });
      if (outcome.breach?.rule !== first.breach?.rule) return undefined;
      shortest = outcome;
      return toldOf(outcome, some);
    },
  });
  return `${storyText(shortest)}\n   To replay it: npm run simulate -- household ${seed} --steps ${indexes.join(',')}`;
}

async function carryOut(order: Order): Promise<Report> {
  const { seed, only, without, patienceMs, isVerbose } = order;
  const story = storyOf(seed);
  const startedAt = performance.now();
  const cpuBefore = process.cpuUsage();
  const log = (line: string): void => {
    if (isVerbose) console.log(`${Math.round(performance.now() - startedAt)} ms ${line}`);
  };
  const played = [...story.entries()].filter(
    ([index, { action }]) => (only?.includes(index) ?? true) && !without.includes(action),
  );
  const outcome = await play(
    played.map(([, step]) => step),
    { patienceMs, log },
  );
  const { user, system } = process.cpuUsage(cpuBefore);
  const times = { ms: performance.now() - startedAt, cpuMs: (user + system) / 1_000 };
  return {
    actions: outcome.told.flatMap(({ index }) => played[index]?.[1].action ?? []),
    ...times,
    rule: outcome.breach?.rule ?? null,
    failure:
      outcome.breach &&
      (await explain(
        story,
        played.map(([index]) => index),
        outcome,
        order,
      )),
  };
}

process.on('message', async (order: Order) => void process.send?.(await carryOut(order)));
process.on('disconnect', () => process.exit());
