// Runs the web app's player through books, against a computer's real queue code and with simulated time.
import { mock } from 'node:test';
import t, { type Test } from 'tap';
import type { QueueUpdate } from '../../../lib/api/playback.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { bookmarksJson } from '../../../peer/playback/bookmarks-json.ts';
import { queuePageJson, toQueuesJson } from '../../../peer/playback/queue-json.ts';
import type { Viewer } from '../../../peer/user-data/viewer.ts';
import { anna, annasQueue, song } from '../../fixtures/parts/annas-queue.ts';
import { KITCHEN } from '../../fixtures/parts/house-in-memory.ts';
import { errorResponse, pass, webPage } from '../../fixtures/parts/web-page.ts';
import { replace } from '../../fixtures/replace.ts';

const openPage = await webPage(
  ...['away', 'edit-queue', 'media-keys', 'modes', 'moves', 'now', 'player', 'skip'].map(
    (name) => `state/player/${name}.ts`,
  ),
  ...['live', 'session', 'this-device', 'visibility'].map((name) => `api/${name}.ts`),
  'components/toast.tsx',
  'state/downloads/places.ts',
  'state/player/bookmarks.ts',
  'state/player/local-queue.ts',
  'api/connection.ts',
);

type Web = Awaited<ReturnType<typeof openPage>>;

const HOUR_MS = 3_600_000;
const recording = (title: string, albumId: string, genre: string, durationMs = HOUR_MS) =>
  ({ id: song(title), title, albumId, codec: 'mp3', durationMs, genre: [genre] }) as unknown as SongJson;
const BOOK = ['one', 'two', 'three'].map((title) => recording(title, 'book', 'Audiobook'));
const EPISODES = ['Monday', 'Tuesday'].map((title) => recording(title, 'show', 'Podcast'));
const MUSIC = ['a', 'b'].map((title) => recording(title, 'hits', 'Folk', 600_000));
const DJ_SET = recording('set', 'live', 'House');

const SONGS = new Map([...BOOK, ...EPISODES, ...MUSIC, DJ_SET].map((one) => [one.id as string, one]));
const library = { songs: { getPlayable: async (ids: readonly string[]) => ids.map((id) => SONGS.get(id) ?? null) } };

