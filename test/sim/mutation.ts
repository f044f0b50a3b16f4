// Proof that the simulator bites: the product is broken on purpose, in one exact way, and has to be found out. The idea
// is DeMillo, Lipton and Sayward's ("Hints on Test Data Selection: Help for the Practicing Programmer", 1978). A
// mutation is data: what is replaced by what in the built JavaScript. So the product holds no switch for it, and a
// mutation that no longer fits the code says so, because what it replaces has to be there exactly once. A mutation
// framework would make thousands of small changes, and none of those that matter here, such as a delta for each epoch.
import { cpSync, linkSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { testFileOf, type Trace } from './named-test.ts';
import type { Scenario } from './scenario.ts';
import type { SubjectName } from './subjects.ts';

export interface Patch {
  /** From the folder of the build. */
  readonly file: string;
  /** Stands there exactly once. */
  readonly find: string;
  readonly replace: string;
}

export interface Mutation {
  readonly name: string;
  /** What was broken, and what has to come of it. */
  readonly why: string;
  readonly patches: readonly Patch[];
  /** Who hunts it; else replication. */
  readonly subject?: SubjectName;
  /** Seeds within which it is found, from wherever one starts. Not needed with `trace`. */
  readonly seeds?: number;
  /** The only family whose scenarios are drawn; else all by turns. */
  readonly family?: string;
  /** One written by hand, where chance finds the way too rarely: every seed plays it. */
  readonly scenario?: Scenario;
  /** For what the simulator's peers have no part of, or what a second guard hides from it; no seeds are played then. */
  readonly trace?: Trace;
}

/** What the simulator needs to run, and what tests need besides. The bundle in `program` is never patched, so a test
 *  that only runs the bundle passes, and its mutant gets away. */
const COPIED = ['lib', 'peer', 'discovery', 'storage', 'test/sim'];
const COPIED_FOR_TESTS = ['bin', 'program', 'test/fixtures', 'test/lab'];
const TRANSCRIPTS = 'test/transcripts';
const BUILD = 'build';

/** @returns by name the files that it breaks, broken
 *  @throws Error when a patch does not fit the code */
export function broken({ name, patches }: Pick<Mutation, 'name' | 'patches'>): ReadonlyMap<string, string> {
  const files = new Map<string, string>();
  for (const { file, find, replace } of patches) {
    const parts = (files.get(file) ?? readFileSync(join(BUILD, file), 'utf8')).split(find);
    if (parts.length !== 2) throw new Error(`mutation ${name} does not fit ${file}: what it replaces is there ${parts.length - 1} times, not once: ${find}`);
    files.set(file, parts.join(replace));
  }
  return files;
}

/** Hard links are much quicker to make than copies, and take no space. */
function linkFolder(from: string, to: string): void {
  mkdirSync(to, { recursive: true });
  for (const name of readdirSync(from)) {
    if (statSync(join(from, name)).isDirectory()) linkFolder(join(from, name), join(to, name));
    else if (!name.endsWith('.map')) linkSync(join(from, name), join(to, name));
  }
}

/** @returns the folder of a broken copy of the build
 *  @throws Error when a patch does not fit the code */
export function makeMutant(mutation: Pick<Mutation, 'name' | 'patches' | 'trace'>, moreParts: readonly string[] = []): string {
  const files = broken(mutation);
  const { name, trace } = mutation;
  const folder = join(BUILD, 'mutants', name);
  rmSync(folder, { recursive: true, force: true });
  const parts = trace ? [...COPIED, ...COPIED_FOR_TESTS, dirname(testFileOf(trace))] : COPIED;
  for (const part of [...parts, ...moreParts]) linkFolder(join(BUILD, part), join(folder, part));
  // where a test of the copy finds it, which is as far from its own folder as in the build
  if (trace) cpSync(TRANSCRIPTS, join(BUILD, 'mutants', TRANSCRIPTS), { recursive: true });
  // The command line reads this. It isn't replaced, because another mutant may be running.
  cpSync('package.json', join(BUILD, 'mutants', 'package.json'), { force: false });
  for (const [file, text] of files) {
    // Writing through the link would change the build itself.
    rmSync(join(folder, file));
    writeFileSync(join(folder, file), text);
  }
  return folder;
}
