// The places that the updates of a queue save, and the positions at which they start.
import t, { type Test } from 'tap';
import type { QueueUpdate } from '../../../lib/api/playback.ts';
import type { DeviceId, SongId } from '../../../lib/ids.ts';
import { NOT_HEARD_NOW } from '../../../lib/playback/playhead.ts';
import { progressOf, recordingOf, saveProgress } from '../../../peer/library/progress.ts';
import { PARTY, profileNamed } from '../../../peer/user-data/base/profile.ts';
import { ATTIC, houseInMemory, KITCHEN, PHONE } from '../../fixtures/parts/house-in-memory.ts';
import { albumFiles, libraryWith } from '../../fixtures/parts/library.ts';

const ANNA = profileNamed('Anna');
const MINUTE_MS = 60_000;
const END_MS = 30 * MINUTE_MS;

const files = [
  ...albumFiles(['One', 'Two', 'Three'], { album: 'Tide', genre: ['Audiobook'], durationMs: END_MS }),
  ...albumFiles(['Monday', 'Tuesday'], { album: 'News', genre: ['Podcast'], durationMs: END_MS }),
  ...albumFiles(['Set'], { album: 'Live', durationMs: END_MS }),
  ...albumFiles(['Song'], { album: 'Hits', durationMs: 3 * MINUTE_MS }),
];
const library = libraryWith(files);
const idOf = (title: string): SongId => files.find(({ tags }) => tags.title === title)!.song;
const BOOK = ['One', 'Two', 'Three'].map(idOf);
const SHOW = ['Monday', 'Tuesday'].map(idOf);
const words = (song: string, positionMs: number): string =>
  `${library.song(song as SongId)?.title} ${positionMs / 1_000}`;

function listening(t: Test) {
  const house = houseInMemory(t, { library, wall: () => house.clock.now });
  const { remote, clock, withPeople } = house;
  for (const device of [ATTIC, KITCHEN, PHONE]) house.open.add(device);
  const change = (device: DeviceId, update: QueueUpdate) => remote.change({ who: ANNA, device }, update);
  return {
    ...house,
    change,
    play: (device: DeviceId, update: QueueUpdate) =>
      change(device, { playing: true, devices: [device], renewedBy: device, ...update }),
    pass: (ms: number) => (clock.now += ms),
    /** Saves a place as a music app or a returning phone does. */
    report: (title: string, positionMs: number, lateByMs?: number) =>
      withPeople((people) =>
        saveProgress(ANNA, { people, library }, (progress) =>
          progress.add({ recording: recordingOf(idOf(title), library)!, positionMs, lateByMs }),
        ),
      ),
    /** The file and the second at which a queue is. */
    async queueOn(device: DeviceId): Promise<string> {
      const { queue, place } = (await remote.queues()).find((one) => one.device === device)!;
      return words(queue.songs[place.index]!, place.positionMs);
    },
    placeIn: (title: string) =>
      withPeople((people) => {
        const place = progressOf(ANNA.profile, { people, library }).continuationOf(recordingOf(idOf(title), library)!);
        return place && words(place.recording.id, place.positionMs);
      }),
  };
}

t.test('a place is saved with each report, and never while the device is silent', async (t) => {
  const { play, change, pass, placeIn, queueOn } = listening(t);
  await play(KITCHEN, { songs: [idOf('Set')] });
  t.equal(await placeIn('Set'), undefined, 'a false start leaves no bookmark');

  pass(MINUTE_MS);
  await change(KITCHEN, { positionMs: MINUTE_MS, renewedBy: KITCHEN });
  pass(10 * MINUTE_MS);
  t.same([await placeIn('Set'), await queueOn(KITCHEN)], ['Set 60', 'Set 60']);
});

t.test('a pause from a remote, other music, another queue and a lost device each save the place', async (t) => {
  const { play, change, pass, placeIn, remote } = listening(t);
  const interruptions = [
    () => change(KITCHEN, { playing: false }),
    () => change(KITCHEN, { songs: [idOf('Song')] }),
    () => change(PHONE, { songs: [idOf('Song')], playing: true, devices: [KITCHEN] }),
    () => remote.release(KITCHEN),
  ];
  for (const [i, interrupt] of interruptions.entries()) {
    await play(KITCHEN, { songs: BOOK });
    pass(20_000);
    await interrupt();
    t.equal(await placeIn('One'), `One ${20 * (i + 1)}`);
  }
});

