// Another machine as an examination sees it: where it is, and how much of what was sent arrived, each way.
import { type Address, formatAddress } from '../../discovery/address.ts';
import { type PeerId, shortId } from '../../lib/ids.ts';
import type { Millis } from '../../lib/time.ts';

/** Things that were sent, and those that arrived. */
export interface DeliveryCounts {
  sent: number;
  arrived: number;
}

/** Sizes of datagrams: small, the longest of everyday work, and one in several fragments. */
export const SIZES = [400, 1_232, 4_000] as const;
export type Size = (typeof SIZES)[number];

const share = (): DeliveryCounts => ({ sent: 0, arrived: 0 });

/** At a loss of 30%, four are lost once in 120 times. */
const ALOUD_MIN = 4;

export class ProbedMachine {
  readonly peer: PeerId;
  /** Empty where nothing said it. */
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
  /** DNS-SD shows it. */
  isNamed = false;
  /** Version of the protocol by DNS-SD; 0 where nothing said it. */
  version = 0;
  /** True for an earlier version, which answers pings and no probes. Most of it cannot be measured. */
  isOlder = false;
  /** Multicasts that it sent of its own accord and that arrived here. */
  beats = 0;
  /** Our calls to the group, as it counted them; undefined where it does not count. */
  callsHeard: number | undefined;
  /** Its answers to the groups, for which we asked. */
  readonly aloud = { members: share(), checks: share() };
  /** Small questions by unicast. */
  readonly questions = share();
  readonly roundTripsMs: Millis[] = [];
  readonly sizes: Readonly<Record<Size, DeliveryCounts>> = { 400: share(), 1_232: share(), 4_000: share() };

  constructor(peer: PeerId) {
    this.peer = peer;
  }

  /** Name for people. */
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

  get isHeard(): boolean {
    return this.beats > 0 || this.aloud.members.arrived > 0;
  }

  /** None of its multicasts arrived, though it sent enough to tell. */
  get isUnheard(): boolean {
    return !this.isDistant && !this.isHeard && (this.isOlder ? !this.isNamed : this.aloud.members.sent >= ALOUD_MIN);
  }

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
