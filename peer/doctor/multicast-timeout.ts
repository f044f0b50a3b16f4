// A long look for switches that forget who has joined a group, since nobody reminds them. Joins a group once, and has
// other machines speak to it until it falls silent.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Millis } from '../../lib/time.ts';
import type { ProbedMachine } from './probed-machine.ts';
import type { Prober } from './prober.ts';

/** Switches forget after 260 s, unless they are told otherwise. */
export const LOOK_MS: Millis = 330_000;
const ROUND_MS: Millis = 2_000;
const QUESTIONS = 3;
const SPEAKERS_MAX = 3;
/** Silent rounds in a row that are no accident. */
const SILENT_ROUNDS = 3;

/** @param wire one that has just joined and does not join again
 *  @param tell called in each round with the time that is left
 *  @returns the time from the join to the silence; undefined if the group was heard to the end */
export async function measureMulticastTimeout(
  wire: Prober,
  {
    now,
    tell,
    lookMs = LOOK_MS,
  }: { readonly now: () => Millis; readonly tell: (leftMs: Millis) => void; readonly lookMs?: Millis },
): Promise<Millis | undefined> {
  const joinedAt = now();
  let heardAt: Millis | undefined;
  let silent = 0;
  while (now() < joinedAt + lookMs) {
    tell(joinedAt + lookMs - now());
    const speakers = [...wire.machines.values()].filter(({ address }) => address).slice(0, SPEAKERS_MAX);
    const before = countsOf(speakers);
    for (let i = 0; i < QUESTIONS; i += 1) {
      for (const machine of speakers) {
        wire.ask(machine, { answer: 'checks' });
        wire.ask(machine);
      }
      await sleep(ROUND_MS / QUESTIONS);
    }
    const after = countsOf(speakers);
    if (after.aloud > before.aloud) {
      heardAt = now();
      silent = 0;
    } else if (after.answered > before.answered) silent += 1;
    if (heardAt !== undefined && silent >= SILENT_ROUNDS) return heardAt - joinedAt;
  }
  return undefined;
}

const countsOf = (machines: readonly ProbedMachine[]): { readonly aloud: number; readonly answered: number } => ({
  aloud: machines.reduce((sum, { aloud }) => sum + aloud.checks.arrived, 0),
  answered: machines.reduce((sum, { questions }) => sum + questions.arrived, 0),
});
