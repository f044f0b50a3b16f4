// How busy this machine is, which the coordinator weighs when it assigns roles.
import { availableParallelism, cpus, loadavg } from 'node:os';
import type { Millis } from '../../lib/time.ts';

/** The sampling interval and time constant of the Unix one-minute load average. */
const SAMPLE_EVERY_MS: Millis = 5_000;
const AVERAGE_OVER_MS: Millis = 60_000;

/** Processor time since boot, summed over all cores. */
export interface CpuTimes {
  readonly busy: number;
  readonly total: number;
}

/** @returns the load per core over the last minute: 0 when idle, 1 when every core is busy */
export type LoadMeter = (now: Millis) => number;

function readCpuTimes(): CpuTimes {
  let busy = 0;
  let total = 0;
  for (const { times } of cpus()) {
    busy += times.user + times.sys;
    total += times.user + times.sys + times.idle;
  }
  return { busy, total };
}

/** Windows has no load average (Node always reports 0), so a moving average of CPU usage stands in for it. */
export function createLoadMeter(
  platform: NodeJS.Platform = process.platform,
  read: () => CpuTimes = readCpuTimes,
): LoadMeter {
  if (platform !== 'win32') return () => (loadavg()[0] as number) / availableParallelism();
  // The first sample replaces the average entirely, with the usage since boot.
  let last = { at: -Infinity, busy: 0, total: 0 };
  let average = 0;
  return (now) => {
    if (now - last.at < SAMPLE_EVERY_MS) return average;
    const { busy, total } = read();
    if (total > last.total) {
      const usage = Math.min(1, Math.max(0, (busy - last.busy) / (total - last.total)));
      average += (usage - average) * (1 - Math.exp((last.at - now) / AVERAGE_OVER_MS));
    }
    last = { at: now, busy, total };
    return average;
  };
}
