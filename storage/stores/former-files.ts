// Remembers the last file of each payload that has left this computer, for as long as the trash keeps its song. A move
// to another disk looks like a deletion, and its new files may be read hours or a restart later.
//
//     former-files   payload -> [time of its removal, path, its row in `files`, its row in `cues` or null]
import { checker } from '../../lib/check.ts';
import { decode, encode } from '../../lib/codec.ts';
import type { PayloadId } from '../../lib/ids.ts';
import { TRASH_KEPT_MS } from '../../lib/limits.ts';
import type { Clock } from '../../lib/time.ts';
import { type Batch, type Database, type Section, section } from '../database.ts';
import type { KnownFile } from '../scanner/known-file.ts';
import { decodeCue, decodeFile, decodePath, encodeCue, encodeFile, encodePath, ifReadable } from './file-rows.ts';

const check = checker('BAD_FILE');

const fieldsOf = (row: Uint8Array): readonly unknown[] =>
  check.list(decode(row, { bytesMax: row.byteLength, code: 'BAD_FILE' }), 4);

function fileIn(row: Uint8Array): KnownFile {
  const [, path, fileRow, cueRow] = fieldsOf(row);
  const { file } = decodeFile(decodePath(path), check.bytes(fileRow, { atMost: row.byteLength }));
  return file.description && cueRow instanceof Uint8Array
    ? { ...file, cue: decodeCue(file.description, cueRow) }
    : file;
}

export class FormerFiles {
  readonly #rows: Section;
  readonly #clock: Pick<Clock, 'wall'>;

  constructor(database: Database, clock: Pick<Clock, 'wall'>) {
    this.#rows = section(database, 'former-files');
    this.#clock = clock;
  }

  async get(payload: PayloadId): Promise<KnownFile | undefined> {
    const row = await this.#rows.get(payload);
    return row && ifReadable(() => fileIn(row));
  }

  put(batch: Batch, payload: PayloadId, file: KnownFile): void {
    const cue = file.cue ? encodeCue(file.cue) : null;
    const row = encode([Math.round(this.#clock.wall()), encodePath(file.path), encodeFile(file), cue]);
    batch.put(this.#rows.prefix + payload, row);
  }

  delete(batch: Batch, payload: PayloadId): void {
    batch.del(this.#rows.prefix + payload);
  }

  /** Yields the payloads whose time is over, or whose row can't be read. */
  async *expired(): AsyncGenerator<PayloadId> {
    const oldestMs = this.#clock.wall() - TRASH_KEPT_MS;
    for await (const [payload, row] of this.#rows.iterator()) {
      const removedAtMs = ifReadable(() => check.count(fieldsOf(row)[0])) ?? 0;
      if (removedAtMs < oldestMs) yield payload as PayloadId;
    }
  }
}
