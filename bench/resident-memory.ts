// The memory that a running peer uses, on Linux.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/** @param data the peer's data folder */
export function residentMiB(data: string): number {
  const { pid } = JSON.parse(readFileSync(join(data, 'running.json'), 'utf8')) as { pid: number };
  return Math.round(Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]) / 1024);
}
