// What people make: that values survive the way into a key and back, that every peer merges the same registers into the same view,
// and that the index kept step by step is the one built at once.
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import t, { type Test } from 'tap';
import { encode } from '../../../lib/codec.ts';
import {
  type DeviceId,
  type ItemId,
  type PeerId,
  type PlayId,
  type PlaylistId,
  randomHalfId,
  randomId,
  type SongId,
} from '../../../lib/ids.ts';
import {
  KEY_BYTES_MAX,
  PLAYLIST_ITEMS_MAX,
  POSITION_CHARACTERS_MAX,
  PROFILE_CHARACTERS_MAX,
  QUEUE_WINDOW_SONGS_MAX,
  VALUE_BYTES_MAX,
} from '../../../lib/limits.ts';
import type { Operation } from '../../../lib/protocol/operation.ts';
import { comparable } from '../../../lib/typed-names.ts';
import { CORRECTION_KEY, encodeCorrection } from '../../../peer/user-data/correction-records.ts';
import { MARK, MARK_KEYS, RATING, type Thing } from '../../../peer/user-data/mark-records.ts';
import { HISTORY, HISTORY_KEY } from '../../../peer/user-data/history.ts';
import { newest } from '../../../peer/user-data/base/merge.ts';
import { openPeople, type People, type PeopleOptions } from '../../../peer/user-data/user-data.ts';
import { place } from '../../../peer/user-data/playlists/placing.ts';
import { decodePlay, encodePlay, PLAY_KEY, SKIP_KEY } from '../../../peer/user-data/play-records.ts';
import { timesHeard } from '../../../peer/user-data/play.ts';
import { mergeItem, mergePlaylist } from '../../../peer/user-data/playlists/playlist.ts';
import { shownNames } from '../../../peer/user-data/playlists/playlist-names.ts';
import { ITEM, ITEM_KEY, PLAYLIST, PLAYLIST_KEY } from '../../../peer/user-data/playlists/playlist-records.ts';
import { isPosition, type Position, positionsBetween } from '../../../peer/user-data/playlists/position.ts';
import {
  decodeProfile,
  PROFILE,
  type Profile,
  PROFILE_KEY,
  profileNamed,
} from '../../../peer/user-data/base/profile.ts';
import { queueKey, queues } from '../../../peer/user-data/queues/queues.ts';
import { SESSION } from '../../../peer/user-data/queues/session-record.ts';
import { Summaries } from '../../../peer/user-data/summaries.ts';
import { OperationStore } from '../../../storage/operation-store.ts';
import { albumFiles, libraryWith } from '../../fixtures/parts/library.ts';
import { HERE, peopleInMemory, type PeopleInMemory } from '../../fixtures/parts/people.ts';
import { operationOf, Registers, type Written } from '../../fixtures/registers.ts';
import { openReplica } from '../../fixtures/replica.ts';
import { effort } from '../../fixtures/effort.ts';

const peerId = (digit: string): PeerId => digit.repeat(32) as PeerId;
const songId = (digit: string): SongId => digit.repeat(32) as SongId;
const itemId = (digit: string): ItemId => digit.repeat(16) as ItemId;
const playlistId = (digit: string): PlaylistId => digit.repeat(32) as PlaylistId;
const position = (text: string): Position => text as Position;
const [ANN, BEN, CAT] = [peerId('a'), peerId('b'), peerId('c')] as const;
const [ONE, TWO, THREE] = [songId('1'), songId('2'), songId('3')] as const;
const { profile: NORA, name: NORA_NAME } = profileNamed('Nora');
const DEVICE = 'd'.repeat(32) as DeviceId;
const songThing = (id: SongId): Thing => ({ what: 'song', id });
const ONE_SONG = songThing(ONE);

const READ_ONLY: Omit<PeopleOptions, 'store' | 'onError'> = {
  self: HERE,
  knowsSong: () => true,
  write: () => Promise.reject(new Error('nobody writes here')),
  lamport: () => 0,
  wall: () => 0,
  onChange: () => undefined,
};

// --- names and keys

/** What people make, over a replica that nobody hears; every song is known. */
async function openReplicated(t: Test) {
  const { store, replica } = await openReplica(t, OperationStore);
  const people = openPeople({
    self: HERE,
    store,
    knowsSong: () => true,
    write: async (changes) => {
      await replica.write(changes);
      return 'local only';
    },
    lamport: () => replica.clock.time,
    wall: () => 1e12,
    onError: (error) => t.fail(String(error)),
    onChange: () => undefined,
  });
  replica.listen({ changed: (changes) => people.refresh(changes.map(({ after }) => after)) });
  people.load();
  return { store, replica, people };
}

t.test('what was deleted stays deleted when its deleter comes back with an old disk and edits it', async (t) => {
  const { store, replica, people } = await openReplicated(t);
  const who = profileNamed('nora');
  const [kept, deleted] = [
    await people.playlists.create(who, { name: 'kept', songs: [ONE, TWO] }),
    await people.playlists.create(who, { name: 'deleted', songs: [ONE] }),
  ];
  const [gone, moved] = kept.items as [ItemId, ItemId];
  const of = async (key: string): Promise<Operation> =>
    (await store.held([{ origin: replica.self, key }]))[0] as Operation;
  const before = [
    await of(PLAYLIST_KEY.of({ playlist: deleted.id })),
    await of(ITEM_KEY.of({ playlist: kept.id, item: gone })),
  ];
  await people.playlists.delete(deleted.id);
  await people.playlists.remove(kept.id, [gone]);
  // what the old disk still shows is edited: the tombstones lie in the registers that the edits overwrite
  await replica.write(before.map(({ key, value }) => ({ key, value })));
  await people.settled();
  t.same(
    [...people.playlists.all()].map(({ name }) => name),
    ['kept'],
  );
  t.same(
    people.playlists.storedItems(kept.id).map(({ id }) => id),
    [moved],
  );
  const fresh = openIndex(store, t);
  fresh.load();
  await fresh.settled();
  t.same(
    [...fresh.playlists.all()].map(({ name }) => name),
    ['kept'],
  );
  t.same(
    fresh.playlists.storedItems(kept.id).map(({ id }) => id),
    [moved],
    'and when all is read anew',
  );
});

