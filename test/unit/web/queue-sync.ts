// Runs the web app's player against a computer's real queue code, without a browser.
import t, { type Test } from 'tap';
import type { QueueUpdate } from '../../../lib/api/playback.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { queuePageJson, toQueuesJson } from '../../../peer/playback/queue-json.ts';
import type { Viewer } from '../../../peer/user-data/viewer.ts';
import { anna, annasQueue, song, songs } from '../../fixtures/parts/annas-queue.ts';
import { KITCHEN, SONG_MS } from '../../fixtures/parts/house-in-memory.ts';
import { errorResponse, type PageRequest, pass, webPage } from '../../fixtures/parts/web-page.ts';

const openPage = await webPage(
  ...['away', 'edit-queue', 'hidden-songs', 'modes', 'moves', 'now', 'player', 'shared-queue'].map(
    (name) => `state/player/${name}.ts`,
  ),
  ...['connection', 'live', 'offline', 'session', 'this-device'].map((name) => `api/${name}.ts`),
);

const SONGS = new Map(
  [...'abcdxyz'].map((title) => {
    const json = { id: song(title), title, codec: 'mp3', durationMs: SONG_MS, genre: [] } as unknown as SongJson;
    return [json.id, json];
  }),
);
const library = { songs: { getPlayable: async (ids: readonly string[]) => ids.map((id) => SONGS.get(id) ?? null) } };
const named = (letters: string) => songs(letters).map((id) => SONGS.get(id));
const spell = (ids: readonly string[], index: number): string =>
  ids.map((id, i) => (i === index ? `[${SONGS.get(id)?.title}]` : SONGS.get(id)?.title)).join('');

/** Anna's phone has stored every song, and is playing a, b, c and d at home. */
async function playing(t: Test) {
  const { remote, clock } = annasQueue(t);
  const network = {
    isReachable: true,
    refuse: (_request: PageRequest): Response | undefined => undefined,
    /** Responses with the queue's entries wait for this. */
    delay: Promise.resolve(),
  };
  const web = await openPage(t, async (request) => {
    const { method, path, body } = request;
    if (!network.isReachable) throw new TypeError('Failed to fetch');
    const refusal = network.refuse(request);
    if (refusal) return refusal;
    clock.now = Date.now();
    if (path === '/api/session') return Response.json({ open: true, networkTags: ['home'] });
    if (path === '/api/time') return Response.json({ houseMs: clock.now });
    if (method === 'POST' && path.startsWith('/api/queues/')) return change(body).then(() => Response.json({}));
    const all = await remote.queues();
    if (path === '/api/queues') return Response.json(await toQueuesJson(library, all));
    if (!path.endsWith('/entries') || !all[0]) return errorResponse(404, 'NOT_FOUND');
    const page = await queuePageJson(library, all[0], { viewer: {} as Viewer });
    await network.delay;
    return Response.json(page);
  });
  const change = (update: QueueUpdate): Promise<unknown> => remote.change({ who: anna, device: web.device }, update);
  const stored = async () => (await remote.queues())[0]!.queue;
  const settle = (): Promise<void> => pass(5_000);
  web.engine.isSilent = true;
  for (const id of SONGS.keys()) web.offline.audio.set(id, {});
  web.setProfile('Anna');
  await web.openSession();
  await settle();
  web.playSongs(named('abcd'));
  await settle();
  const entries = (): { id: number; song: SongJson }[] => web.queue.value.entries;
  const songIds = (): string[] => entries().map((one) => one.song.id);
  const shown = (): string => spell(songIds(), web.queue.value.index);
  return {
    web,
    network,
    stored,
    shown,
    setAway(isAway: boolean) {
      network.isReachable = !isAway;
      web.isConnected.value = !isAway;
    },
    entry: (title: string) => entries().find((one) => one.song.title === title)!.id,
    /** The order on the page and on the computer, once all requests have finished. */
    async bothOrders() {
      await settle();
      const queue = await stored();
      return [shown(), spell(queue.songs, queue.index)];
    },
    async changeElsewhere(update: QueueUpdate) {
      await change(update);
      web.changes.playing.value += 1;
      await pass();
    },
  };
}

for (const isAway of [false, true]) {
  t.test(`edits made ${isAway ? 'away' : 'at home'} show at once, and the computer gets the same order`, async (t) => {
    const { web, shown, entry, bothOrders, setAway } = await playing(t);
    setAway(isAway);
    web.addSongs(named('xy'), 'queue', '');
    web.addSongs(named('z'), 'next', '');
    t.equal(shown(), '[a]zxybcd');
    web.moveEntry(entry('d'), 4);
    web.moveEntry(entry('c'), 1);
    t.equal(shown(), '[a]czxydb');
    web.removeEntries([entry('x')]);
    web.jump(entry('d'));
    t.equal(shown(), 'a[d]czyb');
    if (isAway) t.same(await bothOrders(), ['a[d]czyb', '[a]bcd']);
    setAway(false);
    t.same(await bothOrders(), ['a[d]czyb', 'a[d]czyb']);
  });
}

t.test('a shuffle made away keeps its order at home, and can still be turned off', async (t) => {
  const { web, shown, bothOrders, setAway } = await playing(t);
  setAway(true);
  web.next();
  web.toggleShuffle();
  const order = shown();
  t.match(order, /^\[b\][acd]{3}$/);
  setAway(false);
  t.same(await bothOrders(), [order, order]);
  web.toggleShuffle();
  t.same(await bothOrders(), ['a[b]cd', 'a[b]cd']);
});

