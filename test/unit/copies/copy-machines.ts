// Which machines count, and how songs are counted on them.
import t from 'tap';
import { type PeerId, randomId } from '../../../lib/ids.ts';
import { VANISHING_SONGS_MAX } from '../../../lib/limits.ts';
import { GRACE_MS, Machines } from '../../../peer/copies/machines.ts';
import { type Counted, Survey } from '../../../peer/copies/survey.ts';
import { type Holders, mergeSong, type Song } from '../../../storage/library/song-view.ts';
import { ManualClock } from '../../fixtures/clocks.ts';
import { describeFile } from '../../fixtures/description.ts';
import { deleteSong, emptyLibrary, putSongs } from '../../fixtures/parts/library.ts';

const [SELF, ANN, BEN] = ['0', 'a', 'b'].map((digit) => digit.repeat(32)) as [PeerId, PeerId, PeerId];

t.test('a machine that is gone counts for a moment, and not when it leaves; to be trusted it has to be here', async (t) => {
  const clock = new ManualClock();
  const here = new Set([ANN, BEN]);
  const leaving = new Set<PeerId>();
  let over = 0;
  const machines = new Machines({ self: SELF, clock, lives: (peer) => here.has(peer), isDistant: () => false, leaves: (peer) => leaving.has(peer), onOver: () => (over += 1) });
  const shown = (peer: PeerId): string => (['lives', 'stays', 'isExpected'] as const).filter((how) => machines[how](peer)).join();
  t.same([SELF, ANN].map(shown), ['lives,stays,isExpected', 'lives,stays,isExpected']);
  here.delete(ANN);
  machines.went(ANN);
  t.equal(shown(ANN), 'isExpected');
  await clock.advance(GRACE_MS - 1);
  t.equal(shown(ANN), 'isExpected');
  await clock.advance(1);
  t.same([shown(ANN), over], ['', 1]);
  here.delete(BEN);
  machines.went(BEN);
  await clock.advance(GRACE_MS - 1);
  here.add(BEN);
  machines.came(BEN);
  await clock.advance(GRACE_MS);
  t.same([shown(BEN), over], ['lives,stays,isExpected', 1], 'one that came back in time was never gone');
  leaving.add(BEN).add(SELF);
  t.same([BEN, SELF].map(shown), ['lives', 'lives']);
  here.delete(BEN);
  machines.went(BEN);
  t.equal(shown(BEN), '', 'who said that it leaves has no grace');
  t.equal(shown(randomId<PeerId>()), '');
  machines.stop();
});

t.test('who is known and was not heard yet counts for a moment after the start, as after a power cut', async (t) => {
  const clock = new ManualClock();
  const leaving = new Set([BEN]);
  let over = 0;
  const machines = new Machines({ self: SELF, clock, lives: () => false, isDistant: () => false, leaves: (peer) => leaving.has(peer), onOver: () => (over += 1), graceMs: 1_000 });
  machines.start();
  t.same([ANN, BEN].map(machines.isExpected), [true, false]);
  t.notOk(machines.stays(ANN), 'it is not trusted to be there');
  await clock.advance(999);
  t.same([machines.isExpected(ANN), over], [true, 0]);
  await clock.advance(1);
  t.same([machines.isExpected(ANN), over], [false, 1]);
});

function surveyOf(songs: readonly Song[], loaded: Promise<void> = Promise.resolve()) {
  const library = emptyLibrary();
  putSongs(library, songs);
  let isLoaded = false;
  const settled = loaded.then(() => void (isLoaded = true));
  const survey = new Survey({
    catalog: {
      settled: () => settled,
      complete: () => settled,
      get holderCounts() {
        return isLoaded ? library.holderCounts : undefined;
      },
      library: async () => library,
    },
    machines: { isDistant: () => false, leaves: () => false, lives: () => true, stays: () => true },
    wanted: () => 2,
    staying: () => 3,
  });
  return { survey, library };
}

const songOf = (title: string, ...owners: readonly PeerId[]): Song => {
  const description = describeFile({ title });
  return mergeSong(description.song, owners.map((origin) => ({ origin, description })), { self: SELF, copies: new Map() }) as Song;
};

/** Of two songs, of which Ben has one, too. */
const BOTH: Counted = {
  songs: new Map([[1, 1], [2, 1]]),
  toDo: 1,
  missing: 0,
  machines: new Map([[ANN, { songs: 2, only: 1 }], [BEN, { songs: 1, only: 0 }]]),
};

t.test('the count follows every change of the library', async (t) => {
  const songs = [songOf('x', ANN), songOf('y', ANN, BEN)];
  const { survey, library } = surveyOf(songs);
  t.same(await survey.latest(), BOTH);
  deleteSong(library, songs[1]!.id);
  t.has(survey.now, { songs: new Map([[1, 1]]), toDo: 1, missing: 0 });
  t.equal(survey.now?.machines.has(BEN), false);
});

t.test('nothing is said to be safe while the library loads, and only a decision waits for it', async (t) => {
  let open = (): void => undefined;
  const { survey } = surveyOf([songOf('x', ANN), songOf('y', ANN, BEN)], new Promise((resolve) => (open = resolve)));
  // its own timers keep no process alive
  const alive = setInterval(() => undefined, 1_000);
  t.teardown(() => clearInterval(alive));
  t.same([survey.now, await survey.latest()], [undefined, undefined]);
  const asked = survey.fresh();
  open();
  t.same(await asked, BOTH);
});

t.test('a list of what would vanish is bounded and in order of titles, its sum is not', async (t) => {
  const songs = Array.from({ length: 2 * VANISHING_SONGS_MAX + 5 }, (_, i) => songOf(`song ${String(i).padStart(5, '0')}`, ANN));
  const { survey } = surveyOf([...songs].reverse());
  const vanishing = await survey.only(ANN, () => false);
  t.same([vanishing.total, vanishing.songs.length, vanishing.bytes, vanishing.smallestBytes], [songs.length, VANISHING_SONGS_MAX, 100 * songs.length, 100]);
  t.same(vanishing.songs.slice(0, 2).map(({ title }) => title), ['song 00000', 'song 00001']);
});

t.test('the list of what would vanish is kept until songs, holders or the question change', async (t) => {
  const x = songOf('x', ANN);
  const { survey, library } = surveyOf([x, songOf('y', ANN, BEN)]);
  const isOnBen = ({ owners }: Holders): boolean => owners.includes(BEN);
  const titles = async (isElsewhere = isOnBen) => (await survey.only(ANN, isElsewhere)).songs.map(({ title }) => title).join();
  t.equal(await survey.only(ANN, isOnBen), await survey.only(ANN, isOnBen));
  t.same([await titles(), await titles(() => false)], ['x', 'x,y']);
  putSongs(library, [songOf('w', ANN)]);
  t.equal(await titles(), 'w,x');
  library.put(x.id, [ANN, BEN].map((origin) => ({ origin, description: x.shown.description })));
  t.equal(await titles(), 'w');
});
