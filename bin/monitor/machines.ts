// Tracks each computer that the monitor hears: its packet loss, jitter and roles.
//
// A beat is a full heartbeat. A pulse is the short one for coordination, and each beat contains one too. A peer numbers
// its pulses from the time it starts, but sends some to a single computer, so the monitor doesn't hear them. A skipped
// number therefore counts as lost only if the silence was also long enough for a datagram to be missing.
import { LRUCache } from 'lru-cache';
import type { Pulse } from '../../lib/protocol/coordination-messages.ts';
import type { BootId, PeerId } from '../../lib/ids.ts';
import { type Pace, PACE_TIMES } from '../../lib/pace.ts';
import type { Message } from '../../lib/protocol/messages.ts';
import type { Role, Term } from '../../lib/protocol/roles.ts';
import type { Millis, WallClock } from '../../lib/time.ts';
import type { Sender } from './datagram-decoder.ts';

/** The number of computers that are tracked. The one that has been silent longest is dropped first. */
const MACHINES_MAX = 256;
/** Loss and jitter cover this many of the latest pulses: from half a minute for a role's holder to seven minutes on a
 *  resting LAN, where heartbeats are slower. */
const PULSES_MAX = 100;
/** Peers wait up to a tenth longer than a period on purpose, so that they drift apart. */
const DRIFT = 1.1;
/** A computer that is silent for this long has missed a heartbeat, even if it is resting. */
const AWAY_MS: Millis = 2 * PACE_TIMES.resting.heartbeatMs;

/** A change that the monitor highlights: a new coordinator, or a role's new holder. */
export type ClusterEvent =
  | { readonly kind: 'coordinates'; readonly peer: PeerId; readonly term: Term }
  | { readonly kind: 'holds'; readonly role: Role; readonly peer: PeerId; readonly from: PeerId | undefined };

function keep(values: number[], value: number): void {
  values.push(value);
  if (values.length > PULSES_MAX) values.shift();
}

export class Machine {
  readonly peer: PeerId;
  readonly bootId: BootId;
  address = '';
  heardAt: WallClock = 0;
  beatAt: WallClock | undefined;
  /** Time from one beat or pulse to the next, as the machine says. */
  periodMs: Millis = 0;
  /** False for a release that keeps its LAN active. Only a beat says so. */
  canRest = true;
  hasLeft = false;
  pulse: Pulse | undefined;
  #pulseAt: WallClock = 0;
  /** For each of the latest pulses, how many were lost right before it. */
  readonly #lost: number[] = [];
  /** For each of the latest pulses that followed another, how late it was. */
  readonly #lateMs: Millis[] = [];

  constructor({ peer, bootId }: Sender) {
    this.peer = peer;
    this.bootId = bootId;
  }

  hearPulse(pulse: Pulse, at: WallClock): void {
    const before = this.pulse?.number;
    if (before !== undefined && pulse.number <= before) return;

    if (before !== undefined && this.periodMs > 0) {
      const missing = pulse.number - before - 1;
      const intervalMs = at - this.#pulseAt;
      const lost = Math.min(missing, Math.max(0, Math.round(intervalMs / this.periodMs) - 1));
      keep(this.#lost, lost);
      const lateMs = Math.max(0, intervalMs - DRIFT * this.periodMs);
      if (missing === 0) keep(this.#lateMs, lateMs);
    }

    this.#pulseAt = at;
    this.pulse = pulse;
  }

  isAway(at: WallClock): boolean {
    return at - this.#pulseAt > AWAY_MS;
  }

  /** Share of the latest pulses that did not arrive. */
  get loss(): number | undefined {
    const lost = this.#lost.reduce((sum, count) => sum + count, 0);
    return this.#lost.length > 0 ? lost / (lost + this.#lost.length) : undefined;
  }

  /** The longest time by which one of the latest pulses was late, given the period that its sender announced. */
  get jitterMs(): Millis | undefined {
    return this.#lateMs.length > 0 ? Math.max(...this.#lateMs) : undefined;
  }

  get pace(): Pace | undefined {
    return this.pulse && (this.pulse.resting ? 'resting' : 'active');
  }

  get coordinates(): boolean {
    return !this.hasLeft && this.pulse?.coordinator === this.peer;
  }

  get roles(): readonly Role[] {
    return this.hasLeft ? [] : (this.pulse?.claims.map(({ role }) => role) ?? []);
  }
}

export class Machines {
  readonly #known = new LRUCache<PeerId, Machine>({ max: MACHINES_MAX });
  readonly #holders = new Map<Role, PeerId>();

  get all(): readonly Machine[] {
    return [...this.#known.values()];
  }

  /** Records a message. @returns the changes of coordinator and roles that it reveals */
  hear(
    message: Message,
    { sender, from, at }: { readonly sender: Sender; readonly from: string; readonly at: WallClock },
  ): readonly ClusterEvent[] {
    const before = this.#known.get(sender.peer);
    const isHeartbeat = message.kind === 'beat' || message.kind === 'pulse';
    // Only a heartbeat proves that a sender is a computer. Each network check sends under a temporary ID of its own.
    if (!before && !isHeartbeat) return [];

    const machine = before?.bootId === sender.bootId ? before : new Machine(sender);
    if (machine !== before) this.#known.set(sender.peer, machine);

    machine.address = from;
    machine.heardAt = at;
    if (message.kind === 'goodbye') machine.hasLeft = true;

    if (!isHeartbeat) return [];
    // A capture can include the slow heartbeats between LANs, which describe another LAN's roles and pace.
    if (message.kind === 'beat' && message.distant) return [];

    const last = before?.pulse;
    const hasReturned = machine.pulse !== undefined && machine.isAway(at);
    machine.hearPulse(message.pulse, at);
    if (message.kind === 'beat') {
      machine.beatAt = at;
      machine.periodMs = message.periodMs;
      machine.canRest = message.activeForMs !== undefined;
    }
    return this.#newsOf(machine, { last, hasReturned, at });
  }

  /** Compares a computer's latest pulse with the one before.
   *  @param last the previous pulse. Without one, the computer may have had its roles for long, so a role is only
   *  reported if another computer was seen holding it.
   *  @param hasReturned whether it was away, and may have taken roles while it was alone */
  #newsOf(
    { peer, pulse, coordinates, roles }: Machine,
    {
      last,
      hasReturned,
      at,
    }: { readonly last: Pulse | undefined; readonly hasReturned: boolean; readonly at: WallClock },
  ): readonly ClusterEvent[] {
    if (!pulse || pulse === last) return [];
    const isNew = coordinates && last !== undefined && (last.coordinator !== peer || last.term !== pulse.term);
    const news: ClusterEvent[] = isNew ? [{ kind: 'coordinates', peer, term: pulse.term }] : [];

    for (const role of roles) {
      const from = this.#holders.get(role);
      const holder = from && this.#known.peek(from);
      const isHeld = holder?.roles.includes(role) && !holder.isAway(at);
      // Both sides of a split hold the role for a moment. An old claim only counts once the other one has ended.
      const isOldClaim = hasReturned || last?.claims.some((claim) => claim.role === role);
      if (isHeld && isOldClaim) continue;

      this.#holders.set(role, peer);
      if (from !== peer && (last || from !== undefined)) news.push({ kind: 'holds', role, peer, from });
    }
    return news;
  }
}
