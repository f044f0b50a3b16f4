// Reads the resources that a process and its child processes use, from Linux's /proc.
import { readdirSync, readFileSync, readlinkSync } from 'node:fs';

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

/** Exact to a microsecond, but without child processes and threads that have ended. */
export const threadsCpuMs = ({ pid = 0 }: Measured): number =>
  readdirSync(`/proc/${pid}/task`)
    .map((task) => unlessEnded(() => Number.parseInt(readFileSync(`/proc/${pid}/task/${task}/schedstat`, 'utf8')), 0))
    .reduce((sum, nanoseconds) => sum + nanoseconds / 1e6, 0);

export const privateMiB = (process: Measured): number => total(process, 'status', field('RssAnon')) / 1_024;

/** The bytes that the process has read, whether from a disk or from the page cache. */
export const readBytes = (process: Measured): number => total(process, 'io', field('rchar'));

export const writtenBytes = (process: Measured): number => total(process, 'io', field('write_bytes'));

/** A process and all its descendants. */
export const processTree = ({ pid = 0 }: Measured): number[] => [
  pid,
  ...unlessEnded(() => childrenOf(pid), []).flatMap((child) => processTree({ pid: child })),
];

/** All resident memory: private pages, and the mapped files of each program once, because its processes share them.
 *  PSS alone would give other Node processes on the machine a share of those files. */
export function residentMiB(process: Measured): number {
  let privateKiB = 0;
  const filesKiB = new Map<string, number>();
  for (const pid of processTree(process)) {
    unlessEnded(() => {
      // A forked process shares its parent's pages until it starts its own program, which `RssAnon` would count twice.
      const shares = readFileSync(`/proc/${pid}/smaps_rollup`, 'utf8');
      privateKiB += field('Pss_Anon')(shares) + field('Pss_Shmem')(shares);
      const program = readlinkSync(`/proc/${pid}/exe`);
      const mappedKiB = field('RssFile')(readFileSync(`/proc/${pid}/status`, 'utf8'));
      filesKiB.set(program, Math.max(mappedKiB, filesKiB.get(program) ?? 0));
    }, undefined);
  }
  return [...filesKiB.values()].reduce((sum, kiB) => sum + kiB, privateKiB) / 1_024;
}
