// The disk as the cache sees it: how much of it is left to take, and whether it can be written at all. Other people's music must never
// fill the disk of one's own database, or nothing that people make could be written. A full or read-only disk stops the caching for a
// while, never the music, and a person reads of it once in an hour.
import { codeOf, messageOf, PeerError } from '../../lib/errors.ts';
import type { Clock, Millis } from '../../lib/time.ts';
import type { CacheFileSystem } from './folder.ts';

/** Left free for the database and its compaction, and for other programs. */
const RESERVE_BYTES_MAX = 256 * 1024 * 1024;
/** Reserve of a small disk. */
const RESERVE_SHARE = 0.1;
/** Pause after a failed write. */
const RETRY_MS: Millis = 60_000;
const REPORT_INTERVAL_MS: Millis = 3_600_000;

interface DiskSpaceOptions {
  readonly fs: Pick<CacheFileSystem, 'statfs'>;
  readonly clock: Pick<Clock, 'now'>;
  /** Bytes that songs have reserved and not written yet. */
  readonly unwritten: () => number;
  readonly tell: (error: PeerError) => void;
}

export class DiskSpace {
  /** Bytes that the cache may still take; less than 0 where it has to give some back. */
  leftBytes = Number.POSITIVE_INFINITY;
  readonly #folder: string;
  readonly #options: DiskSpaceOptions;
  #stoppedAt: Millis = Number.NEGATIVE_INFINITY;
  #reportedAt: Millis = Number.NEGATIVE_INFINITY;

  constructor(folder: string, options: DiskSpaceOptions) {
    this.#folder = folder;
    this.#options = options;
  }

  /** Asks the file system for `leftBytes`. */
  async refresh(): Promise<void> {
    try {
      const { bsize, blocks, bavail } = await this.#options.fs.statfs(this.#folder);
      this.leftBytes =
        bsize * bavail - Math.min(RESERVE_BYTES_MAX, RESERVE_SHARE * bsize * blocks) - this.#options.unwritten();
    } catch {
      // a folder that is missing has no limit: a write to it shows what is wrong
      this.leftBytes = Number.POSITIVE_INFINITY;
    }
  }

  /** Can anything be written now? */
  get isWritable(): boolean {
    return this.#options.clock.now() - this.#stoppedAt >= RETRY_MS;
  }

  /** A write has failed: none is tried for a while. */
  failed(cause: unknown): void {
    this.#stoppedAt = this.#options.clock.now();
    if (['ENOSPC', 'EDQUOT'].includes(codeOf(cause) ?? '')) return this.reportFull();
    const what = `cannot write to ${this.#folder} (${messageOf(cause)}): songs from other computers will play but won't be cached`;
    this.#report(new PeerError('DATA_FOLDER_UNUSABLE', what, { cause }));
  }

  reportFull(): void {
    this.#report(
      new PeerError(
        'DISK_FULL',
        `the disk containing ${this.#folder} is full: songs from other computers will play but won't be cached`,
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
