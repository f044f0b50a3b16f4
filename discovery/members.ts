// What membership remembers and the words it speaks with its driver: inputs that carry `now`, effects that the driver carries
// out. A timer armed again replaces the one of the same name; one that fires for an old reason only looks at the clock
// again, so nothing ever needs to be cancelled.
import type { BootId, PeerId } from '../lib/ids.ts';
import { PACE_TIMES, type PaceChange, type WakeReason } from '../lib/pace.ts';
import type { Random } from '../lib/random.ts';
import type { Millis } from '../lib/time.ts';
import type { Address } from './address.ts';
import { type Awareness, createAwareness } from './awareness.ts';
import { createPace, type PaceState } from './pace.ts';

/** `by` wants to know about a member that is asked here. */
export interface Relaying {
  readonly by: PeerId;
  readonly about: PeerId;
  readonly until: Millis;
}

export type MemberState = 'alive' | 'suspect' | 'dead' | 'left';
/** How something of a peer's reached us. */
export type Via = 'multicast' | 'unicast' | 'stream';
/** How this peer and the others meet, for `status`. */
export type Mode = 'multicast' | 'names' | 'unicast';

/** What a beat says for membership. */
export interface Beat {
  /** The sender's period: after four of them in silence it may be suspected. */
  readonly everyMs: Millis;
  /** Some of those whom the sender hears, in rotation. */
  readonly hears: readonly PeerId[];
  /** "I do not hear your multicast": the receiver shall send its beats here by unicast. */
  readonly asks: boolean;
  /** The sender regards the receiver as distant. */
  readonly distant?: boolean;
  /** How much longer the sender's LAN stays active: zero at rest, and undefined if the sender can't rest. */
  readonly activeForMs?: Millis | undefined;
}

export interface Member {
  readonly peer: PeerId;
  bootId: BootId;
  state: MemberState;
  /** Where it was last heard from, at its own port. */
  address: Address | undefined;
  /** Its period when it was last active, which applies again as soon as the house wakes. */
  everyMs: Millis;
  /** Whether it is on another LAN. It then exchanges heartbeats rarely, and takes no part in our elections. */
  distant: boolean;
  /** By us or by somebody who told us. */
  lastHeardAt: Millis;
  /** By us: what may be told to others. Hearsay told on and on, each time younger by the way it took, would never grow old. */
  lastDirectAt: Millis;
  lastMulticastAt: Millis;
  /** When it last asked for unicast beats. */
  lastAskedAt: Millis;
  /** Its beats since one of them named us. */
  beatsUnnamed: number;
  /** Boots that a later one has replaced, newest last: their late datagrams are no restart. */
  formerBoots: readonly BootId[];
  /** When it came into its state, and why. */
  since: Millis;
  why: Reason;
  /** When somebody else last said that it is dead. */
  doubtedAt: Millis;
  /** When its machine last refused a connection. */
  refusedAt: Millis;
  /** While suspect: since when in this round of questions, how many of the round have been asked, and through whom. */
  roundAt: Millis;
  questions: number;
  relays: readonly PeerId[];
  /** When its timer is due. */
  watchAt: Millis;
}

export interface Membership {
  readonly self: PeerId;
  readonly random: Random;
  readonly members: Map<PeerId, Member>;
  readonly pace: PaceState;
  /** Is it coordinator or holder of a role, which others must miss soon? */
  quick: boolean;
  /** When it last had to be heard by everybody: at its start, and when its pace or its interfaces changed. */
  announcedAt: Millis;
  /** When the next beat and the next pulse are due; a pulse only while quick or asked for. */
  beatAt: Millis;
  pulseAt: Millis;
  lastBeatAt: Millis;
  /** The time at which the next beat to distant members is due. */
  distantBeatAt: Millis;
  /** Beat or pulse. */
  lastSaidAt: Millis;
  /** When what coordination says changed last. */
  spokenAt: Millis;
  /** When the next beat is due whatever happens, and the period of beats when the last one was said. */
  regularAt: Millis;
  periodMs: Millis;
  /** Whose turn it is to be named. */
  rotation: number;
  /** With own ears. */
  lastHeardAt: Millis;
  lastMulticastAt: Millis;
  lastNamesAt: Millis;
  /** When this process was last found to have stood still for a moment, and for so long that it has missed everything. */
  stalledAt: Millis;
  jumpedAt: Millis;
  readonly awareness: Awareness;
  /** Whom others have asked about here. */
  relaying: readonly Relaying[];
}

