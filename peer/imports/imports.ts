// The imports that are under way on this computer.
import { createWriteStream } from 'node:fs';
import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { LRUCache } from 'lru-cache';
import { formatBytes } from '../../lib/bytes-text.ts';
import { codeOf, PeerError } from '../../lib/errors.ts';
import { randomId } from '../../lib/ids.ts';
import { IMPORT_FILE_BYTES_MAX } from '../../lib/limits.ts';
import type { Millis } from '../../lib/time.ts';
import { tidy } from '../user-data/playlists/files/entries.ts';
import type { NamedProfile } from '../user-data/profile.ts';
import { Import, type ImportOptions } from './import.ts';
import type { FormatRecord } from './records.ts';

export interface ImportsOptions extends Omit<ImportOptions, 'inTurn'> {
  readonly data: string;
  /** The playlists and rating tags in this computer's music folders. */
  readonly folderRecords: () => AsyncIterable<FormatRecord>;
}

export interface Upload {
  readonly name: string;
  readonly body: Readable;
  /** The size that the client announced; NaN if it didn't. */
  readonly bytes: number;
}

const KEPT_MS: Millis = 30 * 60_000;
/** A large import takes some 50 MB until it expires. */
const IMPORTS_MAX = 4;

export class Imports {
  readonly #options: ImportsOptions;
  readonly #imports = new LRUCache<string, Import>({
    max: IMPORTS_MAX,
    ttl: KEPT_MS,
    ttlAutopurge: true,
    updateAgeOnGet: true,
  });
  readonly #folder: string;
  /** An upload may hold private data that we must not keep, so what a crash left behind is removed first. */
  readonly #cleaned: Promise<void>;
  #turn: Promise<unknown> = Promise.resolve();

  constructor(options: ImportsOptions) {
    this.#options = options;
    this.#folder = join(options.data, 'uploads');
    this.#cleaned = rm(this.#folder, { recursive: true, force: true }).catch(() => undefined);
  }

  create(who: NamedProfile): Import {
    // Two imports of the same plays at once would not see each other's writes.
    const inTurn = <T>(work: () => Promise<T>): Promise<T> => {
      const result = this.#turn.then(work);
      this.#turn = result.catch(() => undefined);
      return result;
    };
    const created = new Import(who, { ...this.#options, inTurn });
    this.#imports.set(created.id, created);
    return created;
  }

  /** @throws PeerError NOT_FOUND */
  get(id: string): Import {
    const found = this.#imports.get(id);
    if (found === undefined) throw new PeerError('NOT_FOUND', 'this import has expired; choose the files again');
    return found;
  }

  addFolders(target: Import): Promise<void> {
    return target.add('Music folders', this.#options.folderRecords());
  }

  /** The file is only on the disk while it is read. A ZIP archive can't be read as it arrives.
   *  @throws PeerError BAD_FILE, DISK_FULL, TOO_LARGE, UNSUPPORTED */
  async upload(target: Import, upload: Upload): Promise<void> {
    const name = tidy(upload.name.split(/[\\/]/).at(-1) as string);
    const checkSize = (bytes: number): void => {
      if (bytes > IMPORT_FILE_BYTES_MAX)
        throw new PeerError('TOO_LARGE', `${name} is larger than ${formatBytes(IMPORT_FILE_BYTES_MAX)}`);
    };
    async function* limited(): AsyncGenerator<Buffer> {
      let bytes = 0;
      for await (const chunk of upload.body.iterator({ destroyOnReturn: false })) {
        checkSize((bytes += (chunk as Buffer).byteLength));
        yield chunk as Buffer;
      }
    }
    checkSize(upload.bytes);
    await this.#cleaned;
    const path = join(this.#folder, randomId());
    try {
      await mkdir(this.#folder, { recursive: true });
      await pipeline(limited, createWriteStream(path, { mode: 0o600 }));
      // The readers and their libraries are only loaded when they are needed.
      const { readExport } = await import('./read-export.ts');
      await target.add(name, readExport({ path, name }));
    } catch (error) {
      if (codeOf(error) === 'ENOSPC')
        throw new PeerError('DISK_FULL', `there is not enough disk space to read ${name}`);
      throw error;
    } finally {
      await rm(path, { force: true });
    }
  }
}
