// The request for a thumbnail, which saves fetching the whole cover. A cover's id can't verify a thumbnail, so the
// computer that has the cover is trusted, and only the form of its answer is checked.
//
// `thumbnail` [cover 16, song 16, longest side, must be a JPEG, offset] -> bytes: up to 128 KiB of the scaled cover, if
// the responder provides a file with it. The last piece is shorter. After any error, the requester fetches the
// original.
import { checker } from '../../lib/check.ts';
import { idToBytes, type SongId } from '../../lib/ids.ts';
import { PIECE_BYTES_MAX, THUMBNAIL_BYTES_MAX, THUMBNAIL_TIMEOUT_MS } from '../../lib/limits.ts';
import type { ChunkLink } from '../transport/paths.ts';

export const THUMBNAIL_METHOD = 'thumbnail';

export interface ThumbnailSpec {
  readonly cover: string;
  /** Longest side in pixels. */
  readonly side: number;
  /** Whether the thumbnail has to be a baseline JPEG. */
  readonly jpeg: boolean;
}

export interface ThumbnailRequest extends ThumbnailSpec {
  /** A song that has this cover. */
  readonly song: SongId;
}

const check = checker('BAD_MESSAGE');

/** @throws PeerError BAD_MESSAGE */
export function parseThumbnailParams(params: unknown): ThumbnailRequest & { readonly offset: number } {
  const [cover, song, side, jpeg, offset] = check.list(params, 5);
  return {
    cover: check.id(cover),
    song: check.id<SongId>(song),
    side: check.count(side, 1),
    jpeg: jpeg === true,
    offset: check.count(offset),
  };
}

export function requestThumbnail(
  link: ChunkLink,
  { cover, song, side, jpeg }: ThumbnailRequest,
  signal: AbortSignal,
): Promise<Uint8Array | undefined> {
  const params = [idToBytes(cover), idToBytes(song), side, jpeg];
  return requestPicture(link, { method: THUMBNAIL_METHOD, params }, signal);
}

/** Asks for one piece at a time, so that little is ahead of audio on the connection.
 *  @returns undefined if the answer is too large */
export async function requestPicture(
  link: ChunkLink,
  { method, params }: { readonly method: string; readonly params: readonly (Uint8Array | boolean | number)[] },
  signal: AbortSignal,
): Promise<Uint8Array | undefined> {
  const pieces: Uint8Array[] = [];
  for (let offset = 0; offset < THUMBNAIL_BYTES_MAX; offset += PIECE_BYTES_MAX) {
    const piece = await link.requestBytes(method, [...params, offset], { signal, timeoutMs: THUMBNAIL_TIMEOUT_MS });
    if (piece.byteLength > PIECE_BYTES_MAX) return undefined;
    pieces.push(piece);
    if (piece.byteLength < PIECE_BYTES_MAX) return Buffer.concat(pieces);
  }
  return undefined;
}
