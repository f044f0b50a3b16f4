// Devices that are chosen while music is starting get that music. The web app's player runs against real queue code.
import t, { type Test } from 'tap';
import type { SongJson } from '../../../lib/api/songs.ts';
import { queuePageJson, toQueuesJson } from '../../../peer/playback/queue-json.ts';
import type { Viewer } from '../../../peer/user-data/viewer.ts';
import { anna, annasQueue, song, songs } from '../../fixtures/parts/annas-queue.ts';
import { ATTIC, KITCHEN } from '../../fixtures/parts/house-in-memory.ts';
import { errorResponse, pass, webPage } from '../../fixtures/parts/web-page.ts';

const openPage = await webPage(
  ...['moves', 'now', 'player', 'shared-queue'].map((name) => `state/player/${name}.ts`),
  ...['live', 'session', 'this-device'].map((name) => `api/${name}.ts`),
);

type Web = Awaited<ReturnType<typeof openPage>>;

const album = (titles: string, genre: string) =>
  [...titles].map((title) => {
    const json = { id: song(title), title, albumId: titles, codec: 'mp3', durationMs: 600_000, genre: [genre] };
    return json as unknown as SongJson;
  });
const EARLIER = album('ab', 'Folk');
const MUSIC = album('xyz', 'Folk');
const BOOK = album('12', 'Audiobook');
const BOOKMARK = { song: song('1'), positionMs: 300_000 };

const SONGS = new Map([...EARLIER, ...MUSIC, ...BOOK].map((one) => [one.id as string, one]));
const library = { songs: { getPlayable: async (ids: readonly string[]) => ids.map((id) => SONGS.get(id) ?? null) } };

const RADIO = { name: 'Radio', href: '/radio/x', radio: songs('x') };
const STARTS = {
  'a radio': (web: Web) => web.playEndless(RADIO),
  'an album': (web: Web) => web.playSongs(MUSIC),
  'a shuffled playlist': (web: Web) => web.playSongs(MUSIC, { isShuffled: true }),
};
const BEFORE = ['nothing', 'paused music', 'playing music'] as const;
/** The request that starts the music, and the one that fetches its entries. */
const SLOW_REQUESTS = ['start', 'entries'] as const;

async function pageAfter(t: Test, before: (typeof BEFORE)[number]) {
  const { remote, clock, open } = annasQueue(t, {
    fits: songs('xyz'),
    wall: () => Date.now(),
    songOf(id) {
      const { durationMs, genre, albumId } = SONGS.get(id)!;
      return { id, durationMs, genres: [{ text: genre[0]! }], album: { of: { id: albumId } } };
    },
  });
  const delays = { start: Promise.resolve(), entries: Promise.resolve() };
  const network = { refusesStart: false };

  const web = await openPage(t, async ({ method, path, body }) => {
    if (body?.songs) await delays.start;
    if (body?.songs && network.refusesStart) return errorResponse(403, 'FORBIDDEN');

    clock.now = Date.now();
    if (path === '/api/session') return Response.json({ open: true, networkTags: ['home'] });
    if (path === '/api/time') return Response.json({ houseMs: clock.now });
    if (method === 'POST' && path.startsWith('/api/queues/'))
      return remote.change({ who: anna, device: web.device }, body).then(
        () => Response.json({}),
        ({ code }) => errorResponse(400, code),
      );

    const all = await remote.queues();
    if (path === '/api/queues') return Response.json(await toQueuesJson(library, all));
    if (!path.endsWith('/entries') || !all[0]) return errorResponse(404, 'NOT_FOUND');
    const page = await queuePageJson(library, all[0], { viewer: {} as Viewer });
    await delays.entries;
    return Response.json(page);
  });
  for (const device of [web.device, KITCHEN, ATTIC]) open.add(device);

  // There is no audio in Node, so the engine only counts the time.
  web.engine.isSilent = true;
  Object.defineProperty(web.engine, 'isSilent', { get: () => true, set() {} });
  web.setProfile('Anna');
  await web.openSession();
  await pass();
  if (before !== 'nothing') web.playSongs(EARLIER);
  await pass();
  if (before === 'paused music') web.toggle();
  await pass();

  return {
    web,
    network,
    remote,
    /** Starts music, and chooses devices, one set after the other, while a request is under way. */
    async choose(slow: keyof typeof delays, start: (web: Web) => void, ...choices: string[][]) {
      const { promise, resolve } = Promise.withResolvers<void>();
      delays[slow] = promise;
      start(web);
      for (const devices of choices) {
        await pass();
        web.transferPlayback(devices);
      }
      await pass();
      resolve();
      await pass();
    },
    /** What is playing where, which the page and the computer must agree on. */
    async playback() {
      const [queue] = await toQueuesJson(library, await remote.queues());
      const stored = { album: queue?.song?.albumId, devices: queue?.devices, playing: queue?.playing };
      const shown = {
        album: web.current.value?.albumId,
        devices: web.activeDevices.value,
        playing: web.isPlaying.value,
      };
      t.same(shown, stored, 'the page shows it');
      return stored;
    },
  };
}

