// Songs that people want to have on this machine, by network: they are fetched, and never dropped. Of this machine and not
// replicated: another machine's disk is no business of who listens here.
import { checker } from '../lib/check.ts';
import { decode, encode } from '../lib/codec.ts';
import { idToBytes, isId, type PayloadId, type SongId } from '../lib/ids.ts';
import { PINNED_COLLECTIONS_MAX, PINS_MAX } from '../lib/limits.ts';
import { type Database, type Section, section, written } from './database.ts';
import { type Collection, COLLECTION_KINDS } from '../lib/api/copies.ts';

const ROW_BYTES_MAX = 64;
const check = checker('BAD_FILE');

export class PinStore {
  readonly #database: Database;
  readonly #rows: Section;
  readonly #network: string;
  readonly #pins: Map<SongId, PayloadId>;
  readonly #collections = new Map<string, Collection>();

  private constructor(database: Database, rows: Section, network: string, pins: Map<SongId, PayloadId>) {
    this.#database = database;
    this.#rows = rows;
    this.#network = network;
    this.#pins = pins;
  }

  /** The network has another key: its pins are those of the new one now, on the disk when it resolves. @throws PeerError DISK_FULL, DATA_FOLDER_UNUSABLE */
  static async move(database: Database, from: string, to: string): Promise<void> {
    const sublevel = section(database, 'pins');
    const rows = await sublevel.iterator({ gte: `${from}\0`, lt: `${from}\x01` }).all();
    if (from === to || rows.length === 0) return;
    const batch = database.batch();
    for (const [row, value] of rows) batch.put(to + row.slice(from.length), value, { sublevel }).del(row, { sublevel });
    await written(database, () => batch.write({ sync: true }));
  }

  /** @param network the hash of its key */
  static async open(database: Database, network: string): Promise<PinStore> {
    const rows = section(database, 'pins');
    const pins = new Map<SongId, PayloadId>();
    const store = new PinStore(database, rows, network, pins);
    for await (const [row, value] of rows.iterator({ gte: `${network}\0`, lt: `${network}\x01`, limit: PINS_MAX + PINNED_COLLECTIONS_MAX })) {
      const song = row.slice(network.length + 1);
      const kind = COLLECTION_KINDS.find((each) => song.startsWith(`${each}/`));
      if (kind) {
        store.#collections.set(song, { kind, id: song.slice(kind.length + 1) });
        continue;
      }
      try {
        const [payload] = check.list(decode(value, { bytesMax: ROW_BYTES_MAX, code: 'BAD_FILE' }), 1);
        if (isId(song)) pins.set(song as SongId, check.id<PayloadId>(payload));
      } catch {
        // a row that a damaged disk left: the song can be pinned again
      }
    }
    return store;
  }

  /** What of each song is kept. */
  get pins(): ReadonlyMap<SongId, PayloadId> {
    return this.#pins;
  }

  /** On the disk when it resolves. @throws PeerError DISK_FULL, DATA_FOLDER_UNUSABLE */
  async pin(song: SongId, payload: PayloadId): Promise<void> {
    const row = encode([idToBytes(payload)]);
    await written(this.#database, () => this.#database.batch().put(this.#row(song), row, { sublevel: this.#rows }).write({ sync: true }));
    this.#pins.set(song, payload);
  }

  /** @throws PeerError DISK_FULL, DATA_FOLDER_UNUSABLE */
  async unpin(song: SongId): Promise<void> {
    await written(this.#database, () => this.#database.batch().del(this.#row(song), { sublevel: this.#rows }).write({ sync: true }));
    this.#pins.delete(song);
  }

  get collections(): readonly Collection[] {
    return [...this.#collections.values()];
  }

  /** @throws PeerError DISK_FULL, DATA_FOLDER_UNUSABLE */
  async setCollection({ kind, id }: Collection, isPinned: boolean): Promise<void> {
    const name = `${kind}/${id}`;
    const [row, sublevel, batch] = [this.#row(name), this.#rows, this.#database.batch()];
    if (isPinned) batch.put(row, encode([]), { sublevel });
    else batch.del(row, { sublevel });
    await written(this.#database, () => batch.write({ sync: true }));
    if (isPinned) this.#collections.set(name, { kind, id });
    else this.#collections.delete(name);
  }

  #row(song: string): string {
    return `${this.#network}\0${song}`;
  }
}
