// Decides which test files run, in which order, and which of them run at the same time.
import { constants } from 'node:os';

/** @import { Lists } from '../test-lists.mjs' */
/** @import { TestFile } from './find.mjs' */

/** @typedef {'default' | 'unit' | 'slow' | 'soak'} Suite */

/**
 * @typedef {object} Job
 * @property {string} name
 * @property {string[]} paths
 * @property {boolean} isShared shared jobs hold the same `paths` array and take files from it until it is empty
 */

/**
 * @typedef {object} Group
 * @property {string} name also names its TAP file in build/results
 * @property {Job[]} jobs
 * @property {number} concurrency
 * @property {number} timeoutSeconds for one file
 * @property {number} [priority]
 * @property {boolean} [takesOver] whether it gets an extra process for each other group of its stage that finishes
 */

const { PRIORITY_BELOW_NORMAL, PRIORITY_LOW } = constants.priority;
const SHARED_PROCESSES = 3;
/** Longer than the timeouts of the tests themselves, which give a better message. */
const TIMEOUT_SECONDS = 600;
/** Low-priority files get the CPU only when nothing else wants it. */
const CPU_BOUND_TIMEOUT_SECONDS = 900;
const LONG_FORM_TIMEOUT_SECONDS = 1_800;

/** @param {readonly string[]} names */
const named = (names) => (/** @type {TestFile} */ file) => names.includes(file.name);
/** @param {readonly string[]} names */
const notNamed = (names) => (/** @type {TestFile} */ file) => !names.includes(file.name);
/** Sorts the named files first. @param {readonly string[]} names */
function inOrderOf(names) {
  /** @param {TestFile} file */
  const rank = ({ name }) => names.indexOf(name) + 1 || names.length + 1;
  return (/** @type {TestFile} */ a, /** @type {TestFile} */ b) => rank(a) - rank(b);
}
/** @type {(file: TestFile) => Job} */
const ownJob = ({ path }) => ({ name: path, paths: [path], isShared: false });

/**
 * @param {readonly TestFile[]} files
 * @param {{ suite: Suite, words: readonly string[], lists: Lists }} options
 * @returns {{ selected: TestFile[], leftOut: TestFile[] }} `leftOut` are slow files that the suite would otherwise cover
 */
export function select(files, { suite, words, lists }) {
  /** @param {TestFile} file */
  const isSlow = ({ kind, name }) =>
    kind === 'lab' ? !lists.lab.quick.includes(name) : lists.unit.slow.includes(name);
  /** @type {Record<Suite, (file: TestFile) => boolean>} */
  const covers = {
    default: () => true,
    unit: ({ kind }) => kind === 'unit',
    slow: isSlow,
    soak: (file) => file.kind === 'lab' || isSlow(file) || lists.unit.randomized.includes(file.name),
  };
  const covered = files.filter(covers[suite]);
  if (words.length > 0)
    return { selected: covered.filter(({ name }) => words.some((word) => name.includes(word))), leftOut: [] };
  if (suite === 'slow' || suite === 'soak') return { selected: covered, leftOut: [] };
  return { selected: covered.filter((file) => !isSlow(file)), leftOut: covered.filter(isSlow) };
}

/**
 * Browser tests come first, since they take longest and mostly wait.
 * @param {readonly TestFile[]} files
 * @param {Lists} lists
 * @returns {Job[]}
 */
function sharedJobs(files, lists) {
  const paths = files.filter(notNamed(lists.unit.isolated)).map(({ path }) => path);
  const isolated = files.filter(named(lists.unit.isolated));
  return [
    ...isolated.filter(({ kind }) => kind === 'browser').map(ownJob),
    ...Array.from({ length: SHARED_PROCESSES }, (_, i) => ({ name: `shared-${i + 1}`, paths, isShared: true })),
    ...isolated.filter(({ kind }) => kind !== 'browser').map(ownJob),
  ];
}

/**
 * @param {readonly TestFile[]} files
 * @param {{ suite: Suite, lists: Lists, shareProcesses: boolean, isLongForm: boolean }} options
 * @returns {Group[][]} stages, which run one after another; the groups of a stage run at the same time
 */
export function plan(files, { suite, lists, shareProcesses, isLongForm }) {
  const { cpuBound } = lists.unit;
  const units = files.filter(({ kind }) => kind !== 'lab').sort(inOrderOf(lists.unit.longest));
  const waiting = units.filter(notNamed(cpuBound));
  const scenarios = files.filter(({ kind }) => kind === 'lab').sort(inOrderOf(lists.lab.longest));
  const timeoutSeconds = isLongForm ? LONG_FORM_TIMEOUT_SECONDS : TIMEOUT_SECONDS;

  /** @type {Group} */
  const lab = {
    name: 'lab',
    jobs: scenarios.filter(notNamed(lists.lab.exclusive)).map(ownJob),
    concurrency: 1,
    timeoutSeconds,
  };
  /** @type {Group} */
  const exclusive = { ...lab, name: 'lab-exclusive', jobs: scenarios.filter(named(lists.lab.exclusive)).map(ownJob) };
  /** @type {Group} */
  const cpu = {
    name: 'cpu-bound',
    jobs: units.filter(named(cpuBound)).map(ownJob),
    concurrency: 1,
    priority: PRIORITY_LOW,
    timeoutSeconds: Math.max(timeoutSeconds, CPU_BOUND_TIMEOUT_SECONDS),
  };

  if (suite === 'slow' || suite === 'soak') {
    const pairs = { ...lab, jobs: [...lab.jobs, ...waiting.map(ownJob)], concurrency: 2 };
    // The long forms of the scenarios leave too little CPU time for anything else.
    return suite === 'slow' ? [[pairs, cpu], [exclusive]] : [[pairs], [{ ...cpu, concurrency: 2 }], [exclusive]];
  }
  /** @type {Group} */
  const unit = {
    name: 'unit',
    jobs: shareProcesses ? sharedJobs(waiting, lists) : waiting.map(ownJob),
    concurrency: 3,
    // Lab scenarios assert deadlines of about a second, so they get the CPU first.
    priority: PRIORITY_BELOW_NORMAL,
    timeoutSeconds,
    takesOver: true,
  };
  return [[lab, cpu, unit], [exclusive]];
}
