// How long each slow file took in the last `npm run test:all`, while sharing the computer with the rest of its suite.
import { readJson, writeJson } from '../json-file.mjs';
import { PROCESSES } from './concurrency.mjs';
import { roundsOf, slowFiles } from './suites.mjs';

/** @typedef {Readonly<Record<string, number>>} Durations whole seconds, by the path of the file */

const PATH = '.ci/durations.json';
/** The estimate for a file that hasn't been measured yet. */
const NEW_FILE_SECONDS = 60;

/** @returns {Durations} */
export const readDurations = () => readJson(PATH) ?? {};

/**
 * Keeps the old duration of a file that wasn't measured, and forgets files that are gone.
 * @param {Durations} measured
 */
export function updateDurations(measured) {
  const all = { ...readDurations(), ...measured };
  const files = slowFiles().filter((file) => file in all);
  writeJson(PATH, Object.fromEntries(files.sort().map((file) => [file, all[file]])));
}

/**
 * @param {readonly string[]} files
 * @param {Durations} durations
 * @returns {number} the time to run them one after another
 */
export const secondsOf = (files, durations) =>
  files.reduce((sum, file) => sum + (durations[file] ?? NEW_FILE_SECONDS), 0);

/**
 * @param {readonly import('./suites.mjs').Selection[]} selections
 * @param {Durations} durations
 * @returns {number} the time to run them as the runner does. A round lasts at least as long as its longest file.
 */
export function estimateSeconds(selections, durations) {
  let total = 0;
  for (const round of roundsOf(selections)) {
    const suites = round.map(({ suite, files }) => secondsOf(files, durations) / PROCESSES[suite.name]);
    const singleFiles = round.flatMap(({ files }) => files.map((file) => secondsOf([file], durations)));
    total += Math.max(...suites, ...singleFiles);
  }
  return Math.ceil(total);
}
