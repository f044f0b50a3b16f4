// The folder of one cache at a start: headers are read, never the music. Files that make no sense are removed. Files that cannot be
// read now are left alone and count for nothing: their disk may be back at the next start.
import { join } from 'node:path';
import { codeOf } from '../../lib/errors.ts';
import type { FileId, PayloadId } from '../../lib/ids.ts';
import { ignoreUnlessAway, onDisk, readFromDisk } from '../disks/away.ts';
import type * as fileSystem from '../gate/fs.ts';
import { EDGES_AT, edgesFromHeader } from './edges.ts';
import { type CacheEntry, readEntry } from './entry.ts';
import { HeadReader } from './heads.ts';

export type CacheFileSystem = Pick<typeof fileSystem, 'mkdir' | 'open' | 'readdir' | 'statfs' | 'unlink'>;

/** Headers read at once; more only fill the thread pool. */
const READING_AT_ONCE = 8;

export const chunksName = (payload: PayloadId): string => `${payload}.chunks`;
export const labelName = (payload: PayloadId): string => `${payload}.label`;
export const edgesName = (payload: PayloadId, file: FileId): string => `${payload}.${file}.edges`;

/** @returns songs, least recently used first @throws DiskAway, and as `mkdir` and `readdir` do */
export async function loadFolder(fs: CacheFileSystem, folder: string): Promise<CacheEntry[]> {
  await onDisk(folder, fs.mkdir(folder, { recursive: true }));
  const names = await readFromDisk(folder, () => fs.readdir(folder));
  const heads = new HeadReader(fs);
  const songs = new Map<string, CacheEntry | 'unreadable'>();
  await eachOf(names.filter((name) => name.endsWith('.chunks')), async (name) => {
    const payload = name.slice(0, -'.chunks'.length) as PayloadId;
    const song = await readOrRemove(fs, join(folder, name), (path) => readEntry(payload, async (length) => (await heads.read(path, length)).bytes));
    if (song) songs.set(payload, song);
  });
  await eachOf(names.filter((name) => name.includes('.edges')), async (name) => {
    const [payload, file] = name.split('.') as [PayloadId, FileId];
    const song = songs.get(payload);
    if (song === 'unreadable') return;
    const edges = await readOrRemove(fs, join(folder, name), async (path) => {
      // a kill of an earlier version may leave `.edges.new`
      if (!song || name !== edgesName(payload, file)) return null;
      const { bytes, fileBytes } = await heads.read(path, EDGES_AT);
      return edgesFromHeader(payload, file, bytes, fileBytes);
    });
    if (song && edges && edges !== 'unreadable') song.edges.set(file, edges);
  });
  // A release before 0.5 evicts a song without its label, and a kill may leave an unfinished one.
  const isLeftOver = (name: string): boolean =>
    name.endsWith('.label.new') || (name.endsWith('.label') && !songs.has(name.slice(0, -'.label'.length)));
  await eachOf(names.filter(isLeftOver), (name) => fs.unlink(join(folder, name)).catch(() => undefined));
  return [...songs.values()].filter((song) => song !== 'unreadable').sort((a, b) => a.lastUsed - b.lastUsed);
}

/** @param read returns null for a file that makes no sense */
async function readOrRemove<T>(fs: CacheFileSystem, path: string, read: (path: string) => Promise<T | null>): Promise<T | 'unreadable' | null> {
  try {
    const found = await readFromDisk(path, () => read(path));
    if (found === null) await fs.unlink(path);
    return found;
  } catch (error) {
    ignoreUnlessAway(error);
    return codeOf(error) === 'ENOENT' ? null : 'unreadable';
  }
}

/** Several at once, since each waits for the disk. */
export async function eachOf<T>(names: readonly T[], work: (name: T) => Promise<void>): Promise<void> {
  const left = names.values();
  const worker = async (): Promise<void> => {
    for (const name of left) await work(name);
  };
  await Promise.all(Array.from({ length: READING_AT_ONCE }, worker));
}
