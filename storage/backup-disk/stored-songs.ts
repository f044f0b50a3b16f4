// Reads this computer's songs from wherever they are stored as ordinary files: its music folders, then its backups.
import type { FileId, PayloadId } from '../../lib/ids.ts';
import { diskSource, firstToRead, type Race, skipIfSlow } from '../files/first-to-read.ts';
import type { Edge, LocalSongs } from '../local-files.ts';
import type { BackupReader } from './reader.ts';

export class StoredSongs implements LocalSongs {
  /** The backups that are connected. */
  readonly backups = new Set<BackupReader>();
  readonly #originals: LocalSongs;

  constructor(originals: LocalSongs) {
    this.#originals = originals;
  }

  /** @param race is given by a caller that tries other sources too if this one stalls (files/first-to-read.ts). Without
   *  it, the sources are asked in turn, and a backup whose disk stalls is skipped. */
  async manifestOf(payload: PayloadId, race?: Race): Promise<Uint8Array | null> {
    if (race) return this.#fromAny(payload, race, (files) => files.manifestOf(payload));
    let manifest = await this.#originals.manifestOf(payload);
    for (const { backup, files } of this.backups) manifest ??= await skipIfSlow(backup.root, files.manifestOf(payload));
    return manifest;
  }

  read(payload: PayloadId, index: number, race?: Race, count?: number): Promise<Uint8Array | null> {
    return this.#fromAny(payload, race, (files, inner) => files.read(payload, index, inner, count));
  }

  readBatch(payload: PayloadId, index: number, count: number, race?: Race): Promise<Uint8Array | null> {
    return this.#fromAny(payload, race, (files, inner) => files.readBatch(payload, index, count, inner));
  }

  /** Reads a damaged original as it is, for a listener. It is the last resort, as `read` has tried the backups. */
  readUnverified(payload: PayloadId, index: number): Promise<Uint8Array | null> {
    return this.#originals.readUnverified(payload, index);
  }

  readEdge(file: FileId, edge: Edge, offset: number, race?: Race): Promise<Uint8Array | null> {
    return this.#fromAny(file, race, (files, inner) => files.readEdge(file, edge, offset, inner));
  }

  readWholeEdge(file: FileId, edge: Edge, hash: Uint8Array, race?: Race): Promise<Uint8Array | null> {
    return this.#fromAny(file, race, (files, inner) => files.readWholeEdge(file, edge, hash, inner));
  }

  /** Reads a cover or lyrics from a backup. */
  readSidecar(content: string, race?: Race): Promise<Uint8Array | null> {
    const having = [...this.backups].filter(({ backup }) => backup.index.sidecarsWith(content).length > 0);
    const sources = having.map((reader) => diskSource(reader.backup.root, () => reader.readSidecar(content)));
    return firstToRead(sources, race);
  }

  #fromAny(
    id: PayloadId | FileId,
    outer: Race | undefined,
    read: (files: LocalSongs, race?: Race) => Promise<Uint8Array | null>,
  ): Promise<Uint8Array | null> {
    const having = [...this.backups].filter(({ backup }) => backup.index.versionsOf(id).length > 0);
    if (having.length === 0) return read(this.#originals, outer);
    const sources = having.map(({ backup, files }) => diskSource(backup.root, () => read(files)));
    return firstToRead([(race) => read(this.#originals, race), ...sources], outer);
  }
}