t.test('what a lost device hears while the computer waits for it to return still counts', async (t) => {
  const { play, pass, placeIn, report, remote, clock } = listening(t);
  await play(PHONE, { songs: BOOK, positionMs: MINUTE_MS });
  const leftAt = pass(1_000);
  pass(5_000);
  await remote.release(PHONE, leftAt);
  t.equal(await placeIn('One'), 'One 61');

  pass(MINUTE_MS);
  await report('Two', 20_000, clock.now - (leftAt + 2_000));
  t.equal(await placeIn('One'), 'Two 20');
});

t.test('the time since its last report is not counted for a device that is offline', async (t) => {
  for (const update of [{ playing: false }, { playing: true, devices: [PHONE], renewedBy: PHONE }]) {
    const { play, change, pass, placeIn, queueOn, open } = listening(t);
    await play(KITCHEN, { songs: BOOK, positionMs: MINUTE_MS });
    open.delete(KITCHEN);
    pass(80_000);
    await change(KITCHEN, update);
    t.same([await placeIn('One'), await queueOn(KITCHEN)], ['One 60', 'One 60']);
  }
});

t.test('a book that was started on an offline device moves to another one at its place', async (t) => {
  const { play, change, pass, placeIn, queueOn, report, open } = listening(t);
  await report('One', MINUTE_MS);
  open.delete(KITCHEN);
  await change(PHONE, { songs: BOOK, playing: true, devices: [KITCHEN] });
  pass(40_000);
  await play(PHONE, {});
  t.same([await placeIn('One'), await queueOn(PHONE)], ['One 60', 'One 60']);
});

t.test('nothing counts as heard when other music replaces a start that no device has confirmed', async (t) => {
  for (const update of [{ songs: [idOf('Song')] }, { index: 1 }]) {
    const { change, pass, placeIn } = listening(t);
    await change(PHONE, { songs: SHOW, index: 0, playing: true, devices: [KITCHEN] });
    pass(MINUTE_MS);
    await change(PHONE, { ...update, positionMs: 0, playing: true });
    t.equal(await placeIn('Monday'), undefined, JSON.stringify(update));
  }
});

t.test('a device that moves on before its first renewal has finished the episode', async (t) => {
  const { change, pass, placeIn } = listening(t);
  await change(PHONE, { songs: SHOW, index: 0, positionMs: END_MS - MINUTE_MS, playing: true, devices: [KITCHEN] });
  pass(MINUTE_MS);
  await change(PHONE, { index: 1, positionMs: 0 });
  t.equal(await placeIn('Monday'), 'Monday 0');
});

t.test('nothing counts as heard in a queue that was started without a device', async (t) => {
  const { play, change, pass, placeIn } = listening(t);
  await change(PHONE, { songs: BOOK, positionMs: MINUTE_MS, playing: true, devices: [] });
  pass(5 * MINUTE_MS);
  await play(PHONE, { songs: [idOf('Song')], positionMs: 0 });
  t.equal(await placeIn('One'), 'One 60');
});

t.test('nothing counts as heard in a queue whose device follows another', async (t) => {
  const { play, change, pass, placeIn } = listening(t);
  await play(KITCHEN, { songs: BOOK, positionMs: MINUTE_MS });
  await change(KITCHEN, { playing: false });
  await change(PHONE, { songs: [idOf('Song')], playing: true, devices: [KITCHEN] });
  await change(KITCHEN, { playing: true });
  pass(40_000);
  await change(PHONE, { playing: true, devices: [KITCHEN] });
  t.equal(await placeIn('One'), 'One 60');
});

t.test('a position that was only counted on loses against what a returning phone has heard', async (t) => {
  for (const isReportedFirst of [true, false]) {
    const { play, change, pass, placeIn, report } = listening(t);
    await play(PHONE, { songs: BOOK, positionMs: 10 * MINUTE_MS });
    pass(50_000);
    if (isReportedFirst) await report('Two', MINUTE_MS, 20_000);
    await change(PHONE, { playing: false });
    if (!isReportedFirst) await report('Two', MINUTE_MS, 20_000);
    t.equal(await placeIn('One'), 'Two 60');
  }
});

t.test('a place that was counted on from the start beats what a phone had heard before that start', async (t) => {
  const { play, change, pass, placeIn, report } = listening(t);
  await play(KITCHEN, { songs: [idOf('Set')] });
  pass(20_000);
  await change(KITCHEN, { songs: [idOf('Song')] });
  await report('Set', END_MS, 30_000);
  t.equal(await placeIn('Set'), 'Set 20');
});