export type Timer = { readonly kind: 'beat' } | { readonly kind: 'watch'; readonly peer: PeerId };

export type Input =
  | { readonly kind: 'started'; readonly now: Millis }
  /** A verified datagram or stream message; with its beat, when it is one. */
  | {
      readonly kind: 'heard';
      readonly peer: PeerId;
      readonly bootId: BootId;
      readonly via: Via;
      readonly address?: Address;
      readonly beat?: Beat;
      /** Whether the connection to the peer leaves this LAN, where that is known. */
      readonly distant?: boolean;
      readonly now: Millis;
    }
  | { readonly kind: 'goodbye'; readonly peer: PeerId; readonly bootId: BootId; readonly now: Millis }
  /** A stream ended; `refused` when its machine took connections before and refuses them now, so that the process is gone. */
  | { readonly kind: 'closed'; readonly peer: PeerId; readonly bootId: BootId; readonly refused: boolean; readonly now: Millis }
  /** Its machine took connections before and refuses them now; of our own stream to it nothing is known. */
  | { readonly kind: 'refused'; readonly peer: PeerId; readonly bootId: BootId; readonly now: Millis }
  | { readonly kind: 'expired'; readonly timer: Timer; readonly now: Millis }
  /** The peer became coordinator or holder of a role, or is neither any more. */
  | { readonly kind: 'quick'; readonly quick: boolean; readonly now: Millis }
  /** This computer has a reason to be active. */
  | { readonly kind: 'wake'; readonly reason: WakeReason; readonly now: Millis }
  /** What a pulse says has changed: it is said at once. */
  | { readonly kind: 'speak'; readonly now: Millis }
  /** The library has changed, so distant members get the next beat too. */
  | { readonly kind: 'news'; readonly now: Millis }
  /** Network interfaces came or went. */
  | { readonly kind: 'interfaces'; readonly now: Millis }
  /** Somebody else heard that member, at `heardAt` by our clock: now less the age that was told. Where it says
   *  which boot it was, word of another than ours keeps nobody alive. */
  | { readonly kind: 'vouched'; readonly peer: PeerId; readonly bootId?: BootId; readonly heardAt: Millis; readonly now: Millis }
  /** Somebody else found that member dead. */
  | { readonly kind: 'doubted'; readonly peer: PeerId; readonly now: Millis }
  /** Somebody wants to know whether that member lives. */
  | { readonly kind: 'asked'; readonly by: PeerId; readonly about: PeerId; readonly now: Millis }
  /** This process or machine was asleep for over a second, by a clock that the timers here cannot see. */
  | { readonly kind: 'stalled'; readonly now: Millis }
  /** DNS-SD named a candidate. */
  | { readonly kind: 'named'; readonly now: Millis };

export type Reason =
  | 'joined'
  | 'restarted'
  | 'returned'
  | 'refuted'
  | 'vouched'
  | 'stalled'
  | 'silent'
  | 'closed'
  | 'doubted'
  | 'refused'
  | 'unanswered'
  | 'goodbye';

