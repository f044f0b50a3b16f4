// Caches of networks that this machine has left: a folder each, kept for whoever comes back. Nobody reads them, so only files are
// looked at.
import { copyFile, mkdir, readdir, rm, rmdir, stat } from 'node:fs/promises';
import { basename, join } from 'node:path';
import type { Millis } from '../../lib/time.ts';
import { rename } from '../rename.ts';
import { TRANSCODED } from './transcoded-songs.ts';
import { codeOf } from '../../lib/errors.ts';
import { NETWORK_HASH_BYTES } from '../../lib/crypto/network-key.ts';

/** Empty; written at each start and stop, so that its time says when the network was left. */
export const USED_FILE = 'used';
export const ABANDONED_MS: Millis = 30 * 86_400_000;
/** Share of the bound for all networks that were left. */
export const OTHERS_SHARE = 0.5;
/** Unit of `stat`, whatever the blocks of the disk are. */
const STAT_BLOCK_BYTES = 512;

interface CachedFile {
  readonly path: string;
  readonly bytes: number;
  readonly usedAt: Millis;
}

const namesIn = (folder: string): Promise<string[]> => readdir(folder).catch(() => []);

/** Each cache is named after the hash of its network's key. */
const CACHE_NAME = new RegExp(`^[0-9a-f]{${2 * NETWORK_HASH_BYTES}}$`);
const cachesIn = async (folder: string): Promise<string[]> => (await namesIn(folder)).filter((name) => CACHE_NAME.test(name));

async function filesIn(folder: string): Promise<CachedFile[]> {
  const files: CachedFile[] = [];
  for (const name of await namesIn(folder)) {
    const path = join(folder, name);
    const facts = await stat(path).catch(() => undefined); // it has just gone
    if (facts) files.push({ path, bytes: facts.blocks * STAT_BLOCK_BYTES, usedAt: facts.mtimeMs });
  }
  return files;
}

/** @param folder of all caches @returns disk space of all but one */
export async function bytesOfCaches(folder: string, { except }: { readonly except?: string } = {}): Promise<number> {
  let sum = 0;
  for (const network of await namesIn(folder)) {
    if (network !== except) for (const { bytes } of await filesIn(join(folder, network))) sum += bytes;
  }
  return sum;
}

/** Removes caches that nobody used for 30 days. Of the rest the songs go that were used least recently, until all take their share.
 *  @param network today's @param left networks that count and lose nothing yet */
export async function sweepCaches(
  folder: string,
  { network, left, bytesMax, now }: { readonly network: string; readonly left: ReadonlySet<string>; readonly bytesMax: number; readonly now: Millis },
): Promise<void> {
  const songs: CachedFile[] = [];
  let excess = -OTHERS_SHARE * bytesMax;
  for (const other of await namesIn(folder)) {
    if (other === network) continue;
    const files = await filesIn(join(folder, other));
    if (!left.has(other) && files.every(({ usedAt }) => now - usedAt > ABANDONED_MS)) {
      await rm(join(folder, other), { recursive: true, force: true });
      continue;
    }
    for (const { bytes } of files) excess += bytes;
    if (left.has(other)) continue;
    songs.push(...files.filter(({ path }) => path.endsWith('.chunks')));
    // these can be made again, so they go first
    songs.push(...files.filter(({ path }) => path.endsWith(TRANSCODED)).map((file) => ({ ...file, usedAt: 0 })));
  }
  for (const { path, bytes } of songs.sort((a, b) => a.usedAt - b.usedAt)) {
    if (excess <= 0) return;
    await rm(path, { force: true });
    excess -= bytes;
  }
}

/** The network has another key. Of a song that is under both, the file stays that takes more of the disk. */
export async function moveCache(folder: string, from: string, to: string): Promise<void> {
  const here = await filesIn(join(folder, from));
  if (from === to || here.length === 0) return;
  await mkdir(join(folder, to), { recursive: true });
  const there = new Map((await filesIn(join(folder, to))).map(({ path, bytes }) => [path, bytes]));
  for (const { path, bytes } of here) {
    const target = join(folder, to, basename(path));
    if (bytes >= (there.get(target) ?? 0)) await rename(path, target);
  }
  await rm(join(folder, from), { recursive: true });
}

/** Copies the caches of all networks to another disk, except files that are already up to date there. The caches may
 *  be in use meanwhile, because every chunk is verified when it is read. */
export async function copyCaches(from: string, to: string): Promise<void> {
  for (const network of await cachesIn(from)) {
    await mkdir(join(to, network), { recursive: true });
    for (const { path } of await filesIn(join(from, network))) {
      const target = join(to, network, basename(path));
      const [source, existing] = await Promise.all([path, target].map((each) => stat(each).catch(() => undefined)));
      if (!source || (existing && existing.size >= source.size && existing.mtimeMs > source.mtimeMs)) continue;
      try {
        await copyFile(path, `${target}.new`);
        await rename(`${target}.new`, target);
      } catch (error) {
        await rm(`${target}.new`, { force: true });
        // The song may have just been evicted.
        if (codeOf(error) !== 'ENOENT' || (await stat(path).catch(() => undefined))) throw error;
      }
    }
  }
}

/** Removes the caches in a folder. Anything else that somebody has put there stays. */
export async function removeCaches(folder: string): Promise<void> {
  for (const name of await cachesIn(folder)) await rm(join(folder, name), { recursive: true, force: true });
  await rmdir(folder).catch(() => undefined);
}
