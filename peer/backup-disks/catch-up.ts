// One round of bringing a backup up to date with some songs of the library.
//
// A placement is one of a song's files as it should be on the disk. Its `existing` is the index entry that has the file
// already.
import { PeerError } from '../../lib/errors.ts';
import type { SongId } from '../../lib/ids.ts';
import { sizeOf } from '../../lib/music/song.ts';
import type { Millis } from '../../lib/time.ts';
import { isDiskFull, roomIn } from '../../storage/disks/room.ts';
import { statfs } from '../../storage/gate/fs.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { Trash } from '../copies/trash/trash.ts';
import { Adoption } from './adoption.ts';
import type { Differences, LibrarySource } from './library-source.ts';
import { batchesOf, hasSidecars, type Placement, Placer, type Workbench } from './placer.ts';
import { Tidier } from './tidy.ts';

const OVERHEAD = { blockBytesMax: 131_072, indexBytes: 2_048 };
/** A long catch-up also tidies up this often, because a retagged song is on the disk twice until then. */
const TIDY_EVERY_MS: Millis = 60_000;

/** What a file takes besides its bytes: the rest of its last block, and its lines in the index. */
export const overheadOf = (blockBytes: number): number =>
  Math.min(blockBytes, OVERHEAD.blockBytesMax) + OVERHEAD.indexBytes;

export interface CatchUpResult {
  /** Songs with a file that isn't on the disk yet, and the size of those files that didn't fit. */
  readonly lacking: Map<SongId, number>;
  /** Songs that lack only a cover or lyrics. */
  readonly incomplete: Set<SongId>;
  /** An error of the disk that kept a file from being written. */
  error: unknown;
}

export interface CatchUpOptions {
  readonly catalog: Pick<Catalog, 'complete' | 'holdingsOf' | 'library'>;
  readonly trash: Pick<Trash, 'isEmptied' | 'settled' | 'worthOf'>;
  readonly source: LibrarySource;
}

/**
 * Applies the differences between the library and a backup:
 * 1. If the index was lost, adopts the files that are on the disk already.
 * 2. Moves the files that are on the disk, and marks the surplus ones as retagged.
 * 3. Writes the new files, as far as they fit.
 * 4. Tidies up.
 */
export async function catchUp(
  { placements, surplus }: Differences,
  bench: Workbench,
  { catalog, trash, source }: CatchUpOptions,
): Promise<CatchUpResult> {
  const { backup, clock, signal } = bench;

  if (backup.isIndexLost) {
    placements = await new Adoption(bench, catalog).run(placements);
    await backup.markRebuilt();
  }

  const placer = new Placer(bench, placements, (placement) => source.supply(placement, signal));
  const tidier = new Tidier(bench, trash);
  const { bsize: blockBytes } = await statfs(backup.root);
  const round = new Round({ backup, clock, catalog, trash, placer, tidier, blockBytes });

  // Moves come first, because they need no space, and take returning songs out of Deleted before that is cleared.
  for (const batch of batchesOf(placements.filter(({ existing }) => existing))) await round.place(batch);
  await backup.save(surplus.map((entry) => ({ ...entry, state: 'retagged', sinceMs: Math.round(clock.wall()) })));

  for (const batch of batchesOf(placements.filter(({ existing }) => !existing))) {
    await round.placeAsManyAsFit(batch);
    if (round.isTidyingDue) await round.tidy();
  }

  await round.tidy();
  return round.result;
}

interface RoundOptions extends Pick<Workbench, 'backup' | 'clock'>, Pick<CatchUpOptions, 'catalog' | 'trash'> {
  readonly placer: Placer<Placement>;
  readonly tidier: Tidier;
  readonly blockBytes: number;
}

/** Places the files of one catch-up within the disk's free space, and records the songs that it couldn't complete. */
class Round {
  readonly result: CatchUpResult = { lacking: new Map(), incomplete: new Set(), error: undefined };
  readonly #options: RoundOptions;
  #tidiedAt: Millis;
  /** After an attempt to free space, the next one waits until another file has been placed. */
  #mayFreeSpace = true;

  constructor(options: RoundOptions) {
    this.#options = options;
    this.#tidiedAt = options.clock.now();
  }

  get isTidyingDue(): boolean {
    return this.#options.clock.now() - this.#tidiedAt > TIDY_EVERY_MS;
  }

  async tidy(): Promise<void> {
    const { catalog, clock, tidier, trash } = this.#options;
    await trash.settled();
    await catalog.complete();
    await tidier.run(await catalog.library());
    this.#tidiedAt = clock.now();
  }

  async place(batch: readonly Placement[]): Promise<void> {
    const { backup, placer } = this.#options;
    const failures = await placer.place(batch);
    this.#mayFreeSpace ||= failures.size < batch.length;

    for (const [placement, error] of failures) {
      this.#recordLacking(placement, isDiskFull(error) ? this.#costOf([placement]) : 0);
      // A PeerError, such as that of a song that nobody can send, is not the disk's fault.
      if (!isDiskFull(error) && !(error instanceof PeerError)) this.result.error = error;
    }

    for (const { song, layout } of batch) {
      const isComplete = backup.index.songsWith(layout.file).every((entry) => hasSidecars(entry, backup.index));
      if (!isComplete) this.result.incomplete.add(song);
    }
  }

  /** Measures the free space again after each part of the batch, because the cost of a file is only an estimate. */
  async placeAsManyAsFit(batch: readonly Placement[]): Promise<void> {
    let rest = batch;
    while (rest.length > 0) {
      const roomBytes = await this.#makeRoom(this.#costOf(rest));
      const fitting = this.#fittingInto(roomBytes, rest);
      if (fitting.length === 0) break;

      await this.place(fitting);
      rest = rest.filter((placement) => !fitting.includes(placement));
    }

    for (const placement of rest) this.#recordLacking(placement, this.#costOf([placement]));
  }

  /** Removes expired files if the disk has less room than this. @returns the room, which may still be too little */
  async #makeRoom(bytes: number): Promise<number> {
    const { backup, catalog, tidier } = this.#options;
    const roomBytes = await roomIn(backup.root);
    if (bytes <= roomBytes || !this.#mayFreeSpace) return roomBytes;

    await this.tidy();
    await tidier.freeSpace(bytes - (await roomIn(backup.root)), await catalog.library());
    this.#mayFreeSpace = false;
    return roomIn(backup.root);
  }

  /** Takes the files in order, and skips each one that is too large for the room that is left. */
  #fittingInto(roomBytes: number, placements: readonly Placement[]): Placement[] {
    const fitting: Placement[] = [];
    for (const placement of placements) {
      const cost = this.#costOf([placement]);
      if (cost > roomBytes) continue;
      roomBytes -= cost;
      fitting.push(placement);
    }
    return fitting;
  }

  /** The bytes that these files are expected to take on the disk. */
  #costOf(placements: readonly Placement[]): number {
    const overheadBytes = overheadOf(this.#options.blockBytes);
    return placements.reduce((sum, { layout }) => sum + sizeOf(layout) + overheadBytes, 0);
  }

  #recordLacking({ song }: Placement, neededBytes: number): void {
    const { lacking } = this.result;
    lacking.set(song, (lacking.get(song) ?? 0) + neededBytes);
  }
}
