// A long test for switches whose multicast memberships expire because nothing refreshes them. Joins a group once, and
// has other machines send to it until their datagrams stop arriving.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Millis } from '../../lib/time.ts';
import type { ProbedMachine } from './probed-machine.ts';
import type { Prober } from './prober.ts';

/** By default, a switch expires a membership after 260 s. */
export const LONG_TEST_MS: Millis = 330_000;
const ROUND_MS: Millis = 2_000;
/** The number of multicast replies that a machine is asked for in each round. */
const QUESTIONS = 3;
/** The number of machines that are asked to send to the group. */
const SPEAKERS_MAX = 3;
/** The number of consecutive silent rounds that packet loss can't explain. */
const SILENT_ROUNDS = 3;

/**
 * @param prober must have just joined, and must not rejoin
 * @param tell called in each round with the remaining time
 * @returns the time from the join to the last multicast received; undefined if they never stopped
 */
export async function measureMulticastTimeout(
  prober: Prober,
  {
    now,
    tell,
    lookMs = LONG_TEST_MS,
  }: { readonly now: () => Millis; readonly tell: (leftMs: Millis) => void; readonly lookMs?: Millis },
): Promise<Millis | undefined> {
  const joinedAt = now();
  let heardAt: Millis | undefined;
  let silent = 0;
  while (now() < joinedAt + lookMs) {
    tell(joinedAt + lookMs - now());
    const speakers = [...prober.machines.values()].filter(({ address }) => address).slice(0, SPEAKERS_MAX);
    const before = countsOf(speakers);
    for (let i = 0; i < QUESTIONS; i += 1) {
      for (const machine of speakers) {
        prober.ask(machine, { answer: 'checks' });
        prober.ask(machine);
      }
      await sleep(ROUND_MS / QUESTIONS);
    }
    const after = countsOf(speakers);
    // A round only counts as silent if direct replies still arrive, or the machines might simply be offline.
    if (after.multicast > before.multicast) {
      heardAt = now();
      silent = 0;
    } else if (after.answered > before.answered) silent += 1;
    if (heardAt !== undefined && silent >= SILENT_ROUNDS) return heardAt - joinedAt;
  }
  return undefined;
}

const countsOf = (machines: readonly ProbedMachine[]): { readonly multicast: number; readonly answered: number } => ({
  multicast: machines.reduce((sum, { multicastReplies: multicast }) => sum + multicast.checks.arrived, 0),
  answered: machines.reduce((sum, { questions }) => sum + questions.arrived, 0),
});
