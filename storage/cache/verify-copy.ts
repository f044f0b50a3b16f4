// Compares a complete copy with its hashes. The files are reopened, because a handle that is still open would hide
// that they were deleted. A part that looks wrong is read again through the cache, which then drops and reports it.
import type { FileId, PayloadId } from '../../lib/ids.ts';
import { HASH_BYTES } from '../../lib/music/content.ts';
import { type FileHandle, open } from '../gate/fs.ts';
import type { Edge } from '../local-files.ts';
import { isShortage, readAt, writeAt } from '../open-files.ts';
import { hashOfPart, isFileError, manifestOfPart, type Pace } from '../files/read-hashes.ts';
import { type EdgesHeader, encodeEdgesHeader, placeOf } from './edges.ts';
import type { CacheEntry } from './entry.ts';
import type { CacheFiles } from './files.ts';
import { chunksName, edgesName } from './folder.ts';

/** `absent`: there is no complete copy, or it was evicted meanwhile. */
export type CopyVerdict = 'intact' | 'damaged' | 'absent';

const EDGES: readonly Edge[] = ['prefix', 'suffix'];
/** The start of a header, which never changes. If it is damaged, the next start deletes the copy. */
const FIXED_HEADER_BYTES = 24;

export interface CopyOnDisk {
  readonly song: CacheEntry;
  readonly files: CacheFiles;
  /** False once the song has left the cache. */
  readonly isCached: () => boolean;
  readonly cache: {
    manifestOf(payload: PayloadId): Promise<Uint8Array | null>;
    read(payload: PayloadId, index: number): Promise<Uint8Array | null>;
    readEdge(file: FileId, edge: Edge): Promise<Uint8Array | null>;
  };
}

/** Damaged headers are rewritten from memory. @throws if that fails, and whatever `pace` throws */
export async function verifyCopy(copy: CopyOnDisk, pace: Pace): Promise<CopyVerdict> {
  const { song, files, cache, isCached } = copy;
  const manifest = await cache.manifestOf(song.payload);
  if (manifest === null) return 'damaged';
  const name = chunksName(song.payload);
  const found = await reading(files.pathOf(name), async (handle) => ({
    head: await readAt(handle, 0, song.manifestAt + manifest.byteLength),
    hashes: await manifestOfPart(handle, { position: song.positionOf(0), bytes: song.payloadBytes }, pace),
  }));
  if (!isCached()) return 'absent';

  let isIntact = true;
  if (!found?.hashes.equals(manifest)) {
    await files.close(name);
    for (let index = 0; index < song.chunks; index++) {
      const start = index * HASH_BYTES;
      const end = (index + 1) * HASH_BYTES;
      if (found?.hashes.subarray(start, end).equals(manifest.subarray(start, end))) continue;
      if ((await cache.read(song.payload, index)) === null) isIntact = false;
    }
  }
  if (found) await repairHead(copy, { head: found.head, manifest });
  for (const [file, header] of [...song.edges]) {
    if (isCached() && !(await verifyEdges(copy, { file, header }, pace))) isIntact = false;
  }
  if (!isIntact) return 'damaged';
  return isCached() && song.complete ? 'intact' : 'absent';
}

/** Rewrites the header and the chunk hashes at the start of the audio's file, if they differ from those in memory. */
function repairHead(
  { song, files, isCached }: CopyOnDisk,
  { head, manifest }: { readonly head: Buffer; readonly manifest: Uint8Array },
): Promise<void> {
  return song.inTurn(async () => {
    if (!isCached()) return;
    const comparedBytes = song.isSaved ? song.manifestAt : FIXED_HEADER_BYTES;
    const isHeaderRight = head.subarray(0, comparedBytes).equals(song.header().subarray(0, comparedBytes));
    if (!isHeaderRight) await files.writeHeader(song);
    if (!head.subarray(song.manifestAt).equals(manifest)) await files.write(song, song.manifestAt, manifest);
  });
}

/** Whether a file's edges, the bytes before and after its audio, are intact. A wrong header of theirs is rewritten. */
async function verifyEdges(
  { song, files, cache }: CopyOnDisk,
  { file, header }: { readonly file: FileId; readonly header: EdgesHeader },
  pace: Pace,
): Promise<boolean> {
  const name = edgesName(song.payload, file);
  const rightHead = encodeEdgesHeader(header);
  const head = await reading(files.pathOf(name), async (handle) => {
    for (const place of EDGES.map((edge) => placeOf(header, edge))) {
      if (!(await hashOfPart(handle, place, pace)).equals(place.hash)) return undefined;
    }
    return readAt(handle, 0, rightHead.byteLength);
  });
  if (head === undefined) {
    await files.close(name);
    for (const edge of EDGES) if ((await cache.readEdge(file, edge)) === null) return false;
  } else if (!head.equals(rightHead)) {
    const handle = await open(files.pathOf(name), 'r+');
    await writeAt(handle, 0, rightHead).finally(() => handle.close());
  }
  return true;
}

/** @returns undefined if the file is missing or can't be read */
async function reading<T>(path: string, read: (handle: FileHandle) => Promise<T>): Promise<T | undefined> {
  try {
    const handle = await open(path, 'r');
    return await read(handle).finally(() => handle.close());
  } catch (error) {
    if (isFileError(error) && !isShortage(error)) return undefined;
    throw error;
  }
}

/** The verdict on a song that may have copies in several places. */
export const worstOf = (verdicts: readonly CopyVerdict[]): CopyVerdict =>
  (['damaged', 'intact'] as const).find((verdict) => verdicts.includes(verdict)) ?? 'absent';
