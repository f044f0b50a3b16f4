// Login tokens that every machine of a closed network can verify on its own. A token is a signed text with the account,
// the login, the expiry time and a fingerprint of the password. Changing the password or the network key revokes it
// everywhere. App passwords are encrypted with the same network key, because the Subsonic protocol needs their
// plaintext.
import { createCipheriv, createDecipheriv, createHash, createHmac, randomBytes, timingSafeEqual } from 'node:crypto';
import { hex, isHalfId } from '../ids.ts';
import { deriveFrom, type Network } from './network-key.ts';
import type { WallClock } from '../time.ts';

export interface LoginToken {
  readonly account: string;
  /** Distinguishes this login from the account's other logins. */
  readonly login: string;
  readonly endsAt: WallClock;
  /** Fingerprint of the password at the time of the login. */
  readonly trace: string;
}

const FINGERPRINT_DIGITS = 16;
const KEY_BYTES = 32;

/** A few digits that change with the password but reveal nothing about it. */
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

/** @returns undefined unless a machine of this network signed the token. Expiry and revocation are not checked here. */
export function readLogin(network: Network, token: string): LoginToken | undefined {
  const [account, login, end, trace, signature = '', more] = token.split('.');
  if (!isHalfId(account) || !isHalfId(login) || !isHalfId(trace) || more !== undefined) return undefined;
  if (!isSigned(network, [account, login, end, trace].join('.'), signature)) return undefined;
  return { account, login, endsAt: Number(end), trace };
}

/** Admits a guest to one party and to nothing else. */
export interface PartyPass {
  readonly party: string;
  readonly name: string;
}

const PARTY = 'party';

export function signPass(network: Network, { party, name }: PartyPass): string {
  const text = [PARTY, party, Buffer.from(name).toString('base64url')].join('.');
  return `${text}.${signatureOf(network, text).toString('base64url')}`;
}

/** @returns undefined unless a machine of this network signed the pass */
export function readPass(network: Network, pass: string): PartyPass | undefined {
  const [kind, party = '', name = '', signature = '', more] = pass.split('.');
  if (kind !== PARTY || more !== undefined) return undefined;
  if (!isSigned(network, [kind, party, name].join('.'), signature)) return undefined;
  return { party, name: Buffer.from(name, 'base64url').toString() };
}

// --- encryption with the network key

const CIPHER = 'chacha20-poly1305';
const NONCE_BYTES = 12;
const TAG_BYTES = 16;

const cipherKey = (network: Network): Buffer => deriveFrom(network, 'app-passwords', KEY_BYTES);

/** @param place where the text is stored. It is authenticated, so the ciphertext can't be moved elsewhere. */
export function encryptText(network: Network, place: string, text: string): Uint8Array {
  const nonce = randomBytes(NONCE_BYTES);
  const cipher = createCipheriv(CIPHER, cipherKey(network), nonce, { authTagLength: TAG_BYTES });
  cipher.setAAD(Buffer.from(place), { plaintextLength: Buffer.byteLength(text) });
  return Buffer.concat([nonce, cipher.update(text), cipher.final(), cipher.getAuthTag()]);
}

/** @returns undefined if the text can't be authenticated, for example because the network key has changed */
export function decryptText(network: Network, place: string, sealed: Uint8Array): string | undefined {
  const nonce = sealed.subarray(0, NONCE_BYTES);
  const body = sealed.subarray(NONCE_BYTES, -TAG_BYTES);
  const tag = sealed.subarray(-TAG_BYTES);
  if (sealed.byteLength < NONCE_BYTES + TAG_BYTES) return undefined;
  const cipher = createDecipheriv(CIPHER, cipherKey(network), nonce, { authTagLength: TAG_BYTES });
  cipher.setAAD(Buffer.from(place), { plaintextLength: body.byteLength }).setAuthTag(tag);
  try {
    return Buffer.concat([cipher.update(body), cipher.final()]).toString();
  } catch {
    return undefined;
  }
}
