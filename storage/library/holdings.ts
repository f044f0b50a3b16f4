// Reads from the database what the registers say about encodings: who has which files, and who has cached them.
// A holding is one computer's description of one of its files.
import type { FileId, PayloadId, PeerId, SongId } from '../../lib/ids.ts';
import {
  copyKey,
  decodeCopy,
  decodeHolding,
  descriptionKey,
  isGoneKey,
  parseCopyKey,
  parseDescriptionKey,
} from '../../lib/music/song.ts';
import { answeredUntil, forgottenAt, forgottenPeer, HERE_KEY, replacementIn } from '../../lib/protocol/forget.ts';
import type { Operation } from '../../lib/protocol/operation.ts';
import type { RegisterId } from '../operation-batch.ts';
import { registerRow } from '../operation-rows.ts';
import type { OperationStore } from '../operation-store.ts';
import type { Copy, Holding } from './song-view.ts';

export interface CopyRegister {
  readonly payload: PayloadId;
  readonly peer: PeerId;
  /** Undefined if the machine no longer has a copy. */
  readonly files: readonly FileId[] | undefined;
}

export function copyIn({ origin, key, value }: Operation): CopyRegister | undefined {
  const payload = parseCopyKey(key);
  return payload && { payload, peer: origin, files: value ? decodeCopy(value) : undefined };
}

export class Holdings {
  readonly #store: OperationStore;
  /** The computers that someone has said will not return. Set by `readForgotten`. */
  forgotten: readonly PeerId[] = [];
  /** The computer that was named as the replacement of a forgotten one, if any. Set by `readForgotten`. */
  replacedBy: ReadonlyMap<PeerId, PeerId | undefined> = new Map();

  constructor(store: OperationStore) {
    this.#store = store;
  }

  /** Searches for the holdings of one encoding. They include cue tracks and deleted files. */
  async of(audio: SongId): Promise<Holding[]> {
    const holdings: Holding[] = [];
    for await (const some of this.#store.registers(`holding/${audio}/`)) holdings.push(...this.#decode(some));
    return this.#withoutReplaced(holdings);
  }

  /** Reads registers by name, which takes a tenth of the time of searching for them. */
  async named(registers: readonly RegisterId[]): Promise<ReadonlyMap<SongId, readonly Holding[]>> {
    const rows = new Map(registers.map((register) => [registerRow(register), register]));
    const inOrder = [...rows.keys()].sort().map((row) => rows.get(row) as RegisterId);
    const holdings = new Map<SongId, Holding[]>();
    const operations = await this.#store.held(inOrder);
    for (const holding of this.#decode(operations)) append(holdings, holding.description.song, holding);
    if (this.forgotten.length === 0) return holdings;

    for (const [audio, some] of holdings) holdings.set(audio, this.#withoutReplaced(some));
    // A song that is shared again regains the holdings that were dropped, whose registers the caller can't name.
    for (const operation of operations) {
      const ids = operation?.value === null && isGoneKey(operation.key) && parseDescriptionKey(operation.key);
      if (ids) holdings.set(ids.song, await this.of(ids.song));
    }
    return holdings;
  }

  /** The holdings of every encoding that anybody ever had, in the order of their ids. */
  async *all(): AsyncGenerator<readonly [SongId, readonly Holding[]]> {
    let current: SongId | undefined;
    let holdings: Holding[] = [];
    for await (const operations of this.#store.registers('holding/')) {
      for (const operation of operations) {
        const audio = parseDescriptionKey(operation.key)?.song;
        if (!audio) continue;
        if (audio !== current) {
          if (current) yield [current, this.#withoutReplaced(holdings)];
          current = audio;
          holdings = [];
        }
        holdings.push(...this.#decode([operation]));
      }
    }
    if (current) yield [current, this.#withoutReplaced(holdings)];
  }

  async copiesOf(payload: PayloadId): Promise<Copy[]> {
    const copies: Copy[] = [];
    for await (const operations of this.#store.registers(`${copyKey(payload)}\0`)) {
      for (const { peer, files } of operations.flatMap((operation) => copyIn(operation) ?? []))
        if (files && !this.forgotten.includes(peer)) copies.push({ peer, files: files.toSorted() });
    }
    return copies;
  }

  /** Updates `forgotten` and `replacedBy`. A computer P is forgotten while somebody's register `forget/P` is newer
   *  than the time up to which P has answered in its own register `here`. */
  async readForgotten(): Promise<readonly PeerId[]> {
    const forgets = new Map<PeerId, Operation[]>();
    for await (const operations of this.#store.registers('forget/')) {
      for (const operation of operations) {
        const peer = forgottenPeer(operation.key);
        if (peer) append(forgets, peer, operation);
      }
    }
    const forgotten: PeerId[] = [];
    const replacedBy = new Map<PeerId, PeerId | undefined>();
    for (const [peer, operations] of forgets) {
      const [here] = await this.#store.held([{ origin: peer, key: HERE_KEY }]);
      if (answeredUntil(here) < forgottenAt(operations)) forgotten.push(peer);
      const valid = operations.filter(({ lamport }) => lamport > answeredUntil(here));
      const latestFirst = valid.sort((a, b) => b.lamport - a.lamport);
      replacedBy.set(peer, latestFirst.map(replacementIn).find(Boolean));
    }
    this.replacedBy = replacedBy;
    return (this.forgotten = forgotten);
  }

  /** Drops a forgotten computer's files of a song that its replacement has stopped sharing. Their copies would
   *  otherwise keep the song in the library. */
  #withoutReplaced(holdings: Holding[]): Holding[] {
    if (!holdings.some(({ forgotten }) => forgotten)) return holdings;
    const stopped = holdings.filter(({ description }) => description.isLeftOut).map(({ origin }) => origin);

    return holdings.filter(({ origin, description, forgotten }) => {
      if (!forgotten || description.goneAtMs !== undefined) return true;
      return !this.#replacementsOf(origin).some((peer) => stopped.includes(peer));
    });
  }

  /** The computer that replaced a forgotten one, the one that replaced that, and so on. */
  #replacementsOf(peer: PeerId): PeerId[] {
    const chain: PeerId[] = [];
    for (let next = this.replacedBy.get(peer); next && !chain.includes(next); next = this.replacedBy.get(next))
      chain.push(next);
    return chain;
  }

  /** A register that describes nothing readable (a newer version's) is kept and passed on, but not shown. */
  #decode(operations: readonly (Operation | undefined)[]): Holding[] {
    const holdings: Holding[] = [];
    for (const operation of operations) {
      const ids = operation && parseDescriptionKey(operation.key);
      if (!ids || !operation.value) continue;
      const { origin, key, value } = operation;
      try {
        const description = decodeHolding(ids, value);
        // The table finds a register again by its description, so the two have to agree.
        if (descriptionKey(description) !== key) continue;
        holdings.push({ origin, description, ...(this.forgotten.includes(origin) && { forgotten: true }) });
      } catch {
        continue;
      }
    }
    return holdings;
  }
}

function append<K, T>(lists: Map<K, T[]>, key: K, item: T): void {
  const list = lists.get(key);
  if (list) list.push(item);
  else lists.set(key, [item]);
}
