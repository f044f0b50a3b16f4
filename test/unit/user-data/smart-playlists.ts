// Smart playlists: that rules survive storage and typing, which songs they find, and that machines list them alike.
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import t from 'tap';
import { decode, encode } from '../../../lib/codec.ts';
import { NO_DETAILS } from '../../../lib/music/file-details.ts';
import { BOOKS, libraryIdOf, MUSIC } from '../../../lib/music/libraries.ts';
import { contentId, type PlaylistId, type SongId } from '../../../lib/ids.ts';
import {
  NSP_BYTES_MAX,
  PLAYLIST_NAME_CHARACTERS_MAX,
  PROFILE_CHARACTERS_MAX,
  SMART_DEPTH_MAX,
  SMART_RULES_BYTES_MAX,
  VALUE_BYTES_MAX,
} from '../../../lib/limits.ts';
import { PLAYLIST, PLAYLIST_KEY } from '../../../peer/user-data/playlists/playlist-records.ts';
import { type Profile, profileNamed } from '../../../peer/user-data/base/profile.ts';
import { limitOf, type Moment, Selection } from '../../../peer/user-data/playlists/smart/evaluate.ts';
import { type Facts, FIELD_NAMES, fieldOf } from '../../../peer/user-data/playlists/smart/fields.ts';
import { readNsp, toNsp } from '../../../peer/user-data/playlists/smart/nsp.ts';
import { RuleCounts } from '../../../peer/user-data/playlists/smart/rule-counts.ts';
import {
  type Condition,
  decodeRules,
  type Order,
  type Rule,
  type Rules,
} from '../../../peer/user-data/playlists/smart/rules.ts';
import {
  conditionWords,
  orderWords,
  parseCondition,
  parseOrder,
} from '../../../peer/user-data/playlists/smart/words.ts';
import { describeFile } from '../../fixtures/description.ts';
import { trials } from '../../fixtures/effort.ts';
import { HERE, peopleInMemory } from '../../fixtures/parts/people.ts';
import type { FileDescription } from '../../../lib/music/song.ts';
import { libraryWith } from '../../fixtures/parts/library.ts';

function songsFor(rules: Rules, songs: readonly Facts[], moment: Moment): SongId[] {
  const selection = new Selection(rules, moment);
  const found = songs.filter((facts) => selection.fits(facts));
  for (const facts of found) selection.add(facts);
  const steps = selection.sorted();
  let step = steps.next();
  while (!step.done) step = steps.next();
  return Array.from(step.value.subarray(0, limitOf(rules, found.length)), (i) => (found[i] as Facts).id);
}

const NOW = Date.parse('2024-06-15T20:00:00Z');
const DAY_MS = 86_400_000;
const ago = (days: number): number => NOW - days * DAY_MS;

// --- songs

type Told = Partial<Omit<Facts, 'id' | 'file'>> & {
  readonly file?: Partial<FileDescription>;
  readonly tags?: Partial<Facts['file']['tags']>;
};

/** A song with an id of its title, that nobody ever heard. */
function song(title: string, { file, tags, ...told }: Told = {}): Facts {
  const id = contentId<SongId>(title);
  return {
    id,
    file: libraryWith([{ ...describeFile({ song: id, title, ...tags }), ...file }]).song(id)!,
    files: 1,
    addedAt: ago(400),
    plays: 0,
    heardAt: 0,
    skips: 0,
    starredAt: 0,
    rating: 0,
    isAlbumStarred: false,
    isArtistStarred: false,
    albumRating: 0,
    playlists: [],
    libraries: [MUSIC],
    album: { plays: 0, heardAt: 0 },
    artist: { plays: 0, heardAt: 0 },
    ...told,
  };
}

const LIBRARY = [
  song('Øresund', {
    tags: {
      artist: 'The Tin Lanterns feat. Moth',
      album: 'Kitchen Window (Disc 2)',
      year: 1985,
      genre: ['Hip-Hop', 'Jazz'],
      track: 3,
    },
    file: { durationMs: 210_400, codec: 'flac', bitrate: 812_345 },
    ...{
      plays: 7,
      heardAt: ago(60),
      starredAt: ago(2),
      rating: 4,
      playlists: ['Morning Bus'],
      album: { plays: 9, heardAt: ago(1) },
    },
  }),
  song('Don’t Wait', {
    tags: { artist: 'Ada Frost, Moth', year: 1999, genre: ['Rock'] },
    file: {
      details: {
        ...NO_DETAILS,
        artists: ['Ada Frost', 'Moth'],
        compilation: true,
        hasLyrics: true,
        trackLoudness: { gainDb: -6.5, peak: 0 },
      },
    },
    ...{ plays: 3, heardAt: ago(61), rating: 3, skips: 2, addedAt: ago(30) },
  }),
  song('Not Alone', { tags: { artist: 'Frostbite', album: '' }, addedAt: ago(31) }),
];
const titleOf = new Map(LIBRARY.map(({ id, file }) => [id, file.tags.title]));

