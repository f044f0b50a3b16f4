// Tells a place that is away from a file that is deleted or damaged.
import { dirname } from 'node:path';
import { codeOf } from '../../lib/errors.ts';
import { pathOnDisk } from '../../lib/path-bytes.ts';
import { blockDevices } from './block-devices.ts';
import { readdir, stat, statfs } from './fs.ts';
import { gateOf } from './gates.ts';

const DISK_FAULTS: ReadonlySet<string | undefined> = new Set([
  ...['EIO', 'ENODEV', 'ENXIO', 'ETIMEDOUT', 'ESTALE', 'ENOTCONN', 'ECONNABORTED', 'ECONNRESET'],
  ...['EHOSTDOWN', 'EHOSTUNREACH', 'ENETDOWN', 'ENETUNREACH'],
]);

/** Whether an error comes from a disk or server, and so says nothing about what is stored there. */
export const isDiskFault = (error: unknown): boolean => DISK_FAULTS.has(codeOf(error));

/**
 * Checks that a folder's disk or server is connected, without waking a sleeping disk.
 * @throws NotResponding, ENODEV for a pulled disk, and the system's errors
 */
export async function probe(folder: string): Promise<void> {
  const { dev } = await stat(pathOnDisk(folder));
  if (blockDevices.wasPulled(dev))
    throw Object.assign(new Error('the disk was unplugged'), { code: 'ENODEV', syscall: 'stat' });
  // Shares answer `stat` from a cache, but pass this call on to the server. Not all of them support it.
  await statfs(pathOnDisk(folder)).catch((error: unknown) => {
    if (isDiskFault(error) && codeOf(error) !== 'EIO') throw error;
  });
}

/**
 * Whether the place of a file or folder is really there now. It isn't if it hangs, fails, was pulled or is completely
 * empty, or if the folder around `path` fails. `path` itself needn't exist. Waits for a slow place, and never rejects.
 */
export async function isPresent(path: string): Promise<boolean> {
  const place = gateOf(path)?.folder ?? dirname(path);
  try {
    await probe(place);
    if ((await readdir(pathOnDisk(place))).length === 0) return false;
  } catch {
    return false;
  }
  if (path === place || dirname(path) === place) return true;
  try {
    await probe(dirname(path));
    await readdir(pathOnDisk(dirname(path)));
    return true;
  } catch (error) {
    return !isDiskFault(error);
  }
}