t.test('a start that nobody may have heard beats no place that was heard', async (t) => {
  const { play, pass, placeIn, report } = listening(t);
  await report('Two', MINUTE_MS);
  pass(10 * MINUTE_MS);
  await play(KITCHEN, { songs: BOOK });
  await report('Three', MINUTE_MS, 5 * MINUTE_MS);
  t.equal(await placeIn('One'), 'Three 60');
});

t.test("a file that is heard to its end leads to the next one's start, even if that was begun before", async (t) => {
  const { placeIn, report } = listening(t);
  await report('Two', 5 * MINUTE_MS);
  await report('One', 29 * MINUTE_MS);
  await report('One', END_MS);
  t.equal(await placeIn('One'), 'Two 0');
});

t.test(
  "a file that ends at home leads to the next one's start, even if a phone has brought a place in that",
  async (t) => {
    const { play, change, pass, placeIn, report } = listening(t);
    await report('Two', END_MS - 40_000);
    pass(10 * MINUTE_MS);
    await play(KITCHEN, { songs: BOOK });
    pass(20_000);
    await report('Three', MINUTE_MS, 5 * MINUTE_MS);
    pass(19_500);
    await change(KITCHEN, { playing: false });
    t.equal(await placeIn('One'), 'Three 0');
  },
);

t.test('a paused queue is wherever its owner has listened since, and resumes there', async (t) => {
  const { play, change, placeIn, queueOn, pass } = listening(t);
  await play(PHONE, { songs: BOOK, positionMs: MINUTE_MS });
  await change(PHONE, { playing: false });
  await play(KITCHEN, { songs: BOOK, index: 2, positionMs: 2 * MINUTE_MS });
  await change(KITCHEN, { playing: false });
  t.equal(await queueOn(PHONE), 'Three 120');

  await change(PHONE, { index: 0, positionMs: MINUTE_MS, playing: false, ...NOT_HEARD_NOW });
  await change(PHONE, { playing: true });
  pass(5_000);
  t.same([await queueOn(PHONE), await placeIn('One')], ['Three 125', 'Three 120']);
});

t.test('a paused queue that lacks the file to continue with gets the rest of the book', async (t) => {
  const { play, change, queueOn, report, remote } = listening(t);
  await play(PHONE, { songs: BOOK.slice(0, 1), playing: false });
  await report('Two', MINUTE_MS);
  await change(PHONE, { playing: true });
  t.same([await queueOn(PHONE), (await remote.queues())[0]?.queue.songs], ['Two 60', BOOK]);
});

t.test('a seek or a chosen chapter moves the place, also while paused, but loading a list does not', async (t) => {
  const { play, change, placeIn, report } = listening(t);
  await report('Two', 5 * MINUTE_MS);
  await play(PHONE, { songs: BOOK, index: 0, playing: false });
  t.equal(await placeIn('One'), 'Two 300');

  await change(PHONE, { positionMs: 0 });
  t.equal(await placeIn('One'), 'Two 0');
  await change(PHONE, { index: 2 });
  t.equal(await placeIn('One'), 'Three 0');
});

for (const [how, goOn] of Object.entries({
  'goes on by itself': (entries: number[]) => ({ entry: entries[1], positionMs: 20 }),
  'has stopped at the end': (entries: number[]) => ({ ended: entries[0] }),
})) {
  t.test(`a device that ${how} continues the next episode, but plays a book's next file whole`, async (t) => {
    for (const [songs, second, expected] of [
      [SHOW, 'Tuesday', /^Tuesday 480$/],
      [BOOK, 'Two', /^Two 0(\.02)?$/],
    ] as const) {
      const { play, change, pass, queueOn, report, remote, people } = listening(t);
      await report(second, 8 * MINUTE_MS);
      await play(KITCHEN, { songs, index: 0, positionMs: END_MS - 40_000 });
      pass(40_000);
      await change(KITCHEN, goOn((await remote.queues())[0]!.queue.entries.map(({ id }) => id)));
      t.match(await queueOn(KITCHEN), expected);
      t.ok(people.finished.timeOf(ANNA.profile, songs[0]!));
    }
  });
}

