// The network ids that computers had before they adopted the current one. App passwords are derived from the id, so
// these keep a password working after its network has given way to another.
//
// Each computer publishes its own as `holding/former/<NetworkId>`, because a music app may reach any computer through
// the gateway. The key is under `holding/`, so it isn't user data.
import { isId, type NetworkId } from '../../lib/ids.ts';
import { FORMER_NETWORK_IDS_MAX } from '../../lib/limits.ts';
import type { OperationStore } from '../../storage/operation-store.ts';

export const FORMER_ID_PREFIX = 'holding/former/';

export class FormerIds {
  readonly prefix = FORMER_ID_PREFIX;
  readonly #store: OperationStore;
  /** Cached, because every request from a music app needs it. */
  #published: Promise<readonly NetworkId[]> | undefined;

  constructor(store: OperationStore) {
    this.#store = store;
  }

  /** The former ids of this computer. */
  get own(): readonly NetworkId[] {
    return this.#store.formerIds;
  }

  /** The former ids of all computers, starting with this one's. */
  async all(): Promise<readonly NetworkId[]> {
    try {
      const published = await (this.#published ??= this.#read());
      return [...new Set([...this.own, ...published])].slice(0, FORMER_NETWORK_IDS_MAX);
    } catch (error) {
      this.#published = undefined;
      throw error;
    }
  }

  changed(): void {
    this.#published = undefined;
  }

  async #read(): Promise<readonly NetworkId[]> {
    const ids = new Set<NetworkId>();
    for await (const operations of this.#store.registers(FORMER_ID_PREFIX)) {
      for (const { key, value } of operations) {
        const id = key.slice(FORMER_ID_PREFIX.length);
        if (value && isId(id)) ids.add(id as string as NetworkId);
      }
      if (ids.size >= FORMER_NETWORK_IDS_MAX) break;
    }
    return [...ids];
  }
}
