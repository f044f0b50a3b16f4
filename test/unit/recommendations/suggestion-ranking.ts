// What decides which song comes next, on a library in memory whose sounds, tags and listeners the test makes up.
import t from 'tap';
import { SetUnion } from '../../../lib/collections/set-union.ts';
import { NO_DETAILS } from '../../../lib/music/file-details.ts';
import { contentId, type PeerId, type SongId } from '../../../lib/ids.ts';
import type { Operation } from '../../../lib/protocol/operation.ts';
import { seededRandom } from '../../../lib/random.ts';
import type { Tags } from '../../../lib/music/song.ts';
import { encodeSound, SOUND_NUMBERS, soundKey } from '../../../lib/music/audio-features.ts';
import type { TimesOfSongs } from '../../../peer/user-data/play.ts';
import type { Profile } from '../../../peer/user-data/base/profile.ts';
import { UNRELATED } from '../../../peer/user-data/base/song-relations.ts';
import { chartsOf } from '../../../peer/recommendations/charts.ts';
import { type Mix, mixesFor, reasonIn, tasteOf } from '../../../peer/recommendations/mixes.ts';
import { AvailableSongsCache } from '../../../peer/recommendations/few-available.ts';
import { pathBetween } from '../../../peer/recommendations/path.ts';
import { nextOfRadio, type RadioState } from '../../../peer/recommendations/radio.ts';
import { rank, type Sources } from '../../../peer/recommendations/ranking.ts';
import { reasonFor } from '../../../peer/recommendations/reasons.ts';
import { archiveOf } from '../../../peer/recommendations/sittings.ts';
import { Sounds } from '../../../peer/recommendations/sounds.ts';
import { CooccurrenceModel } from '../../../peer/recommendations/cooccurrence-model.ts';
import type { Library } from '../../../storage/library/library.ts';
import { mergeSong, type Song } from '../../../storage/library/song-view.ts';
import { describeFile } from '../../fixtures/description.ts';
import { emptyLibrary, putSong } from '../../fixtures/parts/library.ts';

const HERE = contentId<PeerId>('here');
const ANNA = 'anna' as Profile;
const BEN = 'ben' as Profile;
const NOW = 1.8e12;
const DAY_MS = 86_400_000;
const COUNT = 120;

const idOf = (i: number): SongId => contentId<SongId>('song', `${i}`);
const numberOf = (song: SongId): number => SONGS.indexOf(song);
const SONGS = Array.from({ length: COUNT }, (_, i) => idOf(i));

/** Sounds turn slowly from one song to the next, so that near numbers sound alike. */
function soundAt(i: number): Int16Array {
  const angle = (i / COUNT) * Math.PI;
  const numbers = [Math.cos(angle), Math.sin(angle)];
  return Int16Array.from({ length: SOUND_NUMBERS }, (_, n) => Math.round(32_767 * (numbers[n] ?? 0)));
}

interface Listened {
  readonly plays?: ReadonlyMap<Profile, TimesOfSongs>;
  readonly loved?: ReadonlyMap<Profile, readonly SongId[]>;
  /** People who keep their history to themselves. */
  readonly alone?: readonly Profile[];
}

function peopleOf({ plays = new Map(), loved = new Map(), alone = [] }: Listened): any {
  const shared = new Map([...plays].filter(([profile]) => !alone.includes(profile)));
  return {
    plays: {
      catchUp: async () => undefined,
      shared: () => shared,
      isMusic: () => true,
      historyOf: (profile: Profile) => ({ counts: !alone.includes(profile) }),
      countOf: (profile: Profile, song: SongId) => {
        const times = plays.get(profile)?.get(song);
        return times && { times: times.length, lastAt: times.at(-1) };
      },
    },
    stars: {
      of: (profile: Profile) => (loved.get(profile) ?? []).map((song: SongId) => ({ song, at: NOW - 90 * DAY_MS })),
    },
    settled: async () => undefined,
    recordings: () => UNRELATED,
    privacy: { isListeningPrivate: () => false },
    profiles: { all: () => [ANNA, BEN].map((profile) => ({ profile, name: profile })) },
    playlists: { all: () => [], contentsSoFar: async () => ({ lateVersion: 0 }) },
  };
}

