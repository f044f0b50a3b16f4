// Completes copied songs with what is needed to restore all their files: covers and lyrics that were unavailable or
// were added later, and the tags of further files with the same audio. Each is fetched when an owner is online.
//
// A file's companions are its covers and lyrics. Its edges are the bytes around the audio, which hold its tags.
import { LRUCache } from 'lru-cache';
import type { Task } from '../../../lib/async/task.ts';
import type { Tasks } from '../../../lib/async/tasks.ts';
import type { FileId, PayloadId, PeerId } from '../../../lib/ids.ts';
import { COPY_FILES_MAX, HEALS_QUEUED_MAX } from '../../../lib/limits.ts';
import type { FileDescription } from '../../../lib/music/song.ts';
import type { ChunkCache } from '../../../storage/cache/chunk-cache.ts';
import type { Song } from '../../../storage/library/song-view.ts';
import type { CompanionReader } from '../../sharing/companion-reader.ts';
import type { Reach } from '../../sharing/reach.ts';
import type { Sources } from '../../sharing/sources.ts';
import type { EdgeReader } from '../../sharing/edge-reader.ts';

/** The tags of further files are only kept while there is plenty of room, because songs matter more. */
const SPARE_ROOM_FACTOR = 4;

interface IncompleteFile {
  readonly song: Song;
  readonly file: FileDescription;
  /** The computers that have this file in a music folder, and so also have its covers and lyrics. */
  readonly owners: readonly PeerId[];
  /** Whether to try fetching. An attempt clears this, and an owner that comes online sets it again. */
  isDue: boolean;
}

export interface MissingCompanionsOptions {
  readonly tasks: Tasks;
  readonly cache: Pick<ChunkCache, 'filesOf' | 'fits' | 'keepEdges'>;
  readonly edges: Pick<EdgeReader, 'read'>;
  readonly companions: Pick<CompanionReader, 'bring' | 'lacks'>;
  readonly sources: Pick<Sources, 'reaches' | 'want'>;
  /** Whether a computer is online. */
  readonly isHere: (peer: PeerId) => boolean;
  /** Limits the computers that a song may be fetched from. */
  readonly reachOf: (song: Song, payload: PayloadId) => Reach;
  readonly trouble: (error: unknown) => void;
}

export class MissingCompanions {
  readonly #options: MissingCompanionsOptions;
  /** The oldest entries are dropped, so that files whose owner never returns can't fill the queue. */
  readonly #incomplete = new LRUCache<FileId, IncompleteFile>({ max: HEALS_QUEUED_MAX });
  readonly #task: Task;

  constructor(options: MissingCompanionsOptions) {
    this.#options = options;
    const { tasks, trouble: onError } = options;
    this.#task = tasks.add('covers and lyrics', { kind: 'copies', onError }, (signal) => this.#fetchNext(signal));
  }

  /** Queues the incomplete files of a cached song. Call this whenever the song was read from the catalog. */
  look(song: Song, payload: PayloadId): void {
    for (const { description: file, owners } of song.files) {
      if (file.payload !== payload || !this.#isIncomplete(file)) continue;
      const incomplete = { song, file, owners, isDue: true };
      this.#incomplete.set(file.file, incomplete);
      // Thousands of songs are checked at startup, and the task isn't woken for those whose owners are offline.
      if (this.#hasReachableOwner(incomplete)) this.#task.request();
    }
  }

  /** Call this when a computer comes online. Each of its incomplete files gets another attempt. */
  came(peer: PeerId): void {
    for (const incomplete of this.#incomplete.values()) if (incomplete.owners.includes(peer)) incomplete.isDue = true;
    this.#task.request();
  }

  /** Call this when connections open or close, because a computer is only reachable a moment after it comes online. */
  linksChanged(): void {
    this.#task.request();
  }

  #hasReachableOwner({ song, file, owners }: IncompleteFile): boolean {
    const { isHere: isOnline, sources, reachOf } = this.#options;
    return owners.some((peer) => isOnline(peer) && sources.reaches(peer, reachOf(song, file.payload)));
  }

  /** Whether the audio of this file is copied, but not everything else that belongs to it. */
  #isIncomplete(file: FileDescription): boolean {
    const { cache, companions } = this.#options;
    const copiedFiles = cache.filesOf(file.payload);
    if (copiedFiles.includes(file.file)) return companions.lacks(file);

    // The audio may have been copied from another file. This file's tags are then missing, if the copy can take more.
    return copiedFiles.length > 0 && copiedFiles.length < COPY_FILES_MAX;
  }

  /** Makes one attempt for one file, and requests another run for the next. */
  async #fetchNext(signal: AbortSignal): Promise<void> {
    const next = this.#incomplete.find((one) => one.isDue && this.#hasReachableOwner(one));
    if (next === undefined) return;

    next.isDue = false;
    this.#task.request();

    const { song, file } = next;
    const { sources } = this.#options;
    if (this.#isIncomplete(file)) {
      const release = sources.want(song, { lingers: false });
      await this.#fetch(file, this.#options.reachOf(song, file.payload), signal).finally(release);
    }

    // The entry is read again, because `look` may have replaced it meanwhile, as when the album got another cover.
    const latest = this.#incomplete.peek(file.file);
    if (latest !== undefined && !this.#isIncomplete(latest.file)) this.#incomplete.delete(file.file);
  }

  /** Fetches a file's companions, and then its edges if the copy lacks them and there is room. */
  async #fetch(file: FileDescription, reach: Reach, signal: AbortSignal): Promise<void> {
    const { cache, companions, edges } = this.#options;
    await companions.bring(file, signal, reach);

    const hasRoom = cache.fits(SPARE_ROOM_FACTOR * (file.prefixBytes + file.suffixBytes), 'free');
    if (!hasRoom) return;
    const hasTags = cache.filesOf(file.payload).includes(file.file);
    if (hasTags) return;

    const read = Promise.all([
      edges.read(file, 'prefix', { signal, reach }),
      edges.read(file, 'suffix', { signal, reach }),
    ]);
    // After a failed read, the file stays queued for the next attempt.
    const [prefix, suffix] = await read.catch(() => []);
    if (prefix && suffix) await cache.keepEdges(file.payload, file.file, { prefix, suffix });
  }
}