t.test(
  'plays are counted from where the last start ended, whoever wrote them since, and anew when operations are gone',
  async (t) => {
    const { store, replica } = await openReplica(t, OperationStore);
    let read = 0;
    const counting: PeopleOptions['store'] = {
      held: (registers: Parameters<typeof store.held>[0]) => store.held(registers),
      async *registers(prefix) {
        for await (const some of store.registers(prefix)) {
          if (prefix.startsWith('play/')) read += some.length;
          yield some;
        }
      },
    };
    let vectors = () => replica.origins;
    const options = {
      ...READ_ONLY,
      store: counting,
      summaries: new Summaries({ store, vectors: () => vectors() }),
      onError: (error: unknown) => t.fail(String(error)),
    };
    const play = (song: SongId) => ({
      key: PLAY_KEY.of({ profile: NORA, song, play: randomHalfId<PlayId>() }),
      value: encodePlay({ at: 5, listenedMs: 1 }),
    });
    const counted = async (): Promise<[times: readonly (number | undefined)[], read: number]> => {
      read = 0;
      const people = openPeople(options);
      people.load();
      await people.settled();
      const times = people.plays.ofAll();
      return [[ONE, TWO].map((song) => times.get(song)), read];
    };
    await replica.write(Array.from({ length: 50 }, () => play(ONE)));
    t.same(await counted(), [[50, undefined], 50], 'the first start reads all');
    t.same(await counted(), [[50, undefined], 0], 'the next one reads none');
    await replica.write([play(TWO), play(TWO)]);
    t.same(await counted(), [[50, 2], 2], 'but what was written since');
    await replica.write([
      { key: HISTORY_KEY.of({ profile: NORA }), value: HISTORY.encode({ counts: true, clearedAt: 5, rest: [] }) },
    ]);
    t.same(await counted(), [[undefined, undefined], 52], 'a history that is cleared');
    t.same(await counted(), [[undefined, undefined], 0], 'is still cleared at the next start');
    await replica.write([play(TWO)]);
    t.same(await counted(), [[undefined, undefined], 3], 'also for a play that comes late');
    vectors = () => new Map();
    t.same(await counted(), [[undefined, undefined], 53], 'sums of what is gone do not count');
  },
);

t.test('what two keyboards type for one name is one profile', async (t) => {
  const typed = ['Zoë', 'zoë', '  ZOE\u0308 ', 'zoe\u0308'];
  t.equal(new Set(typed.map((text) => profileNamed(text).profile)).size, 1);
  t.equal(profileNamed('Big\t  Anna').name, 'Big Anna');
  t.not(profileNamed('anna').profile, profileNamed('ann').profile);
  for (const text of [
    '',
    ' \t ',
    'a\0b',
    'a\x1b[2J',
    '\ud800',
    '\uffff',
    'x'.repeat(PROFILE_CHARACTERS_MAX + 1),
    'x'.repeat(1e6),
    'İ'.repeat(PROFILE_CHARACTERS_MAX),
  ]) {
    t.throws(() => profileNamed(text), { code: 'BAD_USAGE' }, JSON.stringify(text.slice(0, 40)));
  }
});

const anyText = fc.oneof(
  fc.string({ unit: 'binary', maxLength: 40 }),
  fc.string({ unit: fc.constantFrom('a', 'B', ' ', '/', '%', '2', 'f', 'é', 'İ', '🎵'), maxLength: 20 }),
);
const anyName = anyText.filter((text) => {
  try {
    return profileNamed(text).profile.length > 0;
  } catch {
    return false;
  }
});

t.test('every profile has one form in keys, which is read back, parts no key and fits', async (t) => {
  await fc.assert(
    fc.property(anyName, (text) => {
      const { profile } = profileNamed(text);
      const again = profileNamed(profile);
      const key = PROFILE_KEY.of({ profile });
      return (
        again.profile === profile &&
        again.name === profile &&
        PROFILE_KEY.parse(key)?.profile === profile &&
        key.split('/').length === 2 &&
        !key.includes('\0')
      );
    }),
    { numRuns: effort({ short: 750, long: 30_000 }), seed: 7 },
  );
  for (const sign of ['x', '/', '%', '雨', 'ￆ', '🎵', '\u{10fffd}']) {
    const { profile } = profileNamed(sign.repeat(PROFILE_CHARACTERS_MAX / sign.length));
    for (const key of [
      PLAY_KEY.of({ profile, song: ONE, play: randomHalfId<PlayId>() }),
      MARK_KEYS.rating.of({ profile, what: 'artist', id: `ar-${ONE}` }),
      queueKey({ profile, device: DEVICE }),
    ]) {
      t.ok(Buffer.byteLength(key) <= KEY_BYTES_MAX, `${JSON.stringify(sign)}: ${Buffer.byteLength(key)} bytes`);
    }
  }
  for (const key of [
    'profile/Anna',
    'profile/an%6ea',
    'profile/%2f',
    'profile/%',
    'profile/a%20b',
    'profile/',
    'profile/a/b',
    'profile/🎵',
    `profile/${'x'.repeat(33)}`,
  ]) {
    t.equal(PROFILE_KEY.parse(key)?.profile, undefined, `${key} is no key of ours`);
  }
});

t.test('keys are read back, and others of their kind are not', async (t) => {
  const [playlist, item, play] = [randomId<PlaylistId>(), randomHalfId<ItemId>(), randomHalfId<PlayId>()];
  t.same(PLAYLIST_KEY.parse(PLAYLIST_KEY.of({ playlist })), { playlist });
  t.same(ITEM_KEY.parse(ITEM_KEY.of({ playlist, item })), { playlist, item });
  for (const thing of [
    { what: 'song', id: ONE },
    { what: 'album', id: `al-${ONE}` },
    { what: 'artist', id: `ar-${ONE}` },
  ] as const) {
    t.same(MARK_KEYS.star.parse(MARK_KEYS.star.of({ profile: NORA, ...thing })), { profile: NORA, ...thing });
    t.equal(MARK_KEYS.star.parse(MARK_KEYS.rating.of({ profile: NORA, ...thing })), undefined);
  }
  t.same(PLAY_KEY.parse(PLAY_KEY.of({ profile: NORA, song: ONE, play })), { profile: NORA, song: ONE, play });
  const parseQueueKey = (key: string) =>
    key.startsWith('session/') ? queues.registers['session']?.parts(key) : undefined;
  t.same(parseQueueKey(queueKey({ profile: NORA, device: DEVICE })), { profile: NORA, device: DEVICE });
  const parseStarKey = (key: string) => MARK_KEYS.star.parse(key);
  for (const parse of [PLAYLIST_KEY.parse, ITEM_KEY.parse, parseStarKey, PLAY_KEY.parse, parseQueueKey]) {
    for (const key of [
      '',
      'star',
      `star/nora/album/${ONE}`,
      `star/nora/song/${ONE}/x`,
      'playlist/x',
      `playlist/${ONE}/x`,
      `item/${ONE}`,
      `item/${ONE}/${ONE}`,
      `play/nora/${ONE}`,
      `session/nora/x`,
    ]) {
      t.equal(parse(key), undefined, `${parse.name} ${key}`);
    }
  }
});

