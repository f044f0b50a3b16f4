// A person's progress in books and podcasts: what counts as finished, which late places are accepted, and backups.
import t from 'tap';
import type { PeerId, SongId } from '../../../lib/ids.ts';
import type { Report } from '../../../lib/playback/progress.ts';
import { withWinningTrips } from '../../../lib/playback/trips.ts';
import { bookmarksJson, withDelay } from '../../../peer/playback/bookmarks-json.ts';
import { progressOf, recordingOf, saveProgress } from '../../../peer/library/progress.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { UNRELATED } from '../../../peer/user-data/base/song-relations.ts';
import { backupOf, linesOf, restore } from '../../fixtures/backups/backups.ts';
import { albumFiles, audioNamed, libraryWith } from '../../fixtures/parts/library.ts';
import { peopleInMemory, type PeopleInMemoryOptions } from '../../fixtures/parts/people.ts';

const ANNA = profileNamed('Anna');
const BEN = profileNamed('Ben');
const MINUTE_MS = 60_000;
const END_MS = 10 * MINUTE_MS;

const files = [
  ...albumFiles(['One', 'Two', 'Three'], { album: 'Tide', genre: ['Audiobook'], durationMs: END_MS }),
  ...albumFiles(['Other'], { album: 'Another book', genre: ['Audiobook'], durationMs: END_MS }),
  ...albumFiles(['Monday', 'Tuesday'], { album: 'News', genre: ['Podcast'], durationMs: END_MS }),
  ...albumFiles(['Song'], { album: 'Hits', durationMs: END_MS }),
];
const library = libraryWith(files);
const idOf = (title: string): SongId => files.find(({ tags }) => tags.title === title)?.song ?? audioNamed(title);
const titleOf = (song: SongId): string | undefined => library.song(song)?.title;

const place = (title: string, positionMs: number): Report => ({
  recording: recordingOf(idOf(title), library)!,
  positionMs,
});
const mark = (title: string, isFinished: boolean): Report => ({ ...place(title, 0), isFinished });
const late = (heard: Report, minutesAgo: number): Report => ({ ...heard, lateByMs: minutesAgo * MINUTE_MS });
const markBook = (isFinished: boolean): Report[] => ['One', 'Two', 'Three'].map((title) => mark(title, isFinished));

function house(options: Partial<PeopleInMemoryOptions> = {}) {
  const clock = { wall: 1e12 };
  const here = peopleInMemory({ knowsSong: () => true, onError: t.error, wall: () => clock.wall, ...options });
  const { people } = here;
  const json = (who: typeof ANNA) => bookmarksJson(who.profile, { people, library });

  return {
    ...here,
    clock,
    /** Saves places, and then lets ten minutes pass. */
    async save(places: readonly Report[], who = ANNA): Promise<void> {
      await saveProgress(who, { people, library }, (progress) => progress.addAll(withWinningTrips(places, progress)));
      await people.settled();
      clock.wall += 10 * MINUTE_MS;
    },
    bookmarks: async (who = ANNA) =>
      (await json(who)).bookmarks.map((one) => [titleOf(one.songIds[0] as SongId), one.positionMs]),
    finished: async (who = ANNA) => (await json(who)).finished.map(({ songIds }) => titleOf(songIds[0] as SongId)),
    jump: async () => (await json(ANNA)).bookmarks[0]?.jump,
    /** Where the book or podcast of this file continues, and its minutes left. */
    continues(title = 'One'): string {
      const progress = progressOf(ANNA.profile, { people, library });
      const recordings = progress.partsOf(place(title, 0).recording);
      const { at, parts, leftMs } = progress.in(recordings);
      return at < 0
        ? 'finished'
        : `${titleOf(recordings[at]!.id as SongId)} ${parts[at]!.heardMs / MINUTE_MS}, ${leftMs / MINUTE_MS} left`;
    },
  };
}

