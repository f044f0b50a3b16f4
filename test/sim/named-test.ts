// Runs one test of a copy of the build, and tells a failed assertion from every other way in which a run can go wrong.
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';

/** The test that must fail. */
export interface Trace {
  /** Below test/unit or test/integration, without its extension. */
  readonly file: string;
  /** The title of a top-level test, or a part of it that no other title has. */
  readonly claim: string;
}

export interface TestRun {
  /** `broke`: the test threw, timed out or never ran, which says nothing about its assertions. */
  readonly outcome: 'passed' | 'failed' | 'broke';
  readonly output: string;
}

const FOLDERS = ['test/unit', 'test/integration'];
const OUTPUT_BYTES_MAX = 64 * 1024 * 1024;
const HANG_MS = 300_000;

/** A result inside a top-level test that is `not ok`, with its diagnostics. */
const FAILURE = /^( +)not ok \d+.*\n\1 {2}---\n[^]*?^\1 {2}\.\.\.$/gm;
/** tap marks what it has caught and what has timed out. */
const INTERRUPTED = /^ +(tapCaught|expired|signal): /m;
/** node:assert and fast-check report a failed assertion by throwing. */
const THROWN_ASSERTION = /^ +code: ERR_ASSERTION$|^ +not ok \d+ - Property failed/m;

const isAssertion = (failure: string): boolean => !INTERRUPTED.test(failure) || THROWN_ASSERTION.test(failure);

/** Looks at the sources, because the build keeps the old file after a test has moved.
 *  @returns the path without its extension */
export function testFileOf({ file }: Trace): string {
  const found = FOLDERS.map((folder) => `${folder}/${file}`).find((path) => existsSync(`${path}.ts`));
  if (found === undefined) throw new Error(`there is no test file ${file} in ${FOLDERS.join(' or ')}`);
  return found;
}

function outcomeOf(tap: string, claim: string): TestRun['outcome'] {
  const result = tap.split('\n').find((line) => /^(not )?ok \d+ - /.test(line) && line.includes(claim));
  if (result === undefined || / # (SKIP|TODO)/.test(result)) return 'broke';
  if (result.startsWith('ok')) return 'passed';
  // Later failures may follow from the first one.
  const [first] = tap.match(FAILURE) ?? [];
  return first !== undefined && isAssertion(first) ? 'failed' : 'broke';
}

/** @param build the folder of the copy */
export function runNamedTest(build: string, trace: Trace): Promise<TestRun> {
  const args = ['--import', './scripts/before-tests.mjs', join(build, `${testFileOf(trace)}.js`)];
  const inherited = Object.entries(process.env).filter(([name]) => !name.startsWith('TAP'));
  const env = {
    ...Object.fromEntries(inherited),
    TAP_FILTER_QUIETLY: '1',
    TAP_GREP: `/${trace.claim.replace(/[^\w ]/g, '\\$&')}/`,
  };
  return new Promise((resolve) => {
    execFile(process.execPath, args, { env, maxBuffer: OUTPUT_BYTES_MAX, timeout: HANG_MS }, (_, stdout, stderr) =>
      resolve({ outcome: outcomeOf(stdout, trace.claim), output: stdout + stderr }),
    );
  });
}