/** @param earlierMs the positions in the book that were saved elsewhere, minutes before the page opens */
async function playing(t: Test, songs: readonly SongJson[], start: object = {}, earlierMs: readonly number[] = []) {
  let agoMs = 180_000;
  const { remote, clock, withPeople, ...house } = annasQueue(t, {
    wall: () => Date.now() - agoMs,
    songOf(id) {
      const { durationMs, genre, albumId } = SONGS.get(id)!;
      return { id, durationMs, genres: [{ text: genre[0]! }], album: { of: { id: albumId } } };
    },
  });
  /** The time that the device has spent asleep, during which the page's steady clock stood still. */
  let sleptMs = 0;
  let steppedMs = 0;
  const network = { dropsRenewals: false };
  function queues() {
    clock.now = Date.now() - steppedMs;
    return remote.queues();
  }
  const change = (update: QueueUpdate): Promise<unknown> => remote.change({ who: anna, device: web.device }, update);

  const listenElsewhere = (positionMs: number) =>
    remote.savePlaces(anna, { places: [{ song: song('one'), positionMs }] });
  for (const positionMs of earlierMs) await listenElsewhere(positionMs);
  // The book isn't the last thing that was heard, if the page goes on with a DJ set.
  if (earlierMs.length > 0 && songs[0] === DJ_SET)
    await remote.savePlaces(anna, { places: [{ song: song('set'), positionMs: 100_000 }] });
  agoMs = 0;

  const web = await openPage(t, async ({ method, path, body }) => {
    // A slow response tells the time less exactly than the page believes that it knows it.
    if (sleptMs > 0 && path === '/api/queues') await new Promise((resolve) => setTimeout(resolve, 250));

    const all = await queues();
    if (path === '/api/session') return Response.json({ open: true, networkTags: ['home'] });
    if (path === '/api/time') return Response.json({ houseMs: clock.now, steadyMs: clock.now });
    if (path.startsWith('/api/songs/')) return Response.json(SONGS.get(path.slice('/api/songs/'.length)) ?? {});
    if (path === '/api/queues') return Response.json(await toQueuesJson(library, all));
    if (path === '/api/bookmarks' && method === 'POST') {
      await remote.savePlaces(anna, body);
      web.changes.playing.value += 1;
      return Response.json({});
    }
    if (path === '/api/bookmarks') {
      const stores = { people: await withPeople((people) => people), library: await house.library() };
      return Response.json(await bookmarksJson(anna.profile, stores));
    }
    if (method === 'POST' && path.startsWith('/api/queues/')) {
      if (!(network.dropsRenewals && body.ifBeganAtMs)) await change(body);
      return Response.json({});
    }
    if (!path.endsWith('/entries') || !all[0]) return errorResponse(404, 'NOT_FOUND');
    return Response.json(await queuePageJson(library, all[0], { viewer: {} as Viewer }));
  });
  const steadyNow = performance.now;
  performance.now = () => steadyNow() - sleptMs - steppedMs;

  web.engine.isSilent = true;
  web.setProfile('Anna');
  await web.openSession();
  await pass(2_000);
  web.playSongs(songs, start);
  await pass();

  return {
    web,
    network,
    place: (): string => `${web.current.value.title} ${Math.floor(web.secondsNow())}`,
    stored: async () => (await toQueuesJson(library, await queues()))[0]!,
    async changeElsewhere(update: QueueUpdate) {
      await queues();
      await change(update);
      web.changes.playing.value += 1;
      web.changes.ownBookmarks.value += 1;
      await pass();
    },
    listenElsewhere,
    async correctClock(ms: number) {
      steppedMs += ms;
      mock.timers.setTime(Date.now() + ms);
      await pass(2_000);
    },
    async sleep(ms: number) {
      sleptMs += ms;
      mock.timers.setTime(Date.now() + ms);
      await pass(2_000);
    },
  };
}

t.test('Previous and Next only step in a book that has neither chapters nor other files', async (t) => {
  const { web, place } = await playing(t, BOOK.slice(0, 1), { seconds: 3_000 });
  web.skipBack();
  t.equal(place(), 'one 2986');
  web.skipForward();
  t.equal(place(), 'one 3016');
});

t.test("a step doesn't leave a podcast's episode", async (t) => {
  const { web, place } = await playing(t, EPISODES, { at: 1 });
  web.stepBack();
  t.equal(place(), 'Tuesday 0');
});

t.test('Undo returns to the place that was last listened to', async (t) => {
  const { web, place } = await playing(t, BOOK, { seconds: 1_000 });
  web.seek(2_000);
  await pass(20_000);
  web.skipBack();
  await pass(2_000);
  web.skipForward();
  web.playSongs(BOOK, { at: 2, seconds: 50 });
  web.undoToast();
  t.equal(place(), 'one 2020');
});

t.test('after steps, a few seconds of listening make a new place to return to', async (t) => {
  const { web, place } = await playing(t, BOOK, { seconds: 1_000 });
  for (let steps = 0; steps < 4; steps++) web.stepForward();
  await pass(12_000);
  web.seek(0);
  web.undoToast();
  t.match(place(), /^one 113\d$/);
});

for (const [name, songs, to, expected] of [
  ['a long jump in a DJ set can be undone', [DJ_SET], 302, 'set 0'],
  ['a jump of five minutes offers no Undo', BOOK, 301, 'one 301'],
  ['a jump in a song offers no Undo', MUSIC, 500, 'a 500'],
] as const) {
  t.test(name, async (t) => {
    const { web, place } = await playing(t, songs);
    web.seek(to);
    web.undoToast();
    t.equal(place(), expected);
  });
}

