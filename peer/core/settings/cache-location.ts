// Where this computer's copies are stored, and how much space they may take. A chosen disk can be disconnected, and
// the data folder stands in for it until it returns.
import { OFFSITE_RATE } from '../../../lib/limits.ts';
import type { Log } from '../../../lib/log.ts';
import { interrupted } from '../../../storage/disks/away.ts';
import { diskProblem } from '../../../storage/disks/disk-error.ts';
import { isStalled } from '../../../storage/files/first-to-read.ts';
import { unlessStalled } from '../../../storage/gate/look-up.ts';
import { makeFolder } from '../../../storage/files/durable.ts';
import { writeNote } from '../../../storage/cache/disk-note.ts';
import { cachesFolder, defaultCacheBytes } from '../../../storage/cache/network-cache.ts';
import { copyCaches, moveCaches } from '../../../storage/cache/move-caches.ts';
import { bytesOfCaches } from '../../../storage/cache/other-caches.ts';
import { roomIn } from '../../../storage/disks/room.ts';
import { type HeldGate, holdGate } from '../../../storage/gate/gates.ts';
import { isPresent, probe } from '../../../storage/gate/presence.ts';
import { cacheModeOf } from '../../backup-disks/storage-mode.ts';
import type { Settings } from './settings.ts';

/** The least default limit in a chosen folder. A stick or card is there for the copies, and a tenth of it would evict
 *  most of them. */
const CHOSEN_FOLDER_BYTES_MIN = 10e9;

export interface CacheLocationOptions {
  readonly data: string;
  readonly settings: Pick<Settings, 'copies' | 'identity' | 'saveCopies'>;
  /** The limit that somebody has set, if any. */
  readonly cacheBytes: number | undefined;
  readonly log: Log;
}

/** The space that a full copy may take in this folder, including what is there already. */
export async function fullCopyBytes(folder: string): Promise<number> {
  await makeFolder(folder, 0o777);
  return Math.max(0, (await roomIn(folder)) + (await bytesOfCaches(folder)));
}

export class CacheLocation {
  /** The limit that somebody has set, if any. */
  chosenBytes: number | undefined;
  /** That limit or else the default, whether or not a full copy overrides it. */
  cacheBytes = 0;
  /** The folder and the limit that are in effect. */
  folder: string;
  bytesMax = 0;
  readonly #options: CacheLocationOptions;
  /** The folder that was chosen while a session was running. */
  #next: string | undefined;
  #held: HeldGate | undefined;
  #isStarting = true;
  /** Why the copies could not be moved when this session began. */
  moveProblem: string | undefined;

  constructor(options: CacheLocationOptions) {
    this.#options = options;
    this.folder = this.chosenFolder;
    this.chosenBytes = options.cacheBytes;
  }

  get defaultFolder(): string {
    return cachesFolder({ data: this.#options.data });
  }

  get chosenFolder(): string {
    return cacheModeOf(this.#options.settings.copies).folder ?? this.defaultFolder;
  }

  get isChosen(): boolean {
    return cacheModeOf(this.#options.settings.copies).folder !== undefined;
  }

  /** Whether the chosen folder couldn't be used when this session began, so that another one stands in for it. */
  get isMissing(): boolean {
    return this.folder !== this.chosenFolder;
  }

  get fullCopy(): boolean {
    return cacheModeOf(this.#options.settings.copies).isFull;
  }

  get isDefaultLimit(): boolean {
    return this.chosenBytes === undefined && !this.fullCopy;
  }

  /** The rate limit of the off-site backup in bytes per second; undefined if that is off, or its disk is missing. */
  get offsiteRate(): number | undefined {
    const { offsite, offsiteBytesPerSecond = OFFSITE_RATE.default } = this.#options.settings.copies;
    return offsite && !this.isMissing ? offsiteBytesPerSecond : undefined;
  }

  /** Whether the disk has been away during this session, so that the cache may not match it. */
  get wasInterrupted(): boolean {
    return !this.isMissing && this.#held !== undefined && interrupted.has(this.#held.gate);
  }

  /** Whether the chosen folder can be used now. A disk that is in use and has given no trouble isn't woken. */
  async isConnected({ thorough = this.isMissing || this.wasInterrupted } = {}): Promise<boolean> {
    if (!this.isChosen) return true;
    const folder = this.chosenFolder;
    try {
      await probe(folder);
      if (!thorough || (await isPresent(folder))) return true;
      // Unlike a dead mount, a folder that somebody has emptied can be written to.
      await writeNote(folder, this.#options.settings.identity.peer);
      return await isPresent(folder);
    } catch {
      return false;
    }
  }

  close(): void {
    this.#held?.release();
  }

  /** Watches the chosen disk (storage/gate/gate.ts), and notes for `wasInterrupted` if it goes away. */
  #holdGate(): HeldGate | undefined {
    if (!this.isChosen) return undefined;
    const { gate, release } = holdGate(this.chosenFolder);
    interrupted.delete(gate);
    const stopListening = gate.onChange(() => gate.presence === 'away' && interrupted.add(gate));
    return {
      gate,
      release() {
        stopListening();
        release();
      },
    };
  }

  /** Makes the next session use this folder. */
  prepareMove(folder: string): void {
    this.#next = folder;
  }

  /** Chooses the folder for a session, and moves any other copies there. Call this while no session is running. */
  async open(): Promise<void> {
    const { settings, log } = this.#options;
    const next = this.#next;
    const fallback = this.defaultFolder;
    this.#next = this.moveProblem = undefined;

    const former = this.#held;
    // Copies that remain in these folders are moved to the folder that this session uses.
    const left = new Set([fallback]);
    try {
      if (next !== undefined) {
        await copyCaches(this.folder, next);
        await settings.saveCopies({ folder: next === fallback ? undefined : next });
        left.add(this.folder);
      }

      this.#held = this.#holdGate();
      const delaysStart = (): boolean => this.#isStarting && isStalled(this.chosenFolder);
      const isConnected = (await unlessStalled(this.isConnected({ thorough: true }), delaysStart)) === true;
      this.#isStarting = false;

      // A mount point without its disk is an empty folder on the system disk, which must not be filled.
      this.folder = isConnected ? this.chosenFolder : fallback;
      left.delete(this.folder);
      for (const folder of left) await moveCaches(folder, this.folder);
    } catch (error) {
      this.moveProblem = diskProblem('move the copies to', next ?? this.folder, error);
      log('trouble', { what: this.moveProblem });
    }

    if (former !== this.#held) former?.release();
    // The cache reports a disk that can't be written to.
    if (this.folder !== fallback) await writeNote(this.folder, settings.identity.peer).catch(() => undefined);
    if (this.isMissing)
      log('trouble', { what: `${this.chosenFolder} is missing; connect its disk to use the copies on it` });

    await this.updateLimit();
  }

  async updateLimit(): Promise<void> {
    this.cacheBytes = this.chosenBytes ?? (await this.#defaultBytes());
    const fullBytes = this.fullCopy ? await fullCopyBytes(this.folder).catch(() => 0) : 0;
    this.bytesMax = Math.max(this.cacheBytes, fullBytes);
  }

  async #defaultBytes(): Promise<number> {
    const bytes = await defaultCacheBytes({ data: this.#options.data, folder: this.folder });
    return this.folder === this.defaultFolder ? bytes : Math.max(bytes, CHOSEN_FOLDER_BYTES_MIN);
  }
}
