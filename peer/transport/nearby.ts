// Computers on the LAN that use a different network key. Nothing here is authenticated: it serves to show hints, and to
// find the private computer that someone has chosen to join.
import { LRUCache } from 'lru-cache';
import type { Candidate } from '../../discovery/instance.ts';
import type { Elsewhere } from '../../lib/crypto/seal.ts';
import type { PeerId } from '../../lib/ids.ts';
import { PEERS_REMEMBERED_MAX } from '../../lib/limits.ts';
import { PACE_TIMES } from '../../lib/pace.ts';
import type { Millis } from '../../lib/time.ts';

/** Another network may be resting, and so send heartbeats less often. Its pace can't be read without its key. */
const GONE_AFTER_MS: Millis = PACE_TIMES.resting.multicastSilenceMs;

interface Sighting {
  readonly networkHash: string;
  readonly expiry: NodeJS.Timeout;
}

type Announcement = Pick<Candidate, 'name' | 'host' | 'httpPort' | 'isClosed'>;

export class NearbyNetworks {
  readonly #onChange: () => void;
  readonly #sightings = new LRUCache<PeerId, Sighting>({
    max: PEERS_REMEMBERED_MAX,
    dispose: ({ expiry }) => clearTimeout(expiry),
  });
  /** The announcements of computers whose network has the same name as ours. */
  readonly #names = new LRUCache<PeerId, Announcement>({ max: PEERS_REMEMBERED_MAX });
  readonly #closed = new LRUCache<PeerId, boolean>({ max: PEERS_REMEMBERED_MAX });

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
  named(peer: PeerId, announcement: Announcement): void {
    const isNew = !this.#names.has(peer);
    this.#names.set(peer, announcement);
    this.setClosed(peer, announcement.isClosed === true);
    if (isNew && this.#sightings.has(peer)) this.#onChange();
  }

  /** Notes whether a computer refuses browsers until it has joined its private house. */
  setClosed(peer: PeerId, isClosed: boolean): void {
    if (isClosed === this.isClosed(peer)) return;
    this.#closed.set(peer, isClosed);
    this.#onChange();
  }

  isClosed(peer: PeerId): boolean {
    return this.#closed.peek(peer) === true;
  }

  remove(peer: PeerId): void {
    if (this.#sightings.delete(peer) && this.#names.has(peer)) this.#onChange();
  }

  networkOf(peer: PeerId): string | undefined {
    return this.#sightings.peek(peer)?.networkHash;
  }

  /** Computers whose network has our name but not our key. */
  get namesakes(): readonly { readonly peer: PeerId; readonly name: string }[] {
    return [...this.#names].flatMap(([peer, { name }]) => (this.#sightings.has(peer) ? [{ peer, name }] : []));
  }

  /** One of the `namesakes`, with the address from which it announced itself. */
  find(peer: PeerId): (Announcement & Pick<Sighting, 'networkHash'>) | undefined {
    const announcement = this.#names.peek(peer);
    const networkHash = this.networkOf(peer);
    return announcement && networkHash !== undefined ? { ...announcement, networkHash } : undefined;
  }

  stop(): void {
    this.#sightings.clear();
  }
}
