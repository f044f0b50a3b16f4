// Keeps a copy restorable after its original was retagged. The copy holds the earlier tags, whose description is
// withdrawn. It normally gets the new tags within seconds. If the original is deleted or out of reach first, this
// computer records the earlier description, because a restore can't use a copy that nothing describes.
import { PeerError } from '../../lib/errors.ts';
import type { FileId, PayloadId, PeerId, SongId } from '../../lib/ids.ts';
import { decodeHolding, GONE_SUFFIX, parseHoldingKey } from '../../lib/music/song.ts';
import type { Value } from '../../lib/protocol/operation.ts';
import { UNREADABLE_PREFIX } from '../../lib/protocol/unreadable.ts';
import type { Clock } from '../../lib/time.ts';
import type { ChunkCache } from '../../storage/cache/chunk-cache.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { Library } from '../../storage/library/library.ts';
import { recordOf } from '../replication/deletion-records.ts';
import type { Replica } from '../replication/replica.ts';
import type { Change, RegisterChange } from '../replication/transaction.ts';

const CHANGES_MAX = 256;

export interface OutdatedCopiesOptions {
  readonly clock: Pick<Clock, 'wall'>;
  readonly catalog: Pick<Catalog, 'audiosOf' | 'library' | 'settled'>;
  readonly cache: Pick<ChunkCache, 'filesOf'>;
  readonly replica: Pick<Replica, 'write'>;
  readonly isOnline: (peer: PeerId) => boolean;
  readonly onError: (error: unknown) => void;
}

/** A description that was withdrawn while this computer had a copy of its file. */
interface Withdrawn {
  readonly key: string;
  readonly value: Value;
  readonly owner: PeerId;
  readonly file: FileId;
  readonly payload: PayloadId;
}

function payloadIn(ids: { readonly song: SongId; readonly file: FileId }, value: Value): PayloadId | undefined {
  try {
    return decodeHolding(ids, value).payload;
  } catch (error) {
    if (error instanceof PeerError) return undefined;
    throw error;
  }
}

export class OutdatedCopies {
  readonly #options: OutdatedCopiesOptions;
  readonly #withdrawn = new Map<SongId, Withdrawn>();
  #work: Promise<void> = Promise.resolve();

  constructor(options: OutdatedCopiesOptions) {
    this.#options = options;
  }

  /** Call this after the catalog was told about the changes. */
  refresh(changes: readonly RegisterChange[]): void {
    const songs: SongId[] = [];
    for (const { before, after } of changes) {
      const ids = after.value === null ? parseHoldingKey(after.key) : undefined;
      if (!ids || !before?.value) continue;
      const payload = payloadIn(ids, before.value);
      if (payload && this.#options.cache.filesOf(payload).includes(ids.file))
        this.#withdrawn.set(ids.song, { key: after.key, value: before.value, owner: after.origin, ...ids, payload });
      if (this.#withdrawn.has(ids.song)) songs.push(ids.song);
    }
    this.#review(songs);
    const unreadable = changes.filter(({ after }) => after.key.startsWith(UNREADABLE_PREFIX));
    for (const owner of new Set(unreadable.map(({ after }) => after.origin))) this.went(owner);
  }

  /** The cache has other tags of this audio now. */
  tagsChanged(payload: PayloadId): void {
    if (this.#withdrawn.size > 0) this.#review(this.#options.catalog.audiosOf(payload));
  }

  /** A computer has gone offline, or can't read some of its files. */
  went(peer: PeerId): void {
    this.#review([...this.#withdrawn].flatMap(([song, { owner }]) => (owner === peer ? song : [])));
  }

  /** Everything that is replicated is another network's. */
  dropped(): void {
    this.#withdrawn.clear();
  }

  /** The descriptions are only in memory, so those that may still be needed are recorded now. */
  stop(): Promise<void> {
    this.#review([...this.#withdrawn.keys()], { isLastChance: true });
    return this.#work;
  }

  #review(songs: readonly SongId[], { isLastChance = false } = {}): void {
    if (songs.length === 0) return;
    const { catalog, replica, onError } = this.#options;
    const review = async (): Promise<void> => {
      await catalog.settled();
      const library = await catalog.library();
      const records = songs.flatMap((song) => this.#recordFor(song, library, isLastChance) ?? []);
      while (records.length > 0) await replica.write(records.splice(0, CHANGES_MAX));
    };
    this.#work = this.#work.then(review).catch(onError);
  }

  #recordFor(song: SongId, library: Library, isLastChance: boolean): Change | undefined {
    const { clock, cache, isOnline } = this.#options;
    const withdrawn = this.#withdrawn.get(song);
    const entry = library.entry(song);
    // Without an entry, the song was deleted and its record is still to come.
    if (!withdrawn || !entry) return undefined;
    const live = library.holders.filesOf(song).map(({ description }) => description);
    const described = [...live, ...library.holders.deletedFilesOf(song)];
    const isOutdated =
      cache.filesOf(withdrawn.payload).includes(withdrawn.file) &&
      !described.some(({ file, payload }) => cache.filesOf(payload).includes(file));
    const isInReach = entry.exists && entry.holders.owners.length > 0 && isOnline(withdrawn.owner);
    if (isOutdated && isInReach && !isLastChance) return undefined;
    this.#withdrawn.delete(song);
    const value = isOutdated ? recordOf(withdrawn.key, withdrawn.value, clock.wall()) : undefined;
    return value && { key: withdrawn.key + GONE_SUFFIX, value };
  }
}