t.test('a jump from the lock screen can be undone once the page is visible', async (t) => {
  const { web, place } = await playing(t, BOOK, { seconds: 1_000 });
  web.isVisible.value = false;
  web.skipBack();
  await pass(30_000);
  web.isVisible.value = true;
  web.undoToast();
  t.equal(place(), 'one 1001');
});

t.test('a jump that another remote has made can be undone here', async (t) => {
  const { web, place, changeElsewhere } = await playing(t, BOOK, { seconds: 1_000 });
  await changeElsewhere({ positionMs: 3_000_000 });
  t.equal(place(), 'one 3001');
  web.undoToast();
  t.equal(place(), 'one 1001');
  await pass();
});

t.test('a jump from before the page was opened offers no Undo, even if the book plays on', async (t) => {
  const { web, listenElsewhere } = await playing(t, [], {}, [31_000, 2_000_000]);
  await listenElsewhere(2_005_000);
  await web.syncBookmarks();
  web.undoToast();
  await pass();
  t.match(web.latestBookmarks.value[0], { resumeMs: 2_005_000, jump: { positionMs: 31_000, isLong: true } });
});

t.test('an earlier jump is not offered when its book is continued after another', async (t) => {
  const { web, place } = await playing(t, [DJ_SET], { seconds: 100 }, [31_000, 2_000_000]);
  web.playSongs(BOOK);
  await pass(2_000);
  web.toggle();
  await pass();
  web.undoToast();
  t.equal(place(), 'one 2002');
});

for (const isVisible of [true, false]) {
  t.test(`the offer ends with a change of book while the page is ${isVisible ? 'visible' : 'hidden'}`, async (t) => {
    const { web, place } = await playing(t, BOOK, { seconds: 100 });
    web.isVisible.value = isVisible;
    web.seek(2_000);
    web.playSongs(MUSIC);
    await pass();
    web.toggle();
    web.isVisible.value = true;
    web.undoToast();
    await pass();

    web.playSongs(BOOK);
    await pass();
    web.undoToast();
    t.equal(place(), 'one 2001');
  });
}

for (const [when, listenedMs] of [
  ['at once', 1_000],
  ['after listening', 20_000],
] as const) {
  t.test(`an Undo that comes ${when} can be undone, again and again`, async (t) => {
    const { web, place } = await playing(t, BOOK, { seconds: 1_000 });
    web.isVisible.value = false;
    web.playSongs(BOOK, { at: 2, seconds: 50 });
    await pass(listenedMs);
    web.toggle();
    web.isVisible.value = true;

    const landing = place();
    for (const expected of ['one 1001', landing, 'one 1001']) {
      web.undoToast();
      t.equal(place(), expected);
      await pass();
    }
  });
}

t.test('the same jump is offered again if it is made again', async (t) => {
  const { web, place } = await playing(t, BOOK, { seconds: 1_000 });
  web.toggle();
  for (let times = 0; times < 2; times++) {
    web.jumpToPlace({ entry: web.queue.value.entries[2], seconds: 50 });
    await pass();
    web.undoToast();
    t.equal(place(), 'one 1001');
    await pass(10_000);
  }
});

for (const [name, placesMs, unseenMs] of [
  ['has been listened on from', [2_000_000, 2_060_000], 0],
  ['is an hour old', [2_000_000], HOUR_MS],
] as const) {
  t.test(`a jump that ${name} when the page hears of it offers no Undo`, async (t) => {
    const { web, listenElsewhere } = await playing(t, [], {}, [31_000]);
    for (const positionMs of placesMs) await listenElsewhere(positionMs);
    mock.timers.setTime(Date.now() + unseenMs);
    await web.syncBookmarks();
    await pass();
    web.undoToast();
    await pass();
    await web.syncBookmarks();
    t.equal(web.latestBookmarks.value[0].resumeMs, placesMs.at(-1));
  });
}