t.test("the page follows another device's jump, pause and choice of speaker", async (t) => {
  const { web, entry, changeElsewhere, bothOrders } = await playing(t);
  await changeElsewhere({ entry: entry('c'), positionMs: 7_000, playing: false, devices: [KITCHEN] });
  t.same(await bothOrders(), ['ab[c]d', 'ab[c]d']);
  t.same([web.isPlaying.value, web.position.value, web.playsHere.value], [false, 7, false]);
});

for (const isOnline of [false, true]) {
  t.test(`Next plays ${isOnline ? 'on the chosen speaker' : 'here if the chosen speaker is offline'}`, async (t) => {
    const { web, stored, changeElsewhere, bothOrders } = await playing(t);
    await changeElsewhere({ playing: false, devices: [KITCHEN] });
    // This page has no audio, even when the music moves to it.
    Object.defineProperty(web.engine, 'isSilent', { get: () => true, set() {} });
    web.onlineDevices.value = isOnline ? [web.device, KITCHEN] : [web.device];
    web.next();

    t.same(await bothOrders(), ['a[b]cd', 'a[b]cd']);
    t.equal(web.playsHere.value, !isOnline);
    t.has(await stored(), { playing: true, sounding: { devices: [isOnline ? KITCHEN : web.device] } });
  });
}

t.test('Next leaves the music on a playing speaker whose computer was too slow to list it', async (t) => {
  const { web, stored, changeElsewhere, bothOrders } = await playing(t);
  await changeElsewhere({ playing: true, devices: [KITCHEN] });
  Object.defineProperty(web.engine, 'isSilent', { get: () => true, set() {} });
  web.onlineDevices.value = [web.device];
  web.next();

  t.same(await bothOrders(), ['a[b]cd', 'a[b]cd']);
  t.has(await stored(), { playing: true, sounding: { devices: [KITCHEN] } });
});

t.test('away from home, a hidden song that was picked is skipped when its turn comes again', async (t) => {
  const { web, shown, setAway } = await playing(t);
  web.hidden.value = new Set([song('a')]);
  web.playSongs(named('ab'), { at: 0 });
  web.setRepeat('all');
  await pass(5_000);
  setAway(true);
  await pass();
  t.equal(shown(), '[a]b');

  for (const press of ['first', 'second']) {
    web.next();
    await pass();
    t.equal(web.current.value.title, 'b', `after the ${press} Next`);
  }
});

t.test("a response from before an edit doesn't undo it", async (t) => {
  const { web, network, entry, changeElsewhere, bothOrders } = await playing(t);
  let release = (): void => undefined;
  network.delay = new Promise((resolve) => (release = resolve));
  await changeElsewhere({ insert: { songs: songs('x') } });
  const removed = entry('b');
  web.removeEntries([removed]);
  const seen = new Set<number>();
  web.queue.subscribe(({ entries }: { entries: { id: number }[] }) => entries.forEach(({ id }) => seen.add(id)));
  release();
  t.same(await bothOrders(), ['[a]xcd', '[a]xcd']);
  t.notOk(seen.has(removed));
});

t.test('an edit that a busy computer turned down is sent again', async (t) => {
  const { web, network, entry, changeElsewhere, bothOrders } = await playing(t);
  network.refuse = ({ method }) => (method === 'POST' ? errorResponse(429, 'BUSY') : undefined);
  web.removeEntries([entry('b')]);
  t.same(await bothOrders(), ['[a]cd', '[a]bcd']);
  network.refuse = () => undefined;
  await changeElsewhere({ remove: [entry('d')] });
  t.same(await bothOrders(), ['[a]c', '[a]c']);
});

t.test('the page asks for autoplay', async (t) => {
  const { stored } = await playing(t);
  t.equal((await stored()).source.autoplay, true);
});

for (const command of ['cycleRepeat', 'toggleShuffle']) {
  t.test(`${command} removes the songs that autoplay has lined up`, async (t) => {
    const { web, bothOrders } = await playing(t);
    const entries = web.queue.value.entries.map((entry: object, i: number) =>
      i < 2 ? entry : { ...entry, reason: {} },
    );
    web.queue.value = { ...web.queue.value, entries };
    web[command]();
    t.same(await bothOrders(), ['[a]b', '[a]b']);
  });
}

t.test('a radio only counts as started if the computer accepts it', async (t) => {
  const { web, network, changeElsewhere } = await playing(t);
  await changeElsewhere({ source: { name: 'Blue Hour', href: '/albums/blue' } });
  const started: string[] = [];
  const start = (name: string): Promise<void> => {
    web.playEndless({ name, href: `/radio/${name}`, radio: songs('a') }, () => started.push(name));
    return pass();
  };

  network.refuse = ({ method }) => (method === 'POST' ? errorResponse(403, 'FORBIDDEN') : undefined);
  await start('refused');
  network.refuse = ({ method }) => (method === 'POST' ? Response.json({}) : undefined);
  await start('accepted');
  t.strictSame(started, ['accepted']);
});

t.test('a song that was queued away from home plays once on Repeat all, and Play last every round', async (t) => {
  const { web, shown, bothOrders, setAway } = await playing(t);
  setAway(true);
  web.setRepeat('all');
  web.addSongs(named('x'), 'queue', '');
  web.addSongs(named('y'), 'last', '');
  t.equal(shown(), '[a]xbcdy');
  for (let i = 0; i < 7; i += 1) {
    web.next();
    await pass();
  }
  t.equal(shown(), 'a[b]cdy');
  setAway(false);
  t.same(await bothOrders(), ['a[b]cdy', 'a[b]cdy']);
});
