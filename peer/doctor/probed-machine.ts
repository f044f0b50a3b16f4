// The measurements of one other machine: its addresses, and the packet loss in each direction.
import { type Address, formatAddress } from '../../discovery/address.ts';
import { type PeerId, shortId } from '../../lib/ids.ts';
import type { Millis } from '../../lib/time.ts';

/** The number of datagrams sent, and how many of them arrived. */
export interface DeliveryCounts {
  sent: number;
  arrived: number;
}

/** The datagram sizes to test: small, the largest in normal use, and one that is fragmented. */
export const SIZES = [400, 1_232, 4_000] as const;
export type Size = (typeof SIZES)[number];

const emptyCounts = (): DeliveryCounts => ({ sent: 0, arrived: 0 });

/** At 30% loss, four datagrams are all lost once in 120 times. */
const MULTICAST_REPLIES_MIN = 4;

export class ProbedMachine {
  readonly peer: PeerId;
  /** Empty if unknown. */
  name = '';
  /** Address that it answered from. */
  answersAt: Address | undefined;
  /** Every address that it answered from: on the LAN, in a tunnel, or both. */
  readonly answeredFrom = new Map<string, Address>();
  /** Whether it is on another LAN, where multicast doesn't reach. */
  isDistant = false;
  /** Address that its own datagrams or its DNS-SD record came from. */
  heardAt: Address | undefined;
  /** Addresses known from before, and from other machines. */
  readonly knownAt = new Map<string, Address>();
  /** Its protocol version according to DNS-SD; 0 if unknown. */
  version = 0;
  /** The number of unsolicited multicasts received from it. */
  beats = 0;
  /** The number of our multicast probes that it received; undefined until it has replied to a probe. */
  callsHeard: number | undefined;
  /** The replies that we asked it to send to each multicast group. Every peer is in `members`, and `checks` is only
   *  joined for an examination. */
  readonly multicastReplies = { members: emptyCounts(), checks: emptyCounts() };
  /** Small unicast probes. */
  readonly questions = emptyCounts();
  readonly roundTripsMs: Millis[] = [];
  readonly sizes: Readonly<Record<Size, DeliveryCounts>> = {
    400: emptyCounts(),
    1_232: emptyCounts(),
    4_000: emptyCounts(),
  };

  constructor(peer: PeerId) {
    this.peer = peer;
  }

  /** The display name. */
  get label(): string {
    return this.name || (this.address ? formatAddress(this.address) : shortId(this.peer));
  }

  /** The best address to ask. */
  get address(): Address | undefined {
    return this.answersAt ?? this.heardAt ?? this.knownAt.values().next().value;
  }

  get addresses(): readonly Address[] {
    const all = [this.answersAt, this.heardAt, ...this.knownAt.values()].filter((address) => address !== undefined);
    return [...new Map(all.map((address) => [formatAddress(address), address])).values()];
  }

  /** Whether any of its multicasts to the `members` group arrived. */
  get isHeard(): boolean {
    return this.beats > 0 || this.multicastReplies.members.arrived > 0;
  }

  /** Whether none of its multicasts arrived, although it sent enough to be sure. */
  get isUnheard(): boolean {
    return !this.isDistant && !this.isHeard && this.multicastReplies.members.sent >= MULTICAST_REPLIES_MIN;
  }

  /** Whether it has answered a probe or a ping directly. */
  get answers(): boolean {
    return this.answersAt !== undefined;
  }
}

export const percentLost = ({ sent, arrived }: DeliveryCounts): number | null =>
  sent === 0 ? null : Math.round((100 * Math.max(0, sent - arrived)) / sent);

export function median(values: readonly number[]): number | null {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.floor(sorted.length / 2)] ?? null;
}

/** Mean change from one round trip to the next, as RFC 3550 measures it. */
export function jitterOf(roundTripsMs: readonly Millis[]): Millis | null {
  const changes = roundTripsMs.slice(1).map((ms, i) => Math.abs(ms - (roundTripsMs[i] as Millis)));
  return changes.length === 0 ? null : changes.reduce((sum, change) => sum + change, 0) / changes.length;
}
