// Hashes files. A part is read in large sequential blocks, and the next block is read while the last one is hashed.
import { createHash } from 'node:crypto';
import { syscallOf } from '../../lib/errors.ts';
import { CHUNK_BYTES } from '../../lib/limits.ts';
import { sha256 } from '../../lib/music/content.ts';
import { blocksOf, type FileHandle } from '../gate/fs.ts';

/** Hashing a block takes a few milliseconds on a slow computer, which delays neither heartbeats nor playback. */
const BLOCK_BYTES = 8 * CHUNK_BYTES;
/** Buffers are reused, because a new one for each block would leave the garbage collector far behind. */
const spareBuffers: Buffer[] = [];

/** Called after each block with its size. It may wait to slow the reading down, or throw to stop it. */
export type Pace = (bytes: number) => void | Promise<void>;

export interface FilePart {
  readonly position: number;
  readonly bytes: number;
}

/** Tells the errors of a disk from those that a `Pace` throws. */
export const isFileError = (error: unknown): boolean => syscallOf(error) !== undefined;

/** The SHA-256 of a whole file, in hex. */
export async function hashOfFile(path: string | Buffer): Promise<string> {
  const hash = createHash('sha256');
  for await (const bytes of blocksOf(path)) hash.update(bytes);
  return hash.digest('hex');
}

/** The SHA-256 of a part, or of as much of it as the file has. */
export async function hashOfPart(handle: FileHandle, part: FilePart, pace: Pace): Promise<Buffer> {
  const hash = createHash('sha256');
  await eachBlock(handle, part, pace, (block) => hash.update(block));
  return hash.digest();
}

/** The SHA-256 of each chunk of a part. It is shorter than the part's manifest if the file ends early. */
export async function manifestOfPart(handle: FileHandle, part: FilePart, pace: Pace): Promise<Buffer> {
  const hashes: Buffer[] = [];
  await eachBlock(handle, part, pace, (block) => {
    for (let at = 0; at < block.byteLength; at += CHUNK_BYTES)
      hashes.push(sha256(block.subarray(at, at + CHUNK_BYTES)));
  });
  return Buffer.concat(hashes);
}

async function eachBlock(
  handle: FileHandle,
  { position, bytes }: FilePart,
  pace: Pace,
  use: (block: Buffer) => void,
): Promise<void> {
  if (bytes === 0) return;
  const takeBuffer = (): Buffer => spareBuffers.pop() ?? Buffer.allocUnsafe(BLOCK_BYTES);
  let filling = takeBuffer();
  let other = takeBuffer();
  const readFrom = (offset: number): Promise<Buffer> => {
    [filling, other] = [other, filling];
    const reading = fill(handle, filling.subarray(0, Math.min(BLOCK_BYTES, bytes - offset)), position + offset);
    // The read may fail while `pace` is waiting. Its error is thrown when the block is needed.
    reading.catch(() => undefined);
    return reading;
  };
  let next: Promise<Buffer> | undefined = readFrom(0);
  try {
    for (let offset = 0; next;) {
      const block: Buffer = await next;
      offset += block.byteLength;
      next = offset < bytes && block.byteLength === BLOCK_BYTES ? readFrom(offset) : undefined;
      use(block);
      await pace(block.byteLength);
    }
  } finally {
    // A read that was given up may still fill its buffer, which would make another file look damaged.
    const [last] = await Promise.allSettled([next]);
    if (last.status === 'fulfilled') spareBuffers.push(filling, other);
  }
}

async function fill(handle: FileHandle, buffer: Buffer, position: number): Promise<Buffer> {
  let filled = 0;
  while (filled < buffer.byteLength) {
    const { bytesRead } = await handle.read(buffer, filled, buffer.byteLength - filled, position + filled);
    if (bytesRead === 0) break;
    filled += bytesRead;
  }
  return buffer.subarray(0, filled);
}
