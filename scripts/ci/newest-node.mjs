// Fetches the newest Node, so that one run covers it as well as the installed one, which should be the oldest supported.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';

/** @import { Selection } from '../test-runner/suites.mjs' */

const FOLDER = resolve('build/newest-node');
const DOWNLOAD_TIMEOUT_MS = 300_000;

/**
 * @param {import('../test-runner/report.mjs').Report} report records a skip if the download fails
 * @returns {string | undefined} the path of the program
 */
export function fetchNewestNode(report) {
  const node = `${FOLDER}/bin/node`;
  if (!existsSync(node)) {
    const args = ['create', '--yes', '--quiet', '--prefix', FOLDER, '--channel', 'conda-forge', 'nodejs'];
    spawnSync('micromamba', args, { stdio: 'inherit', timeout: DOWNLOAD_TIMEOUT_MS });
  }
  if (existsSync(node)) {
    console.log(`The newest Node is ${spawnSync(node, ['--version'], { encoding: 'utf8' }).stdout.trim()}.`);
    return node;
  }
  report.skip('the newest Node', 'running the tests on it', "couldn't install it with micromamba");
  return undefined;
}

/**
 * @param {string | undefined} node
 * @param {readonly Selection[]} selections
 * @returns {Selection[]} the same, with that Node for the suites that use it
 */
export const withNewestNode = (node, selections) =>
  selections.map((selection) => (selection.suite.usesNewestNode ? { ...selection, node } : selection));
