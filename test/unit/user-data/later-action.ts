// Likes, ratings and hiding on computers that are apart, have wrong clocks, or hear late from a phone.
import t from 'tap';
import { encode } from '../../../lib/codec.ts';
import type { PeerId, SongId } from '../../../lib/ids.ts';
import { isEvent } from '../../../lib/protocol/kinds.ts';
import { integerBetween, seededRandom } from '../../../lib/random.ts';
import { elementsOf } from '../../../peer/user-data/base/move.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { MARK, MARK_KEYS } from '../../../peer/user-data/mark-records.ts';
import { storedMarks } from '../../../peer/user-data/marks.ts';
import type { Rating } from '../../../peer/user-data/rating.ts';
import { peopleInMemory } from '../../fixtures/parts/people.ts';

const anna = profileNamed('Anna');
const song = { what: 'song', id: '1'.repeat(32) as SongId } as const;
const other = { what: 'song', id: '2'.repeat(32) as SongId } as const;
const RATING = MARK_KEYS.rating.of({ ...anna, ...song });
const YEAR_MS = 365 * 86_400_000;

let now = 1e12;
const tick = (): number => (now += 1_000);

function computer(digit: string, clockErrorMs = 0) {
  const self = digit.repeat(32) as PeerId;
  const made = peopleInMemory({ self, knowsSong: () => true, wall: () => tick() + clockErrorMs, onError: t.threw });
  const { stars, ratings, hidden } = made.people;
  return {
    ...made,
    self,
    stars,
    ratings,
    hidden,
    rate: (rating: Rating | null) => ratings.rate(anna, song, rating),
    rateUntimed: (number: number) => made.says(self, RATING, MARK.encode({ number, rest: [] })),
    rating: () => ratings.ratingOf(anna.profile, song.id),
    async likes(): Promise<SongId[]> {
      await made.people.settled();
      return stars.of(anna.profile).map((star) => star.song);
    },
    getBusy(): void {
      for (let i = 0; i < 50; i++) made.says(self, 'here', null);
    },
  };
}

async function meet(...computers: ReturnType<typeof computer>[]): Promise<void> {
  const all = computers.flatMap(({ store }) => store.all());
  for (const { receive, people } of computers) {
    receive(all);
    await people.settled();
  }
}

t.test('undoing an unlike gives a song its place back, and liking it again puts it on top', async (t) => {
  const { stars, likes } = computer('a');
  await stars.star(anna, [song]);
  await stars.star(anna, [other]);
  await stars.unstar(anna, [song]);
  await stars.starAgain(anna, [song]);
  t.strictSame(await likes(), [other.id, song.id]);
  await stars.unstar(anna, [song]);
  await stars.star(anna, [song]);
  t.strictSame(await likes(), [song.id, other.id]);
});

t.test('the later of two actions made apart wins, also after a restart and for backups', async (t) => {
  const busy = computer('a');
  const quiet = computer('b');
  busy.getBusy();
  await busy.rate(2);
  await busy.stars.star(anna, [song, other]);
  await busy.hidden.unhide(anna, [song]);
  await quiet.rate(5);
  await quiet.stars.unstar(anna, [song]);
  await quiet.hidden.hide(anna, [song]);
  await meet(busy, quiet);
  quiet.people.load();
  for (const one of [busy, quiet])
    t.strictSame([await one.likes(), one.rating(), one.hidden.songsOf(anna.profile)], [[other.id], 5, [song.id]]);
  t.equal((await storedMarks(busy.store, 'rating')).get(RATING)?.record.number, 5);
  t.strictSame([...(await storedMarks(busy.store, 'star')).keys()], [MARK_KEYS.star.of({ ...anna, ...other })]);
  t.strictSame(
    quiet.written[1]?.filter(({ key }) => isEvent(key)).map(({ value }) => value),
    [null],
  );
});

