// Finds the slow tests that have changed since the last full pass.
import { git } from '../git.mjs';
import { testCodeOf } from '../test-runner/imports.mjs';
import { slowFiles } from '../test-runner/suites.mjs';
import { lastFullPass } from './full-pass.mjs';

/** @returns {Set<string> | undefined} undefined if there is no full pass, or this clone lacks its commit */
function changedPaths() {
  const pass = lastFullPass();
  const edited = pass && git('diff', '--name-only', '-z', pass.commit, '--', 'test');
  if (edited === undefined) return undefined;
  const untracked = git('ls-files', '-z', '--others', '--exclude-standard', 'test') ?? '';
  return new Set([...edited.split('\0'), ...untracked.split('\0')]);
}

/**
 * @param {import('../test-runner/durations.mjs').Durations} durations
 * @returns {{ edited: string[], affected: string[] }} the changed test files, and those that import changed test code
 */
export function changedTests(durations) {
  const files = slowFiles();
  const changed = changedPaths();
  if (changed === undefined) {
    console.log('This clone has no full pass to compare with, so only tests without a duration count as changed.');
    return { edited: files.filter((file) => !(file in durations)), affected: [] };
  }
  return {
    edited: files.filter((file) => changed.has(file)),
    affected: files.filter((file) => !changed.has(file) && testCodeOf(file).some((path) => changed.has(path))),
  };
}
