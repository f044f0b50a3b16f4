// Tells a disk or share that is disconnected or hangs from a file that is deleted or damaged. A file's place is the
// gated folder that it is in, such as a music folder or a backup disk (gates.ts).
import { dirname, sep } from 'node:path';
import { codeOf } from '../../lib/errors.ts';
import { pathOnDisk } from '../../lib/system/path-bytes.ts';
import { blockDevices } from './block-devices.ts';
import { readdir, stat, statfs } from './fs.ts';
import { placeOf } from './gates.ts';

const DISK_FAULTS: ReadonlySet<string | undefined> = new Set([
  ...['EIO', 'ENODEV', 'ENXIO', 'ETIMEDOUT', 'ESTALE', 'ENOTCONN', 'ECONNABORTED', 'ECONNRESET'],
  ...['EHOSTDOWN', 'EHOSTUNREACH', 'ENETDOWN', 'ENETUNREACH'],
]);

/** Linux's numbers for FUSE, NFS, CIFS, SMB2, 9P, Ceph and VirtualBox's shared folders. */
const SHARE_TYPES = new Set([0x65735546, 0x6969, 0xff534d42, 0xfe534d42, 0x01021997, 0x00c36400, 0x786f4256]);

let onShare = (): void => undefined;

/** Calls `listener` whenever a check of a folder finds a share, which is before any file on it is opened. */
export function onShareFound(listener: () => void): void {
  onShare = listener;
}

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
  await isShare(folder).catch((error: unknown) => {
    if (isDiskFault(error) && codeOf(error) !== 'EIO') throw error;
  });
}

/**
 * Whether the place of a file or folder is really there now. It isn't if it hangs, fails, was pulled or is completely
 * empty, or if the folder around `path` fails. `path` itself needn't exist. Waits for a slow place, and never rejects.
 */
export async function isPresent(path: string): Promise<boolean> {
  const place = placeOf(path) ?? dirname(path);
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

/** Whether a folder is on a network share or a FUSE mount. This can only be detected on Linux. */
export async function isShare(folder: string): Promise<boolean> {
  const { type } = await statfs(pathOnDisk(folder), { bigint: true });
  if (!SHARE_TYPES.has(Number(BigInt.asUintN(32, type)))) return false;
  onShare();
  return true;
}

/** Whether songs have vanished from a place because nothing is behind its mount, rather than by being deleted. */
export async function isDeadMount(place: string): Promise<boolean> {
  const { dev } = await stat(pathOnDisk(place));
  if (blockDevices.isListed(dev)) return false;
  if (blockDevices.seemsPulled(dev)) return true;
  if (!(await isShare(place).catch(() => false)) || (await readdir(pathOnDisk(place))).length > 0) return false;
  // An empty share only counts at its mount point, whose parent is on another device.
  return (await stat(pathOnDisk(`${place}${sep}..`))).dev !== dev;
}
