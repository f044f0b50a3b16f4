// Reads edges: the bytes around the audio in a particular file, such as tags and pictures before it and more tags after
// it. An edge has a single hash, so it is fetched whole from one machine and verified before any of it is served.
// Recent edges are cached in memory, because players request them twice.
import { LRUCache } from 'lru-cache';
import { fileIdOf, sha256 } from '../../lib/music/content.ts';
import { PeerError } from '../../lib/errors.ts';
import type { FileId, PeerId } from '../../lib/ids.ts';
import {
  EDGES_CACHED_BYTES,
  PIECE_BYTES_MAX,
  PIECES_IN_FLIGHT_MAX,
  PREFIX_BYTES_MAX,
  REQUEST_TIMEOUT_MS,
} from '../../lib/limits.ts';
import type { FileDescription } from '../../lib/music/song.ts';
import { type Clock, systemClock } from '../../lib/time.ts';
import type { ChunkCache } from '../../storage/cache/chunk-cache.ts';
import { firstToRead, diskSource, type Race } from '../../storage/files/first-to-read.ts';
import type { Edge, LocalSongs } from '../../storage/local-files.ts';
import { askInTurn } from './ask-in-turn.ts';
import { ANYWHERE, type Reach } from './reach.ts';
import { EDGE_METHOD, edgeParams, type Providers } from './requests.ts';
import { hereOrFetched, skipUnlessAway } from './waiting.ts';

/** A small edge keeps the whole network buffer that it came in alive, so their number is limited too. */
const EDGES_KEPT = 256;

export interface EdgeReaderOptions {
  readonly local: LocalSongs;
  readonly cache: Pick<ChunkCache, 'readEdge' | 'filesOf' | 'folder'>;
  readonly providers: Providers;
  /** Called when a peer sends an edge that fails verification. */
  readonly onLiar: (peer: PeerId, file: FileId) => void;
  readonly clock?: Clock;
  /** The size limit of the in-memory cache. */
  readonly keptBytes?: number;
}

export interface EdgeRead {
  readonly signal?: AbortSignal | undefined;
  readonly reach?: Reach | undefined;
  /** Called whenever a computer on another LAN is asked for the edge. */
  readonly onDistant?: (() => void) | undefined;
}

export class EdgeReader {
  readonly #options: EdgeReaderOptions;
  readonly #kept: LRUCache<string, Uint8Array>;

