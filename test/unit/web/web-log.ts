// The log of the web app: sentences of events, lists that follow what happens, and notices that come once.
import * as fc from 'fast-check';
import t from 'tap';
import { trials } from '../../fixtures/effort.ts';
import { translatedWebModule, webModule } from '../../fixtures/parts/web-module.ts';

const speaks = (language: string): void =>
  void Object.defineProperty(globalThis, 'navigator', { value: { languages: [language] }, configurable: true });

type Event = Record<string, unknown>;

const KITCHEN = 'a'.repeat(32);
const ATTIC = 'b'.repeat(32);
const at = (seconds: number): string => new Date(seconds * 1_000).toISOString();
let seq = 0;

const event = (kind: string, fields: Event = {}): Event => {
  seq += 1;
  const common = {
    lamport: seq,
    origin: KITCHEN,
    epoch: '0'.repeat(16),
    seq,
    at: at(seq),
    settled: true,
    name: 'kitchen',
  };
  return { ...common, kind, key: `${kind}/${seq}`, ...fields };
};

interface Sentence {
  readonly text: string;
  readonly parts: Record<string, Sentence & { readonly name?: string }>;
}

/** A sentence as somebody reads it. */
const read = ({ text, parts }: Sentence): string =>
  text.replaceAll(/\{(\w+)\}/g, (place, name: string) => {
    const part = parts[name];
    return part === undefined ? place : (part.name ?? read(part));
  });

const song = (name: string, fields: Event = {}): Event => ({
  song: name,
  id: name,
  what: 'song',
  names: { song: name, ...fields },
});
const ANNA = { profile: 'anna' };

t.test('events that belong together are one sentence, with names', async (t) => {
  speaks('en');
  const { entriesOf } = await webModule('widgets/log/entries.ts');
  /** @param events in their order */
  const told = (...events: Event[]): string[] =>
    entriesOf([...events].reverse()).map(({ sentence }: { readonly sentence: Sentence }) => read(sentence));
  const by = (names: Event = {}): Event => ({ ...ANNA, names: { profile: 'Anna', ...names } });
  const list = { playlist: 'p', key: 'item/p/1' };

  t.same(told(event('play', { ...song('Tide'), ...by({ song: 'Tide' }) })), ['Anna listened to Tide']);
  t.match(told(event('password', { account: 'a', accountName: 'Anna' })), ['password was set'], 'it may be the first');
  const ofAlbum = (name: string): Event => ({
    song: name,
    ...by({ song: name, album: 'Salt Hours', albumId: 'al-1' }),
  });
  t.same(told(event('play', ofAlbum('Tide')), event('play', ofAlbum('Light'))), [
    'Anna listened to 2 songs from Salt Hours',
  ]);
  t.same(
    told(
      event('play', ofAlbum('Tide')),
      event('play', { ...ofAlbum('Light'), profile: 'ben', names: { profile: 'Ben' } }),
    ),
    ['Ben listened to a song', 'Anna listened to Tide'],
  );

  const put = event('item', { ...list, song: 'Tide', ...by({ song: 'Tide', playlist: 'Kitchen' }) });
  t.same(told(put), ['Anna added Tide to Kitchen']);
  const names = { playlist: 'Kitchen', song: 'Tide' };
  const moved = event('item', { ...list, song: 'Tide', ...by(names), origin: ATTIC, name: 'attic', moved: true });
  t.same(told(put, moved)[0], 'Someone on attic moved Tide in Kitchen');
  t.same(told(moved), ['Someone on attic moved Tide in Kitchen'], 'the move has replaced the first event');
  t.same(told(put, { ...moved, moved: undefined }), ['Anna added Tide to Kitchen'], 'a rewritten entry is no move');
  const imported = [
    event('playlist', { playlist: 'p', playlistName: 'Kitchen', born: seq, ...by(), at: at(0) }),
    event('item', { ...list, song: 'Tide', ...by(names), at: at(0) }),
  ];
  t.same(
    told(event('skip'), ...imported),
    ['Anna added Tide to Kitchen', 'Anna created the playlist Kitchen'],
    'the old dates of an import are no edits',
  );
  t.equal(entriesOf([imported[1], event('skip')])[0].atMs, undefined, 'and are not shown as its time');
  const took = event('item', { ...list, deleted: true, origin: ATTIC, name: 'attic', names: { playlist: 'Kitchen' } });
  t.same(told(put, took)[0], 'Someone on attic removed Tide from Kitchen');
  t.same(told(took), ['Someone on attic removed a song from Kitchen'], 'nobody knows any more which');

  const made = event('playlist', {
    playlist: 'p',
    key: 'playlist/p',
    playlistName: 'Kitchen',
    born: seq,
    ...by({ playlist: 'Food' }),
  });
  const renamed = event('playlist', { ...made, playlistName: 'Food', lamport: seq + 1, origin: ATTIC, name: 'attic' });
  t.same(told(made, renamed), ['Someone on attic renamed Kitchen to Food', 'Anna created the playlist Kitchen']);
  const alone = { ...renamed, born: 0, lamport: 1_000 };
  const smart = { smart: true };
  t.same(told(alone), ['Someone on attic renamed a playlist to Food'], 'nobody knows any more what it was called');
  t.same(told({ ...alone, ...smart }), ['Someone on attic edited Food']);
  t.same(
    told(made, event('playlist', { key: 'playlist/p', deleted: true, names: {} }))[0],
    'Someone on kitchen deleted Kitchen',
  );

  const peers = { names: { before: 'attic', from: 'attic', coordinator: 'kitchen', to: 'kitchen' } };
  const lost = [
    event('election', { coordinator: KITCHEN, before: ATTIC, reason: 'left', ...peers }),
    event('handover', { role: 'users', from: ATTIC, to: KITCHEN, why: 'left', ...peers }),
  ];
  t.same(told(...lost), ['attic signed off. kitchen took over: coordinator, people']);
  t.same(told(event('election', { coordinator: KITCHEN, before: null, reason: 'first', ...peers })), [
    'kitchen took on a role: coordinator',
  ]);

  const strange = ['mood', 'constructor', '__proto__'].map((kind) => event(kind));
  t.same(
    told(...strange, event('play'), event('handover', { role: 'cook', to: KITCHEN })),
    [],
    'what only newer versions know',
  );
});

