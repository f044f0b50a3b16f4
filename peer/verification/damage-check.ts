// Checks all files as soon as one turns out to be damaged, because disks fail as a whole. No cache relies on this
// computer until the check ends, so the check merely slows down where the monthly one would pause.
import { type Millis, sleep } from '../../lib/time.ts';
import { gateOf } from '../../storage/gate/gates.ts';
import { unlessAborted } from '../sharing/waiting.ts';
import { BYTES_PER_MS, type MonthlyCheckOptions } from './monthly-check.ts';
import type { Suspicion } from './suspicion.ts';

export const RETRY_MS: Millis = 60_000;

export interface DamageCheckOptions extends MonthlyCheckOptions {
  /** Remembers whether a check is pending, and how far it has come. */
  readonly suspicion: Suspicion;
  /** Awaited before each file. */
  readonly ready: () => Promise<unknown>;
}

export function startDamageCheck({
  clock,
  tasks,
  audio,
  suspicion,
  ready,
  busyWith,
  onError,
}: DamageCheckOptions): void {
  const task = tasks.add('check after damage', { kind: 'verification', retryMs: RETRY_MS, onError }, run);
  suspicion.on('change', () => task.request());
  if (suspicion.pending) task.request();

  async function run(signal: AbortSignal): Promise<void> {
    const { pending } = suspicion;
    if (!pending) return;
    const pace = async (bytes: number): Promise<void> => {
      if (busyWith()) await sleep(clock, bytes / BYTES_PER_MS, signal);
      signal.throwIfAborted();
    };
    await unlessAborted(ready(), signal);
    for await (const item of audio.after(pending.last)) {
      const verdict = await unlessAborted(audio.verify(item, pace), signal);
      // A failing disk may drop out and return. Any other disk that is away must not hold up the check.
      if (verdict === 'away' && item.kind === 'original' && gateOf(item.path) === gateOf(pending.damagedPath))
        return task.runWithin(RETRY_MS);
      await suspicion.passed(pending, item);
      await unlessAborted(ready(), signal);
      // The check has been cleared meanwhile, or new damage has restarted it.
      if (suspicion.pending !== pending) return;
    }
    if (suspicion.pending === pending) await suspicion.clear();
  }
}
