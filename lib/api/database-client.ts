// Follows the recovery of a database across the peer's restart, for the command and the web app.
import type { Millis } from '../time.ts';
import type { DatabaseRecoveryJson } from './backups.ts';

const POLL_MS: Millis = 500;
/** A peer that hasn't responded for five minutes has failed to restart. */
const FAILURES_MAX = 600;

interface RecoveryCalls {
  readonly describe: () => Promise<DatabaseRecoveryJson>;
  readonly recover: () => Promise<DatabaseRecoveryJson>;
}

export async function awaitRecovery({ describe, recover }: RecoveryCalls): Promise<DatabaseRecoveryJson> {
  for (let failures = 0; ; await new Promise((resolve) => setTimeout(resolve, POLL_MS))) {
    const now = await describe().catch((error: unknown) =>
      ++failures < FAILURES_MAX ? undefined : Promise.reject(error),
    );
    if (!now || now.state === 'restarting' || now.state === 'running') continue;
    // Another attempt either finishes the recovery, or is rejected with the cause.
    return now.hasFailed ? recover() : now;
  }
}