t.test('skips and hidden computers are left out', async (t) => {
  speaks('en');
  const { entriesOf } = await webModule('widgets/log/entries.ts');
  t.strictSame(entriesOf([event('skip', { ...song('Tide'), ...ANNA })]), []);
  const computer = { what: 'computer', id: ATTIC, peer: ATTIC, ...ANNA };
  t.strictSame(entriesOf([event('hidden', computer), event('hidden', { ...computer, deleted: true })]), []);
});

t.test('no sentence has an empty place, in either language', async (t) => {
  const kinds = {
    ...{
      play: {},
      star: {},
      rating: { rating: 4 },
      hidden: {},
      item: { playlist: 'p' },
      correction: { field: 'year' },
    },
    ...{
      playlist: { playlistName: 'Food' },
      forget: { peer: ATTIC },
      setting: { setting: 'copies', copies: 2 },
      profile: {},
      app: { label: 'Car' },
    },
    ...{
      account: { accountName: 'Ben', rank: 'guest' },
      removed: { accountName: 'Ben' },
      password: { accountName: 'Ben' },
    },
    ...{ election: { coordinator: KITCHEN }, handover: { role: 'music', from: ATTIC, to: KITCHEN, why: 'silent' } },
  };
  for (const language of ['en', 'es']) {
    speaks(language);
    const { entriesOf } = await translatedWebModule('widgets/log/entries.ts');
    for (const [kind, fields] of Object.entries(kinds)) {
      for (const deleted of [undefined, true]) {
        const [entry] = entriesOf([event(kind, { ...song('Tide'), ...ANNA, ...fields, deleted })]);
        if (deleted && entry === undefined) continue;
        t.match(read(entry.sentence), /^[^{}]{8,}$/, `${language} ${kind}: ${read(entry.sentence)}`);
      }
    }
  }
});

