// Runs the programs that packaging depends on, and reads the files that it starts from.
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

const DOWNLOAD_TIMEOUT_MS = 600_000;
const ERROR_LINES = 6;

/** A tool or a download is missing, as opposed to a bug in the build. */
export class Unavailable extends Error {}

/** @param {string} path */
export const readJson = (path) => JSON.parse(readFileSync(path, 'utf8'));

/** @type {{ name: string, version: string, author: string, license: string, engines: object }} */
export const manifest = readJson('package.json');

/** Launchers and other files that are shipped as they are. */
export const FILES = join(import.meta.dirname, 'files');

/** @param {string} program */
export function requireTool(program) {
  if (spawnSync(program, ['--version']).error)
    throw new Unavailable(`${program} isn't installed or isn't on the PATH.`);
}

/**
 * @param {string} program
 * @param {string[]} args
 * @param {import('node:child_process').SpawnSyncOptions} [options]
 * @returns {string} its standard output
 */
export function run(program, args, options) {
  const { status, stdout, stderr, error } = spawnSync(program, args, { ...options, encoding: 'utf8' });
  if (status === 0) return stdout;
  const reason = error?.message ?? stderr.trim().split('\n').slice(-ERROR_LINES).join('\n');
  throw new Error(`${program} failed:\n${reason}`);
}

/**
 * Runs a package manager.
 * @param {string} program
 * @param {string[]} args
 * @param {{ advice: string, cwd?: string, env?: NodeJS.ProcessEnv }} options
 */
export function download(program, args, { advice, ...options }) {
  try {
    run(program, args, { ...options, timeout: DOWNLOAD_TIMEOUT_MS });
  } catch (error) {
    throw new Unavailable(`${/** @type {Error} */ (error).message}\n${advice}`);
  }
}
