// Remembers on which commit each step of the release check last passed.
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';

/** @typedef {{ commit: string, minutes: number }} Pass */

const FOLDER = 'build/release-check';

/** @param {string[]} args */
function git(...args) {
  const { status, stdout } = spawnSync('git', args, { encoding: 'utf8' });
  return status === 0 ? stdout.trim() : undefined;
}

/** @returns {string | undefined} undefined unless the files are exactly those of a commit */
export const currentCommit = () => (git('status', '--porcelain') === '' ? git('rev-parse', 'HEAD') : undefined);

/** @type {(step: string) => Pass | undefined} */
export function lastPass(step) {
  try {
    return JSON.parse(readFileSync(`${FOLDER}/${step}.json`, 'utf8'));
  } catch {
    return undefined;
  }
}

/** @type {(step: string, pass: Pass) => void} */
export function recordPass(step, pass) {
  mkdirSync(FOLDER, { recursive: true });
  writeFileSync(`${FOLDER}/${step}.json`, JSON.stringify(pass));
}

/** @type {(step: string) => void} */
export const forgetPass = (step) => rmSync(`${FOLDER}/${step}.json`, { force: true });
