// Lists what a peer is still working on, so that a script or a test can wait until it has finished.
import { setImmediate } from 'node:timers/promises';
import type { Tasks } from '../../lib/async/tasks.ts';
import { sleep, systemClock } from '../../lib/time.ts';
import type { Restore } from '../recovery/restore.ts';
import type { Verification } from '../verification/verification.ts';
import type { Session } from './session/session.ts';
import type { OwnMusic } from './this-computer/local-music.ts';

export interface Workers {
  readonly tasks: Tasks;
  readonly music: OwnMusic;
  readonly session: Session;
  readonly restore: Restore;
  readonly verification: Verification;
}

const SCAN_POLL_MS = 100;

const isPending = (work: Promise<unknown>): Promise<boolean> =>
  Promise.race([Promise.allSettled([work]).then(() => false), setImmediate(true)]);

/** Resolves when the scan has finished and its songs are in the library. */
export async function scanned(music: OwnMusic, session: () => Promise<Session>, signal: AbortSignal): Promise<void> {
  while ((await isPending(music.scanSettled())) || music.hasChangesToScan)
    await sleep(systemClock, SCAN_POLL_MS, signal);
  const { ownRegisters, catalog } = await session();
  await ownRegisters.settled();
  await catalog.settled();
}

/** Work that waits for a retry, for a grace period or for a pause in the music doesn't count. */
export async function backgroundWork({ tasks, music, session, restore, verification }: Workers): Promise<string[]> {
  const { cache, catalog, copies, ownRegisters, people, replica, trash } = session;
  const [isScanning, isWriting, isIndexing] = await Promise.all([
    isPending(music.scanSettled()),
    isPending(replica.settled()),
    isPending(Promise.all([catalog.settled(), people.settled(), trash.settled(), copies.keeping.settled()])),
  ]);
  const parts = {
    scan: isScanning || music.hasChangesToScan,
    replication: isWriting || replica.behind > 0 || session.joining.isRunning || ownRegisters.isWriting,
    library: isIndexing,
    copies: copies.isWorking,
    cache: cache.chunks.isChanging,
    restore: restore.latest?.state === 'running',
    verify: verification.latest?.state === 'running',
  };
  const busyParts = Object.entries(parts).flatMap(([name, isBusy]) => (isBusy ? name : []));
  return [...new Set([...busyParts, ...tasks.busy])];
}
