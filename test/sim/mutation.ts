// Proof that the simulator bites: the product is broken on purpose, in one exact way, and has to be found out. The idea
// is DeMillo, Lipton and Sayward's ("Hints on Test Data Selection: Help for the Practicing Programmer", 1978). A
// mutation is data: what is replaced by what in the sources. So the product holds no switch for it, and a
// mutation that no longer fits the code says so, because what it replaces has to be there exactly once. A mutation
// framework would make thousands of small changes, and none of those that matter here, such as a delta for each epoch.
import { execFile } from 'node:child_process';
import { linkSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { parseSync } from 'rolldown/utils';
import type { Scenario } from './scenario.ts';
import type { SubjectName } from './subjects.ts';

export interface Patch {
  /** From the root of the project. */
  readonly file: string;
  /** Stands there exactly once. */
  readonly find: string;
  readonly replace: string;
}

/** The test that must fail. */
export interface Trace {
  /** Below test/unit or test/integration, without its extension. */
  readonly file: string;
  /** The title of a top-level test, or a part of it that no other title has. */
  readonly claim: string;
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

/** A mutant is a copy of the project, so its threads, its child processes and its bundles are all broken alike. */
const COPIED = ['bin', 'discovery', 'lib', 'peer', 'scripts', 'storage', 'test', 'web', 'LICENSE', 'package.json', 'tsconfig.json'];
const MUTANTS = resolve('build/mutants');

/** @returns by name the files that it breaks, broken
 *  @throws Error when a patch does not fit the code, or leaves a file that does not parse */
export function broken({ name, patches }: Pick<Mutation, 'name' | 'patches'>): ReadonlyMap<string, string> {
  const files = new Map<string, string>();
  for (const { file, find, replace } of patches) {
    const parts = (files.get(file) ?? readFileSync(file, 'utf8')).split(find);
    if (parts.length !== 2) throw new Error(`mutation ${name} does not fit ${file}: what it replaces is there ${parts.length - 1} times, not once: ${find}`);
    files.set(file, parts.join(replace));
  }

  for (const [file, text] of files) {
    const [error] = parseSync(file, text, { showSemanticErrors: true }).errors;
    if (error) throw new Error(`mutation ${name} breaks the syntax of ${file}: ${error.message}`);
  }
  return files;
}

/** Hard links are much quicker to make than copies, and take no space. */
function link(from: string, to: string): void {
  if (!statSync(from).isDirectory()) return linkSync(from, to);
  mkdirSync(to);
  for (const name of readdirSync(from)) link(join(from, name), join(to, name));
}

export interface Mutant extends Disposable {
  /** The root of the broken copy. Disposing of the mutant deletes it. */
  readonly folder: string;
  /** What a process that runs in the copy adds to its environment. */
  readonly env: NodeJS.ProcessEnv;
  /** Builds the copy's own build/program, which whole peers need for their scan worker. @returns the program */
  bundle(): Promise<string>;
}

/** @throws Error when a patch does not fit the code */
export function makeMutant(mutation: Pick<Mutation, 'name' | 'patches'>): Mutant {
  const files = broken(mutation);

  // Node strips types from each file only once if all copies share a cache, which must lie at the same place in each.
  const sharedCache = join(MUTANTS, 'compile-cache');
  mkdirSync(sharedCache, { recursive: true });
  const folder = mkdtempSync(join(MUTANTS, `${mutation.name}-`));
  const cache = join(folder, 'compile-cache');
  symlinkSync(sharedCache, cache, 'junction');
  symlinkSync(resolve('node_modules'), join(folder, 'node_modules'), 'junction');

  for (const part of COPIED) link(part, join(folder, part));
  for (const [file, text] of files) {
    // Writing through the link would change the source itself.
    rmSync(join(folder, file));
    writeFileSync(join(folder, file), text);
  }

  return {
    folder,
    env: { NODE_COMPILE_CACHE: cache, NODE_COMPILE_CACHE_PORTABLE: '1' },
    async bundle() {
      await promisify(execFile)(process.execPath, ['scripts/bundle.mjs'], { cwd: folder });
      return join(folder, 'build/program/spotify-peer.js');
    },
    [Symbol.dispose]: () => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }),
  };
}