t.test('an open log shows what the house has, whatever comes late or is replaced, and asks for little', async (t) => {
  speaks('en');
  const { LogEvents } = await webModule('pages/log/log-events.ts');
  const { placeOf } = await webModule('widgets/log/place.ts');
  const change = fc.record({ lateBy: fc.nat(40), key: fc.nat(300), isRead: fc.boolean(), isScrolled: fc.boolean() });
  await fc.assert(
    fc.property(fc.nat(400), fc.array(change, { maxLength: 60 }), async (many, changes) => {
      let log: Event[] = [];
      let lamport = 1_000;
      let asked = 0;
      const happens = (key: number, time: number): void => {
        const origin = key % 2 === 0 ? KITCHEN : ATTIC;
        log = log.filter((one) => one['key'] !== `play/${key}`);
        log.push(event('play', { key: `play/${key}`, lamport: time, origin, song: `${key}`, profile: `${key}` }));
        log.sort((a, b) => (placeOf(a) < placeOf(b) ? -1 : 1));
      };
      for (let i = 0; i < many; i += 1) happens(i, (lamport += 1));
      const events = new LogEvents(async ({ last, before }: { readonly last: number; readonly before?: string }) => {
        asked += 1;
        const earlier = log.filter((one) => before === undefined || placeOf(one) < before);
        const some = earlier.slice(-last);
        const previous = some.length < earlier.length ? placeOf(some[0]) : null;
        return { events: some, next: null, settled: lamport - 41, previous };
      });
      await events.refresh();
      for (const { lateBy, key, isRead, isScrolled } of changes) {
        happens(key, (lamport += 1) - lateBy);
        if (isScrolled) events.want(0, events.total.value - 1);
        if (isRead) await events.refresh();
      }
      await events.refresh();
      t.ok(asked <= 4 * (2 + changes.length) + many / 100, `${asked} questions`);
      for (let pages = 0; events.at(events.total.value - 1) === undefined && log.length > 0 && pages < 20; pages += 1) {
        events.want(0, events.total.value - 1);
        await events.refresh();
      }
      const shown = Array.from({ length: events.total.value }, (_, i) => events.at(i)?.events.map(placeOf)).flat();
      t.same(shown, [...log].reverse().map(placeOf));
    }),
    { seed: 21, numRuns: trials(30) },
  );
});

t.test('a notice comes once, whichever machine answers, and tells nothing of what was before', async (t) => {
  const { firstVisit, learnAlbums, learnTroubles } = await webModule('widgets/notices/known.ts');
  const album = (id: string, addedAtMs: number, addedBy = KITCHEN) => ({ id, name: id, addedAtMs, addedBy });
  const old = [album('old', 9_000), album('older', 1_000)];
  let known = firstVisit(old, ['folder'], 50_000);
  const news = (...albums: ReturnType<typeof album>[]): string[] => {
    const answer = learnAlbums(known, albums);
    known = answer.known;
    return answer.added.map(({ id }: { readonly id: string }) => id);
  };
  t.same(news(...old), []);
  t.same(news(album('new', 12_000), album('other', 11_000), ...old), ['new', 'other']);
  t.same(news(...old), [], 'another machine answers, and does not know them yet');
  t.same(news(album('new', 12_000), album('other', 11_000), ...old), []);
  t.same(news(album('new', 15_000)), [], 'more songs of the same album came');
  t.same(news(album('corrected', 12_000)), [], 'it has another name now');
  t.same(
    news(album('attic', 10_000, ATTIC), album('was there', 8_000, ATTIC)),
    ['attic'],
    'the clock of that machine is late',
  );

  const troubles = (nowMs: number, ...present: [string, number][]): string[] => {
    const answer = learnTroubles(known, new Map(present), nowMs);
    known = answer.known;
    return answer.due;
  };
  const day = 86_400_000 as number;
  const folder = ['folder', 0] as [string, number];
  const alone = ['alone', 60_000] as [string, number];
  t.same(troubles(60_000, folder, alone), [], 'it was so before the first visit');
  t.same(troubles(119_000, folder, alone), [], 'copies may still be made');
  t.same(troubles(120_000, folder, alone), ['alone']);
  t.same(troubles(130_000), []);
  t.same(troubles(140_000, folder, alone), [], 'it was only away for the machine that answered');
  t.same(troubles(2 * day), []);
  t.same(troubles(2 * day + 1, folder), ['folder'], 'it happened again');
});

t.test('a break splits plays, also when an app reports them late, and several songs can be opened', async (t) => {
  speaks('en');
  const { entriesOf } = await webModule('widgets/log/entries.ts');
  const NOON = 200_000;
  const plays = [NOON, NOON + 200, NOON - 60_000, NOON + 400, NOON + 9_000].map((seconds) =>
    event('play', { ...song(`At ${seconds}`), ...ANNA, at: at(seconds) }),
  );
  const entries = entriesOf(plays.toReversed());
  t.strictSame(
    entries.map(({ atMs }: { readonly atMs: number }) => atMs / 1_000 - NOON),
    [9_000, 400, -60_000, 200],
  );
  t.strictSame(entries.at(-1).sentence.parts.what.plays, [plays[1], plays[0]]);
});
