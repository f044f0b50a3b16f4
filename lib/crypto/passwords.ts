// Passwords of people: kept as salted hashes that are slow to guess (scrypt, RFC 7914).
import { randomBytes, scrypt, timingSafeEqual } from 'node:crypto';
import { promisify } from 'node:util';
import { PeerError } from '../errors.ts';

/** A tenth of a second and 32 MiB for each guess. */
const COST = { N: 2 ** 15, r: 8, p: 1, maxmem: 2 ** 26 } as const;
const SALT_BYTES = 16;
const HASH_BYTES = 32;
/** Length of a salt with its hash. */
export const PASSWORD_HASH_BYTES = SALT_BYTES + HASH_BYTES;

export const PASSWORD_CHARACTERS_MIN = 8;
const CHARACTERS_MAX = 200;

const hash = promisify<Buffer, Uint8Array, number, typeof COST, Buffer>(scrypt);

/** The same letters typed on two keyboards are the same password. */
const normalize = (password: string): Buffer => Buffer.from(password.normalize('NFC'));

/** @throws PeerError BAD_USAGE for a password that is too short or too long */
export async function hashPassword(password: string): Promise<Uint8Array> {
  if (password.length < PASSWORD_CHARACTERS_MIN)
    throw new PeerError('BAD_USAGE', `a password must have at least ${PASSWORD_CHARACTERS_MIN} characters`);
  if (password.length > CHARACTERS_MAX)
    throw new PeerError('BAD_USAGE', `a password can have at most ${CHARACTERS_MAX} characters`);
  const salt = randomBytes(SALT_BYTES);
  return Buffer.concat([salt, await hash(normalize(password), salt, HASH_BYTES, COST)]);
}

/** Compared against when nobody has the name, so that the time of an answer does not tell who is here. */
const DUMMY_HASH = new Uint8Array(PASSWORD_HASH_BYTES);

export async function verifyPassword(password: string, known: Uint8Array = DUMMY_HASH): Promise<boolean> {
  if (password.length > CHARACTERS_MAX) return false;
  const salt = known.subarray(0, SALT_BYTES);
  return timingSafeEqual(await hash(normalize(password), salt, HASH_BYTES, COST), known.subarray(SALT_BYTES));
}
