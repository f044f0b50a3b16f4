// What the trash lists, and which copies it deletes and leaves alone, with a real library and cache.
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { decode, encode } from '../../../lib/codec.ts';
import { contentId, type FileId, type PeerId, type SongId } from '../../../lib/ids.ts';
import { TRASH_KEPT_MS } from '../../../lib/limits.ts';
import { descriptionKey, encodeHolding, type FileDescription, holdingKey } from '../../../lib/music/song.ts';
import { TRASH_SETTING } from '../../../lib/protocol/setting.ts';
import { eachStep } from '../../../lib/async/shutdown.ts';
import type { Clock } from '../../../lib/time.ts';
import { massDeletionIn } from '../../../peer/copies/trash/mass-deletions.ts';
import { Trash } from '../../../peer/copies/trash/trash.ts';
import type { Change, RegisterChange } from '../../../peer/replication/transaction.ts';
import { ChunkCache } from '../../../storage/cache/chunk-cache.ts';
import { openDatabase } from '../../../storage/database.ts';
import { OpenFiles } from '../../../storage/open-files.ts';
import { SeenDeletions } from '../../../storage/stores/seen-deletions.ts';
import { ManualClock } from '../../fixtures/clocks.ts';
import { describeFile } from '../../fixtures/description.ts';
import { emptyLibrary, putFiles } from '../../fixtures/parts/library.ts';
import { fillCache, madeSong, noise } from '../../fixtures/made-song.ts';
import { operationOf, Registers } from '../../fixtures/registers.ts';
import { temporaryFolder } from '../../fixtures/temporary-folder.ts';

const NOW = Date.UTC(2026, 5, 1);
const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
/** The library fixture gives all files to this computer. */
const OWNER = contentId<PeerId>('peer');
const HERE = contentId<PeerId>('here');
const ATTIC = contentId<PeerId>('attic');

const audioOf = (title: string) => madeSong(80, noise(title, 80));
const live = (title: string): FileDescription =>
  describeFile({
    song: contentId<SongId>(title),
    file: contentId<FileId>(title),
    payload: audioOf(title).payload,
    title,
  });
const deleted = (title: string, goneAtMs = NOW - HOUR_MS): FileDescription => ({ ...live(title), goneAtMs });

