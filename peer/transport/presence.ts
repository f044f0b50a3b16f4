// Membership on a real machine: who is here, and how to speak to them. The driver feeds it what comes by datagram and
// by stream, says its beats and pulses, asks suspects, and knows whom multicast does not reach.
import { isHere, createMembership, type Effect, type Input, type Member, type Membership, type Mode, modeOf, step, type Timer, wantsUnicast } from '../../discovery/membership.ts';
import type { Address } from '../../discovery/address.ts';
import type { AddressBook } from '../../discovery/address-book.ts';
import { distantBeat } from '../../discovery/beats.ts';
import type { PeerGroup } from '../../discovery/group.ts';
import { distantMembers, mayBeAsleep } from '../../discovery/members.ts';
import { activeForMs } from '../../discovery/pace.ts';
import type { Pulse } from '../../lib/protocol/coordination-messages.ts';
import type { BootId, PeerId } from '../../lib/ids.ts';
import { type Pace, type PaceChange, PACE_TIMES } from '../../lib/pace.ts';
import { type Beat, heardName, type Message } from '../../lib/protocol/messages.ts';
import type { Random } from '../../lib/random.ts';
import type { Clock, Millis } from '../../lib/time.ts';
import type { Datagrams } from './datagrams.ts';
import { Driver, type Untimed } from '../../lib/driver.ts';

/** The part of a beat that membership writes. */
export interface Said {
  readonly everyMs: Millis;
  readonly hears: readonly PeerId[];
  readonly asks: boolean;
  readonly distant?: boolean;
  readonly activeForMs?: Millis | undefined;
}

interface Datagram {
  readonly via: 'multicast' | 'unicast';
  readonly address: Address | undefined;
  readonly beat: Beat | undefined;
  /** The sender's location according to their connection, which overrules the beat. */
  readonly distant: boolean | undefined;
}

export type MemberChange = Extract<Effect, { readonly kind: 'changed' }>;

export interface PresenceOptions {
  readonly self: PeerId;
  readonly random: Random;
  readonly clock: Clock;
  readonly datagrams: Datagrams;
  readonly book: AddressBook;
  /** The rest of a beat. */
  readonly beat: (said: Said) => Beat;
  readonly pulse: () => Pulse;
  readonly onChange: (change: MemberChange) => void;
  /** A peer's location in an earlier run. */
  readonly wasDistant: (peer: PeerId) => boolean;
  /** An online member has arrived on this LAN or left it. */
  readonly onMove: (peer: PeerId) => void;
  readonly onPace: (change: PaceChange) => void;
  /** How long a reason keeps this computer active. Only tests set it. */
  readonly activeForMs?: Millis | undefined;
}

export class Presence {
  readonly #options: PresenceOptions;
  readonly #driver: Driver<Membership, Timer, Input, Effect>;
  /** Words of the latest beat, for a beat out of turn. */
  #said: Said | undefined;
  #probes = 0;
  /** The state of the library that the latest beat announced. */
  #root: Uint8Array = new Uint8Array();

  constructor(options: PresenceOptions) {
    this.#options = options;
    const { clock } = options;
    this.#driver = new Driver(
      { state: createMembership(options), step },
      { clock, carryOut: (effect) => this.#carryOut(effect), expired: (timer) => ({ kind: 'expired', timer }) },
    );
  }

  feed(input: Untimed<Input>): void {
    this.#driver.feed(input);
  }

  /** A verified datagram of a peer. */
  heard(peer: PeerId, bootId: BootId, { via, address, beat, distant }: Datagram): void {
    const { self } = this.#options;
    const said = beat && {
      everyMs: beat.periodMs,
      hears: beat.heard.includes(heardName(self)) ? [self] : [],
      asks: beat.asks,
      distant: beat.distant === true,
      activeForMs: beat.activeForMs,
    };
    this.feed({
      kind: 'heard',
      peer,
      bootId,
      via,
      ...(address && { address }),
      ...(said && { beat: said }),
      ...(distant !== undefined && { distant }),
    });
  }

  stop(): void {
    this.#driver.stop();
  }

  // --- who is here

