// Reads songs and sidecars from a disk that may come from anywhere. It opens only regular files, and bounds its memory.
import { createHash } from 'node:crypto';
import { PeerError } from '../../lib/errors.ts';
import { CHUNK_BYTES } from '../../lib/limits.ts';
import { fileIdOf, payloadIdOf, sha256 } from '../../lib/music/content.ts';
import { type FileDescription, sizeOf } from '../../lib/music/song.ts';
import { pathOnDisk } from '../../lib/system/path-bytes.ts';
import { DiskAway, readFromDisk } from '../disks/away.ts';
import { lstat, open, readFile } from '../gate/fs.ts';
import type { Range } from '../scanner/byte-source.ts';
import { inTurn } from './in-turn.ts';

export type StoredLayout = Pick<FileDescription, 'file' | 'payload' | 'prefixBytes' | 'payloadBytes' | 'suffixBytes'>;

type PartStart = readonly [path: string, position: number];
export type SongParts = Readonly<Record<'prefix' | 'audio' | 'suffix', PartStart>>;

const READ_BYTES = 16 * CHUNK_BYTES;

export const unavailable = (cause?: unknown): PeerError =>
  new PeerError('SONG_UNAVAILABLE', 'the stored copy is damaged or missing', { cause });

/** Makes a file call. Any failure but that of the whole disk is reported as a damaged or missing copy. */
const ask = <T>(path: string, call: (path: string | Buffer) => Promise<T>): Promise<T> =>
  readFromDisk(path, () => call(pathOnDisk(path))).catch((error: unknown) => {
    throw error instanceof DiskAway ? error : unavailable(error);
  });

/** @throws PeerError SONG_UNAVAILABLE for anything but a regular file, DiskAway */
export async function statRegular(path: string): Promise<{ size: number; mtimeMs: number }> {
  const stats = await ask(path, (onDisk) => lstat(onDisk));
  if (!stats.isFile()) throw unavailable();
  return stats;
}

/** @throws PeerError SONG_UNAVAILABLE, DiskAway */
export async function readSmallFile(path: string, bytesMax: number): Promise<Buffer> {
  if ((await statRegular(path)).size > bytesMax) throw unavailable();
  return ask(path, (onDisk) => readFile(onDisk));
}

async function* readPart(
  [path, position]: PartStart,
  bytes: number,
  onChunk: (chunk: Buffer) => void,
  signal?: AbortSignal,
): AsyncGenerator<Buffer> {
  if (bytes === 0) return;
  if ((await statRegular(path)).size < position + bytes) throw unavailable();

  await using handle = await ask(path, open);
  const buffer = Buffer.allocUnsafe(Math.min(READ_BYTES, bytes));
  for (let offset = 0; offset < bytes; offset += READ_BYTES) {
    signal?.throwIfAborted();
    const piece = buffer.subarray(0, bytes - offset);
    for (let filled = 0; filled < piece.byteLength;) {
      const read = () => handle.read(piece, filled, piece.byteLength - filled, position + offset + filled);
      const { bytesRead } = await ask(path, read);
      if (bytesRead === 0) throw unavailable();
      filled += bytesRead;
    }

    for (let at = 0; at < piece.byteLength; at += CHUNK_BYTES) onChunk(piece.subarray(at, at + CHUNK_BYTES));
    yield piece;
  }
}

/**
 * Yields a whole file in pieces, each of which is valid until the next is requested. It is verified against its id
 * after the last piece, so that no stored hashes are needed. Discard everything if this throws.
 * @throws PeerError SONG_UNAVAILABLE, DiskAway
 */
export function readVerified(parts: SongParts, layout: StoredLayout, signal?: AbortSignal): AsyncGenerator<Uint8Array> {
  return inTurn(parts.audio[0], sizeOf(layout), readParts(parts, layout, signal));
}

async function* readParts(parts: SongParts, layout: StoredLayout, signal?: AbortSignal): AsyncGenerator<Uint8Array> {
  const { payload, file } = layout;
  const prefix = createHash('sha256');
  const suffix = createHash('sha256');
  const hashes: Buffer[] = [];

  yield* readPart(parts.prefix, layout.prefixBytes, (chunk) => prefix.update(chunk), signal);
  yield* readPart(parts.audio, layout.payloadBytes, (chunk) => hashes.push(sha256(chunk)), signal);
  if (payloadIdOf(Buffer.concat(hashes)) !== payload) throw unavailable();

  yield* readPart(parts.suffix, layout.suffixBytes, (chunk) => suffix.update(chunk), signal);
  if (fileIdOf({ payload, prefixHash: prefix.digest(), suffixHash: suffix.digest() }) !== file) throw unavailable();
}

/** Describes any file, or part of one, as if it were all audio, so that it is copied and recognised like a song. */
export async function layoutAsItIs(path: string, signal?: AbortSignal, part?: Range): Promise<StoredLayout> {
  const size = part ? part.end - part.start : (await statRegular(path)).size;

  const hashes: Buffer[] = [];
  let payloadBytes = 0;
  const pieces = readPart([path, part?.start ?? 0], size, (chunk) => hashes.push(sha256(chunk)), signal);
  for await (const piece of inTurn(path, size, pieces)) payloadBytes += piece.byteLength;

  const payload = payloadIdOf(Buffer.concat(hashes));
  const empty = sha256(Buffer.alloc(0));
  const file = fileIdOf({ payload, prefixHash: empty, suffixHash: empty });
  return { file, payload, prefixBytes: 0, payloadBytes, suffixBytes: 0 };
}

/** Like `readVerified`, for a file that `layoutAsItIs` has described. */
export function readAsItIs(path: string, layout: StoredLayout, signal?: AbortSignal): AsyncGenerator<Uint8Array> {
  const start = [path, 0] as const;
  return readVerified({ prefix: start, audio: start, suffix: start }, layout, signal);
}
