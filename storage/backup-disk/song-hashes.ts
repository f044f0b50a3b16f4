// The hashes that make up the id of a file: of what comes before the audio, of each chunk, and of what follows.
import { createHash } from 'node:crypto';
import { chunkLength, fileIdOf, HASH_BYTES, payloadIdOf } from '../../lib/music/content.ts';
import type { StoredLayout } from '../cache/stored-copies.ts';

export interface SongHashes {
  readonly prefixHash: Buffer;
  readonly suffixHash: Buffer;
  readonly manifest: Buffer;
}

/** @returns undefined unless they are the hashes of this file */
export function parseHashes(bytes: Buffer, { file, payload }: StoredLayout): SongHashes | undefined {
  const prefixHash = bytes.subarray(0, HASH_BYTES);
  const suffixHash = bytes.subarray(-HASH_BYTES);
  const manifest = bytes.subarray(HASH_BYTES, -HASH_BYTES);
  // A file with only tags has no chunks.
  const audio = manifest.byteLength === 0 ? payload : payloadIdOf(manifest);
  return fileIdOf({ prefixHash, suffixHash, payload: audio }) === file
    ? { prefixHash, suffixHash, manifest }
    : undefined;
}

/** Hashes a file that arrives in pieces of any size. */
export class SongHasher {
  readonly #layout: StoredLayout;
  readonly #hashes: Buffer[] = [];
  #hash = createHash('sha256');
  /** What is missing of the part that is being hashed. */
  #leftBytes: number;

  constructor(layout: StoredLayout) {
    this.#layout = layout;
    this.#leftBytes = layout.prefixBytes;
  }

  update(piece: Uint8Array): void {
    let rest = piece;
    while (rest.byteLength >= this.#leftBytes) {
      this.#hashes.push(this.#hash.update(rest.subarray(0, this.#leftBytes)).digest());
      this.#hash = createHash('sha256');
      rest = rest.subarray(this.#leftBytes);
      // Everything after the last chunk is one part.
      this.#leftBytes = chunkLength(this.#layout.payloadBytes, this.#hashes.length - 1) || Infinity;
    }
    this.#hash.update(rest);
    this.#leftBytes -= rest.byteLength;
  }

  /** @returns undefined if the pieces weren't that file */
  finish(): Buffer | undefined {
    const bytes = Buffer.concat([...this.#hashes, this.#hash.digest()]);
    return this.#leftBytes === Infinity && parseHashes(bytes, this.#layout) ? bytes : undefined;
  }
}
