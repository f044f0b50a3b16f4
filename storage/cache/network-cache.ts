// Music of others that this machine keeps for its present network: the cache, and what people pinned. Caches of networks that were
// left wait on the same disk, and count towards the same bound (other-caches.ts).
import { basename, join } from 'node:path';
import { LRUCache } from 'lru-cache';
import { sentenceOf } from '../../lib/errors.ts';
import type { PayloadId, PeerId } from '../../lib/ids.ts';
import type { Log } from '../../lib/log.ts';
import type { WallClock } from '../../lib/time.ts';
import { syncFolder } from '../files/durable.ts';
import type { Database } from '../database.ts';
import { statfs, writeFile } from '../gate/fs.ts';
import type { OpenFiles } from '../open-files.ts';
import { PinStore } from '../pin-store.ts';
import { ChunkCache } from './chunk-cache.ts';
import { CompanionStore } from './companion-store.ts';
import { TranscodedSongs } from './transcoded-songs.ts';
import { moveCache } from './move-caches.ts';
import { bytesOfCaches, OTHERS_SHARE, type Sweep, sweepCaches, USED_FILE } from './other-caches.ts';

export interface NetworkCacheOptions {
  /** The data folder. */
  readonly data: string;
  /** The folder that holds the caches, if it is not the usual one in the data folder. */
  readonly folder?: string | undefined;
  /** Bound of the caches of all networks. */
  readonly bytesMax: number;
  /** Whether nobody chose that bound. The cache then takes no new songs while its disk is nearly full. */
  readonly isDefaultLimit?: boolean;
  readonly database: Database;
  readonly files: OpenFiles;
  readonly log: Log;
}

const DAMAGED_REMEMBERED_MAX = 1_024;
const BYTES_SHARE = 0.1;

export const cachesFolder = ({ data, folder }: Pick<NetworkCacheOptions, 'data' | 'folder'>): string =>
  folder ?? join(data, 'cache');

/** The part of the limit that is left for the current network. */
async function shareOf(network: string, options: NetworkCacheOptions): Promise<number> {
  const othersBytes = await bytesOfCaches(cachesFolder(options), { except: network });
  return Math.max(Math.ceil((1 - OTHERS_SHARE) * options.bytesMax), options.bytesMax - othersBytes);
}

/** @returns a tenth of the space on the caches' disk that is free or cached music. Without the cached music the bound would shrink with
 *  each start. */
export async function defaultCacheBytes(options: Pick<NetworkCacheOptions, 'data' | 'folder'>): Promise<number> {
  const folder = cachesFolder(options);
  // The folder is missing before the first song is cached.
  const { bavail, bsize } = await statfs(folder).catch(() => statfs(options.data));
  return Math.floor(BYTES_SHARE * (bavail * bsize + (await bytesOfCaches(folder))));
}

/** From one network to another, by the hashes of their keys. */
export interface Move {
  readonly from: string;
  readonly to: string;
}

/** The network has another key: its cache and pins are those of the new one now. Music that cannot be moved stays where it was. Done a
 *  second time it moves the rest. @returns whether all of it is there now */
export async function moveNetworkCache({ from, to }: Move, options: NetworkCacheOptions): Promise<boolean> {
  const { database, log } = options;
  try {
    await PinStore.move(database, from, to);
    await moveCache(cachesFolder(options), from, to);
    return true;
  } catch (error) {
    log('trouble', { what: "cannot move this computer's copies to this house; will retry at the next start", why: sentenceOf(error) });
    return false;
  }
}

/** Removes what is too much of the caches of other networks. The one just left loses nothing before the next change or start, so until
 *  then all may take half more than the bound: a change can be undone.
 *  @param network the hash of its key @param left networks that were just left, or whose music is still to be moved */
export async function sweepNetworkCaches(
  { network, fates, left = new Set() }: Pick<Sweep, 'fates' | 'network'> & Partial<Pick<Sweep, 'left'>>,
  { data, folder, bytesMax, log }: NetworkCacheOptions,
  now: WallClock,
): Promise<void> {
  try {
    await sweepCaches(cachesFolder({ data, folder }), { network, left, fates, bytesMax, now });
  } catch (error) {
    log('trouble', { what: 'cannot remove the copies from other houses', why: sentenceOf(error) });
  }
}

export class NetworkCache {
  readonly chunks: ChunkCache;
  /** Pictures and lyrics that lay beside the songs. */
  readonly companions: CompanionStore;
  /** Songs in the formats that music apps asked for. */
  readonly transcoded: TranscodedSongs;
  readonly pins: PinStore;
  /** Set before a switch to another network: the computers whose originals make copies here mere spares. */
  confirmedOwners: readonly PeerId[] = [];
  readonly folder: string;
  /** Whether it is in a folder that a person chose, instead of the data folder. */
  readonly isOnChosenDisk: boolean;

  private constructor(folder: string, parts: Pick<NetworkCache, 'chunks' | 'companions' | 'transcoded' | 'pins' | 'isOnChosenDisk'>) {
    this.isOnChosenDisk = parts.isOnChosenDisk;
    this.folder = folder;
    this.chunks = parts.chunks;
    this.companions = parts.companions;
    this.transcoded = parts.transcoded;
    this.pins = parts.pins;
  }

  /** @param network the hash of its key */
  static async open(network: string, options: NetworkCacheOptions): Promise<NetworkCache> {
    const { database, files, log } = options;
    const folder = join(cachesFolder(options), network);
    const pins = await PinStore.open(database, network);
    /** A disk that dies damages a song in many places, and each song is told of once. */
    const damaged = new LRUCache<PayloadId, true>({ max: DAMAGED_REMEMBERED_MAX });
    const chunks = await ChunkCache.open(
      folder,
      // nothing goes before it is known who else has the songs
      { bytesMax: await shareOf(network, options), isDefaultLimit: options.isDefaultLimit, files, judge: () => 'last' },
      {
        damaged: (payload) => {
          if (!damaged.has(payload)) log('damaged', { payload });
          damaged.set(payload, true);
        },
        trouble: (error) => log('trouble', { what: sentenceOf(error) }),
      },
    );
    const companions = await CompanionStore.open(folder, chunks);
    const transcoded = await TranscodedSongs.open(folder, chunks);
    const isOnChosenDisk = cachesFolder(options) !== cachesFolder({ data: options.data });
    const cache = new NetworkCache(folder, { chunks, companions, transcoded, pins, isOnChosenDisk });
    await cache.#markUsed();
    // The cache's folder may be new. A disk that fails is reported when a song is written.
    await syncFolder(cachesFolder(options)).catch(() => undefined);
    return cache;
  }

  /** Applies a changed limit. */
  async resize(options: NetworkCacheOptions): Promise<void> {
    await this.chunks.resize(await shareOf(basename(this.folder), options), options.isDefaultLimit);
  }

  async close(): Promise<void> {
    await this.chunks.close();
    await this.companions.close();
    await this.#markUsed();
  }

  /** A disk that takes nothing keeps nothing longer either. */
  async #markUsed(): Promise<void> {
    await writeFile(join(this.folder, USED_FILE), this.confirmedOwners.join('\n')).catch(() => undefined);
  }
}
