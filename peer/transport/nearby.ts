// Computers on the LAN that use a different network key. Nothing here is authenticated: it only serves to show hints.
import { LRUCache } from 'lru-cache';
import type { Elsewhere } from '../../lib/crypto/seal.ts';
import type { PeerId } from '../../lib/ids.ts';
import { PEERS_REMEMBERED_MAX } from '../../lib/limits.ts';
import type { Millis } from '../../lib/time.ts';

/** Several heartbeats. */
const GONE_AFTER_MS: Millis = 10_000;

interface Sighting {
  readonly networkHash: string;
  readonly expiry: NodeJS.Timeout;
}

export class NearbyNetworks {
  readonly #onChange: () => void;
  readonly #sightings = new LRUCache<PeerId, Sighting>({
    max: PEERS_REMEMBERED_MAX,
    dispose: ({ expiry }) => clearTimeout(expiry),
  });
  /** The names of computers whose network has the same name as ours. */
  readonly #names = new LRUCache<PeerId, string>({ max: PEERS_REMEMBERED_MAX });

  constructor(onChange: () => void) {
    this.#onChange = onChange;
  }

  /** Notes a datagram with another key. */
  heard({ peer, networkHash }: Elsewhere): void {
    const last = this.#sightings.get(peer);
    if (last?.networkHash === networkHash) {
      last.expiry.refresh();
      return;
    }
    this.#sightings.set(peer, { networkHash, expiry: setTimeout(() => this.remove(peer), GONE_AFTER_MS).unref() });
    if (this.#names.has(peer)) this.#onChange();
  }

  /** Notes an mDNS announcement for our network's name. */
  named(peer: PeerId, name: string): void {
    const isNew = !this.#names.has(peer);
    this.#names.set(peer, name);
    if (isNew && this.#sightings.has(peer)) this.#onChange();
  }

  remove(peer: PeerId): void {
    if (this.#sightings.delete(peer) && this.#names.has(peer)) this.#onChange();
  }

  networkOf(peer: PeerId): string | undefined {
    return this.#sightings.peek(peer)?.networkHash;
  }

  /** Computers whose network has our name but not our key. */
  get namesakes(): readonly { readonly peer: PeerId; readonly name: string }[] {
    return [...this.#names].flatMap(([peer, name]) => (this.#sightings.has(peer) ? [{ peer, name }] : []));
  }

  stop(): void {
    this.#sightings.clear();
  }
}
