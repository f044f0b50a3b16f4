// The list of all songs: its orders, filters, letters and pages.
import t from 'tap';
import { contentId, type PeerId, type SongId } from '../../../lib/ids.ts';
import type { Tags } from '../../../lib/music/song.ts';
import { integerBetween, seededRandom } from '../../../lib/random.ts';
import { SongList, type SongListQuery } from '../../../peer/library/song-list.ts';
import { SongIndex } from '../../../storage/library/search/song-index.ts';
import { SongOrders } from '../../../storage/library/song-orders.ts';
import { mergeSong, type Song } from '../../../storage/library/song-view.ts';
import { describeFile } from '../../fixtures/description.ts';
import { deleteSong, emptyLibrary, putSong } from '../../fixtures/parts/library.ts';

const [self, other] = ['peer', 'other'].map((name) => contentId<PeerId>(name)) as [PeerId, PeerId];

interface Made extends Partial<Tags> {
  readonly durationMs?: number;
  readonly addedMs?: number;
  readonly owners?: readonly PeerId[];
}

/** A house with songs, and what Anna made of them. */
class House {
  readonly songs = new Map<SongId, Song>();
  readonly index = new SongIndex();
  readonly orders = new SongOrders(this.index);
  readonly library = emptyLibrary();
  readonly plays = new Map<SongId, number>();
  readonly loved = new Set<SongId>();
  readonly hidden: { what: 'song' | 'artist'; id: string; name: string; at: number }[] = [];
  readonly online = new Set([self, other]);
  readonly list: SongList;

  constructor() {
    const catalog = {
      orders: async () => this.orders,
      soFar: async () => this.library,
      songs: async (ids: readonly SongId[]) => ids.map((id) => this.songs.get(id)),
      walk: async function* (this: House) {
        yield [...this.songs.values()];
      }.bind(this),
    };
    const isAnna = (profile?: string): boolean => profile === undefined || profile === 'anna';
    const people = {
      settled: async () => undefined,
      plays: {
        catchUp: async () => undefined,
        publicListeners: () => ['anna'],
        timesByRecording: (profile: string) =>
          new Map(Array.from(isAnna(profile) ? this.plays : [], ([song, count]) => [song, Array(count).fill(1)])),
        timesOf: (song: SongId, profile?: string) => (isAnna(profile) ? (this.plays.get(song) ?? 0) : 0),
      },
      stars: { of: () => [...this.loved].map((song) => ({ song, at: 0 })) },
      hidden: { songsAndArtistsOf: (profile: string) => (isAnna(profile) ? this.hidden : []) },
    };
    const options = { catalog, people, isOnline: (peer: PeerId) => this.online.has(peer) };
    this.list = new SongList(options as unknown as ConstructorParameters<typeof SongList>[0]);
  }

  put(name: string, { durationMs = 180_000, addedMs = 0, owners = [self], ...tags }: Made = {}): SongId {
    const id = contentId<SongId>('song', name);
    const described = describeFile({ song: id, title: name, ...tags });
    const description = { ...described, durationMs, details: { ...described.details, addedMs } };
    const song = mergeSong(
      id,
      owners.map((origin) => ({ origin, description })),
      { self, copies: new Map() },
    ) as Song;
    const addedSeconds = addedMs / 1_000;
    this.songs.set(id, song);
    this.index.put({ id, ...description.tags, durationMs, addedSeconds });
    putSong(this.library, song);
    return id;
  }

  delete(id: SongId): void {
    this.songs.delete(id);
    this.index.delete(id);
    deleteSong(this.library, id);
  }

  async page(query: Partial<SongListQuery> = {}, page = { limit: 1_000, offset: 0 }) {
    const list = await this.list.page({ words: '', order: 'title', descending: false, ...query }, page);
    return { ...list, songs: await list.songs.toArray() };
  }

  async titles(query: Partial<SongListQuery> = {}): Promise<string[]> {
    return (await this.page(query)).songs.map(({ title }) => title);
  }

  async letters(query: Partial<SongListQuery> = {}): Promise<string> {
    const { letters } = await this.list.letters({ words: '', order: 'title', descending: false, ...query });
    return letters.map(({ letter, offset }) => `${letter}${offset}`).join(' ');
  }
}

const houseOf = (...titles: readonly string[]): House => {
  const house = new House();
  for (const title of titles) house.put(title);
  return house;
};
const anna = { profile: 'anna' } as unknown as Pick<SongListQuery, 'profile'>;

