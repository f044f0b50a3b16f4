// Account passwords, stored as salted hashes that are slow to brute-force (scrypt, RFC 7914).
import { randomBytes, scrypt, timingSafeEqual } from 'node:crypto';
import { promisify } from 'node:util';
import { PeerError } from '../errors.ts';

/** Each guess costs about 100 ms and 32 MiB. */
const COST = { N: 2 ** 15, r: 8, p: 1, maxmem: 2 ** 26 } as const;
const SALT_BYTES = 16;
const HASH_BYTES = 32;
/** Combined length of the salt and the hash. */
export const PASSWORD_HASH_BYTES = SALT_BYTES + HASH_BYTES;

export const PASSWORD_CHARACTERS_MIN = 8;
const CHARACTERS_MAX = 200;

const hash = promisify<Buffer, Uint8Array, number, typeof COST, Buffer>(scrypt);

/** Keyboards compose accented letters differently, and that must not change the password. */
const normalize = (password: string): Buffer => Buffer.from(password.normalize('NFC'));

/** @throws PeerError BAD_USAGE for a password that is too short or too long */
export function checkPassword(password: string): void {
  if (password.length < PASSWORD_CHARACTERS_MIN)
    throw new PeerError('BAD_USAGE', `a password must have at least ${PASSWORD_CHARACTERS_MIN} characters`, {
      reason: 'passwordTooShort',
      values: { min: PASSWORD_CHARACTERS_MIN },
    });
  if (password.length > CHARACTERS_MAX)
    throw new PeerError('BAD_USAGE', `a password can have at most ${CHARACTERS_MAX} characters`, {
      reason: 'tooLong',
      values: { max: CHARACTERS_MAX },
    });
}

/** @throws PeerError BAD_USAGE */
export async function hashPassword(password: string): Promise<Uint8Array> {
  checkPassword(password);
  const salt = randomBytes(SALT_BYTES);
  return Buffer.concat([salt, await hash(normalize(password), salt, HASH_BYTES, COST)]);
}

/** Used for unknown usernames, so that the response time doesn't reveal which accounts exist. */
const DUMMY_HASH = new Uint8Array(PASSWORD_HASH_BYTES);

export async function verifyPassword(password: string, known: Uint8Array = DUMMY_HASH): Promise<boolean> {
  if (password.length > CHARACTERS_MAX) return false;
  const salt = known.subarray(0, SALT_BYTES);
  return timingSafeEqual(await hash(normalize(password), salt, HASH_BYTES, COST), known.subarray(SALT_BYTES));
}
