// The hashes that make up the id of a file: of what comes before the audio, of each chunk, and of what follows.
import { createHash } from 'node:crypto';
import type { FileId, PayloadId } from '../../lib/ids.ts';
import { chunkLength, fileIdOf, HASH_BYTES, payloadIdOf } from '../../lib/music/content.ts';
import type { StoredLayout } from '../cache/stored-copies.ts';

export interface SongHashes {
  readonly prefixHash: Buffer;
  readonly suffixHash: Buffer;
  readonly manifest: Buffer;
}

const split = (bytes: Buffer): SongHashes => ({
  prefixHash: bytes.subarray(0, HASH_BYTES),
  suffixHash: bytes.subarray(-HASH_BYTES),
  manifest: bytes.subarray(HASH_BYTES, -HASH_BYTES),
});

/** @param payload is used for a file with only tags, which has no chunks */
export function fileIdIn(bytes: Buffer, payload: PayloadId): FileId {
  const { manifest, ...edges } = split(bytes);
  return fileIdOf({ ...edges, payload: manifest.byteLength === 0 ? payload : payloadIdOf(manifest) });
}

/** @returns undefined unless they are the hashes of this file */
export const parseHashes = (bytes: Buffer, { file, payload }: StoredLayout): SongHashes | undefined =>
  fileIdIn(bytes, payload) === file ? split(bytes) : undefined;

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
    // An empty file has no piece that would end its empty prefix.
    this.update(new Uint8Array());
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

  digest(): Buffer {
    return Buffer.concat([...this.#hashes, this.#hash.digest()]);
  }

  /** @returns undefined if the pieces weren't that file */
  finish(): Buffer | undefined {
    const bytes = this.digest();
    return this.#leftBytes === Infinity && parseHashes(bytes, this.#layout) ? bytes : undefined;
  }
}
