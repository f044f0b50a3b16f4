// The inputs and effects of an election (election.ts).
import type { BootId, PeerId } from '../../lib/ids.ts';
import type { Pace } from '../../lib/pace.ts';
import type { ElectionTalk, Pulse } from '../../lib/protocol/coordination-messages.ts';
import type { Coordinatorship, Term } from '../../lib/protocol/roles.ts';
import type { Millis } from '../../lib/time.ts';

/** Why there was no coordinator, or why there is another: for people.
 *
 *  - `first`: none was heard of after a start
 *  - `died`: its machine refuses connections, or another process runs there
 *  - `silent`: it does not answer, which is no proof
 *  - `left`: it said goodbye
 *  - `deaf`: it says that it hears nobody
 *  - `stepped-down`: it follows another, or nobody
 *  - `greater`: one with a greater claim was met
 *  - `promised`: the same one claimed anew, above a greater term that somebody knew
 *  - `slept`: this process stood still */
export type ElectionReason =
  | 'first'
  | 'died'
  | 'silent'
  | 'left'
  | 'deaf'
  | 'stepped-down'
  | 'greater'
  | 'promised'
  | 'slept';

export type ElectionTimer = 'election' | 'witness' | 'say' | 'tick';

export type ElectionInput =
  | { readonly kind: 'started'; readonly now: Millis }
  | {
      readonly kind: 'pulse';
      readonly from: PeerId;
      readonly bootId: BootId;
      readonly pulse: Pulse;
      readonly now: Millis;
    }
  | { readonly kind: 'message'; readonly from: PeerId; readonly message: ElectionTalk; readonly now: Millis }
  /** A member answered a question. */
  | { readonly kind: 'answered'; readonly peer: PeerId; readonly now: Millis }
  /** A member came, or came back. */
  | { readonly kind: 'alive'; readonly peer: PeerId; readonly now: Millis }
  /** `died`: its process has ended; `left`: it said goodbye. Both are proven; `silent` is not. */
  | { readonly kind: 'gone'; readonly peer: PeerId; readonly why: 'died' | 'left' | 'silent'; readonly now: Millis }
  /** The claim is on the disk; or cannot be written. */
  | { readonly kind: 'persisted'; readonly claim: Coordinatorship; readonly ok: boolean; readonly now: Millis }
  /** Up for a minute, and has what the others have. */
  | { readonly kind: 'ready'; readonly ready: boolean; readonly now: Millis }
  /** The process or the machine slept for more than JUMP_MS. */
  | { readonly kind: 'slept'; readonly now: Millis }
  /** The machine has been connected to a LAN, which may have a coordinator already. */
  | { readonly kind: 'arrived'; readonly now: Millis }
  | { readonly kind: 'pace'; readonly pace: Pace; readonly now: Millis }
  /** From now on this peer claims nothing. */
  | { readonly kind: 'leaving'; readonly now: Millis }
  | { readonly kind: 'expired'; readonly timer: ElectionTimer; readonly now: Millis };

export type ElectionEffect =
  | { readonly kind: 'arm'; readonly timer: ElectionTimer; readonly ms: Millis }
  | { readonly kind: 'multicast'; readonly message: ElectionTalk }
  | { readonly kind: 'send'; readonly to: PeerId; readonly message: ElectionTalk }
  /** Send a pulse to this peer. */
  | { readonly kind: 'pulseTo'; readonly peer: PeerId }
  /** Send a pulse to all, soon. */
  | { readonly kind: 'speak' }
  /** Write the claim durably, and say `persisted`. */
  | { readonly kind: 'persist'; readonly claim: Coordinatorship }
  /** Somebody found this member dead: look whether it is. */
  | { readonly kind: 'doubt'; readonly peer: PeerId }
  /** Another coordinator, another term of it, or none. */
  | {
      readonly kind: 'follows';
      readonly coordinator: PeerId | null;
      readonly term: Term;
      readonly reason: ElectionReason;
    }
  /** A term that cannot be. */
  | { readonly kind: 'insane'; readonly from: PeerId; readonly term: Term };
