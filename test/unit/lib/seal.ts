// Sealed datagrams, and the proof that a boot lives: what opens, what is dropped and counted, and what is believed.
import * as fc from 'fast-check';
import t from 'tap';
import { CHALLENGE_PADDING_BYTES, type Challenge, NONCE_BYTES, type Proof } from '../../../lib/protocol/boot-messages.ts';
import { encode } from '../../../lib/codec.ts';
import { generateIdentity, type Identity, isSignature } from '../../../lib/crypto/identity.ts';
import { type BootId, type PeerId, randomId } from '../../../lib/ids.ts';
import { Keyring } from '../../../lib/crypto/keyring.ts';
import { DATAGRAM_BYTES_MAX, PROBE_BYTES_MAX, REPLAY_WINDOW, UNVERIFIED_SENDERS_MAX } from '../../../lib/limits.ts';
import { decodeMessage, encodeMessage } from '../../../lib/protocol/messages.ts';
import { closeNetwork, type Network, openNetwork } from '../../../lib/crypto/network-key.ts';
import { ReplayWindow } from '../../../lib/crypto/replay-window.ts';
import { Opener, PAYLOAD_BYTES_MAX, SEAL_BYTES, Sealer } from '../../../lib/crypto/seal.ts';
import { type Boot, BootVerifier } from '../../../peer/transport/boot-verifier.ts';

const home = openNetwork('home');
const ring = (network: Network = home): Keyring => new Keyring(network, { wall: () => 0 });
const newSealer = (keys = ring()): Sealer & { readonly peer: PeerId; readonly bootId: BootId } => {
  const who = { peer: randomId<PeerId>(), bootId: randomId<BootId>() };
  return Object.assign(new Sealer({ keys, ...who }), who);
};
const outcome = (opener: Opener, datagram: Uint8Array): string => {
  const opened = opener.open(datagram);
  return opened.kind === 'opened' ? (opened.verified ? 'verified' : 'hint') : opened.reason;
};

t.test('what was sealed opens, with who sealed it, and 61 bytes longer', async (t) => {
  t.equal(SEAL_BYTES, 61);
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: PAYLOAD_BYTES_MAX }), (payload) => {
      const sealer = newSealer();
      const datagram = sealer.seal(payload);
      const opened = new Opener({ keys: ring() }).open(datagram);
      return (
        datagram.length === payload.length + SEAL_BYTES &&
        opened.kind === 'opened' &&
        opened.sender === sealer.peer &&
        opened.bootId === sealer.bootId &&
        opened.counter === 1 &&
        !opened.verified &&
        Buffer.compare(opened.payload, payload) === 0
      );
    }),
  );
  t.throws(() => newSealer().seal(new Uint8Array(PAYLOAD_BYTES_MAX + 1)), RangeError);
});

t.test('a datagram with any one bit flipped does not open', async (t) => {
  const datagram = newSealer().seal(Buffer.from('the title of a song'));
  const opener = new Opener({ keys: ring() });
  for (let bit = 0; bit < datagram.length * 8; bit++) {
    const altered = Buffer.from(datagram);
    altered[bit >> 3] = (altered[bit >> 3] as number) ^ (1 << (bit & 7));
    if (opener.open(altered).kind !== 'dropped') t.fail(`bit ${bit}`);
  }
  t.equal(outcome(opener, datagram), 'hint', 'and none of them spoils the genuine one');
  const { foreign, version, forged } = opener.dropped;
  t.strictSame({ foreign, version, forged }, { foreign: 6 * 8, version: 8, forged: (datagram.length - 7) * 8 });
});

t.test('what is foreign, replayed, cut, oversized, of another version or our own is dropped and counted', async (t) => {
  const sealer = newSealer();
  const opener = new Opener({ keys: ring(), own: { peer: sealer.peer, bootId: sealer.bootId } });
  t.equal(outcome(opener, sealer.seal(Buffer.from('x'))), 'own');
  t.equal(outcome(opener, newSealer(ring(closeNetwork('home'))).seal(Buffer.from('x'))), 'foreign');
  t.equal(outcome(opener, Buffer.from('M-SEARCH * HTTP/1.1')), 'foreign');
  const datagram = newSealer().seal(Buffer.from('x'));
  t.equal(outcome(opener, datagram), 'hint');
  t.equal(outcome(opener, datagram), 'replayed');
  t.equal(outcome(opener, datagram.subarray(0, SEAL_BYTES - 1)), 'cut');
  t.equal(outcome(opener, new Uint8Array(2)), 'cut');
  t.equal(outcome(opener, new Uint8Array(PROBE_BYTES_MAX + 1)), 'oversized');
  datagram[2] = (datagram[2] as number) + 1;
  t.equal(outcome(opener, datagram), 'version');
  t.strictSame(opener.dropped, { foreign: 2, version: 1, oversized: 1, cut: 2, forged: 0, replayed: 1, own: 1 });
});

