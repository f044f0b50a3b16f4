// When mixes are made, and by whom. What is in them is tested with the ranking of songs.
import t from 'tap';
import { contentId, type PeerId, type SongId } from '../../../lib/ids.ts';
import type { Operation } from '../../../lib/protocol/operation.ts';
import type { Profile } from '../../../peer/user-data/base/profile.ts';
import { DailyMixes, type DailyMixesOptions } from '../../../peer/recommendations/daily-mixes.ts';
import type { Mix } from '../../../peer/recommendations/mixes.ts';
import { testTasks } from '../../fixtures/parts/tasks.ts';

const ANNA = 'anna' as Profile;
const [ATTIC, KITCHEN] = ['attic', 'kitchen'].map((name) => contentId<PeerId>(name)) as [PeerId, PeerId];

/** A house whose machines share what they write at once. */
function houseOf() {
  const registers = new Map<string, Operation>();
  const world = {
    now: new Date(2026, 11, 24, 12).getTime(),
    history: { counts: true, clearedAt: 0, rest: [] },
    made: 0,
    isReady: true,
    isEmpty: false,
    kind: 'artist' as Mix['kind'],
    circumstances: 'few songs',
  };
  const machine = (
    origin: PeerId,
    { holdsRole = false, holder = undefined as DailyMixes | undefined } = {},
  ): DailyMixes => {
    const options: DailyMixesOptions = {
      tasks: testTasks(),
      store: {
        async *registers(prefix: string) {
          yield [...registers.values()].filter(({ key }) => key.startsWith(prefix));
        },
      },
      write: async (changes) => {
        for (const change of changes)
          registers.set(`${change.key} ${origin}`, { ...change, origin, lamport: registers.size + 1 } as Operation);
      },
      people: {
        settled: async () => undefined,
        profiles: { all: () => [{ profile: ANNA, name: 'Anna' }] },
        plays: { historyOf: () => world.history },
      },
      make: async (): Promise<Mix[]> => {
        world.made += 1;
        if (world.isEmpty) return [];
        const song = contentId<SongId>('song', `${world.made}`);
        return [{ kind: world.kind, about: `Number ${world.made}`, times: 3, songs: [song], like: [song] }];
      },
      fetch: async (profile, edition) => holder?.serve(profile, edition),
      circumstances: async () => world.circumstances,
      isReady: () => world.isReady,
      wall: () => world.now,
      keepsRole: () => holdsRole,
      onError: (error) => t.fail('an error', { error }),
    };
    return new DailyMixes(options);
  };
  return { world, machine };
}

const shownBy = async (daily: DailyMixes): Promise<string | undefined> => (await daily.of(ANNA)).mixes[0]?.about;

t.test('a house sees the same mixes until four in the morning, whoever made them', async (t) => {
  const { world, machine } = houseOf();
  const attic = machine(ATTIC, { holdsRole: true });
  const kitchen = machine(KITCHEN);
  await kitchen.look();
  t.equal(world.made, 0, 'only the holder of the role makes them unasked');
  await attic.look();
  await attic.look();
  t.same([await shownBy(kitchen), await shownBy(attic), world.made], ['Number 1', 'Number 1', 1]);
  world.now = new Date(2026, 11, 25, 3, 59).getTime();
  t.match(await kitchen.of(ANNA), { day: '2026-12-24', mixes: [{ about: 'Number 1' }] });
  world.now = new Date(2026, 11, 25, 4).getTime();
  t.match(
    await kitchen.of(ANNA),
    { day: '2026-12-25', mixes: [{ about: 'Number 2' }] },
    'whoever is asked first makes them',
  );
  t.equal(await shownBy(attic), 'Number 2');
});

t.test('a person who clears their history, or keeps it to themselves, gets other mixes at once', async (t) => {
  const { world, machine } = houseOf();
  const attic = machine(ATTIC);
  t.equal(await shownBy(attic), 'Number 1');
  world.history = { ...world.history, clearedAt: world.now };
  t.equal(await shownBy(attic), 'Number 2');
  world.history = { ...world.history, counts: false };
  t.equal(await shownBy(attic), 'Number 3');
  t.equal(await shownBy(attic), 'Number 3');
});

