// Asks the operating system which disk a folder is on.
import { hostname, networkInterfaces } from 'node:os';
import { LRUCache } from 'lru-cache';
import { outputOf } from '../../lib/launcher/spawn.ts';
import { runPowerShell } from '../../lib/system/powershell.ts';
import { type Clock, type Millis, systemClock } from '../../lib/time.ts';
import { readFile, realpath, stat } from '../gate/fs.ts';
import { type Disk, type DiskOf, UNKNOWN_DISK } from './disk.ts';
import { hostOf, shareOn } from './file-server.ts';
import { linuxDiskOf, readMounts } from './linux.ts';

const TIMEOUT_MS: Millis = 15_000;
const FIRST_RETRY_MS: Millis = 30_000;
const KEPT_MS: Millis = 3_600_000;

export async function macDiskOf(path: string, run = outputOf): Promise<Disk> {
  const source = (await run('/bin/df', ['-P', path], TIMEOUT_MS)).split('\n')[1]?.split(' ')[0] ?? '';
  // macOS 13 names FAT, exFAT and NTFS volumes like this: exfat://disk4s1/Name
  const device = /^(?:\/dev|(?:exfat|fat|msdos|ntfs):\/)\/(disk\w+)/.exec(source)?.[1];
  if (!device) return shareOn(hostOf(source));
  const info = await run('/usr/sbin/diskutil', ['info', device], TIMEOUT_MS);
  const drive = (/APFS Physical Store:\s+(disk\d+)/.exec(info) ?? /Part of Whole:\s+(disk\d+)/.exec(info))?.[1];
  return drive && !/Protocol:\s+Disk Image/.test(info) ? { ids: [drive], isShare: false } : UNKNOWN_DISK;
}

/** The real path of a mapped network drive starts with its server. */
async function windowsDiskOf(path: string): Promise<Disk> {
  const letter = /^([a-z]):/i.exec(path)?.[1];
  if (!letter) return shareOn(hostOf(path));
  const numbers = await runPowerShell(`(Get-Partition -DriveLetter ${letter}).DiskNumber`);
  return { ids: numbers?.match(/\d+/g) ?? [], isShare: false };
}

/** Tells this computer's `sda` from another's. Containers share the boot id, and the machine id outlasts a reboot. */
async function computerIds(): Promise<string[]> {
  const paths = process.platform === 'linux' ? ['/proc/sys/kernel/random/boot_id', '/etc/machine-id'] : [];
  const [boot, machine] = await Promise.all(paths.map((path) => readFile(path, 'utf8').catch(() => '')));
  if (boot) return machine ? [boot, machine + hostname()] : [boot];
  const cards = Object.values(networkInterfaces()).map((addresses) => addresses?.[0]?.mac ?? '');
  return [hostname() + cards.sort().join()];
}

/** Caches the answers of `ask`, because each takes a child process outside Linux. A failure is retried soon, and then
 *  ever more rarely. */
export function remembering(ask: DiskOf, clock: Pick<Clock, 'now'> = systemClock): DiskOf {
  const answers = new LRUCache<string, { disk: Disk; at: Millis; retryMs: Millis }>({ max: 256 });
  return async (path) => {
    const { dev } = await stat(path);
    const key = `${dev} ${path}`;
    const last = answers.get(key);
    if (last && clock.now() - last.at < (last.retryMs || KEPT_MS)) return last.disk;
    const disk = await ask(path).catch(() => UNKNOWN_DISK);
    const retryMs = disk.ids.length > 0 ? 0 : Math.min(KEPT_MS, 2 * (last?.retryMs ?? 0) || FIRST_RETRY_MS);
    answers.set(key, { disk, at: clock.now(), retryMs });
    return disk;
  };
}

/** @param data the data folder, which stands for the computer if several are simulated on one */
export function systemDisks(data: string): DiskOf {
  const computer = process.env['SPOTIFY_PEER_SIMULATED_COMPUTER'] ? Promise.resolve([data]) : computerIds();
  const find: DiskOf =
    process.platform === 'linux'
      ? (path) => linuxDiskOf(path, '/')
      : remembering(process.platform === 'win32' ? windowsDiskOf : macDiskOf);
  return async (path) => {
    const disk = await find(await realpath(path));
    if (disk.ids.length === 0) return { ...disk, volume: (await stat(path)).dev };
    if (disk.isShare) return disk;
    return { ...disk, ids: (await computer).flatMap((prefix) => disk.ids.map((id) => `${prefix} ${id}`)) };
  };
}

/** These folders, and on Linux the mount points inside them. */
export async function withMountsInside(folders: readonly string[]): Promise<string[]> {
  const mounts = process.platform === 'linux' ? (await readMounts('/')).map(({ folder }) => folder) : [];
  return [...folders, ...mounts.filter((mount) => folders.some((folder) => mount.startsWith(`${folder}/`)))];
}
