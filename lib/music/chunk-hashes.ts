// Compares two versions of some audio by the hashes of their chunks.
import { CHUNK_BYTES } from '../limits.ts';
import { chunkLength, HASH_BYTES, sha256 } from './content.ts';

/** The hashes of a manifest, in hex. */
export function chunkHashes(manifest: Uint8Array): string[] {
  const bytes = Buffer.from(manifest.buffer, manifest.byteOffset, manifest.byteLength);
  const length = Math.floor(bytes.byteLength / HASH_BYTES);
  return Array.from({ length }, (_, i) => bytes.toString('hex', i * HASH_BYTES, (i + 1) * HASH_BYTES));
}

/** Blanks the hashes that occur more than once. They stand for silence, which unrelated songs have in common. */
export function withoutRepeats(hashes: readonly string[]): (string | undefined)[] {
  const repeats = new Map<string, boolean>();
  for (const hash of hashes) repeats.set(hash, repeats.has(hash));
  return hashes.map((hash) => (repeats.get(hash) ? undefined : hash));
}

export type Versions = Readonly<Record<'earlier' | 'later', readonly string[]>>;

export const sharesChunk = ({ earlier, later }: Versions): boolean => earlier.some((hash, i) => hash === later[i]);

/** Whether more chunks have stayed in their place than have changed. Silence that has stayed doesn't count. */
export function sharesMostChunks({ earlier, later }: Versions): boolean {
  const same = withoutRepeats(earlier).filter((hash, i) => hash !== undefined && hash === later[i]);
  return same.length > earlier.filter((hash, i) => hash !== later[i]).length;
}

/** Whether a chunk that had nothing but zeros has changed. */
export function fillsHole({ earlier, later }: Versions, payloadBytes: number): boolean {
  const hashOfZeros = (bytes: number): string => sha256(new Uint8Array(bytes)).toString('hex');
  const holes = [hashOfZeros(CHUNK_BYTES), hashOfZeros(chunkLength(payloadBytes, earlier.length - 1))];
  return earlier.some((hash, i) => hash !== later[i] && holes.includes(hash));
}
