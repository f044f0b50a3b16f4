// Finds the tests that do something new in a soak, because they have a long form or depend on the seed.
import { readFileSync } from 'node:fs';
import { testCodeOf } from '../test-runner/imports.mjs';

const VARIES = /import \{[^}]*\b(effort|isLong|seed|seeded)\b[^}]*\} from '[^']*\/effort\.ts'|from 'fast-check'/;

/** @param {string} test the path of its source */
export const variesInSoak = (test) => testCodeOf(test).some((file) => VARIES.test(readFileSync(file, 'utf8')));
