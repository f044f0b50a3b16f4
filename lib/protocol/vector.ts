// How much of one origin somebody holds: {epoch: head}. A head claims: of every operation of that epoch up to it, I
// hold it or a greater one of the same origin and key. Seq is dense within an epoch, so a number says it all.
import { createHash } from 'node:crypto';
import { checker } from '../check.ts';
import { EPOCH_BYTES, type EpochId, idToBytes, type PeerId } from '../ids.ts';
import { EPOCHS_PER_ORIGIN_MAX } from '../limits.ts';

export type Vector = ReadonlyMap<EpochId, number>;

export const EMPTY_VECTOR: Vector = new Map();

export const headOf = (vector: Vector, epoch: EpochId): number => vector.get(epoch) ?? 0;

/** Does `a` hold everything that `b` does? */
export function covers(a: Vector, b: Vector): boolean {
  for (const [epoch, head] of b) if (headOf(a, epoch) < head) return false;
  return true;
}

/** The number of log positions that `theirs` covers and `ours` doesn't. */
export function distance(ours: Vector, theirs: Vector): number {
  let positions = 0;
  for (const [epoch, head] of theirs) positions += Math.max(0, head - headOf(ours, epoch));
  return positions;
}

/** The heads of `a` that are beyond those of `b`. */
export function ahead(a: Vector, b: Vector): Vector {
  const heads = new Map<EpochId, number>();
  for (const [epoch, head] of a) if (head > headOf(b, epoch)) heads.set(epoch, head);
  return heads;
}

/** The greater head of each epoch. */
export function joined(a: Vector, b: Vector): Vector {
  const heads = new Map(a);
  for (const [epoch, head] of ahead(b, a)) heads.set(epoch, head);
  return heads;
}

export type VectorTuples = readonly (readonly [epoch: Uint8Array, head: number])[];

/** Sorted by epoch, so that equal vectors have equal bytes. */
export const vectorToTuples = (vector: Vector): VectorTuples =>
  [...vector].sort(([a], [b]) => (a < b ? -1 : 1)).map(([epoch, head]) => [idToBytes(epoch), head]);

const check = checker('BAD_MESSAGE');

/** @throws PeerError BAD_MESSAGE */
export function vectorFromTuples(raw: unknown): Vector {
  const pairs = check.list(raw);
  if (pairs.length > EPOCHS_PER_ORIGIN_MAX) check.fail('too many epochs');
  return new Map(
    pairs.map((pair) => {
      const [epoch, head] = check.list(pair, 2);
      return [check.epoch(epoch), check.count(head, 1)];
    }),
  );
}

export const VECTOR_HASH_BYTES = 16;

/** VECTOR_HASH_BYTES that are equal when an origin's vectors are; of the empty vector all zero, as if the origin were unknown. */
export function hashVector(origin: PeerId, vector: Vector): Buffer {
  if (vector.size === 0) return Buffer.alloc(VECTOR_HASH_BYTES);
  return createHash('sha256').update(origin).update(vectorBytes(vector)).digest().subarray(0, VECTOR_HASH_BYTES);
}

/** The epoch, up to 16 digits and a semicolon. */
const ENTRY_BYTES_MAX = EPOCH_BYTES + 17;
const SEMICOLON = 0x3b;
/** The value of a lower-case hexadecimal digit, from its character code. */
const digitValue = (code: number): number => (code & 0xf) + 9 * (code >> 6);

/** What is hashed of a vector: for each epoch in order, its bytes, its head in decimal and a semicolon. Every commit
 *  needs this, so it is written byte by byte: a native call per epoch takes many times as long. */
export function vectorBytes(vector: Vector): Uint8Array {
  const bytes = Buffer.allocUnsafe(vector.size * ENTRY_BYTES_MAX);
  let length = 0;
  for (const epoch of [...vector.keys()].sort()) {
    for (let i = 0; i < epoch.length; i += 2)
      bytes[length++] = digitValue(epoch.charCodeAt(i)) * 16 + digitValue(epoch.charCodeAt(i + 1));
    const head = String(vector.get(epoch));
    for (let i = 0; i < head.length; i++) bytes[length++] = head.charCodeAt(i);
    bytes[length++] = SEMICOLON;
  }
  return bytes.subarray(0, length);
}