t.test(
  'titles stand as people expect: no case, accents or articles, numbers by value, other scripts after Z',
  async (t) => {
    const order = [
      '2 Minutes',
      '10 Minutes',
      '♥',
      'Ábaco',
      'about',
      'Éclair',
      'The Egg',
      'Egg Timer',
      'paper hats',
      'Pájaros',
      'Zoo',
      'Ωδή',
      'Дом',
      'ラジオ',
      '雨の日',
      '창가 자리',
      'قمر',
    ];
    const house = houseOf(...[...order].reverse());
    const expected = [
      '2 Minutes',
      '10 Minutes',
      '♥',
      'Ábaco',
      'about',
      'Éclair',
      'The Egg',
      'Egg Timer',
      'Pájaros',
      'paper hats',
      'Zoo',
      'Ωδή',
      'Дом',
      'ラジオ',
      '雨の日',
      '창가 자리',
      'قمر',
    ];
    t.same(await house.titles(), expected);
    t.equal(await house.letters(), '#0 A3 E5 P8 Z10 αω11 ая12 あ13 漢14 한15 ع16');
    t.same(await house.titles({ descending: true }), expected.toReversed());
    t.equal(await house.letters({ descending: true }), 'ع0 한1 漢2 あ3 ая4 αω5 Z6 P7 E9 A12 #14');
  },
);

t.test('songs without an artist or album come last, whichever way the list goes', async (t) => {
  const house = new House();
  for (const [name, album] of [
    ['a', 'Moth'],
    ['b', ''],
    ['c', 'Aria'],
    ['d', 'The Zoo'],
  ] as const)
    house.put(name, { album });
  t.same(await house.titles({ order: 'album' }), ['c', 'a', 'd', 'b']);
  t.same(await house.titles({ order: 'album', descending: true }), ['d', 'a', 'c', 'b']);
  t.equal(await house.letters({ order: 'album' }), 'A0 M1 Z2');
  t.equal(await house.letters({ order: 'album', descending: true }), 'Z0 M1 A2');
});

t.test('lists by artist keep albums together; those by time, length and plays count', async (t) => {
  const house = new House();
  const a = house.put('Rain', { artist: 'Ben', album: 'One', track: 2, durationMs: 3_000, addedMs: 9_000 });
  house.put('Sun', { artist: 'Ben', album: 'One', track: 1, durationMs: 1_000, addedMs: 5_000 });
  const c = house.put('Fog', { artist: 'Ann', album: 'Two', durationMs: 2_000, addedMs: 7_000 });
  house.plays.set(a, 5).set(c, 2);
  t.same(await house.titles({ order: 'artist' }), ['Fog', 'Sun', 'Rain']);
  t.same(await house.titles({ order: 'length' }), ['Sun', 'Fog', 'Rain']);
  t.same(await house.titles({ order: 'added', descending: true }), ['Rain', 'Fog', 'Sun']);
  t.same(await house.titles({ order: 'plays', descending: true }), ['Rain', 'Fog', 'Sun']);
  t.match(await house.page({ order: 'title' }), {
    total: 3,
    durationMs: 6_000,
    songs: [{ plays: 2 }, { plays: 5 }, { plays: 0 }],
  });
});

t.test('a list shows only what was asked for, and never what the profile has hidden', async (t) => {
  const house = new House();
  const [rain, sun] = ['Rain', 'Sun'].map((name) => house.put(name, { artist: 'Ben', owners: [self, other] })) as [
    SongId,
    SongId,
  ];
  const fog = house.put('Fog', { artist: 'Ann' });
  house.plays.set(rain, 1);
  house.loved.add(sun).add(fog);
  t.same(await house.titles({ ...anna, only: 'loved' }), ['Fog', 'Sun']);
  t.same(await house.titles({ ...anna, only: 'unplayed' }), ['Fog', 'Sun']);
  t.same(await house.titles({ only: 'alone' }), ['Fog']);
  t.same(await house.titles({ words: 'ben' }), ['Rain', 'Sun']);
  t.same(await house.titles({ ...anna, words: 'ben', only: 'loved' }), ['Sun']);
  house.online.delete(other);
  t.same(await house.titles({ only: 'alone' }), ['Fog', 'Rain', 'Sun'], 'a machine went');
  house.hidden.push({
    what: 'artist',
    id: house.library.artists.find(({ name }) => name === 'Ben')?.id as string,
    name: 'Ben',
    at: 0,
  });
  house.list.userDataChanged(['hidden']);
  t.same(await house.titles(anna), ['Fog']);
  t.same(await house.titles(), ['Fog', 'Rain', 'Sun'], 'others see them');
  await t.rejects(house.page({ only: 'loved' }), { code: 'BAD_USAGE' });
});

