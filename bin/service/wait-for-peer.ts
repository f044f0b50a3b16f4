// Waits for a peer that is starting in the background.
import { setTimeout as sleep } from 'node:timers/promises';
import { codeOf, PeerError } from '../../lib/errors.ts';
import type { Millis } from '../../lib/time.ts';
import { Client } from '../client.ts';
import { missingText } from './missing-program.ts';
import type { Installed } from './service.ts';

/** Long enough for a small computer to repair a large database. */
const START_MS: Millis = 120_000;
const POLL_MS: Millis = 200;

export interface Starting {
  readonly data: string;
  readonly logs: string;
  /** Why the start failed, once it has. */
  readonly problem: () => Promise<string | undefined>;
}

/** Connects to the peer of this data folder. Returns undefined if there is none that accepts our token.
 *  @throws PeerError TIMED_OUT if it is running but doesn't respond */
export async function runningPeer(data: string): Promise<Client | undefined> {
  try {
    const client = await Client.local(data, { anyVersion: true });
    // After a crash, another user's peer may have taken the port. That one refuses our token.
    await client.api('GET /api/files');
    return client;
  } catch (error) {
    if (codeOf(error) === 'TIMED_OUT') throw error;
    return undefined;
  }
}

/** @throws PeerError UNSUPPORTED, TIMED_OUT */
export async function waitForPeer({ data, logs, problem }: Starting): Promise<Client> {
  for (const deadline = performance.now() + START_MS; performance.now() < deadline; await sleep(POLL_MS)) {
    const client = await runningPeer(data).catch(() => undefined);
    if (client) return client;
    const reason = await problem();
    // When two peers start at once, one of them finds the data folder locked, and the other is about to respond.
    if (reason !== undefined && !reason.includes('already running'))
      throw new PeerError('UNSUPPORTED', `couldn't start: ${reason} (log: ${logs})`);
  }
  throw new PeerError('TIMED_OUT', `still not responding after ${START_MS / 60_000} minutes; check the log: ${logs}`);
}

/** Starts the service unless it is running, and waits for its peer. */
export async function startService({ service, installation }: Installed): Promise<Client> {
  if (installation.missing !== undefined) throw new PeerError('UNSUPPORTED', missingText(installation.missing));
  const problem = async (): Promise<string | undefined> => (await service.activity(installation)).problem;
  try {
    if (!(await service.activity(installation)).running) await service.start(installation);
  } catch (error) {
    // The service's own reason is more useful than the service manager's, and waitForPeer reports it.
    if ((await problem()) === undefined) throw error;
  }
  return waitForPeer({ data: installation.data, logs: service.logs(installation), problem });
}
