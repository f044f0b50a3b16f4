// Both sides of `sync.part`, which transfers a stretch of one origin's log. Each part is read from its own snapshot,
// so the responder keeps nothing between requests, and any peer can answer the next one.
// An origin is the peer that wrote a log. The log is divided into epochs, and a vector gives a position in each.
import { checker } from '../../lib/check.ts';
import { encode } from '../../lib/codec.ts';
import { type EpochId, idToBytes, type PeerId } from '../../lib/ids.ts';
import { EPOCHS_PER_FRAME_MAX, EPOCHS_PER_ORIGIN_MAX, PART_EPOCHS_MAX, PART_POSITIONS_MAX } from '../../lib/limits.ts';
import type { Operation } from '../../lib/protocol/operation.ts';
import {
  BUCKET_HASHES_BYTES,
  bucketHashes,
  BUCKETS,
  differenceFrom,
  withDifference,
} from '../../lib/protocol/vector-buckets.ts';
import { headOf, type Vector, vectorFromTuples, vectorToTuples } from '../../lib/protocol/vector.ts';
import { type OpenDelta, operationFrames, operationsOf, unframe } from './delta-frames.ts';

const check = checker('BAD_MESSAGE');

/** The parts of the replica that are needed to answer requests. */
interface Sender {
  delta(origin: PeerId, base: Vector, until: (vector: Vector) => Vector): Promise<OpenDelta>;
}

export interface PartRequest {
  readonly origin: PeerId;
  /** The requester's best guess at the responder's vector. Only the difference is sent back. */
  readonly known: Vector;
  /** The epochs to read, in order, each with the position to continue after. */
  readonly after: Vector;
  /** The most log positions that the part may span. */
  readonly positions: number;
}

export interface Part {
  /** The responder's whole vector when it read the part. */
  readonly vector: Vector;
  /** Where the part ends in each epoch that it spans. */
  readonly reached: Vector;
  readonly operations: readonly Operation[];
}

/** Sends a `sync.part` request with these params after the network ids. */
export type AskForPart = (params: readonly unknown[]) => AsyncIterable<Uint8Array>;

/** The epochs to request next, for a receiver that has `reached` and wants `target`. */
export function nextEpochs(reached: Vector, target: Vector): Vector {
  const after = new Map<EpochId, number>();
  for (const [epoch, head] of target) {
    if (headOf(reached, epoch) < head) after.set(epoch, headOf(reached, epoch));
    if (after.size === PART_EPOCHS_MAX) break;
  }
  return after;
}

/** Where a part ends. Both sides compute this, from the request and the responder's vector. */
function endOf({ after, positions }: Pick<PartRequest, 'after' | 'positions'>, vector: Vector): Vector {
  const end = new Map<EpochId, number>();
  let left = positions;
  for (const [epoch, from] of after) {
    const taken = Math.min(left, headOf(vector, epoch) - from);
    if (taken <= 0) continue;
    end.set(epoch, from + taken);
    left -= taken;
  }
  return end;
}

/** @throws PeerError BAD_MESSAGE, or BUSY while that origin is partly merged */
export async function* partFrames(replica: Sender, params: readonly unknown[]): AsyncGenerator<Uint8Array> {
  const [origin, rawHashes, rawAfter, rawPositions] = params;
  const hashes = check.bytes(rawHashes, { exactly: BUCKET_HASHES_BYTES });
  const pairs = check.list(rawAfter).map((pair) => check.list(pair, 2));
  const positions = check.count(rawPositions);
  if (pairs.length > PART_EPOCHS_MAX || positions > PART_POSITIONS_MAX) check.fail('too large a part');
  const after = new Map(pairs.map(([epoch, from]) => [check.epoch(epoch), check.count(from)]));

  const until = (vector: Vector): Vector => endOf({ after, positions }, vector);
  const { vector, operations, close } = await replica.delta(check.id<PeerId>(origin), after, until);
  try {
    const { buckets, heads } = differenceFrom(vector, hashes);
    yield encode([buckets, heads.size]);
    const tuples = vectorToTuples(heads);
    for (let i = 0; i < tuples.length; i += EPOCHS_PER_FRAME_MAX)
      yield encode(tuples.slice(i, i + EPOCHS_PER_FRAME_MAX));
    yield* operationFrames(operations);
  } finally {
    await operations.return(undefined);
    await close();
  }
}

/** @throws PeerError BAD_MESSAGE, BAD_OPERATION, or the connection's error */
export async function fetchPart(ask: AskForPart, request: PartRequest): Promise<Part> {
  const { origin, known, after, positions } = request;
  const epochs = [...after].map(([epoch, from]) => [idToBytes(epoch), from]);

  let header: { readonly buckets: number[]; readonly heads: number } | undefined;
  const heads = new Map<EpochId, number>();
  const operations: Operation[] = [];
  for await (const frame of ask([idToBytes(origin), bucketHashes(known), epochs, positions])) {
    if (!header) {
      const [buckets, count] = check.list(unframe(frame), 2);
      header = { buckets: check.list(buckets).map((bucket) => check.count(bucket)), heads: check.count(count) };
      if (header.buckets.length > BUCKETS || header.heads > EPOCHS_PER_ORIGIN_MAX) check.fail('too many epochs');
    } else if (heads.size < header.heads) {
      const before = heads.size;
      for (const [epoch, head] of vectorFromTuples(unframe(frame))) heads.set(epoch, head);
      if (heads.size === before) check.fail('a frame without new heads');
    } else {
      const some = operationsOf(origin, frame);
      if (some.length === 0 || operations.push(...some) > positions) check.fail('the number of operations in a part');
    }
  }

  if (heads.size !== header?.heads) return check.fail('an incomplete vector');
  const vector = withDifference(known, { buckets: header.buckets, heads });
  if (vector.size > EPOCHS_PER_ORIGIN_MAX) check.fail('too many epochs');

  const reached = endOf(request, vector);
  if (operations.some(({ epoch, seq }) => seq <= headOf(after, epoch) || seq > headOf(reached, epoch)))
    check.fail('an operation outside its part');
  return { vector, reached, operations };
}
