// Runs one test of a mutant, and tells a failed assertion from every other way in which a run can go wrong.
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { limitsOf } from '../../scripts/test-runner/limits.ts';
import { environmentOf } from '../../scripts/test-runner/run.ts';
import { type Suite, SUITES } from '../../scripts/test-runner/suites.ts';
import type { Mutant, Trace } from './mutation.ts';

export interface TestRun {
  /** `broke`: the test threw, timed out or never ran, which says nothing about its assertions. */
  readonly outcome: 'passed' | 'failed' | 'broke';
  /** The first failure with its diagnostics, or '' if there was none. */
  readonly failure: string;
  readonly output: string;
}

const FOLDERS = ['test/unit', 'test/integration'];
const OUTPUT_BYTES_MAX = 64 * 1024 * 1024;
/** A mutant often makes a wait fail, so waits give up sooner than usual. */
const LIMITS = { ...limitsOf(false), waitSeconds: 30 };

/** A result inside a top-level test that is `not ok`, with its diagnostics. */
const FAILURE = /^( +)not ok \d+.*\n\1 {2}---\n[^]*?^\1 {2}\.\.\.$/gm;
/** tap marks what it has caught and what has timed out. */
const INTERRUPTED = /^ +(tapCaught|expired|signal): /m;
/** node:assert and fast-check report a failed assertion by throwing. */
const THROWN_ASSERTION = /^ +code: ERR_ASSERTION$|^ +not ok \d+ - Property failed/m;

const isAssertion = (failure: string): boolean => !INTERRUPTED.test(failure) || THROWN_ASSERTION.test(failure);

export function testFileOf({ file }: Trace): string {
  const found = FOLDERS.map((folder) => `${folder}/${file}.ts`).find((path) => existsSync(path));
  if (found === undefined) throw new Error(`there is no test file ${file} in ${FOLDERS.join(' or ')}`);
  return found;
}

function outcomeOf(tap: string, claim: string, failure: string): TestRun['outcome'] {
  const result = tap.split('\n').find((line) => /^(not )?ok \d+ - /.test(line) && line.includes(claim));
  if (result === undefined || / # (SKIP|TODO)/.test(result)) return 'broke';
  if (result.startsWith('ok')) return 'passed';
  return failure !== '' && isAssertion(failure) ? 'failed' : 'broke';
}

export async function runNamedTest(mutant: Mutant, trace: Trace): Promise<TestRun> {
  const file = testFileOf(trace);
  const suite = SUITES.find(({ folder }) => file.startsWith(`${folder}/`)) as Suite;
  if (suite.name !== 'unit') await mutant.bundle();

  // The TAP variables of a test that hunts a mutant would make this run a part of that test.
  const inherited = Object.entries({ ...environmentOf(suite, LIMITS), ...mutant.env });
  const env = {
    ...Object.fromEntries(inherited.filter(([name]) => !name.startsWith('TAP'))),
    TAP_FILTER_QUIETLY: '1',
    TAP_GREP: `/${trace.claim.replace(/[^\w ]/g, '\\$&')}/`,
  };
  const options = { cwd: mutant.folder, env, maxBuffer: OUTPUT_BYTES_MAX, timeout: LIMITS.fileSeconds * 1_000 };
  return new Promise((resolve) => {
    execFile(process.execPath, ['--import', './scripts/before-tests.ts', file], options, (_, stdout, stderr) => {
      // Later failures may follow from the first one.
      const [failure = ''] = stdout.match(FAILURE) ?? [];
      resolve({ outcome: outcomeOf(stdout, trace.claim, failure), failure, output: stdout + stderr });
    });
  });
}