const rulesOf = (rules: object): Rules => decodeRules({ order: [{ by: 'year' }], ...rules });
const found = (rules: Rules, songs: readonly Facts[] = LIBRARY): readonly (string | undefined)[] =>
  songsFor(rules, songs, { now: NOW, seed: 'list' }).map((id) => titleOf.get(id));

const ORESUND = 'Øresund';
const WAIT = 'Don’t Wait';
const ALONE = 'Not Alone';

t.test('a typed rule finds the songs that a person means', async (t) => {
  const meant: Readonly<Record<string, readonly string[]>> = {
    'title is oresund': [ORESUND],
    "title starts with don't": [WAIT],
    'title contains ALONE': [ALONE],
    'genre is hip hop': [ORESUND],
    'genre is not hip hop': [ALONE, WAIT],
    'genre does not contain jazz': [ALONE, WAIT],
    'without genre': [ALONE],
    'artist is tin lanterns': [ORESUND],
    'artist is moth': [WAIT],
    'artist contains moth': [ORESUND, WAIT],
    'artist contains frost': [ALONE, WAIT],
    'album is kitchen window': [ORESUND],
    'album artist is various artists': [WAIT],
    'year from 1985 to 1990': [ORESUND],
    'year from 1986 to 1999': [WAIT],
    'year less than 1990': [ORESUND],
    'without year': [ALONE],
    'length is 3:30': [ORESUND],
    'bitrate more than 800': [ORESUND],
    'codec is flac': [ORESUND],
    'track gain less than -6': [WAIT],
    'without track gain': [ALONE, ORESUND],
    'plays more than 3': [ORESUND],
    'plays at least 3': [ORESUND, WAIT],
    'album plays at least 9': [ORESUND],
    'skips is 2': [WAIT],
    'never played': [ALONE],
    'rating at least 4': [ORESUND],
    starred: [ORESUND],
    'not starred': [ALONE, WAIT],
    'starred in the last 2 days': [ORESUND],
    'starred in the last day': [],
    'heard in the last 60 days': [ORESUND],
    'not heard for 60 days': [ALONE, WAIT],
    'heard before 2024-04-16': [WAIT],
    'heard since 2024-04-16': [ORESUND],
    'heard from 2024-04-15 to 2024-04-15': [WAIT],
    'album heard in the last week': [ORESUND],
    'added in the last 30 days': [WAIT],
    'added more than 30 days ago': [ALONE, ORESUND],
    'on a compilation': [WAIT],
    'with lyrics': [WAIT],
    'in playlist morning bus': [ORESUND],
    'not in playlist morning bus': [ALONE, WAIT],
    'every song': [ALONE, ORESUND, WAIT],
  };
  for (const [typed, titles] of Object.entries(meant))
    t.same(found(rulesOf({ all: [parseCondition(typed)] })), titles, typed);
});

t.test('all, any and groups in each other mean what they say', async (t) => {
  const [starred, rock, old] = ['starred', 'genre is rock', 'year less than 1990'].map(parseCondition);
  t.same(found(rulesOf({ any: [starred, rock] })), [ORESUND, WAIT]);
  t.same(found(rulesOf({ all: [starred, rock] })), []);
  t.same(found(rulesOf({ all: [{ any: [starred, rock] }, old] })), [ORESUND]);
});

t.test('a person in another time zone sees the same days', async (t) => {
  const late = song('late', { heardAt: Date.parse('2024-06-14T23:59:59Z') });
  const today = rulesOf({ all: [parseCondition('heard in the last 0 days')] });
  t.equal(songsFor(today, [late], { now: NOW, seed: '' }).length, 0);
  t.equal(songsFor(today, [{ ...late, heardAt: late.heardAt + 1_000 }], { now: NOW, seed: '' }).length, 1);
});

// --- orders and limits

const MANY = Array.from({ length: 200 }, (_, i) =>
  song(`song ${i}`, { plays: i % 3, tags: { artist: `Artist ${i % 5}`, album: `${i % 2}`, disc: 0, track: i } }),
);
const listOf = (
  order: string,
  rest: object = {},
  songs: readonly Facts[] = MANY,
  { now = NOW, seed = 'list' } = {},
): SongId[] =>
  songsFor(decodeRules({ all: [parseCondition('every song')], order: parseOrder(order), ...rest }), songs, {
    now,
    seed,
  });

