// Runs the files of a suite in child processes, and passes their TAP output to the report line by line.
//
// The files run under plain Node. Tap's own runner would load its coverage hooks into every process that a test starts,
// including the peers in the lab, which would then differ from the ones users run and take twice as long to start.
import { spawn } from 'node:child_process';
import { mkdirSync, statSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';

/** @import { Report } from './report.mjs' */
/** @import { Suite } from './suites.mjs' */

const PRELOAD = new URL('../before-tests.mjs', import.meta.url).href;
const SHARED_PROCESS = fileURLToPath(new URL('shared-process.mjs', import.meta.url));
/** The test that shared-process.mjs adds after each file. */
const END_OF_FILE = /^ok \d+ - end of file/;
/** For one file. It only catches hangs. */
const TIMEOUT_SECONDS = Number(process.env['TAP_TIMEOUT'] ?? (process.env['SPOTIFY_PEER_LONG'] ? 2_400 : 600));
/** Time for a file that timed out to report what hung, before it is killed. */
const GRACE_SECONDS = 20;
/** Time to read the remaining output of a process that has exited. */
const DRAIN_MS = 2_000;

/** @param {string} file */
const compiled = (file) => `build/${file.replace(/\.ts$/, '.js')}`;

/**
 * Runs files in one process, one after another.
 * @param {readonly string[]} files
 * @param {Suite} suite
 * @param {Report} report
 * @returns {Promise<string[]>} the files that were not reached, because one before them ended the process
 */
async function runProcess(files, suite, report) {
  const waiting = [...files];
  const script = suite.sharesProcesses ? [SHARED_PROCESS] : [];
  // Several test processes already share the cores, so parallel garbage collection only adds overhead.
  const child = spawn(
    process.execPath,
    ['--single-threaded-gc', '--import', PRELOAD, ...script, ...files.map(compiled)],
    {
      stdio: ['ignore', 'pipe', 'inherit'],
      env: { ...process.env, SPOTIFY_PEER_TEST_SUITE: suite.name, TAP_TIMEOUT: String(TIMEOUT_SECONDS) },
    },
  );
  const deadline = setTimeout(() => child.kill('SIGKILL'), (TIMEOUT_SECONDS + GRACE_SECONDS) * 1_000);

  const begin = () => {
    const file = /** @type {string} */ (waiting.shift());
    return { file, output: '', results: report.follow(file) };
  };
  let current = begin();
  let isUnfinished = Boolean(suite.sharesProcesses);
  /** @param {string} [problem] */
  const finish = (problem) => {
    const path = `build/results/${current.file.replace(/^test\/|\.ts$/g, '')}.tap`;
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, current.output);
    current.results.end(problem);
  };
  createInterface({ input: child.stdout }).on('line', (line) => {
    if (!END_OF_FILE.test(line)) {
      current.output += `${line}\n`;
      current.results.line(line);
    } else if (waiting.length > 0) {
      finish();
      current = begin();
      deadline.refresh();
    } else isUnfinished = false;
  });

  // A process that the test left running can hold the pipe open forever.
  /** @type {NodeJS.Timeout | undefined} */
  let drain;
  child.once('exit', () => {
    drain = setTimeout(() => {
      console.log(`${current.file} exited but left a process running`);
      child.stdout.destroy();
    }, DRAIN_MS);
  });
  const [code, signal] = await new Promise((resolve) => child.once('close', (...status) => resolve(status)));
  clearTimeout(deadline);
  clearTimeout(drain);

  // A shared process also exits with 1 after a failure in an earlier file, which has been reported.
  const isExplained = suite.sharesProcesses && !report.isSuccess;
  if (signal !== null) finish(`it was killed by ${signal}; its time limit is ${TIMEOUT_SECONDS} s`);
  else if (isUnfinished) finish(`it ended the process early, with code ${code}`);
  else finish(code === 0 || isExplained ? undefined : `it exited with code ${code}`);
  return waiting;
}

/**
 * @param {Suite} suite
 * @param {readonly string[]} files
 * @param {Report} report
 */
export async function runSuite(suite, files, report) {
  const { processes, sharesProcesses } = suite;
  // The largest files tend to take longest, so they start first and the run doesn't end with one of them on its own.
  const queue = sharesProcesses
    ? Array.from({ length: processes }, (_, share) => files.filter((_, i) => i % processes === share))
    : files.toSorted((a, b) => statSync(b).size - statSync(a).size).map((file) => [file]);
  const work = async () => {
    for (let share = queue.shift(); share !== undefined; share = queue.shift()) {
      while (share.length > 0) share = await runProcess(share, suite, report);
    }
  };
  await Promise.all(Array.from({ length: processes }, work));
}