t.test('mixes stay for the day only once enough is known of the music', async (t) => {
  const { world, machine } = houseOf();
  const attic = machine(ATTIC);
  world.isReady = false;
  t.same([await shownBy(attic), await shownBy(attic)], ['Number 1', 'Number 1']);
  world.circumstances = 'more songs';
  t.equal(await shownBy(attic), 'Number 2');
  world.isReady = true;
  t.equal(await shownBy(attic), 'Number 3');
  world.circumstances = 'even more songs';
  t.equal(await shownBy(attic), 'Number 3');
});

t.test('empty mixes are made once, until something changes', async (t) => {
  const { world, machine } = houseOf();
  const attic = machine(ATTIC);
  world.isEmpty = true;
  await Promise.all([shownBy(attic), shownBy(attic)]);
  t.same([await shownBy(attic), world.made], [undefined, 1]);
  world.isEmpty = false;
  world.circumstances = 'a computer came online';
  t.equal(await shownBy(attic), 'Number 2');
});

t.test('the holder makes early mixes for other computers, but only of the edition that they want', async (t) => {
  const { world, machine } = houseOf();
  const attic = machine(ATTIC, { holdsRole: true });
  world.isReady = false;
  t.same([await shownBy(machine(KITCHEN, { holder: attic })), await shownBy(attic)], ['Number 1', 'Number 1']);
  t.equal(await attic.serve(ANNA, '2026-12-24 1234'), undefined, 'it has not heard of this clearing of the history');
});

t.test('asking for existing mixes makes none, and finds only those of the current edition', async (t) => {
  for (const isReady of [true, false]) {
    const { world, machine } = houseOf();
    const attic = machine(ATTIC);
    const existing = async (daily = attic) => (await daily.existing(ANNA)).mixes.map(({ about }) => about);
    world.isReady = isReady;
    t.strictSame([await existing(), world.made], [[], 0]);
    await attic.of(ANNA);
    t.strictSame(await existing(), ['Number 1']);
    t.strictSame(await existing(machine(KITCHEN)), isReady ? ['Number 1'] : []);
    world.history = { ...world.history, clearedAt: world.now };
    t.strictSame([await existing(), world.made], [[], 1]);
  }
});

const DAY_MS = 86_400_000;
const latestBy = async (daily: DailyMixes): Promise<string | undefined> => (await daily.latest(ANNA, 'new'))?.about;

t.test("apps get the previous mix until today's is made, even on a computer without the role", async (t) => {
  const { world, machine } = houseOf();
  world.kind = 'new';
  await machine(ATTIC).of(ANNA);

  world.now += DAY_MS;
  const kitchen = machine(KITCHEN);
  t.same([await latestBy(kitchen), world.made], ['Number 1', 1]);
  await kitchen.look();
  t.same([await latestBy(kitchen), await latestBy(machine(ATTIC))], ['Number 2', 'Number 2']);

  world.history = { ...world.history, clearedAt: world.now };
  t.equal(await latestBy(kitchen), undefined, 'a cleared history takes its mixes with it');
});

t.test("a mix for apps outlasts days without one, and doesn't pass for theirs", async (t) => {
  const { world, machine } = houseOf();
  world.kind = 'new';
  await machine(ATTIC).of(ANNA);

  world.kind = 'artist';
  for (let day = 0; day < 2; day++) {
    world.now += DAY_MS;
    await machine(ATTIC).of(ANNA);
    t.equal(await latestBy(machine(ATTIC)), 'Number 1');
    t.equal((await machine(ATTIC).of(ANNA)).mixes.length, 1);
  }
});

t.test('a mix from a clock that is far ahead is only a last resort', async (t) => {
  const { world, machine } = houseOf();
  world.kind = 'new';
  world.now += 400 * DAY_MS;
  await machine(KITCHEN).of(ANNA);

  world.now -= 400 * DAY_MS;
  const attic = machine(ATTIC);
  t.equal(await latestBy(attic), 'Number 1');
  await attic.look();
  t.equal(await latestBy(attic), 'Number 2');
});
