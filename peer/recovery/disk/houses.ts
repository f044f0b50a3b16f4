// Finds the houses whose copies are on a disk. A house is a network, and each of its computers has a folder of its own.
import { basename, dirname, join } from 'node:path';
import { codeOf, PeerError } from '../../../lib/errors.ts';
import { COPIES_FOLDER } from '../../../storage/cache/disk-note.ts';
import { CACHE_NAME } from '../../../storage/cache/move-caches.ts';
import { USED_FILE } from '../../../storage/cache/other-caches.ts';
import { CHUNKS } from '../../../storage/cache/stored-copies.ts';
import { DiskError, diskProblem } from '../../../storage/disks/disk-error.ts';
import { readdir, stat } from '../../../storage/gate/fs.ts';

export interface DiskHouse {
  /** The hash of its network's key. */
  readonly id: string;
  /** Its caches, the most recently used first. */
  readonly folders: readonly string[];
  readonly computers: readonly string[];
  /** The number of copies in its largest cache, including those of deleted songs. */
  readonly songs: number;
  readonly usedAtMs: number;
  /** Whether all its computers have since moved to another network. */
  readonly isFormer: boolean;
}

interface Cache {
  readonly folder: string;
  readonly songs: number;
  readonly usedAtMs: number;
}

export function unreadableDisk(disk: string, cause: unknown): DiskError {
  const advice = 'check the disk, and that this user may read it';
  return new DiskError('UNREADABLE', `${diskProblem('read', disk, cause)}; ${advice}`, cause);
}

async function foldersIn(parent: string, pattern: RegExp): Promise<string[]> {
  const entries = await readdir(parent, { withFileTypes: true });
  return entries.flatMap((entry) => (entry.isDirectory() && pattern.test(entry.name) ? join(parent, entry.name) : []));
}

async function cachesOn(disk: string): Promise<Cache[]> {
  const folders = CACHE_NAME.test(basename(disk)) ? [disk] : [];
  for (const parent of [disk, ...(await foldersIn(disk, COPIES_FOLDER))])
    folders.push(...(await foldersIn(parent, CACHE_NAME)));
  const caches: Cache[] = [];
  for (const folder of folders) {
    const songs = (await readdir(folder)).filter((name) => name.endsWith(CHUNKS)).length;
    const { mtimeMs } = await stat(join(folder, USED_FILE)).catch(() => stat(folder));
    if (songs > 0) caches.push({ folder, songs, usedAtMs: Math.round(mtimeMs) });
  }
  return caches.sort((a, b) => b.usedAtMs - a.usedAtMs);
}

/**
 * @param disk the folder that was chosen for copies, or one computer's folder in it
 * @returns the most recently used first
 * @throws PeerError UNREADABLE
 */
export async function housesOn(disk: string): Promise<DiskHouse[]> {
  const caches = await cachesOn(disk).catch((cause: unknown): Cache[] => {
    if (['ENOENT', 'ENOTDIR'].includes(codeOf(cause) ?? '')) return [];
    throw unreadableDisk(disk, cause);
  });
  const isLatest = (cache: Cache): boolean =>
    caches.find(({ folder }) => dirname(folder) === dirname(cache.folder)) === cache;
  return [...new Set(caches.map(({ folder }) => basename(folder)))].map((id) => {
    const own = caches.filter(({ folder }) => basename(folder) === id);
    return {
      id,
      folders: own.map(({ folder }) => folder),
      computers: own.flatMap(({ folder }) => COPIES_FOLDER.exec(basename(dirname(folder)))?.[1] ?? []),
      songs: Math.max(...own.map(({ songs }) => songs)),
      usedAtMs: Math.max(...own.map(({ usedAtMs }) => usedAtMs)),
      isFormer: !own.some(isLatest),
    };
  });
}

/** The default is the largest house, because the latest may be a new installation. @throws PeerError NOT_FOUND */
export async function chooseHouse(disk: string, id?: string): Promise<DiskHouse> {
  const houses = (await housesOn(disk)).sort((a, b) => b.songs - a.songs);
  const chosen = houses.find((house) => (id === undefined ? !house.isFormer : house.id === id));
  if (chosen) return chosen;
  throw new PeerError(
    'NOT_FOUND',
    houses.length === 0
      ? `there are no copies in ${disk}; connect the disk, and choose the folder that contains "spotify-peer copies"`
      : `that library is not on this disk; choose one of: ${houses.map((house) => house.id).join(', ')}`,
  );
}