t.test('the header of a foreign datagram says which network its sender is in', async (t) => {
  const keys = ring(closeNetwork('home'));
  const sealer = newSealer(keys);
  const opener = new Opener({ keys: ring() });
  t.match(opener.open(sealer.seal(Buffer.from('x'))), { elsewhere: { peer: sealer.peer, networkHash: keys.current.hash } });
  t.same(opener.open(Buffer.from('M-SEARCH * HTTP/1.1')), { kind: 'dropped', reason: 'foreign' }, 'another program');
});

t.test('no bytes make an opener throw', async () => {
  const opener = new Opener({ keys: ring() });
  const genuine = newSealer().seal(Buffer.from('payload'));
  await fc.assert(fc.property(fc.uint8Array({ maxLength: DATAGRAM_BYTES_MAX + 10 }), (bytes) => opener.open(bytes).kind === 'dropped'));
  await fc.assert(
    fc.property(fc.nat(genuine.length), fc.uint8Array({ maxLength: 60 }), (keep, rest) => {
      const datagram = Buffer.concat([genuine.subarray(0, keep), rest]);
      return Buffer.compare(datagram, genuine) === 0 || opener.open(datagram).kind === 'dropped';
    }),
  );
});

t.test('a replay window takes each counter once, in any order within its width', async () => {
  await fc.assert(
    fc.property(fc.array(fc.oneof(fc.nat(3000), fc.nat(2 ** 40)), { maxLength: 200 }), (offsets) => {
      const window = new ReplayWindow();
      const taken = new Set<number>();
      let highest = 0;
      for (const counter of offsets.map((offset) => offset + 1)) {
        const expected = !taken.has(counter) && counter > highest - REPLAY_WINDOW;
        if (window.isFresh(counter) !== expected) return false;
        if (expected) window.accept(counter);
        taken.add(counter);
        highest = Math.max(highest, counter);
      }
      return true;
    }),
  );
});

t.test('the edges of a replay window: the oldest it holds, one before it, its floor', async (t) => {
  const window = new ReplayWindow();
  window.accept(5000);
  t.ok(window.isFresh(5000 - REPLAY_WINDOW + 1));
  t.notOk(window.isFresh(5000 - REPLAY_WINDOW));
  t.notOk(window.isFresh(5000));
  t.notOk(window.isFresh(0), 'counters start at 1');
  window.raise(4500);
  t.notOk(window.isFresh(4500));
  t.ok(window.isFresh(4501));
});

t.test('old captures of many boots cannot make an opener forget a verified one', async (t) => {
  const opener = new Opener({ keys: ring() });
  const sealer = newSealer();
  opener.verify(sealer.peer, sealer.bootId, sealer.counter);
  const datagram = sealer.seal(Buffer.from('x'));
  t.equal(outcome(opener, datagram), 'verified');
  for (let i = 0; i < UNVERIFIED_SENDERS_MAX * 2; i++) opener.open(newSealer().seal(Buffer.from('capture')));
  t.equal(outcome(opener, datagram), 'replayed');
  t.equal(outcome(opener, sealer.seal(Buffer.from('x'))), 'verified');
});

t.test('who holds no key cannot make an opener remember anything', async (t) => {
  const opener = new Opener({ keys: ring() });
  const datagram = newSealer().seal(Buffer.from('x'));
  t.equal(outcome(opener, datagram), 'hint');
  for (let i = 0; i < UNVERIFIED_SENDERS_MAX * 2; i++) {
    const forged = newSealer().seal(Buffer.from('x'));
    forged.writeUInt8(forged.readUInt8(forged.length - 1) ^ 1, forged.length - 1);
    if (opener.open(forged).kind !== 'dropped') t.fail('a forged datagram opened');
  }
  t.equal(outcome(opener, datagram), 'replayed', 'still remembered');
});

