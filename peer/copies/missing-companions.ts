// Completes copied songs with what is needed to restore all their files: covers and lyrics that were unavailable or
// were added later, and the tags of further files with the same audio. Each is fetched when an owner is online.
import { LRUCache } from 'lru-cache';
import type { Background } from '../../lib/async/background.ts';
import type { FileId, PayloadId, PeerId } from '../../lib/ids.ts';
import { COPY_FILES_MAX, HEALS_QUEUED_MAX } from '../../lib/limits.ts';
import type { FileDescription } from '../../lib/music/song.ts';
import type { ChunkCache } from '../../storage/cache/chunk-cache.ts';
import type { Song } from '../../storage/library/song-view.ts';
import type { CompanionReader } from '../sharing/companion-reader.ts';
import type { Reach } from '../sharing/reach.ts';
import type { Sources } from '../sharing/sources.ts';
import type { EdgeReader } from '../sharing/edge-reader.ts';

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
  readonly background: Background;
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
  readonly #stop = new AbortController();
  #work: Promise<void> | undefined;

  constructor(options: MissingCompanionsOptions) {
    this.#options = options;
  }

  /** The catalog says this now of a song that is cached here. */
  look(song: Song, payload: PayloadId): void {
    for (const { description: file, owners } of song.files) {
      if (file.payload !== payload || !this.#lacks(file)) continue;
      const missing = { song, file, owners, due: true };
      this.#missing.set(file.file, missing);
      // A start looks at thousands of songs, and most of them may wait for a machine that is away.
      if (this.#canAsk(missing)) this.#begin();
    }
  }

  /** A machine is here that was not. */
  came(peer: PeerId): void {
    for (const missing of this.#missing.values()) if (missing.owners.includes(peer)) missing.due = true;
    this.#begin();
  }

  /** Connections came or went. A machine that came has its first one a moment later. */
  linksChanged(): void {
    this.#begin();
  }

  async stop(): Promise<void> {
    this.#stop.abort();
    await this.#work;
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

  #begin(): void {
    if (this.#work !== undefined || this.#stop.signal.aborted) return;
    const next = this.#missing.find((missing) => missing.due && this.#canAsk(missing));
    if (next === undefined) return;
    next.due = false;
    // The fetch begins a moment later: what it sets off may call this again, and has to find it under way.
    this.#work = Promise.resolve()
      .then(() => this.#options.background.run('copies', () => this.#fetch(next), this.#stop.signal))
      .catch((error: unknown) => {
        if (!this.#stop.signal.aborted) this.#options.trouble(error);
      })
      .finally(() => {
        this.#work = undefined;
        this.#begin();
      });
  }

  async #fetch({ song, file }: Missing): Promise<void> {
    const { sources } = this.#options;
    if (this.#lacks(file)) {
      const letGo = sources.want(song, { lingers: false });
      await this.#bring(file, this.#options.reachOf(song, file.payload)).finally(letGo);
    }
    // The album may have got another picture meanwhile.
    const latest = this.#missing.peek(file.file);
    if (latest !== undefined && !this.#lacks(latest.file)) this.#missing.delete(file.file);
  }

  async #bring(file: FileDescription, reach: Reach): Promise<void> {
    const { cache, companions, edges } = this.#options;
    const { signal } = this.#stop;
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
