// One cached payload: which of its chunks are here, and what its file looks like. The edges of its files lie beside it (edges.ts).
//
//     0   magic, 8 bytes
//     8   payloadBytes, u64
//     16  the first 8 bytes of SHA-256 of the payload's id and payloadBytes: where the rest lies depends on them
//     24  time of the last use, milliseconds since 1970, f64
//     32  bitmap: bit i of byte i >> 3 says that chunk i was written
//     ..  manifest
//     ..  at the next multiple of 4 KiB: the chunks, each at its place; the file is sparse
//
// Only complete copies are synced, so the bitmap is only a hint: every chunk is checked by its hash when it is read.
import { bitmapBytes, chunkCount, hasBit, HASH_BYTES, sha256 } from '../../lib/music/content.ts';
import { type FileId, idToBytes, type PayloadId } from '../../lib/ids.ts';
import { CHUNK_BYTES, MANIFEST_BYTES_MAX } from '../../lib/limits.ts';
import { SerialQueue } from '../../lib/async/serial-queue.ts';
import type { WallClock } from '../../lib/time.ts';
import { blockBytes, edgesDiskBytes, type EdgesHeader } from './edges.ts';

const MAGIC = Buffer.from('SPchunk1', 'latin1');
const SUM_AT = 16;
const LAST_USED_AT = 24;
const BITMAP_AT = 32;
/** One read of this size includes the bitmap of a song of up to 250 MB. */
const HEAD_BYTES = 512;

/** Cached songs are evicted in this order. peer/copies/eviction/verdict.ts gives each its class. */
export const EVICTION_ORDER = ['free', 'redundantTrash', 'spare', 'trash', 'ordinary', 'wanted'] as const;
/** As a limit on eviction, a class includes those before it. */
export type Evictable = (typeof EVICTION_ORDER)[number];

export class CacheEntry {
  readonly payload: PayloadId;
  readonly payloadBytes: number;
  readonly chunks: number;
  readonly bitmap: Uint8Array;
  /** Files whose edges are here. */
  readonly edges = new Map<FileId, EdgesHeader>();
  evict: Evictable = 'wanted';
  /** Does the file say the same? It may lag behind: that costs a few chunks after a kill, and the order of use. */
  isSaved = true;
  lastUsed: WallClock;
  #held = 0;
  /** Exists only while there is work, to keep a large cache small in memory. */
  #queue: SerialQueue | undefined;

  constructor(payload: PayloadId, payloadBytes: number, lastUsed: WallClock) {
    this.payload = payload;
    this.payloadBytes = payloadBytes;
    this.lastUsed = lastUsed;
    this.chunks = chunkCount(payloadBytes);
    this.bitmap = new Uint8Array(bitmapBytes(this.chunks));
  }

  /** Disk space reserved for it: the whole song, however much of it is here, and its edges. */
  get bytes(): number {
    let bytes = wholeDiskBytes(this.payloadBytes);
    for (const edges of this.edges.values()) bytes += edgesDiskBytes(edges);
    return bytes;
  }

  /** Bytes that are reserved, and not on the disk yet. */
  get unwrittenBytes(): number {
    return (this.chunks - this.#held) * CHUNK_BYTES;
  }

  get heldChunks(): number {
    return this.#held;
  }

  get complete(): boolean {
    return this.#held === this.chunks;
  }

  has(index: number): boolean {
    return hasBit(this.bitmap, index);
  }

  add(index: number): void {
    if (this.has(index)) return;
    this.bitmap[index >> 3]! |= 1 << (index & 7);
    this.#held++;
    this.isSaved = false;
  }

  remove(index: number): void {
    if (!this.has(index)) return;
    this.bitmap[index >> 3]! &= ~(1 << (index & 7));
    this.#held--;
    this.isSaved = false;
  }

  /** Work on the files of one song, one after the other: its beginning, headers, edges, and its end. Chunks need no turn. */
  inTurn<T>(work: () => Promise<T>): Promise<T> {
    const queue = (this.#queue ??= new SerialQueue());
    const result = queue.run(work);
    const last = queue.settled();
    void last.then(() => {
      if (queue.settled() === last) this.#queue = undefined;
    });
    return result;
  }

  get manifestAt(): number {
    return BITMAP_AT + this.bitmap.byteLength;
  }

  positionOf(index: number): number {
    return dataOffset(this.chunks) + index * CHUNK_BYTES;
  }

  /** Everything before the manifest. */
  header(): Buffer {
    const header = Buffer.alloc(this.manifestAt);
    MAGIC.copy(header);
    header.writeBigUInt64BE(BigInt(this.payloadBytes), MAGIC.byteLength);
    checksum(this.payload, header).copy(header, SUM_AT);
    header.writeDoubleBE(this.lastUsed, LAST_USED_AT);
    header.set(this.bitmap, BITMAP_AT);
    return header;
  }
}

/** @returns null where the file does not hold that payload @throws as reading does */
export async function readEntry(payload: PayloadId, readHead: (length: number) => Promise<Buffer>): Promise<CacheEntry | null> {
  const head = await readHead(HEAD_BYTES);
  if (head.byteLength < BITMAP_AT || !head.subarray(0, MAGIC.byteLength).equals(MAGIC)) return null;
  if (!checksum(payload, head).equals(head.subarray(SUM_AT, LAST_USED_AT))) return null;
  const payloadBytes = Number(head.readBigUInt64BE(MAGIC.byteLength));
  const chunks = chunkCount(payloadBytes);
  if (chunks < 1 || chunks * HASH_BYTES > MANIFEST_BYTES_MAX) return null;
  const lastUsed = head.readDoubleBE(LAST_USED_AT);
  const entry = new CacheEntry(payload, payloadBytes, Number.isFinite(lastUsed) ? lastUsed : 0);
  const bitmap = (entry.manifestAt <= HEAD_BYTES ? head : await readHead(entry.manifestAt)).subarray(BITMAP_AT);
  for (let index = 0; index < chunks; index++) if (hasBit(bitmap, index)) entry.add(index);
  entry.isSaved = true;
  return entry;
}

/** Disk space of a whole payload, without edges. */
export const wholeDiskBytes = (payloadBytes: number): number => dataOffset(chunkCount(payloadBytes)) + blockBytes(payloadBytes);

const checksum = (payload: PayloadId, header: Buffer): Buffer =>
  sha256(Buffer.concat([idToBytes(payload), header.subarray(MAGIC.byteLength, SUM_AT)])).subarray(0, LAST_USED_AT - SUM_AT);

const dataOffset = (chunks: number): number => blockBytes(BITMAP_AT + bitmapBytes(chunks) + chunks * HASH_BYTES);
