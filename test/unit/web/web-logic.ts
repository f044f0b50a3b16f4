// What the web app computes without a browser: its queue, loudness, marked words, times, and questions in turn.
import * as fc from 'fast-check';
import t from 'tap';
import { translatedWebModule, webModule } from '../../fixtures/parts/web-module.ts';

const speaks = (...languages: readonly string[]): void =>
  void Object.defineProperty(globalThis, 'navigator', { value: { languages }, configurable: true });

const SEED = 20;
const always = (property: fc.Property<any>): Promise<void> => fc.assert(property, { seed: SEED, numRuns: 300 });

t.test('Next leaves a song that is on repeat, and only a queue that the page has in full starts over', async (t) => {
  const { indexAfter, EMPTY } = await webModule('state/player/queue.ts');
  const last = { ...EMPTY, entries: [{ song: {} }, { song: {} }], index: 1 };
  t.equal(indexAfter(last, 'off'), undefined);
  t.equal(indexAfter(last, 'all'), 0);
  t.equal(indexAfter(last, 'one'), 1);
  t.equal(indexAfter(last, 'one', { isAsked: true }), 0);
  t.equal(indexAfter({ ...last, before: 500 }, 'all'), undefined);
});

t.test(
  'the page skips deleted songs, and plays the first song after the last one of a long queue on repeat',
  async (t) => {
    const { queueOf, EMPTY } = await webModule('state/player/queue.ts');
    const entry = (id: number, song: string | null) => ({ id, song: song && { id: song }, isAdded: false });
    const page = {
      entries: [entry(1, null), entry(2, 'y'), entry(3, 'z')],
      next: entry(0, 'a'),
      offset: 500,
      index: 502,
      length: 503,
    };
    const queue = queueOf(page, EMPTY);
    t.has(queue, { entries: [entry(2, 'y'), entry(3, 'z'), entry(0, 'a')], index: 1, before: 500, after: 0 });
  },
);

t.test('dragged rows end up together in the gap, in their order', async () => {
  const { movesInto } = await webModule('widgets/song-list/list.ts');
  const all = [0, 1, 2, 3, 4, 5, 6];
  await always(
    fc.property(fc.subarray(all), fc.nat(all.length), (picked, gap) => {
      const rows = [...all];
      for (const { item, to } of movesInto(
        picked.map((index) => ({ item: index, index })),
        gap,
      ))
        rows.splice(to, 0, ...rows.splice(rows.indexOf(item), 1));
      const others = all.filter((row) => !picked.includes(row));
      return (
        rows.join() === [...others.filter((row) => row < gap), ...picked, ...others.filter((row) => row >= gap)].join()
      );
    }),
  );
});

t.test('songs of one album keep their differences, and no sample gets louder than full scale', async (t) => {
  const { gainOf } = await webModule('../lib/music/loudness.ts');
  const quiet = { gainDb: 6, peak: 0.25 };
  const loud = { gainDb: 6, peak: 1 };
  const song = { albumId: 'al', trackLoudness: quiet, albumLoudness: { gainDb: -3, peak: 0.9 } };
  const between = (...songs: (object | undefined)[]): number => gainOf((offset: number) => songs[offset + 1]);
  t.equal(between({ albumId: 'al' }, song), -3);
  t.equal(between({ albumId: 'other' }, song, { albumId: 'al' }), -3, 'also the first song of the album');
  t.equal(between({ albumId: 'other' }, song), 6);
  t.equal(between({ albumId: null }, { ...song, albumId: null }), 6);
  t.equal(between(undefined, { trackLoudness: loud }), 0);
  t.equal(between(undefined, { trackLoudness: { gainDb: 6, peak: 0 } }), 0, 'an unknown peak may be full scale');
});

t.test('a mono song gets 3 dB more only in a player that halves its power', async (t) => {
  const { gainOf } = await webModule('../lib/music/loudness.ts');
  const songAt = (offset: number) => (offset === 0 ? { channels: 1, trackLoudness: { gainDb: 6, peak: 0.1 } } : null);
  t.equal(gainOf(songAt), 6);
  t.equal(Math.round(gainOf(songAt, { splitsMono: true })), 9);
});

t.test('a song of unknown loudness is lowered like those around it, and never raised', async (t) => {
  const { gainOf } = await webModule('../lib/music/loudness.ts');
  const known = (gainDb: number) => ({ trackLoudness: { gainDb, peak: 0.1 } });
  const among = (song: object, ...others: object[]): number => gainOf((offset: number) => [song, ...others][offset]);
  t.equal(among({}, {}, known(-6), known(-10)), -8);
  t.equal(among({}, known(6)), 0);
  t.equal(among({}, {}, {}), 0, 'a library without values plays as it is');
  t.equal(among({ isStation: true }, known(-6)), 0);
});