t.test('values are read back with what a newer version added, and junk is refused', async (t) => {
  const rest = [{ mood: 'blue' }, 7];
  const playlist = { profile: NORA, name: 'Mix', born: 5, createdAt: 1e12, rest };
  const item = { song: ONE, position: position('a0'), addedAt: 1e12, rest };
  const session = { songs: [ONE, TWO], index: 1, positionMs: 5_000, playing: true, at: 1e12, rest };
  t.same(PLAYLIST.decode(PLAYLIST.encode(playlist)), playlist);
  t.same(ITEM.decode(ITEM.encode(item)), item);
  t.same(SESSION.decode(SESSION.encode(session)), session);
  t.same(MARK.decode(MARK.encode({ number: 1e12, rest })), { number: 1e12, rest });
  t.same(RATING.decode(MARK.encode({ number: 4, rest })), { number: 4, rest });
  t.same(decodePlay(encodePlay({ at: 1e12, listenedMs: 3 })), { at: 1e12, listenedMs: 3 });
  t.equal(decodeProfile(NORA, PROFILE.encode({ name: 'NORA' })), 'NORA');
  const longest = { ...session, songs: Array.from({ length: QUEUE_WINDOW_SONGS_MAX }, () => ONE), rest: [] };
  t.ok(SESSION.encode(longest).byteLength < VALUE_BYTES_MAX - 1_024, 'the longest queue leaves room');
  const bad = { code: 'BAD_OPERATION' };
  t.throws(() => decodeProfile(NORA, PROFILE.encode({ name: 'Anna' })), bad, 'nobody is shown under another name');
  t.throws(() => decodeProfile(NORA, PROFILE.encode({ name: ' nora' })), bad);
  for (const wrong of [
    { profile: 'Nora' as Profile },
    { name: '' },
    { name: ' x' },
    { name: 'x'.repeat(200) },
    { born: -1 },
    { createdAt: Number.NaN },
  ])
    t.throws(() => PLAYLIST.decode(PLAYLIST.encode({ ...playlist, ...wrong })), bad);
  for (const wrong of [
    '',
    'a',
    '!',
    'a0!',
    'a00',
    'b0',
    `A${'0'.repeat(26)}`,
    'a0'.padEnd(POSITION_CHARACTERS_MAX + 1, '1'),
    'é0',
  ])
    t.throws(() => ITEM.decode(ITEM.encode({ ...item, position: position(wrong) })), bad, wrong.slice(0, 30));
  for (const wrong of [
    { index: 2 },
    { index: -1 },
    { playing: 1 as never },
    { songs: Array.from({ length: QUEUE_WINDOW_SONGS_MAX + 1 }, () => ONE) },
  ])
    t.throws(() => SESSION.decode(SESSION.encode({ ...session, ...wrong })), bad);
  for (const rating of [0, 6, 2.5]) t.throws(() => RATING.decode(MARK.encode({ number: rating, rest: [] })), bad);
  for (const read of [PLAYLIST.decode, ITEM.decode, SESSION.decode, MARK.decode, decodePlay]) {
    for (const junk of [
      Buffer.from([0xff]),
      encode(null),
      encode([]),
      encode({ a: 1 }),
      Buffer.alloc(VALUE_BYTES_MAX + 1),
    ])
      t.throws(() => read(junk), bad);
  }
});

// --- positions

t.test('wherever something is put, it stands there, also between equals', async () => {
  await fc.assert(
    fc.property(
      fc.array(fc.record({ at: fc.nat(30), count: fc.integer({ min: 1, max: 4 }), twin: fc.boolean() }), {
        maxLength: 40,
      }),
      (steps) => {
        let items: { id: ItemId; position: Position }[] = [];
        for (const { at, count, twin } of steps) {
          const ids = Array.from({ length: count }, () => randomHalfId<ItemId>());
          const { positions, moved } = place(items, at, { count });
          const placed = items.map((item) => ({ ...item, position: moved.get(item.id) ?? item.position }));
          const wanted = [...items.slice(0, at).map(({ id }) => id), ...ids, ...items.slice(at).map(({ id }) => id)];
          items = [...placed, ...ids.map((id, i) => ({ id, position: positions[i] as Position }))].sort((a, b) =>
            a.position < b.position || (a.position === b.position && a.id < b.id) ? -1 : 1,
          );
          if (items.map(({ id }) => id).join() !== wanted.join() || !items.every((item) => isPosition(item.position)))
            return false;
          // somebody else put one at the same place at the same time
          if (twin && items.length > 0) {
            const { position } = items[Math.min(at, items.length - 1)] as (typeof items)[number];
            items = [...items, { id: randomHalfId<ItemId>(), position }].sort((a, b) =>
              a.position < b.position || (a.position === b.position && a.id < b.id) ? -1 : 1,
            );
          }
        }
        return true;
      },
    ),
    { numRuns: effort({ short: 125, long: 5_000 }), seed: 3 },
  );
});

t.test(
  'a gap that is used again and again moves nobody for a long time, and then everybody gets a fresh position',
  async (t) => {
    let items = positionsBetween(null, null, 3)?.map((position, i) => ({ id: itemId(String(i)), position })) ?? [];
    let rounds = 0;
    let moved = 0;
    while (moved === 0 && rounds < 5_000) {
      const placing = place(items, 1, { count: 1 });
      moved = placing.moved.size;
      const [first, ...others] = items.map((item) => ({
        ...item,
        position: placing.moved.get(item.id) ?? item.position,
      }));
      items = [
        first,
        { id: (rounds + 16).toString(16).padStart(16, '0'), position: placing.positions[0] },
        ...others,
      ].slice(0, 3) as typeof items;
      rounds += 1;
    }
    t.ok(rounds > 300, `${rounds} inserts`);
    t.ok(
      items.every(({ position }) => position.length < 8),
      'short again',
    );
    t.same(
      items.map(({ position }) => position),
      items.map(({ position }) => position).sort(),
      'and in order',
    );
    t.equal(new Set(items.map(({ position }) => position)).size, 3);
    const twins = ['a0', 'a1', 'a1', 'a1', 'a2'].map((text, i) => ({
      id: itemId(String(i)),
      position: position(text),
    }));
    t.same(
      [...place(twins, 2, { count: 1 }).moved.keys()],
      [itemId('2'), itemId('3')],
      'between equals only those behind the gap move',
    );
    t.equal(positionsBetween(position('a1'), position('a1'), 1), undefined);
    t.equal(positionsBetween(position('a2'), position('a1'), 1), undefined);
    t.ok(isPosition('a0') && isPosition('Zz') && isPosition('b00') && isPosition(`z${'z'.repeat(26)}`));
    const ends = [
      { id: itemId('1'), position: position(`A${'0'.repeat(25)}1`) },
      { id: itemId('2'), position: position(`z${'z'.repeat(26)}`) },
    ];
    for (const at of [0, 1, 2])
      t.ok(place(ends, at, { count: 2 }).positions.every(isPosition), 'also beyond the smallest and the greatest');
  },
);