t.test('an order puts first what it is called after', async (t) => {
  const orders: Readonly<Record<string, readonly string[]>> = {
    newest: [WAIT, ALONE, ORESUND],
    'most played': [ORESUND, WAIT, ALONE],
    'last heard': [ORESUND, WAIT, ALONE],
    'heard longest ago': [ALONE, WAIT, ORESUND],
    title: [WAIT, ALONE, ORESUND],
    'title descending': [ORESUND, ALONE, WAIT],
    'on a compilation first, year': [WAIT, ALONE, ORESUND],
  };
  for (const [order, titles] of Object.entries(orders))
    t.same(found(rulesOf({ all: [parseCondition('every song')], order: parseOrder(order) })), titles, order);
});

t.test('machines that know the songs in other orders list them alike', async (t) => {
  const shuffled = [...MANY].sort((a, b) => (a.id < b.id ? -1 : 1));
  for (const order of ['most played', 'random', 'newest', 'artist', 'genre', 'starred first, rating descending'])
    t.same(listOf(order, {}, shuffled), listOf(order), order);
});

t.test('a random order lasts for a day, and is another for each list', async (t) => {
  const today = listOf('random');
  t.same(listOf('random', {}, MANY, { now: NOW + 3_600_000 }), today);
  t.same([...today].sort(), MANY.map(({ id }) => id).sort(), 'each song once');
  for (const other of [{ now: NOW + DAY_MS }, { seed: 'another list' }]) {
    const places = listOf('random', {}, MANY, other).filter((id, i) => id === today[i]);
    t.ok(places.length < 10, 'hardly any song stands where it stood');
  }
  t.same(
    listOf('random', {}, MANY.slice(1)),
    today.filter((id) => id !== MANY[0]?.id),
    'a song that goes moves no other',
  );
});

t.test('songs of an artist stand album by album, in the order of each album', async (t) => {
  const numbers = listOf('artist').map((id) => MANY.findIndex((each) => each.id === id));
  t.same(numbers.slice(0, 5), [0, 10, 20, 30, 40]);
  t.same(numbers.slice(20, 22), [5, 15], 'the second album');
  t.equal(numbers[40], 6, 'the second artist');
});

t.test('equal songs go by their ids, in both directions', async (t) => {
  const ties = (descending: boolean): SongId[] =>
    songsFor(decodeRules({ all: [parseCondition('plays is 1')], order: [{ by: 'plays', descending }] }), MANY, {
      now: NOW,
      seed: '',
    });
  t.same(ties(false), [...ties(false)].sort());
  t.same(ties(true), ties(false));
});

t.test('a limit counts songs or a part of what was found, which is never nothing', async (t) => {
  t.same(listOf('most played', { limit: { songs: 3 } }), listOf('most played').slice(0, 3));
  t.equal(listOf('title', { limit: { percent: 10 } }).length, 20);
  t.equal(listOf('title', { limit: { percent: 1 } }, MANY.slice(0, 3)).length, 1);
  t.equal(listOf('title', { limit: { percent: 1 } }, []).length, 0);
});

// --- rules as data

const text = fc
  .string({ unit: 'grapheme', minLength: 1, maxLength: 20 })
  .filter((value) => value.trim() !== '' && !/[\p{Cc}\p{Cs}]/u.test(value));
const number = fc
  .oneof(fc.integer({ min: -1e9, max: 1e9 }), fc.double({ min: -1e6, max: 1e6, noNaN: true }))
  .map((value) => value + 0);
const day = fc.integer({ min: 0, max: 40_000 }).map((days) => new Date(days * DAY_MS).toISOString().slice(0, 10));
const days = fc.integer({ min: 0, max: 10_000 });
const rangeOf = <T extends string | number>(each: fc.Arbitrary<T>): fc.Arbitrary<T[]> =>
  fc.tuple(each, each).map(([a, b]) => (a <= b ? [a, b] : [b, a]));