for (const before of BEFORE) {
  for (const slow of SLOW_REQUESTS) {
    for (const [name, start] of Object.entries(STARTS)) {
      t.test(`${name} after ${before} moves to a speaker that is chosen during a slow ${slow} request`, async (t) => {
        const { choose, playback } = await pageAfter(t, before);
        await choose(slow, start, [KITCHEN]);
        t.same(await playback(), { album: 'xyz', devices: [KITCHEN], playing: true });
      });
    }

    t.test(
      `a book after ${before} continues at its bookmark on a speaker, despite a slow ${slow} request`,
      async (t) => {
        const { web, remote, choose, playback } = await pageAfter(t, before);
        // The page hasn't heard of this place.
        await remote.savePlaces(anna, { places: [BOOKMARK] });
        await choose(slow, () => web.playSongs(BOOK), [KITCHEN]);

        t.same(await playback(), { album: '12', devices: [KITCHEN], playing: true });
        t.equal(Math.round(web.position.value / 60), 5);
      },
    );
  }

  t.test(`a playlist that loads after ${before} plays on a speaker that was chosen just before`, async (t) => {
    const { web, playback } = await pageAfter(t, before);
    const loading = web.playWhenLoaded(Promise.resolve({ songs: MUSIC }));
    web.transferPlayback([KITCHEN]);
    await loading;
    await pass();
    t.same(await playback(), { album: 'xyz', devices: [KITCHEN], playing: true });
  });

  t.test(`a speaker stays chosen if a radio after ${before} is refused`, async (t) => {
    const { web, network, choose, playback } = await pageAfter(t, before);
    network.refusesStart = true;
    await choose('start', STARTS['a radio'], [KITCHEN]);
    const album = before === 'nothing' ? undefined : 'ab';
    t.same(await playback(), { album, devices: [KITCHEN], playing: before === 'playing music' });

    network.refusesStart = false;
    web.playSongs(MUSIC);
    await pass();
    t.same(await playback(), { album: 'xyz', devices: [KITCHEN], playing: true });
  });
}

for (const slow of SLOW_REQUESTS) {
  t.test(`several speakers are chosen during a slow ${slow} request, and the radio's page still opens`, async (t) => {
    const { web, choose, playback } = await pageAfter(t, 'nothing');
    let opened = 0;
    await choose(slow, () => web.playEndless(RADIO, () => (opened += 1)), [KITCHEN], [KITCHEN, ATTIC]);
    t.same(await playback(), { album: 'xyz', devices: [KITCHEN, ATTIC], playing: true });
    t.equal(opened, 1);
  });

  t.test(`this browser is chosen again during a slow ${slow} request`, async (t) => {
    const { web, choose, playback } = await pageAfter(t, 'nothing');
    web.transferPlayback([KITCHEN]);
    await choose(slow, STARTS['a radio'], [web.device]);
    t.same(await playback(), { album: 'xyz', devices: [web.device], playing: true });
  });
}

t.test('a speaker that is chosen with nothing to play creates no queue', async (t) => {
  const { web, remote } = await pageAfter(t, 'nothing');
  web.transferPlayback([KITCHEN]);
  await pass();
  t.same([web.activeDevices.value, await remote.queues()], [[KITCHEN], []]);
});

t.test('a speaker that is chosen for an empty queue stays chosen when that queue changes', async (t) => {
  const { web, remote } = await pageAfter(t, 'nothing');
  const changeElsewhere = async (update: object): Promise<void> => {
    await remote.change({ who: anna, device: web.device }, update);
    web.changes.playing.value += 1;
    await pass();
  };

  await changeElsewhere({ songs: [] });
  web.transferPlayback([KITCHEN]);
  await pass();
  await changeElsewhere({ insert: { songs: songs('x') } });
  t.same(web.activeDevices.value, [KITCHEN]);
});
