// Covers and lyrics that belong to copied songs and are not here. Their machine was away when the song was copied, or
// somebody laid a picture beside the album since. Each is fetched when a machine is here that owns the file.
import { LRUCache } from 'lru-cache';
import type { FileId, PayloadId, PeerId } from '../../lib/ids.ts';
import { HEALS_QUEUED_MAX } from '../../lib/limits.ts';
import type { FileDescription } from '../../lib/music/song.ts';
import type { ChunkCache } from '../../storage/cache/chunk-cache.ts';
import type { Song } from '../../storage/library/song-view.ts';
import type { CompanionReader } from '../sharing/companion-reader.ts';
import type { Sources } from '../sharing/sources.ts';

interface Missing {
  readonly song: Song;
  readonly file: FileDescription;
  /** Machines that have this very file, and so what lies beside it. */
  readonly owners: readonly PeerId[];
  /** Is it to be tried? Each arrival of an owner is worth one try. */
  due: boolean;
}

export interface MissingCompanionsOptions {
  readonly cache: Pick<ChunkCache, 'filesOf'>;
  readonly companions: Pick<CompanionReader, 'bring' | 'lacks'>;
  readonly sources: Pick<Sources, 'reaches' | 'want'>;
  readonly isHere: (peer: PeerId) => boolean;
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
      this.#missing.set(file.file, { song, file, owners, due: true });
      // A start looks at thousands of songs, and most of them may wait for a machine that is away.
      if (this.#canAsk(owners)) this.#begin();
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

  #canAsk(owners: readonly PeerId[]): boolean {
    const { isHere, sources } = this.#options;
    return owners.some((peer) => isHere(peer) && sources.reaches(peer));
  }

  /** Is this file copied, without all that belongs to it? */
  #lacks(file: FileDescription): boolean {
    const { cache, companions } = this.#options;
    return cache.filesOf(file.payload).includes(file.file) && companions.lacks(file);
  }

  #begin(): void {
    if (this.#work !== undefined || this.#stop.signal.aborted) return;
    const next = this.#missing.find(({ due, owners }) => due && this.#canAsk(owners));
    if (next === undefined) return;
    next.due = false;
    // The fetch begins a moment later: what it sets off may call this again, and has to find it under way.
    this.#work = Promise.resolve()
      .then(() => this.#fetch(next))
      .catch(this.#options.trouble)
      .finally(() => {
        this.#work = undefined;
        this.#begin();
      });
  }

  async #fetch({ song, file }: Missing): Promise<void> {
    const { companions, sources } = this.#options;
    if (this.#lacks(file)) {
      const letGo = sources.want(song);
      await companions.bring(file, this.#stop.signal).finally(letGo);
    }
    // The album may have got another picture meanwhile.
    const latest = this.#missing.peek(file.file);
    if (latest !== undefined && !this.#lacks(latest.file)) this.#missing.delete(file.file);
  }
}