t.test('a part that is heard to its end is finished, until it is heard again for more than a moment', async (t) => {
  const { save, bookmarks, finished } = house();
  await save([place('One', 50_000)]);
  await save([place('One', END_MS)]);
  await save([place('Two', END_MS)]);
  t.same([await finished(), await bookmarks()], [['Two', 'One'], []]);

  await save([place('One', 3_000)]);
  t.same(
    [await finished(), await bookmarks()],
    [['Two', 'One'], [['One', 3_000]]],
    'a false start changes only the current part',
  );

  await save([place('One', 50_000)]);
  t.same([await finished(), await bookmarks()], [['Two'], [['One', 50_000]]]);
});

t.test('a finished book starts over from the part that is heard again, but a podcast does not', async (t) => {
  const { save, continues } = house();
  await save(['One', 'Two', 'Three', 'Other', 'Monday', 'Tuesday'].map((title) => mark(title, true)));
  await save([place('One', 2_000), place('Monday', 2_000)]);
  t.same([continues(), continues('Monday')], ['finished', 'finished'], 'a false start changes nothing');

  await save([place('Two', MINUTE_MS), place('Monday', MINUTE_MS)]);
  t.same([continues(), continues('Monday')], ['Two 1, 19 left', 'Monday 1, 9 left']);
});

t.test('a book that was begun in the middle is finished at its end, but a podcast has episodes left', async (t) => {
  const { save, continues } = house();
  await save([place('Three', END_MS), place('Tuesday', END_MS)]);
  t.same([continues(), continues('Monday')], ['finished', 'Monday 0, 10 left']);
});

t.test('taking back Mark as finished returns to the place, and keeps what was heard', async (t) => {
  const { save, continues, finished, bookmarks } = house();
  await save([place('One', END_MS), place('Two', 5 * MINUTE_MS)]);
  await save(markBook(true));
  t.same([continues(), await bookmarks()], ['finished', []]);

  await save(markBook(false));
  t.same([continues(), await finished()], ['Two 5, 15 left', ['One']]);
});

t.test('a move of more than five minutes remembers where it came from, also through a search', async (t) => {
  const { save, jump, clock } = house();
  await save([place('Two', 4 * MINUTE_MS)]);
  await save([place('Two', 5 * MINUTE_MS)]);
  t.equal(await jump(), undefined);

  await save([place('One', 0)]);
  clock.wall -= 10 * MINUTE_MS;
  await save([{ ...place('Three', MINUTE_MS), isJump: true }]);
  await save([place('Three', 2 * MINUTE_MS)]);
  t.same(await jump(), { song: idOf('Two'), positionMs: 5 * MINUTE_MS, landedMs: MINUTE_MS, isLong: true });
});

t.test('after a clock was far ahead, every later place and finish still wins', async (t) => {
  const { save, continues, clock } = house();
  clock.wall += 400 * 24 * 60 * MINUTE_MS;
  await save([place('One', END_MS)]);
  clock.wall = 1e12;
  await save([place('Three', MINUTE_MS)]);
  t.equal(continues(), 'Three 1, 9 left');
});

for (const [what, atHome, away, expected] of [
  ['an earlier place', place('One', 2 * MINUTE_MS), place('One', 9 * MINUTE_MS), 'One 9, 21 left'],
  ['an earlier finish', place('One', END_MS), place('One', 9 * MINUTE_MS), 'One 9, 21 left'],
  ['an earlier place, if it is a finish', place('Three', MINUTE_MS), place('Three', END_MS), 'finished'],
] as const) {
  t.test(`after a split, what was heard last beats ${what} from the busier computer`, async (t) => {
    const desktop = house();
    const laptop = house({ self: 'b'.repeat(32) as PeerId });
    for (let i = 0; i < 5; i++) await desktop.save([place('Three', END_MS), place('One', MINUTE_MS)]);
    await desktop.save([atHome]);
    laptop.clock.wall = desktop.clock.wall;
    await laptop.save([away]);

    const [fromDesktop, fromLaptop] = [desktop, laptop].map(({ store }) => store.all());
    laptop.receive(fromDesktop!);
    desktop.receive(fromLaptop!);
    await Promise.all([laptop.people.settled(), desktop.people.settled()]);
    t.same([laptop.continues(), desktop.continues()], [expected, expected]);
  });
}

