// Reads the songs in a cache that isn't open, such as that of a network that this computer has left.
import { open, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { PeerError } from '../../lib/errors.ts';
import type { PayloadId } from '../../lib/ids.ts';
import { chunkLength, fileIdOf, HASH_BYTES, isChunk, payloadIdOf, sha256 } from '../../lib/music/content.ts';
import { isCompanion } from '../../lib/music/sidecars.ts';
import type { FileDescription } from '../../lib/music/song.ts';
import { readAt } from '../open-files.ts';
import { EDGES_AT } from './edges.ts';
import { CacheEntry } from './entry.ts';
import { chunksName, edgesName } from './folder.ts';

export const CHUNKS = '.chunks';

/** The files of a song have names that begin with its payload. */
export const payloadOfName = (name: string): PayloadId => name.split('.')[0] as PayloadId;

/** Selects the files of these songs from the names in a cache: their tags, covers and lyrics, and lastly the audio. */
export function namesOfSongs(names: readonly string[], payloads: ReadonlySet<PayloadId>): string[] {
  const own = names.filter((name) => payloads.has(payloadOfName(name)));
  const uses = own.filter((name) => name.endsWith('.uses'));
  const companions = new Set(uses.map((name) => `${name.split('.')[1]}.companion`));
  return [
    ...names.filter((name) => companions.has(name)),
    ...own.filter((name) => name.endsWith('.uses') || name.endsWith('.edges')),
    ...own.filter((name) => name.endsWith(CHUNKS)),
  ];
}

const unavailable = (cause?: unknown): PeerError =>
  new PeerError('SONG_UNAVAILABLE', 'the stored copy is damaged or missing', { cause });

/** Yields a whole file, verifying each part before it is used. @throws PeerError SONG_UNAVAILABLE */
export async function* readStoredFile(cache: string, description: FileDescription): AsyncGenerator<Uint8Array> {
  const { payload, file, payloadBytes, prefixBytes } = description;
  const fail = (error: unknown): never => {
    throw unavailable(error);
  };
  const edges = await readFile(join(cache, edgesName(payload, file))).catch(fail);
  const [prefix, suffix] = [edges.subarray(EDGES_AT, EDGES_AT + prefixBytes), edges.subarray(EDGES_AT + prefixBytes)];
  if (fileIdOf({ payload, prefixHash: sha256(prefix), suffixHash: sha256(suffix) }) !== file) throw unavailable();
  const layout = new CacheEntry(payload, payloadBytes, 0);
  const handle = await open(join(cache, chunksName(payload))).catch(fail);
  try {
    const manifest = await readAt(handle, layout.manifestAt, layout.chunks * HASH_BYTES).catch(fail);
    if (payloadIdOf(manifest) !== payload) throw unavailable();
    yield prefix;
    for (let index = 0; index < layout.chunks; index++) {
      const chunk = await readAt(handle, layout.positionOf(index), chunkLength(payloadBytes, index)).catch(fail);
      if (!isChunk(manifest, index, chunk)) throw unavailable();
      yield chunk;
    }
    yield suffix;
  } finally {
    await handle.close();
  }
}

/** Reads a cover or lyrics. @throws PeerError SONG_UNAVAILABLE */
export async function readStoredCompanion(cache: string, id: string): Promise<Uint8Array> {
  const bytes = await readFile(join(cache, `${id}.companion`)).catch(() => undefined);
  if (bytes === undefined || !isCompanion(id, bytes)) throw unavailable();
  return bytes;
}
