// One round of bringing a backup up to date with some songs of the library.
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

/** What a song takes besides its bytes: the rest of its last block, and its lines in the index. */
const OVERHEAD = { blockBytesMax: 131_072, indexBytes: 2_048 };
/** Until the next tidying, a retagged song is on the disk twice. */
const TIDY_EVERY_MS: Millis = 60_000;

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

export async function catchUp(
  { placements, surplus }: Differences,
  bench: Workbench,
  { catalog, trash, source }: CatchUpOptions,
): Promise<CatchUpResult> {
  const { backup, clock, signal } = bench;
  const result: CatchUpResult = { lacking: new Map(), incomplete: new Set(), error: undefined };

  if (backup.isIndexLost) {
    placements = await new Adoption(bench, catalog).run(placements);
    await backup.markRebuilt();
  }

  const placer = new Placer(bench, placements, (placement) => source.supply(placement, signal));
  const tidier = new Tidier(bench, trash);
  const { bsize } = await statfs(backup.root);
  const costOf = (some: readonly Placement[]): number =>
    some.reduce(
      (sum, { layout }) => sum + sizeOf(layout) + Math.min(bsize, OVERHEAD.blockBytesMax) + OVERHEAD.indexBytes,
      0,
    );
  let tidiedAt = clock.now();
  let mayHaveSlack = true;

  const skip = ({ song }: Placement, bytes: number): void =>
    void result.lacking.set(song, (result.lacking.get(song) ?? 0) + bytes);

  const tidy = async (): Promise<void> => {
    await trash.settled();
    await catalog.complete();
    await tidier.run(await catalog.library());
    tidiedAt = clock.now();
  };

  const roomFor = async (bytes: number): Promise<number> => {
    const roomBytes = await roomIn(backup.root);
    if (bytes <= roomBytes || !mayHaveSlack) return roomBytes;
    await tidy();
    await tidier.freeSpace(bytes - (await roomIn(backup.root)), await catalog.library());
    mayHaveSlack = false;
    return roomIn(backup.root);
  };

  const place = async (batch: readonly Placement[]): Promise<void> => {
    const failures = await placer.place(batch);
    mayHaveSlack ||= failures.size < batch.length;
    for (const [placement, error] of failures) {
      skip(placement, isDiskFull(error) ? costOf([placement]) : 0);
      if (!isDiskFull(error) && !(error instanceof PeerError)) result.error = error;
    }
    for (const { song, layout } of batch)
      if (!backup.index.songsWith(layout.file).every((entry) => hasSidecars(entry, backup.index)))
        result.incomplete.add(song);
  };

  // Moves come first, because they need no space, and take returning songs out of Deleted before that is cleared.
  for (const batch of batchesOf(placements.filter(({ existing }) => existing))) await place(batch);
  await backup.save(surplus.map((entry) => ({ ...entry, state: 'retagged', sinceMs: Math.round(clock.wall()) })));

  for (const batch of batchesOf(placements.filter(({ existing }) => !existing))) {
    let rest = batch;
    while (rest.length > 0) {
      let roomBytes = await roomFor(costOf(rest));
      const fitting: Placement[] = [];
      for (const placement of rest) {
        if (costOf([placement]) > roomBytes) continue;
        roomBytes -= costOf([placement]);
        fitting.push(placement);
      }
      if (fitting.length === 0) break;
      await place(fitting);
      rest = rest.filter((placement) => !fitting.includes(placement));
    }
    for (const placement of rest) skip(placement, costOf([placement]));
    if (clock.now() - tidiedAt > TIDY_EVERY_MS) await tidy();
  }

  await tidy();
  return result;
}
