// Verifies a file on another computer. Releases up to 0.3 can't do that on request, so their copy is downloaded and
// hashed here. They check each chunk as they read it, and replace those that are damaged.
import { callsTo } from '../transport/requests/declared.ts';
import { createHash } from 'node:crypto';
import { codeOf } from '../../lib/errors.ts';
import type { PeerId } from '../../lib/ids.ts';
import { PIECE_BYTES_MAX, PIECES_IN_FLIGHT_MAX } from '../../lib/limits.ts';
import { chunkCount, fileIdOf, payloadIdOf, sha256 } from '../../lib/music/content.ts';
import type { HeldFile } from '../../storage/library/table/holder-table.ts';
import type { Edge } from '../../storage/local-files.ts';
import { CHUNK_METHOD, chunkParams, EDGE_METHOD, edgeParams } from '../sharing/requests.ts';
import type { ChunkLink, Paths } from '../transport/paths.ts';
import { type Answer, VERIFY_REQUESTS } from './verify-request.ts';

export interface RemoteFile {
  readonly peer: PeerId;
  readonly description: HeldFile;
  readonly isOriginal: boolean;
}

/** Never rejects: a computer that doesn't answer is asked again later. */
export async function verifyRemoteFile(
  { peer, description, isOriginal }: RemoteFile,
  paths: Pick<Paths, 'chunkLink' | 'sync'>,
  signal: AbortSignal,
): Promise<Answer> {
  try {
    const remote = callsTo(peer, VERIFY_REQUESTS, {
      ask: (_, method, params, timeoutMs) =>
        paths.sync(peer, (link) => link.request(method, params, { signal, timeoutMs })),
    });
    return await remote.verify({ payload: description.payload, file: description.file, isCopy: !isOriginal });
  } catch (error) {
    if (codeOf(error) !== 'UNSUPPORTED') return 'unavailable';
  }
  // An older release that reads a damaged original makes those bytes the song, and puts the good copies in the trash.
  if (isOriginal) return 'unchecked';
  const link = paths.chunkLink(peer);
  if (link === undefined) return 'unavailable';
  // Downloading a whole library from another location could take weeks, or use mobile data.
  if (link.distant) return 'unchecked';
  return (await isCopyIntact(link, description, signal).catch(() => false)) ? 'intact' : 'unavailable';
}

/** Downloads the audio and the edges (the bytes before and after it), and checks that they hash to the file's id. */
async function isCopyIntact(link: ChunkLink, description: HeldFile, signal: AbortSignal): Promise<boolean> {
  const { payload, file, payloadBytes, prefixBytes, suffixBytes } = description;
  const hashes: Buffer[] = [];
  const readChunk = (index: number): Promise<Uint8Array> =>
    link.requestBytes(CHUNK_METHOD, chunkParams(payload, index, 'background'), { signal }).catch((error: unknown) => {
      // Reading on lets the other computer find all damaged chunks in one pass.
      if (codeOf(error) === 'CHUNK_UNAVAILABLE') return new Uint8Array();
      throw error;
    });
  for await (const chunk of inOrder(chunkCount(payloadBytes), readChunk)) hashes.push(sha256(chunk));

  const hashOfEdge = async (edge: Edge, bytes: number): Promise<Buffer> => {
    const hash = createHash('sha256');
    const readPiece = (index: number): Promise<Uint8Array> =>
      link.requestBytes(EDGE_METHOD, edgeParams(file, edge, index * PIECE_BYTES_MAX), { signal });
    for await (const piece of inOrder(Math.ceil(bytes / PIECE_BYTES_MAX), readPiece)) hash.update(piece);
    return hash.digest();
  };
  const prefixHash = await hashOfEdge('prefix', prefixBytes);
  const suffixHash = await hashOfEdge('suffix', suffixBytes);
  return fileIdOf({ prefixHash, payload: payloadIdOf(Buffer.concat(hashes)), suffixHash }) === file;
}

/** Requests a few pieces at a time, which hides most of the round trips. */
async function* inOrder(count: number, read: (index: number) => Promise<Uint8Array>): AsyncGenerator<Uint8Array> {
  for (let first = 0; first < count; first += PIECES_IN_FLIGHT_MAX) {
    const length = Math.min(PIECES_IN_FLIGHT_MAX, count - first);
    yield* await Promise.all(Array.from({ length }, (_, i) => read(first + i)));
  }
}
