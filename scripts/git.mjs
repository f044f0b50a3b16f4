// Asks git about the repository. A source archive has none, so every answer may be missing.
import { spawnSync } from 'node:child_process';

/** The results that the checks themselves write. They don't change what is being tested. */
const RECORDS = ['.ci/durations.json', '.ci/full-pass', '.ci/soak-failures.json'];

/**
 * @param {string[]} args
 * @returns {string | undefined} the output, or undefined if git failed
 */
export function git(...args) {
  const { status, stdout } = spawnSync('git', args, { encoding: 'utf8', maxBuffer: 2 ** 26 });
  return status === 0 ? stdout.trim() : undefined;
}

/** @returns {string | undefined} undefined unless the files are exactly those of a commit */
export function currentCommit() {
  const changes = git('status', '--porcelain', '--', '.', ...RECORDS.map((path) => `:!${path}`));
  return changes === '' ? git('rev-parse', 'HEAD') : undefined;
}
