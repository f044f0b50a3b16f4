// An index that finds the audio of which a file may be a damaged form, in a few look-ups however large the library is.
//
//     clues   clue -> payload ids, the latest first; the empty key marks that the older files have been indexed
//
// A clue is the hash of one of a few chunks, or a file's size and name, which also work if its audio can't be found.
import { basename } from 'node:path';
import { hex, ID_BYTES, idToBytes, type PayloadId } from '../../lib/ids.ts';
import { chunkHashes, withoutRepeats } from '../../lib/music/chunk-hashes.ts';
import { type Batch, type Database, type Section, section, written } from '../database.ts';
import type { KnownFile } from '../scanner/known-file.ts';

/** The chunks that serve as clues. Damage rarely hits all three, and a file that was cut short keeps the first ones. */
const SAMPLED_CHUNKS = [0, 8, -1];
const CLUE_DIGITS = 16;
/** All episodes of a podcast may begin alike. The limit keeps them from being compared with each other. */
const PAYLOADS_PER_CLUE_MAX = 3;
const CLUES_PER_WRITE = 2_048;
const COMPLETE_KEY = '';

export const clueOfFile = ({ sizeBytes, path }: Pick<KnownFile, 'sizeBytes' | 'path'>): string =>
  `${sizeBytes} ${basename(path)}`;

export function cluesOfAudio(manifest: Uint8Array): string[] {
  const hashes = withoutRepeats(chunkHashes(manifest));
  return SAMPLED_CHUNKS.flatMap((index) => hashes.at(index)?.slice(0, CLUE_DIGITS) ?? []);
}

export class AudioClues {
  readonly #database: Database;
  readonly #rows: Section;

  constructor(database: Database) {
    this.#database = database;
    this.#rows = section(database, 'clues');
  }

  /** Reads synchronously, because a scan asks for every file, and LevelDB answers most misses from memory. */
  payloadsOf(clue: string): PayloadId[] {
    const row = this.#database.getSync(this.#rows.prefix + clue) ?? new Uint8Array();
    const length = Math.floor(row.byteLength / ID_BYTES);
    return Array.from({ length }, (_, i) => hex(row.subarray(i * ID_BYTES, (i + 1) * ID_BYTES)) as PayloadId);
  }

  /** Collects changes for one batch. */
  change(): ClueChanges {
    return new ClueChanges(this, this.#rows.prefix);
  }

  /** Indexes the files that were stored before there was an index, unless that has been done. */
  async complete(stored: AsyncIterable<readonly [PayloadId, readonly string[]]>): Promise<void> {
    if (await this.#rows.has(COMPLETE_KEY)) return;

    let changes = this.change();
    for await (const [payload, clues] of stored) {
      changes.add(payload, clues);
      if (changes.size < CLUES_PER_WRITE) continue;
      await written(this.#database, () => changes.putIn(this.#database.batch()).write());
      changes = this.change();
    }

    const last = changes.putIn(this.#database.batch()).put(this.#rows.prefix + COMPLETE_KEY, new Uint8Array());
    await written(this.#database, () => last.write());
  }
}

export class ClueChanges {
  readonly #clues: AudioClues;
  readonly #prefix: string;
  readonly #changed = new Map<string, readonly PayloadId[]>();

  constructor(clues: AudioClues, prefix: string) {
    this.#clues = clues;
    this.#prefix = prefix;
  }

  get size(): number {
    return this.#changed.size;
  }

  add(payload: PayloadId, clues: readonly string[]): void {
    for (const clue of clues)
      this.#changed.set(clue, [payload, ...this.#others(clue, payload)].slice(0, PAYLOADS_PER_CLUE_MAX));
  }

  remove(payload: PayloadId, clues: readonly string[]): void {
    for (const clue of clues) this.#changed.set(clue, this.#others(clue, payload));
  }

  putIn(batch: Batch): Batch {
    for (const [clue, payloads] of this.#changed) {
      if (payloads.length > 0) batch.put(this.#prefix + clue, Buffer.concat(payloads.map(idToBytes)));
      else batch.del(this.#prefix + clue);
    }
    return batch;
  }

  #others(clue: string, payload: PayloadId): PayloadId[] {
    return (this.#changed.get(clue) ?? this.#clues.payloadsOf(clue)).filter((each) => each !== payload);
  }
}
