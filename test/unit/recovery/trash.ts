// What the trash lists, and which copies it deletes and leaves alone, with a real library and cache.
import t, { type Test } from 'tap';
import { encode } from '../../../lib/codec.ts';
import { contentId, type PeerId, type SongId } from '../../../lib/ids.ts';
import { TRASH_KEPT_MS } from '../../../lib/limits.ts';
import type { FileDescription } from '../../../lib/music/song.ts';
import type { Value } from '../../../lib/protocol/operation.ts';
import { TRASH_SETTING } from '../../../lib/protocol/setting.ts';
import { massDeletionIn, Trash } from '../../../peer/copies/trash.ts';
import { ChunkCache } from '../../../storage/cache/chunk-cache.ts';
import { OpenFiles } from '../../../storage/open-files.ts';
import { describeFile } from '../../fixtures/description.ts';
import { libraryWith } from '../../fixtures/library.ts';
import { fillCache, madeSong, noise } from '../../fixtures/made-song.ts';
import { operationOf, Registers } from '../../fixtures/registers.ts';

const NOW = Date.UTC(2026, 5, 1);
const HOUR_MS = 3_600_000;
const [HERE, ATTIC] = [contentId<PeerId>('here'), contentId<PeerId>('attic')];

const audioOf = (title: string) => madeSong(80, noise(title, 80));
const live = (title: string): FileDescription =>
  describeFile({ song: contentId<SongId>(title), payload: audioOf(title).payload, title });
const deleted = (title: string, goneAtMs = NOW - HOUR_MS): FileDescription => ({ ...live(title), goneAtMs });

/** A computer that has a copy of each file, and of each of the `unlisted` songs, which its library doesn't know. */
async function computerWith(t: Test, files: readonly FileDescription[], unlisted: readonly string[] = []) {
  const titles = [...new Set([...files.map(({ tags }) => tags.title), ...unlisted])];
  const cache = await ChunkCache.open(t.testdir(), { bytesMax: 10e6, files: new OpenFiles() });
  t.teardown(() => cache.close());
  for (const title of titles) await fillCache(cache, audioOf(title));

  const store = new Registers();
  let lamport = 0;
  const receive = (origin: PeerId, key: string, value: Value | null): void =>
    trash.refresh(store.apply([operationOf({ origin, lamport: ++lamport, key, value })]));
  const trash: Trash = new Trash({
    clock: { wall: () => NOW },
    store,
    catalog: { current: libraryWith(files), complete: async () => {} },
    cache,
    write: async (changes) => {
      for (const { key, value } of changes) receive(HERE, key, value);
      return 'replicated';
    },
    onEmptied: () => {},
    onError: (error) => t.error(error),
  });
  return {
    trash,
    listed: () => titles.filter((title) => trash.songs.some(({ id }) => id === contentId(title))),
    copies: () => titles.filter((title) => cache.complete(audioOf(title).payload)),
    emptyElsewhere: (atMs: number): Promise<void> => {
      receive(ATTIC, TRASH_SETTING, encode([atMs]));
      return trash.settled();
    },
  };
}

t.test('emptying the trash deletes only the copies of deleted songs', async (t) => {
  const files = [live('Live'), deleted('Deleted'), deleted('One of two files'), live('One of two files')];
  const { trash, listed, copies } = await computerWith(t, files, ['Not synced yet']);
  t.strictSame(listed(), ['Deleted']);
  await trash.empty();
  t.strictSame(listed(), []);
  t.strictSame(copies(), ['Live', 'One of two files', 'Not synced yet']);
});

t.test('a computer that learns late of an emptied trash keeps the songs that were deleted since', async (t) => {
  const files = [deleted('Before', NOW - 3 * HOUR_MS), deleted('Since', NOW - HOUR_MS)];
  const { listed, copies, emptyElsewhere } = await computerWith(t, files);
  await emptyElsewhere(NOW - 2 * HOUR_MS);
  t.strictSame([listed(), copies()], [['Since'], ['Since']]);
});

t.test('a computer whose clock is far ahead cannot empty the trash', async (t) => {
  const { listed, copies, emptyElsewhere } = await computerWith(t, [deleted('Heron')]);
  await emptyElsewhere(NOW + 24 * HOUR_MS);
  t.strictSame([listed(), copies()], [['Heron'], ['Heron']]);
  await emptyElsewhere(NOW + 5_000);
  t.strictSame([listed(), copies()], [[], []], 'a few seconds are tolerated');
});

t.test("a deleted song's copy is kept for 30 days, and a live song's copy never counts as trash", async (t) => {
  const files = [live('Live'), deleted('Recent', NOW - TRASH_KEPT_MS + 1), deleted('Old', NOW - TRASH_KEPT_MS)];
  const { trash, listed } = await computerWith(t, files);
  t.strictSame(listed(), ['Recent']);
  t.strictSame(
    files.map(({ payload }) => trash.worthOf(payload)),
    [undefined, 'trash', 'free'],
  );
});

t.test('only five or more songs that disappear at once are reported', async (t) => {
  const four = ['A', 'B', 'C', 'D'].map((title) => deleted(title));
  const cases = [
    ['four', four, undefined],
    ['five', [...four, deleted('E')], 5],
    ['four, and one an hour earlier', [...four, deleted('E', NOW - 2 * HOUR_MS)], undefined],
  ] as const;
  for (const [name, files, songs] of cases) {
    await t.test(name, async (t) => {
      const { trash } = await computerWith(t, files);
      t.equal(massDeletionIn(trash.songs, NOW)?.songs, songs);
    });
  }
});