/** A computer that has a copy of each file, and of each of the `unlisted` songs, which its library doesn't know. */
async function computerWith(t: Test, files: readonly FileDescription[], unlisted: readonly string[] = []) {
  const titles = [...new Set([...files.map(({ tags }) => tags.title), ...unlisted])];
  const folder = temporaryFolder(t);
  const cache = await ChunkCache.open(join(folder, 'cache'), { bytesMax: 10e6, files: new OpenFiles() });
  for (const title of titles) await fillCache(cache, audioOf(title));
  const database = await openDatabase(join(folder, 'data'));
  const time = new ManualClock(NOW);
  let wrongByMs = 0;
  const clock: Clock = {
    now: () => time.now(),
    wall: () => time.wall() + wrongByMs,
    after: (ms, callback) => time.after(ms, callback),
  };
  const onError = (error: unknown): void => void t.error(error);

  const store = new Registers();
  const library = emptyLibrary();
  let lamport = 0;
  const apply = (origin: PeerId, { key, value }: Change): RegisterChange[] => {
    const before = store.winners(key).find((held) => held.origin === origin);
    return store.apply([operationOf({ origin, lamport: ++lamport, key, value })]).map((after) => ({ before, after }));
  };
  const announce = (file: FileDescription): RegisterChange[] =>
    apply(OWNER, { key: descriptionKey(file), value: encodeHolding(file) });
  for (const file of files) {
    if (file.goneAtMs !== undefined) apply(OWNER, { key: holdingKey(file.song, file.file), value: null });
    announce(file);
  }
  for (const [song, some] of groupBySong(files)) putFiles(library, song, some);

  let isOpenHouse = false;
  let seen: SeenDeletions;
  let trash: Trash;
  const start = async (): Promise<void> => {
    seen = await SeenDeletions.open(database, { clock, onError });
    trash = new Trash({
      self: HERE,
      isOpenHouse,
      clock,
      store,
      catalog: { current: library, complete: async () => {}, settled: async () => {}, holdingsOf: async () => [] },
      cache,
      seen,
      write: async (changes) => {
        trash.refresh(changes.flatMap((change) => apply(HERE, change)));
        return 'replicated';
      },
      onChange: () => {},
      onError,
    });
    trash.load();
    await trash.settled();
  };
  await start();
  t.teardown(() => eachStep([() => seen.close(), () => database.close(), () => cache.close()]));
  const receive = (changes: readonly RegisterChange[]): Promise<void> => {
    trash.catalogChanged();
    trash.refresh(changes);
    return trash.settled();
  };
  return {
    trash: () => trash,
    store,
    time,
    setClockWrongBy: (ms: number): void => void (wrongByMs = ms),
    listed: () => titles.filter((title) => trash.songs.some(({ id }) => id === contentId(title))),
    copies: () => titles.filter((title) => cache.complete(audioOf(title).payload)),
    /** Empties the trash as release 0.3 does. */
    emptyByTime: (atMs: number, origin = ATTIC) =>
      receive(apply(origin, { key: TRASH_SETTING, value: encode([atMs]) })),
    /** Receives the deletion of a song, whether or not this computer knew it. */
    learnDeletion: (title: string, goneAtMs: number): Promise<void> => {
      if (!titles.includes(title)) titles.push(title);
      const record = deleted(title, goneAtMs);
      putFiles(library, record.song, [record]);
      return receive([...apply(OWNER, { key: descriptionKey(live(title)), value: null }), ...announce(record)]);
    },
    learnEmptying: (other: Registers, origin = ATTIC): Promise<void> =>
      receive(other.all().flatMap((operation) => (operation.origin === HERE ? apply(origin, operation) : []))),
    /** Receives a record from a computer that never had the file, as when it names a replacement. */
    learnRecord: (record: FileDescription, origin: PeerId): Promise<void> => {
      const own = files
        .filter(({ song }) => song === record.song)
        .map((description) => ({ origin: OWNER, description }));
      library.put(record.song, [...own, { origin, description: record }]);
      return receive(apply(origin, { key: descriptionKey(record), value: encodeHolding(record) }));
    },
    announceCopy: (title: string): void => library.holders.setCopy(live(title).payload, HERE, [live(title).file]),
    setHouse: async (kind: 'open' | 'private'): Promise<void> => {
      isOpenHouse = kind === 'open';
      await seen.close();
      await start();
    },
    dropCopy: (title: string) => cache.delete(audioOf(title).payload),
    restart: async (whileStopped: () => unknown = () => {}): Promise<void> => {
      await seen.close();
      await whileStopped();
      await start();
    },
  };
}

function groupBySong(files: readonly FileDescription[]): Map<SongId, FileDescription[]> {
  return new Map(files.map(({ song }) => [song, files.filter((file) => file.song === song)]));
}

t.test('emptying the trash deletes only the copies of deleted songs', async (t) => {
  const otherFile = { ...live('One of two files'), file: contentId<FileId>('other file') };
  const files = [live('Live'), deleted('Deleted'), deleted('One of two files'), otherFile];
  const { trash, listed, copies } = await computerWith(t, files, ['Not synced yet']);
  t.strictSame(listed(), ['Deleted']);
  await trash().empty({ withLeftOut: true });
  t.strictSame(listed(), []);
  t.strictSame(copies(), ['Live', 'One of two files', 'Not synced yet']);
});

t.test('a computer that learns late of an emptied trash keeps the songs that were deleted since', async (t) => {
  const files = [deleted('Before', NOW - 3 * HOUR_MS), deleted('Since', NOW - HOUR_MS)];
  const { listed, copies, emptyByTime } = await computerWith(t, files);
  await emptyByTime(NOW - 2 * HOUR_MS);
  t.strictSame([listed(), copies()], [['Since'], ['Since']]);
});

t.test('a computer whose clock is far ahead cannot empty the trash', async (t) => {
  const { listed, copies, emptyByTime } = await computerWith(t, [deleted('Heron')]);
  await emptyByTime(NOW + 24 * HOUR_MS);
  t.strictSame([listed(), copies()], [['Heron'], ['Heron']]);
  await emptyByTime(NOW + 5_000);
  t.strictSame([listed(), copies()], [[], []], 'a few seconds are tolerated');
});