// --- merging

const SOME_POSITIONS = ['a0', 'a1', 'a1V', 'Zz'];
const NAMES = ['mix', 'Mix', 'mix-2', 'rain'];
const PROFILES = ['nora', 'anna/b'].map((name) => profileNamed(name).profile);

/** Any write that a peer of this version, of a newer one, or a hostile one may make. */
const anyWrite: fc.Arbitrary<Omit<Written, 'lamport'>> = fc
  .record({
    origin: fc.constantFrom(ANN, BEN, CAT),
    kind: fc.constantFrom(
      'profile',
      'playlist',
      'item',
      'star',
      'rating',
      'hidden',
      'correction',
      'play',
      'skip',
      'session',
      'other',
    ),
    what: fc.constantFrom('value', 'value', 'value', 'tombstone', 'junk'),
    profile: fc.constantFrom(...PROFILES),
    digit: fc.constantFrom('1', '2'),
    other: fc.constantFrom('1', '2'),
    name: fc.constantFrom(...NAMES),
    place: fc.constantFrom(...SOME_POSITIONS),
    number: fc.integer({ min: 1, max: 5 }),
    rest: fc.constantFrom([], ['new']),
  })
  .map(({ origin, kind, what, profile, digit, other, name, place, number, rest }) => {
    const song = songId(digit);
    const thing = [
      { what: 'song', id: song },
      { what: 'album', id: `al-${song}` },
      { what: 'artist', id: `ar-${song}` },
    ][number % 3] as Thing;
    const [key, value] = {
      profile: [PROFILE_KEY.of({ profile }), PROFILE.encode({ name: number > 2 ? profile : profile.toUpperCase() })],
      playlist: [
        PLAYLIST_KEY.of({ playlist: playlistId(digit) }),
        PLAYLIST.encode({ profile, name, born: number, createdAt: number, rest }),
      ],
      item: [
        ITEM_KEY.of({ playlist: playlistId(digit), item: itemId(other) }),
        ITEM.encode({ song: songId(String(number)), position: position(place), addedAt: number, rest }),
      ],
      star: [MARK_KEYS.star.of({ profile, ...thing }), MARK.encode({ number, rest })],
      rating: [MARK_KEYS.rating.of({ profile, ...thing }), MARK.encode({ number, rest })],
      play: [
        PLAY_KEY.of({ profile, song, play: other.repeat(16) as PlayId }),
        encodePlay({ at: number, listenedMs: number }),
      ],
      hidden: [MARK_KEYS.hidden.of({ profile, ...thing }), MARK.encode({ number, rest: [name, ...rest] })],
      correction: [
        CORRECTION_KEY.of({ song, field: other === '1' ? 'title' : 'year' }),
        encodeCorrection({ value: other === '1' ? name : number, by: profile, at: number, rest }),
      ],
      skip: [
        SKIP_KEY.of({ profile, song, play: other.repeat(16) as PlayId }),
        encodePlay({ at: number, listenedMs: number }),
      ],
      session: [
        queueKey({ profile, device: DEVICE }),
        SESSION.encode({ songs: [song], index: 0, positionMs: number, playing: true, at: number, rest }),
      ],
      other: [`star/${profile}/album/${song}`, encode(number)],
    }[kind] as [string, Uint8Array];
    return { origin, key, value: what === 'tombstone' ? null : what === 'junk' ? encode(['?', number]) : value };
  });

/** Everything that is shown, of every kind. */
async function seen(people: People): Promise<unknown> {
  await people.settled();
  return people.shown;
}

const openIndex = (store: PeopleOptions['store'], t: Test): People =>
  openPeople({ ...READ_ONLY, store, onError: (error) => t.fail(String(error)) });

const loaded = async (store: Registers, t: Test): Promise<unknown> => {
  const people = openIndex(store, t);
  people.load();
  return seen(people);
};

const stamped = (writes: readonly Omit<Written, 'lamport'>[]): Operation[] =>
  writes.map((write, i) => operationOf({ ...write, lamport: i + 1 }));

t.test('the index that follows every change is the one that is built from the registers at once', async (t) => {
  let shown = 0;
  await fc.assert(
    fc.property(
      fc.array(
        fc.record({
          writes: fc.array(anyWrite, { minLength: 1, maxLength: 6 }),
          then: fc.constantFrom('go on', 'wait', 'load'),
        }),
        { maxLength: 12 },
      ),
      fc.integer({ min: 1, max: 5 }),
      fc.gen(),
      async (steps, rowsAtOnce, gen) => {
        const store = new Registers({ rowsAtOnce });
        const people = openIndex(store, t);
        people.load();
        const operations = stamped(steps.flatMap(({ writes }) => writes));
        // what came late is applied late
        const mixed = gen(fc.shuffledSubarray, operations, { minLength: operations.length });
        for (const { writes, then } of steps) {
          people.refresh(store.apply(mixed.splice(0, writes.length)));
          if (then === 'load') people.load();
          if (then === 'wait') await people.settled();
        }
        const step = await seen(people);
        shown += people.playlists.all().length;
        assert.deepEqual(step, await loaded(store, t));
      },
    ),
    { numRuns: effort({ short: 100, long: 4_000 }), seed: 11 },
  );
  t.ok(shown > 25, `${shown} playlists were shown in all, so this was no comparison of nothings`);
});

t.test('peers that got the same operations, in whatever order, show the same', async (t) => {
  await fc.assert(
    fc.property(fc.array(anyWrite, { maxLength: 40 }), fc.gen(), async (writes, gen) => {
      const operations = stamped(writes);
      const [one, other] = [new Registers(), new Registers({ rowsAtOnce: 3 })];
      one.apply(operations);
      other.apply(gen(fc.shuffledSubarray, operations, { minLength: operations.length }));
      assert.deepEqual(await loaded(one, t), await loaded(other, t));
    }),
    { numRuns: effort({ short: 75, long: 3_000 }), seed: 12 },
  );
});

t.test('a merge does not mind in which order the winners lie', async () => {
  await fc.assert(
    fc.property(fc.array(anyWrite, { minLength: 1, maxLength: 20 }), fc.gen(), (writes, gen) => {
      const store = new Registers();
      const operations = stamped(writes);
      store.apply(operations);
      for (const key of new Set(operations.map((operation) => operation.key))) {
        const winners = store.winners(key);
        const mixed = gen(fc.shuffledSubarray, [...winners], { minLength: winners.length });
        for (const merge of [
          mergePlaylist,
          mergeItem,
          timesHeard,
          (all: readonly Operation[]) => newest(all, MARK.decode),
        ]) {
          assert.deepEqual(merge(winners), merge(mixed));
        }
      }
    }),
    { numRuns: effort({ short: 75, long: 3_000 }), seed: 13 },
  );
});

