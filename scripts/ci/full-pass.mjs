// Remembers the last commit on which `npm run test:all` passed.
import { rmSync } from 'node:fs';
import { readJson, writeJson } from '../json-file.mjs';

/** @typedef {{ commit: string, date: string }} FullPass */

const PATH = '.ci/full-pass';
const DAY_MS = 24 * 60 * 60 * 1_000;

/** @returns {FullPass | undefined} */
export const lastFullPass = () => readJson(PATH);

/** @param {string} commit */
export const recordFullPass = (commit) => writeJson(PATH, { commit, date: new Date().toISOString() });

export const forgetFullPass = () => rmSync(PATH, { force: true });

export function describeFullPass() {
  const pass = lastFullPass();
  if (pass === undefined) return 'No full pass is recorded.';
  const days = Math.max(0, Math.floor((Date.now() - Date.parse(pass.date)) / DAY_MS));
  return `The last full pass was ${days} ${days === 1 ? 'day' : 'days'} ago, on commit ${pass.commit.slice(0, 8)}.`;
}
