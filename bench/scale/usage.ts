// Reads the resources that a process and its child processes use, from Linux's /proc.
import { readdirSync, readFileSync } from 'node:fs';

export interface Measured {
  readonly pid?: number | undefined;
}

const TICK_MS = 10;

/** Threads and child processes can end at any moment. */
function unlessEnded<T>(read: () => T, otherwise: T): T {
  try {
    return read();
  } catch {
    return otherwise;
  }
}

const childrenOf = (pid: number): number[] =>
  readdirSync(`/proc/${pid}/task`)
    .flatMap((task) => unlessEnded(() => readFileSync(`/proc/${pid}/task/${task}/children`, 'utf8'), '').split(' '))
    .filter(Boolean)
    .map(Number);

const total = ({ pid = 0 }: Measured, file: string, parse: (text: string) => number): number =>
  childrenOf(pid).reduce(
    (sum, child) => sum + unlessEnded(() => total({ pid: child }, file, parse), 0),
    parse(readFileSync(`/proc/${pid}/${file}`, 'utf8')),
  );

const field = (name: string) => (text: string) => Number(new RegExp(`^${name}:\\s+(\\d+)`, 'm').exec(text)?.[1] ?? 0);

/** Includes child processes that have ended. */
export const cpuMs = (process: Measured): number =>
  total(process, 'stat', (text) =>
    (text.split(') ')[1] ?? '')
      .split(' ')
      .slice(11, 15)
      .reduce((sum, ticks) => sum + Number(ticks) * TICK_MS, 0),
  );

export const privateMiB = (process: Measured): number => total(process, 'status', field('RssAnon')) / 1_024;

export const writtenBytes = (process: Measured): number => total(process, 'io', field('write_bytes'));