const VALUES = {
  text: { is: text, isNot: text, contains: text, notContains: text, startsWith: text, endsWith: text },
  number: {
    is: number,
    isNot: number,
    moreThan: number,
    lessThan: number,
    atLeast: number,
    atMost: number,
    between: rangeOf(number),
  },
  date: { inTheLast: days, notInTheLast: days, before: day, since: day, between: rangeOf(day) },
  flag: { is: fc.boolean() },
  playlist: { is: text, isNot: text },
  library: { is: text, isNot: text },
};
const condition: fc.Arbitrary<Condition> = fc.constantFrom(...FIELD_NAMES).chain((field) => {
  const { kind, optional } = fieldOf(field);
  const values: Readonly<Record<string, fc.Arbitrary<unknown>>> = {
    ...VALUES[kind],
    ...(optional && { exists: fc.boolean() }),
  };
  return fc
    .constantFrom(...Object.keys(values))
    .chain((op) => (values[op] as fc.Arbitrary<unknown>).map((value) => ({ field, op, value }) as Condition));
});
const PLAIN = { noNullPrototype: true } as const;
const order: fc.Arbitrary<Order> = fc.oneof(
  fc.constant({ by: 'random', descending: false } as const),
  fc.record(
    {
      by: fc.constantFrom(...FIELD_NAMES.filter((name) => name !== 'playlist' && name !== 'library')),
      descending: fc.boolean(),
    },
    PLAIN,
  ),
);
const { group } = fc.letrec<{ group: Rule; rule: Rule }>((tie) => ({
  rule: fc.oneof({ maxDepth: 2 }, condition, tie('group')),
  group: fc
    .tuple(fc.constantFrom('all', 'any'), fc.array(tie('rule'), { minLength: 1, maxLength: 4 }))
    .map(([name, rules]) => ({ [name]: rules }) as unknown as Rule),
}));
const limit = fc.oneof(
  fc.constant(null),
  fc.record({ songs: fc.integer({ min: 1 }) }, PLAIN),
  fc.record({ percent: fc.integer({ min: 1, max: 100 }) }, PLAIN),
);
const rules = fc
  .tuple(group, fc.array(order, { minLength: 1, maxLength: 3 }), limit)
  .map(([rule, orders, most]) => ({ ...rule, order: orders, limit: most }) as unknown as Rules)
  .filter((each) => encode(each).byteLength <= SMART_RULES_BYTES_MAX);

t.test('all rules survive CBOR and JSON', async () => {
  await fc.assert(
    fc.property(rules, (each) => {
      assert.deepEqual(decodeRules(decode(encode(each), { bytesMax: VALUE_BYTES_MAX, code: 'BAD_OPERATION' })), each);
      assert.deepEqual(decodeRules(JSON.parse(JSON.stringify(each))), each);
    }),
  );
});

t.test('what is no rule is refused in one line that names it', async (t) => {
  const jazz = { field: 'genre', op: 'is', value: 'jazz' };
  const deep = (depth: number): object => (depth === 0 ? jazz : { all: [deep(depth - 1)] });
  t.ok(decodeRules(deep(SMART_DEPTH_MAX)));
  const wrong: readonly (readonly [value: unknown, named: RegExp])[] = [
    [undefined, /undefined/],
    [[jazz], /jazz/],
    [{}, /all or any/],
    [{ all: [] }, /at least one/],
    [{ all: [jazz], any: [jazz] }, /cannot be in the same group/],
    [deep(SMART_DEPTH_MAX + 1), /deep/],
    [{ all: Array(400).fill(jazz) }, /bytes/],
    [{ all: [{ ...jazz, field: 'constructor' }] }, /'constructor'.*title/],
    [{ all: [{ ...jazz, op: 'moreThan' }] }, /'moreThan'.*contains/],
    [{ all: [{ ...jazz, value: ' ' }] }, /genre is needs text/],
    [{ all: [{ ...jazz, value: 7n }] }, /7n/],
    [{ all: [{ field: 'codec', op: 'exists', value: true }] }, /'exists'/],
    [{ all: [{ field: 'year', op: 'is', value: Number.NaN }] }, /NaN/],
    [{ all: [{ field: 'year', op: 'between', value: [1999, 1990] }] }, /smaller one first/],
    [{ all: [{ field: 'added', op: 'since', value: '2023-02-29' }] }, /2023-02-29/],
    [{ all: [{ field: 'added', op: 'inTheLast', value: -1 }] }, /-1/],
    [{ all: [jazz], order: [] }, /order/],
    [{ all: [jazz], order: [{ by: 'playlist' }] }, /'playlist'/],
    [{ all: [jazz], limit: { songs: 0 } }, /limit/],
    [{ all: [jazz], limit: { songs: 1, percent: 1 } }, /limit/],
  ];
  for (const [value, named] of wrong)
    t.throws(() => decodeRules(value), { code: 'BAD_USAGE', message: named }, String(named));
});

t.test('the longest rules fit a register beside the longest names', async (t) => {
  const name = '語'.repeat(PLAYLIST_NAME_CHARACTERS_MAX);
  const profile = '語'.repeat(PROFILE_CHARACTERS_MAX) as Profile;
  const value = PLAYLIST.encode({
    profile,
    name,
    born: Number.MAX_SAFE_INTEGER,
    createdAt: Number.MAX_SAFE_INTEGER,
    rest: [Buffer.alloc(SMART_RULES_BYTES_MAX)],
  });
  t.ok(value.byteLength < VALUE_BYTES_MAX - 1_024, 'with room for what newer versions add');
});

