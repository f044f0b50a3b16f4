// How bytes on a stream become frames and back.
//
//   length 4 (of what follows) | type 1 | request id 4 | body
//
// The reader hands out the memory that the socket should read into (`onread` of node:net): the body of a large frame is read
// straight into the buffer that its consumer gets. Measured on loopback: 0.9 CPU seconds a GB against 1.2 with 'data' events.
import { PeerError } from '../../../lib/errors.ts';
import { BATCH_CHUNKS_MAX, CHUNK_BYTES, FRAME_BYTES_MAX } from '../../../lib/limits.ts';

/** What a frame is, and what its receiver does. Numbers are never used again for something else. */
export const FRAME = {
  /** First on every connection, both ways: who I am, with proof. */
  hello: 1,
  /** CBOR [method, params]: the receiver answers under the same id. */
  request: 2,
  /** CBOR [method, params]: the receiver does not answer. */
  notice: 3,
  /** CBOR: the whole answer. */
  value: 4,
  /** Raw bytes: the whole answer. */
  bytes: 5,
  /** Raw bytes: a part of the answer. It uses up credit. */
  part: 6,
  /** The parts are complete. */
  end: 7,
  /** CBOR [code, message]: there will be no (further) answer; with id 0, no further frame at all. */
  failed: 8,
  /** The answer is no longer wanted: the receiver stops working on it. */
  cancel: 9,
  /** 4 bytes: so many more bytes of parts may be sent. */
  credit: 10,
  /** The receiver answers with a pong. */
  ping: 11,
  pong: 12,
} as const;

export type FrameType = (typeof FRAME)[keyof typeof FRAME];

const TYPES: ReadonlySet<number> = new Set(Object.values(FRAME));

export interface Frame {
  readonly type: FrameType;
  readonly id: number;
  /** The receiver's own: nobody writes to it again. */
  readonly body: Buffer;
}

const LENGTH_BYTES = 4;
const HEAD_BYTES = 5;
export const FRAME_OVERHEAD_BYTES = LENGTH_BYTES + HEAD_BYTES;
export const BODY_BYTES_MAX = FRAME_BYTES_MAX - FRAME_OVERHEAD_BYTES;
/** The body of a `bytes` frame. */
export const RAW_BYTES_MAX = BATCH_CHUNKS_MAX * CHUNK_BYTES;

const SCRATCH_BYTES = 64 * 1024;

export function frameHeader(type: FrameType, id: number, bodyBytes: number): Buffer {
  const header = Buffer.allocUnsafe(FRAME_OVERHEAD_BYTES);
  header.writeUInt32BE(HEAD_BYTES + bodyBytes, 0);
  header.writeUInt8(type, LENGTH_BYTES);
  header.writeUInt32BE(id, LENGTH_BYTES + 1);
  return header;
}

/** Turns the bytes that arrive into frames: fill `space()`, then say `filled(bytes)`; or `push` what was read elsewhere. */
export class FrameReader {
  readonly #scratch = Buffer.allocUnsafeSlow(SCRATCH_BYTES);
  #scratchBytes = 0;
  /** The body that is being read directly, and how much of it there is. */
  #large: { readonly type: FrameType; readonly id: number; readonly body: Buffer } | undefined;
  #largeBytes = 0;
  readonly #onFrame: (frame: Frame) => void;
  /** Of a frame; it grows when the other side has said who it is. */
  bytesMax: number;

  constructor({ bytesMax, onFrame }: { readonly bytesMax: number; readonly onFrame: (frame: Frame) => void }) {
    this.bytesMax = bytesMax;
    this.#onFrame = onFrame;
  }

  /** Where the next bytes belong; never empty. */
  space(): Buffer {
    return this.#large ? this.#large.body.subarray(this.#largeBytes) : this.#scratch.subarray(this.#scratchBytes);
  }

  /** @param bytes how many were written to `space()`
   *  @throws PeerError BAD_FRAME, and what `onFrame` throws */
  filled(bytes: number): void {
    if (this.#large) {
      this.#largeBytes += bytes;
      if (this.#largeBytes < this.#large.body.length) return;
      const frame = this.#large;
      this.#large = undefined;
      this.#onFrame(frame);
    } else {
      this.#scratchBytes += bytes;
      this.#parse();
    }
  }

  /** @throws PeerError BAD_FRAME, and what `onFrame` throws */
  push(bytes: Uint8Array): void {
    for (let at = 0; at < bytes.byteLength; ) {
      const space = this.space();
      const some = bytes.subarray(at, at + space.length);
      space.set(some);
      this.filled(some.byteLength);
      at += some.byteLength;
    }
  }

  #parse(): void {
    const scratch = this.#scratch.subarray(0, this.#scratchBytes);
    let at = 0;
    while (scratch.length - at >= FRAME_OVERHEAD_BYTES) {
      const bytes = LENGTH_BYTES + scratch.readUInt32BE(at);
      const type = scratch.readUInt8(at + LENGTH_BYTES);
      const mayBeBatch = type === FRAME.bytes && this.bytesMax === FRAME_BYTES_MAX;
      const bytesMax = mayBeBatch ? FRAME_OVERHEAD_BYTES + RAW_BYTES_MAX : this.bytesMax;
      if (bytes < FRAME_OVERHEAD_BYTES || bytes > bytesMax) throw new PeerError('BAD_FRAME', `a frame of ${bytes} bytes`);
      if (!TYPES.has(type)) throw new PeerError('BAD_FRAME', `a frame of unknown type ${type}`);
      const frame = { type: type as FrameType, id: scratch.readUInt32BE(at + LENGTH_BYTES + 1) };
      const bodyAt = at + FRAME_OVERHEAD_BYTES;
      const end = at + bytes;
      if (end > scratch.length) {
        // small ones wait in the scratch buffer, so that their rest and what follows comes in one read
        if (bytes <= SCRATCH_BYTES / 4) break;
        const body = Buffer.allocUnsafeSlow(bytes - FRAME_OVERHEAD_BYTES);
        this.#largeBytes = scratch.copy(body, 0, bodyAt);
        this.#scratchBytes = 0;
        this.#large = { ...frame, body };
        return;
      }
      at = end;
      this.#onFrame({ ...frame, body: Buffer.from(scratch.subarray(bodyAt, end)) });
    }
    this.#scratchBytes = scratch.copy(this.#scratch, 0, at);
  }
}
