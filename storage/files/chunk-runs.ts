// Reads several consecutive chunks in one call, for a listener who is faster than the disk. A call and a new buffer for
// each chunk would cost more than verifying it, so runs are read into a few buffers that are used again.
import { CHUNK_BYTES, RUN_CHUNKS_MAX } from '../../lib/limits.ts';
import { isChunk } from '../../lib/music/content.ts';

/** Enough for two listeners at full speed. More buffers are left to the garbage collector. */
const SPARE_MAX = 4;

const spare: ArrayBufferLike[] = [];
const lent = new WeakSet<ArrayBufferLike>();

export interface Run {
  readonly manifest: Uint8Array;
  /** The first chunk. */
  readonly index: number;
  /** At most `RUN_CHUNKS_MAX` chunks. */
  readonly bytes: number;
}

/**
 * A run ends before its first wrong chunk, and reports nothing. Damage is noticed by reading that chunk alone.
 * @param read fills a buffer, and returns the part that it has filled
 * @returns verified chunks, or null if the first is wrong or the read has failed
 */
export async function readRun(
  { manifest, index, bytes }: Run,
  read: (into: Buffer) => Promise<Buffer>,
): Promise<Buffer | null> {
  const buffer = spare.pop() ?? Buffer.allocUnsafeSlow(RUN_CHUNKS_MAX * CHUNK_BYTES).buffer;
  // After a failure the buffer isn't used again, because a read that was given up may still fill it.
  const chunks = await read(Buffer.from(buffer, 0, bytes)).catch(() => null);
  if (chunks === null) return null;

  let end = 0;
  while (
    end < chunks.byteLength &&
    isChunk(manifest, index + end / CHUNK_BYTES, chunks.subarray(end, end + CHUNK_BYTES))
  )
    end += CHUNK_BYTES;
  if (end === 0) return null;

  lent.add(buffer);
  return chunks.subarray(0, end);
}

/** Lets a later run overwrite this one, which nobody may read any more. Bytes that aren't a run are left alone. */
export function releaseRun({ buffer }: Uint8Array): void {
  if (lent.delete(buffer) && spare.length < SPARE_MAX) spare.push(buffer);
}
