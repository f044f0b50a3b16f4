// Fetches large deltas in parts, resumes them after an interruption, and tracks their progress. A delta is the
// operations of one origin (the peer that wrote them) that this peer lacks. No part is applied by itself: the parts are
// merged together once they reach the sender's vector.
// "Why it converges" in docs/internals/PROTOCOL.md explains why parts from different moments and peers add up.
import { codeOf, PeerError } from '../../lib/errors.ts';
import type { NetworkId, PeerId } from '../../lib/ids.ts';
import { DELTA_BYTES_MAX, PART_POSITIONS_MAX } from '../../lib/limits.ts';
import type { Operation } from '../../lib/protocol/operation.ts';
import { covers, distance, EMPTY_VECTOR, joined, type Vector } from '../../lib/protocol/vector.ts';
import type { Download, SavedDownload } from '../../storage/stores/delta-file.ts';
import { downloadName, type Downloads, piecesOf } from '../../storage/stores/incoming-deltas.ts';
import type { Merging } from '../../storage/operation-batch.ts';
import { type AskForPart, fetchPart, nextEpochs } from './parts.ts';
import type { Delta } from './transaction.ts';

/** A delta of more operations than this is fetched in parts and written to disk before it is merged. */
export const IN_MEMORY_OPERATIONS = 2_048;
/** How often a sender that lags behind the parts received so far is passed over before the transfer starts again. It
 *  is asked about once a second and usually catches up sooner, unless the only peer that had more is gone. */
export const LAGGING_ATTEMPTS_MAX = 20;

export interface TransferProgress {
  readonly origin: PeerId;
  readonly stage: 'receiving' | 'saving';
  /** Both count positions in the origin's log, including those of superseded operations. */
  readonly done: number;
  readonly total: number;
}

/** The parts of the replica that transfers need. */
interface Receiver {
  readonly network: NetworkId | null;
  readonly networks: ReadonlySet<NetworkId>;
  readonly merging: Merging | null;
  vector(origin: PeerId): Vector;
  apply(delta: Delta, network: NetworkId | null): Promise<void>;
  merge(
    delta: Omit<Delta, 'operations'>,
    file: Pick<Merging, 'aside' | 'pieces'> & Pick<Download, 'network'>,
  ): Promise<void>;
}

export class Transfers {
  readonly #replica: Receiver;
  readonly #downloads: Downloads;
  readonly #onProgress: () => void;
  readonly #active = new Set<PeerId>();
  /** For each origin, the number of attempts in a row whose sender lagged behind the parts received so far. */
  readonly #passedOver = new Map<PeerId, number>();
  readonly #receiving = new Map<PeerId, TransferProgress>();

  /** @param onProgress called when more has been received */
  constructor(replica: Receiver, downloads: Downloads, onProgress: () => void) {
    this.#onProgress = onProgress;
    this.#replica = replica;
    this.#downloads = downloads;
  }

  get isBusy(): boolean {
    return this.#active.size > 0 || this.#replica.merging !== null;
  }

  get progress(): TransferProgress | null {
    const { merging } = this.#replica;
    if (!merging) return [...this.#receiving.values()][0] ?? null;
    const { origin, vector, done, pieces } = merging;
    const total = distance(this.#replica.vector(origin), vector);
    return { origin, stage: 'saving', done: Math.floor((total * done) / pieces), total };
  }

  /** Runs the only transfer of an origin. A pull that timed out may still be running when the next one begins.
   *  @throws PeerError BUSY */
  async exclusively<T>(origin: PeerId, transfer: () => Promise<T>): Promise<T> {
    if (this.#active.has(origin) || this.#replica.merging?.origin === origin)
      throw new PeerError('BUSY', 'this origin is already being transferred');
    this.#active.add(origin);
    try {
      return await transfer();
    } finally {
      this.#active.delete(origin);
      this.#receiving.delete(origin);
    }
  }

  #report(origin: PeerId, { done, total }: Pick<TransferProgress, 'done' | 'total'>): void {
    this.#receiving.set(origin, { origin, stage: 'receiving', done, total });
    this.#onProgress();
  }

  /** Returns the interrupted transfer of an origin, or deletes it if it no longer fits what the replica holds. */
  async resumable(origin: PeerId): Promise<SavedDownload | undefined> {
    const saved = await this.#downloads.saved(origin);
    if (!saved) return undefined;

    const held = this.#replica.vector(origin);
    const isSameNetwork = saved.network === null || this.#replica.networks.has(saved.network);
    if (isSameNetwork && covers(held, saved.base) && !covers(held, saved.target)) return saved;
    await this.#downloads.remove(origin);
    return undefined;
  }

  /** Fetches and merges everything of `origin` that the other peer holds. Call it within `exclusively`.
   *  @returns the number of operations merged */
  async fetch(origin: PeerId, ask: AskForPart, positions = PART_POSITIONS_MAX): Promise<number> {
    let saved = await this.resumable(origin);
    const held = this.#replica.vector(origin);
    let download: Download = saved ?? {
      network: this.#replica.network,
      base: held,
      reached: held,
      target: EMPTY_VECTOR,
    };
    let unsaved: readonly Operation[] = [];
    do {
      const { base, reached, target } = download;
      if (saved) this.#report(origin, { done: distance(base, reached), total: distance(base, target) });

      const known = target.size > 0 ? target : base;
      const part = await fetchPart(ask, { origin, known, after: nextEpochs(reached, target), positions });
      // An operation that an earlier part left out was superseded by one that this sender may not have.
      if (!covers(part.vector, target)) return this.#passOver(origin);
      this.#passedOver.delete(origin);

      download = { ...download, reached: joined(reached, part.reached), target: part.vector };
      unsaved = unsaved.concat(part.operations);

      if (!saved && unsaved.length < Math.min(positions, IN_MEMORY_OPERATIONS)) continue;
      saved = await this.#downloads.append(origin, download, unsaved);
      unsaved = [];
      if (saved.bytes > DELTA_BYTES_MAX)
        throw new PeerError('TOO_LARGE', 'one computer has more data than can be synced');
    } while (!covers(download.reached, download.target));

    const delta = { origin, base: download.base, vector: download.target };
    if (saved) await this.#merge(delta, saved);
    else await this.#replica.apply({ ...delta, operations: unsaved }, download.network);
    return saved?.operations ?? unsaved.length;
  }

  async #merge(delta: Omit<Delta, 'operations'>, saved: SavedDownload): Promise<void> {
    const { origin, vector } = delta;
    const pieces = piecesOf(saved);
    // Damage that is found during the merge would stop all writes until the next start.
    if (!(await this.#downloads.isWhole({ origin, vector, pieces })))
      throw new PeerError('BAD_FILE', 'some of the received data was damaged on disk and will be fetched again');

    try {
      await this.#replica.merge(delta, { aside: downloadName(origin), pieces, network: saved.network });
    } catch (error) {
      if (codeOf(error) === 'STALE_DELTA') await this.#downloads.remove(origin);
      throw error;
    }
  }

  async #passOver(origin: PeerId): Promise<never> {
    const attempts = (this.#passedOver.get(origin) ?? 0) + 1;
    this.#passedOver.set(origin, attempts);
    if (attempts >= LAGGING_ATTEMPTS_MAX) await this.#downloads.remove(origin);
    throw new PeerError('BUSY', 'this computer is behind the parts received so far');
  }
}
