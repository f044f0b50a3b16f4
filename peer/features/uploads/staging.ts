// The temporary files of one unfinished upload. Their sizes say where to continue after a restart.
import { uptime } from 'node:os';
import { dirname, join } from 'node:path';
import { PeerError } from '../../../lib/errors.ts';
import { SerialQueue } from '../../../lib/async/serial-queue.ts';
import { mkdir, open, rm, writeFile } from '../../../storage/gate/fs.ts';
import { STAGING, statsOf } from './disk.ts';
import { stagedPaths, withSlashes } from './names.ts';
import type { UploadRecord } from './records.ts';
import { checkArchiveStart, isArchive, type StagedFile } from './unzip.ts';

export class Staging {
  readonly folder: string;
  readonly files: readonly (StagedFile & { readonly bytes: number; receivedBytes: number })[];
  readonly abort = new AbortController();
  /** The upload's share of the quota. */
  reservedBytes: number;
  readonly #writes = new SerialQueue();

  constructor(root: string, { id, files }: Pick<UploadRecord, 'id' | 'files'>) {
    this.folder = join(root, STAGING, id.slice(-16));
    const staged = stagedPaths(files.map(({ path }) => path));
    this.files = files.map(({ path, bytes, modifiedMs }, i) => ({
      modifiedMs,
      path: withSlashes(path),
      staged: join(this.folder, staged[i] as string),
      bytes,
      receivedBytes: 0,
    }));
    this.reservedBytes = this.missingBytes;
  }

  get missingBytes(): number {
    return this.files.reduce((sum, { bytes, receivedBytes }) => sum + bytes - receivedBytes, 0);
  }

  /** Creates the files, or measures those of an earlier run. @returns when they were last written to */
  async open(): Promise<number> {
    for (const folder of new Set([this.folder, ...this.files.map(({ staged }) => dirname(staged))]))
      if (!(await statsOf(folder))) await mkdir(folder);
    // Writes are not flushed, so a power cut may have left holes in files from before the computer started.
    const bootMs = Date.now() - uptime() * 1000;
    let writtenMs = 0;
    for (const file of this.files) {
      const stats = await statsOf(file.staged);
      if (stats?.size) writtenMs = Math.max(writtenMs, Math.round(stats.mtimeMs));
      if (stats && stats.mtimeMs > bootMs && stats.size <= file.bytes) file.receivedBytes = stats.size;
      else await writeFile(file.staged, '');
    }
    return writtenMs;
  }

  /** Ignores bytes that don't continue the file, so that repeated and late requests do no harm. */
  append({ index, offset, bytes }: Piece): Promise<number> {
    return this.#writes.run(async () => {
      const file = this.files[index];
      if (!file) throw new PeerError('NOT_FOUND', 'the upload has no such file');
      if (offset !== file.receivedBytes || this.abort.signal.aborted) return file.receivedBytes;
      if (offset + bytes.length > file.bytes) throw new PeerError('BAD_USAGE', 'the file is larger than announced');
      if (offset === 0 && isArchive(file)) checkArchiveStart(file, bytes);
      const handle = await open(file.staged, 'r+');
      const { bytesWritten } = await handle.write(bytes, 0, bytes.length, offset).finally(() => handle.close());
      return (file.receivedBytes += bytesWritten);
    });
  }

  async close(): Promise<void> {
    this.abort.abort();
    await this.#writes.settled();
  }

  /** If the disk is unplugged, a later sweep removes the files. */
  async remove(): Promise<void> {
    await this.close();
    await rm(this.folder, { recursive: true, force: true }).catch(() => undefined);
  }
}

/** Some bytes of the upload's file number `index`. */
export interface Piece {
  readonly index: number;
  readonly offset: number;
  readonly bytes: Uint8Array;
}
