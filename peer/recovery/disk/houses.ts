// Finds the houses on a disk, which are the libraries that were backed up to it. Each has a backup, or from releases
// before 0.6 a folder of copies for each computer, called a cache here.
import { basename, dirname, join } from 'node:path';
import { codeOf, PeerError } from '../../../lib/errors.ts';
import { contentId } from '../../../lib/ids.ts';
import { type IndexedSong, isInMusic } from '../../../storage/backup-disk/entry.ts';
import { IndexFile } from '../../../storage/backup-disk/index-file.ts';
import { backupRootsIn, readConverted, readIdentity, readWriter } from '../../../storage/backup-disk/layout.ts';
import { COPIES_FOLDER } from '../../../storage/cache/disk-note.ts';
import { CACHE_NAME } from '../../../storage/cache/move-caches.ts';
import { USED_FILE } from '../../../storage/cache/other-caches.ts';
import { payloadsAmong } from '../../../storage/cache/stored-copies.ts';
import { entriesOf } from '../../../storage/gate/entries.ts';
import { lstat, readdir, stat } from '../../../storage/gate/fs.ts';
import { withGate } from '../../../storage/gate/gates.ts';
import { isAudioName } from '../../../storage/scanner/folders/folder.ts';
import { DiskContents, unreadableDisk } from '../disk-contents.ts';
import { pathsIn } from './backup-paths.ts';

export interface DiskHouse {
  /** Its library id, or the hash of its network's key if it has only caches. */
  readonly id: string;
  /** Its backup of ordinary files. */
  readonly root?: string;
  /** The network hashes of the caches that were converted into that backup. */
  readonly formerIds?: readonly string[];
  /** Its caches, the most recently used first. */
  readonly folders: readonly string[];
  readonly computers: readonly string[];
  /** The number of songs in its backup or its largest cache, including deleted ones. */
  readonly songs: number;
  readonly usedAtMs: number;
  /** Whether all its computers have since moved to another network. */
  readonly isFormer: boolean;
}

interface Cache {
  readonly folder: string;
  readonly payloads: readonly string[];
  readonly usedAtMs: number;
}

async function foldersIn(parent: string, pattern: RegExp): Promise<string[]> {
  const entries = await entriesOf(parent);
  return entries.flatMap((entry) => (entry.isDirectory() && pattern.test(entry.name) ? join(parent, entry.name) : []));
}

async function cachesOn(disk: string): Promise<Cache[]> {
  const folders = CACHE_NAME.test(basename(disk)) ? [disk] : [];
  for (const parent of [disk, ...(await foldersIn(disk, COPIES_FOLDER))])
    folders.push(...(await foldersIn(parent, CACHE_NAME)));
  const caches: Cache[] = [];
  for (const folder of folders) {
    const payloads = payloadsAmong(await readdir(folder));
    const { mtimeMs } = await lstat(join(folder, USED_FILE)).catch(() => stat(folder));
    if (payloads.length > 0) caches.push({ folder, payloads, usedAtMs: Math.round(mtimeMs) });
  }
  return caches.sort((a, b) => b.usedAtMs - a.usedAtMs);
}

const indexedSongs = async (root: string): Promise<IndexedSong[]> =>
  (await new IndexFile(root).read()).filter((entry) => entry.kind === 'song');

async function houseOfBackup(root: string, converted: readonly string[]): Promise<DiskHouse> {
  const beside = converted.length > 0 ? await withGate(dirname(root), () => cachesOn(dirname(root))) : [];
  const caches = beside.filter(({ folder }) => converted.includes(folder));
  const songs: string[] = (await indexedSongs(root)).map(({ payload }) => payload);
  if (songs.length === 0) for await (const path of pathsIn(root)) if (isAudioName(path)) songs.push(path);
  const writer = await readWriter(root).catch(() => undefined);
  return {
    id: (await readIdentity(root).catch(() => undefined))?.library ?? contentId('library', basename(root)),
    root,
    formerIds: converted.map((folder) => basename(folder)),
    folders: caches.map(({ folder }) => folder),
    computers: writer?.name ? [writer.name] : [],
    songs: new Set([...songs, ...caches.flatMap(({ payloads }) => payloads)]).size,
    usedAtMs: writer?.atMs || Math.round((await stat(root)).mtimeMs),
    isFormer: false,
  };
}

