// Tracks how much disk space the cache may use, and whether the disk is writable. Cached music must never fill the disk
// that holds the database, or no user data could be saved. A full or read-only disk pauses caching but never playback,
// and is reported at most once an hour.
import type { StatsFs } from 'node:fs';
import { codeOf, PeerError } from '../../lib/errors.ts';
import type { Clock, Millis } from '../../lib/time.ts';
import { DiskAway } from '../disks/away.ts';
import { diskProblem, FAT_LIMIT, isFolderFull } from '../disks/disk-error.ts';
import { isDiskFault } from '../gate/presence.ts';
import type { CacheFileSystem } from './folder.ts';

/** Left free for the database and its compaction, and for other programs. */
const RESERVE_BYTES_MAX = 256 * 1024 * 1024;
/** The fraction of a small disk that is left free. */
const RESERVE_SHARE = 0.1;
/** Unless somebody chose its limit, the cache takes no new songs while less than this fraction of the disk is free. */
const NEARLY_FULL_SHARE = 0.05;
/** Pause after a failed write. */
const RETRY_MS: Millis = 60_000;
const REPORT_INTERVAL_MS: Millis = 3_600_000;
/** This much free space isn't used up within a second, so the file system needn't be asked again for each song. */
const PLENTY = { bytes: 4e9, forMs: 1_000 };

/** The free space of a disk, less the reserve. */
export const usableBytes = ({ bsize, blocks, bavail }: Record<'bsize' | 'blocks' | 'bavail', number>): number =>
  bsize * bavail - Math.min(RESERVE_BYTES_MAX, RESERVE_SHARE * bsize * blocks);

interface DiskSpaceOptions {
  readonly fs: Pick<CacheFileSystem, 'statfs'>;
  readonly clock: Pick<Clock, 'now'>;
  /** Bytes that songs have reserved but not yet written. */
  readonly unwritten: () => number;
  readonly tell: (error: PeerError) => void;
}

export class DiskSpace {
  /** Bytes that the cache may still use; negative if it has to free some. */
  leftBytes = Number.POSITIVE_INFINITY;
  isDefaultLimit = false;
  readonly #folder: string;
  readonly #options: DiskSpaceOptions;
  #measured: StatsFs | undefined;
  #measuredAt: Millis = Number.NEGATIVE_INFINITY;
  #stoppedAt: Millis = Number.NEGATIVE_INFINITY;
  #reportedAt: Millis = Number.NEGATIVE_INFINITY;

  constructor(folder: string, options: DiskSpaceOptions) {
    this.#folder = folder;
    this.#options = options;
  }

  /** Updates `leftBytes` from the file system. */
  async refresh(): Promise<void> {
    const now = this.#options.clock.now();
    if (this.leftBytes >= PLENTY.bytes && now - this.#measuredAt < PLENTY.forMs) return;
    try {
      const disk = await this.#options.fs.statfs(this.#folder);
      [this.#measured, this.#measuredAt] = [disk, now];
      this.leftBytes = usableBytes(disk) - this.#options.unwritten();
    } catch (error) {
      if (isDiskFault(error)) return;
      // A missing folder sets no limit. The next write will report what is wrong.
      this.leftBytes = Number.POSITIVE_INFINITY;
    }
  }

  /** Whether the disk is too full for new songs. Unlike the reserve, this never removes one that is there. */
  get isNearlyFull(): boolean {
    if (!this.isDefaultLimit || this.#measured === undefined) return false;
    const { bsize, blocks, bavail } = this.#measured;
    const takenSince = usableBytes(this.#measured) - this.leftBytes;
    return bsize * bavail - takenSince < NEARLY_FULL_SHARE * bsize * blocks;
  }

  /** False during the pause after a failed write. */
  get isWritable(): boolean {
    return this.#options.clock.now() - this.#stoppedAt >= RETRY_MS;
  }

  /** Records a failed write, which pauses writing for a while. */
  failed(cause: unknown): void {
    this.#stoppedAt = this.#options.clock.now();
    // A disk that is away is reported elsewhere, when the cache falls back to the data folder.
    if (cause instanceof DiskAway) return;
    if (isFolderFull(cause, this.#measured))
      return this.#report(new PeerError('DISK_FULL', `cannot add copies to ${this.#folder}: ${FAT_LIMIT}`));
    if (['ENOSPC', 'EDQUOT'].includes(codeOf(cause) ?? '')) return this.reportFull();
    const what = `${diskProblem('write to', this.#folder, cause)}: songs from other computers will play but won't be copied`;
    this.#report(new PeerError('DATA_FOLDER_UNUSABLE', what, { cause }));
  }

  reportFull(): void {
    this.#report(
      new PeerError(
        'DISK_FULL',
        `the disk containing ${this.#folder} is full: songs from other computers will play but won't be copied`,
      ),
    );
  }

  #report(error: PeerError): void {
    const now = this.#options.clock.now();
    if (now - this.#reportedAt < REPORT_INTERVAL_MS) return;
    this.#reportedAt = now;
    this.#options.tell(error);
  }
}
