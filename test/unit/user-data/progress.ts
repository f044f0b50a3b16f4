// A person's progress in books and podcasts: what counts as finished, which late places are accepted, and backups.
import t from 'tap';
import type { SongId } from '../../../lib/ids.ts';
import { type Place, savePlaces } from '../../../peer/playback/progress.ts';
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

const place = (title: string, positionMs: number): Place => ({ song: idOf(title), positionMs });
const mark = (title: string, isFinished: boolean): Place => ({ ...place(title, 0), isFinished });
const late = (heard: Place, minutesAgo: number): Place => ({ ...heard, ageMs: minutesAgo * MINUTE_MS, isLate: true });

function house(options: Partial<PeopleInMemoryOptions> = {}) {
  const clock = { wall: 1e12 };
  const here = peopleInMemory({ knowsSong: () => true, onError: t.error, wall: () => clock.wall, ...options });
  const { people } = here;

  return {
    ...here,
    clock,
    /** Saves places, and then lets ten minutes pass. */
    async save(places: readonly Place[], who = ANNA): Promise<void> {
      await savePlaces(who, places, { people, library });
      await people.settled();
      clock.wall += 10 * MINUTE_MS;
    },
    bookmarks: (who = ANNA) => people.bookmarks.of(who.profile).map((one) => [titleOf(one.song), one.positionMs]),
    finished: (who = ANNA) => people.finished.of(who.profile).map(({ song }) => titleOf(song)),
  };
}

t.test('a part that is heard to its end is finished, until it is heard again for more than a moment', async (t) => {
  const { save, bookmarks, finished } = house();
  await save([place('One', 50_000)]);
  await save([place('One', END_MS)]);
  await save([place('Two', END_MS)]);
  t.same([finished(), bookmarks()], [['Two', 'One'], []]);

  await save([place('One', 3_000)]);
  t.same([finished(), bookmarks()], [['Two', 'One'], [['One', 0]]], 'a false start changes only the current part');

  await save([place('One', 50_000)]);
  t.same([finished(), bookmarks()], [['Two'], [['One', 50_000]]]);
});

t.test('a finished book starts over from the part that is heard again, but a podcast does not', async (t) => {
  const { save, finished } = house();
  await save(['One', 'Two', 'Three', 'Other', 'Monday', 'Tuesday'].map((title) => mark(title, true)));
  await save([place('Two', 50_000), place('Monday', 50_000)]);
  t.same(finished().sort(), ['One', 'Other', 'Tuesday']);
});

t.test('marking as unfinished resets a recording, and ordinary or unknown songs store nothing', async (t) => {
  const { save, bookmarks, finished, written } = house();
  await save([mark('Song', true), place('Song', 50_000), place('Gone', 50_000), mark('One', false)]);
  t.same(written.flat(), []);

  await save([mark('One', true), place('Two', 50_000)]);
  await save([mark('One', false), mark('Two', false)]);
  t.same([finished(), bookmarks()], [[], []]);
});

t.test('a late place is accepted only if it was heard after the latest place or finish in its book', async (t) => {
  for (const [what, atHome] of Object.entries({ place: place('Three', 70_000), finish: place('Three', END_MS) })) {
    const { save, bookmarks, finished } = house();
    await save([atHome]);
    const before = [bookmarks(), finished()];
    await save([late(place('One', END_MS), 12), late(place('Two', 50_000), 11)]);
    t.same([bookmarks(), finished()], before, `places from before a ${what} in another part are ignored`);

    await save([late(place('Two', 50_000), 18), late(place('One', END_MS), 19)]);
    t.same([bookmarks()[0], finished()[0]], [['Two', 50_000], 'One'], `those from after a ${what} are stored`);
  }
});

t.test('a late place keeps the time at which it was heard, so a second phone can follow the first', async (t) => {
  const { save, bookmarks } = house();
  await save([late(place('One', 50_000), 60)]);
  await save([late(place('One', 90_000), 40)]);
  t.same(bookmarks(), [['One', 90_000]]);
});

t.test("another episode, another book and another person don't outdate a late place", async (t) => {
  const { save, bookmarks } = house();
  await save([place('Tuesday', 70_000), place('Other', 70_000)]);
  await save([place('One', 80_000)], BEN);
  await save([late(place('Monday', 50_000), 61), late(place('Tuesday', 50_000), 61), late(place('One', 50_000), 60)]);

  t.same(Object.fromEntries(bookmarks()), { One: 50_000, Monday: 50_000, Other: 70_000, Tuesday: 70_000 });
  t.same(bookmarks(BEN), [['One', 80_000]]);
});

t.test('a bookmark from a computer whose clock was far ahead blocks no later place', async (t) => {
  const { save, bookmarks, clock } = house();
  await save([place('One', 70_000)]);
  clock.wall -= 365 * 24 * 60 * MINUTE_MS;
  await save([late(place('Two', 50_000), 5)]);
  t.same(bookmarks()[0], ['Two', 50_000]);
});

t.test('what is finished follows its recording to a better file, and is read again at a start', async (t) => {
  const better = audioNamed('a better file');
  const upgraded = { ...UNRELATED, idOf: () => better, storedIds: () => [better, idOf('One')] };
  let recordings = UNRELATED;
  const { save, people, finished, bookmarks } = house({ recordings: () => recordings });
  await save([place('One', END_MS), place('Two', 50_000)]);

  people.load();
  await people.settled();
  t.same([finished(), bookmarks()], [['One'], [['Two', 50_000]]]);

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
    ['One', 'Two'].map((title) => ({ type: 'finished', profile: 'anna', song: idOf(title), finishedAtMs: 1e12 })),
  );

  const fresh = house();
  t.equal((await restore(fresh, everyone)).added.finished, 3);
  await fresh.people.settled();
  t.same([fresh.finished(), fresh.finished(BEN)], [['Two', 'One'], ['Other']]);
  t.same((await restore(fresh, everyone)).keys, [], 'a second restore adds nothing');

  await old.save([place('One', 70_000), place('Three', END_MS)]);
  t.match(await restore(old, own), { keys: { length: 0 }, skipped: { changedSince: 2 } });
});
