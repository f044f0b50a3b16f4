// The one pass over a file: hashes of prefix, payload chunks and suffix, and what can be learned on the way (the length of
// a stream of frames, the page bodies of an Ogg stream). Memory does not depend on the file.
import { createHash, type Hash } from 'node:crypto';
import { PeerError } from '../../lib/errors.ts';
import { contentId, type PayloadId, type SongId } from '../../lib/ids.ts';
import { CHUNK_BYTES, MANIFEST_BYTES_MAX } from '../../lib/limits.ts';
import { HASH_BYTES, payloadIdOf, sha256 } from '../../lib/music/content.ts';
import { type ByteSource, type Range, readFully } from './byte-source.ts';
import { findAudioRanges } from './formats/audio-ranges.ts';
import { flacDurationMs } from './formats/flac-length.ts';
import { isMatroska } from './formats/formats.ts';
import { FrameCounter } from './formats/frame-counter.ts';
import type { OggStream } from './formats/layout-ogg.ts';
import type { Layout } from './formats/layout.ts';
import { readMatroskaFrames } from './formats/matroska-frames.ts';
import { FRAME_HEADER_BYTES, parseFrame } from './formats/mpeg-frames.ts';
import { OggBodies } from './formats/ogg-bodies.ts';

/** Bytes of one read: large enough that the system call costs nothing, small enough for two workers and for a pause. */
const READ_BYTES = 4 * CHUNK_BYTES;
/** One for all files, because hashing is synchronous: a new one for each would leave megabytes to the garbage collector. */
const buffer = Buffer.allocUnsafe(READ_BYTES);

export interface FileHashes {
  readonly song: SongId;
  readonly payload: PayloadId;
  readonly manifest: Uint8Array;
  readonly prefixHash: Uint8Array;
  readonly suffixHash: Uint8Array;
  /** Of the audio by its frames or pages, undefined where they do not say. */
  readonly durationMs: number | undefined;
  /** Only set if the payload includes the tags. See kept-ids.ts. */
  readonly audioHash?: string;
}

/** SHA-256 of each 64 KiB of what it is fed, whatever the pieces. */
class ChunkHasher {
  readonly #hashes: Buffer[] = [];
  #hash: Hash | undefined;
  #filled = 0;

  update(piece: Buffer): void {
    for (let at = 0; at < piece.byteLength; ) {
      const part = piece.subarray(at, at + CHUNK_BYTES - this.#filled);
      if (part.byteLength === CHUNK_BYTES) {
        // Most chunks lie within one read, and are hashed quicker by one call.
        this.#hashes.push(sha256(part));
        at += CHUNK_BYTES;
        continue;
      }
      this.#hash ??= createHash('sha256');
      this.#hash.update(part);
      this.#filled += part.byteLength;
      at += part.byteLength;
      if (this.#filled === CHUNK_BYTES) this.#finish();
    }
  }

  manifest(): Buffer {
    if (this.#filled > 0) this.#finish();
    return Buffer.concat(this.#hashes);
  }

  #finish(): void {
    this.#hashes.push((this.#hash as Hash).digest());
    this.#hash = undefined;
    this.#filled = 0;
  }
}

/** Counts the frames of an MP3 or AAC stream, whose headers say less than they should. */
function frameCounterOf(source: ByteSource, { container, payload }: Layout): FrameCounter | undefined {
  if (container !== 'mp3' && container !== 'aac') return undefined;
  const first = parseFrame(source.read(payload.start, FRAME_HEADER_BYTES), 0);
  return first && new FrameCounter(first);
}

/** Called after each read with the bytes read: the place to report, to wait, or to throw. */
export type Between = (bytes: number) => void;

function readRange(descriptor: number, range: Range, between: Between, each: (piece: Buffer) => void): void {
  for (let offset = range.start; offset < range.end; ) {
    const length = Math.min(READ_BYTES, range.end - offset);
    if (readFully(descriptor, buffer, { offset, length }) < length) throw new PeerError('FILE_CHANGED', 'was truncated while being read');
    each(buffer.subarray(0, length));
    offset += length;
    between(length);
  }
}

/** @returns the SHA-256 of a part of the file @throws PeerError FILE_CHANGED when it ends before */
export function hashRange(descriptor: number, range: Range, between: Between): Uint8Array {
  const hash = createHash('sha256');
  readRange(descriptor, range, between, (piece) => hash.update(piece));
  return Uint8Array.from(hash.digest());
}

/** A Matroska song is identified by its frames. Finding them takes a second pass over the payload. */
function hashMatroska(source: ByteSource, payload: Range, between: Between): Pick<FileHashes, 'song' | 'durationMs'> {
  const frames = new ChunkHasher();
  let unreported = 0;
  const durationMs = readMatroskaFrames(source, payload, (bytes) => {
    frames.update(bytes);
    unreported += bytes.byteLength;
    if (unreported < READ_BYTES) return;
    between(unreported);
    unreported = 0;
  });
  return { song: contentId<SongId>('song-matroska', frames.manifest()), durationMs };
}

function hashAudio(descriptor: number, ranges: readonly Range[], between: Between): Pick<FileHashes, 'audioHash'> {
  if (ranges.length === 0) return {};
  return { audioHash: contentId('audio', Buffer.concat(ranges.map((range) => hashRange(descriptor, range, between)))) };
}

/**
 * @param options.stream of an Ogg file
 * @throws PeerError FILE_CHANGED when the file is shorter than `source.size`, BAD_FILE when it is longer than a song can be
 */
export function hashFile(descriptor: number, options: { readonly source: ByteSource; readonly layout: Layout; readonly stream: OggStream | undefined; readonly between: Between }): FileHashes {
  const { source, layout, stream, between } = options;
  const { payload } = layout;
  if (((payload.end - payload.start) / CHUNK_BYTES) * HASH_BYTES > MANIFEST_BYTES_MAX) throw new PeerError('BAD_FILE', 'is too long to be a song');
  const prefixHash = hashRange(descriptor, { start: 0, end: payload.start }, between);

  const chunks = new ChunkHasher();
  const bodies = new ChunkHasher();
  // An Ogg file whose pages are not understood is a payload as a whole, and its song has the payload's id.
  const pages = stream === undefined || payload.start === 0 ? undefined : new OggBodies(stream, (body) => bodies.update(body));
  const frames = frameCounterOf(source, layout);
  readRange(descriptor, payload, between, (piece) => {
    chunks.update(piece);
    pages?.feed(piece);
    frames?.feed(piece);
  });
  pages?.end();

  const suffixHash = hashRange(descriptor, { start: payload.end, end: source.size }, between);
  // A copy of its own: a slice of Node's buffer pool would take all of the pool along when it is sent to another thread.
  const manifest = Uint8Array.from(chunks.manifest());
  const id = payloadIdOf(manifest);
  return {
    // Retagged files are one song, and cannot give each other chunks: their pages differ. To send bodies and rebuild
    // pages would need a second format on the wire.
    song: pages === undefined ? (id as string as SongId) : contentId<SongId>('song-ogg', bodies.manifest()),
    payload: id,
    manifest,
    prefixHash,
    suffixHash,
    durationMs: frames?.durationMs ?? (layout.container === 'flac' ? flacDurationMs(source, payload) : pages?.durationMs || undefined),
    ...(isMatroska(layout.container) && hashMatroska(source, payload, between)),
    ...hashAudio(descriptor, findAudioRanges(source, layout), between),
  };
}