t.test('a newer unstar hides an older star of another machine, and an older one does not', async (t) => {
  const at = (origin: PeerId, lamport: number, value: Uint8Array | null): Operation =>
    operationOf({ origin, lamport, key: MARK_KEYS.star.of({ profile: NORA, ...ONE_SONG }), value });
  const star = MARK.encode({ number: 1, rest: [] });
  const merged = (winners: readonly Operation[]) => newest(winners, MARK.decode);
  t.equal(merged([at(ANN, 5, star), at(BEN, 6, null)]), undefined);
  t.equal(merged([at(ANN, 7, star), at(BEN, 6, null)])?.lamport, 7);
  t.equal(merged([at(ANN, 6, star), at(BEN, 6, null)]), undefined, 'at one time, by the origin');
  t.equal(merged([at(BEN, 6, star), at(ANN, 6, null)])?.lamport, 6);
  t.equal(merged([at(ANN, 5, star), at(BEN, 6, encode(['?']))])?.lamport, 5, 'what cannot be read says nothing');
});

t.test('a playlist or an item that anybody deleted is gone, however new the others are', async (t) => {
  const value = PLAYLIST.encode({ profile: NORA, name: 'Mix', born: 1, createdAt: 1, rest: [] });
  const item = ITEM.encode({ song: ONE, position: position('a0'), addedAt: 1, rest: [] });
  const of = (origin: PeerId, lamport: number, some: Uint8Array | null): Operation =>
    operationOf({ origin, lamport, key: 'x', value: some });
  t.equal(mergePlaylist([of(ANN, 9, value), of(BEN, 2, null)]), undefined);
  const older = PLAYLIST.encode({ profile: NORA, name: 'Older', born: 0, createdAt: 1, rest: [] });
  t.match(
    mergePlaylist([of(ANN, 9, value), of(BEN, 2, older)]),
    { name: 'Mix', born: 0 },
    'the last name, and the first birth that is known',
  );
  t.equal(mergeItem([of(ANN, 9, item), of(BEN, 2, null)]), undefined);
  t.equal(
    mergeItem([
      of(ANN, 2, item),
      of(BEN, 9, ITEM.encode({ song: ONE, position: position('a5'), addedAt: 1, rest: [] })),
    ])?.position,
    'a5',
    'the last move counts',
  );
  t.equal(
    timesHeard(
      ['a', 'b', 'c'].map((key, i) => ({ ...of(ANN, 1, i === 2 ? null : encodePlay({ at: 5, listenedMs: 1 })), key })),
    )?.length,
    2,
  );
});

t.test('of playlists with one name the first-born keeps it, and no shown name is that of another', async (t) => {
  const playlist = fc.record({
    name: fc.constantFrom('a', 'A', 'a-2', 'a-3', 'a-2-2', 'b'),
    born: fc.integer({ min: 1, max: 4 }),
  });
  await fc.assert(
    fc.property(fc.array(playlist, { maxLength: 12 }), (some) => {
      const all = some.map((one, i) => ({ ...one, id: playlistId((i % 16).toString(16)) }));
      const shown = shownNames(all);
      const reversed = shownNames([...all].reverse());
      if (new Set([...shown.values()].map(comparable)).size !== all.length) return false;
      return all.every(({ id, name, born }) => {
        const isFirst = !all.some(
          (other) =>
            comparable(other.name) === comparable(name) &&
            (other.born < born || (other.born === born && other.id < id)),
        );
        return shown.get(id) === reversed.get(id) && (shown.get(id) === name) === isFirst;
      });
    }),
    { numRuns: effort({ short: 500, long: 20_000 }), seed: 4 },
  );
  const named = (names: readonly string[]): (string | undefined)[] => {
    const all = names.map((name, i) => ({ name, born: i, id: playlistId(String(i)) }));
    const shown = shownNames(all);
    return all.map(({ id }) => shown.get(id));
  };
  t.same(named(['mix', 'Mix', 'MIX', 'rain']), ['mix', 'Mix-2', 'MIX-3', 'rain']);
  t.same(named(['mix', 'mix', 'mix-2']), ['mix', 'mix-3', 'mix-2'], 'a real name is never taken');
});

// --- commands

/** Three songs are known. */
function world(
  t: Test,
  options: Pick<PeopleOptions, 'albumOrArtist' | 'library'> = {},
): PeopleInMemory & { songs(id: PlaylistId): Promise<SongId[]> } {
  const made = peopleInMemory({
    knowsSong: (song) => [ONE, TWO, THREE].includes(song),
    onError: (error) => t.fail(String(error)),
    ...options,
  });
  return {
    ...made,
    songs: async (id) => {
      await made.people.settled();
      return made.people.playlists.storedItems(id).map(({ song }) => song);
    },
  };
}

const nora = profileNamed(NORA_NAME);

t.test('a playlist is made, filled, ordered and emptied, each command as one batch', async (t) => {
  const { people, written, says, songs } = world(t);
  const { id, acknowledged } = await people.playlists.create(nora, { name: ' Road  trip ', songs: [ONE] });
  t.equal(acknowledged, 'replicated');
  t.equal(written.length, 1);
  t.same(
    written[0]?.map(({ key }) => key.split('/', 1)[0]),
    ['profile', 'playlist', 'item'],
    'the profile with it',
  );
  const {
    items: [two, three],
  } = await people.playlists.add(id, { songs: [TWO, THREE] });
  await people.playlists.add(id, { songs: [THREE], at: 0 });
  t.same(await songs(id), [THREE, ONE, TWO, THREE]);
  await people.playlists.move(id, { item: three as ItemId, to: 1 });
  t.same(await songs(id), [THREE, THREE, ONE, TWO]);
  await people.playlists.remove(id, [two as ItemId, two as ItemId, itemId('f')]);
  t.same(await songs(id), [THREE, THREE, ONE]);
  await t.rejects(people.playlists.remove(id, [two as ItemId]), { code: 'NOT_FOUND' });
  await t.rejects(people.playlists.move(id, { item: two as ItemId, to: 0 }), { code: 'NOT_FOUND' });
  await t.rejects(people.playlists.add(id, { songs: [songId('f')] }), { code: 'NOT_FOUND' }, 'no song of that id');
  await t.rejects(people.playlists.create(nora, { name: 'ROAD TRIP', songs: [] }), { code: 'EXISTS' });
  await t.rejects(people.playlists.create(nora, { name: ' ', songs: [] }), { code: 'BAD_USAGE' });
  const { id: other } = await people.playlists.create(profileNamed('Anna'), { name: 'Road trip', songs: [] });
  await t.rejects(people.playlists.rename(other, ''), { code: 'BAD_USAGE' });
  await people.playlists.rename(other, 'ROAD TRIP');
  await people.settled();
  t.same(
    people.playlists.all().map(({ shownName, owner, songs }) => [shownName, owner, songs]),
    [
      ['ROAD TRIP', 'Anna', 0],
      ['Road trip', 'Nora', 3],
    ],
  );
  await people.playlists.delete(id);
  await people.settled();
  t.throws(() => people.playlists.playlist(id), { code: 'NOT_FOUND' });
  t.same(people.playlists.storedItems(id), [], 'nor is anything of it shown');
  says(
    BEN,
    ITEM_KEY.of({ playlist: id, item: itemId('9') }),
    ITEM.encode({ song: ONE, position: position('a0'), addedAt: 1, rest: [] }),
  );
  t.same(await songs(id), [], 'not even what comes later');
  await t.rejects(people.playlists.add(id, { songs: [ONE] }), { code: 'NOT_FOUND' });
});

