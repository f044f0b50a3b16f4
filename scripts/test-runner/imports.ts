// Follows imports within test/. Imports of the product say little, because most slow tests load all of it.
import { existsSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';

const RELATIVE_IMPORT = /^(?:import|export) (?!type )(?:[^;']* from )?'(\.[^']*\.ts)'/gm;

const cache = new Map<string, string[]>();

const readImports = (file: string): string[] =>
  [...readFileSync(file, 'utf8').matchAll(RELATIVE_IMPORT)]
    .map(([, specifier = '']) => posix.join(posix.dirname(file), specifier))
    .filter((path) => path.startsWith('test/') && existsSync(path));

/** @returns that file, and the test code that it imports directly or indirectly */
export function testCodeOf(test: string): string[] {
  const files = new Set([test]);
  for (const file of files) for (const imported of cache.getOrInsertComputed(file, readImports)) files.add(imported);
  return [...files];
}
