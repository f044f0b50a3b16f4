// Where this computer's copies are stored, and how much space they may take. A chosen disk can be disconnected, and
// the data folder stands in for it until it returns.
import { existsSync } from 'node:fs';
import { mkdir, rm, statfs } from 'node:fs/promises';
import { join } from 'node:path';
import { messageOf } from '../../lib/errors.ts';
import { expandHome } from '../../lib/home-path.ts';
import type { Log } from '../../lib/log.ts';
import { cachesFolder } from '../../storage/cache/network-cache.ts';
import { bytesOfCaches, copyCaches } from '../../storage/cache/other-caches.ts';
import type { Settings } from './settings.ts';

const FOLDER_NAME = 'spotify-peer copies';
/** A full copy has no limit of its own, but leaves this much of its disk to other programs. */
const FULL_COPY_RESERVE = { bytes: 2e9, share: 0.05 };

export interface CacheLocationOptions {
  readonly data: string;
  readonly settings: Pick<Settings, 'copies' | 'saveCopies'>;
  readonly cacheBytes: number;
  readonly log: Log;
}

/** The space that a full copy may take in this folder, including what is there already. */
export async function fullCopyBytes(folder: string): Promise<number> {
  await mkdir(folder, { recursive: true });
  const { bavail, blocks, bsize } = await statfs(folder);
  const reserve = Math.min(FULL_COPY_RESERVE.bytes, FULL_COPY_RESERVE.share * blocks * bsize);
  return Math.max(0, Math.floor(bavail * bsize + (await bytesOfCaches(folder)) - reserve));
}

export class CacheLocation {
  /** The limit that was set, whether or not a full copy overrides it. */
  cacheBytes: number;
  /** The folder and the limit that are in effect. */
  folder: string;
  bytesMax: number;
  readonly #options: CacheLocationOptions;
  /** The folder that was chosen while a session was running; null is the default. */
  #next: string | null | undefined;

  constructor(options: CacheLocationOptions) {
    this.#options = options;
    this.folder = this.chosenFolder;
    this.cacheBytes = this.bytesMax = options.cacheBytes;
  }

  /** @param parent a folder that somebody has chosen, or null for the default */
  folderIn(parent: string | null): string {
    return parent === null ? cachesFolder({ data: this.#options.data }) : join(expandHome(parent), FOLDER_NAME);
  }

  get chosenFolder(): string {
    return this.folderIn(this.#options.settings.copies.folder ?? null);
  }

  get isChosen(): boolean {
    return this.#options.settings.copies.folder !== undefined;
  }

  get isMissing(): boolean {
    return this.folder !== this.chosenFolder;
  }

  get isFullCopy(): boolean {
    return this.#options.settings.copies.full === true && !this.isMissing;
  }

  /** Makes the next session use this folder. */
  prepareMove(parent: string | null): void {
    this.#next = parent;
  }

  /** Chooses the folder for a session, and moves any other copies there. Call this while no session is running. */
  async open(): Promise<void> {
    const { settings, log } = this.#options;
    const [parent, fallback] = [this.#next, this.folderIn(null)];
    this.#next = undefined;
    const left = new Set([fallback]);
    try {
      if (parent !== undefined) {
        await copyCaches(this.folder, this.folderIn(parent));
        await settings.saveCopies({ folder: parent ?? undefined });
        left.add(this.folder);
      }
      // A mount point without its disk is an empty folder on the system disk, which must not be filled.
      this.folder = existsSync(this.chosenFolder) ? this.chosenFolder : fallback;
      left.delete(this.folder);
      if (left.has(fallback)) await copyCaches(fallback, this.folder);
      for (const folder of left) await rm(folder, { recursive: true, force: true });
    } catch (error) {
      log('trouble', { what: 'cannot move the copies to their folder', why: messageOf(error) });
    }
    if (this.isMissing)
      log('trouble', { what: `${this.chosenFolder} is missing; connect its disk to use the copies on it` });
    await this.updateLimit();
  }

  async updateLimit(): Promise<void> {
    const fullBytes = this.isFullCopy ? await fullCopyBytes(this.folder).catch(() => 0) : 0;
    this.bytesMax = Math.max(this.cacheBytes, fullBytes);
  }
}
