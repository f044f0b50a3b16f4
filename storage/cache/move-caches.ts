// Moves caches to another key or disk. A copy is never replaced by one that has less of the song, and never removed
// before its replacement is on the disk.
import { basename, join } from 'node:path';
import { NETWORK_HASH_BYTES } from '../../lib/crypto/network-key.ts';
import { codeOf } from '../../lib/errors.ts';
import type { PayloadId } from '../../lib/ids.ts';
import { throwIfAway } from '../disks/away.ts';
import { makeFolder, saveFile, syncFile, syncFolder } from '../files/durable.ts';
import { blocksOf, link, open, readdir, rename, rm, rmdir, stat } from '../gate/fs.ts';
import { readAt } from '../open-files.ts';
import { removeNoteIfAlone } from './disk-note.ts';
import { readEntry } from './entry.ts';
import { CHUNKS, namesOfSongs, payloadOfName } from './stored-copies.ts';

/** Each cache is named after the hash of its network's key. */
export const CACHE_NAME = new RegExp(`^[0-9a-f]{${2 * NETWORK_HASH_BYTES}}$`);

/** Any other error has to stop a move, or files that were merely unreadable would be taken for absent ones. */
const unlessMissing = <T>(work: Promise<T>): Promise<T | undefined> =>
  work.catch((error: unknown) => (codeOf(error) === 'ENOENT' ? undefined : Promise.reject(error)));

const namesIn = async (folder: string): Promise<string[]> => (await unlessMissing(readdir(folder))) ?? [];
const cachesIn = async (folder: string): Promise<string[]> =>
  (await namesIn(folder)).filter((name) => CACHE_NAME.test(name));

/** How much a file holds: the number of its chunks if it is audio, or else its size. -1 if it doesn't exist. */
async function contentOf(path: string): Promise<number> {
  // A newer label may be shorter, so its size must not decide.
  if (path.endsWith('.label')) return (await unlessMissing(stat(path))) ? 0 : -1;
  if (!path.endsWith(CHUNKS)) return (await unlessMissing(stat(path)))?.size ?? -1;
  const handle = await unlessMissing(open(path));
  if (handle === undefined) return -1;
  const readHead = (length: number): Promise<Buffer> => readAt(handle, 0, length);
  const entry = await readEntry(payloadOfName(basename(path)), readHead).finally(() => handle.close());
  return entry?.heldChunks ?? 0;
}

/** Whether a cache has all chunks of a song. */
export async function hasCompleteCopy(cache: string, payload: PayloadId, chunks: number): Promise<boolean> {
  return (await contentOf(join(cache, payload + CHUNKS)).catch(() => -1)) === chunks;
}

/** Copies only the bytes. `copyFile` also sets the mode, which a FAT disk that root has mounted refuses. */
const copyDurably = (path: string, target: string): Promise<void> => saveFile(target, blocksOf(path), { mode: 0o666 });

/** Moves a cache to its network's new key. */
export async function moveCache(folder: string, from: string, to: string): Promise<void> {
  const names = await namesIn(join(folder, from));
  if (from === to || names.length === 0) return;
  await makeFolder(join(folder, to), 0o777);
  const existing = new Set(await namesIn(join(folder, to)));
  for (const name of names) {
    const path = join(folder, from, name);
    const target = join(folder, to, name);
    if (!existing.has(name) || (await contentOf(path)) >= (await contentOf(target))) await rename(path, target);
  }
  // This does what `putInPlace` does, but waits for the folder only once, because no music plays meanwhile.
  for (const name of names) await syncFile(join(folder, to, name));
  await syncFolder(join(folder, to));
  await rm(join(folder, from), { recursive: true });
}

/** Adds some songs of one cache to another on the same disk, without taking more space if the disk has hard links. */
export async function shareSongs(from: string, to: string, payloads: ReadonlySet<PayloadId>): Promise<void> {
  await makeFolder(to, 0o777);
  for (const name of namesOfSongs(await namesIn(from), payloads)) {
    const path = join(from, name);
    const target = join(to, name);
    if ((await contentOf(path)) <= (await contentOf(target))) continue;
    await link(path, target).catch(() => copyDurably(path, target));
  }
  await syncFolder(to);
}

/** Copies the caches of all networks to another disk, except files that are already up to date there. The caches may
 *  be in use meanwhile, because every chunk is verified when it is read. */
export async function copyCaches(from: string, to: string): Promise<void> {
  for (const network of await cachesIn(from)) {
    await makeFolder(join(to, network), 0o777);
    for (const name of await namesIn(join(from, network))) {
      const path = join(from, network, name);
      const target = join(to, network, name);
      if (!(await isOutdated(target, path))) continue;
      await copyDurably(path, target).catch(async (error: unknown) => {
        // The song may have just been evicted.
        if (await unlessMissing(stat(path))) throw error;
      });
    }
  }
  // A dead mount may list as empty.
  await throwIfAway(from);
}

async function isOutdated(target: string, path: string): Promise<boolean> {
  const surplus = (await contentOf(path)) - (await contentOf(target));
  if (surplus !== 0) return surplus > 0;
  const [source, existing] = await Promise.all([path, target].map((each) => unlessMissing(stat(each))));
  return source !== undefined && source.mtimeMs >= (existing?.mtimeMs ?? 0);
}

/** Moves the caches of all networks to another disk. Anything else that somebody has put in their folder stays. */
export async function moveCaches(from: string, to: string): Promise<void> {
  await copyCaches(from, to);
  for (const name of await cachesIn(from)) await rm(join(from, name), { recursive: true, force: true });
  await removeNoteIfAlone(from);
  await rmdir(from).catch(() => undefined);
}