interface HouseOptions extends Listened {
  readonly tagsOf?: (i: number) => Partial<Tags>;
  readonly hasSound?: (i: number) => boolean;
  readonly isHere?: (i: number) => boolean;
}

async function houseOf({
  tagsOf = () => ({}),
  hasSound = () => true,
  isHere = () => true,
  ...listened
}: HouseOptions): Promise<Sources & { readonly library: Library }> {
  const library = emptyLibrary();
  const sounds = new Sounds();
  for (const [i, id] of SONGS.entries()) {
    const tags = { title: `Song ${i}`, artist: `Artist ${i}`, album: '', ...tagsOf(i) };
    const description = { ...describeFile({ song: id, ...tags }), details: NO_DETAILS };
    putSong(library, mergeSong(id, [{ origin: HERE, description }], { self: HERE, copies: new Map() }) as Song);
    const value = encodeSound(soundAt(i));
    if (hasSound(i)) sounds.refresh([{ key: soundKey(id), value } as unknown as Operation]);
  }
  const together = await new CooccurrenceModel({
    people: peopleOf(listened),
    fetch: async () => undefined,
    build: async (times) => archiveOf(times),
  }).current();
  return { library, sounds, together, isHere: ({ id }) => isHere(numberOf(id)) };
}

/** Plays in one go, some minutes apart. @param sittings numbers of songs, the latest sitting last */
function playsOf(...sittings: readonly (readonly number[])[]): TimesOfSongs {
  const times = new Map<SongId, number[]>();
  for (const [day, songs] of sittings.entries()) {
    for (const [i, song] of songs.entries()) {
      const at = NOW - (sittings.length - day) * DAY_MS + i * 200_000;
      times.set(idOf(song), [...(times.get(idOf(song)) ?? []), at]);
    }
  }
  return times;
}

const numbersLike = (song: number, sources: Sources, count = 6): number[] =>
  rank({ like: [idOf(song)] }, sources)
    .slice(0, count)
    .map((one) => numberOf(one.song.id));

t.test('songs that sound alike come first, and the reason says so only where it is true', async (t) => {
  const house = await houseOf({});
  t.same(
    numbersLike(60, house, 4).toSorted((a, b) => a - b),
    [58, 59, 61, 62],
  );
  t.same(
    reasonFor(idOf(61), [idOf(10), idOf(60)], house),
    { kind: 'sound', song: idOf(60) },
    'the nearest one is named',
  );
  t.same(reasonFor(idOf(119), [idOf(60)], house), { kind: 'rest' });
});

t.test('songs without a sound are found by their tags', async (t) => {
  const tagsOf = (i: number) => ({ genre: [i % 40 === 0 ? 'Fado' : 'Rock'], year: 1980 + (i % 40) });
  const house = await houseOf({ tagsOf, hasSound: () => false });
  t.same(
    numbersLike(0, house, 2).toSorted((a, b) => a - b),
    [40, 80],
  );
  t.same(reasonFor(idOf(40), [idOf(0)], house), { kind: 'genre' });
});

t.test('a small library is ranked as if all other songs were left out, and without reading them', async (t) => {
  const isInside = (song: SongId): boolean => numberOf(song) % 10 === 0;
  const tagsOf = (i: number) => ({ artist: `Artist ${i % 7}`, genre: [`Genre ${i % 3}`], year: 1960 + (i % 40) });
  const hidden = new Set([idOf(20)]);
  const listed = new SetUnion(new Set(SONGS.filter((song) => !isInside(song))), hidden);
  const allBut = new SetUnion(SetUnion.allBut(new Set(SONGS.filter(isInside))), hidden);

  for (const hasSound of [() => true, () => false, (i: number) => i % 4 === 0]) {
    const house = await houseOf({ hasSound, tagsOf });
    const picks = (without: SetUnion<SongId>) => ({
      ranked: rank({ like: [idOf(60)], without }, house).map(({ song, score }) => [numberOf(song.id), score]),
      path: pathBetween({ from: idOf(0), to: idOf(100) }, { count: 6, sources: house, unwanted: without }),
    });
    const expected = picks(listed);
    t.equal(expected.ranked.length, 10);

    Object.defineProperty(house.library, 'songs', { get: () => t.fail('the whole library is read') });
    t.strictSame(picks(allBut), expected);
  }
});