t.test('rules of a newer version are refused by name, and survive a new name for their playlist', async (t) => {
  const newer = {
    all: [{ field: 'weather', op: 'is', value: 'calm' }],
    order: [{ by: 'title', descending: false }],
    minutes: 30,
  };
  t.throws(() => decodeRules(newer), { message: /this version does not support 'minutes'/ });
  t.throws(() => decodeRules({ all: newer.all }), { message: /this version does not support the field 'weather'/ });

  const { store, people, says } = peopleInMemory({ knowsSong: () => true, onError: (error) => t.fail(String(error)) });
  const id = contentId<PlaylistId>('calm');
  says(
    'b'.repeat(32) as typeof HERE,
    PLAYLIST_KEY.of({ playlist: id }),
    PLAYLIST.encode({ profile: profileNamed('Nora').profile, name: 'Calm', born: 1, createdAt: 1, rest: [newer] }),
  );
  await people.settled();
  await people.playlists.rename(id, 'Quiet');
  const written = [];
  for await (const operations of store.registers(PLAYLIST_KEY.of({ playlist: id }))) written.push(...operations);
  const mine = written.find(({ origin }) => origin === HERE);
  t.match(PLAYLIST.decode(mine?.value as Uint8Array), { name: 'Quiet', rest: [newer] });
});

t.test(
  'new rules keep what newer versions store beside them, and a machine of the first release passes them on',
  async (t) => {
    const { store, people, says } = peopleInMemory({
      knowsSong: () => true,
      onError: (error) => t.fail(String(error)),
    });
    const id = contentId<PlaylistId>('calm');
    const there = 'b'.repeat(32) as typeof HERE;
    const { profile } = profileNamed('Nora');
    const calm = { profile, name: 'Calm', born: 1, createdAt: 1 };
    says(there, PLAYLIST_KEY.of({ playlist: id }), PLAYLIST.encode({ ...calm, rest: [{ all: [] }, 'newer'] }));
    await people.settled();
    const rules = { all: [{ field: 'genre', op: 'is', value: 'jazz' }] };
    await people.playlists.changeRules(id, rules);
    const written = [];
    for await (const operations of store.registers(PLAYLIST_KEY.of({ playlist: id }))) written.push(...operations);
    const mine = PLAYLIST.decode(written.find(({ origin }) => origin === HERE)?.value as Uint8Array);
    t.same(mine, { ...calm, rest: [rules, 'newer'] });

    // The first release knows no rules. It renames a playlist by writing all other parts of the record as it read them.
    says(there, PLAYLIST_KEY.of({ playlist: id }), PLAYLIST.encode({ ...mine, name: 'Quiet' }));
    await people.settled();
    t.match(people.playlists.playlist(id), { shownName: 'Quiet', rules });
    await people.playlists.delete(id);
    await t.rejects(people.playlists.changeRules(id, rules), { code: 'NOT_FOUND' });
  },
);

t.test('each rule says how many songs it leaves, and in a group of alternatives how many it finds alone', async (t) => {
  const count = (rules: object): RuleCounts => {
    const counts = new RuleCounts(rulesOf(rules), 0);
    for (const each of LIBRARY) counts.look(each);
    return counts;
  };
  const any = [
    { field: 'year', op: 'lessThan', value: 1990 },
    { field: 'artist', op: 'contains', value: 'frost' },
  ];
  t.match(count({ any }), { left: [1, 2], fitting: 3, songs: 3 });
  t.match(count({ all: [{ field: 'plays', op: 'moreThan', value: 0 }, { any }] }), { left: [2, 1, 1], fitting: 2 });
  t.match(count({ all: [{ any }, { field: 'plays', op: 'is', value: 0 }] }), { left: [1, 2, 1], fitting: 1 });
});

// --- rules as words

t.test('every rule and every order can be typed again as it is written', async () => {
  await fc.assert(
    fc.property(condition, (each) => assert.deepEqual(parseCondition(conditionWords(each)), each)),
    { numRuns: trials(1_000) },
  );
  await fc.assert(
    fc.property(fc.array(order, { minLength: 1, maxLength: 3 }), (orders) =>
      assert.deepEqual(parseOrder(orderWords(orders as unknown as Rules['order'])), orders),
    ),
  );
});

