// Ties the threads and processes that make their own blocking calls to the gates (gate.ts). A place is the folder
// behind a gate, and it is away while the gate has given up on a call that hasn't returned.
import type { Worker } from 'node:worker_threads';
import type { Millis } from '../../lib/time.ts';
import { NotResponding } from './gate.ts';
import { gateOf, placeOf } from './gates.ts';
import { probe } from './presence.ts';

export const PROBE_EVERY_MS: Millis = 1_000;

export const isAway = (path: string): boolean => gateOf(path)?.presence === 'away';

/** Gives an idle gate a call of its own, from which it learns whether the place or only a worker is stuck. */
export function suspect(path: string): void {
  if (gateOf(path)?.isIdle) probe(placeOf(path)!).catch(() => undefined);
}

/** Waits for work on a file for as long as its place responds. @throws NotResponding */
export function unlessAway<T>(path: string, work: () => Promise<T>): Promise<T> {
  const gate = gateOf(path);
  if (!gate) return work();
  if (gate.presence === 'away') return Promise.reject(new NotResponding(gate.folder));
  const timer = setInterval(() => suspect(path), PROBE_EVERY_MS).unref();
  let stopListening: () => void;
  return new Promise<T>((resolve, reject) => {
    stopListening = gate.onChange(() => gate.presence === 'away' && reject(new NotResponding(gate.folder)));
    work().then(resolve, reject);
  }).finally(() => {
    clearInterval(timer);
    stopListening();
  });
}

/** Ends a thread without keeping the program running for it. A blocked thread only ends when its call returns. */
export function abandon(worker: Worker): Promise<unknown> {
  const ended = worker.terminate();
  worker.unref();
  return ended;
}

/**
 * Ends a thread that is stuck at a file. If it is blocked, the place is away until it ends, so no others pile up.
 * @returns whether the place is away
 */
export async function abandonAt(path: string, worker: Worker): Promise<boolean> {
  const ended = abandon(worker);
  try {
    await gateOf(path)?.track(ended);
    return false;
  } catch {
    return true;
  }
}
