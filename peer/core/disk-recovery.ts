// Resumes writing after the disk was full or failed. LevelDB has to be reopened for that, which takes a new session.
import { randomBytes } from 'node:crypto';
import { rm, statfs, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { everySecond } from '../../lib/clocks/every-second.ts';
import { sentenceOf } from '../../lib/errors.ts';
import type { Log } from '../../lib/log.ts';
import type { Clock, Millis } from '../../lib/time.ts';
import { type Database, writeFailureOf } from '../../storage/database.ts';

/** The free space that reopening needs, as the smaller of a size and a share of the disk. Opening a database turns its
 *  logs, of 4 MiB each, into tables, and a small disk never has much more than a tenth free. */
const NEEDED = { bytes: 16 * 1024 * 1024, share: 0.1 };
const PROBE_BYTES = 65_536;
/** A new session interrupts playback, so a disk that keeps failing is tried less and less often. */
const PAUSE_MS = { first: 2_000, max: 600_000 };

export interface DiskRecoveryOptions {
  readonly data: string;
  readonly database: Database;
  readonly clock: Pick<Clock, 'now'>;
  readonly log: Log;
  /** Starts a new session, which reopens the database. */
  readonly restart: () => Promise<void>;
  readonly onChange: () => void;
  /** Called when the database accepts writes again, also if something else has reopened it. */
  readonly onWritable: () => void;
}

async function isWritable(folder: string): Promise<boolean> {
  const probe = join(folder, 'write-test');
  try {
    const { bavail, blocks, bsize } = await statfs(folder);
    if (bavail * bsize < Math.min(NEEDED.bytes, NEEDED.share * blocks * bsize)) return false;
    await writeFile(probe, randomBytes(PROBE_BYTES), { flush: true });
    return true;
  } catch {
    return false;
  } finally {
    await rm(probe, { force: true }).catch(() => undefined);
  }
}

/** @returns a function that stops watching */
export function recoverDisk(options: DiskRecoveryOptions): () => void {
  const { data, database, clock, log, restart, onChange, onWritable } = options;
  let reported: unknown;
  let isTrying = false;
  let lastTry: Millis = -Infinity;
  let pauseMs: Millis = PAUSE_MS.first;

  const attempt = async (): Promise<void> => {
    if (!(await isWritable(data))) return;
    // The pause doubles with each attempt, and starts afresh after a long time without one.
    pauseMs = clock.now() - lastTry > 2 * PAUSE_MS.max ? PAUSE_MS.first : Math.min(PAUSE_MS.max, 2 * pauseMs);
    lastTry = clock.now();
    await restart();
    log('disk-recovered', {});
  };

  return everySecond(() => {
    const failure = writeFailureOf(database);
    if (failure !== reported) onChange();
    if (reported && !failure) onWritable();
    reported = failure;

    if (!failure || isTrying || clock.now() - lastTry < pauseMs) return;
    isTrying = true;
    attempt()
      .catch((error: unknown) => log('trouble', { what: 'cannot reopen the database', why: sentenceOf(error) }))
      .finally(() => (isTrying = false));
  });
}
