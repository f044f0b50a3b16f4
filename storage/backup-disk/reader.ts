// Serves the songs of a backup in verified pieces, in the same way as originals.
import { LRUCache } from 'lru-cache';
import { join, relative, sep } from 'node:path';
import type { FileId, PayloadId } from '../../lib/ids.ts';
import { PICTURE_BYTES_MAX } from '../../lib/limits.ts';
import { chunkCount, HASH_BYTES } from '../../lib/music/content.ts';
import { isCompanion } from '../../lib/music/sidecars.ts';
import type { CopyVerdict } from '../cache/verify-copy.ts';
import { diskAway } from '../files/first-to-read.ts';
import type { Pace } from '../files/read-hashes.ts';
import { open } from '../gate/fs.ts';
import { LocalFiles, type LocalIndex, type StoredFile } from '../local-files.ts';
import { OpenFiles, readAt } from '../open-files.ts';
import { readUpTo } from '../scanner/tags/beside-music.ts';
import { type Backup, expectedOf, HASHES } from './backup.ts';
import { type IndexedSong, type IndexEntry, isTagsOnly } from './entry.ts';
import { parseHashes, type SongHashes } from './song-hashes.ts';

const SONGS_REMEMBERED = 16;
/** A disk with an open file can't be ejected. */
const KEEP_OPEN_MS = 200;

export class BackupReader {
  readonly backup: Backup;
  readonly files: LocalFiles;
  readonly #openFiles = new OpenFiles(KEEP_OPEN_MS);
  readonly #hashes = new LRUCache<FileId, SongHashes>({ max: SONGS_REMEMBERED });
  readonly #onSuspect: (entry: IndexEntry) => void;

  /** @param onSuspect is called for a file that doesn't seem to be what the index says */
  constructor(backup: Backup, onSuspect: (entry: IndexEntry) => void) {
    const { index, root } = backup;
    this.backup = backup;
    this.#onSuspect = onSuspect;
    const localIndex: LocalIndex = {
      pathsOf: (payload) => this.#describe(this.#withAudio(payload)),
      pathsOfFile: (file) => this.#describe(index.versionsOf(file)),
      manifestOf: async (payload) => (await this.#describe(this.#withAudio(payload)))[0]?.manifest ?? null,
    };
    this.files = new LocalFiles(localIndex, this.#openFiles, (path) => {
      const entry = index.at(relative(root, path).replaceAll(sep, '/'));
      if (entry) onSuspect(entry);
    });
  }

  /** The files with this audio that can be given whole. Nobody asks for tags that were merely replaced. */
  filesOf(payload: PayloadId): FileId[] {
    if (this.#withAudio(payload).length === 0) return [];
    const versions = this.backup.index.versionsOf(payload);
    return versions.flatMap((one) => (one.payload === payload && one.state !== 'retagged' ? one.file : []));
  }

  async readSidecar(content: string): Promise<Uint8Array | null> {
    for (const entry of this.backup.index.sidecarsWith(content)) {
      const bytes = await readUpTo(join(this.backup.root, entry.path), PICTURE_BYTES_MAX);
      if (bytes && isCompanion(content, bytes)) return bytes;
      this.#onSuspect(entry);
    }
    return null;
  }

  /** Reads every file with this audio. @throws DiskAway */
  async verify(payload: PayloadId, pace: Pace): Promise<CopyVerdict> {
    let verdict: CopyVerdict = 'absent';
    for (const entry of this.#withAudio(payload)) {
      if (await this.backup.isIntact(entry, pace)) verdict = 'intact';
      // A file doesn't count as damaged if an update of the backup has moved or removed it meanwhile.
      else if (this.backup.index.entries.get(entry.key) === entry && entry.movingTo === undefined) {
        this.#onSuspect(entry);
        return 'damaged';
      }
    }
    return verdict;
  }

  close(): Promise<void> {
    return this.#openFiles.close();
  }

  #withAudio(payload: PayloadId): IndexedSong[] {
    return this.backup.index.songsWith(payload).filter((entry) => entry.payload === payload);
  }

  async #describe(entries: readonly IndexedSong[]): Promise<(StoredFile & SongHashes)[]> {
    const files: (StoredFile & SongHashes)[] = [];
    for (const entry of entries) {
      const hashes = this.#hashes.get(entry.file) ?? (await this.#readHashes(entry));
      if (!hashes) {
        this.#onSuspect(entry);
        continue;
      }
      if (!isTagsOnly(entry)) this.#hashes.set(entry.file, hashes);
      const edgeHashes = { prefix: hashes.prefixHash, suffix: hashes.suffixHash };
      const path = join(this.backup.root, entry.path);
      files.push({ ...entry, ...expectedOf(entry), ...hashes, path, sizeBytes: entry.bytes, edgeHashes });
    }
    return files;
  }

  /** Reads a song's stored hashes, or else computes them. Storing them only saves reading the whole song before it
   *  starts. */
  async #readHashes(entry: IndexedSong): Promise<SongHashes | undefined> {
    // There is a hash for each chunk, and one each for the bytes before and after the audio.
    const length = (chunkCount(Math.min(entry.payloadBytes, entry.bytes)) + 2) * HASH_BYTES;
    const stored = await open(this.backup.pathOf(HASHES))
      .then((file) => readAt(file, entry.hashesAt, length).finally(() => file.close()))
      .then(
        (bytes) => parseHashes(bytes, entry),
        () => undefined,
      );
    if (stored) return stored;
    const computed = await this.backup.hash(entry.path, expectedOf(entry)).catch((error: unknown) => {
      throw diskAway(error);
    });
    return computed && parseHashes(computed, entry);
  }
}
