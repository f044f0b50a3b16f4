// The creation times of files, which tell a backup from a copy of it.
import { dirname } from 'node:path';
import { pathOnDisk } from '../../lib/system/path-bytes.ts';
import type { Millis } from '../../lib/time.ts';
import { lstat } from '../gate/fs.ts';

/** FAT stores local times, and time zones are multiples of this. */
const TIME_ZONE_STEP_MS: Millis = 900_000;
const BIRTH_PRECISION_MS: Millis = 20;

/** Compares the creation times of two backups. A time of 0 is unknown. */
export function wereCreatedApart(oneMs: number, otherMs: number): boolean {
  if (oneMs <= 0 || otherMs <= 0) return false;
  const offMs = Math.abs(oneMs - otherMs) % TIME_ZONE_STEP_MS;
  return Math.min(offMs, TIME_ZONE_STEP_MS - offMs) > BIRTH_PRECISION_MS;
}

/** @returns 0 if the system doesn't record it */
export async function birthTimeOf(path: string): Promise<number> {
  const { birthtimeMs, ctimeMs } = await lstat(pathOnDisk(path));
  // Before Linux 4.11, Node reports the time of the last change instead. The two are also equal for a file that was
  // just copied, but then not for all the folders above it.
  const isReal = birthtimeMs !== ctimeMs || (path !== dirname(path) && (await birthTimeOf(dirname(path))) > 0);
  return isReal ? Math.round(birthtimeMs) : 0;
}