t.test('a song that is scheduled to follow without a gap takes a new gain until it begins', async (t) => {
  const { Track } = await webModule('state/engine/track.ts');
  const context = { currentTime: 5, sampleRate: 100 };
  const level = { value: 1, cancelScheduledValues: () => level };
  const track = Object.assign(new Track({ gainDb: 0 }, 0), { gain: { gain: level } });
  track.pieces.push({ start: 1_000, sound: { speaker: { context } } });
  track.setGain(-20);
  t.same([track.song.gainDb, level.value], [-20, 0.1]);
  context.currentTime = 10;
  track.setGain(0);
  t.same([track.song.gainDb, level.value], [-20, 0.1]);
});

t.test('beginnings of words are marked, whatever their accents, and no letter is lost', async (t) => {
  const { containsWords, partsOf } = await webModule('components/search-matches.ts');
  const marked = (text: string, words: string): string =>
    partsOf(text, words)
      .map((part: any) => (part.isFound ? `[${part.text}]` : part.text))
      .join('');
  t.equal(marked('Été (Live)', 'ete li'), '[Été] ([Li]ve)');
  t.equal(marked('Cafe\u0301 Blue', 'cafe b'), '[Cafe\u0301] [B]lue');
  t.equal(marked('Grüne Oelmühle ۱۲', 'gruen öl 12'), '[Grün]e [Oel]mühle [۱۲]');
  t.ok(containsWords('Grüne Oelmühle ۱۲', 'gruen öl 12'));
  t.equal(marked('Harbour', 'bour'), 'Harbour');
  t.equal(marked('한국 노래', '노'), '한국 [노]래');
  const text = fc.string({ unit: fc.constantFrom('a', 'B', 'é', 'e\u0301', ' ', '(', '-', '한', '𝒜', 'ß', '7') });
  await always(
    fc.property(
      text,
      text,
      (name, words) =>
        partsOf(name, words)
          .map((part: any) => part.text)
          .join('') === name,
    ),
  );
});

t.test('times and days are written as people say them, in their language', async (t) => {
  speaks('en-GB');
  const { clock, day, timeOrDate } = await webModule('locales/format.ts');
  const { common } = await webModule('locales/texts.ts');
  speaks('ca', 'es-MX');
  const spanish = await translatedWebModule('locales/texts.ts');
  t.teardown(() => Reflect.deleteProperty(globalThis, 'navigator'));
  t.equal(clock(187.9), '3:07');
  t.equal(clock(3_723), '1:02:03');
  t.equal(common.length(44 * 60_000), '44 minutes');
  t.equal(common.length(7_740_000), '2 hours 9 minutes');
  t.equal(common.length(1_000), '1 minute');
  t.equal(spanish.songs.shuffleAll, 'Aleatorio');
  const now = new Date(2026, 5, 17, 0, 30);
  const ago = (hours: number): string => day(now.getTime() - hours * 3_600_000, now);
  t.same([ago(0), ago(1), ago(25), ago(24 * 7)], ['today', 'yesterday', 'Monday', '10 Jun']);
  t.equal(day(new Date(2024, 1, 3).getTime(), now), '2024');
  t.equal(timeOrDate(new Date(2024, 1, 3).getTime()), '3 Feb');
  t.match(timeOrDate(Date.now()), /\d:\d\d/);
});

t.test(
  'an answer that was overtaken never replaces a newer one, and a page that did not come is asked for again',
  async (t) => {
    const { Pages } = await webModule('components/lists/pages.ts');
    const asked: { readonly resolve: (answer: object) => void; readonly reject: (error: Error) => void }[] = [];
    const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
    const pages = new Pages(() => new Promise((resolve, reject) => asked.push({ resolve, reject })), 2);
    pages.want(0, 1);
    pages.refresh();
    pages.want(0, 1);
    asked[1]?.resolve({ total: 3, items: ['new', 'b'] });
    await turn();
    asked[0]?.resolve({ total: 2, items: ['old', 'b'] });
    await turn();
    t.same([pages.at(0), pages.total.value], ['new', 3]);
    const some = pages.slice(1, 5);
    await turn();
    asked[2]?.reject(new Error('nobody answers'));
    t.same(await some, ['b']);
    t.ok(pages.error.value);
    const again = pages.slice(1, 5);
    await turn();
    asked[3]?.resolve({ total: 3, items: ['c'] });
    t.same(await again, ['b', 'c']);
  },
);

t.test('work that is wanted again while it runs is done once more, and never twice at the same time', async (t) => {
  const { oneAtATime } = await webModule('api/one-at-a-time.ts');
  const ends: (() => void)[] = [];
  const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
  const again = oneAtATime(() => new Promise<void>((resolve) => ends.push(resolve)));
  again();
  again();
  again();
  await turn();
  t.equal(ends.length, 1);
  ends[0]?.();
  await turn();
  t.equal(ends.length, 2);
  ends[1]?.();
  await turn();
  t.equal(ends.length, 2);
  again();
  t.equal(ends.length, 3);
});