t.test('a playlist that is deleted while others work on it does not return', async (t) => {
  const { people } = world(t);
  const { id } = await people.playlists.create(nora, { name: 'Mix', songs: [ONE] });
  const [deleted, renamed, added] = await Promise.allSettled([
    people.playlists.delete(id),
    people.playlists.rename(id, 'Mix again'),
    people.playlists.add(id, { songs: [TWO] }),
  ]);
  t.same(
    [deleted, renamed, added].map(({ status }) => status),
    ['fulfilled', 'rejected', 'rejected'],
  );
  t.throws(() => people.playlists.playlist(id), { code: 'NOT_FOUND' });
});

t.test('two edits at once of one playlist both count', async (t) => {
  const { people, songs } = world(t);
  const { id } = await people.playlists.create(nora, { name: 'Mix', songs: [] });
  await Promise.all([ONE, TWO, THREE].map((song) => people.playlists.add(id, { songs: [song] })));
  t.same(await songs(id), [ONE, TWO, THREE], 'one after the other');
  const made = await Promise.allSettled([
    people.playlists.create(nora, { name: 'New', songs: [] }),
    people.playlists.create(nora, { name: 'new', songs: [] }),
  ]);
  t.same(
    made.map(({ status }) => status),
    ['fulfilled', 'rejected'],
  );
});

t.test('taking out what one saw as the third leaves what became the third meanwhile', async (t) => {
  const { people, says, songs } = world(t);
  const { id, items } = await people.playlists.create(nora, { name: 'Mix', songs: [ONE, TWO, THREE, ONE] });
  says(BEN, ITEM_KEY.of({ playlist: id, item: items[0] as ItemId }), null);
  await people.playlists.remove(id, [items[2] as ItemId]);
  t.same(await songs(id), [TWO, ONE]);
});

t.test('who moves, renames, stars or rates keeps what a newer version wrote beside it', async (t) => {
  const { people, store, says } = world(t);
  const id = playlistId('7');
  const rest = ['from the future', 2];
  says(
    BEN,
    PLAYLIST_KEY.of({ playlist: id }),
    PLAYLIST.encode({ profile: NORA, name: 'Mix', born: 1, createdAt: 5, rest }),
  );
  says(
    BEN,
    ITEM_KEY.of({ playlist: id, item: itemId('1') }),
    ITEM.encode({ song: ONE, position: position('a0'), addedAt: 5, rest }),
  );
  says(
    BEN,
    ITEM_KEY.of({ playlist: id, item: itemId('2') }),
    ITEM.encode({ song: TWO, position: position('a0'), addedAt: 5, rest }),
  );
  says(BEN, MARK_KEYS.star.of({ profile: NORA, ...ONE_SONG }), MARK.encode({ number: 5, rest }));
  says(BEN, MARK_KEYS.rating.of({ profile: NORA, ...ONE_SONG }), MARK.encode({ number: 1, rest }));
  const queue = { songs: [], index: 0, positionMs: 0, playing: false, at: 5, rest };
  says(BEN, queueKey({ profile: NORA, device: DEVICE }), SESSION.encode(queue));
  await people.playlists.rename(id, 'Other');
  await people.playlists.move(id, { item: itemId('1'), to: 1 });
  await people.playlists.add(id, { songs: [THREE], at: 1 });
  await people.stars.star(nora, [ONE_SONG]);
  await people.ratings.rate(nora, ONE_SONG, 5);
  await people.queues.save(nora, DEVICE, { songs: [TWO], index: 0, positionMs: 1, playing: true });
  const mine = (key: string): Uint8Array =>
    store.winners(key).find(({ origin }) => origin === HERE)?.value as Uint8Array;
  t.same(PLAYLIST.decode(mine(PLAYLIST_KEY.of({ playlist: id }))), {
    profile: NORA,
    name: 'Other',
    born: 1,
    createdAt: 5,
    rest,
  });
  t.match(ITEM.decode(mine(ITEM_KEY.of({ playlist: id, item: itemId('1') }))), { song: ONE, addedAt: 5, rest });
  t.same(
    MARK.decode(mine(MARK_KEYS.star.of({ profile: NORA, ...ONE_SONG }))),
    { number: 5, rest },
    'a star keeps its date too',
  );
  t.same(MARK.decode(mine(MARK_KEYS.rating.of({ profile: NORA, ...ONE_SONG }))), { number: 5, rest });
  const saved = SESSION.decode(mine(queueKey({ profile: NORA, device: DEVICE })));
  t.match(saved, { songs: [TWO], playing: true, rest: queue.rest });
  await people.settled();
  t.same(
    people.playlists.storedItems(id).map(({ song }) => song),
    [TWO, THREE, ONE],
  );
});

t.test('of a name that two sides of a partition gave, the older playlist keeps it through every edit', async (t) => {
  const { people, says } = world(t);
  const { id: mine } = await people.playlists.create(nora, { name: 'Mix', songs: [] });
  const theirs = playlistId('0');
  says(
    BEN,
    PLAYLIST_KEY.of({ playlist: theirs }),
    PLAYLIST.encode({ profile: NORA, name: 'mix', born: 50, createdAt: 1, rest: [] }),
  );
  const names = async (): Promise<(string | undefined)[]> => {
    await people.settled();
    return [mine, theirs].map((id) => people.playlists.all().find((playlist) => playlist.id === id)?.shownName);
  };
  t.same(await names(), ['Mix', 'mix-2']);
  await people.playlists.rename(mine, 'Mox');
  t.same(await names(), ['Mox', 'mix']);
  await people.playlists.rename(theirs, 'mix');
  await t.rejects(people.playlists.rename(mine, 'MIX'), { code: 'EXISTS' });
  says(
    CAT,
    PLAYLIST_KEY.of({ playlist: mine }),
    PLAYLIST.encode({ profile: NORA, name: 'mix', born: people.playlists.playlist(mine).born, createdAt: 1, rest: [] }),
  );
  t.same(await names(), ['mix', 'mix-2'], 'later written, earlier born');
  await people.playlists.delete(mine);
  t.same(await names(), [undefined, 'mix']);
});

