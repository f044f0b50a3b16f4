// Completes copied songs with what is needed to restore all their files: covers and lyrics that were unavailable or
// were added later, and the tags of further files with the same audio. Each is fetched when an owner is online.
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

interface Missing {
  readonly song: Song;
  readonly file: FileDescription;
  /** Machines that have this very file, and so what lies beside it. */
  readonly owners: readonly PeerId[];
  /** Is it to be tried? Each arrival of an owner is worth one try. */
  due: boolean;
}

export interface MissingCompanionsOptions {
  readonly tasks: Tasks;
  readonly cache: Pick<ChunkCache, 'filesOf' | 'fits' | 'keepEdges'>;
  readonly edges: Pick<EdgeReader, 'read'>;
  readonly companions: Pick<CompanionReader, 'bring' | 'lacks'>;
  readonly sources: Pick<Sources, 'reaches' | 'want'>;
  readonly isHere: (peer: PeerId) => boolean;
  readonly reachOf: (song: Song, payload: PayloadId) => Reach;
  readonly trouble: (error: unknown) => void;
}

export class MissingCompanions {
  readonly #options: MissingCompanionsOptions;
  /** Files whose machine is gone for good make room for others. */
  readonly #missing = new LRUCache<FileId, Missing>({ max: HEALS_QUEUED_MAX });
  readonly #task: Task;

  constructor(options: MissingCompanionsOptions) {
    this.#options = options;
    const { tasks, trouble: onError } = options;
    this.#task = tasks.add('covers and lyrics', { kind: 'copies', onError }, (signal) => this.#fetchNext(signal));
  }

  /** The catalog says this now of a song that is cached here. */
  look(song: Song, payload: PayloadId): void {
    for (const { description: file, owners } of song.files) {
      if (file.payload !== payload || !this.#lacks(file)) continue;
      const missing = { song, file, owners, due: true };
      this.#missing.set(file.file, missing);
      // A start looks at thousands of songs, and most of them may wait for a machine that is away.
      if (this.#canAsk(missing)) this.#task.request();
    }
  }

  /** A machine is here that was not. */
  came(peer: PeerId): void {
    for (const missing of this.#missing.values()) if (missing.owners.includes(peer)) missing.due = true;
    this.#task.request();
  }

  /** Connections came or went. A machine that came has its first one a moment later. */
  linksChanged(): void {
    this.#task.request();
  }

  #canAsk({ song, file, owners }: Missing): boolean {
    const { isHere, sources, reachOf } = this.#options;
    return owners.some((peer) => isHere(peer) && sources.reaches(peer, reachOf(song, file.payload)));
  }

  /** Whether the audio of this file is copied, but not everything else that belongs to it. */
  #lacks(file: FileDescription): boolean {
    const { cache, companions } = this.#options;
    const copied = cache.filesOf(file.payload);
    return copied.includes(file.file) ? companions.lacks(file) : copied.length > 0 && copied.length < COPY_FILES_MAX;
  }

  async #fetchNext(signal: AbortSignal): Promise<void> {
    const next = this.#missing.find((missing) => missing.due && this.#canAsk(missing));
    if (next === undefined) return;
    next.due = false;
    this.#task.request();

    const { song, file } = next;
    const { sources } = this.#options;
    if (this.#lacks(file)) {
      const letGo = sources.want(song, { lingers: false });
      await this.#bring(file, this.#options.reachOf(song, file.payload), signal).finally(letGo);
    }

    // The album may have got another picture meanwhile.
    const latest = this.#missing.peek(file.file);
    if (latest !== undefined && !this.#lacks(latest.file)) this.#missing.delete(file.file);
  }

  async #bring(file: FileDescription, reach: Reach, signal: AbortSignal): Promise<void> {
    const { cache, companions, edges } = this.#options;
    await companions.bring(file, signal, reach);

    const hasRoom = cache.fits(SPARE_ROOM_FACTOR * (file.prefixBytes + file.suffixBytes), 'free');
    if (!hasRoom || cache.filesOf(file.payload).includes(file.file)) return;

    const read = Promise.all([
      edges.read(file, 'prefix', { signal, reach }),
      edges.read(file, 'suffix', { signal, reach }),
    ]);
    const [prefix, suffix] = await read.catch(() => []);
    if (prefix && suffix) await cache.keepEdges(file.payload, file.file, { prefix, suffix });
  }
}
