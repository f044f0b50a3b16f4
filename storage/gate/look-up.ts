// Looks at single paths that may lead to a share that hangs, for callers that a person is waiting for.
import type { BigIntStats, Stats } from 'node:fs';
import { join } from 'node:path';
import { pathFromBytes, pathOnDisk } from '../../lib/system/path-bytes.ts';
import type { Millis } from '../../lib/time.ts';
import type { Call } from './calls.ts';
import { NotResponding } from './gate.ts';
import { allGates, holdGate } from './gates.ts';

export const NO_ANSWER = Symbol('no answer');

const BRIEF_MS: Millis = 2_000;
const TICK_MS: Millis = 100;

export interface LookOptions {
  /** Waits as long as the gate does, which gives a disk time to spin up. Without this, the wait ends within about
   *  two seconds, so `NO_ANSWER` says nothing about the path. */
  readonly isPatient?: boolean;
  /** Calls that name the same folder here share one gate, and so its threads. Default: the path itself. */
  readonly group?: string;
}

/** Stops waiting for `work` once `isStalled` has held for two seconds. The work itself continues. */
export function unlessStalled<T>(
  work: Promise<T>,
  isStalled = (): boolean => allGates().some(({ presence }) => presence === 'slow'),
): Promise<T | typeof NO_ANSWER> {
  let ticker: NodeJS.Timeout;
  let stalledMs = 0;
  return new Promise<T | typeof NO_ANSWER>((resolve, reject) => {
    ticker = setInterval(() => {
      stalledMs = isStalled() ? stalledMs + TICK_MS : 0;
      if (stalledMs >= BRIEF_MS) resolve(NO_ANSWER);
    }, TICK_MS);
    work.then(resolve, reject);
  }).finally(() => clearInterval(ticker));
}

/** @returns undefined if the system reports an error */
async function lookUp<T>(call: Call, group: string, isPatient = false): Promise<T | undefined | typeof NO_ANSWER> {
  // No real path lies below this name, so looking at "/" doesn't put the whole computer behind one gate.
  const { gate, release } = holdGate(join(group, '\0'));
  try {
    if (!isPatient && gate.presence !== 'present') return NO_ANSWER;
    const answer = gate.run(call) as Promise<T>;
    return await (isPatient ? answer : unlessStalled(answer, () => true));
  } catch (error) {
    return error instanceof NotResponding ? NO_ANSWER : undefined;
  } finally {
    release();
  }
}

/** @returns the folder's device and inode, or undefined if there is no folder */
export async function lookUpFolder(
  path: string,
  { isPatient, group = path }: LookOptions = {},
): Promise<string | undefined | typeof NO_ANSWER> {
  const call: Call = { name: 'stat', args: [pathOnDisk(path), { bigint: true }] };
  const stats = await lookUp<BigIntStats>(call, group, isPatient);
  if (stats === NO_ANSWER) return stats;
  return stats?.isDirectory() ? `${stats.dev}:${stats.ino}` : undefined;
}

export async function lookUpStats(path: string, { group = path }: LookOptions = {}): Promise<Stats | undefined> {
  const stats = await lookUp<Stats>({ name: 'stat', args: [pathOnDisk(path)] }, group);
  return stats === NO_ANSWER ? undefined : stats;
}

export async function lookUpRealPath(
  path: string,
  { isPatient, group = path }: LookOptions = {},
): Promise<string | undefined> {
  const call: Call = { name: 'realpath', args: [pathOnDisk(path), { encoding: 'buffer' }] };
  const bytes = await lookUp<Buffer>(call, group, isPatient);
  return Buffer.isBuffer(bytes) ? pathFromBytes(bytes) : undefined;
}
