// Separate networks nearby that have the key of ours. Both hold user data and began apart, so nothing passes between
// their peers and ours until the two are made one.
import { PeerError } from '../../lib/errors.ts';
import type { NetworkId, PeerId } from '../../lib/ids.ts';
import { uniteKey } from '../../lib/protocol/kinds.ts';
import { NETWORKS_MAX } from '../../lib/limits.ts';
import type { Log } from '../../lib/log.ts';
import type { Beat } from '../../lib/protocol/messages.ts';
import type { Presence } from '../transport/presence.ts';
import type { Replica } from './replica.ts';
import { TRUE } from './replication.ts';

export interface OtherNetworksOptions {
  readonly replica: Replica;
  readonly presence: Pick<Presence, 'living' | 'lives'>;
  /** Is our network an open one? */
  readonly open: boolean;
  /** Were all these machines in that network under another key? */
  readonly wereIn: (network: NetworkId, machines: Iterable<PeerId>) => Promise<boolean>;
  readonly log: Log;
}

export class OtherNetworks {
  readonly #options: OtherNetworksOptions;
  readonly #replica: Replica;
  readonly #presence: Pick<Presence, 'living' | 'lives'>;
  /** Networks of members whose latest beat came from another network. */
  readonly #of = new Map<PeerId, NetworkId>();
  /** Members whose network is known from a beat. */
  readonly #heard = new Set<PeerId>();
  /** Networks that were here since the start. A person may unite one whose peers are away for a moment. */
  readonly #met = new Set<NetworkId>();

  constructor(options: OtherNetworksOptions) {
    this.#options = options;
    this.#replica = options.replica;
    this.#presence = options.presence;
  }

  /** Notes the network of a beat. @returns whether that is certainly ours. New peers are in none for a while. */
  meet(peer: PeerId, beat: Beat): boolean {
    const meeting = this.#replica.meeting(beat);
    this.#heard.add(peer);
    if (meeting === 'apart') this.#of.set(peer, beat.network as NetworkId);
    else this.#of.delete(peer);
    return meeting === 'one';
  }

  /** Decides what becomes of a separate network. A person let everybody into a closed one who has its key, so that is
   *  one with ours. An open one is too, if all who wrote in ours were in it while it was closed. Any other waits for a
   *  person's word. */
  async found(network: NetworkId, peer: PeerId): Promise<void> {
    const { open, wereIn, log } = this.#options;
    this.#met.add(network);
    if (!open || (await wereIn(network, this.#replica.origins.keys()))) await this.unite(network);
    else log('apart', { peer, network });
  }

  gone(peer: PeerId): void {
    this.#heard.delete(peer);
    this.#of.delete(peer);
  }

  /** Whether a member is in a separate network, or could be until its first beat says otherwise. */
  mayBeApart(peer: PeerId, { isKnown }: { readonly isKnown: boolean }): boolean {
    if (!this.#options.open) return false;
    return this.#heard.has(peer) ? this.of(peer) !== undefined : this.#replica.user && !isKnown;
  }

  /** Network of a member, if that is another than ours. */
  of(peer: PeerId): NetworkId | undefined {
    const network = this.#of.get(peer);
    return network !== undefined && this.#replica.networks.has(network) ? undefined : network;
  }

  /** Separate networks that are here now, each with one of its peers. */
  get present(): ReadonlyMap<NetworkId, PeerId> {
    const present = new Map<NetworkId, PeerId>();
    for (const peer of this.#presence.living()) {
      const network = this.of(peer);
      if (network !== undefined) present.set(network, peer);
    }
    return present;
  }

  /** Networks that a person may unite with ours: all that were here since the start. */
  get met(): readonly NetworkId[] {
    return [...this.#met].filter((id) => !this.#replica.networks.has(id));
  }

  /** Living members of our network. */
  *living(): Generator<PeerId> {
    for (const peer of this.#presence.living()) if (this.of(peer) === undefined) yield peer;
  }

  /** Is this a living member of our network? */
  lives(peer: PeerId): boolean {
    return this.#presence.lives(peer) && this.of(peer) === undefined;
  }

  /** Makes a network one with ours: each gets what the other holds.
   *  @throws PeerError BUSY, TOO_LARGE */
  async unite(other: NetworkId): Promise<void> {
    const { network, networks } = this.#replica;
    if (network === null) {
      throw new PeerError('BUSY', 'this computer is still looking for its house; try again in a moment', {
        reason: 'stillSyncing',
      });
    }
    if (networks.size >= NETWORKS_MAX) {
      throw new PeerError('TOO_LARGE', `no more than ${NETWORKS_MAX} houses can be merged`);
    }
    await this.#replica.write([network, other].map((id) => ({ key: uniteKey(id), value: TRUE })));
  }
}
