// Remembers each step's last pass by a hash of the files that it covers, so that other commits don't void it.
import { createHash } from 'node:crypto';
import { rmSync } from 'node:fs';
import { forgetFullPass, lastFullPass } from '../ci/full-pass.mjs';
import { git } from '../git.mjs';
import { readJson, writeJson } from '../json-file.mjs';
import { FULL_STEP } from './steps.mjs';

/** @import { Step } from './steps.mjs' */
/** @typedef {{ commit: string, hash: string | undefined }} Pass */

/** @param {Step} step */
const pathOf = ({ name }) => `build/release-check/${name}.json`;

/**
 * Every step covers these. The project's own version is left out, or each release would void every pass.
 * @param {string} commit
 */
function dependenciesOf(commit) {
  const { packages } = JSON.parse(git('show', `${commit}:package-lock.json`) ?? '{}');
  return JSON.stringify({ ...packages, '': undefined });
}

/**
 * @param {Step} step
 * @param {string} commit
 * @returns {string | undefined} undefined if this clone lacks the commit
 */
function hashOf({ covers }, commit) {
  const entries = git('ls-tree', '-r', '-z', commit, '--', ...covers)?.split('\0');
  if (entries === undefined) return undefined;
  const code = entries.filter((entry) => !entry.endsWith('.md'));
  return createHash('sha256').update(code.join('\n')).update(dependenciesOf(commit)).digest('hex');
}

/** @type {(step: Step) => Pass | undefined} */
export function lastPass(step) {
  if (step !== FULL_STEP) return readJson(pathOf(step));
  const commit = lastFullPass()?.commit;
  return commit === undefined ? undefined : { commit, hash: hashOf(step, commit) };
}

/** @type {(step: Step, commit: string | undefined) => boolean} */
export const hasValidPass = (step, commit) => commit !== undefined && lastPass(step)?.hash === hashOf(step, commit);

/** @type {(step: Step, commit: string) => void} */
export function recordPass(step, commit) {
  // `npm run test:all` records its own pass.
  if (step !== FULL_STEP) writeJson(pathOf(step), { commit, hash: hashOf(step, commit) });
}

/** @type {(step: Step) => void} */
export const forgetPass = (step) => (step === FULL_STEP ? forgetFullPass() : rmSync(pathOf(step), { force: true }));