function housesOfCaches(caches: readonly Cache[], converted: readonly string[]): DiskHouse[] {
  const latestFirst = [...converted, ...caches.map(({ folder }) => folder)];
  const isLatest = ({ folder }: Cache): boolean =>
    latestFirst.find((each) => dirname(each) === dirname(folder)) === folder;
  return [...new Set(caches.map(({ folder }) => basename(folder)))].map((id) => {
    const own = caches.filter(({ folder }) => basename(folder) === id);
    return {
      id,
      folders: own.map(({ folder }) => folder),
      computers: own.flatMap(({ folder }) => COPIES_FOLDER.exec(basename(dirname(folder)))?.[1] ?? []),
      songs: Math.max(...own.map(({ payloads }) => payloads.length)),
      usedAtMs: Math.max(...own.map(({ usedAtMs }) => usedAtMs)),
      isFormer: !own.some(isLatest),
    };
  });
}

/**
 * @param disk the folder that was chosen, or one backup or computer's folder in it
 * @returns those that have songs, the most recently used first
 * @throws PeerError UNREADABLE
 */
export async function housesOn(disk: string): Promise<DiskHouse[]> {
  const houses: DiskHouse[] = [];
  const converted: string[] = [];
  try {
    for (const root of await backupRootsIn(disk)) {
      const own = await readConverted(root).catch(() => []);
      houses.push(await houseOfBackup(root, own));
      converted.push(...own);
    }
    const caches = (await cachesOn(disk)).filter(({ folder }) => !converted.includes(folder));
    houses.push(...housesOfCaches(caches, converted));
  } catch (cause) {
    if (!['ENOENT', 'ENOTDIR'].includes(codeOf(cause) ?? '')) throw unreadableDisk(disk, cause);
  }
  return houses.filter(({ songs }) => songs > 0).sort((a, b) => b.usedAtMs - a.usedAtMs);
}

async function payloadsOf(house: DiskHouse): Promise<{ all: Set<string>; current: Set<string> }> {
  const all = new Set<string>();
  const current = new Set<string>();
  const add = (payload: string, isCurrent: boolean): void => {
    all.add(payload);
    if (isCurrent) current.add(payload);
  };
  for (const entry of house.root ? await indexedSongs(house.root) : []) add(entry.payload, isInMusic(entry));
  await (await DiskContents.of(house)).each(({ payload, isDeleted }) => add(payload, !isDeleted));
  return { all, current: current.size > 0 ? current : all };
}

/** A house that has half of an earlier one's songs is a later state of that library. Among different libraries the
 *  largest wins, because the latest may be a new installation. @param houses the latest first */
async function latestState(houses: readonly DiskHouse[]): Promise<DiskHouse | undefined> {
  if (houses.length < 2) return houses[0];
  const later: { house: DiskHouse; all: Set<string>; size: number }[] = [];
  for (const house of houses) {
    const { all, current } = await payloadsOf(house);
    const size = current.size || house.songs;
    const successor = later.find((other) => 2 * current.intersection(other.all).size >= size);
    later.push({ house: successor?.house ?? house, all, size });
  }
  return later.sort((a, b) => b.size - a.size)[0]?.house;
}

/** The house that has or had this id. Without an id, the default one. @throws PeerError NOT_FOUND, UNREADABLE */
export async function chooseHouse(disk: string, id?: string): Promise<DiskHouse> {
  const houses = await housesOn(disk);
  const chosen =
    (await latestState(houses.filter((house) => (id === undefined ? !house.isFormer : house.id === id)))) ??
    houses.find(({ formerIds }) => id === undefined || formerIds?.includes(id));
  if (chosen) return chosen;
  throw new PeerError(
    'NOT_FOUND',
    houses.length === 0
      ? `there are no copies in ${disk}; connect the disk, and choose the folder that contains "spotify-peer backup" or "spotify-peer copies"`
      : `that library is not on this disk; choose one of: ${houses.map((house) => house.id).join(', ')}`,
  );
}