  get members(): readonly Member[] {
    return [...this.#driver.state.members.values()];
  }

  get mode(): Mode {
    return modeOf(this.#driver.state, this.#options.clock.now());
  }

  get pace(): Pace {
    return this.#driver.state.pace.current;
  }

  *living(): Generator<PeerId> {
    for (const member of this.#driver.state.members.values()) if (isHere(member)) yield member.peer;
  }

  /** @param bootId its process, if only that counts */
  lives(peer: PeerId, bootId?: BootId): boolean {
    const member = this.#driver.state.members.get(peer);
    return member !== undefined && isHere(member) && (bootId === undefined || member.bootId === bootId);
  }

  /** Whether a member is on another LAN, or was when it was last online. */
  isDistant(peer: PeerId): boolean {
    return this.#driver.state.members.get(peer)?.distant ?? this.#options.wasDistant(peer);
  }

  /** Was it here, and is not any more? */
  hasGone(peer: PeerId): boolean {
    const member = this.#driver.state.members.get(peer);
    return member !== undefined && !isHere(member);
  }

  /** How long a peer is left alone between dials on the LAN. */
  lanPauseMs(peer: PeerId): Millis {
    const member = this.#driver.state.members.get(peer);
    return member !== undefined && mayBeAsleep(member) ? PACE_TIMES[this.pace].sleeperPauseMs : 0;
  }

  bootOf(peer: PeerId): BootId | undefined {
    return this.#driver.state.members.get(peer)?.bootId;
  }

  // --- speaking to them

  send(peer: PeerId, message: Message): void {
    const address = this.#driver.state.members.get(peer)?.address ?? this.#options.book.addressesOf(peer)[0];
    if (address) this.#options.datagrams.unicast(message, address);
  }

  /** Sends to the members on this LAN. */
  toNearby(group: PeerGroup, message: Message): void {
    const { datagrams, clock } = this.#options;
    datagrams.multicast(group, message);
    const { state } = this.#driver;
    const now = clock.now();
    for (const member of state.members.values()) {
      // members that multicast does not reach have asked for unicast
      if (member.address && !member.distant && wantsUnicast(state, member, now))
        datagrams.unicast(message, member.address);
    }
  }

  toAll(group: PeerGroup, message: Message): void {
    this.toNearby(group, message);
    for (const { peer } of distantMembers(this.#driver.state)) this.send(peer, message);
  }

  /** Sends a beat out of turn, because its contents have changed. */
  beatNow(): void {
    if (!this.#said) return;
    const leftMs = activeForMs(this.#driver.state.pace, this.#options.clock.now());
    this.toNearby('members', this.#options.beat({ ...this.#said, asks: false, activeForMs: leftMs }));
    for (const member of distantMembers(this.#driver.state)) this.#carryOut(distantBeat(member));
  }

  goodbye(): void {
    const goodbye = { kind: 'goodbye' } as const;
    this.#options.datagrams.multicast('members', goodbye);
    for (const { address } of this.#driver.state.members.values()) if (address) this.#options.datagrams.unicast(goodbye, address);
  }

  /** A distant member learns from a beat that it has missed a change, so it shouldn't have to wait for its slow one. */
  #multicast(beat: Beat): void {
    this.#options.datagrams.multicast('members', beat);
    if (Buffer.compare(beat.root, this.#root) === 0) return;
    this.#root = Uint8Array.from(beat.root);
    this.feed({ kind: 'news' });
  }

  #carryOut(effect: Exclude<Effect, { kind: 'arm' }>): void {
    const { datagrams, beat, pulse, onChange, onMove, onPace } = this.#options;
    switch (effect.kind) {
      case 'beat':
        this.#said = effect;
        return this.#multicast(beat(effect));
      case 'pulse':
        return datagrams.multicast('members', { kind: 'pulse', pulse: pulse() });
      case 'beatTo':
        return this.send(effect.peer, beat(effect));
      case 'pulseTo':
        return this.send(effect.peer, { kind: 'pulse', pulse: pulse() });
      case 'probe':
        this.#probes += 1;
        return this.send(effect.peer, { kind: 'ping', nonce: this.#probes });
      case 'probeVia':
        return this.send(effect.via, { kind: 'relay', peer: effect.peer });
      case 'relayed':
        return this.send(effect.to, { kind: 'relayed', peer: effect.peer, boot: effect.bootId });
      case 'pace':
        return onPace(effect);
      case 'moved':
        return onMove(effect.peer);
      case 'changed':
        return onChange(effect);
    }
  }
}