t.test('stars and ratings are those of one profile, and go again', async (t) => {
  const { people } = world(t);
  const anna = profileNamed('Anna');
  await people.stars.star(nora, [ONE_SONG, songThing(TWO), ONE_SONG]);
  await people.stars.star(anna, [songThing(THREE)]);
  await people.ratings.rate(nora, ONE_SONG, 3);
  await people.ratings.rate(nora, songThing(TWO), 5);
  await people.settled();
  t.same(
    people.stars.of(NORA).map(({ song }) => song),
    [TWO, ONE],
    'the last one first',
  );
  t.same(
    people.ratings.of(NORA).map(({ song, rating }) => [song, rating]),
    [
      [TWO, 5],
      [ONE, 3],
    ],
  );
  await people.stars.unstar(nora, [songThing(TWO), songThing(songId('f'))]);
  await people.ratings.rate(nora, songThing(TWO), null);
  await t.rejects(people.stars.star(nora, [songThing(songId('f'))]), { code: 'NOT_FOUND' });
  await t.rejects(people.ratings.rate(nora, songThing(songId('f')), 1), { code: 'NOT_FOUND' });
  await people.settled();
  t.same(
    people.stars.of(NORA).map(({ song }) => song),
    [ONE],
  );
  t.same(
    people.stars.of(anna.profile).map(({ song }) => song),
    [THREE],
  );
  t.same(
    people.ratings.of(NORA).map(({ song }) => song),
    [ONE],
  );
  t.same(people.profiles.all(), [
    { profile: 'anna', name: 'Anna' },
    { profile: 'nora', name: 'Nora' },
  ]);
});

t.test('albums and artists are starred and rated beside songs, and keep their names', async (t) => {
  const { people, store } = world(t);
  const album: Thing = { what: 'album', id: `al-${ONE}`, name: 'Kind of Blue' };
  const artist: Thing = { what: 'artist', id: `ar-${ONE}`, name: 'Miles Davis' };
  await people.stars.star(nora, [{ ...ONE_SONG, name: 'So What' }, album, artist]);
  await people.ratings.rate(nora, album, 4);
  await people.settled();
  t.same(people.stars.of(NORA), [{ song: ONE, at: 1e12 }]);
  t.same(people.stars.albumsOf(NORA), [{ id: album.id, name: 'Kind of Blue', at: 1e12 }]);
  t.same(people.stars.artistsOf(NORA), [{ id: artist.id, name: 'Miles Davis', at: 1e12 }]);
  t.same(
    [ONE, album.id, artist.id, TWO].map((id) => people.stars.at(NORA, id)),
    [1e12, 1e12, 1e12, undefined],
  );
  t.equal(people.ratings.ratingOf(NORA, album.id), 4);
  t.same(people.ratings.of(NORA), [], 'the list has songs only');
  const valueOf = (key: string) => store.winners(key)[0]?.value;
  t.same(valueOf(`star/nora/song/${ONE}`), encode([1e12]), 'a song keeps no name');
  t.same(valueOf(`star/nora/album/${album.id}`), encode([1e12, 'Kind of Blue']));
  await people.stars.star(nora, [{ what: 'album', id: album.id }]);
  await people.stars.unstar(nora, [artist]);
  await people.ratings.rate(nora, album, null);
  await people.settled();
  t.match(people.stars.albumsOf(NORA), [{ name: 'Kind of Blue' }], 'a star without a name leaves the former name');
  t.same(people.stars.artistsOf(NORA), []);
  t.equal(people.ratings.ratingOf(NORA, album.id), undefined);
  for (const id of [ONE, `ar-${ONE}`, 'al-1', ''])
    await t.rejects(people.stars.star(nora, [{ what: 'album', id }]), { code: 'BAD_ID' }, id);
});

t.test('an album keeps its star when its tags are put right, and loses it when the star is taken back', async (t) => {
  let library = libraryWith(albumFiles(['So What'], { audio: '', album: 'Kind of Bleu' }));
  const former = library.albums('name')[0]!.id;
  const { people } = world(t, { library: () => library, albumOrArtist: (id) => library.album(id) });
  await people.stars.star(nora, [{ what: 'album', id: former, name: 'Kind of Bleu' }]);
  library = libraryWith(albumFiles(['So What'], { audio: '', album: 'Kind of Blue', formerAlbums: [former.slice(3)] }));
  const album = library.albums('name')[0]!.id;
  await people.settled();
  t.equal(people.stars.at(NORA, album), 1e12);
  await people.stars.star(nora, [{ what: 'album', id: album, name: 'Kind of Blue' }]);
  await people.settled();
  t.match(
    people.stars.albumsOf(NORA),
    [{ id: album, name: 'Kind of Blue' }],
    'a new star takes the place of the former one',
  );
  await people.stars.star(nora, [{ what: 'album', id: former }]);
  await people.stars.unstar(nora, [{ what: 'album', id: album }]);
  await people.settled();
  t.same(people.stars.albumsOf(NORA), []);
});

t.test('what a person hides is theirs alone, song or artist, until they take it back', async (t) => {
  const { people, says, store } = world(t);
  const artist = `ar-${ONE}`;
  await people.hidden.hide(nora, [
    { what: 'song', id: TWO, name: '' },
    { what: 'artist', id: artist, name: 'Paper Lanterns' },
  ]);
  await people.settled();
  t.same(store.winners(`hidden/nora/song/${TWO}`)[0]?.value, encode([1e12, '']), 'as earlier versions read it');
  t.match(people.hidden.of(NORA), [
    { what: 'artist', id: artist, name: 'Paper Lanterns' },
    { what: 'song', id: TWO },
  ]);
  t.same(people.hidden.of(profileNamed('Anna').profile), []);
  says(BEN, MARK_KEYS.hidden.of({ profile: NORA, what: 'song', id: TWO }), null);
  await people.hidden.unhide(nora, [{ what: 'artist', id: artist }]);
  await people.settled();
  t.same(people.hidden.of(NORA), [], 'also when they say so on another machine');
  for (const key of [
    `hidden/nora/song/${artist}`,
    `hidden/nora/artist/${ONE}`,
    `hidden/nora/album/${ONE}`,
    `hidden/nora/song/${ONE}/x`,
  ])
    t.equal(MARK_KEYS.hidden.parse(key), undefined, key);
});

