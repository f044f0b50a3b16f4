// Builds the bundles for tests, benchmarks and `npm run dev`. A bundle is built only if its sources are newer.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';

export const TSC = 'node_modules/typescript/bin/tsc';
export const PROGRAM = 'build/program/spotify-peer.js';

export type Output = 'program' | 'web';

export const EVERYTHING: readonly Output[] = ['program', 'web'];

const SHARED_SOURCES = ['lib', 'package.json', 'package-lock.json', 'tsconfig.json', 'scripts/notices.mjs'];
export const BUNDLES = {
  program: {
    file: PROGRAM,
    sources: [...SHARED_SOURCES, 'bin', 'discovery', 'peer', 'storage', 'scripts/bundle.mjs', 'scripts/external.mjs'],
    command: ['scripts/bundle.mjs'],
  },
  web: {
    file: 'build/web/index.html',
    sources: [...SHARED_SOURCES, 'web'],
    command: ['node_modules/vite/bin/vite.js', 'build', '--config', 'web/vite.config.ts'],
  },
};

/**
 * Runs a script with this Node.
 * @param env added to the environment
 * @returns whether it succeeded
 */
export async function runNode(command: readonly string[], env: NodeJS.ProcessEnv = {}): Promise<boolean> {
  const child = spawn(process.execPath, command, { stdio: 'inherit', env: { ...process.env, ...env } });
  const [code] = await once(child, 'exit');
  return code === 0;
}

/** Folders count too, because deleting a file changes only its folder. */
function lastChangeMs(path: string): number {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (!stats?.isDirectory()) return stats?.mtimeMs ?? 0;
  return Math.max(stats.mtimeMs, ...readdirSync(path).map((name) => lastChangeMs(join(path, name))));
}

/** @returns whether every step succeeded */
export async function build(outputs: readonly Output[]): Promise<boolean> {
  const bundles = [...new Set(outputs)].map((output) => BUNDLES[output]);
  const stale = bundles.filter(({ file, sources }) => Math.max(...sources.map(lastChangeMs)) >= lastChangeMs(file));
  return (await Promise.all(stale.map(({ command }) => runNode(command)))).every(Boolean);
}
