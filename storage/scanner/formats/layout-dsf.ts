// DSF (Sony's DSD Stream File, version 1.01): the chunks `DSD `, `fmt ` and `data`, followed by an optional ID3v2 tag.
// A tagger rewrites that tag, and the file size and tag offset in the first chunk.
import type { ByteSource, Range } from '../byte-source.ts';
import { damaged, truncated } from './refusals.ts';

const DSD_CHUNK_BYTES = 28;
const FORMAT_CHUNK_BYTES = 52;
/** A chunk's name and its 64-bit size, which includes this header. */
const CHUNK_HEADER_BYTES = 12;
const DATA_CHUNK_AT = DSD_CHUNK_BYTES + FORMAT_CHUNK_BYTES;
const HEAD_BYTES = DATA_CHUNK_AT + CHUNK_HEADER_BYTES;

export interface DsfHead {
  readonly channels: number;
  readonly samplesPerSecond: number;
  /** Per channel. */
  readonly samples: number;
  readonly audio: Range;
  /** Offset of the ID3v2 tag in the file. */
  readonly tagAt: number | undefined;
}

/** @param at the offset of the `DSD ` chunk @returns undefined if the chunks are missing or make no sense */
export function readDsfHead(source: ByteSource, at: number): DsfHead | undefined {
  const head = source.read(at, HEAD_BYTES);
  const nameAt = (offset: number): string => head.toString('latin1', offset, offset + 4);
  const longAt = (offset: number): number => Number(head.readBigUInt64LE(offset));
  if (head.byteLength < HEAD_BYTES || nameAt(DSD_CHUNK_BYTES) !== 'fmt ' || nameAt(DATA_CHUNK_AT) !== 'data')
    return undefined;

  const channels = head.readUInt32LE(52);
  const samplesPerSecond = head.readUInt32LE(56);
  const samples = longAt(64);
  const tagAt = longAt(20) === 0 ? undefined : at + longAt(20);

  const start = at + HEAD_BYTES;
  const declaredEnd = at + DATA_CHUNK_AT + longAt(DATA_CHUNK_AT + 4);
  // Some rippers count a few bytes too many, which would put the start of the tag into the audio.
  const end = tagAt !== undefined && tagAt > start ? Math.min(tagAt, declaredEnd) : declaredEnd;

  if (channels === 0 || samplesPerSecond === 0 || end <= start) return undefined;
  return { channels, samplesPerSecond, samples, audio: { start, end }, tagAt };
}

/** @returns the body of the `data` chunk @throws PeerError BAD_FILE */
export function findDsfData(source: ByteSource, at: number): Range {
  if (source.size < at + HEAD_BYTES) throw truncated();
  const head = readDsfHead(source, at);
  if (head === undefined) throw damaged('its DSF header is invalid');
  if (head.audio.end > source.size) throw truncated();
  return head.audio;
}