t.test('pages of one version stay as they are while songs come and go; a new question sees the change', async (t) => {
  const house = houseOf('b', 'd', 'f', 'h');
  const {
    version,
    songs: [first],
  } = await house.page({}, { limit: 2, offset: 0 });
  house.put('a');
  house.put('c');
  const rest = await house.page({ version }, { limit: 2, offset: 2 });
  t.same(
    rest.songs.map(({ title }) => title),
    ['f', 'h'],
  );
  t.equal(rest.version, version);
  t.equal((await house.page({ version, order: 'length' })).total, 6, 'a version belongs to its question');
  t.same(await house.titles(), ['a', 'b', 'c', 'd', 'f', 'h']);

  house.delete(first?.id as SongId);
  t.same(await house.titles({ version }), ['d', 'f', 'h'], 'a song that is gone is left out');
  house.put('e');
  t.same(await house.titles({ version }), ['a', 'c', 'd', 'e', 'f', 'h'], 'its number means another song now');
});

/** What lists compare, made in the plainest way. */
const keyOf = (text: string): string =>
  text
    .normalize('NFD')
    .replace(/[\u0300-\u036f]/g, '')
    .toLowerCase()
    .replace(/^the (?=.)/, '')
    .split(' ')
    .map((word) => (/^\d+$/.test(word) ? `0${word.padStart(9, '0')}` : word))
    .join(' ');

t.test('after any change every list is what plain sorting gives, and its pages have each song once', async (t) => {
  const seed = Number(process.env['SEED'] ?? 3);
  const random = seededRandom(seed);
  const one = <T>(of: readonly T[]): T => of[integerBetween(random, 0, of.length - 1)] as T;
  const words = ['The', 'the', 'Rain', 'rain', 'Réd', 'red', 'a', 'Zoo', 'zoo', '7', '12', '100', 'ärger', 'b'];
  const text = (): string => Array.from({ length: integerBetween(random, 1, 4) }, () => one(words)).join(' ');
  const house = new House();
  const sorted = (values: readonly string[]): string[] =>
    values.map(keyOf).sort((a, b) => (a < b ? -1 : a > b ? 1 : 0));
  for (let round = 0; round < 40; round++) {
    for (let change = 0; change < 60; change++) {
      const name = `${integerBetween(random, 0, 300)}`;
      if (random() < 0.3) house.delete(contentId<SongId>('song', name));
      else house.put(name, { title: text(), artist: text(), album: text(), durationMs: integerBetween(random, 1, 50) });
    }
    const all = [...house.songs.values()].map(({ shown }) => shown.description);
    for (const order of ['title', 'artist', 'album'] as const) {
      const query = { order, descending: random() < 0.5 };
      const pages = [];
      for (let offset = 0; offset < all.length; offset += 37)
        pages.push(...(await house.page(query, { limit: 37, offset })).songs);
      t.equal(new Set(pages.map(({ id }) => id)).size, house.songs.size);
      const expected = sorted(all.map(({ tags }) => tags[order]));
      t.same(
        pages.map((song) => keyOf(song[order])),
        query.descending ? expected.reverse() : expected,
        `seed ${seed}, round ${round}`,
      );
      const { letters } = await house.list.letters({ words: '', ...query });
      const firsts = pages.map((song) => keyOf(song[order])[0]?.replace('0', '#').toUpperCase());
      t.same(
        letters,
        [...new Set(firsts)].map((letter) => ({ letter, offset: firsts.indexOf(letter) })),
      );
    }
    const lengths = (await house.page({ order: 'length' })).songs.map(({ durationMs }) => durationMs);
    t.same(
      lengths,
      all.map(({ durationMs }) => durationMs).sort((a, b) => a - b),
    );
    if (!t.passing()) return;
  }
});

t.test('very many songs that begin alike are sorted too', async (t) => {
  const index = new SongIndex();
  const titles = Array.from({ length: 20_000 }, (_, i) => `Track ${(i * 7_919) % 20_000}`);
  for (const [i, title] of titles.entries())
    index.put({ id: contentId<SongId>(`${i}`), title, artist: 'a', album: '', albumArtist: '', track: 0, disc: 0 });
  const { songs } = await new SongOrders(index).byText('title');
  t.same(
    Array.from(songs, (song) => titles[song]),
    Array.from(titles, (_, i) => `Track ${i}`),
  );
});
