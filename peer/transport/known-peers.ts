// Other peers as this one remembers them over restarts: what they call themselves, where they were reached, and where
// their web pages are.
import type { AddressTuple } from '../../discovery/address-book.ts';
import type { Address } from '../../discovery/address.ts';
import { decode, encode } from '../../lib/codec.ts';
import { isId, type PeerId } from '../../lib/ids.ts';
import { NAME_CHARACTERS_MAX, PEERS_REMEMBERED_MAX } from '../../lib/limits.ts';
import { type Database, section, type Section, written } from '../../storage/database.ts';
import { saveHouseRows } from '../../storage/stores/house-rows.ts';
import type { PageTuple } from './http-addresses.ts';
import { isOutdated } from './stream/program-version.ts';
import type { WallClock } from '../../lib/time.ts';

/** A machine that was here before, and the address it had. */
export interface KnownMachine {
  readonly peer: PeerId;
  readonly name: string;
  readonly address: Address;
}

const ROW_BYTES_MAX = 1024 * 1024;

async function read(rows: Section, key: string): Promise<unknown> {
  const row = await rows.get(key);
  return row && decode(row, { bytesMax: ROW_BYTES_MAX, code: 'BAD_FILE' });
}

export class Known {
  readonly #names: Map<PeerId, string>;
  readonly #database: Database;
  readonly #addresses: Section;
  readonly #pages: Section;
  readonly #members: Section;
  readonly #stored: Section;
  readonly #locations: Section;
  readonly #versionRows: Section;
  readonly #offlineRows: Section;
  readonly #offline = new Map<PeerId, WallClock>();
  readonly #versions = new Map<PeerId, string>();
  readonly #distant = new Set<PeerId>();

  private constructor(database: Database, addresses: Section, stored: Section, names: Map<PeerId, string>) {
    this.#database = database;
    this.#addresses = addresses;
    this.#pages = section(database, 'pages');
    this.#members = section(database, 'members');
    this.#locations = section(database, 'distant');
    this.#versionRows = section(database, 'versions');
    this.#offlineRows = section(database, 'offline');
    this.#stored = stored;
    this.#names = names;
  }

  static async open(database: Database): Promise<Known> {
    const stored = section(database, 'names');
    const names = new Map<PeerId, string>();
    for await (const [peer, name] of stored.iterator({ limit: PEERS_REMEMBERED_MAX })) names.set(peer as PeerId, Buffer.from(name).toString());
    const known = new Known(database, section(database, 'addresses'), stored, names);
    for await (const [peer] of known.#locations.iterator({ limit: PEERS_REMEMBERED_MAX }))
      known.#distant.add(peer as PeerId);
    for await (const [peer, version] of known.#versionRows.iterator({ limit: PEERS_REMEMBERED_MAX }))
      known.#versions.set(peer as PeerId, Buffer.from(version).toString());
    for await (const [peer, time] of known.#offlineRows.iterator({ limit: PEERS_REMEMBERED_MAX }))
      known.#offline.set(peer as PeerId, Number(Buffer.from(time).toString()));
    return known;
  }

  nameOf(peer: PeerId): string | undefined {
    return this.#names.get(peer);
  }

  /** A peer that has shown who it is says its name. Who was met longest ago makes room. */
  met(peer: PeerId, name: string): void {
    const changed = this.#names.get(peer) !== name;
    this.#names.delete(peer);
    this.#names.set(peer, name.slice(0, NAME_CHARACTERS_MAX));
    if (!changed) return;
    // for the next start; losing it costs a name
    written(this.#database, () => this.#stored.put(peer, Buffer.from(name))).catch(() => undefined);
    if (this.#names.size <= PEERS_REMEMBERED_MAX) return;
    const oldest = this.#names.keys().next().value as PeerId;
    this.#names.delete(oldest);
    this.located(oldest, false);
    this.setVersion(oldest, undefined);
    this.setOfflineSince(oldest, undefined);
    written(this.#database, () => this.#stored.del(oldest)).catch(() => undefined);
  }

  /** The program version that a peer ran when it was last connected. */
  versionOf(peer: PeerId): string | undefined {
    return this.#versions.get(peer);
  }

  /** Whether a peer was last seen with a release that this one refuses. */
  isOutdated(peer: PeerId): boolean {
    const version = this.#versions.get(peer);
    return version !== undefined && isOutdated(version);
  }

  setVersion(peer: PeerId, version: string | undefined): void {
    if (version === this.#versions.get(peer)) return;
    if (version === undefined) this.#versions.delete(peer);
    else this.#versions.set(peer, version);
    const save = (): Promise<void> =>
      version === undefined ? this.#versionRows.del(peer) : this.#versionRows.put(peer, Buffer.from(version));
    written(this.#database, save).catch(() => undefined);
  }

  /** When a peer went offline; undefined if this computer wasn't running to see that. */
  offlineSince(peer: PeerId): WallClock | undefined {
    return this.#offline.get(peer);
  }

  setOfflineSince(peer: PeerId, time: WallClock | undefined): void {
    if (time === this.#offline.get(peer)) return;
    if (time === undefined) this.#offline.delete(peer);
    else this.#offline.set(peer, time);
    const save = (): Promise<void> =>
      time === undefined ? this.#offlineRows.del(peer) : this.#offlineRows.put(peer, Buffer.from(String(time)));
    written(this.#database, save).catch(() => undefined);
  }

  /** Whether a peer was on another LAN when it was last connected. Copies depend on that while it is offline. */
  wasDistant(peer: PeerId): boolean {
    return this.#distant.has(peer);
  }

  located(peer: PeerId, distant: boolean): void {
    if (distant === this.#distant.has(peer)) return;
    if (distant) this.#distant.add(peer);
    else this.#distant.delete(peer);
    const save = (): Promise<void> => (distant ? this.#locations.put(peer, Buffer.of(1)) : this.#locations.del(peer));
    written(this.#database, save).catch(() => undefined);
  }

  addresses(network: string): Promise<unknown> {
    return read(this.#addresses, network);
  }

  pages(network: string): Promise<unknown> {
    return read(this.#pages, network);
  }

  /** The peers that this one has been connected to as members of that network. */
  async members(network: string): Promise<readonly PeerId[]> {
    const row = await read(this.#members, network);
    return Array.isArray(row) ? (row.filter(isId) as PeerId[]) : [];
  }

  async rememberMembers(network: string, members: readonly PeerId[]): Promise<void> {
    await written(this.#database, () => this.#members.put(network, encode(members)));
    await saveHouseRows(this.#database);
  }

  async remember(network: string, addresses: readonly AddressTuple[]): Promise<void> {
    await written(this.#database, () => this.#addresses.put(network, encode(addresses)));
  }

  async rememberPages(network: string, pages: readonly PageTuple[]): Promise<void> {
    await written(this.#database, () => this.#pages.put(network, encode(pages)));
  }
}
