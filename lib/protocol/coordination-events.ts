// What a coordinator writes into the event log: that it was elected, and to whom it gave a role, each with its reason. Registers of
// the origin that did it, in a ring: a network that elects often does not grow for ever, and each machine's latest are kept.
//
// Roles and reasons are written as they are called, since newer versions have more of them.
import type { PeerId } from '../ids.ts';
import { TERM_MAX } from '../limits.ts';
import * as codec from '../records/codecs.ts';
import { defineKey, type KeyPart } from '../records/keys.ts';
import { defineValue } from '../records/values.ts';
import { ROLES } from './roles.ts';

/** Of each kind and origin. A household of six that restarts its machines daily has a week of them. */
export const COORDINATION_SLOTS = 64;
const SLOT = /^\d\d$/;
const SLOT_DIGITS = 2;
const REASON = /^[a-z-]{1,32}$/;

/** Place of an event in the ring. */
export type Slot = number;

/** @param count how many events of the kind this origin has written before */
export const slotOf = (count: number): Slot => count % COORDINATION_SLOTS;

const slotPart: KeyPart<Slot> = {
  write: (slot) => String(slot).padStart(SLOT_DIGITS, '0'),
  read: (digits) => (SLOT.test(digits) && Number(digits) < COORDINATION_SLOTS ? Number(digits) : undefined),
};

export const ELECTION_KEY = defineKey('election', { slot: slotPart });
export const HANDOVER_KEY = defineKey('handover', { slot: slotPart });

const peerField = codec.binaryId<PeerId>();
const termField = codec.between(0, TERM_MAX);
const reasonField = codec.checked((wire) => (typeof wire === 'string' && REASON.test(wire) ? wire : codec.check.fail('a reason')));

export const ELECTION = defineValue({
  coordinator: peerField,
  /** Whom its electors knew as coordinator before; null: of none. */
  before: codec.nullable(peerField),
  term: termField,
  reason: reasonField,
  /** Wall time, for people. */
  at: codec.count,
});

export const HANDOVER = defineValue({
  role: codec.oneOf(ROLES),
  /** null: nobody that is known of had it. */
  from: codec.nullable(peerField),
  to: peerField,
  token: codec.tuple({ term: termField, coordinator: peerField, number: codec.between(1, Infinity) }),
  why: reasonField,
  /** Wall time, for people. */
  at: codec.count,
});
