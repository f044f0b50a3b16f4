// Asks the operating system which disk a folder is on.
import { execFile } from 'node:child_process';
import { hostname, networkInterfaces } from 'node:os';
import { promisify } from 'node:util';
import { LRUCache } from 'lru-cache';
import { readFile, realpath, stat } from '../gate/fs.ts';
import { type Disk, type DiskOf, UNKNOWN_DISK } from './disk.ts';
import { hostOf, shareOn } from './file-server.ts';
import { linuxDiskOf, readMounts } from './linux.ts';

const outputOf = async (program: string, ...args: string[]): Promise<string> =>
  (await promisify(execFile)(program, args, { timeout: 15_000, windowsHide: true })).stdout;

async function macDiskOf(path: string): Promise<Disk> {
  const source = (await outputOf('/bin/df', '-P', path)).split('\n')[1]?.split(' ')[0] ?? '';
  if (!source.startsWith('/dev/')) return shareOn(hostOf(source));
  const info = await outputOf('/usr/sbin/diskutil', 'info', source);
  const drive = (/APFS Physical Store:\s+(disk\d+)/.exec(info) ?? /Part of Whole:\s+(disk\d+)/.exec(info))?.[1];
  return drive && !/Protocol:\s+Disk Image/.test(info) ? { ids: [drive], isShare: false } : UNKNOWN_DISK;
}

/** The real path of a mapped network drive starts with its server. */
async function windowsDiskOf(path: string): Promise<Disk> {
  const letter = /^([a-z]):/i.exec(path)?.[1];
  if (!letter) return shareOn(hostOf(path));
  const command = `(Get-Partition -DriveLetter ${letter}).DiskNumber`;
  const numbers = await outputOf('powershell.exe', '-NoProfile', '-NonInteractive', '-Command', command);
  return { ids: numbers.match(/\d+/g) ?? [], isShare: false };
}

/** Tells this computer's `sda` from another's. Containers share the boot id, and the machine id outlasts a reboot. */
async function computerIds(): Promise<string[]> {
  const paths = process.platform === 'linux' ? ['/proc/sys/kernel/random/boot_id', '/etc/machine-id'] : [];
  const [boot, machine] = await Promise.all(paths.map((path) => readFile(path, 'utf8').catch(() => '')));
  if (boot) return machine ? [boot, machine + hostname()] : [boot];
  const cards = Object.values(networkInterfaces()).map((addresses) => addresses?.[0]?.mac ?? '');
  return [hostname() + cards.sort().join()];
}

/** @param data the data folder, which stands for the computer if several are simulated on one */
export function systemDisks(data: string): DiskOf {
  const computer = process.env['SPOTIFY_PEER_SIMULATED_COMPUTER'] ? Promise.resolve([data]) : computerIds();
  // Outside Linux, each answer takes a child process.
  const answers = new LRUCache<string, Disk>({ max: 256, ttl: 3_600_000 });
  const find = async (path: string): Promise<Disk> => {
    if (process.platform === 'linux') return linuxDiskOf(path, '/');
    const key = `${(await stat(path)).dev} ${path}`;
    const ask = process.platform === 'win32' ? windowsDiskOf : macDiskOf;
    const disk = answers.get(key) ?? (await ask(path).catch(() => UNKNOWN_DISK));
    answers.set(key, disk, { noUpdateTTL: true });
    return disk;
  };
  return async (path) => {
    const disk = await find(await realpath(path));
    if (disk.isShare) return disk;
    return { ...disk, ids: (await computer).flatMap((prefix) => disk.ids.map((id) => `${prefix} ${id}`)) };
  };
}

/** These folders, and on Linux the mount points inside them. */
export async function withMountsInside(folders: readonly string[]): Promise<string[]> {
  const mounts = process.platform === 'linux' ? (await readMounts('/')).map(({ folder }) => folder) : [];
  return [...folders, ...mounts.filter((mount) => folders.some((folder) => mount.startsWith(`${folder}/`)))];
}
