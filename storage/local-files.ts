// One's own music, read piece by piece where it lies. Files change under us: people retag, move and unplug. A file
// whose size or time differs from the scan is not read; one that changed without a trace (a disk that rots, a program that
// sets the time back) is caught by the hash of the chunk or edge. Either way it is reported for another scan, and the next file with the
// same payload is tried.
import { LRUCache } from 'lru-cache';
import { chunkLength, HASH_BYTES, isChunk, sha256, verifyManifest } from '../lib/music/content.ts';
import { PeerError } from '../lib/errors.ts';
import type { FileId, PayloadId } from '../lib/ids.ts';
import { CHUNK_BYTES, MANIFESTS_CACHED_BYTES } from '../lib/limits.ts';
import { pathOnDisk } from '../lib/system/path-bytes.ts';
import { EdgePieces } from './edge-pieces.ts';
import { readRun } from './files/chunk-runs.ts';
import { diskAway, firstToRead, diskSource, type Race } from './files/first-to-read.ts';
import { open } from './gate/fs.ts';
import { type OpenFiles, readInto } from './open-files.ts';
import { isDiskToBlame } from './files/read-failure.ts';
import { isReadError } from './files/verify-original.ts';

/** A file of one's own as the last scan saw it. */
export interface StoredFile {
  readonly path: string;
  readonly sizeBytes: number;
  readonly mtimeMs: number;
  /** Tells a repaired file from the damaged one, which had the same size and time. */
  readonly inode?: number;
  readonly prefixBytes: number;
  readonly payloadBytes: number;
  readonly suffixBytes: number;
  /** SHA-256 of each. */
  readonly edgeHashes: Readonly<Record<Edge, Uint8Array>>;
}

/** What the scanner knows. */
export interface LocalIndex {
  pathsOf(payload: PayloadId): Promise<readonly StoredFile[]>;
  pathsOfFile(file: FileId): Promise<readonly StoredFile[]>;
  manifestOf(payload: PayloadId): Promise<Uint8Array | null>;
}

/** A file is not what the scan saw: gone, changed or unreadable; or with other bytes, of which its size and time say nothing.
 *  `away`: its whole music folder fails, which says nothing about the file. `read-error`: it may have a bad sector. */
export type FileChange = 'read-error' | 'seen' | 'unseen' | 'away';

/** The bytes of a file before its payload, or after it. */
export type Edge = 'prefix' | 'suffix';

export interface LocalSongs extends Pick<LocalFiles, 'read' | 'readBatch' | 'readEdge' | 'readUnverified' | 'readWholeEdge'> {
  manifestOf(payload: PayloadId, race?: Race): Promise<Uint8Array | null>;
}

export class LocalFiles {
  readonly #index: LocalIndex;
  readonly #files: OpenFiles;
  readonly #onChanged: (path: string, change: FileChange) => void;
  readonly #manifests = new LRUCache<PayloadId, Uint8Array>({ maxSize: MANIFESTS_CACHED_BYTES, sizeCalculation: (manifest) => manifest.byteLength });
  readonly #edges = new EdgePieces();

  constructor(index: LocalIndex, files: OpenFiles, onChanged: (path: string, change: FileChange) => void) {
    this.#index = index;
    this.#files = files;
    this.#onChanged = onChanged;
  }

  /** @returns the verified manifest, or null when no file has that payload */
  async manifestOf(payload: PayloadId): Promise<Uint8Array | null> {
    const [file] = await this.#index.pathsOf(payload);
    if (file === undefined) return null;
    const known = this.#manifests.get(payload);
    if (known !== undefined) return known;
    const manifest = await this.#index.manifestOf(payload);
    if (manifest === null || manifest.byteLength === 0) return manifest;
    verifyManifest(payload, file.payloadBytes, manifest);
    this.#manifests.set(payload, manifest);
    return manifest;
  }

  /**
   * @param count with more than one, it may return a run of up to so many chunks (chunk-runs.ts)
   * @returns the verified chunk, or null when none of the files has that payload
   * @throws PeerError FILE_CHANGED when files should have it and none does any more, UNREADABLE when a disk is away
   */
  async read(payload: PayloadId, index: number, race?: Race, count = 1): Promise<Uint8Array | null> {
    const manifest = await this.manifestOf(payload);
    if (manifest === null || index * HASH_BYTES >= manifest.byteLength) return null;
    return this.#fromAny(await this.#index.pathsOf(payload), race, async (file) => {
      const position = file.prefixBytes + index * CHUNK_BYTES;
      const bytes = chunkLength(file.payloadBytes, index, count);
      const run = count > 1 && (await readRun({ manifest, index, bytes }, (into) => this.#fill(file, position, into)));
      if (run) return run;

      const chunk = await this.#readFrom(file, position, chunkLength(file.payloadBytes, index));
      return isChunk(manifest, index, chunk) ? chunk : null;
    });
  }

