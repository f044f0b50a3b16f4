// A delta on a wire: one frame with the sender's vector, then frames of operations.
import { checker } from '../../lib/check.ts';
import { decode, encode } from '../../lib/codec.ts';
import type { PeerId } from '../../lib/ids.ts';
import { EPOCHS_PER_FRAME_MAX, FRAME_BYTES_MAX, OPERATIONS_PER_FRAME } from '../../lib/limits.ts';
import { fromTuple, type Operation, toTuple } from '../../lib/protocol/operation.ts';
import { type Vector, vectorFromTuples, vectorToTuples } from '../../lib/protocol/vector.ts';

/** Values can be 8 KiB: a frame closes at this size even with few operations. */
const FRAME_BYTES = FRAME_BYTES_MAX / 2;
const check = checker('BAD_MESSAGE');

/** A delta that is being read. */
export interface OpenDelta {
  readonly vector: Vector;
  readonly operations: AsyncGenerator<Operation[]>;
  close(): Promise<void>;
}

/** @throws PeerError BAD_MESSAGE */
export const unframe = (frame: Uint8Array): unknown => decode(frame, { bytesMax: FRAME_BYTES_MAX, code: 'BAD_MESSAGE' });

/** Too large a vector is sent as null. The receiver then uses `sync.part`. */
export const vectorFrame = (vector: Vector): Uint8Array => encode(fitsFrame(vector) ? vectorToTuples(vector) : null);

export const fitsFrame = (vector: Vector): boolean => vector.size <= EPOCHS_PER_FRAME_MAX;

/** @throws PeerError BAD_MESSAGE */
export function vectorIn(frame: Uint8Array): Vector | null {
  const tuples = unframe(frame);
  return tuples === null ? null : vectorFromTuples(tuples);
}

export async function* operationFrames(operations: AsyncIterable<readonly Operation[]>): AsyncGenerator<Uint8Array> {
  let tuples: unknown[] = [];
  let bytes = 0;
  for await (const some of operations) {
    for (const operation of some) {
      tuples.push(toTuple(operation));
      bytes += operation.key.length + (operation.value?.byteLength ?? 0);
      if (tuples.length >= OPERATIONS_PER_FRAME || bytes >= FRAME_BYTES) {
        yield encode(tuples);
        tuples = [];
        bytes = 0;
      }
    }
  }
  if (tuples.length > 0) yield encode(tuples);
}

/** @throws PeerError BAD_MESSAGE, BAD_OPERATION */
export function operationsOf(origin: PeerId, frame: Uint8Array): Operation[] {
  const tuples = check.list(unframe(frame));
  if (tuples.length > OPERATIONS_PER_FRAME) check.fail('too many operations in a frame');
  return tuples.map((tuple) => fromTuple(origin, tuple));
}