t.test('what people play together counts, and what everybody always plays counts less', async (t) => {
  // 90 is played with 10 each time, 100 with everything
  const sittings = [10, 20, 30, 40].map((song) => [song, 100]);
  const plays = new Map([[ANNA, playsOf(...sittings, [10, 90, 100], [10, 90, 100], [50, 100], [60, 100])]]);
  const house = await houseOf({ plays, hasSound: () => false });
  t.same(numbersLike(10, house, 2), [90, 100]);
  t.same(reasonFor(idOf(90), [idOf(10)], house), { kind: 'played', song: idOf(10), times: 2, person: ANNA });
  const alone = await houseOf({
    plays,
    loved: new Map([[ANNA, [idOf(10), idOf(70)]]]),
    alone: [ANNA],
    hasSound: () => false,
  });
  t.same(
    [90, 70].map((song) => reasonFor(idOf(song), [idOf(10)], alone).kind),
    ['rest', 'rest'],
    'unless she minds',
  );
});

t.test('a radio heeds what was skipped, liked and asked for, and plays no song that is away', async (t) => {
  const isAway = (i: number): boolean => i % 3 === 0;
  const house = await houseOf({ isHere: (i) => !isAway(i) });
  const state: RadioState = {
    from: [idOf(60)],
    heard: [idOf(60)],
    liked: [],
    skipped: [],
    far: 0,
    unwanted: new Set(),
  };
  const middle = (change: Partial<RadioState>): number => {
    const random = seededRandom(3);
    const next = nextOfRadio({ ...state, ...change }, { count: 10, sources: house, random }).map(({ song }) =>
      numberOf(song),
    );
    if (next.length !== 10 || next.some(isAway)) t.fail('songs that can be played', { next });
    return next.reduce((sum, song) => sum + song, 0) / next.length;
  };
  const usual = middle({});
  t.ok(Math.abs(usual - 60) < 8, `close to its beginning: ${usual}`);
  t.ok(middle({ liked: [idOf(80), idOf(82)] }) > usual + 4, 'more like what was liked');
  const some = [idOf(50), idOf(52)];
  t.ok(middle({ skipped: some }) > middle({ unwanted: new Set(some) }) + 4, 'less like what was skipped');
  const spreadOf = (far: number): number => {
    const next = nextOfRadio({ ...state, far }, { count: 10, sources: house, random: seededRandom(3) });
    return Math.max(...next.map(({ song }) => Math.abs(numberOf(song) - 60)));
  };
  t.ok(spreadOf(1) > 2 * spreadOf(0), 'it goes far away if asked to');
});

t.test('a path goes through what lies between two songs', async (t) => {
  const sources = await houseOf({});
  const path = pathBetween({ from: idOf(10), to: idOf(70) }, { count: 7, sources, unwanted: new Set([idOf(40)]) });
  const numbers = path.map(({ song }) => numberOf(song));
  t.same(
    numbers,
    numbers.toSorted((a, b) => a - b),
    'each step leads on',
  );
  t.notOk(numbers.includes(40));
  t.ok(
    numbers.every((song, i) => i === 0 || song - (numbers[i - 1] as number) < 16),
    numbers.join(', '),
  );
});

