// Plays seeds in several processes at once. The processes are reused, because warming one up takes as long as a seed.
import { type ChildProcess, fork } from 'node:child_process';
import type { Mutant } from '../sim/mutation.ts';
import type { Order, Report } from './worker.ts';

export interface RunOptions extends Omit<Order, 'seed'> {
  readonly jobs: number;
  /** Runs instead of the project's own sources. */
  readonly mutant?: Mutant;
  /** @returns whether to go on with the remaining seeds */
  readonly onReport: (seed: number, report: Report) => boolean;
}

/** Every core already has a process, so optimising code and collecting garbage on other threads only cost time. */
const NODE_OPTIONS = ['--max-opt=1', '--no-flush-bytecode', '--single-threaded-gc', '--max-semi-space-size=64'];

function ask(worker: ChildProcess, order: Order): Promise<Report> {
  const startedAt = performance.now();
  return new Promise<Report>((resolve) => {
    worker.once('message', resolve);
    worker.once('exit', (code, signal) => {
      const failure = `   => The process ended with ${signal ?? `code ${code}`}.`;
      resolve({ actions: [], ms: performance.now() - startedAt, cpuMs: 0, rule: 'progress', failure });
    });
    worker.send(order);
  }).finally(() => worker.removeAllListeners('exit'));
}

export async function runSeeds(seeds: readonly number[], options: RunOptions): Promise<void> {
  const { jobs, mutant, onReport, ...order } = options;
  const forkOptions = { execArgv: NODE_OPTIONS, cwd: mutant?.folder, env: { ...process.env, ...mutant?.env } };
  const waiting = [...seeds];
  const work = async (): Promise<void> => {
    let worker: ChildProcess | undefined;
    for (let seed = waiting.shift(); seed !== undefined; seed = waiting.shift()) {
      if (!worker?.connected) worker = fork('test/household/worker.ts', forkOptions);
      if (!onReport(seed, await ask(worker, { ...order, seed }))) waiting.length = 0;
    }
    if (worker?.connected) worker.disconnect();
  };
  await Promise.all(Array.from({ length: jobs }, work));
}
