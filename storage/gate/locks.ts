// Waits out the short locks that virus scanners and search indexers take, on Windows and on its shares.
import { setTimeout } from 'node:timers/promises';
import { codeOf } from '../../lib/errors.ts';
import type { Millis } from '../../lib/time.ts';

const RETRY_DELAYS_MS: readonly Millis[] = [10, 20, 50, 100, 200, 500, 1_000, 2_000];

/** A rename also fails with these while its target is open. Elsewhere than on Windows, EACCES is permanent. */
export const RENAME_LOCKED = ['EBUSY', 'EPERM', ...(process.platform === 'win32' ? ['EACCES'] : [])];

/** Makes a file call try again while it fails with one of these codes. */
export function outlastingLocks<Call extends (...args: never[]) => Promise<unknown>>(
  call: Call,
  codes: readonly string[] = ['EBUSY'],
  sleep: (ms: Millis) => Promise<void> = setTimeout,
): Call {
  return (async (...args) => {
    for (const delayMs of RETRY_DELAYS_MS) {
      try {
        return await call(...args);
      } catch (error) {
        if (!codes.includes(codeOf(error) ?? '')) throw error;
        await sleep(delayMs);
      }
    }
    return call(...args);
  }) as Call;
}
