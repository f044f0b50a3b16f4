// Runs test files in child processes and collects their TAP output.
//
// The files run under plain Node. Tap's own runner would load its coverage hooks into every process that a test starts,
// including the peers in the lab, which would then differ from the ones users run and take twice as long to start.
import { spawn } from 'node:child_process';
import { setPriority } from 'node:os';
import { fileURLToPath } from 'node:url';

/** @import { Group, Job } from './plan.mjs' */

const BEFORE_TESTS = new URL('../before-tests.mjs', import.meta.url).href;
const SEVERAL_FILES = fileURLToPath(new URL('../test-files.mjs', import.meta.url));
/** Several test processes already share the cores, so parallel garbage collection only adds overhead. */
const FLAGS = ['--single-threaded-gc'];
/** Time for a file that timed out to report what hung, before it is killed. */
const GRACE_SECONDS = 20;
/** Time to read the remaining output of a process that has exited. */
const DRAIN_MS = 2_000;

/** @param {number} startedAt */
export const secondsSince = (startedAt) => (performance.now() - startedAt) / 1000;

/**
 * @param {string} name
 * @param {{ isClean: boolean, startedAt: number }} result
 */
function printResult(name, { isClean, startedAt }) {
  console.log(`${isClean ? 'ok    ' : 'FAILED'} ${secondsSince(startedAt).toFixed(1).padStart(6)} s  ${name}`);
}

/**
 * @param {Job} job
 * @param {Group} group
 * @returns {Promise<{ output: string, isClean: boolean }>}
 */
async function runJob({ name, paths, isShared }, { priority, timeoutSeconds }) {
  const child = spawn(
    process.execPath,
    [...FLAGS, '--import', BEFORE_TESTS, ...(isShared ? [SEVERAL_FILES, name] : paths)],
    {
      stdio: isShared ? ['ignore', 'pipe', 'inherit', 'ipc'] : ['ignore', 'pipe', 'inherit'],
      env: { ...process.env, TAP_TIMEOUT: String(timeoutSeconds) },
    },
  );
  const stdout = /** @type {import('node:stream').Readable} */ (child.stdout);
  const deadline = setTimeout(
    () => {
      child.kill('SIGKILL');
      stdout.destroy();
    },
    (timeoutSeconds + GRACE_SECONDS) * 1000,
  );

  /** The file that a shared process is running. @type {string | undefined} */
  let file;
  let startedAt = 0;
  child.on('message', (/** @type {{ isClean?: boolean }} */ { isClean }) => {
    // Tap sends messages of its own, about timeouts.
    if (isClean === undefined) return;
    if (file !== undefined) printResult(file, { isClean, startedAt });
    file = paths.shift();
    startedAt = performance.now();
    deadline.refresh();
    child.send({ file });
  });

  // A process that the test left running can hold the pipe open forever.
  /** @type {NodeJS.Timeout | undefined} */
  let drain;
  child.once('exit', () => {
    drain = setTimeout(() => {
      console.log(`${name} exited but left a process running`);
      stdout.destroy();
    }, DRAIN_MS);
  });
  try {
    if (priority !== undefined && child.pid !== undefined) setPriority(child.pid, priority);
  } catch {
    // The process has already exited, or the runner itself has a lower priority.
  }

  let output = '';
  stdout.setEncoding('utf8').on('data', (text) => (output += text));
  const [code, signal] = await new Promise((resolve) => child.once('close', (...status) => resolve(status)));
  clearTimeout(deadline);
  clearTimeout(drain);
  if (file !== undefined) printResult(file, { isClean: false, startedAt });
  if (signal !== null) output += `# ${file ?? name} was killed by ${signal}; its time limit is ${timeoutSeconds} s\n`;
  return { output, isClean: code === 0 && (isShared || /^ok /m.test(output)) };
}

/**
 * @param {Group} group
 * @param {(subtest: string) => void} onFinished receives the TAP output of each job as soon as it ends
 * @param {readonly Promise<unknown>[]} extraSlots each allows one more process once it resolves
 * @returns {Promise<string>} a TAP document with one subtest for each job
 */
export async function runGroup(group, onFinished, extraSlots = []) {
  const queue = [...group.jobs];
  /** @type {string[]} */
  const subtests = [];
  const work = async () => {
    for (let job = queue.shift(); job !== undefined; job = queue.shift()) {
      if (job.paths.length === 0) continue;
      const startedAt = performance.now();
      const { output, isClean } = await runJob(job, group);
      const verdict = `${isClean ? '' : 'not '}ok ${subtests.length + 1} - ${job.name} # time=${secondsSince(startedAt).toFixed(1)}s`;
      const subtest = `# Subtest: ${job.name}\n${output.replace(/^(?=.)/gm, '    ')}${verdict}\n`;
      subtests.push(subtest);
      printResult(job.name, { isClean, startedAt });
      onFinished(subtest);
    }
  };
  await Promise.all([...Array.from({ length: group.concurrency }, work), ...extraSlots.map((slot) => slot.then(work))]);
  return `TAP version 14\n${subtests.join('\n')}\n1..${subtests.length}\n`;
}
