// Requests for music between peers, one request and one reply at a time. Params are CBOR tuples, replies are raw bytes
// that fit one frame:
//
//     manifest  [payload, offset]        at most 128 KiB of the payload's manifest from `offset`
//     chunk     [payload, index, urgency, count]  1 to `count` consecutive chunks. The sender verifies them if `count`
//                                        is 1.
//     edge      [file, edge, offset]     at most 128 KiB of what precedes (0) or follows (1) the file's payload
//     companion [id, file, offset]       at most 128 KiB of the picture or lyrics with that id, which lie beside that music file
//
// Ids are 16 bytes; urgency is 0 when a listener needs it soon, 1 later, 2 for a copy. Refusals carry codes: BAD_MESSAGE (not such a tuple), NOT_FOUND (nothing of that is here),
// CHUNK_UNAVAILABLE (a partly cached song without that chunk), FILE_CHANGED (it was here until just now),
// UNREADABLE (its disk is away).
import { PeerError } from '../../lib/errors.ts';
import { type FileId, ID_BYTES, idFromBytes, idToBytes, type PayloadId } from '../../lib/ids.ts';
import { BATCH_CHUNKS_MAX } from '../../lib/limits.ts';
import type { Edge } from '../../storage/local-files.ts';
import type { ChunkLink } from '../transport/paths.ts';

/** Machines that can be asked at this moment. */
export interface Providers {
  /** Peers that hold all of a payload, or that very file, as the catalog says. */
  holdersOf(id: PayloadId | FileId): readonly ChunkLink[];
  /** Calls `changed` when its list may be another one. @returns how to stop that */
  watch(id: PayloadId | FileId, changed: () => void): () => void;
}

/** Refusals that asking again would not change. */
const FINAL = new Set(['BAD_FRAME', 'BAD_MESSAGE', 'CHUNK_WRONG', 'FILE_CHANGED', 'FORBIDDEN', 'NOT_FOUND', 'TOO_LARGE', 'UNREADABLE', 'UNSUPPORTED']);

export const isFinal = (code: string | undefined): boolean => code !== undefined && FINAL.has(code);

export const MANIFEST_METHOD = 'manifest';
export const CHUNK_METHOD = 'chunk';
export const EDGE_METHOD = 'edge';
export const COMPANION_METHOD = 'companion';

const EDGES: readonly Edge[] = ['prefix', 'suffix'];

/** How much a chunk matters to whoever asks: a listener needs it soon, later, or it is a copy that somebody is to keep. */
export const URGENCIES = ['soon', 'later', 'background'] as const;
export type Urgency = (typeof URGENCIES)[number];

export interface ChunkRequest {
  readonly payload: PayloadId;
  readonly index: number;
  readonly urgency: Urgency;
  readonly chunks: number;
}

export const manifestParams = (payload: PayloadId, offset: number): unknown => [idToBytes(payload), offset];
export const chunkParams = (payload: PayloadId, index: number, urgency: Urgency, chunks = 1): unknown =>
  [idToBytes(payload), index, URGENCIES.indexOf(urgency), chunks];
export const edgeParams = (file: FileId, edge: Edge, offset: number): unknown => [idToBytes(file), EDGES.indexOf(edge), offset];

export const companionParams = (companion: string, file: FileId, offset: number): unknown => [idToBytes(companion), idToBytes(file), offset];

/** @throws PeerError BAD_MESSAGE */
export function parsePayloadParams(params: unknown): { readonly payload: PayloadId; readonly number: number } {
  const [payload, number] = tuple(params, 2);
  return { payload: id<PayloadId>(payload), number: count(number) };
}

/** @throws PeerError BAD_MESSAGE */
export function parseChunkParams(params: unknown): ChunkRequest {
  const { payload, number: index } = parsePayloadParams(params);
  const [, , given, asked] = tuple(params, 4);
  const chunks = Math.min(BATCH_CHUNKS_MAX, Math.max(1, count(asked)));
  // One that a later version invents is not in a hurry for us.
  return { payload, index, urgency: URGENCIES[count(given)] ?? 'background', chunks };
}

/** @throws PeerError BAD_MESSAGE */
export function parseEdgeParams(params: unknown): { readonly file: FileId; readonly edge: Edge; readonly offset: number } {
  const [file, side, offset] = tuple(params, 3);
  const edge = EDGES[count(side)];
  if (edge === undefined) throw new PeerError('BAD_MESSAGE', 'a file has two edges');
  return { file: id<FileId>(file), edge, offset: count(offset) };
}

/** @throws PeerError BAD_MESSAGE */
export function parseCompanionParams(params: unknown): { readonly companion: string; readonly file: FileId; readonly offset: number } {
  const [companion, file, offset] = tuple(params, 3);
  return { companion: id<string>(companion), file: id<FileId>(file), offset: count(offset) };
}

const tuple = (params: unknown, length: number): readonly unknown[] => {
  if (!Array.isArray(params) || params.length < length) throw new PeerError('BAD_MESSAGE', 'a short tuple');
  return params;
};

const id = <T extends string>(value: unknown): T => {
  if (!(value instanceof Uint8Array) || value.byteLength !== ID_BYTES) throw new PeerError('BAD_MESSAGE', 'not an id');
  return idFromBytes<T>(value);
};

const count = (value: unknown): number => {
  if (!Number.isSafeInteger(value) || (value as number) < 0) throw new PeerError('BAD_MESSAGE', 'not a count');
  return value as number;
};
