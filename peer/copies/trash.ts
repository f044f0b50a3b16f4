// Recently deleted songs: the encodings whose last original was deleted in the past 30 days. The list is derived from
// the deletion records, so all computers agree on it. Each computer keeps its cached copies of these songs until it
// needs the space for a song that is still in the library.
//
// `setting/trash` -> [wall ms at which the trash was emptied, …]
import { checker } from '../../lib/check.ts';
import { decode, encode } from '../../lib/codec.ts';
import type { PayloadId, PeerId, SongId } from '../../lib/ids.ts';
import { TRASH_KEPT_MS, VALUE_BYTES_MAX } from '../../lib/limits.ts';
import { sizeOf } from '../../lib/music/song.ts';
import type { Operation, Value } from '../../lib/protocol/operation.ts';
import { TRASH_SETTING } from '../../lib/protocol/setting.ts';
import type { Clock, Millis, WallClock } from '../../lib/time.ts';
import type { ChunkCache } from '../../storage/cache/chunk-cache.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { Library } from '../../storage/library/library.ts';
import type { OperationStore } from '../../storage/operation-store.ts';
import type { Acknowledgement } from '../replication/acknowledgement.ts';
import type { Change } from '../replication/transaction.ts';
import { readable } from '../user-data/merge.ts';

export interface DeletedSong {
  readonly id: SongId;
  readonly deletedAtMs: WallClock;
  readonly bytes: number;
  /** The computers that have a complete copy. */
  readonly copiers: readonly PeerId[];
  /** The number of songs that left the library: 0 if another encoding remains, several for a cue sheet's image. */
  readonly vanished: number;
}

/** Many songs that left the library at about the same time. */
export interface MassDeletion {
  readonly songs: number;
  /** When the last of them was deleted. */
  readonly atMs: WallClock;
}

export interface TrashOptions {
  readonly clock: Pick<Clock, 'wall'>;
  readonly store: Pick<OperationStore, 'registers'>;
  readonly catalog: Pick<Catalog, 'complete' | 'current'>;
  readonly cache: Pick<ChunkCache, 'delete' | 'payloads'>;
  readonly write: (changes: readonly Change[]) => Promise<Acknowledgement>;
  readonly onEmptied: () => void;
  readonly onError: (error: unknown) => void;
}

/** Fewer songs than a short album are probably deliberate. */
const MASS_DELETION_SONGS = 5;
/** Deletions that are less far apart count as one. */
const MASS_DELETION_GAP_MS: Millis = 600_000;
const MASS_DELETION_SHOWN_MS: Millis = 7 * 86_400_000;
/** A computer whose clock is further ahead would otherwise empty the trash for good. */
const CLOCK_SKEW_MS: Millis = 60_000;

const check = checker('BAD_OPERATION');
const decodeEmptied = (value: Value): WallClock =>
  check.count(check.list(decode(value, { bytesMax: VALUE_BYTES_MAX, code: 'BAD_OPERATION' }), 1)[0]);

/** When the last original of an encoding was deleted; undefined if one is left. */
function deletedAt(library: Library, audio: SongId): WallClock | undefined {
  const times = library.entry(audio)?.exists ? [] : library.holders.deletedFilesOf(audio).map((file) => file.goneAtMs);
  return times.length > 0 ? Math.max(...times) : undefined;
}

function describe(library: Library, id: SongId, deletedAtMs: WallClock): DeletedSong {
  const files = library.holders.deletedFilesOf(id);
  const copiers = files.flatMap(({ file, payload }) =>
    library.holders.copiesOf(payload).flatMap(({ peer, files: whole }) => (whole.includes(file) ? peer : [])),
  );
  const tracks = library.entriesOf(id).flatMap((entry) => (entry.is('cueTrack') ? entry.id : []));
  const vanished = (tracks.length > 0 ? tracks : [id]).filter((song) => !library.song(song)).length;
  return { id, deletedAtMs, bytes: Math.max(...files.map(sizeOf)), copiers: [...new Set(copiers)], vanished };
}

