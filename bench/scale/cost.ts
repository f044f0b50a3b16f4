// Measures the CPU time that a server spends on requests. Unlike wall time, it leaves out the client and other load.
import { setTimeout as pause } from 'node:timers/promises';
import { quantile } from '../figures.ts';
import { send } from '../http.ts';
import { cpuMs, type Measured } from './usage.ts';

/** @throws if the server refuses, so that an error is never measured in place of an answer */
export async function download(url: string): Promise<Buffer> {
  const response = await send(url);
  const body = Buffer.concat(await response.toArray());
  if (response.statusCode === 200 && !body.subarray(0, 50).includes('"failed"')) return body;
  throw new Error(`${url}: ${response.statusCode} ${body.subarray(0, 300)}`);
}

export const downloadJson = async <T>(url: string): Promise<T> => JSON.parse((await download(url)).toString()) as T;

/** The kernel counts in steps of 10 ms, so this gives an error of about 3%. */
const MEASURED_MS = 400;
/** On a slow processor, V8 is still compiling a request's code long after `MEASURED_MS`. */
const WARM_UP_MS = 3_000;
const CHECK_EVERY_MS = 20;

/** CPU milliseconds per call, after a warm-up. Calls are numbered, and repeated until enough time is spent. */
export async function costOf(server: Measured, call: (index: number) => Promise<unknown>): Promise<number> {
  let index = 0;
  const measure = async (forMs: number): Promise<number> => {
    const firstIndex = index;
    const beforeMs = cpuMs(server);
    while (cpuMs(server) - beforeMs < forMs) {
      const until = performance.now() + CHECK_EVERY_MS;
      do await call(index++);
      while (performance.now() < until);
    }
    return (cpuMs(server) - beforeMs) / (index - firstIndex);
  };
  await measure(WARM_UP_MS);
  return measure(MEASURED_MS);
}

/** CPU milliseconds for one piece of work. */
export async function costOfOne(server: Measured, work: () => Promise<unknown>): Promise<number> {
  const beforeMs = cpuMs(server);
  await work();
  return cpuMs(server) - beforeMs;
}

const QUIET = { windowMs: 1_000, processorMs: 50, windowsMax: 60 };

/** Waits until background work has ended, so that it is not charged to the next requests. */
export async function untilQuiet(server: Measured): Promise<void> {
  for (let window = 0; window < QUIET.windowsMax; window++)
    if ((await costOfOne(server, () => pause(QUIET.windowMs))) <= QUIET.processorMs) return;
}

/** The pause before memory is read, in which workers end and the garbage collector settles. */
export const REST_MS = 40_000;

export async function medianOf(rounds: number, measure: () => Promise<number>): Promise<number> {
  const results: number[] = [];
  while (results.length < rounds) results.push(await measure());
  return quantile(results, 0.5);
}
