// The earlier descriptions of files that were retagged, while this computer's copies of them still have the earlier
// tags. No register (replicated value) holds these descriptions any more, so they are saved here to survive a crash.
//
// <network hash> <owner> <holding key> -> the register's last value
import type { PeerId } from '../../lib/ids.ts';
import type { Value } from '../../lib/protocol/operation.ts';
import { type Database, type Section, section, written } from '../database.ts';

export interface WithdrawnDescription {
  readonly owner: PeerId;
  readonly key: string;
  readonly value: Value;
}

export class WithdrawnDescriptions {
  readonly #database: Database;
  readonly #network: string;

  constructor(database: Database, network: string) {
    this.#network = network;
    this.#database = database;
  }

  get #rows(): Section {
    return section(this.#database, 'withdrawn');
  }

  async all(): Promise<WithdrawnDescription[]> {
    const rows = await this.#rows.iterator({ gt: `${this.#network} `, lt: `${this.#network}!` }).all();
    return rows.map(([row, value]) => {
      const [, owner, key = ''] = row.split(' ');
      return { owner: owner as PeerId, key, value };
    });
  }

  async update({
    add = [],
    remove = [],
  }: Partial<Record<'add' | 'remove', readonly WithdrawnDescription[]>>): Promise<void> {
    if (add.length + remove.length === 0) return;
    await written(this.#database, () => {
      const rowOf = ({ owner, key }: WithdrawnDescription): string =>
        `${this.#rows.prefix}${this.#network} ${owner} ${key}`;
      const batch = this.#database.batch();
      for (const description of remove) batch.del(rowOf(description));
      for (const description of add) batch.put(rowOf(description), description.value);
      return batch.write({ sync: add.length > 0 });
    });
  }
}
