// Gives others what they ask for, from one's own files first, else from the cache. A single chunk is checked before it
// leaves, because a file may have changed a moment ago. A batch is only checked by its receiver.
import { PeerError } from '../../lib/errors.ts';
import type { PayloadId, PeerId } from '../../lib/ids.ts';
import { CHUNK_BYTES, PIECE_BYTES_MAX } from '../../lib/limits.ts';
import { type Clock, systemClock } from '../../lib/time.ts';
import { countGarbage } from '../../lib/system/heap-size.ts';
import { discardBuffer } from '../../lib/system/young-garbage.ts';
import type { ChunkCache } from '../../storage/cache/chunk-cache.ts';
import { firstToRead, diskSource, type Race } from '../../storage/files/first-to-read.ts';
import type { LocalSongs } from '../../storage/local-files.ts';
import {
  CHUNK_METHOD,
  type ChunkRequest,
  EDGE_METHOD,
  MANIFEST_METHOD,
  parseChunkParams,
  parseEdgeParams,
  parsePayloadParams,
} from './requests.ts';
import { UploadQueue } from './upload-queue.ts';
import { unlessAborted } from './waiting.ts';

export interface Asker {
  readonly peer: PeerId;
  /** Aborts when nobody waits for the answer any more. */
  readonly signal: AbortSignal;
}

export interface ServedBytes {
  readonly bytes: Uint8Array;
  /** To be called when they are with the kernel, or with the reason why they will not be sent. */
  readonly sent?: (failure?: Error | null) => void;
}

export type ByteHandler = (params: unknown, asker: Asker) => Promise<ServedBytes>;

export interface ChunkServerOptions {
  readonly local: LocalSongs;
  readonly cache: ChunkCache;
  /** Somebody fetches to listen, and not for a copy. */
  readonly onListened?: (payload: PayloadId) => void;
  /** Bytes of a chunk or an edge went out. @param music who gets a chunk; undefined for edges, which are tags */
  readonly onSent?: (bytes: number, music?: { readonly to: PeerId; readonly isCopy: boolean }) => void;
  readonly clock?: Clock;
}

/** @returns a handler for each method of requests.ts; each throws PeerErrors with the codes that are listed there */
export function chunkHandlers({
  local,
  cache,
  onListened = () => {},
  onSent = () => {},
  clock = systemClock,
}: ChunkServerOptions): ReadonlyMap<string, ByteHandler> {
  const queue = new UploadQueue(clock);

  const cached = (isThere: boolean, read: () => Promise<Uint8Array | null>) =>
    isThere ? [diskSource(cache.folder, read)] : [];

  const manifest: ByteHandler = async (params, { signal }) => {
    const { payload, number: offset } = parsePayloadParams(params);
    const sources = [
      (race: Race) => local.manifestOf(payload, race),
      ...cached(cache.has(payload), () => cache.manifestOf(payload)),
    ];
    const whole = await unlessAborted(firstToRead(sources), signal);
    if (whole === null) throw new PeerError('NOT_FOUND', 'that payload is not here');
    return { bytes: whole.subarray(offset, offset + PIECE_BYTES_MAX) };
  };

  const read = async ({ payload, index, chunks }: ChunkRequest, outer: Race): Promise<Uint8Array> => {
    const copy = cached(cache.hasChunk(payload, index), () => cache.read(payload, index));
    const own = (race: Race): Promise<Uint8Array | null> =>
      chunks > 1 ? local.readBatch(payload, index, chunks, race) : local.read(payload, index, race);
    const bytes = await firstToRead([own, ...copy], outer);
    if (bytes !== null) return bytes;
    if (cache.has(payload)) throw new PeerError('CHUNK_UNAVAILABLE', 'that chunk is not here');
    throw new PeerError('NOT_FOUND', 'that payload is not here');
  };

  /** Bytes that count as given once they are sent: a cancelled answer was given to nobody. */
  const counted = (
    bytes: Uint8Array,
    music?: { readonly to: PeerId; readonly isCopy: boolean },
    leave?: () => void,
  ): ServedBytes => ({
    bytes,
    sent: (failure) => {
      leave?.();
      if (failure) return;

      onSent(bytes.byteLength, music);
      // A batch was read for this one reply.
      if (music && bytes.byteLength > CHUNK_BYTES) discardBuffer(bytes);
    },
  });

  const chunk: ByteHandler = async (params, { peer, signal }) => {
    const request = parseChunkParams(params);
    const { payload, urgency } = request;
    if (urgency !== 'background') onListened(payload);
    const leave = await queue.enter(peer, urgency, signal);
    try {
      // A chunk that waits for its disk gives up its place, which songs on other disks need.
      const bytes = await unlessAborted(read(request, { stalled: leave, isOver: () => signal.aborted }), signal);
      if (urgency === 'background') countGarbage(bytes.byteLength);
      return counted(bytes, { to: peer, isCopy: urgency === 'background' }, leave);
    } catch (error) {
      leave();
      throw error;
    }
  };

  const edge: ByteHandler = async (params, { signal }) => {
    const { file, edge: side, offset } = parseEdgeParams(params);
    const copy = cached(cache.payloadOf(file) !== undefined, () => cache.readEdgePiece(file, side, offset));
    const reading = firstToRead([(race) => local.readEdge(file, side, offset, race), ...copy]);
    const bytes = await unlessAborted(reading, signal);
    if (bytes !== null) return counted(bytes);
    throw new PeerError('NOT_FOUND', 'that file is not here');
  };

  return new Map([
    [MANIFEST_METHOD, manifest],
    [CHUNK_METHOD, chunk],
    [EDGE_METHOD, edge],
  ]);
}