t.test('common rules are written as people type them', async (t) => {
  const typed = [
    'genre is jazz',
    'artist contains lantern',
    'year from 1990 to 1999',
    'plays more than 3',
    'starred',
    'rating at least 4',
    'not heard for 60 days',
    'added in the last 30 days',
    'never played',
    'title is "not alone"',
  ];
  t.same(
    typed.map((each) => conditionWords(parseCondition(each))),
    typed,
  );
  const orders = ['newest', 'most played', 'random', 'artist', 'year', 'title', 'last heard', 'year descending, title'];
  t.same(
    orders.map((each) => orderWords(parseOrder(each))),
    orders,
  );
});

t.test('case, white space, units and other names for a field do not matter', async (t) => {
  const same: Readonly<Record<string, string>> = {
    ' Genre  IS  jazz ': 'genre is jazz',
    'not played in the last 2 weeks': 'not heard for 14 days',
    'never heard': 'never played',
    'duration more than 5 min': 'length more than 5:00',
    'length is 1:02:03': 'length is 3723 seconds',
    'size at least 1.5 GB': 'size at least 1500 MB',
    'title is "not alone"': 'title is "not alone"',
  };
  for (const [one, other] of Object.entries(same)) t.same(parseCondition(one), parseCondition(other), one);
});

t.test('an unknown rule is answered with what is possible', async (t) => {
  const answers: readonly (readonly [typed: string, answer: RegExp])[] = [
    ['', /starts with one of: title, artist/],
    ['gnre is jazz', /'gnre is jazz'.*genre/],
    ['year near 1990', /year from … to …/],
    ['heard for 60 days', /not heard for …/],
    ['length more than 5', /'5'.*minutes/],
    ['year is soon', /'soon'/],
    ['added since spring', /2024-12-31.*'spring'/],
  ];
  for (const [typed, answer] of answers)
    t.throws(() => parseCondition(typed), { code: 'BAD_USAGE', message: answer }, typed);
  t.throws(() => parseOrder('newest, best'), { code: 'BAD_USAGE', message: /'best'.*most played/ });
});

// --- Navidrome's files

const EVENING = `/* made by hand */
{
  "Name": "Évening – on the “Quay”",
  "comment": "Slow songs, // for the balcony",
  // either of these
  "any": [
    { "is": { "loved": true } },
    { "ALL": [{ "contains": { "title": "Café" } }, { "InTheRange": { "Year": [1981, "1990"] } }] }, // the old ones
  ],
  "sort": "-rating, title",
  "limit": 25,
}
`;
const EVENING_RULES = {
  any: [
    { field: 'starred', op: 'is', value: true },
    {
      all: [
        { field: 'title', op: 'contains', value: 'Café' },
        { field: 'year', op: 'between', value: [1981, 1990] },
      ],
    },
  ],
  order: [
    { by: 'rating', descending: true },
    { by: 'title', descending: false },
  ],
  limit: { songs: 25 },
};
const nsp = (file: object): Rules => readNsp(Buffer.from(JSON.stringify(file))).rules;

t.test('a smart playlist of Navidrome is read, however an editor saved it', async (t) => {
  const utf16 = Buffer.from(`\ufeff${EVENING}`, 'utf16le');
  const saved = {
    plainly: Buffer.from(EVENING),
    'with a byte-order mark': Buffer.from(`\ufeff${EVENING}`),
    'by Windows': Buffer.from(EVENING.replaceAll('\n', '\r\n')),
    'by an old Mac': Buffer.from(EVENING.replaceAll('\n', '\r')),
    'in UTF-16': utf16,
    'in UTF-16, the other way round': Buffer.from(utf16).swap16(),
  };
  t.throws(() => readNsp(Buffer.from('{"name":"Été","all":[]}', 'latin1')), /must be saved as UTF-8/);
  for (const [how, bytes] of Object.entries(saved)) {
    t.same(
      readNsp(bytes),
      { name: 'Évening – on the “Quay”', comment: 'Slow songs, // for the balcony', rules: EVENING_RULES },
      how,
    );
  }
});

