// Compares vectors that are too large to send whole. Epochs are random, so their first byte spreads them evenly over
// 256 buckets. One side sends a hash of each bucket, and the other answers with the buckets that differ.
//
// A vector says how much of one peer's log is held: for each epoch of the log, the number of its last operation, or
// head (vector.ts).
import { createHash } from 'node:crypto';
import type { EpochId } from '../ids.ts';
import { type Vector, VECTOR_HASH_BYTES, vectorBytes } from './vector.ts';

export const BUCKETS = 256;
export const BUCKET_HASHES_BYTES = BUCKETS * VECTOR_HASH_BYTES;

const bucketOf = (epoch: EpochId): number => Number.parseInt(epoch.slice(0, 2), 16);

/** Vectors are never changed in place, and a transfer compares the same one for each part. */
const cache = new WeakMap<Vector, Buffer>();

export function bucketHashes(vector: Vector): Buffer {
  const cached = cache.get(vector);
  if (cached) return cached;
  const buckets = Array.from({ length: BUCKETS }, () => new Map<EpochId, number>());
  for (const [epoch, head] of vector) buckets[bucketOf(epoch)]?.set(epoch, head);
  const hashes = Buffer.concat(
    buckets.map((bucket) => createHash('sha256').update(vectorBytes(bucket)).digest().subarray(0, VECTOR_HASH_BYTES)),
  );
  cache.set(vector, hashes);
  return hashes;
}

/** The buckets of a vector that differ from another's, with everything in them. */
export interface BucketDifference {
  readonly buckets: readonly number[];
  readonly heads: Vector;
}

export function differenceFrom(vector: Vector, otherHashes: Uint8Array): BucketDifference {
  const hashes = bucketHashes(vector);
  const differing = new Set<number>();
  for (let bucket = 0; bucket < BUCKETS; bucket++) {
    const start = bucket * VECTOR_HASH_BYTES;
    const end = (bucket + 1) * VECTOR_HASH_BYTES;
    if (hashes.compare(otherHashes, start, end, start, end) !== 0) differing.add(bucket);
  }
  const heads = new Map<EpochId, number>();
  if (differing.size > 0)
    for (const [epoch, head] of vector) if (differing.has(bucketOf(epoch))) heads.set(epoch, head);
  return { buckets: [...differing], heads };
}

/** Reconstructs the other side's vector. `vector` must be the one whose bucket hashes were sent to that side. */
export function withDifference(vector: Vector, { buckets, heads }: BucketDifference): Vector {
  if (buckets.length === 0) return vector;
  const replaced = new Set(buckets);
  const result = new Map<EpochId, number>();
  for (const [epoch, head] of vector) if (!replaced.has(bucketOf(epoch))) result.set(epoch, head);
  for (const [epoch, head] of heads) result.set(epoch, head);
  return result;
}