t.test('marking as unfinished resets a recording, and ordinary songs store nothing', async (t) => {
  const { save, bookmarks, finished, written } = house();
  await save([mark('Song', true), place('Song', 50_000), mark('One', false)]);
  t.same(written.flat(), []);

  await save([mark('One', true), place('Two', 50_000)]);
  await save([mark('One', false), mark('Two', false)]);
  t.same([await finished(), await bookmarks()], [[], []]);
});

t.test('a late place is accepted only if it was heard after the latest place or finish in its book', async (t) => {
  for (const [what, atHome] of Object.entries({ place: place('Three', 70_000), finish: place('Three', END_MS) })) {
    const { save, bookmarks, finished } = house();
    await save([atHome]);
    const before = [await bookmarks(), await finished()];
    await save([late(place('One', END_MS), 12), late(place('Two', 50_000), 11)]);
    t.same([await bookmarks(), await finished()], before, `places from before a ${what} in another part are ignored`);

    await save([late(place('Two', 50_000), 18), late(place('One', END_MS), 19)]);
    t.same(
      [(await bookmarks())[0], (await finished())[0]],
      [['Two', 50_000], 'One'],
      `those from after a ${what} are stored`,
    );
  }
});

const TRIP = [late(place('One', END_MS), 601), late(place('Two', 7 * MINUTE_MS), 600)];
const everyQuarterMinute = Array.from({ length: 19 }, (_, i) => place('One', 2 * MINUTE_MS + (i + 1) * 15_000));

for (const [what, atHome, expected] of [
  ['a few seconds', [place('One', 135_000)], 'Two 7, 13 left'],
  ['many reports in under five minutes', everyQuarterMinute, 'Two 7, 13 left'],
  ['five minutes in all', [place('One', 5 * MINUTE_MS), place('One', 7 * MINUTE_MS)], 'One 7, 23 left'],
  ['a jump', [{ ...place('One', 3 * MINUTE_MS), isJump: true }, place('One', 4 * MINUTE_MS)], 'One 4, 26 left'],
  ["a music app's step back", [place('One', MINUTE_MS), place('One', 3 * MINUTE_MS)], 'One 3, 27 left'],
  ['Mark as finished', markBook(true), 'finished'],
] as const) {
  t.test(`after a trip and ${what} at home, the book continues at ${expected}`, async (t) => {
    const { save, continues, finished, clock } = house();
    await save([{ ...place('One', 2 * MINUTE_MS), isJump: true }]);
    clock.wall += 600 * MINUTE_MS;
    for (const report of atHome) await save([report]);

    await save(TRIP);
    t.equal(continues(), expected);
    t.equal((await finished()).includes('One'), !expected.startsWith('One'));
  });
}

t.test('a trip wins across the end of a part at home, but only if it is further on', async (t) => {
  for (const [minutes, expected] of [
    [3, 'Two 3, 17 left'],
    [1, 'Two 2, 18 left'],
  ] as const) {
    const { save, continues, clock } = house();
    await save([place('One', 9 * MINUTE_MS)]);
    clock.wall += 60 * MINUTE_MS;
    await save([place('One', END_MS), place('Two', 0)]);
    await save([place('Two', 2 * MINUTE_MS)]);
    await save([late(place('Two', minutes * MINUTE_MS), 60)]);
    t.equal(continues(), expected);
  }
});

t.test('a slow request makes a place no later than it was, and a wrong clock no earlier', async (t) => {
  const ageAfter = (ms: number) => withDelay([late(place('One', 0), 1)], { places: [], sentAt: 0 }, ms)[0]?.lateByMs;
  t.same([-5_000, 5_000, 90_000].map(ageAfter), [MINUTE_MS, MINUTE_MS + 5_000, MINUTE_MS]);
});