  constructor(options: EdgeReaderOptions) {
    this.#options = options;
    this.#kept = new LRUCache({
      max: EDGES_KEPT,
      maxSize: options.keptBytes ?? EDGES_CACHED_BYTES,
      sizeCalculation: (edge) => edge.byteLength,
    });
  }

  /** @returns the whole verified edge @throws PeerError SONG_UNAVAILABLE, CANCELLED, TOO_LARGE */
  async read(file: FileDescription, edge: Edge, options: EdgeRead = {}): Promise<Uint8Array> {
    const { bytes } = partOf(file, edge);
    if (bytes === 0) return new Uint8Array();
    // Without this check, another file's edge could be cached under this file's id.
    if (fileIdOf(file) !== file.file) throw new PeerError('SONG_UNAVAILABLE', 'the file does not match the catalog');
    if (bytes > PREFIX_BYTES_MAX)
      throw new PeerError('TOO_LARGE', 'the file has more than 64 MiB of data before or after its audio');
    const found =
      this.#kept.get(keyOf(file, edge)) ??
      (await hereOrFetched(
        (race) => this.#readHere(file, edge, race),
        (signal) => this.#fetch(file, edge, { ...options, signal }),
        options.signal,
      ));
    this.#kept.set(keyOf(file, edge), found);
    return found;
  }

  /** Prefetches an edge, unless it is too large to cache. Never rejects. @returns whether it is now cached */
  async prefetch(file: FileDescription, edge: Edge, signal?: AbortSignal): Promise<boolean> {
    if (this.holds(file, edge)) return true;
    if (partOf(file, edge).bytes > EDGES_CACHED_BYTES) return false;
    return this.read(file, edge, { signal }).then(
      () => true,
      () => false,
    );
  }

  /** Whether the edge is in memory or in the disk cache. */
  holds(file: FileDescription, edge: Edge): boolean {
    return (
      partOf(file, edge).bytes === 0 ||
      this.#kept.has(keyOf(file, edge)) ||
      this.#options.cache.filesOf(file.payload).includes(file.file)
    );
  }

  #readHere(file: FileDescription, edge: Edge, outer: Race): Promise<Uint8Array | null> {
    const { local, cache } = this.#options;
    const { bytes, hash } = partOf(file, edge);
    // Both sources verify an edge by the hash that the file's id covers. The id doesn't cover its length.
    const ifAsLong = (found: Uint8Array | null): Uint8Array | null => (found?.byteLength === bytes ? found : null);
    const own = (race: Race): Promise<Uint8Array | null> =>
      local.readWholeEdge(file.file, edge, hash, race).then(ifAsLong, skipUnlessAway);
    const copied = diskSource(cache.folder, () => cache.readEdge(file.file, edge).then(ifAsLong));
    return firstToRead(cache.filesOf(file.payload).includes(file.file) ? [own, copied] : [own], outer);
  }

  async #fetch(file: FileDescription, edge: Edge, options: EdgeRead): Promise<Uint8Array> {
    const { signal = new AbortController().signal, reach = ANYWHERE, onDistant } = options;
    if (reach.pause) await reach.pause(signal);
    const { providers, onLiar, clock = systemClock } = this.#options;
    return askInTurn({
      links: () => reach.links(providers.holdersOf(file.file)),
      clock,
      signal,
      ask: async (link, stop, heard) => {
        if (link.distant) onDistant?.();
        const bytes = await assemble(file, edge, async (offset) => {
          const piece = await link.requestBytes(EDGE_METHOD, edgeParams(file.file, edge, offset), {
            signal: stop,
            timeoutMs: REQUEST_TIMEOUT_MS,
          });
          heard();
          return piece;
        });
        if (bytes !== undefined && isEdge(file, edge, bytes)) return bytes;
        onLiar(link.peer, file.file);
        return undefined;
      },
    });
  }
}

/** Assembles an edge from its pieces. @returns undefined if a piece has the wrong length */
async function assemble(
  file: FileDescription,
  edge: Edge,
  ask: (offset: number) => Promise<Uint8Array>,
): Promise<Uint8Array | undefined> {
  const { bytes } = partOf(file, edge);
  const pieces: Uint8Array[] = [];
  for (let start = 0; start < bytes; start += PIECES_IN_FLIGHT_MAX * PIECE_BYTES_MAX) {
    const offsets = Array.from({ length: PIECES_IN_FLIGHT_MAX }, (_, i) => start + i * PIECE_BYTES_MAX).filter(
      (offset) => offset < bytes,
    );
    for (const [i, piece] of (await Promise.all(offsets.map(ask))).entries()) {
      if (piece.byteLength !== Math.min(PIECE_BYTES_MAX, bytes - (offsets[i] as number))) return undefined;
      pieces.push(piece);
    }
  }
  return pieces.length === 1 ? pieces[0] : Buffer.concat(pieces);
}

/** The key includes the length, which the file id doesn't cover. */
const keyOf = (file: FileDescription, edge: Edge): string => `${edge}/${file.file}/${partOf(file, edge).bytes}`;

const partOf = (file: FileDescription, edge: Edge): { readonly bytes: number; readonly hash: Uint8Array } =>
  edge === 'prefix'
    ? { bytes: file.prefixBytes, hash: file.prefixHash }
    : { bytes: file.suffixBytes, hash: file.suffixHash };

const isEdge = (file: FileDescription, edge: Edge, bytes: Uint8Array): boolean =>
  sha256(bytes).equals(partOf(file, edge).hash);