t.test("each of Navidrome's operators keeps its meaning", async (t) => {
  const meant: readonly (readonly [rule: object, words: string])[] = [
    [{ is: { artist: 'Moth' } }, 'artist is Moth'],
    [{ is: { title: 1979 } }, 'title is 1979'],
    [{ isNot: { genre: 'Rock' } }, 'genre is not Rock'],
    [{ is: { genre: '' } }, 'without genre'],
    [{ gt: { playCount: -1 } }, 'plays more than -1'],
    [{ lt: { rating: 3 } }, 'rating less than 3'],
    [{ contains: { album: 'win' } }, 'album contains win'],
    [{ notContains: { album: 'win' } }, 'album does not contain win'],
    [{ startsWith: { album: 'win' } }, 'album starts with win'],
    [{ endsWith: { album: 'win' } }, 'album ends with win'],
    [{ inTheRange: { bitrate: [128, 256] } }, 'bitrate from 128 to 256'],
    [{ inTheRange: { dateLoved: ['2024-01-01', '2024-01-31'] } }, 'starred from 2024-01-01 to 2024-01-31'],
    [{ before: { dateAdded: '2024-01-01' } }, 'added before 2024-01-01'],
    [{ after: { dateAdded: '2024-01-01' } }, 'added since 2024-01-01'],
    [{ after: { year: 1990 } }, 'year more than 1990'],
    [{ inTheLast: { lastPlayed: '30' } }, 'heard in the last 30 days'],
    [{ notInTheLast: { lastPlayed: 30 } }, 'not heard for 30 days'],
    [{ isMissing: { composer: true } }, 'without composer'],
    [{ isPresent: { composer: true } }, 'with composer'],
    [{ isPresent: { lyrics: false } }, 'without lyrics'],
    [{ isNot: { loved: 'true' } }, 'not starred'],
    [{ is: { missing: false } }, 'every song'],
    [{ inPlaylist: { path: '../lists/Morning Bus.m3u8' } }, 'in playlist Morning Bus'],
    [{ notInPlaylist: { id: 'Morning Bus.nsp' } }, 'not in playlist Morning Bus'],
  ];
  for (const [rule, words] of meant) {
    const read = nsp({ all: [rule] });
    t.equal(conditionWords(('all' in read ? read.all[0] : undefined) as Condition), words, JSON.stringify(rule));
  }
});

t.test('order and limit follow the defaults of Navidrome', async (t) => {
  const all = [{ is: { loved: true } }];
  const orders: readonly (readonly [file: object, words: string])[] = [
    [{}, 'title'],
    [{ order: 'desc' }, 'title descending'],
    [{ sort: '-year,+rating', order: 'DESC' }, 'year, rating descending'],
    [{ sort: 'random', order: 'desc' }, 'random'],
  ];
  for (const [file, words] of orders) t.equal(orderWords(nsp({ all, ...file }).order), words, JSON.stringify(file));
  const limits: readonly (readonly [file: object, limit: Rules['limit']])[] = [
    [{}, null],
    [{ limit: 0 }, null],
    [{ limit: -1 }, null],
    [{ limit: 5, limitPercent: 10 }, { songs: 5 }],
    [{ limitPercent: 10 }, { percent: 10 }],
    [{ limitPercent: 250 }, { percent: 100 }],
  ];
  for (const [file, limit] of limits) t.same(nsp({ all, ...file }).limit, limit, JSON.stringify(file));
});

/** Fields that Navidrome documents and songs here do not have. */
const STRANGE = [
  ...[
    'date',
    'originalyear',
    'originaldate',
    'releaseyear',
    'releasedate',
    'discsubtitle',
    'albumcomment',
    'catalognumber',
  ],
  ...[
    'daterated',
    'averagerating',
    'albumdateloved',
    'albumdaterated',
    'artistrating',
    'artistdateloved',
    'artistdaterated',
  ],
];

t.test('fields that songs here do not have are all named in one answer', async (t) => {
  const all = [...STRANGE, 'weather'].map((field) => ({ is: { [field]: 1 } }));
  t.throws(() => nsp({ all, sort: 'date,-label' }), {
    code: 'BAD_USAGE',
    message: `this playlist uses unsupported fields: ${[...STRANGE, 'weather', 'label'].join(', ')}`,
  });
});

t.test("Navidrome's libraries are neither imported nor exported, and the error says what to do", async (t) => {
  t.throws(() => nsp({ all: [{ is: { loved: true } }, { any: [{ is: { library_id: 2 } }] }] }), {
    code: 'BAD_USAGE',
    message: /remove library_id from the file and add a library rule/,
  });
  t.throws(() => toNsp(rulesOf({ all: [parseCondition('library is Kids')] }), 'Quay'), {
    code: 'BAD_USAGE',
    message: /Navidrome has its own library IDs; remove it, or export as M3U/,
  });
});