t.test('a change is sent to one machine only, since it may have been made before that one fell silent', async (t) => {
  const { fetch } = globalThis;
  t.teardown(() => {
    globalThis.fetch = fetch;
    Reflect.deleteProperty(globalThis, 'location');
  });
  Object.assign(globalThis, { location: { hostname: 'a', origin: 'http://a' } });
  const { connection, fetchWithFailover, learnMachines, machines } = await webModule('api/machines.ts');
  learnMachines(['a', 'b'].map((name) => ({ name, url: `http://${name}` })));
  const asked: unknown[] = [];
  globalThis.fetch = async (url) => {
    asked.push(url);
    throw new DOMException('', 'TimeoutError');
  };
  await t.rejects(fetchWithFailover('/api/plays', { method: 'POST' }));
  t.same(asked, ['/api/plays', 'http://a/api/session', 'http://b/api/session']);

  connection.hear();

  const urls = (): string[] => machines.value.map(({ url }: { url: string }) => url);
  learnMachines([{ id: 'c', name: 'c', url: 'http://lan' }]);
  learnMachines([{ id: 'c', name: 'c', url: 'http://tunnel' }]);
  t.same(
    urls(),
    ['http://a', 'http://tunnel', 'http://b'],
    'offline computers are remembered, former addresses are not',
  );
});

t.test('a page has the time of the house, and a slow answer does not spoil it', async (t) => {
  const { fetch } = globalThis;
  speaks('en');
  Object.assign(globalThis, { location: { hostname: 'a', origin: 'http://a' } });
  const { applyTimeSample, networkNow, isTimed, keepTime } = await webModule('api/time.ts');
  t.teardown(() => {
    keepTime(false);
    globalThis.fetch = fetch;
    Reflect.deleteProperty(globalThis, 'location');
    Reflect.deleteProperty(globalThis, 'navigator');
  });
  const houseMs = (): number => 5e11 + performance.now();
  const error = (): number => Math.abs(networkNow() - houseMs());
  t.notOk(isTimed());
  // A busy machine takes a while for each of these lines.
  const stopped = performance.now();
  Object.defineProperty(performance, 'now', { value: () => stopped, configurable: true });
  applyTimeSample(houseMs(), performance.now() - 60);
  t.ok(isTimed() && error() < 31, 'an answer after 60 ms is wrong by half of that');
  applyTimeSample(houseMs() - 2, performance.now() - 4);
  t.ok(error() < 1, 'a quicker one counts more');
  applyTimeSample(houseMs(), performance.now() - 60);
  t.ok(error() < 1, 'a slower one counts for nothing');
  for (const stepMs of [-3_600_000, 0]) {
    applyTimeSample(houseMs() + stepMs, performance.now() - 60);
    t.ok(Math.abs(networkNow() - houseMs() - stepMs) < 31, "unless the house's clock has jumped, in either direction");
  }
  applyTimeSample(houseMs() - 2, performance.now() - 4);
  Reflect.deleteProperty(performance, 'now');
  const asked = new Promise<void>((resolve) => {
    let questions = 0;
    globalThis.fetch = async () => {
      if ((questions += 1) === 24) setTimeout(resolve, 20);
      return Response.json({ houseMs: houseMs() + 50 });
    };
  });
  keepTime(true);
  await asked;
  const before = houseMs();
  const shown = networkNow();
  const after = houseMs();
  t.ok(shown > before + 48 && shown < after + 52, 'comparisons follow a house that has changed its time');
});

t.test('a slice gains what is missing, and no more than anybody hears', async (t) => {
  const { gainOfSlice } = await webModule('state/engine/in-step.ts');
  t.equal(gainOfSlice(4, 0.001), 0.001);
  t.equal(gainOfSlice(4, 0.02), 0.008);
  t.equal(gainOfSlice(1, -0.02), -0.002);
});

t.test('a computer that was made open again is told apart from those that have yet to join', async (t) => {
  const { joiningComputers } = await webModule('state/joining.ts');
  const joining = [
    { peer: 'attic', state: 'joined' },
    { peer: 'desk', state: 'open' },
    { peer: 'laptop', state: 'open' },
    { peer: 'shed', state: 'unseen' },
  ];
  const members = [{ id: 'attic' }, { id: 'laptop' }];
  t.match(joiningComputers({ network: { joining }, members }), [
    { state: 'joined' },
    { state: /^open$/ },
    { peer: 'laptop', state: 'reopened' },
    { state: 'unseen' },
  ]);
  t.strictSame(joiningComputers({ network: {}, members }), []);
});
