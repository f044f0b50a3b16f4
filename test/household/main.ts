// The command line of the household simulation.
import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import { PATIENCE_MS } from '../lab/patience.ts';
import { makeMutant } from '../sim/mutation.ts';
import { ACTIONS } from './actions.ts';
import { MUTANTS } from './mutants.ts';
import { PLOTS, topicOf } from './plots.ts';
import { type RunOptions, runSeeds } from './runner.ts';
import { likeliestFirst } from './story.ts';
import type { Report } from './worker.ts';

const USAGE = `Usage: npm run simulate -- household FIRST-SEED [COUNT] [OPTION...]
  --about TOPIC       play only the stories about songs, disks, backups, losses, people, privacy or travel
  --jobs N            seeds to play at the same time (default: one for each core, up to 4)
  --shrink SECONDS    time to spend on shortening each failing story (default: 90)
  --patience SECONDS  time that the computers get to put something right (default: 30)
  --steps 0,3,7       play only these steps of the story
  --without A,B       skip these actions
  --verbose           print each step and the peers' logs
  --mutants           undo each fix in test/household/mutants.ts, and play seeds until one fails
  --mutant NAME       the same for only this one`;
/** A mutant is expected to fail, so waiting long for it to recover would only waste time. */
const MUTANT_PATIENCE_MS = 5_000;

function whole(text: string | undefined, least = 0): number {
  if (/^\d{1,15}$/.test(text ?? '') && Number(text) >= least) return Number(text);
  throw new Error(`expected a whole number of at least ${least}, but got ${text ?? 'nothing'}`);
}

function parse() {
  try {
    const { values, positionals } = parseArgs({
      allowPositionals: true,
      options: {
        jobs: { type: 'string', default: String(Math.min(4, availableParallelism())) },
        about: { type: 'string' },
        shrink: { type: 'string' },
        steps: { type: 'string' },
        without: { type: 'string' },
        patience: { type: 'string' },
        verbose: { type: 'boolean', default: false },
        mutants: { type: 'boolean', default: false },
        mutant: { type: 'string' },
      },
    });
    const first = whole(positionals[0]);
    const count = whole(positionals[1] ?? '1', 1);
    const mutants = MUTANTS.filter(({ name }) => values.mutants || name === values.mutant);
    if (values.mutant !== undefined && mutants.length === 0)
      throw new Error(`the mutants are ${MUTANTS.map(({ name }) => name).join(', ')}`);
    const without = values.without?.split(',') ?? [];
    if (without.some((name) => !Object.hasOwn(ACTIONS, name)))
      throw new Error(`the actions are ${Object.keys(ACTIONS).join(', ')}`);
    const options: Omit<RunOptions, 'onReport'> = {
      jobs: whole(values.jobs, 1),
      only: values.steps?.split(',').map((step) => whole(step)),
      without,
      patienceMs: values.patience
        ? 1_000 * whole(values.patience)
        : mutants.length > 0
          ? MUTANT_PATIENCE_MS
          : PATIENCE_MS,
      shrinkMs: 1_000 * whole(values.shrink ?? (values.steps || values.mutants ? '0' : '90')),
      isVerbose: values.verbose,
    };
    const seeds = Array.from({ length: count }, (_, i) => first + i).filter(
      (seed) => !values.about || topicOf(seed) === values.about,
    );
    if (seeds.length === 0) throw new Error(`none of these seeds is about ${values.about}`);
    return { seeds, mutants, options };
  } catch (error) {
    console.error(`${(error as Error).message}\n${USAGE}`);
    return process.exit(2);
  }
}

const seconds = (ms: number): string => `${(ms / 1_000).toFixed(1)} s`;

function print(seed: number, { actions, ms, failure }: Report): void {
  console.log(`seed ${seed}: ${failure ? 'FAILED after' : 'passed'} ${actions.length} steps, ${seconds(ms)}`);
  if (failure) console.log(failure);
}

const { seeds, mutants, options } = parse();

async function playSeeds(): Promise<boolean> {
  const reports: Report[] = [];
  const onReport = (seed: number, report: Report): boolean => {
    print(seed, report);
    reports.push(report);
    return true;
  };
  await runSeeds(seeds, { ...options, onReport });
  const mean = (key: 'cpuMs' | 'ms'): number => reports.reduce((sum, report) => sum + report[key], 0) / reports.length;
  const failed = reports.filter(({ failure }) => failure).length;
  const actions = reports.flatMap((report) => report.actions).sort();
  const counts = [...new Set(actions)].map((name) => `${name} ${actions.filter((other) => other === name).length}`);
  if (reports.length > 1) console.log(`Actions: ${counts.join(', ')}`);
  const average = `${Math.round(actions.length / reports.length)} steps in ${seconds(mean('ms'))} (${seconds(mean('cpuMs'))} of CPU)`;
  console.log(`${reports.length - failed} passed, ${failed} failed. On average ${average}.`);
  return failed === 0;
}

async function huntMutants(): Promise<boolean> {
  const escaped = new Set(mutants.map(({ name }) => name));
  for (const { name, why, patches, topic, revealedBy, excerpt } of mutants) {
    console.log(`== ${name}: ${why}`);
    using mutant = makeMutant({ name, patches });
    const onReport = (seed: number, report: Report): boolean => {
      print(seed, report);
      // A step that crashes or hangs may have nothing to do with the mutant.
      if (report.rule && PLOTS[topic].rules.includes(report.rule)) escaped.delete(name);
      return escaped.has(name);
    };
    const candidates = seeds.filter((seed) => topicOf(seed) === topic);
    if (excerpt) await runSeeds([excerpt.seed], { ...options, only: excerpt.steps, mutant, onReport });
    else await runSeeds(likeliestFirst(candidates, revealedBy), { ...options, mutant, onReport });
  }
  console.log(escaped.size > 0 ? `Not found: ${[...escaped].join(', ')}` : 'Every mutant was found.');
  return escaped.size === 0;
}

process.exitCode = (await (mutants.length > 0 ? huntMutants() : playSeeds())) ? 0 : 1;