t.test('a cleared history stays cleared, whatever another machine wrote meanwhile', async (t) => {
  const { people, says } = world(t);
  for (const at of [10, 20, 30]) await people.plays.played(nora, ONE, { listenedMs: 1_000, at });
  says(BEN, HISTORY_KEY.of({ profile: NORA }), HISTORY.encode({ counts: true, clearedAt: 20, rest: [] }));
  says(CAT, HISTORY_KEY.of({ profile: NORA }), HISTORY.encode({ counts: false, clearedAt: 0, rest: ['later'] }));
  await people.settled();
  t.match(people.plays.historyOf(NORA), { counts: false, clearedAt: 20 }, 'the newest word, and all that was cleared');
  t.match(people.plays.of(NORA), [{ song: ONE, times: 1, lastAt: 30 }]);
  await people.plays.setCounts(nora, true);
  await people.settled();
  t.same(
    people.plays.historyOf(NORA),
    { counts: true, clearedAt: 20, rest: ['later'] },
    'what a newer version added is kept',
  );
});

t.test('every play counts once, on whichever machine, and a session is what its device said last', async (t) => {
  const { people, says, changes } = world(t);
  for (let i = 1; i <= 5; i++) await people.plays.played(nora, ONE, { listenedMs: 1_000, at: i });
  says(
    BEN,
    PLAY_KEY.of({ profile: NORA, song: ONE, play: randomHalfId<PlayId>() }),
    encodePlay({ at: 77, listenedMs: 5 }),
  );
  await people.plays.played(nora, songId('f'), { listenedMs: 1_000 });
  await people.settled();
  await people.plays.skipped(nora, TWO, { listenedMs: 4_000 });
  await people.settled();
  t.equal(people.plays.skipsOf(NORA).get(TWO)?.times, 1, 'a skip is no play');
  t.same(people.plays.of(NORA), [
    { song: ONE, times: 6, lastAt: 77 },
    { song: songId('f'), times: 1, lastAt: 1e12 },
  ]);
  await people.queues.save(nora, DEVICE, { songs: [ONE, TWO], index: 0, positionMs: 5, playing: false });
  const next = async (song: SongId): Promise<readonly SongId[]> => {
    await people.settled();
    return people.queues.nextAfter(song);
  };
  t.same(await next(ONE), [], 'nothing plays');
  await people.queues.save(nora, DEVICE, { songs: [ONE, TWO], index: 0, positionMs: 5, playing: true });
  t.same(await next(ONE), [TWO]);
  await people.queues.save(nora, DEVICE, { songs: [ONE, TWO], index: 1, positionMs: 5, playing: true });
  t.same([await next(ONE), await next(TWO)], [[], []], 'at the end of a queue nothing comes next');
  await people.settled();
  const before = changes();
  says(
    BEN,
    queueKey({ profile: NORA, device: DEVICE }),
    SESSION.encode({ songs: [THREE], index: 0, positionMs: 9, playing: false, at: 1, rest: [] }),
  );
  await people.settled();
  t.equal(changes(), before + 1, 'pages hear of it');
  t.match([...people.queues.of(NORA)], [[DEVICE, { songs: [THREE], positionMs: 9, playing: false }]]);
});

t.test('a play that an app reports to two machines counts once, also when they were apart', async (t) => {
  const machines = [world(t), world(t)] as const;
  const [here, there] = machines;
  const report = { listenedMs: 1_000, at: 5, once: true };
  for (const { people } of machines) await people.plays.played(nora, ONE, report);
  await here.people.plays.played(nora, ONE, report);
  await there.people.plays.played(nora, ONE, { ...report, at: 6 });
  await there.people.plays.played(nora, TWO, report);
  const [ours, theirs] = machines.map(({ written }) => written.flat());
  for (const { key, value } of ours ?? []) there.says(BEN, key, value);
  for (const { key, value } of theirs ?? []) here.says(BEN, key, value);
  for (const { people } of machines) {
    await people.settled();
    t.same(people.plays.countOf(NORA, ONE), { times: 2, lastAt: 6 }, 'one play at 5, one at 6');
    t.same(people.plays.countOf(NORA, TWO), { times: 1, lastAt: 5 });
    t.equal(people.plays.countOf(NORA, THREE), undefined);
  }
  await here.people.plays.played(nora, THREE, { listenedMs: 1, once: true });
  await here.people.plays.played(nora, THREE, { listenedMs: 1, once: true });
  await here.people.settled();
  t.equal(here.people.plays.countOf(NORA, THREE)?.times, 2, 'without a time each report is a play');
});

t.test('a playlist has a bound, and many changes at once are read in one go', async (t) => {
  const { people, store, songs } = world(t);
  const { id } = await people.playlists.create(nora, { name: 'Long', songs: [] });
  const positions = positionsBetween(null, null, PLAYLIST_ITEMS_MAX) as readonly Position[];
  const items = positions.map((position, i) =>
    operationOf({
      origin: BEN,
      lamport: 100 + i,
      key: ITEM_KEY.of({ playlist: id, item: i.toString(16).padStart(16, '0') as ItemId }),
      value: ITEM.encode({ song: ONE, position, addedAt: 1, rest: [] }),
    }),
  );
  const { readings } = store;
  people.refresh(store.apply(items));
  t.equal((await songs(id)).length, PLAYLIST_ITEMS_MAX);
  t.ok(store.readings - readings < 20, `${store.readings - readings} readings`);
  await t.rejects(people.playlists.add(id, { songs: [ONE] }), { code: 'TOO_LARGE' });
});

// --- over a real database

t.test('what was made is there again from the disk, key by key', async (t) => {
  const { store, people } = await openReplicated(t);
  for (const name of ['nora', 'Anna/B', '🎵 雨', '%2f']) {
    const who = profileNamed(name);
    const { id, items } = await people.playlists.create(who, { name, songs: [ONE, TWO, THREE] });
    await people.playlists.move(id, { item: items[2] as ItemId, to: 0 });
    await people.stars.star(who, [ONE_SONG, songThing(TWO)]);
    await people.stars.unstar(who, [ONE_SONG]);
    await people.ratings.rate(who, songThing(TWO), 4);
    await people.plays.played(who, THREE, { listenedMs: 1 });
    await people.queues.save(who, DEVICE, { songs: [ONE], index: 0, positionMs: 1, playing: true });
  }
  const fresh = openIndex(store, t);
  fresh.load();
  await fresh.settled();
  t.equal(fresh.playlists.all().length, 4);
  t.equal(fresh.profiles.all().length, 4);
  for (const { profile } of fresh.profiles.all()) {
    const [playlist] = fresh.playlists.all(profile);
    t.same(
      fresh.playlists.storedItems(playlist?.id as PlaylistId).map(({ song }) => song),
      [THREE, ONE, TWO],
    );
    t.same(
      [
        fresh.stars.of(profile).length,
        fresh.ratings.of(profile).length,
        fresh.plays.of(profile).length,
        fresh.queues.of(profile).size,
      ],
      [1, 1, 1, 1],
      profile,
    );
  }
  t.strictSame(await seen(fresh), await seen(people));
});