t.test('emptying takes exactly the songs that were listed, whatever the clocks say', async (t) => {
  const listedThere = [deleted('Fast clock', NOW + HOUR_MS), deleted('Slow clock', NOW - 400 * DAY_MS)];
  let emptied = new Registers();
  await t.test('on the computer that empties it', async (t) => {
    const { trash, store, listed, copies } = await computerWith(t, listedThere);
    await trash().empty({ withLeftOut: true });
    t.strictSame([listed(), copies()], [[], []]);
    const value = store.winners(TRASH_SETTING)[0]?.value ?? new Uint8Array();
    t.strictSame(decode(value, { bytesMax: 64, code: 'BAD_OPERATION' }), [NOW, true], 'release 0.3 gets a time');
    emptied = store;
  });
  await t.test('on another computer', async (t) => {
    const files = [live('Fast clock'), live('Slow clock'), deleted('Unheard of'), live('Later')];
    const { listed, copies, learnDeletion, learnEmptying, restart } = await computerWith(t, files);
    await learnDeletion('Fast clock', NOW + HOUR_MS);
    await learnEmptying(emptied);
    t.ok(copies().includes('Slow clock'), 'a song stays until its deletion arrives');
    await learnDeletion('Slow clock', NOW - 400 * DAY_MS);
    await learnDeletion('Later', NOW - DAY_MS);
    const kept = ['Unheard of', 'Later'];
    t.strictSame([listed(), copies()], [kept, kept]);
    await restart();
    t.strictSame([listed(), copies()], [kept, kept]);
    await learnDeletion('Fast clock', NOW - 1);
    t.ok(listed().includes('Fast clock'), 'a song that is deleted again is in the trash again');
  });
});

/** A computer in an open house with a copy of a deleted song, and the registers of another that has emptied it. */
async function openHouse(t: Test) {
  const other = await computerWith(t, [deleted('Heron')]);
  await other.setHouse('open');
  await other.trash().empty({ withLeftOut: true });
  t.strictSame(other.copies(), [], 'a computer deletes its own copies');

  const here = await computerWith(t, [deleted('Heron')]);
  here.announceCopy('Heron');
  await here.setHouse('open');
  // Backup disks and undone uploads ask the same question as the cache.
  const state = () => [
    here.listed(),
    here.copies(),
    here.trash().isEmptied({ song: contentId('Heron'), goneAtMs: NOW - HOUR_MS }),
  ];
  return { ...here, emptied: other.store, state };
}

const KEPT = [['Heron'], ['Heron'], false];
const ERASED = [[], [], true];

t.test('in an open house, only this computer or the one that deleted a song can erase its copy', async (t) => {
  const { trash, emptied, learnEmptying, emptyByTime, restart, state } = await openHouse(t);
  await learnEmptying(emptied, ATTIC);
  await emptyByTime(NOW, ATTIC);
  t.strictSame(state(), KEPT);
  await restart();
  t.strictSame(state(), KEPT);
  t.strictSame(trash().othersToEmpty(contentId('Heron')), [OWNER]);
  await learnEmptying(emptied, OWNER);
  t.strictSame(state(), ERASED);
});

t.test("writing a record of somebody else's deletion gives a computer no say in it", async (t) => {
  const { emptied, learnEmptying, learnRecord, state } = await openHouse(t);
  await learnRecord({ ...deleted('Heron'), successor: contentId<SongId>('Remaster') }, ATTIC);
  await learnEmptying(emptied, ATTIC);
  t.strictSame(state(), KEPT);
  await learnEmptying(emptied, OWNER);
  t.strictSame(state(), ERASED);
});

t.test("the record of an outdated copy doesn't keep a song that its computer has emptied", async (t) => {
  const outdated = deleted('Heron', NOW - DAY_MS);
  const other = await computerWith(t, [deleted('Heron'), { ...outdated, file: contentId<FileId>('earlier tags') }]);
  await other.trash().empty({ withLeftOut: true });
  const { learnEmptying, learnRecord, state } = await openHouse(t);
  await learnRecord(outdated, ATTIC);
  await learnEmptying(other.store, OWNER);
  t.strictSame(state(), ERASED);
});

t.test("making the house private doesn't carry out a visitor's emptying", async (t) => {
  const { trash, emptied, learnEmptying, setHouse, state } = await openHouse(t);
  await learnEmptying(emptied, ATTIC);
  await setHouse('private');
  t.strictSame(state(), KEPT);
  t.strictSame(trash().othersToEmpty(contentId('Heron')), []);
  await trash().empty({ withLeftOut: true });
  t.strictSame(state(), ERASED);
});

