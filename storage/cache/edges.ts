// The edges of one file of a cached payload, in a small file beside the chunks. With them this machine can play what needs its
// container's head, and give the original file when nobody else has it any more.
//
//     0   magic, 8 bytes
//     8   length of the prefix, u32
//     12  length of the suffix, u32
//     16  SHA-256 of the prefix, of the suffix
//     80  prefix, suffix
//
// Both hashes and the payload make the file's id, which is in the name of this file: a damaged header shows. A file that a kill
// left half written is shorter than its header says.
import { fileIdOf, HASH_BYTES, sha256 } from '../../lib/music/content.ts';
import type { FileId, PayloadId } from '../../lib/ids.ts';
import { PREFIX_BYTES_MAX } from '../../lib/limits.ts';
import type { Edge } from '../local-files.ts';

const MAGIC = Buffer.from('SPedges1', 'latin1');
const PREFIX_BYTES_AT = 8;
const SUFFIX_BYTES_AT = 12;
const PREFIX_HASH_AT = 16;
const SUFFIX_HASH_AT = 48;
export const EDGES_AT = 80;

/** File systems hand out space in blocks, so the bound of the cache counts blocks. */
const BLOCK_BYTES = 4096;
export const blockBytes = (bytes: number): number => Math.ceil(bytes / BLOCK_BYTES) * BLOCK_BYTES;

export interface Edges {
  readonly prefix: Uint8Array;
  readonly suffix: Uint8Array;
}

export interface EdgesHeader {
  readonly prefixBytes: number;
  readonly suffixBytes: number;
  /** The hashes of the prefix and the suffix, as Latin-1 text, which takes a fraction of the memory of two buffers. */
  readonly hashes: string;
}

const packed = (header: Lengths & Record<'prefixHash' | 'suffixHash', Uint8Array>): EdgesHeader => ({
  prefixBytes: header.prefixBytes,
  suffixBytes: header.suffixBytes,
  hashes: Buffer.concat([header.prefixHash, header.suffixHash]).toString('latin1'),
});

/** @returns null where these are not the edges of that file */
export function edgesHeader(payload: PayloadId, file: FileId, { prefix, suffix }: Edges): EdgesHeader | null {
  const header = { prefixBytes: prefix.byteLength, suffixBytes: suffix.byteLength, prefixHash: sha256(prefix), suffixHash: sha256(suffix) };
  const fits = header.prefixBytes <= PREFIX_BYTES_MAX && header.suffixBytes <= PREFIX_BYTES_MAX;
  return fits && fileIdOf({ payload, ...header }) === file ? packed(header) : null;
}

export function encodeEdgesHeader(edges: EdgesHeader): Buffer {
  const bytes = Buffer.alloc(EDGES_AT);
  MAGIC.copy(bytes);
  bytes.writeUInt32BE(edges.prefixBytes, PREFIX_BYTES_AT);
  bytes.writeUInt32BE(edges.suffixBytes, SUFFIX_BYTES_AT);
  bytes.write(edges.hashes, PREFIX_HASH_AT, 'latin1');
  return bytes;
}

/** @param size of the whole file @returns null where this is not what its name says, or not all of it */
export function edgesFromHeader(payload: PayloadId, file: FileId, bytes: Buffer, size: number): EdgesHeader | null {
  if (bytes.byteLength < EDGES_AT || !bytes.subarray(0, MAGIC.byteLength).equals(MAGIC)) return null;
  const edges = {
    prefixBytes: bytes.readUInt32BE(PREFIX_BYTES_AT),
    suffixBytes: bytes.readUInt32BE(SUFFIX_BYTES_AT),
    prefixHash: bytes.subarray(PREFIX_HASH_AT, SUFFIX_HASH_AT),
    suffixHash: bytes.subarray(SUFFIX_HASH_AT, EDGES_AT),
  };
  return size === edgesFileBytes(edges) && fileIdOf({ payload, ...edges }) === file ? packed(edges) : null;
}

type Lengths = Pick<EdgesHeader, 'prefixBytes' | 'suffixBytes'>;

const edgesFileBytes = ({ prefixBytes, suffixBytes }: Lengths): number => EDGES_AT + prefixBytes + suffixBytes;

export const edgesDiskBytes = (edges: Lengths): number => blockBytes(edgesFileBytes(edges));

/** Where an edge lies in the file, and its hash. */
export const placeOf = (edges: EdgesHeader, edge: Edge): { readonly position: number; readonly bytes: number; readonly hash: Uint8Array } =>
  edge === 'prefix'
    ? { position: EDGES_AT, bytes: edges.prefixBytes, hash: Buffer.from(edges.hashes.slice(0, HASH_BYTES), 'latin1') }
    : { position: EDGES_AT + edges.prefixBytes, bytes: edges.suffixBytes, hash: Buffer.from(edges.hashes.slice(HASH_BYTES), 'latin1') };
