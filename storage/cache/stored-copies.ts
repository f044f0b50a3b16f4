// Reads the songs in a cache that isn't open, such as that of a network that this computer has left.
import { join } from 'node:path';
import { isId, type PayloadId } from '../../lib/ids.ts';
import { PICTURE_BYTES_MAX } from '../../lib/limits.ts';
import { isCompanion } from '../../lib/music/sidecars.ts';
import { readSmallFile, readVerified, statRegular, type StoredLayout, unavailable } from '../files/read-verified.ts';
import { EDGES_AT } from './edges.ts';
import { CacheEntry } from './entry.ts';
import { chunksName, edgesName } from './folder.ts';

export const CHUNKS = '.chunks';

/** The files of a song have names that begin with its payload. */
export const payloadOfName = (name: string): PayloadId => name.split('.')[0] as PayloadId;

/** The songs among the names in a cache. On exFAT, a Mac may put a `._` file beside each. */
export const payloadsAmong = (names: readonly string[]): PayloadId[] =>
  names
    .filter((name) => name.endsWith(CHUNKS))
    .map(payloadOfName)
    .filter(isId);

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

export type { StoredLayout };

/** Yields a whole file as `readVerified` does. @throws PeerError SONG_UNAVAILABLE, DiskAway */
export async function* readStoredFile(
  cache: string,
  layout: StoredLayout,
  signal?: AbortSignal,
): AsyncGenerator<Uint8Array> {
  const { payload, file, payloadBytes, prefixBytes } = layout;
  const edges = join(cache, edgesName(payload, file));
  const chunks = join(cache, chunksName(payload));
  if ((await statRegular(chunks)).size < payloadBytes) throw unavailable();
  const audio = [chunks, new CacheEntry(payload, payloadBytes, 0).positionOf(0)] as const;
  yield* readVerified({ prefix: [edges, EDGES_AT], audio, suffix: [edges, EDGES_AT + prefixBytes] }, layout, signal);
}

/** Reads a cover or lyrics. @throws PeerError SONG_UNAVAILABLE, DiskAway */
export async function readStoredCompanion(cache: string, id: string): Promise<Uint8Array> {
  const bytes = await readSmallFile(join(cache, `${id}.companion`), PICTURE_BYTES_MAX);
  if (!isCompanion(id, bytes)) throw unavailable();
  return bytes;
}
