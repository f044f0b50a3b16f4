// Finds the tests that do something new in a soak, because they have a long form or depend on the seed.
import { readFileSync } from 'node:fs';
import { testCodeOf } from '../test-runner/imports.ts';

const VARIES = /import \{[^}]*\b(effort|isLong|seed|seeded)\b[^}]*\} from '[^']*\/effort\.ts'|from 'fast-check'/;

export const variesInSoak = (test: string): boolean =>
  testCodeOf(test).some((file) => VARIES.test(readFileSync(file, 'utf8')));