t.test('mixes hold what their names say, and other songs tomorrow', async (t) => {
  const often = Array.from({ length: 4 }, () => [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12]);
  const anna = playsOf(...often);
  const loved = new Map([[ANNA, Array.from({ length: 20 }, (_, i) => idOf(100 + i))]]);
  const listened = {
    plays: new Map([
      [ANNA, anna],
      [BEN, playsOf([3, 4, 5, 6, 7, 8, 9, 10, 11])],
    ]),
    loved,
  };
  const people = peopleOf(listened);
  const sources = await houseOf({ ...listened, tagsOf: (i) => ({ artist: `Artist ${i % 30}` }) });
  const hidden = new Set([idOf(5), idOf(101), idOf(30)]);
  const mixesOn = (day: number): Promise<Mix[]> =>
    mixesFor(ANNA, { taste: tasteOf(ANNA, people), sources, now: NOW, day, unwanted: hidden });
  const today = await mixesOn(1);
  t.same(
    today.map(({ kind }) => kind),
    ['artist', 'artist', 'forgotten', 'together', 'new'],
  );
  for (const { kind, songs } of today)
    t.notOk(
      songs.some((song) => hidden.has(song)),
      `${kind}: nothing hidden`,
    );
  const songsOf = (kind: Mix['kind']): readonly SongId[] => today.find((mix) => mix.kind === kind)?.songs ?? [];
  t.ok(
    songsOf('forgotten').every((song) => loved.get(ANNA)?.includes(song) && !anna.has(song)),
    'loved, and not heard for long',
  );
  t.ok(
    songsOf('new').every((song) => !anna.has(song)),
    'never heard',
  );
  t.ok(
    songsOf('together').every((song) => anna.has(song) && listened.plays.get(BEN)?.has(song)),
    'what both play',
  );
  for (const mix of today) {
    const artists = mix.songs.map((song) => sources.library.song(song)?.artists[0]?.of.name);
    const row = artists.slice(0, 10);
    if (mix.kind !== 'together')
      t.ok(
        row.every((one) => row.filter((other) => other === one).length <= 2),
        `${mix.kind}: ${row.join(', ')}`,
      );
    for (const song of mix.songs) if (!reasonIn(mix, song, { profile: ANNA, people, sources }).kind) t.fail('a reason');
  }
  t.same(await mixesOn(1), today, 'the same all day');
  const tomorrow = (await mixesOn(2)).find(({ kind }) => kind === 'new')?.songs ?? [];
  const again = tomorrow.filter((song) => songsOf('new').includes(song)).length;
  t.ok(again < 0.7 * tomorrow.length, `${again} of ${tomorrow.length} songs come again tomorrow`);
});

t.test('a few available songs are searched for once, until the state changes or time passes', async (t) => {
  const available = new Set([7]);
  const house = await houseOf({ isHere: (i) => available.has(i) });
  const few = new AvailableSongsCache();
  const found = (state: string, now: number) =>
    Array.from(
      few.songs(house, state, () => now),
      ({ id }) => numberOf(id),
    );
  few.songs(house, 'a', () => 0).next();
  available.add(8);
  t.same(found('a', 0), [7, 8], 'an unfinished search is not kept');
  available.add(9);
  t.same(
    [found('a', 1), found('b', 1)],
    [
      [7, 8],
      [7, 8, 9],
    ],
  );
  available.delete(7);
  t.same(found('b', 60_000), [8, 9]);
});

t.test('charts count what was played in their time', async (t) => {
  const { library } = await houseOf({});
  const plays = new Map([
    [ANNA, playsOf([1, 2], [1], [1])],
    [BEN, playsOf([2], [1])],
  ]);
  const from = NOW - 2 * DAY_MS - 1;
  const { songs, plays: all } = await chartsOf(plays, { from, to: NOW, limit: 1, library });
  t.same([all, songs], [4, [{ thing: idOf(1), times: 3, people: [ANNA, BEN] }]]);
});

t.test('a recording uses the sound of any of its encodings, and is found once', async (t) => {
  const best = idOf(0);
  const mp3 = idOf(1);
  const ogg = idOf(2);
  const other = idOf(3);
  const sounds = new Sounds(() => ({
    ...UNRELATED,
    idOf: (id) => (id === other ? id : best),
    storedIds: (id) => (id === other ? [id] : [best, mp3, ogg]),
  }));
  for (const id of [mp3, ogg, other])
    sounds.refresh([{ key: soundKey(id), value: encodeSound(soundAt(numberOf(id))) } as unknown as Operation]);
  const sound = sounds.of(mp3) as Float32Array;
  t.same(sounds.of(best), sound);
  t.notOk(sounds.has(best), 'its own encoding is still to be described');
  const nearest = (...without: SongId[]) => sounds.nearest(sound, 2, new Set(without)).map(({ song }) => song);
  t.same(nearest(), [best, other]);
  t.same(nearest(best), [other]);
  t.match(sounds.nearest(sound, 2, SetUnion.allBut(new Set([best]))), [{ song: best }], 'also in a small library');

  const taken = new Set<SongId>();
  const next = () => sounds.nearest(sound, 1, taken).map(({ song }) => song);
  t.same(next(), [best]);
  taken.add(best);
  t.same(next(), [other], 'the songs to leave out may grow between questions');
});
