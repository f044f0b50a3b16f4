// Caches of networks that this machine has left: a folder each, kept for whoever comes back. Nobody reads them, so only files are
// looked at.
import { basename, join } from 'node:path';
import type { PayloadId } from '../../lib/ids.ts';
import type { Millis } from '../../lib/time.ts';
import { readdir, rm, stat } from '../gate/fs.ts';
import { isDiskFault } from '../gate/presence.ts';
import type { Evictable } from './entry.ts';
import { eachOf } from './folder.ts';
import { CACHE_NAME } from './move-caches.ts';
import { CHUNKS, namesOfSongs, payloadOfName } from './stored-copies.ts';
import { TRANSCODED } from './transcoded-songs.ts';

/** Written at each start and stop, so that its time says when the network was left. After a switch to another network,
 *  it lists the computers whose originals were confirmed. */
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

async function filesIn(folder: string): Promise<CachedFile[]> {
  const files: CachedFile[] = [];
  await eachOf(await namesIn(folder), async (name) => {
    const path = join(folder, name);
    const facts = await stat(path).catch((error: unknown) =>
      // A file whose age is unknown must not make its cache look abandoned.
      isDiskFault(error) ? { blocks: 0, mtimeMs: Number.MAX_SAFE_INTEGER } : undefined,
    );
    if (facts) files.push({ path, bytes: facts.blocks * STAT_BLOCK_BYTES, usedAt: facts.mtimeMs });
  });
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

export type Fate = Evictable | 'last';

export interface Sweep {
  /** The current network. */
  readonly network: string;
  /** Networks that count towards the limit, but lose nothing yet. */
  readonly left: ReadonlySet<string>;
  /** The fates of the songs in each other cache. Songs that have none are kept. */
  readonly fates: ReadonlyMap<string, ReadonlyMap<PayloadId, Fate>>;
  readonly bytesMax: number;
  readonly now: Millis;
}

/** Removes what is not to be kept from caches that nobody has used for 30 days. The other caches lose their least
 *  recently used spare copies until all fit into their share. */
export async function sweepCaches(folder: string, { network, left, fates, bytesMax, now }: Sweep): Promise<void> {
  const spares: CachedFile[] = [];
  let excess = -OTHERS_SHARE * bytesMax;
  for (const other of await namesIn(folder)) {
    if (other === network || !(CACHE_NAME.test(other) || fates.has(other) || left.has(other))) continue;
    const fateOf = (name: string): Fate => fates.get(other)?.get(payloadOfName(name)) ?? 'last';
    let files = await filesIn(join(folder, other));
    if (!left.has(other) && files.every(({ usedAt }) => now - usedAt > ABANDONED_MS)) {
      await removeAbandoned(join(folder, other), fateOf);
      files = await filesIn(join(folder, other));
    }
    for (const { bytes } of files) excess += bytes;
    if (left.has(other)) continue;
    spares.push(...files.filter(({ path }) => path.endsWith(CHUNKS) && fateOf(basename(path)) === 'spare'));
    // these can be made again, so they go first
    spares.push(...files.filter(({ path }) => path.endsWith(TRANSCODED)).map((file) => ({ ...file, usedAt: 0 })));
  }
  for (const { path, bytes } of spares.sort((a, b) => a.usedAt - b.usedAt)) {
    if (excess <= 0) return;
    await rm(path, { force: true });
    excess -= bytes;
  }
}

async function removeAbandoned(cache: string, fateOf: (name: string) => Fate): Promise<void> {
  // A folder that can't be listed is left alone.
  const names = await readdir(cache).catch(() => undefined);
  if (names === undefined) return;
  const kept = new Set(names.filter((name) => name.endsWith(CHUNKS) && fateOf(name) === 'last').map(payloadOfName));
  if (kept.size === 0) return rm(cache, { recursive: true, force: true });
  const needed = new Set([USED_FILE, ...namesOfSongs(names, kept)]);
  for (const name of names) if (!needed.has(name)) await rm(join(cache, name), { recursive: true, force: true });
}