for (const [how, start] of Object.entries({
  'playing it': (web: Web) => web.playSongs(BOOK),
  'picking a file': (web: Web) => web.playSongs(BOOK, { at: 1 }),
  'a jump in the queue': (web: Web) => web.jump(web.queue.value.entries[2].id),
})) {
  t.test(`after starting a book by ${how}, a queued song waits until its end`, async (t) => {
    const { web, changeElsewhere } = await playing(t, [DJ_SET, ...BOOK]);
    const lastTitles = (): string[] => web.queue.value.entries.slice(-4).map((entry: any) => entry.song.title);
    await changeElsewhere({ insert: { songs: [song('a')] } });
    start(web);
    t.same(lastTitles(), ['one', 'two', 'three', 'a'], 'at once');
    await pass(2_000);
    t.same(lastTitles(), ['one', 'two', 'three', 'a'], 'and once the computer has answered');
  });
}

for (const [how, start] of Object.entries({
  Resume: (web: Web) => web.toggle(),
  'Play on the book': (web: Web) => web.playSongs(BOOK),
  'picking the file': (web: Web) => web.playSongs(BOOK, { at: 0 }),
})) {
  t.test(`${how} continues at a later place, of which the page hasn't heard yet`, async (t) => {
    const { web, place, stored, listenElsewhere } = await playing(t, BOOK, { seconds: 100 });
    web.toggle();
    await pass();
    await listenElsewhere(2_000_000);
    start(web);
    await pass(5_000);
    t.same([place(), (await stored()).positionMs], ['one 2005', 2_005_000]);
  });
}

t.test('Pause saves the exact place, also if another report follows at once', async (t) => {
  const { web, stored } = await playing(t, BOOK, { seconds: 100 });
  await pass(20_000);
  web.toggle();
  web.reportPosition();
  await pass();
  t.match(await stored(), { playing: false, positionMs: 121_000 });
});

for (const [how, goOn] of Object.entries({
  'the end of the song before it': () => pass(4_000),
  Next: (web: Web) => web.skipForward(),
  'removing the song before it': (web: Web) => web.removeEntries([web.queue.value.entries[0].id]),
})) {
  t.test(`${how} continues a book at a place of which the page hasn't heard yet`, async (t) => {
    const { web, place, listenElsewhere } = await playing(t, [MUSIC[0]!, ...BOOK], { seconds: 595 });
    await listenElsewhere(2_000_000);
    await goOn(web);
    await pass(5_000);
    t.match(place(), /^one 200[45]$/);
  });
}

t.test('Mark as finished can be taken back away from home', async (t) => {
  const { web } = await playing(t, BOOK, { seconds: 100 });
  web.toggle();
  await pass();
  for (const isFinished of [true, false]) {
    web.isConnected.value = false;
    await web.setFinished(BOOK, isFinished);
    mock.timers.setTime(Date.now() + 100);
  }
  web.isConnected.value = true;
  await pass(2_000);
  await web.syncBookmarks();
  t.equal(web.progressIn(BOOK).resumeMsOf(web.toRecording(BOOK[0])), 101_000);
});

t.test('a queue that runs out away from home shows the place in its first episode', async (t) => {
  const { web, place } = await playing(t, EPISODES, { seconds: 481 });
  web.playSongs(EPISODES, { at: 1, seconds: 3_595 });
  await pass();
  web.queueSync.detach(web.applyLocally);
  await pass(10_000);
  t.equal(place(), 'Monday 482');
});

t.test('the next episode continues where it was left', async (t) => {
  const { web, place, stored } = await playing(t, EPISODES, { at: 1, seconds: 481 });
  web.playSongs(EPISODES, { at: 0, seconds: 3_590 });
  await pass(15_000);
  t.same([place(), Math.round((await stored()).positionMs / 1_000)], ['Tuesday 487', 487]);
});

