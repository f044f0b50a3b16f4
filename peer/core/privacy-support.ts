// Finds the computers whose version ignores privacy settings, and would show private data to everyone.
//
// `holding/feature/privacy` -> true: the origin enforces them. A register is used instead of a flag in the beat, because it
// also answers for computers that are offline. It is below `holding/`, where older versions don't take it for user data.
import type { PeerId } from '../../lib/ids.ts';
import type { OperationStore } from '../../storage/operation-store.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { Replica } from '../replication/replica.ts';

const KEY = 'holding/feature/privacy';
/** CBOR true. */
const VALUE = Uint8Array.of(0xf5);

export interface PrivacySupportOptions {
  readonly store: Pick<OperationStore, 'held'>;
  readonly replica: Pick<Replica, 'origins' | 'self' | 'write'>;
  readonly catalog: Pick<Catalog, 'isForgotten'>;
}

export class PrivacySupport {
  readonly #options: PrivacySupportOptions;

  constructor(options: PrivacySupportOptions) {
    this.#options = options;
  }

  /** Tells the other computers that this one enforces privacy settings, unless it has already done so. */
  async announce(): Promise<void> {
    const { replica } = this.#options;
    if ((await this.#without([replica.self])).length > 0) await replica.write([{ key: KEY, value: VALUE }]);
  }

  /** The computers that have not announced support, whether online or not, except forgotten ones. */
  lacking(online: Iterable<PeerId>): Promise<readonly PeerId[]> {
    const { replica, catalog } = this.#options;
    const known = [...replica.origins.keys()].filter((peer) => !catalog.isForgotten(peer));
    return this.#without([...new Set([...online, ...known])].filter((peer) => peer !== replica.self));
  }

  async #without(peers: readonly PeerId[]): Promise<readonly PeerId[]> {
    const registers = await this.#options.store.held(peers.map((origin) => ({ origin, key: KEY })));
    return peers.filter((_, i) => !registers[i]?.value);
  }
}