t.test('of a verified boot only what was sealed after its proof is believed', async (t) => {
  const opener = new Opener({ keys: ring() });
  const sealer = newSealer();
  const captured = [sealer.seal(Buffer.from('1')), sealer.seal(Buffer.from('2'))];
  opener.verify(sealer.peer, sealer.bootId, sealer.counter);
  for (const datagram of captured) t.equal(outcome(opener, datagram), 'replayed');
  t.equal(outcome(opener, sealer.seal(Buffer.from('3'))), 'verified');
});

t.test('after a restart the peer\'s new boot is verified, and the old one a hint', async (t) => {
  const opener = new Opener({ keys: ring() });
  const before = newSealer();
  opener.verify(before.peer, before.bootId, 0);
  const bootId = randomId<BootId>();
  const after = new Sealer({ keys: ring(), peer: before.peer, bootId });
  t.equal(outcome(opener, after.seal(Buffer.from('x'))), 'hint');
  opener.verify(before.peer, bootId, after.counter);
  t.equal(outcome(opener, after.seal(Buffer.from('x'))), 'verified');
  t.equal(outcome(opener, before.seal(Buffer.from('x'))), 'hint');
});

t.test('during a rotation what was sealed with the older key opens, and counters of both are apart', async (t) => {
  const [older, newer] = [closeNetwork('home'), closeNetwork('home')];
  const keys = ring(older);
  keys.rotate(newer);
  const opener = new Opener({ keys });
  const senderKeys = ring(older);
  const sealer = newSealer(senderKeys);
  opener.verify(sealer.peer, sealer.bootId, 0);
  t.equal(outcome(opener, sealer.seal(Buffer.from('x'))), 'verified');
  senderKeys.rotate(newer);
  t.equal(outcome(opener, sealer.seal(Buffer.from('x'))), 'verified');
  t.equal(sealer.counter, 2);
});

// --- the proof that a boot lives

class World implements Boot {
  readonly identity: Identity;
  readonly bootId = randomId<BootId>();
  readonly verifier: BootVerifier;
  checks = 0;

  constructor(identity = generateIdentity()) {
    this.identity = identity;
    this.verifier = new BootVerifier({
      peer: this.peer,
      bootId: this.bootId,
      publicKey: identity.publicKey,
      networkHash: () => 'aabbccdd',
      nonce: () => Buffer.from(randomId(), 'hex'),
      sign: (text) => identity.sign(text),
      isSignature: (...parts) => {
        this.checks += 1;
        return isSignature(...parts);
      },
    });
  }

  get peer(): PeerId {
    return this.identity.peer;
  }

  /** Hears something of another boot, and has to ask it who it is. */
  ask(other: Boot, now: number): Challenge {
    const challenge = this.verifier.heard(other, now);
    if (!challenge) throw new Error('nothing is asked');
    return challenge;
  }

  answer(by: Boot, challenge: Challenge, counter = 0): Proof {
    const proof = this.verifier.prove(by.peer, challenge, counter);
    if (!proof) throw new Error('no answer');
    return proof;
  }

  /** The whole exchange. */
  meet(other: World, now: number): ReturnType<BootVerifier['proved']> {
    return this.verifier.proved(other, other.answer(this, this.ask(other, now)), now + 1);
  }
}

t.test('a boot is believed when its peer has signed the nonce, and is asked again only if it did not answer', async (t) => {
  const [me, other] = [new World(), new World()];
  const first = me.ask(other, 0);
  t.equal(me.verifier.heard(other, 50), undefined, 'the answer may be on its way');
  const second = me.ask(other, 250);
  t.same(second.nonce, first.nonce, 'a late answer to the first question counts');
  t.equal(me.verifier.proved(other, other.answer(me, first), 260), 'believed');
  t.equal(me.verifier.proved(other, other.answer(me, second), 261), undefined, 'and once');
});