t.test('pausing in the credits finishes nothing, and a queue that runs out leaves its book finished', async (t) => {
  const { play, change, pass, remote, placeIn, people } = listening(t);
  await play(KITCHEN, { songs: BOOK, index: 2, positionMs: END_MS - 20_000 });
  await change(KITCHEN, { playing: false });
  t.equal(await placeIn('One'), 'Three 1780');

  await change(KITCHEN, { playing: true });
  pass(20_000);
  await change(KITCHEN, { ended: (await remote.queues())[0]!.queue.entries[2]!.id });
  await people.settled();
  t.same([people.finished.of(ANNA.profile).length, people.bookmarks.of(ANNA.profile)], [1, []]);
});

t.test('ordinary songs and parties start at 0, and save nothing', async (t) => {
  const { play, change, pass, remote, report, people, queueOn } = listening(t);
  await play(KITCHEN, { songs: [idOf('Song')], positionMs: MINUTE_MS });
  await change(KITCHEN, { playing: false });
  await report('Set', MINUTE_MS);

  const party = { who: PARTY, device: ATTIC };
  await remote.change(party, { songs: [idOf('Set')], playing: true, renewedBy: ATTIC });
  pass(30_000);
  await remote.change(party, { playing: false });
  await people.settled();
  t.equal(await queueOn(ATTIC), 'Set 30');
  t.same([people.bookmarks.of(ANNA.profile).length, people.bookmarks.of(PARTY.profile)], [1, []]);
});

t.test('marking another chapter leaves the place in a book, and marking its own moves on', async (t) => {
  const { remote, change, placeIn, queueOn, pass } = listening(t);
  const mark = (title: string, isFinished: boolean) =>
    remote.savePlaces(ANNA, { places: [{ song: idOf(title), positionMs: 0, isFinished }] });
  await change(PHONE, { songs: BOOK, index: 0, positionMs: MINUTE_MS, playing: false });
  await change(PHONE, { index: 1, positionMs: 2 * MINUTE_MS, playing: false });

  for (const title of ['One', 'Three'])
    for (const isFinished of [true, false]) {
      pass(MINUTE_MS);
      await mark(title, isFinished);
      t.same([await placeIn('One'), await queueOn(PHONE)], ['Two 120', 'Two 120'], `${title}: ${isFinished}`);
    }

  await change(PHONE, { index: 2, positionMs: 0 });
  await change(PHONE, { index: 1, positionMs: 2 * MINUTE_MS });
  await mark('Two', true);
  t.equal(await placeIn('One'), 'Three 0');
  await mark('Two', false);
  t.equal(await placeIn('One'), 'Two 120');
});

t.test("a music app's queue saves a place only when its position has changed", async (t) => {
  const { remote, report, placeIn, queueOn, pass } = listening(t);
  const save = (index: number, positionMs: number) =>
    remote.save({ who: ANNA, device: PHONE }, { songs: BOOK, index, positionMs, playing: false });
  await save(0, MINUTE_MS);
  t.equal(await placeIn('One'), 'One 60');

  pass(MINUTE_MS);
  await report('Three', MINUTE_MS);
  await save(0, MINUTE_MS);
  await save(1, 0);
  t.same([await placeIn('One'), await queueOn(PHONE)], ['Three 60', 'Three 60']);
});

t.test('an added song has one turn when a book continues in another file', async (t) => {
  const { play, change, report, remote, pass } = listening(t);
  const order = async (): Promise<string> => {
    const { queue } = (await remote.queues())[0]!;
    return queue.songs.map((song, i) => `${i === queue.index ? '>' : ''}${library.song(song)?.title}`).join();
  };
  const insert = { songs: [idOf('Song')], firstEntry: 50, place: 'next' } as const;

  await play(PHONE, { songs: BOOK, firstEntry: 1, insert });
  pass(MINUTE_MS);
  await change(PHONE, { entry: 50, playing: true });
  await change(PHONE, { ended: 50 });
  t.equal(await order(), '>One,Two,Three', 'the book returns to an earlier file');

  await change(PHONE, { playing: false });
  pass(MINUTE_MS);
  await report('Tuesday', 5 * MINUTE_MS);
  await change(PHONE, { insert });
  await play(PHONE, { songs: SHOW, keepAdded: true });
  t.equal(await order(), 'Monday,>Tuesday,Song', 'a new list begins with a later episode');
});

t.test("a new list that also removes entries resumes, and isn't taken for a queue that has run out", async (t) => {
  const { play, report, queueOn } = listening(t);
  await report('Tuesday', 5 * MINUTE_MS);
  await play(PHONE, { songs: SHOW, keepAdded: true, remove: [50] });
  t.equal(await queueOn(PHONE), 'Tuesday 300');
});
