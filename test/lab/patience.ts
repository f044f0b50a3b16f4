// The lab shares its computer with other tests, so it has no deadlines. These timeouts only end what hangs.
import type { Millis } from '../../lib/time.ts';
import { timeLimit } from '../fixtures/effort.ts';

/** For one wait. When it expires, the logs of the lab's processes are printed. */
export const PATIENCE_MS: Millis = timeLimit({ short: 120_000, long: 600_000 });

/** For a whole file. */
export const TEST_MS: Millis = timeLimit({ short: 900_000, long: 7_200_000 });