t.test('a library rule knows a library by any spelling, and Music and Books in Spanish too', async (t) => {
  const songs = [
    song('Rock'),
    song('Novel', { libraries: [BOOKS] }),
    song('Carol', { libraries: [libraryIdOf('Niños'), libraryIdOf('Christmas')] }),
  ];
  const fitting = (words: string): string[] => {
    const selection = new Selection(rulesOf({ all: [parseCondition(words)] }), { now: NOW, seed: '' });
    return songs.filter((facts) => selection.fits(facts)).map(({ file }) => file.tags.title);
  };
  t.same(fitting('library is Música'), ['Rock']);
  t.same(fitting('Library is libros'), ['Novel']);
  t.same(fitting('library is NINOS'), ['Carol']);
  t.same(fitting('library is not christmas'), ['Rock', 'Novel']);
  t.same(fitting('library is Gone'), []);
  t.throws(() => parseOrder('library'), { code: 'BAD_USAGE' });
});

t.test('a mistake in a file is named with its place', async (t) => {
  const all = [{ is: { loved: true } }];
  t.throws(() => readNsp(Buffer.from('/* one\ntwo */\n{ "all": [\n  { "is" { "loved": true } }\n] }')), {
    message: /line 4$/,
  });
  const mistakes: readonly (readonly [file: object, named: RegExp])[] = [
    [{}, /all or any/],
    [{ all, any: all }, /cannot both be at the top level/],
    [{ all, order: 'up' }, /asc or desc.*'up'/],
    [{ all, limit: 'many' }, /limit/],
    [{ all: [{ near: { year: 1990 } }] }, /near cannot be used with year/],
    [{ all: [{ contains: { loved: true } }] }, /contains cannot be used with loved/],
    [{ all: [{ is: { title: 'a', album: 'b' } }] }, /takes one field/],
    [{ all: [{ before: { dateadded: '01/02/2024' } }] }, /dateadded.*'01\/02\/2024'/],
    [{ all: [{ inPlaylist: { id: 'dVX0hgcj4JJFjTs66xpEqI' } }] }, /dVX0hgcj4JJFjTs66xpEqI.*path/],
  ];
  for (const [file, named] of mistakes) t.throws(() => nsp(file), { code: 'BAD_USAGE', message: named }, String(named));
  t.throws(() => readNsp(Buffer.alloc(NSP_BYTES_MAX + 1, ' ')), { code: 'BAD_USAGE', message: /KiB/ });
});

t.test('a Navidrome file with deep nesting or objects in odd places is refused as bad input', async (t) => {
  const rule = '{"is":{"title":"a"}}';
  const groups = (depth: number): string => `${'{"all":['.repeat(depth)}${rule}${']}'.repeat(depth)}`;
  t.ok(readNsp(Buffer.from(groups(SMART_DEPTH_MAX))));
  t.ok(readNsp(Buffer.from(`{"name":"${'['.repeat(100)}","all":[${rule}]}`)), 'brackets in a string do not count');
  const odd = [`${'['.repeat(20_000)}${']'.repeat(20_000)}`, '{"toString":1}', '[{"toString":1}]'];
  const files = odd.flatMap((value) => [
    ...['sort', 'order', 'offset', 'limit', 'limitPercent'].map((key) => `{"all":[${rule}],"${key}":${value}}`),
    ...['loved', 'title', 'year', 'dateadded'].map((field) => `{"all":[{"is":{"${field}":${value}}}]}`),
  ]);
  for (const file of [groups(5_000), ...files])
    t.throws(() => readNsp(Buffer.from(file)), { code: 'BAD_USAGE' }, file.slice(0, 60));
});

t.test('what is written for Navidrome gives the same rules when it is read', async (t) => {
  const isKnownThere = (each: Rules): boolean => !/"skips"|"files"|"library"|"by":"clean"/.test(JSON.stringify(each));
  await fc.assert(
    fc.property(rules.filter(isKnownThere), (each) =>
      assert.deepEqual(readNsp(Buffer.from(toNsp(each, 'Quay'))), { name: 'Quay', comment: '', rules: each }),
    ),
    { numRuns: trials(500) },
  );
  t.throws(() => toNsp(rulesOf({ all: [parseCondition('skips is 0')] }), 'Quay'), {
    code: 'BAD_USAGE',
    message: /skips/,
  });
});

t.test('a rule about a genre also covers its bracketed forms', async (t) => {
  const songs = ['Blues', 'Blues (Delta)', 'Blues Rock'].map((name) => song(name, { tags: { genre: [name] } }));
  const fitting = (op: 'is' | 'isNot', value: string): string[] => {
    const selection = new Selection(rulesOf({ all: [{ field: 'genre', op, value }] }), { now: NOW, seed: '' });
    return songs.filter((facts) => selection.fits(facts)).map(({ file }) => file.tags.title);
  };
  t.same(fitting('is', 'blues'), ['Blues', 'Blues (Delta)']);
  t.same(fitting('is', 'Blues (Delta)'), ['Blues (Delta)']);
  t.same(fitting('isNot', 'Blues'), ['Blues Rock']);
});
