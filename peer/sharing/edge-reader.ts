// Edges are what surrounds the sound in one very file: tags and pictures before it, more tags behind it. An edge has one hash, so it is fetched whole
// from one machine and checked before any byte of it goes out. The last ones are kept, because players ask twice.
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
import type { Edge, LocalFiles } from '../../storage/local-files.ts';
import { askInTurn } from './ask-in-turn.ts';
import { ANYWHERE, type Reach } from './reach.ts';
import { EDGE_METHOD, edgeParams, type Providers } from './requests.ts';

export interface EdgeReaderOptions {
  readonly local: LocalFiles;
  readonly cache: Pick<ChunkCache, 'readEdge' | 'filesOf'>;
  readonly providers: Providers;
  /** A peer sent an edge that is not that file's. */
  readonly onLiar: (peer: PeerId, file: FileId) => void;
  readonly clock?: Clock;
  /** Edges that stay in memory after they were read. */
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
      maxSize: options.keptBytes ?? EDGES_CACHED_BYTES,
      sizeCalculation: (edge) => edge.byteLength,
    });
  }

  /** @returns the whole verified edge @throws PeerError SONG_UNAVAILABLE, CANCELLED, TOO_LARGE */
  async read(file: FileDescription, edge: Edge, options: EdgeRead = {}): Promise<Uint8Array> {
    const { bytes } = partOf(file, edge);
    if (bytes === 0) return new Uint8Array();
    // Otherwise what is not that file's would be kept for it.
    if (fileIdOf(file) !== file.file) throw new PeerError('SONG_UNAVAILABLE', 'the file does not match the catalog');
    if (bytes > PREFIX_BYTES_MAX)
      throw new PeerError('TOO_LARGE', 'the file has more than 64 MiB of data before or after its audio');
    const found =
      this.#kept.get(keyOf(file, edge)) ??
      (await this.#readHere(file, edge)) ??
      (await this.#fetch(file, edge, options));
    this.#kept.set(keyOf(file, edge), found);
    return found;
  }

  /** Reads an edge that will be asked for, unless it is too large to be kept. Never rejects. @returns whether it is here */
  async bring(file: FileDescription, edge: Edge, signal?: AbortSignal): Promise<boolean> {
    if (this.holds(file, edge)) return true;
    if (partOf(file, edge).bytes > EDGES_CACHED_BYTES) return false;
    return this.read(file, edge, { signal }).then(
      () => true,
      () => false,
    );
  }

  /** Is it in memory or in the cache? */
  holds(file: FileDescription, edge: Edge): boolean {
    return (
      partOf(file, edge).bytes === 0 ||
      this.#kept.has(keyOf(file, edge)) ||
      this.#options.cache.filesOf(file.payload).includes(file.file)
    );
  }

  async #readHere(file: FileDescription, edge: Edge): Promise<Uint8Array | undefined> {
    const { local, cache } = this.#options;
    const own = await whole(file, edge, (offset) => local.readEdge(file.file, edge, offset)).catch(() => undefined);
    if (own !== undefined && isEdge(file, edge, own)) return own;
    const copied = await cache.readEdge(file.file, edge);
    return copied !== null && isEdge(file, edge, copied) ? copied : undefined;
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
        const bytes = await whole(file, edge, async (offset) => {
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

/** @returns the edge put together of its pieces, or undefined when one is missing or of a wrong length */
async function whole(
  file: FileDescription,
  edge: Edge,
  ask: (offset: number) => Promise<Uint8Array | null>,
): Promise<Uint8Array | undefined> {
  const { bytes } = partOf(file, edge);
  const pieces: Uint8Array[] = [];
  for (let start = 0; start < bytes; start += PIECES_IN_FLIGHT_MAX * PIECE_BYTES_MAX) {
    const offsets = Array.from({ length: PIECES_IN_FLIGHT_MAX }, (_, i) => start + i * PIECE_BYTES_MAX).filter(
      (offset) => offset < bytes,
    );
    for (const [i, piece] of (await Promise.all(offsets.map(ask))).entries()) {
      if (piece?.byteLength !== Math.min(PIECE_BYTES_MAX, bytes - (offsets[i] as number))) return undefined;
      pieces.push(piece);
    }
  }
  return pieces.length === 1 ? pieces[0] : Buffer.concat(pieces);
}

/** With its length, of which the file's id says nothing. */
const keyOf = (file: FileDescription, edge: Edge): string => `${edge}/${file.file}/${partOf(file, edge).bytes}`;

const partOf = (file: FileDescription, edge: Edge): { readonly bytes: number; readonly hash: Uint8Array } =>
  edge === 'prefix'
    ? { bytes: file.prefixBytes, hash: file.prefixHash }
    : { bytes: file.suffixBytes, hash: file.suffixHash };

const isEdge = (file: FileDescription, edge: Edge, bytes: Uint8Array): boolean =>
  sha256(bytes).equals(partOf(file, edge).hash);
