// Summaries: counts that are saved for the next start. There may be hundreds of thousands of plays, too many to count
// at each start. A summary is saved with the place in each machine's log up to which it counts. The next start reads
// only what was written after that place.
import { checker } from '../../lib/check.ts';
import { decode, encode } from '../../lib/codec.ts';
import { idToBytes, type PeerId } from '../../lib/ids.ts';
import { SUMMARY_BYTES_MAX } from '../../lib/limits.ts';
import { covers, EMPTY_VECTOR, type Vector, vectorFromTuples, vectorToTuples } from '../../lib/protocol/vector.ts';
import type { RegisterId } from '../../storage/operation-batch.ts';
import type { OperationStore } from '../../storage/operation-store.ts';

export interface SummaryOptions {
  readonly store: Pick<OperationStore, 'registersBeyond' | 'saveSummary' | 'summary'>;
  /** How much of each machine's log has arrived here. A summary must count all of that when it is saved. */
  readonly vectors: () => ReadonlyMap<PeerId, Vector>;
}

export interface Summary {
  readonly bytes: Uint8Array;
  /** Keys that were written after the summary, a few hundred at a time. They include the pieces of a download that was
   *  interrupted while it was being merged. */
  readonly since: AsyncIterable<readonly string[]>;
  /** The machines whose writes the summary may include. */
  readonly origins: readonly PeerId[];
}

const check = checker('BAD_OPERATION');

async function* keysOf(registers: AsyncIterable<readonly RegisterId[]>): AsyncGenerator<string[]> {
  for await (const some of registers) yield some.map(({ key }) => key);
}

export class Summaries {
  readonly #options: SummaryOptions;

  constructor(options: SummaryOptions) {
    this.#options = options;
  }

  /** @returns undefined when there is no summary, or when it counts operations that are gone from the logs */
  async read(name: string): Promise<Summary | undefined> {
    const { store, vectors } = this.#options;
    const kept = await store.summary(name);
    if (!kept) return undefined;

    const [tuples, bytes] = check.list(decode(kept, { bytesMax: SUMMARY_BYTES_MAX, code: 'BAD_OPERATION' }), 2);
    const counted = new Map<PeerId, Vector>();
    for (const tuple of check.list(tuples)) {
      const [origin, vector] = check.list(tuple, 2);
      counted.set(check.id<PeerId>(origin), vectorFromTuples(vector));
    }

    const now = vectors();
    if (![...counted].every(([origin, vector]) => covers(now.get(origin) ?? EMPTY_VECTOR, vector))) return undefined;

    return {
      bytes: check.bytes(bytes, { atMost: SUMMARY_BYTES_MAX }),
      since: keysOf(store.registersBeyond(counted)),
      origins: [...counted.keys()],
    };
  }

  /** Saves a summary, unless it is too large. @param pack runs in the same moment in which the vectors are read */
  async save(name: string, pack: () => Uint8Array): Promise<void> {
    const tuples = [...this.#options.vectors()].map(([origin, vector]) => [idToBytes(origin), vectorToTuples(vector)]);
    const kept = encode([tuples, pack()]);
    if (kept.byteLength <= SUMMARY_BYTES_MAX) await this.#options.store.saveSummary(name, kept);
  }
}
