// Tests set no time limits of their own, because they share the computer. Every wait uses this one, from the runner.
import type { Millis } from '../../lib/time.ts';
import { limitsOf } from '../../scripts/test-runner/limits.ts';
import { isLong } from '../fixtures/effort.ts';

/** It only ends a wait that hangs, early enough for the test to report what it saw last. */
export const PATIENCE_MS: Millis = limitsOf(isLong).waitSeconds * 1_000;