t.test('yesterday\'s traffic, replayed at a restarted peer, is never believed', async (t) => {
  const [yesterday, other] = [new World(), new World()];
  const capture = other.answer(yesterday, yesterday.ask(other, 0), 7);
  t.equal(yesterday.verifier.proved(other, capture, 1), 'believed', 'yesterday it was true');

  const restarted = new World(yesterday.identity);
  t.equal(restarted.verifier.proved(other, capture, 0), undefined, 'the old proof, unasked');
  restarted.ask(other, 1); // an old beat
  t.equal(restarted.verifier.proved(other, capture, 2), undefined, 'the old proof, to a new nonce');
  t.equal(restarted.checks, 0, 'none of it cost a signature check');

  const late = other.answer(restarted, restarted.ask(other, 200));
  t.equal(restarted.verifier.proved(other, late, 60_000), undefined, 'an answer that somebody kept back');
});

t.test('a proof of another peer, boot, verifier, nonce or counter is none', async (t) => {
  const [me, third, other] = [new World(), new World(), new World()];
  const asked = me.ask(other, 0);
  const proof = other.answer(me, asked, 1);
  for (const [what, wrong] of [
    ['counter', { ...proof, counter: 2 }],
    ['nonce', { ...proof, nonce: new Uint8Array(NONCE_BYTES) }],
    ['signature', { ...proof, signature: third.identity.sign(Buffer.from('x')) }],
    ['signer', third.answer(me, asked, 1)],
    ['signer under the other\'s name', { ...third.answer(me, asked, 1), publicKey: other.identity.publicKey }],
    ['boot', new World(other.identity).answer(me, asked, 1)],
    ['verifier', other.answer(third, asked, 1)],
  ] as const) {
    t.equal(me.verifier.proved(other, wrong, 1), undefined, what);
  }
  t.equal(me.verifier.proved(other, proof, 1), 'believed');
});

t.test('no answer is longer than its question', async (t) => {
  const [me, other] = [new World(), new World()];
  const challenge = me.ask(other, 0);
  const proof = other.answer(me, challenge, 2 ** 48 - 1);
  t.ok(encodeMessage(challenge).length >= encodeMessage(proof).length, `${encodeMessage(challenge).length} >= ${encodeMessage(proof).length}`);
  const short = { ...challenge, padding: new Uint8Array(CHALLENGE_PADDING_BYTES - 1) };
  t.equal(other.verifier.prove(me.peer, short, 0), undefined, 'a short question gets none');
});

t.test('challenges and proofs look as they always did, and what earlier versions say of clones is passed over', async (t) => {
  const [nonce, padding, publicKey, signature] = [NONCE_BYTES, CHALLENGE_PADDING_BYTES, 32, 64].map((length) => Buffer.alloc(length, 7)) as [Buffer, Buffer, Buffer, Buffer];
  for (const [message, tuple] of [
    [{ kind: 'challenge', nonce, padding }, [6, nonce, padding, null, null]],
    [{ kind: 'proof', nonce, counter: 9, publicKey, signature }, [7, nonce, 9, publicKey, signature, null]],
  ] as const) {
    t.same(encodeMessage(message), encode(tuple));
    t.match(decodeMessage(encode(tuple)), message);
  }
  t.equal(decodeMessage(encode([11, nonce])), undefined);
});

t.test('a restarted peer is believed with its first answer, and what its old boot answered before comes too late', async (t) => {
  const me = new World();
  const before = new World();
  const after = new World(before.identity);
  const late = before.answer(me, me.ask(before, 0));
  t.equal(me.meet(after, 10), 'believed');
  t.equal(me.verifier.proved(before, late, 20), undefined);
});

t.test('a second process with my own identity is a clone', async (t) => {
  const me = new World();
  const clone = new World(me.identity);
  t.equal(me.meet(clone, 0), 'clone');
  t.equal(me.verifier.heard(clone, 1_000), undefined, 'which is not found out again with every beat');
  t.equal(me.meet(clone, 6_000), 'clone', 'but while it lives');
});

t.test('of two clones the newer is believed until it says goodbye, or for some seconds', async (t) => {
  const me = new World();
  const original = new World();
  const clone = new World(original.identity);
  me.meet(original, 0);
  t.equal(me.meet(clone, 100), 'believed');
  t.equal(me.verifier.heard(original, 200), undefined);
  me.verifier.left(clone.peer);
  t.equal(me.meet(original, 300), 'believed', 'the clone has taken a new key');

  t.equal(me.meet(clone, 400), 'believed');
  t.equal(me.meet(original, 6_000), 'believed', 'the clone was switched off');
});
