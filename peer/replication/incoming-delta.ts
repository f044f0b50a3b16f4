// Receives a delta that is sent in one stream: a small one, or a large one from a release before 0.3.
import { codeOf, PeerError } from '../../lib/errors.ts';
import { type NetworkId, type PeerId, randomId } from '../../lib/ids.ts';
import { DELTA_BYTES_MAX } from '../../lib/limits.ts';
import { distance, type Vector } from '../../lib/protocol/vector.ts';
import { operationsOf } from './delta-frames.ts';
import type { Replica } from './replica.ts';
import type { Delta } from './transaction.ts';

/** A delta of more frames than this is put aside on the disk before it is merged. */
const IN_MEMORY_FRAMES = 8;

/** A delta that is being received. It is kept in memory while it is small, and in a file once it grows. Only a whole
 *  delta is applied, and a stream that ends early throws. */
export class IncomingDelta {
  readonly #replica: Replica;
  readonly #origin: PeerId;
  readonly #base: Vector;
  /** The network in which the delta was requested. */
  readonly #network: NetworkId | null;

  constructor(replica: Replica, { origin, base }: Pick<Delta, 'origin' | 'base'>) {
    this.#replica = replica;
    this.#origin = origin;
    this.#base = base;
    this.#network = replica.network;
  }

  /** Receives and applies the delta. @returns the number of its operations */
  async take(vector: Vector, frames: AsyncGenerator<Uint8Array>): Promise<number> {
    const network = this.#network;
    const small: Uint8Array[] = [];
    for (let next = await frames.next(); !next.done; next = await frames.next()) {
      small.push(next.value);
      if (small.length > IN_MEMORY_FRAMES) return this.#large(vector, small, frames, network);
    }

    const operations = small.flatMap((frame) => operationsOf(this.#origin, frame));
    await this.#replica.apply({ origin: this.#origin, base: this.#base, vector, operations }, network);
    return operations.length;
  }

  async #large(
    vector: Vector,
    begun: readonly Uint8Array[],
    rest: AsyncGenerator<Uint8Array>,
    network: NetworkId | null,
  ): Promise<number> {
    const name = randomId();
    const writer = await this.#replica.aside.create(name);
    const total = distance(this.#base, vector);
    let bytes = 0;
    let operations = 0;
    let pieces = 0;

    const add = async (frame: Uint8Array): Promise<void> => {
      bytes += frame.byteLength;
      if (bytes > DELTA_BYTES_MAX) throw new PeerError('TOO_LARGE', 'one computer has more data than can be synced');
      // Each frame is decoded here, so that a malformed operation is found before anything is merged.
      operations += operationsOf(this.#origin, frame).length;
      await writer.add(frame);
      this.#replica.transfers.report(this.#origin, { done: operations, total });
    };

    try {
      for (const frame of begun) await add(frame);
      for await (const frame of rest) await add(frame);
      pieces = await writer.finish();
    } finally {
      await writer.close();
    }

    try {
      await this.#replica.merge({ origin: this.#origin, base: this.#base, vector }, { aside: name, pieces, network });
    } catch (error) {
      // A stale delta is refused before the merge begins, so its file can go. A merge that a disk error has interrupted
      // needs the file, to continue at the next start.
      if (codeOf(error) === 'STALE_DELTA') await this.#replica.aside.remove(name);
      throw error;
    }
    return operations;
  }
}
