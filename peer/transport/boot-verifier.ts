// Decides whose datagrams are believed. A sealed datagram shows that a holder of the network's key wrote it, but not when:
// yesterday's traffic opens like today's. So a started process (a "boot") is believed after it has signed a nonce of ours, and
// only in what it seals after that (challenge and response, as in ISO/IEC 9798-3). Pure: no socket, clock, randomness or key.
//
// Two boots that live with one identity are clones: somebody copied a data folder. They find each other by the same questions,
// and one of them takes a new key. All others believe the newer one meanwhile.
import { LRUCache } from 'lru-cache';
import { CHALLENGE_PADDING_BYTES, type Challenge, type Proof } from '../../lib/protocol/boot-messages.ts';
import { peerOf } from '../../lib/crypto/identity.ts';
import { type BootId, idToBytes, type PeerId } from '../../lib/ids.ts';
import { CHALLENGES_PENDING_MAX, SENDERS_MAX } from '../../lib/limits.ts';
import type { Millis } from '../../lib/time.ts';

export interface Boot {
  readonly peer: PeerId;
  readonly bootId: BootId;
}

/** This process, and what it signs and checks with. */
export interface BootVerifierOptions extends Boot {
  readonly publicKey: Uint8Array;
  /** Current network's hash: a proof for one network is none for another. */
  readonly networkHash: () => string;
  /** NONCE_BYTES fresh random bytes. */
  readonly nonce: () => Uint8Array;
  readonly sign: (text: Uint8Array) => Uint8Array;
  readonly isSignature: (publicKey: Uint8Array, text: Uint8Array, signature: Uint8Array) => boolean;
}

/** Shortest time between two questions to one boot. A challenge is longer than the beat that causes it, and the beat's
 *  return address may be faked. */
const ASK_AGAIN_MS: Millis = 100;
/** An answer counts for so long. Later questions have a new nonce. */
const ANSWER_MS: Millis = 2_000;
/** Rest of a boot that was replaced, and of our own clone. It is not asked: one of two clones takes a new key meanwhile. */
const CLONE_REST_MS: Millis = 5_000;

interface Question {
  readonly nonce: Uint8Array;
  readonly drawnAt: Millis;
  readonly askedAt: Millis;
}

/** The boot of a peer that answered last. */
interface Belief {
  readonly bootId: BootId;
  readonly since: Millis;
  /** The boot that it replaced, which is dead or a clone; or our own clone itself. */
  readonly resting: BootId | undefined;
}

export class BootVerifier {
  readonly #options: BootVerifierOptions;
  /** By peer and boot. */
  readonly #questions = new LRUCache<string, Question>({ max: CHALLENGES_PENDING_MAX });
  readonly #beliefs = new LRUCache<PeerId, Belief>({ max: SENDERS_MAX });

  constructor(options: BootVerifierOptions) {
    this.#options = options;
  }

  /** A boot that is not believed has sent something. @returns what to ask it now, if anything */
  heard(boot: Boot, now: Millis): Challenge | undefined {
    const belief = this.#beliefs.get(boot.peer);
    if (belief?.resting === boot.bootId && now < belief.since + CLONE_REST_MS) return undefined;
    const question = this.#openQuestion(boot, now) ?? { nonce: this.#options.nonce(), drawnAt: now, askedAt: Number.NEGATIVE_INFINITY };
    if (now < question.askedAt + ASK_AGAIN_MS) return undefined;
    this.#questions.set(nameOf(boot), { ...question, askedAt: now });
    return { kind: 'challenge', nonce: question.nonce, padding: new Uint8Array(CHALLENGE_PADDING_BYTES) };
  }

  /** Answers a challenge, unless it is shorter than its answer: the return address may be faked.
   *  @param counter of the latest datagram sealed here */
  prove(verifier: PeerId, { nonce, padding }: Challenge, counter: number): Proof | undefined {
    if (padding.byteLength < CHALLENGE_PADDING_BYTES) return undefined;
    const { peer: signer, bootId, publicKey, networkHash, sign } = this.#options;
    const text = proofText({ verifier, nonce, signer, bootId, networkHash: networkHash(), counter });
    return { kind: 'proof', nonce, counter, publicKey, signature: sign(text) };
  }

  /** A boot has answered. @returns whether it is believed from now on, or is a clone of this process; undefined if it proved nothing */
  proved(boot: Boot, { nonce, counter, publicKey, signature }: Proof, now: Millis): 'believed' | 'clone' | undefined {
    const { peer, bootId } = boot;
    const { peer: verifier, networkHash, isSignature } = this.#options;
    const question = this.#openQuestion(boot, now);
    // a proof that nobody asked for costs no signature check
    if (!question || Buffer.compare(question.nonce, nonce) !== 0 || peerOf(publicKey) !== peer) return undefined;
    const text = proofText({ verifier, nonce, signer: peer, bootId, networkHash: networkHash(), counter });
    if (!isSignature(publicKey, text, signature)) return undefined;
    const isClone = peer === verifier;
    this.#beliefs.set(peer, { bootId, since: now, resting: isClone ? bootId : this.#beliefs.get(peer)?.bootId });
    return isClone ? 'clone' : 'believed';
  }

  /** The believed boot of a peer said goodbye. If it was a clone, the other one is believed with its next answer. */
  left(peer: PeerId): void {
    this.#beliefs.delete(peer);
  }

  /** The question to a boot that may still be answered. What was asked before another boot of that peer answered says nothing about now. */
  #openQuestion(boot: Boot, now: Millis): Question | undefined {
    const question = this.#questions.get(nameOf(boot));
    const since = this.#beliefs.get(boot.peer)?.since ?? Number.NEGATIVE_INFINITY;
    return question && question.drawnAt > since && now < question.drawnAt + ANSWER_MS ? question : undefined;
  }
}

const nameOf = ({ peer, bootId }: Boot): string => peer + bootId;

/** Bytes that a proof signs. All parts have fixed lengths, so no two contents make one text. */
export function proofText(parts: {
  readonly verifier: PeerId;
  readonly nonce: Uint8Array;
  readonly signer: PeerId;
  readonly bootId: BootId;
  readonly networkHash: string;
  readonly counter: number;
}): Uint8Array {
  const counter = Buffer.alloc(8);
  counter.writeBigUInt64BE(BigInt(parts.counter));
  return Buffer.concat([
    Buffer.from('spotify-peer/boot'),
    idToBytes(parts.verifier),
    parts.nonce,
    idToBytes(parts.signer),
    idToBytes(parts.bootId),
    Buffer.from(parts.networkHash, 'hex'),
    counter,
  ]);
}
