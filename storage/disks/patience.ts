// Lets a start go on without a disk that hangs, long before its gate gives up.
import type { Millis } from '../../lib/time.ts';
import type { Gate } from '../gate/gate.ts';
import { gateOf } from '../gate/gates.ts';

const PATIENCE_MS: Millis = 4_000;

/** Gates that still owe an answer, and aren't waited for again until they have given it. */
const overdue = new WeakSet<Gate>();

/** @returns undefined if the disk of `path` is still slow after a few seconds */
export function answerUnlessSlow<T>(path: string, ask: () => Promise<T>): Promise<T | undefined> {
  const gate = gateOf(path);
  if (!gate) return ask();
  if (overdue.has(gate)) return Promise.resolve(undefined);
  return new Promise((resolve, reject) => {
    const timer = setInterval(() => {
      if (gate.presence === 'present') return;
      overdue.add(gate);
      resolve(undefined);
    }, PATIENCE_MS);
    const end = (): void => {
      clearInterval(timer);
      overdue.delete(gate);
    };
    ask().finally(end).then(resolve, reject);
  });
}
