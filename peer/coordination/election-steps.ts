// The inputs and effects of an election (election.ts).
//
// A pulse is the short heartbeat for coordination. A claim is a term together with the peer that coordinates in it.
import type { BootId, PeerId } from '../../lib/ids.ts';
import type { Pace } from '../../lib/pace.ts';
import type { ElectionTalk, Pulse } from '../../lib/protocol/coordination-messages.ts';
import type { Coordinatorship, Term } from '../../lib/protocol/roles.ts';
import type { Millis } from '../../lib/time.ts';

/** The reason for a change of coordinator, which is reported to people.
 *
 *  - `first`: no coordinator was heard of after a start
 *  - `died`: the coordinator's machine refuses connections, or another process runs there
 *  - `silent`: it does not answer, which doesn't prove that it has ended
 *  - `left`: it said goodbye
 *  - `deaf`: it says that it hears nobody
 *  - `stepped-down`: it follows another coordinator, or nobody
 *  - `greater`: a coordinator with a greater claim was met
 *  - `promised`: the same coordinator claimed a new term, above a greater one that another peer knew of
 *  - `slept`: this process was suspended */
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
  /** A member has come online, for the first time or again. */
  | { readonly kind: 'alive'; readonly peer: PeerId; readonly now: Millis }
  /** `died`: its process has ended; `left`: it said goodbye. Both are proven; `silent` is not. */
  | { readonly kind: 'gone'; readonly peer: PeerId; readonly why: 'died' | 'left' | 'silent'; readonly now: Millis }
  /** The result of a `persist` effect. `ok` is false if the claim couldn't be written. */
  | { readonly kind: 'persisted'; readonly claim: Coordinatorship; readonly ok: boolean; readonly now: Millis }
  /** Whether this peer has been up for a minute and has the others' data, which raises its rank. */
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
  /** Write the claim durably, and then feed in a `persisted` input. */
  | { readonly kind: 'persist'; readonly claim: Coordinatorship }
  /** This member may be dead: check whether it is. */
  | { readonly kind: 'doubt'; readonly peer: PeerId }
  /** This peer now follows another coordinator, a new term of the same one, or nobody. */
  | {
      readonly kind: 'follows';
      readonly coordinator: PeerId | null;
      readonly term: Term;
      readonly reason: ElectionReason;
    }
  /** A peer's term is too far above the others to have been reached by counting. */
  | { readonly kind: 'insane'; readonly from: PeerId; readonly term: Term };