export type Effect =
  | { readonly kind: 'arm'; readonly timer: Timer; readonly ms: Millis }
  /** Multicast a beat. */
  | ({ readonly kind: 'beat' } & Beat)
  /** Send a beat by unicast too. */
  | ({ readonly kind: 'beatTo'; readonly peer: PeerId; readonly address: Address | undefined } & Beat)
  /** Multicast a pulse, or send it by unicast too. */
  | { readonly kind: 'pulse' }
  | { readonly kind: 'pulseTo'; readonly peer: PeerId; readonly address: Address | undefined }
  /** Ask by unicast whether it lives; any answer counts as heard. Attempts count from 1. */
  | { readonly kind: 'probe'; readonly peer: PeerId; readonly address: Address | undefined; readonly attempt: number }
  /** Ask `via` whether it hears that member. */
  | { readonly kind: 'probeVia'; readonly peer: PeerId; readonly via: PeerId; readonly address: Address | undefined }
  /** Tell who asked that this member lives. */
  | { readonly kind: 'relayed'; readonly to: PeerId; readonly peer: PeerId; readonly bootId: BootId; readonly address: Address | undefined }
  | ({ readonly kind: 'pace' } & PaceChange)
  /** An online member has arrived on this LAN or left it. */
  | { readonly kind: 'moved'; readonly peer: PeerId; readonly distant: boolean }
  | { readonly kind: 'changed'; readonly peer: PeerId; readonly from: MemberState | 'unknown'; readonly to: MemberState; readonly reason: Reason };

export const NEVER = Number.NEGATIVE_INFINITY;
/** The slowest beat of those without a role in a network of up to 20, and of whom nothing is known yet. */
export const BEAT_EVERY_MS: Millis = PACE_TIMES.active.heartbeatMs;
/** Between LANs. Each distant member then costs about 0.2 MB an hour, and its silent death is noticed within a
 *  minute. */
export const DISTANT_EVERY_MS: Millis = 10_000;
/** 30% loss takes four beats in a row once in 120; a probe then refutes the suspicion. */
export const SILENCE_BEATS = 4;

export interface MembershipOptions {
  readonly self: PeerId;
  readonly random: Random;
  /** How long a reason keeps this computer active. Only tests set it. */
  readonly activeForMs?: Millis | undefined;
}

export const createMembership = ({ self, random, activeForMs }: MembershipOptions): Membership => ({
  self,
  random,
  members: new Map(),
  pace: createPace(activeForMs),
  quick: false,
  announcedAt: NEVER,
  beatAt: Number.POSITIVE_INFINITY,
  pulseAt: Number.POSITIVE_INFINITY,
  lastBeatAt: NEVER,
  distantBeatAt: NEVER,
  lastSaidAt: NEVER,
  spokenAt: NEVER,
  regularAt: NEVER,
  periodMs: BEAT_EVERY_MS,
  rotation: 0,
  lastHeardAt: NEVER,
  lastMulticastAt: NEVER,
  lastNamesAt: NEVER,
  stalledAt: NEVER,
  jumpedAt: NEVER,
  awareness: createAwareness(),
  relaying: [],
});

export const isHere = (member: Member): boolean => member.state === 'alive' || member.state === 'suspect';

/** Whether a member went offline while its multicast was arriving. It will then announce its own return. */
export const mayBeAsleep = (member: Member): boolean =>
  !isHere(member) &&
  !member.distant &&
  member.lastDirectAt - member.lastMulticastAt <= PACE_TIMES.resting.multicastSilenceMs;

/** The period at which a member is expected to be heard at our own pace. Members on other LANs keep theirs. */
export const expectedEveryMs = ({ pace }: Membership, { everyMs }: Member): Millis =>
  pace.current === 'resting' ? Math.max(everyMs, PACE_TIMES.resting.heartbeatMs) : everyMs;

export const hasOthers = (state: Membership): boolean => othersHere(state).length > 0;

/** The online members on this LAN. */
export const othersHere = (state: Membership, but?: Member): Member[] =>
  [...state.members.values()].filter((member) => member !== but && isHere(member) && !member.distant);

export const distantMembers = (state: Membership): Member[] =>
  [...state.members.values()].filter((member) => isHere(member) && member.distant);
