// Runs the programs that packaging depends on, and reads the files that it starts from.
import { spawnSync, type SpawnSyncOptions } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

const DOWNLOAD_TIMEOUT_MS = 600_000;
const ERROR_LINES = 6;

/** A tool or a download is missing, as opposed to a bug in the build. */
export class Unavailable extends Error {}

export const readJson = (path: string) => JSON.parse(readFileSync(path, 'utf8'));

export const manifest: { name: string; version: string; author: string; license: string; engines: object } =
  readJson('package.json');

/** Launchers and other files that are shipped as they are. */
export const FILES = join(import.meta.dirname, 'files');

export function requireTool(program: string): void {
  if (spawnSync(program, ['--version']).error)
    throw new Unavailable(`${program} isn't installed or isn't on the PATH.`);
}

/** @returns its standard output */
export function run(program: string, args: string[], options?: SpawnSyncOptions): string {
  const { status, stdout, stderr, error } = spawnSync(program, args, { ...options, encoding: 'utf8' });
  if (status === 0) return stdout;
  const reason = error?.message ?? stderr.trim().split('\n').slice(-ERROR_LINES).join('\n');
  throw new Error(`${program} failed:\n${reason}`);
}

/** Runs a package manager. */
export function download(
  program: string,
  args: string[],
  { advice, ...options }: { advice: string; cwd?: string; env?: NodeJS.ProcessEnv },
): void {
  try {
    run(program, args, { ...options, timeout: DOWNLOAD_TIMEOUT_MS });
  } catch (error) {
    throw new Unavailable(`${(error as Error).message}\n${advice}`);
  }
}
