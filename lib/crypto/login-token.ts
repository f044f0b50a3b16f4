// Logins that every machine of a closed network checks by itself: a signed text with the account, the login, its end and
// a trace of the password. Another password or another key of the network ends it everywhere. The passwords of music apps
// are encrypted with the same key of the network, since their protocol can be checked only with the text.
import { createCipheriv, createDecipheriv, createHash, createHmac, randomBytes, timingSafeEqual } from 'node:crypto';
import { hex, isHalfId } from '../ids.ts';
import { deriveFrom, type Network } from './network-key.ts';
import type { WallClock } from '../time.ts';

export interface LoginToken {
  readonly account: string;
  /** Tells this login from others of the account. */
  readonly login: string;
  readonly endsAt: WallClock;
  /** Trace of the password with which it began. */
  readonly trace: string;
}

const FINGERPRINT_DIGITS = 16;
const KEY_BYTES = 32;

/** Some digits that change with the password, and tell nothing of it. */
export const passwordFingerprint = (passwordHash: Uint8Array): string =>
  hex(createHash('sha256').update('spotify-peer/trace').update(passwordHash).digest()).slice(0, FINGERPRINT_DIGITS);

const signatureOf = (network: Network, text: string): Buffer =>
  createHmac('sha256', deriveFrom(network, 'sessions', KEY_BYTES))
    .update(text)
    .digest();

export function signLogin(network: Network, { account, login, endsAt, trace }: LoginToken): string {
  const text = [account, login, endsAt, trace].join('.');
  return `${text}.${signatureOf(network, text).toString('base64url')}`;
}

function isSigned(network: Network, text: string, signature: string): boolean {
  const given = Buffer.from(signature, 'base64url');
  const right = signatureOf(network, text);
  return given.byteLength === right.byteLength && timingSafeEqual(given, right);
}

/** @returns undefined for what no machine of this network signed. Whether it still counts is another question. */
export function readLogin(network: Network, token: string): LoginToken | undefined {
  const [account, login, end, trace, signature = '', more] = token.split('.');
  if (!isHalfId(account) || !isHalfId(login) || !isHalfId(trace) || more !== undefined) return undefined;
  if (!isSigned(network, [account, login, end, trace].join('.'), signature)) return undefined;
  return { account, login, endsAt: Number(end), trace };
}

/** Lets a guest into one party, and nowhere else. */
export interface PartyPass {
  readonly party: string;
  readonly name: string;
}

const PARTY = 'party';

export function signPass(network: Network, { party, name }: PartyPass): string {
  const text = [PARTY, party, Buffer.from(name).toString('base64url')].join('.');
  return `${text}.${signatureOf(network, text).toString('base64url')}`;
}

/** @returns undefined for what no machine of this network signed */
export function readPass(network: Network, pass: string): PartyPass | undefined {
  const [kind, party = '', name = '', signature = '', more] = pass.split('.');
  if (kind !== PARTY || more !== undefined) return undefined;
  if (!isSigned(network, [kind, party, name].join('.'), signature)) return undefined;
  return { party, name: Buffer.from(name, 'base64url').toString() };
}

// --- texts that only machines of the network can read

const CIPHER = 'chacha20-poly1305';
const NONCE_BYTES = 12;
const TAG_BYTES = 16;

const cipherKey = (network: Network): Buffer => deriveFrom(network, 'app-passwords', KEY_BYTES);

/** @param place where the text lies, so that it cannot be moved elsewhere */
export function encryptText(network: Network, place: string, text: string): Uint8Array {
  const nonce = randomBytes(NONCE_BYTES);
  const cipher = createCipheriv(CIPHER, cipherKey(network), nonce, { authTagLength: TAG_BYTES });
  cipher.setAAD(Buffer.from(place), { plaintextLength: Buffer.byteLength(text) });
  return Buffer.concat([nonce, cipher.update(text), cipher.final(), cipher.getAuthTag()]);
}

/** @returns undefined for what was sealed with another key of the network */
export function decryptText(network: Network, place: string, sealed: Uint8Array): string | undefined {
  const [nonce, body, tag] = [
    sealed.subarray(0, NONCE_BYTES),
    sealed.subarray(NONCE_BYTES, -TAG_BYTES),
    sealed.subarray(-TAG_BYTES),
  ];
  if (sealed.byteLength < NONCE_BYTES + TAG_BYTES) return undefined;
  const cipher = createDecipheriv(CIPHER, cipherKey(network), nonce, { authTagLength: TAG_BYTES });
  cipher.setAAD(Buffer.from(place), { plaintextLength: body.byteLength }).setAuthTag(tag);
  try {
    return Buffer.concat([cipher.update(body), cipher.final()]).toString();
  } catch {
    return undefined;
  }
}
