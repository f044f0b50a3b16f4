// Datagrams between simulated peers: what peer/transport/datagrams.ts and lib/crypto/seal.ts do, without ciphers. Who is believed is decided by the
// real boot verifier and the real replay windows.
import type { Address } from '../../discovery/address.ts';
import type { Proof } from '../../lib/protocol/boot-messages.ts';
import { decodeMessage, encodeMessage, type Message } from '../../lib/protocol/messages.ts';
import type { BootId, PeerId } from '../../lib/ids.ts';
import { ReplayWindow } from '../../lib/crypto/replay-window.ts';
import { SEAL_BYTES } from '../../lib/crypto/seal.ts';
import { BootVerifier } from '../../peer/transport/boot-verifier.ts';
import { hexDigits } from './chance.ts';
import { isSignature, sign } from './crypto.ts';
import type { Host, SimEnv } from './peer.ts';

export interface Letter {
  readonly peer: PeerId;
  readonly boot: BootId;
  readonly counter: number;
  readonly message: Message;
}

type Heard = Exclude<Message, { readonly kind: 'challenge' | 'proof' }>;

export interface LettersOptions {
  readonly env: SimEnv;
  readonly self: PeerId;
  readonly boot: BootId;
  readonly publicKey: Uint8Array;
  readonly heard: (from: { readonly peer: PeerId; readonly boot: BootId; readonly host: Host; readonly via: 'multicast' | 'unicast' }, message: Heard) => void;
  readonly met: (peer: PeerId, boot: BootId, host: Host) => void;
  /** Another process lives with this identity. */
  readonly clone: (boot: BootId) => void;
}

/** A beat with everything in it, sealed; others are encoded to be measured. */
const BEAT_BYTES = 141;
/** One of so many beats is encoded and decoded too: a message that nobody can read is a bug like any other. */
const CHECKED_BEATS = 8;
const PORT = 1;

export const addressOf = (host: Host): Address => ({ host: String(host), port: PORT });
export const hostOf = ({ host }: Pick<Address, 'host'>): Host => Number(host);

export class Letters {
  readonly #options: LettersOptions;
  readonly #verifier: BootVerifier;
  readonly #verified = new Map<PeerId, { readonly boot: BootId; readonly window: ReplayWindow }>();
  #counter = 0;

  constructor(options: LettersOptions) {
    this.#options = options;
    const { env, self, boot, publicKey } = options;
    this.#verifier = new BootVerifier({
      peer: self,
      bootId: boot,
      publicKey,
      networkHash: () => '00000000',
      nonce: () => Buffer.from(hexDigits(env.random, 32), 'hex'),
      sign: (text) => sign(publicKey, text),
      isSignature,
    });
  }

  multicast(message: Message): void {
    this.#options.env.multicast(this.#seal(message), bytesOf(message));
  }

  send(to: Host, message: Message): void {
    this.#options.env.send(to, this.#seal(message), bytesOf(message));
  }

  receive(letter: Letter, from: Host, via: 'multicast' | 'unicast'): void {
    const { self, boot: own, heard, env } = this.#options;
    const { peer, boot, counter, message } = letter;
    if (peer === self && boot === own) return;
    const known = this.#verified.get(peer);
    const isVerified = known?.boot === boot && known.window.isFresh(counter);
    if (known?.boot === boot) {
      if (!isVerified) return;
      known.window.accept(counter);
    }
    if (message.kind === 'proof') return this.#proved(letter, message, from);
    if (message.kind === 'challenge') this.#answer(this.#verifier.prove(peer, message, this.#counter), from);
    if (!isVerified) {
      if (via === 'unicast' || message.kind === 'beat') this.#answer(this.#verifier.heard({ peer, bootId: boot }, env.now()), from);
      return;
    }
    if (message.kind === 'challenge') return;
    if (message.kind === 'goodbye') this.#verifier.left(peer);
    heard({ peer, boot, host: from, via }, message);
  }

  #answer(message: Message | undefined, to: Host): void {
    if (message) this.send(to, message);
  }

  #proved({ peer, boot }: Letter, proof: Proof, from: Host): void {
    const { env, met, clone } = this.#options;
    const outcome = this.#verifier.proved({ peer, bootId: boot }, proof, env.now());
    if (outcome === 'clone') clone(boot);
    if (outcome !== 'believed') return;
    this.#verified.set(peer, { boot, window: new ReplayWindow(proof.counter) });
    met(peer, boot, from);
  }

  #seal(message: Message): Letter {
    const { self, boot } = this.#options;
    this.#counter += 1;
    if (message.kind !== 'beat' || this.#counter % CHECKED_BEATS === 1) decodeMessage(encodeMessage(message));
    return { peer: self, boot, counter: this.#counter, message };
  }
}

const bytesOf = (message: Message): number => (message.kind === 'beat' ? BEAT_BYTES : encodeMessage(message).byteLength + SEAL_BYTES);
