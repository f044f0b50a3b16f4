// Finds the tests that do more when SPOTIFY_PEER_LONG is set.
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';

const USES_LONG_FORM = /import \{[^}]*\b(effort|isLong)\b[^}]*\} from '[^']*\/effort\.ts'/;
const RELATIVE_IMPORT = /^(?:import|export) (?!type )(?:[^;']* from )?'(\.[^']*\.ts)'/gm;

/**
 * @param {string} test the path of its source
 * @returns {boolean} whether it, or test code that it imports, uses `effort` or `isLong`
 */
export function hasLongForm(test) {
  const files = new Set([test]);
  for (const file of files) {
    const source = readFileSync(file, 'utf8');
    if (USES_LONG_FORM.test(source)) return true;
    for (const [, specifier = ''] of source.matchAll(RELATIVE_IMPORT)) {
      const imported = posix.join(posix.dirname(file), specifier);
      if (imported.startsWith('test/')) files.add(imported);
    }
  }
  return false;
}
