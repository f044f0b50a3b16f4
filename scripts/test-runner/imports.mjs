// Follows imports within test/. Imports of the product say little, because most slow tests load all of it.
import { existsSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';

const RELATIVE_IMPORT = /^(?:import|export) (?!type )(?:[^;']* from )?'(\.[^']*\.ts)'/gm;

/** @type {Map<string, string[]>} */
const cache = new Map();

/** @param {string} file */
function importsOf(file) {
  let imports = cache.get(file);
  if (imports === undefined) {
    imports = [...readFileSync(file, 'utf8').matchAll(RELATIVE_IMPORT)]
      .map(([, specifier = '']) => posix.join(posix.dirname(file), specifier))
      .filter((path) => path.startsWith('test/') && existsSync(path));
    cache.set(file, imports);
  }
  return imports;
}

/**
 * @param {string} test the path of its source
 * @returns {string[]} that file, and the test code that it imports directly or indirectly
 */
export function testCodeOf(test) {
  const files = new Set([test]);
  for (const file of files) for (const imported of importsOf(file)) files.add(imported);
  return [...files];
}