t.test('a wrong clock locks nothing, and has no effect once its mark is replaced', async (t) => {
  const ahead = computer('a', YEAR_MS);
  const behind = computer('b', -YEAR_MS);
  const busy = computer('c');
  const quiet = computer('d');
  await ahead.rate(1);
  await meet(ahead, behind);
  await behind.rate(2);
  await meet(ahead, behind, busy, quiet);
  t.equal(ahead.rating(), 2);
  for (const rating of [3, 4, 3] as const) await busy.rate(rating);
  await quiet.rate(5);
  await meet(ahead, busy, quiet);
  t.equal(ahead.rating(), 5);
});

t.test('a late report counts only for the songs that have not changed since', async (t) => {
  const home = computer('a');
  const onTheTrain = tick();
  await home.stars.unstar(anna, [song]);
  await home.stars.star(anna, [song, other], onTheTrain);
  t.strictSame(await home.likes(), [other.id]);
  const atTheStation = tick();
  await home.stars.star(anna, [other]);
  await home.stars.unstar(anna, [other], atTheStation);
  t.strictSame(await home.likes(), [other.id], 'liking again is an action too');
  await home.stars.unstar(anna, [other], tick());
  t.strictSame(await home.likes(), []);
});

t.test('a late report loses to a later action that its computer had not heard of', async (t) => {
  const home = computer('a');
  const laptop = computer('b');
  const onTheTrain = tick();
  await home.stars.unstar(anna, [song]);
  await laptop.stars.star(anna, [song], onTheTrain);
  await meet(home, laptop);
  t.strictSame(await laptop.likes(), []);
});

t.test('a mark from the future blocks no late report', async (t) => {
  const ahead = computer('a', YEAR_MS);
  const home = computer('b');
  await ahead.stars.star(anna, [song]);
  await meet(ahead, home);
  await home.stars.unstar(anna, [song], tick());
  t.strictSame(await home.likes(), []);
});

t.test('a write without a readable time keeps its logical order', async (t) => {
  const ahead = computer('a', YEAR_MS);
  const home = computer('b');
  await ahead.rate(1);
  await home.rate(2);
  await meet(ahead, home);
  home.rateUntimed(3);
  await meet(ahead, home);
  t.equal(ahead.rating(), 3, "its computer's earlier time doesn't apply to it");
  home.says(home.self, `${RATING}/at`, encode(['soon']));
  home.rateUntimed(4);
  await meet(ahead, home);
  t.equal(ahead.rating(), 4);
});

t.test('a winner that release 0.9 wrote again neither counts as a new action nor beats one on its way', async (t) => {
  const busy = computer('a');
  const quiet = computer('b');
  const late = computer('c');
  busy.getBusy();
  await busy.rate(2);
  await quiet.rate(5);
  await meet(busy, quiet, late);
  late.rateUntimed(3);

  // The computer's own action moves into the time's register, and the winner's value follows.
  const own = (key: string) => busy.store.winners(key).find(({ origin }) => origin === busy.self)!;
  const [at, seen] = elementsOf(own(`${RATING}/at`).value!);
  const original = [own(RATING).lamport, own(RATING).value];
  busy.getBusy();
  busy.says(busy.self, `${RATING}/at`, encode([at, seen, original]));
  busy.rateUntimed(5);
  await meet(busy);
  t.equal(busy.rating(), 5);
  await meet(busy, late);
  t.equal(busy.rating(), 3);
});

t.test('after any order of actions and meetings, every computer shows the last action', async (t) => {
  for (let seed = 0; seed < 50; seed++) {
    const random = seededRandom(seed);
    const all = ['a', 'b', 'c', 'd'].map((digit) => computer(digit));
    const any = () => all[integerBetween(random, 0, 3)]!;
    let last: Rating | undefined;
    for (let step = 0; step < 12; step++) {
      any().getBusy();
      last = ([undefined, 1, 2, 3] as const)[integerBetween(random, 0, 3)];
      await any().rate(last ?? null);
      await meet(any(), any());
    }
    await meet(...all);
    t.strictSame([...new Set(all.map((one) => one.rating()))], [last], `seed ${seed}`);
  }
});
