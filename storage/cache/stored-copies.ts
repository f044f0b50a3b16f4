// Reads the songs in a cache that isn't open, such as that of a network that this computer has left.
import { join } from 'node:path';
import { PeerError } from '../../lib/errors.ts';
import type { PayloadId } from '../../lib/ids.ts';
import { CHUNK_BYTES } from '../../lib/limits.ts';
import { fileIdOf, payloadIdOf, sha256 } from '../../lib/music/content.ts';
import { isCompanion } from '../../lib/music/sidecars.ts';
import type { FileDescription } from '../../lib/music/song.ts';
import { DiskAway, ignoreUnlessAway, readFromDisk } from '../disks/away.ts';
import { open, readFile } from '../gate/fs.ts';
import { EDGES_AT } from './edges.ts';
import { CacheEntry } from './entry.ts';
import { chunksName, edgesName } from './folder.ts';

export const CHUNKS = '.chunks';

/** The files of a song have names that begin with its payload. */
export const payloadOfName = (name: string): PayloadId => name.split('.')[0] as PayloadId;

/** Selects the files of these songs from the names in a cache: their names, tags, covers and lyrics, then the audio. */
export function namesOfSongs(names: readonly string[], payloads: ReadonlySet<PayloadId>): string[] {
  const own = names.filter((name) => payloads.has(payloadOfName(name)));
  const uses = own.filter((name) => name.endsWith('.uses'));
  const companions = new Set(uses.map((name) => `${name.split('.')[1]}.companion`));
  return [
    ...names.filter((name) => companions.has(name)),
    ...own.filter((name) => /\.(uses|edges|label)$/.test(name)),
    ...own.filter((name) => name.endsWith(CHUNKS)),
  ];
}

const unavailable = (cause?: unknown): PeerError =>
  new PeerError('SONG_UNAVAILABLE', 'the stored copy is damaged or missing', { cause });

export type StoredLayout = Pick<FileDescription, 'file' | 'payload' | 'prefixBytes' | 'payloadBytes' | 'suffixBytes'>;

const READ_BYTES = 16 * CHUNK_BYTES;

/**
 * Yields a whole file in pieces, each of which is valid until the next is requested. The audio is verified against its
 * id after the last piece, so that damage to the stored hashes loses nothing. Discard everything if this throws.
 * @throws PeerError SONG_UNAVAILABLE, DiskAway
 */
export async function* readStoredFile(
  cache: string,
  description: StoredLayout,
  signal?: AbortSignal,
): AsyncGenerator<Uint8Array> {
  const { payload, file, payloadBytes, prefixBytes } = description;
  const fail = (error: unknown): never => {
    throw error instanceof DiskAway ? error : unavailable(error);
  };
  const [edgesPath, path] = [join(cache, edgesName(payload, file)), join(cache, chunksName(payload))];
  const edges = await readFromDisk(edgesPath, () => readFile(edgesPath)).catch(fail);
  const [prefix, suffix] = [edges.subarray(EDGES_AT, EDGES_AT + prefixBytes), edges.subarray(EDGES_AT + prefixBytes)];
  if (fileIdOf({ payload, prefixHash: sha256(prefix), suffixHash: sha256(suffix) }) !== file) throw unavailable();
  const layout = new CacheEntry(payload, payloadBytes, 0);
  const handle = await readFromDisk(path, () => open(path)).catch(fail);
  try {
    yield prefix;
    const buffer = Buffer.allocUnsafe(Math.min(READ_BYTES, payloadBytes));
    const hashes: Buffer[] = [];
    for (let offset = 0; offset < payloadBytes; offset += READ_BYTES) {
      signal?.throwIfAborted();
      const piece = buffer.subarray(0, payloadBytes - offset);
      for (let filled = 0; filled < piece.byteLength;) {
        const position = layout.positionOf(0) + offset + filled;
        const read = () => handle.read(piece, filled, piece.byteLength - filled, position);
        const { bytesRead } = await readFromDisk(path, read).catch(fail);
        if (bytesRead === 0) throw unavailable();
        filled += bytesRead;
      }
      for (let at = 0; at < piece.byteLength; at += CHUNK_BYTES)
        hashes.push(sha256(piece.subarray(at, at + CHUNK_BYTES)));
      yield piece;
    }
    if (payloadIdOf(Buffer.concat(hashes)) !== payload) throw unavailable();
    yield suffix;
  } finally {
    await handle.close();
  }
}

/** Reads a cover or lyrics. @throws PeerError SONG_UNAVAILABLE */
export async function readStoredCompanion(cache: string, id: string): Promise<Uint8Array> {
  const path = join(cache, `${id}.companion`);
  const bytes = await readFromDisk(path, () => readFile(path)).catch(ignoreUnlessAway);
  if (bytes === undefined || !isCompanion(id, bytes)) throw unavailable();
  return bytes;
}
