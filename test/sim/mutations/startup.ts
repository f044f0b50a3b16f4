// Faults in the order in which a peer starts.
import type { Mutation } from '../mutation.ts';

export const STARTUP_FAULTS: readonly Mutation[] = [
  {
    name: 'newcomer-unseats-coordinator',
    why: 'A peer that hears the coordinator while it is starting holds an election anyway.',
    patches: [
      {
        file: 'peer/coordination/election.ts',
        find: 'this.#view === null ? this.#listen(input.now) : []',
        replace: 'this.#listen(input.now)',
      },
    ],
    trace: { file: 'coordination/early-pulse', claim: 'a peer that hears the coordinator before its own start' },
  },
];
