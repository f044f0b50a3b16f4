// Songs that people want to have on this machine, by network: they are fetched, and never dropped. Of this machine and not
// replicated: another machine's disk is no business of who listens here.
import { checker } from '../lib/check.ts';
import { decode, encode } from '../lib/codec.ts';
import { idToBytes, isId, type PayloadId, type SongId } from '../lib/ids.ts';
import { PINNED_COLLECTIONS_MAX, PINS_MAX } from '../lib/limits.ts';
import type { Witnesses } from '../lib/music/references.ts';
import { defineOpenValue } from '../lib/records/values.ts';
import { witnessesField } from '../lib/records/witnesses.ts';
import { type Database, type Section, section, written } from './database.ts';
import { type Collection, COLLECTION_KINDS } from '../lib/api/copies.ts';

const ROW_BYTES_MAX = 64;
const check = checker('BAD_FILE');

/** Up to release 0.10, this was an empty list. */
export const COLLECTION_PIN = defineOpenValue({}, { later: { witnesses: witnessesField } });

export interface CollectionPin extends Collection {
  /** Some songs of an album, by which it is found after its id has changed. */
  readonly witnesses?: Witnesses | undefined;
}

/** An album's id may have passed to it from another pinned album, so its row may end in a number: `album/al-…/2`. */
function collectionPinOf(kind: Collection['kind'], name: string, value: Uint8Array): CollectionPin {
  if (kind !== 'album') return { kind, id: name };
  const [id = ''] = name.split('/');
  try {
    return { kind, id, witnesses: COLLECTION_PIN.readLater(COLLECTION_PIN.decode(value), 'witnesses') };
  } catch {
    // A damaged row still names its album.
    return { kind, id };
  }
}

export class PinStore {
  readonly #database: Database;
  readonly #rows: Section;
  readonly #network: string;
  readonly #pins: Map<SongId, PayloadId>;
  readonly #collections = new Map<string, CollectionPin>();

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
        store.#collections.set(song, collectionPinOf(kind, song.slice(kind.length + 1), value));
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

  get collections(): readonly CollectionPin[] {
    return [...this.#collections.values()];
  }

  /** @throws PeerError DISK_FULL, DATA_FOLDER_UNUSABLE */
  async pinCollection(pin: CollectionPin): Promise<void> {
    const { kind, id, witnesses } = pin;
    let name = `${kind}/${id}`;
    for (let number = 2; kind === 'album' && this.#collections.has(name); number++) name = `${kind}/${id}/${number}`;

    const row = COLLECTION_PIN.encode(COLLECTION_PIN.withLater({ rest: [] }, { witnesses }));
    await written(this.#database, () => this.#database.batch().put(this.#row(name), row, { sublevel: this.#rows }).write({ sync: true }));
    this.#collections.set(name, pin);
  }

  /** @param pin one of `collections` @throws PeerError DISK_FULL, DATA_FOLDER_UNUSABLE */
  async unpinCollection(pin: CollectionPin): Promise<void> {
    const [name] = [...this.#collections].find(([, stored]) => stored === pin) ?? [];
    if (name === undefined) return;
    await written(this.#database, () => this.#database.batch().del(this.#row(name), { sublevel: this.#rows }).write({ sync: true }));
    this.#collections.delete(name);
  }

  #row(song: string): string {
    return `${this.#network}\0${song}`;
  }
}