t.test("a book doesn't inherit shuffle or repeat from music, and their keys leave it alone", async (t) => {
  const { web, stored } = await playing(t, MUSIC, { isShuffled: true });
  web.setRepeat('one');
  web.playSongs(BOOK, { at: 1 });
  await pass();
  t.match(await stored(), { repeat: 'off', index: 1 });

  web.toggleShuffle();
  web.cycleRepeat();
  t.same([web.queue.value.source.isShuffled, web.repeat.value], [false, 'off']);
});

t.test('the speed applies to books only, and is remembered for the next one', async (t) => {
  const { web, place, stored } = await playing(t, [BOOK[0]!, MUSIC[0]!], { seconds: 3_559 });
  web.setSpeed(2);
  await pass(10_000);
  t.equal(place(), 'one 3580');
  t.match(await stored(), { speed: 2, positionMs: 3_580_000 });

  await pass(15_000);
  t.equal(place(), 'a 5');
  web.playSongs(EPISODES);
  await pass(5_000);
  t.equal(place(), 'Monday 10');
  t.equal((await stored()).speed, 2);
});

for (const isInGroup of [false, true]) {
  t.test(`a page that plays ${isInGroup ? 'in a group' : 'alone'} renews its position`, async (t) => {
    const { web, stored, changeElsewhere } = await playing(t, [DJ_SET]);
    await changeElsewhere({ devices: isInGroup ? [KITCHEN, web.device] : [web.device] });
    for (let minutes = 1; minutes <= 3; minutes++) {
      await pass(65_000);
      const { playing: isPlaying, placeAtMs, renewedAtMs } = await stored();
      t.ok(isPlaying && renewedAtMs && placeAtMs - renewedAtMs < 65_000);
    }
  });
}

t.test("a page whose renewals don't arrive plays on, but a pause from elsewhere stops it", async (t) => {
  const { web, network, place, stored, changeElsewhere } = await playing(t, BOOK);
  network.dropsRenewals = true;
  await pass(96_000);
  t.equal(place(), 'one 97');
  t.match(await stored(), { playing: true, positionMs: 97_000 });

  await changeElsewhere({ playing: false });
  t.notOk(web.isPlaying.value);
});

t.test('a book plays on after the clock is corrected, and a later sleep still pauses it', async (t) => {
  const { web, stored, correctClock, sleep } = await playing(t, BOOK, { seconds: 100 });
  await correctClock(HOUR_MS);
  t.same([web.isPlaying.value, (await stored()).playing, Math.round(web.secondsNow())], [true, true, 103]);

  await sleep(HOUR_MS);
  t.notOk(web.isPlaying.value);
});

t.test('the lock screen gets the true position while the page is hidden', async (t) => {
  const { web } = await playing(t, BOOK, { seconds: 100 });
  let shownSeconds = 0;
  const setPositionState = (state?: { position: number }): void => void (shownSeconds = state?.position ?? 0);
  Object.assign(Reflect.get(globalThis, 'navigator'), { mediaSession: { setActionHandler() {}, setPositionState } });
  replace(t, globalThis as Record<string, unknown>, 'MediaMetadata', Object);
  web.followMediaKeys();

  web.isVisible.value = false;
  await pass(15_000);
  web.toggle();
  t.equal(Math.round(shownSeconds), 116);
});

for (const sleptMs of [30_000, HOUR_MS / 2]) {
  t.test(`after a sleep of ${sleptMs / 1_000} seconds, a book is paused where it was heard`, async (t) => {
    const { web, place, stored, sleep } = await playing(t, BOOK, { seconds: 100 });
    await pass(20_000);
    await sleep(sleptMs);
    t.same([place(), web.isPlaying.value, (await stored()).playing], ['one 121', false, false]);

    web.toggle();
    await pass(5_000);
    const { playing: isPlaying, positionMs } = await stored();
    t.same([place(), isPlaying, Math.round(positionMs / 1_000)], ['one 126', true, 126]);
  });
}
