// How much the tests do at the same time. The numbers suit two cores: with more processes, tests time out instead of
// finishing sooner.
import { availableParallelism } from 'node:os';

/** The processes of each suite. Audio tests record in real time, so they run alone. */
export const PROCESSES = { unit: 3, smoke: 1, integration: 4, browser: 2, lab: 4, audio: 1, package: 1, release: 1 };

/** The tests of one file that may run at the same time. */
export const TESTS_AT_ONCE = 2;

/** The simulator and the mutants never wait, so more processes than cores wouldn't help. */
export const SIMULATOR_PROCESSES = Math.min(2, availableParallelism());
