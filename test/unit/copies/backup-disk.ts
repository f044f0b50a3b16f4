// Tests the record of a backup disk's songs, which counts while the disk is unplugged.
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { Shutdown } from '../../../lib/async/shutdown.ts';
import { contentId, type PeerId } from '../../../lib/ids.ts';
import { CHUNK_BYTES, SEEN_RECENTLY_MS } from '../../../lib/limits.ts';
import { BackupDisk, type ChosenFolder } from '../../../peer/copies/protection/backup-disk.ts';
import { ChunkCache } from '../../../storage/cache/chunk-cache.ts';
import { openDatabase } from '../../../storage/database.ts';
import { OpenFiles } from '../../../storage/open-files.ts';
import { ManualClock } from '../../fixtures/clocks.ts';
import { emptyLibrary } from '../../fixtures/library.ts';
import { fillCache, madeSong, tagged } from '../../fixtures/made-song.ts';
import { testTasks } from '../../fixtures/tasks.ts';
import { temporaryFolder } from '../../fixtures/temporary-folder.ts';

const self = contentId<PeerId>('peer');
const ONLY_HERE = { owners: [self], copiers: [] };

/** A computer whose music is on the disk `internal`, and whose copies are on the disk with this id. */
async function computerWithCopiesOn(t: Test, diskId: string) {
  const data = temporaryFolder(t);
  const path = join(data, 'copies');
  const clock = new ManualClock(1e12);
  const files = new OpenFiles();
  const database = await openDatabase(data);
  const cache = await ChunkCache.open(path, { bytesMax: 1e7, files });
  t.teardown(async () => {
    await cache.close();
    await files.close();
    await database.close();
  });
  const layout = {
    music: [{ ids: ['internal'], isShare: false }],
    spares: { ids: [diskId], isShare: false },
    addresses: [],
  };

  async function start(folder: ChosenFolder) {
    const shutdown = new Shutdown();
    const disk = new BackupDisk({
      self,
      clock,
      database,
      folder,
      cache,
      shutdown,
      tasks: testTasks({ clock, shutdown }),
      isFullCopy: () => true,
      catalog: {
        complete: async () => undefined,
        leaves: () => false,
        library: async () => emptyLibrary(),
        onChange: () => () => undefined,
      },
      places: { present: { layoutOf: () => layout, counts: () => true } },
    });
    t.teardown(() => shutdown.run());
    await disk.load();
    return { disk, shutdown };
  }

  return {
    clock,
    /** Copies a song of two chunks. */
    async copy({ chunks = [0, 1], hasTags = true } = {}) {
      const song = madeSong(2 * CHUNK_BYTES);
      const edges = tagged(song, Buffer.from('tags'), Buffer.from('more tags'));
      await fillCache(cache, song, chunks);
      if (hasTags) await cache.keepEdges(song.payload, edges.file, edges);
      return song.payload;
    },
    /** Runs once with the disk, and starts again with the chosen folder missing. */
    async unplug(chosenPath = path) {
      const connected = await start({ path, isMissing: false });
      await connected.shutdown.run();
      return (await start({ path: chosenPath, isMissing: true })).disk;
    },
  };
}

t.test('only whole copies count on an unplugged disk', async (t) => {
  const { copy, unplug } = await computerWithCopiesOn(t, 'usb');
  const whole = await copy();
  const partial = await copy({ chunks: [0] });
  const withoutTags = await copy({ hasTags: false });
  const disk = await unplug();
  t.ok(disk.isUnpluggedWith(whole));
  t.notOk(disk.isUnpluggedWith(partial), 'half of the audio');
  t.notOk(disk.isUnpluggedWith(withoutTags), 'audio without its tags');
});

t.test("the previous disk's record doesn't count for a newly chosen folder", async (t) => {
  const { copy, unplug } = await computerWithCopiesOn(t, 'usb');
  const song = await copy();
  const disk = await unplug('another disk');
  t.notOk(disk.isUnpluggedWith(song));
  t.equal(disk.sparesOf(ONLY_HERE), undefined);
});

t.test('an unplugged disk stops protecting songs after 30 days', async (t) => {
  const { clock, unplug } = await computerWithCopiesOn(t, 'usb');
  const disk = await unplug();
  await clock.skip(SEEN_RECENTLY_MS - 1);
  t.ok(disk.sparesOf(ONLY_HERE));
  await clock.skip(1);
  t.equal(disk.sparesOf(ONLY_HERE), undefined);
  t.equal(disk.json?.state, 'overdue');
});

t.test("a missing folder that was on the music's own disk protects nothing", async (t) => {
  const { unplug } = await computerWithCopiesOn(t, 'internal');
  t.equal((await unplug()).sparesOf(ONLY_HERE), undefined);
});
