// Writes many changes in batches, so that other work gets its turn in between.
import { setImmediate } from 'node:timers/promises';
import type { Acknowledgement } from '../../replication/acknowledgement.ts';
import type { Change } from '../../replication/transaction.ts';
import type { Writer } from '../base/writer.ts';

/** Stays below the number of changed songs at which the index reads all plays again. */
const CHANGES_PER_WRITE = 1_500;
/** A few milliseconds of the caller's work. */
const CALLS_PER_TURN = 100;

export class Batches {
  /** The weakest acknowledgement so far; null until something is written. */
  acknowledged: Acknowledgement | null = null;
  readonly #writer: Writer;
  readonly #trailer: () => readonly Change[];
  readonly #pending: Change[] = [];
  #calls = 0;

  /** @param trailer returns the changes that end a batch */
  constructor(writer: Writer, trailer: () => readonly Change[] = () => []) {
    this.#writer = writer;
    this.#trailer = trailer;
  }

  /** The changes of one call stay in one batch. */
  async add(changes: readonly Change[]): Promise<void> {
    for (const change of changes) this.#pending.push(change);
    this.#calls += 1;
    if (Math.max(this.#pending.length, this.#calls) >= CHANGES_PER_WRITE) await this.flush();
    else if (this.#calls % CALLS_PER_TURN === 0) await setImmediate();
  }

  /** Resolves when the changes are shown. */
  async flush(): Promise<void> {
    const changes = [...this.#pending.splice(0), ...this.#trailer()];
    this.#calls = 0;
    if (changes.length === 0) return;
    const acknowledged = await this.#writer.write(changes);
    if (this.acknowledged !== 'local only') this.acknowledged = acknowledged;
    await this.#writer.settled();
  }
}