/** @param songs the latest deletion first */
export function massDeletionIn(songs: readonly DeletedSong[], now: WallClock): MassDeletion | undefined {
  let group: MassDeletion = { songs: 0, atMs: 0 };
  let previousMs = Infinity;
  for (const { vanished, deletedAtMs } of songs) {
    if (now - deletedAtMs > MASS_DELETION_SHOWN_MS) break;
    if (vanished === 0) continue;
    const isSeparate = previousMs - deletedAtMs > MASS_DELETION_GAP_MS;
    if (isSeparate && group.songs >= MASS_DELETION_SONGS) break;
    group = isSeparate ? { songs: vanished, atMs: deletedAtMs } : { ...group, songs: group.songs + vanished };
    previousMs = deletedAtMs;
  }
  return group.songs >= MASS_DELETION_SONGS ? group : undefined;
}

export class Trash {
  readonly #options: TrashOptions;
  #emptiedAtMs: WallClock = 0;
  #songs: readonly DeletedSong[] | undefined;
  #work: Promise<void> = Promise.resolve();

  constructor(options: TrashOptions) {
    this.#options = options;
  }

  /** Songs that were deleted up to this time are no longer in the trash. */
  get cutoffMs(): WallClock {
    return Math.max(this.#emptiedAtMs, this.#options.clock.wall() - TRASH_KEPT_MS);
  }

  /** The latest deletion first. Empty while the library is loading. */
  get songs(): readonly DeletedSong[] {
    const library = this.#options.catalog.current;
    if (!library) return [];
    const { cutoffMs } = this;
    this.#songs ??= [...library.holders.deletedAfter(cutoffMs)]
      .flatMap((id) => {
        const atMs = deletedAt(library, id);
        return atMs === undefined ? [] : describe(library, id, atMs);
      })
      .sort((a, b) => b.deletedAtMs - a.deletedAtMs || (a.id < b.id ? -1 : 1));
    return this.#songs.filter(({ deletedAtMs }) => deletedAtMs > cutoffMs);
  }

  /** The eviction class of a cached payload; undefined unless its song was deleted. */
  worthOf(payload: PayloadId): 'trash' | 'free' | undefined {
    const atMs = this.#deletedAt(payload);
    return atMs === undefined ? undefined : atMs > this.cutoffMs ? 'trash' : 'free';
  }

  ageOf(payload: PayloadId): Millis | undefined {
    const atMs = this.#deletedAt(payload);
    return atMs === undefined ? undefined : this.#options.clock.wall() - atMs;
  }

  /** Makes every computer delete its copies of the songs in the trash. Offline computers do so when they return. */
  async empty(): Promise<Acknowledgement> {
    const { clock, write } = this.#options;
    const acknowledged = await write([{ key: TRASH_SETTING, value: encode([Math.ceil(clock.wall())]) }]);
    await this.settled();
    return acknowledged;
  }

  /** Reads when the trash was last emptied, and deletes the copies that were in it then. */
  load(): void {
    this.#work = this.#work.then(() => this.#load()).catch(this.#options.onError);
  }

  refresh(changed: readonly Operation[]): void {
    if (changed.some(({ key }) => key === TRASH_SETTING)) this.load();
  }

  catalogChanged(): void {
    this.#songs = undefined;
  }

  settled(): Promise<void> {
    return this.#work;
  }

  async #load(): Promise<void> {
    const { clock, store, catalog, cache, onEmptied } = this.#options;
    const times = [0];
    for await (const operations of store.registers(`${TRASH_SETTING}\0`))
      times.push(...operations.flatMap(({ value }) => (value && readable(value, decodeEmptied)) ?? []));
    this.#emptiedAtMs = Math.max(...times.filter((atMs) => atMs <= clock.wall() + CLOCK_SKEW_MS));
    this.#songs = undefined;
    if (this.#emptiedAtMs === 0) return;
    await catalog.complete();
    for (const payload of cache.payloads())
      if ((this.#deletedAt(payload) ?? Infinity) <= this.#emptiedAtMs) await cache.delete(payload);
    onEmptied();
  }

  #deletedAt(payload: PayloadId): WallClock | undefined {
    const library = this.#options.catalog.current;
    const [audio] = library?.holders.audiosOf(payload) ?? [];
    return library && audio && deletedAt(library, audio);
  }
}