t.test('a song whose copies an earlier release has erased stays out of the trash', async (t) => {
  const other = await computerWith(t, [deleted('Heron')]);
  await other.trash().empty({ withLeftOut: true });
  const { listed, copies, learnEmptying, setHouse } = await computerWith(t, [deleted('Heron'), deleted('Punt')]);
  await learnEmptying(other.store, ATTIC);
  await setHouse('open');
  t.strictSame([listed(), copies()], [['Punt'], ['Punt']]);
});

t.test('an earlier emptying never takes a song that is deleted with a slow clock', async (t) => {
  const { listed, copies, emptyByTime, learnDeletion, restart } = await computerWith(t, [live('Heron')]);
  await emptyByTime(NOW - HOUR_MS);
  await learnDeletion('Heron', NOW - 400 * DAY_MS);
  await restart();
  t.strictSame([listed(), copies()], [['Heron'], ['Heron']]);
});

t.test('what a computer emptied before its upgrade stays emptied when it empties the trash again', async (t) => {
  const { trash, listed, emptyByTime, restart } = await computerWith(t, [deleted('Heron')]);
  await emptyByTime(NOW, HERE);
  await trash().empty({ withLeftOut: true });
  await restart();
  t.strictSame(listed(), []);
});

t.test('a copy is kept for 30 days after its deletion was seen, whatever any clock says', async (t) => {
  const files = ['Live', 'Slow clock', 'Fast clock'].map(live);
  const { trash, time, setClockWrongBy, listed, learnDeletion, restart } = await computerWith(t, files);
  const worths = () => files.map(({ payload }) => trash().worthOf(payload));
  setClockWrongBy(-400 * DAY_MS);
  await learnDeletion('Slow clock', NOW - 400 * DAY_MS);
  await learnDeletion('Fast clock', NOW + 400 * DAY_MS);
  await restart(() => setClockWrongBy(0));
  t.strictSame(
    trash().songs.map(({ deletedAtMs }) => deletedAtMs),
    [NOW, NOW],
    'people are shown when it was seen',
  );
  await time.skip(10 * DAY_MS);
  setClockWrongBy(5 * DAY_MS);
  await restart(() => setClockWrongBy(900 * DAY_MS));
  await time.skip(20 * DAY_MS - 1);
  t.strictSame(listed(), ['Slow clock', 'Fast clock']);
  t.strictSame(worths(), [undefined, 'trash', 'trash']);
  t.strictSame(
    files.map(({ payload }) => trash().ageOf(payload)),
    [undefined, TRASH_KEPT_MS - 1, TRASH_KEPT_MS - 1],
  );
  await time.skip(1);
  t.strictSame([listed(), worths()], [[], [undefined, 'free', 'free']]);
  await restart();
  t.strictSame(listed(), [], 'a restart does not begin the 30 days again');
});

t.test('a stop counts for at most a day, and a clock that is reset at every start gains nothing', async (t) => {
  const { trash, time, setClockWrongBy, restart } = await computerWith(t, [deleted('Heron')]);
  const age = () => trash().ageOf(audioOf('Heron').payload);
  await restart(() => time.skip(8 * HOUR_MS));
  t.equal(age(), 8 * HOUR_MS);
  await restart(() => time.skip(7 * DAY_MS));
  t.equal(age(), 32 * HOUR_MS);
  await restart(() => setClockWrongBy(-7 * DAY_MS));
  await restart(() => setClockWrongBy(0));
  t.equal(age(), 32 * HOUR_MS);
});

t.test('an old deletion is only listed if this computer knew the song or has a copy', async (t) => {
  const longAgo = NOW - 400 * DAY_MS;
  const { listed, learnDeletion, dropCopy } = await computerWith(t, [live('Known'), deleted('Copied', longAgo)]);
  await dropCopy('Known');
  await learnDeletion('Known', longAgo);
  await learnDeletion('Before joining', longAgo);
  await learnDeletion('Just before joining', NOW - DAY_MS);
  t.strictSame(listed(), ['Known', 'Copied', 'Just before joining']);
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
      t.equal(massDeletionIn(trash().songs, NOW)?.songs, songs);
    });
  }
});
