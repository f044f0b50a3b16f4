// Whether a file's times show that somebody has edited it, on file systems that keep them in different ways.
import { pathOnDisk } from '../../lib/system/path-bytes.ts';
import type { Millis } from '../../lib/time.ts';
import { statfs } from '../gate/fs.ts';
import type { KnownFile } from '../scanner/known-file.ts';

type Stamp = Pick<KnownFile, 'mtimeMs' | 'sizeBytes'>;
type Times = Pick<KnownFile, 'mtimeMs' | 'ctimeMs'>;

const QUARTER_HOUR_MS: Millis = 15 * 60_000;
const ZONES_APART_MS_MAX: Millis = 26 * 3_600_000;
/** The file systems that keep a real ctime, by Linux's numbers: ext2 to ext4, XFS, Btrfs, ZFS and F2FS. */
const KEEP_CTIME: ReadonlySet<number> = new Set([0xef53, 0x58465342, 0x9123683e, 0x2fc12fc1, 0xf2f52010]);

/** FAT stores local times, which all move when the time zone changes. @returns 0 for any other difference */
function zoneShift(before: Millis, after: Millis): Millis {
  const shift = after - before;
  return shift % QUARTER_HOUR_MS === 0 && Math.abs(shift) <= ZONES_APART_MS_MAX ? shift : 0;
}

/** Whether a file has kept its size and time. Programs that put the time back round it to milliseconds or seconds. */
export const looksUntouched = (before: Stamp, after: Stamp): boolean =>
  after.sizeBytes === before.sizeBytes &&
  (Math.abs(after.mtimeMs - before.mtimeMs - zoneShift(before.mtimeMs, after.mtimeMs)) <= 1 ||
    after.mtimeMs === Math.floor(before.mtimeMs / 1_000) * 1_000);

/** How far the ctime has moved. Some tag editors keep a file's size and mtime, but they can't keep its ctime. */
export function ctimeChange(before: Times, after: Times): Millis {
  const change = after.ctimeMs - before.ctimeMs;
  return change === zoneShift(before.mtimeMs, after.mtimeMs) ? 0 : change;
}

/** Whether a file seems to have no real ctime. Samba and FAT report the mtime as the ctime, so a tag editor that keeps
 *  the mtime leaves no trace there. */
export async function lacksCtime(path: string, { mtimeMs, ctimeMs }: Times): Promise<boolean> {
  if (ctimeMs !== mtimeMs) return false;
  const system = await statfs(pathOnDisk(path)).catch(() => undefined);
  return !system || !KEEP_CTIME.has(system.type);
}