t.test('a late place keeps the time at which it was heard, so a second phone can follow the first', async (t) => {
  const { save, bookmarks } = house();
  await save([late(place('One', 50_000), 60)]);
  await save([late(place('One', 90_000), 40)]);
  t.same(await bookmarks(), [['One', 90_000]]);
});

t.test("another episode, another book and another person don't outdate a late place", async (t) => {
  const { save, bookmarks } = house();
  await save([place('Tuesday', 70_000), place('Other', 70_000)]);
  await save([place('One', 80_000)], BEN);
  await save([late(place('Monday', 50_000), 61), late(place('Tuesday', 50_000), 61), late(place('One', 50_000), 60)]);

  t.same(Object.fromEntries(await bookmarks()), { One: 50_000, Monday: 50_000, Other: 70_000, Tuesday: 70_000 });
  t.same(await bookmarks(BEN), [['One', 80_000]]);
});

t.test('a bookmark from a computer whose clock was far ahead blocks no later place', async (t) => {
  const { save, bookmarks, clock } = house();
  await save([place('One', 70_000)]);
  clock.wall -= 365 * 24 * 60 * MINUTE_MS;
  await save([late(place('Two', 50_000), 5)]);
  t.same((await bookmarks())[0], ['Two', 50_000]);
});

t.test('a counted place loses against a later one, but not against a stamp from a clock that is ahead', async (t) => {
  for (const [aheadMs, expected] of [
    [2_000, 70_000],
    [10 * MINUTE_MS, 330_000],
  ] as const) {
    const { save, bookmarks, clock } = house();
    const stampedAt = clock.wall;
    await save([place('One', 70_000)]);
    clock.wall = stampedAt - aheadMs;
    await save([{ ...place('One', 330_000), countedFromMs: 300_000 }]);
    t.same(await bookmarks(), [['One', expected]]);
  }
});

t.test('what is finished follows its recording to a better file, and is read again at a start', async (t) => {
  const better = audioNamed('a better file');
  const upgraded = { ...UNRELATED, idOf: () => better, storedIds: () => [better, idOf('One')] };
  let recordings = UNRELATED;
  const { save, people, finished, bookmarks } = house({ recordings: () => recordings });
  await save([place('One', END_MS), place('Two', 50_000)]);

  people.load();
  await people.settled();
  t.same([await finished(), await bookmarks()], [['One'], [['Two', 50_000]]]);

  recordings = upgraded;
  t.same(people.finished.of(ANNA.profile), [{ song: better, finishedAt: 1e12 }]);
});

t.test("a backup and a person's export restore what is finished, and leave later listening alone", async (t) => {
  const old = house();
  await old.save([place('One', END_MS), place('Two', END_MS), place('Three', 50_000)]);
  await old.save([place('Other', END_MS)], BEN);
  const everyone = await backupOf(old);
  const own = await backupOf(old, ANNA);
  t.same(
    linesOf(own).filter(({ type }) => type === 'finished'),
    ['One', 'Two'].map((title, i) => ({
      type: 'finished',
      profile: 'anna',
      song: idOf(title),
      finishedAtMs: 1e12 + i,
    })),
  );

  const fresh = house();
  t.equal((await restore(fresh, everyone)).added.finished, 3);
  await fresh.people.settled();
  t.same([await fresh.finished(), await fresh.finished(BEN)], [['Two', 'One'], ['Other']]);
  t.same((await restore(fresh, everyone)).keys, [], 'a second restore adds nothing');

  await old.save([place('One', 70_000), place('Three', END_MS)]);
  t.match(await restore(old, own), { keys: { length: 0 }, skipped: { changedSince: 2 } });
});

t.test('a finish shows at once, although no bookmark has changed since the last reading', async (t) => {
  const { save, finished } = house();
  t.same(await finished(), []);
  await save([mark('One', true)]);
  t.same(await finished(), ['One']);
});
