// Hunts a mutation: the campaign of the broken copy's own simulator, in a process of its own, until something is violated.
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { resolve } from 'node:path';
import type { Millis } from '../../lib/time.ts';
import { makeMutant, type Mutation, type Trace } from './mutation.ts';
import { runNamedTest, testFileOf, type TestRun } from './named-test.ts';
import type { Scenario } from './scenario.ts';
import type { SubjectName } from './subjects.ts';
import type { Violation } from './world.ts';

/** What mutant-worker.ts is told. */
export interface HuntOrder {
  readonly subject: SubjectName;
  readonly first: number;
  readonly seeds: number;
  readonly family: string | null;
  readonly scenario: Scenario | null;
  /** Where to put the smallest scenario, and to tell all about it; null when nobody asked. */
  readonly explain: string | null;
}

export interface Catch {
  readonly seed: number;
  readonly violation: Pick<Violation, 'invariant' | 'message'>;
  readonly explanation: string | null;
}

export interface Hunted {
  readonly mutation: Mutation;
  /** null: it got away. Else after so many seeds. */
  readonly caught: (Catch & { readonly after: number }) | null;
  readonly ms: Millis;
}

export interface HuntOptions {
  readonly first: number;
  /** Also shrinks what it found and tells about it, which takes longer. */
  readonly explain: boolean;
  /** Doesn't check that a named test passes without the mutation, which CI sees when it runs the suites. */
  readonly skipsControl?: boolean;
}

/** @throws Error when the mutation does not fit the code, or its process ends in another way than by a verdict */
export async function hunt(mutation: Mutation, { first, explain, skipsControl = false }: HuntOptions): Promise<Hunted> {
  const startedAt = performance.now();
  const { subject = 'replication', seeds = 0, family = null, scenario = null, trace } = mutation;
  const order = { subject, first, seeds, family, scenario, explain: explain ? resolve('build/sim', mutation.name) : null };
  const caught = await (trace ? follow(mutation, trace, { explain, skipsControl }) : search(mutation, order));
  return { mutation, caught: caught && { ...caught, after: trace ? 1 : caught.seed - first + 1 }, ms: performance.now() - startedAt };
}

async function search(mutation: Mutation, order: HuntOrder): Promise<Catch | null> {
  using mutant = makeMutant(mutation);
  const worker = fork('test/sim/mutant-worker.ts', { cwd: mutant.folder, env: { ...process.env, ...mutant.env } });
  let verdict: Catch | null | undefined;
  worker.once('message', (caught) => {
    verdict = caught as Catch | null;
    worker.disconnect();
  });
  worker.send(order);

  const [code] = await once(worker, 'exit');
  if (verdict === undefined) throw new Error(`${mutation.name}: the simulator ended with ${code}`);
  return verdict;
}

async function runTest(mutation: Mutation, trace: Trace): Promise<TestRun> {
  using mutant = makeMutant(mutation);
  return await runNamedTest(mutant, trace);
}

/** Only a failed assertion of the named test counts, and only if that test passes when it is run in the same way without the patches. */
async function follow(mutation: Mutation, trace: Trace, { explain, skipsControl }: Omit<HuntOptions, 'first'>): Promise<Catch | null> {
  const { outcome, failure, output } = await runTest(mutation, trace);
  if (outcome === 'passed') return null;
  if (outcome === 'broke') throw new Error(`${mutation.name}: '${trace.claim}' neither passed nor failed an assertion\n${output}`);
  const control = skipsControl ? undefined : await runTest({ ...mutation, patches: [] }, trace);
  if (control && control.outcome !== 'passed') throw new Error(`${mutation.name}: '${trace.claim}' also fails without the mutation\n${control.output}`);
  return { seed: 0, violation: { invariant: trace.claim, message: failure }, explanation: explain ? failure : null };
}

/** As many at a time as there are `workers`; each is told as soon as it is over. */
export async function huntAll(mutations: readonly Mutation[], { workers, told, ...options }: HuntOptions & { readonly workers: number; readonly told: (hunted: Hunted) => void }): Promise<void> {
  const left = [...mutations];
  const work = async (): Promise<void> => {
    for (let next = left.shift(); next; next = left.shift()) told(await hunt(next, options));
  };
  await Promise.all(Array.from({ length: workers }, work));
}

export function describeHunt({ mutation: { name, seeds, trace }, caught, ms }: Hunted): string {
  const seconds = (ms / 1_000).toFixed(1);
  if (!caught) return `${name}: GOT AWAY, ${trace ? `'${trace.claim}' still holds` : `${seeds} seeds`}, ${seconds} s`;
  const where = trace ? `by ${testFileOf(trace)}` : `after ${caught.after} of ${seeds} seeds`;
  return `${name}: caught ${where}, ${seconds} s, '${caught.violation.invariant}'`;
}