  /** Like `read` for up to `count` chunks, but unverified. Their receiver must verify them, and ask for a wrong one
   *  alone, so that `read` notices the damage. */
  async readBatch(payload: PayloadId, index: number, count: number, race?: Race): Promise<Uint8Array | null> {
    const files = (await this.#index.pathsOf(payload)).filter((file) => index * CHUNK_BYTES < file.payloadBytes);
    return this.#fromAny(files, race, (file) =>
      this.#readFrom(file, file.prefixBytes + index * CHUNK_BYTES, chunkLength(file.payloadBytes, index, count)),
    );
  }

  /** Reads a chunk of a damaged file as it is, for a listener. It must never be stored or given to another computer.
   *  @returns null if the file was edited, or ends before the chunk does */
  async readUnverified(payload: PayloadId, index: number): Promise<Uint8Array | null> {
    const [file] = await this.#index.pathsOf(payload);
    if (!file || file.sizeBytes > file.prefixBytes + file.payloadBytes + file.suffixBytes) return null;
    const length = chunkLength(file.payloadBytes, index);
    const chunk = await this.#readFrom(file, file.prefixBytes + index * CHUNK_BYTES, length).catch(() => null);
    return chunk?.byteLength === length ? chunk : null;
  }

  /**
   * @returns the verified bytes of an edge from `offset` on, at most 128 KiB; null when that file is not here
   * @throws PeerError FILE_CHANGED, UNREADABLE
   */
  async readEdge(file: FileId, edge: Edge, offset: number, race?: Race): Promise<Uint8Array | null> {
    return this.#fromAny(await this.#index.pathsOfFile(file), race, (stored) => {
      const { start, bytes } = placeOf(stored, edge);
      const read = (at: number, length: number): Promise<Buffer> => this.#readFrom(stored, start + at, length);
      return this.#edges.read({ key: `${edge}/${versionOf(stored)}`, bytes, hash: stored.edgeHashes[edge], read }, offset);
    });
  }

  /** Like `readEdge`, for all of an edge. @param hash the SHA-256 that the file's id covers */
  async readWholeEdge(file: FileId, edge: Edge, hash: Uint8Array, race?: Race): Promise<Uint8Array | null> {
    return this.#fromAny(await this.#index.pathsOfFile(file), race, async (stored) => {
      const { start, bytes } = placeOf(stored, edge);
      const whole = await this.#readFrom(stored, start, bytes);
      return sha256(whole).equals(hash) ? whole : null;
    });
  }

  #fromAny(
    files: readonly StoredFile[],
    race: Race | undefined,
    read: (file: StoredFile) => Promise<Uint8Array | null>,
  ): Promise<Uint8Array | null> {
    const readOrReport = async (file: StoredFile): Promise<Uint8Array> => {
      let change: FileChange = 'unseen';
      let cause: unknown;
      try {
        const bytes = await read(file);
        if (bytes !== null) return bytes;
      } catch (error) {
        cause = error;
        if (await isDiskToBlame(file.path, error)) change = 'away';
        else change = isReadError(error) ? 'read-error' : 'seen';
      }
      this.#onChanged(file.path, change);
      if (change === 'away') throw diskAway(cause);
      throw new PeerError('FILE_CHANGED', 'a file has changed since it was scanned', { cause });
    };
    const sources = files.map((file) => diskSource(file.path, () => readOrReport(file)));
    return firstToRead(sources, race);
  }

  #readFrom(file: StoredFile, position: number, length: number): Promise<Buffer> {
    return this.#fill(file, position, Buffer.allocUnsafe(length));
  }

  #fill(file: StoredFile, position: number, into: Buffer): Promise<Buffer> {
    const openUnchanged = async () => {
      const handle = await open(pathOnDisk(file.path), 'r');
      try {
        const now = await handle.stat();
        if (now.size === file.sizeBytes && Math.trunc(now.mtimeMs) === Math.trunc(file.mtimeMs)) return handle;
        throw new PeerError('FILE_CHANGED', `${file.path} has changed since it was scanned`);
      } catch (error) {
        await handle.close();
        throw error;
      }
    };
    return this.#files.use(versionOf(file), openUnchanged, (handle) => readInto(handle, position, into));
  }
}

const placeOf = (file: StoredFile, edge: Edge): { readonly start: number; readonly bytes: number } =>
  edge === 'prefix'
    ? { start: 0, bytes: file.prefixBytes }
    : { start: file.prefixBytes + file.payloadBytes, bytes: file.suffixBytes };

/** So that a file scanned anew is not read through the handle of its predecessor, or taken for what that was. */
const versionOf = ({ path, mtimeMs, sizeBytes, inode }: StoredFile): string =>
  `${path}\0${mtimeMs}\0${sizeBytes}\0${inode}`;
