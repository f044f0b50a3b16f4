// Maps peer IDs to computer names, which come from this computer's peer and from mDNS. mDNS names are unauthenticated.
import { LRUCache } from 'lru-cache';
import { SERVICE_NAME } from '../../discovery/instance.ts';
import { isId, shortId } from '../../lib/ids.ts';
import type { NamesPacket } from './names-text.ts';

const NAMES_MAX = 1_024;
const CHECK_NAME = '(check)';

export class MachineNames {
  /** The key is the short ID, because heartbeats refer to other computers by that. */
  readonly #names = new LRUCache<string, string>({ max: NAMES_MAX });

  /** @param known pairs of id and name */
  constructor(known: Iterable<readonly [peer: string, name: string]> = []) {
    for (const [peer, name] of known) if (name) this.#names.set(shortId(peer), name);
  }

  /** Learns names from the peers' mDNS instance names, `<nick>-<8 digits of the id>._spotify-peer._tcp.local`. */
  learn({ records }: NamesPacket): void {
    for (const { type, name, data, ttl } of records) {
      const id = /(?:^| )id=([0-9a-f]{32})(?: |$)/.exec(data)?.[1];
      if (type !== 'TXT' || ttl === 0 || !isId(id) || !name.endsWith(`.${SERVICE_NAME}`)) continue;
      const label = name.slice(0, -SERVICE_NAME.length - 1);
      const suffix = `-${shortId(id)}`;
      if (label.endsWith(suffix)) this.#names.set(shortId(id), label.slice(0, -suffix.length));
    }
  }

  /** Names the temporary ID under which `doctor`, or a peer that checks the network by itself, sends its probes. */
  learnCheck(sender: string): void {
    this.#names.set(shortId(sender), CHECK_NAME);
  }

  of = (peer: string): string => this.#names.get(shortId(peer)) ?? shortId(peer);
}
