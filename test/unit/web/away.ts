// Tests a returning phone's changes to the queues at home.
import t, { type Test } from 'tap';
import { errorResponse, type PageRequest, pass, webPage } from '../../fixtures/parts/web-page.ts';

const KITCHEN = 'kitchen';

const openPage = await webPage(
  'state/player/away.ts',
  'state/player/edit-queue.ts',
  'state/player/explicit.ts',
  'state/player/hidden-songs.ts',
  'state/player/moves.ts',
  'state/player/now.ts',
  'state/player/player.ts',
  'api/connection.ts',
  'api/offline.ts',
  'api/session.ts',
  'api/this-device.ts',
);

const song = (id: string) => ({ id, title: id, codec: 'mp3', durationMs: 180_000, genre: [] });
const HERON = song('heron');
const OTTER = song('otter');
const WILLOW = song('willow');

/** A computer lists a queue's present position, and the page sets its clock by that. */
const asOfNow = (queue: any) => ({
  ...queue,
  positionMs: (queue.positionMs ?? 0) + (queue.playing ? Date.now() - queue.placeAtMs : 0),
  placeAtMs: Date.now(),
});

/** Lists each queue with the last value of every field that was sent to it, and logs the updates. */
class Computer {
  readonly queues = new Map<string, any>();
  updates: { readonly queue: string; readonly body: any }[] = [];
  isReachable = true;

  respond({ method, path, body }: PageRequest): Response {
    if (!this.isReachable) throw new TypeError('Failed to fetch');
    if (path === '/api/session') return Response.json({ open: true, networkTags: ['home'] });
    if (path === '/api/time') return Response.json({ houseMs: Date.now() });
    if (path === '/api/queues') return Response.json([...this.queues.values()].map(asOfNow));
    const [, person, id] = /^\/api\/queues\/(\w+)\/(\w+)$/.exec(path) ?? [];
    if (method !== 'POST' || id === undefined) return errorResponse(404, 'NOT_FOUND');
    this.updates.push({ queue: id, body });
    const before = this.queues.get(id) ?? { person, id, devices: [], placeAtMs: Date.now() };
    this.queues.set(id, { ...before, entry: body.firstEntry ?? before.entry, ...body });
    return Response.json({});
  }

  get changedQueues(): string[] {
    return [...new Set(this.updates.map(({ queue }) => queue))];
  }

  /** The songs that the updates have put into a queue. */
  get sentSongs(): string[] {
    return this.updates.flatMap(({ body }) => body.songs ?? body.insert?.songs ?? []);
  }
}

/** Anna's phone started Heron and Otter at home, and has left the house. It has all three songs stored. */
async function phoneAway(t: Test) {
  const computer = new Computer();
  const web = await openPage(t, (request) => computer.respond(request));
  web.engine.isSilent = true;
  for (const { id } of [HERON, OTTER, WILLOW]) web.offline.audio.set(id, {});
  web.setProfile('Anna');
  await web.openSession();
  await pass();
  web.playSongs([HERON, OTTER]);
  await pass();
  computer.isReachable = false;
  web.isConnected.value = false;
  computer.updates = [];
  return {
    web,
    computer,
    /** The queue that the phone was playing. Changes to it stand for what others do at home. */
    homeQueue: computer.queues.get(web.device),
    async addToQueue(added: object) {
      web.addSongs([added], 'queue', 'Added to queue');
      await pass();
    },
    async comeHome() {
      computer.isReachable = true;
      web.isConnected.value = true;
      await pass();
    },
  };
}

t.test('a returning phone sends only its edits to its own queue, which keeps those of other people', async (t) => {
  const { computer, homeQueue, addToQueue, comeHome } = await phoneAway(t);
  await addToQueue(WILLOW);
  t.strictSame(computer.updates, [], 'nothing is sent while it is away');
  await comeHome();
  t.strictSame(computer.changedQueues, [homeQueue.id]);
  t.strictSame(computer.sentSongs, ['willow']);
});

t.test('a returning phone leaves a queue that another device has taken over, and moves to a spare one', async (t) => {
  for (const playing of [true, false]) {
    await t.test(playing ? 'playing there' : 'paused there', async (t) => {
      const { web, computer, homeQueue, addToQueue, comeHome } = await phoneAway(t);
      await addToQueue(WILLOW);
      Object.assign(homeQueue, { devices: [KITCHEN], playing });
      await comeHome();
      t.notOk(computer.changedQueues.includes(homeQueue.id), "the kitchen's queue is unchanged");
      t.strictSame(computer.sentSongs.toSorted(), ['heron', 'otter', 'willow'], 'the spare gets the whole list');
      t.match([...computer.queues.values()], [{ devices: [KITCHEN] }, { devices: [web.device], playing: true }]);
    });
  }
});

t.test("an album that was started while away doesn't replace a queue that another device is playing", async (t) => {
  const { web, computer, homeQueue, comeHome } = await phoneAway(t);
  web.playSongs([WILLOW]);
  await pass();
  homeQueue.devices = [KITCHEN];
  await comeHome();
  t.notOk(computer.changedQueues.includes(homeQueue.id));
  t.strictSame(computer.sentSongs, ['willow']);
});

t.test('a returning phone sends its whole list if the queue at home has been replaced', async (t) => {
  const { computer, homeQueue, addToQueue, comeHome } = await phoneAway(t);
  await addToQueue(WILLOW);
  homeQueue.entry = -1;
  await comeHome();
  t.strictSame(computer.sentSongs.toSorted(), ['heron', 'otter', 'willow']);
});

t.test('a phone that only played on rejoins its group without changing the queue', async (t) => {
  const { web, computer, homeQueue, comeHome } = await phoneAway(t);
  homeQueue.devices = [web.device, KITCHEN];
  await pass(10_000);
  await comeHome();
  t.strictSame(computer.updates, []);
});

/** The phone has these further downloads, and moves on to the last song of its queue. */
async function atLastSong(t: Test, downloads: readonly { id: string }[], setting: object = { isDefault: true }) {
  const phone = await phoneAway(t);
  const { web } = phone;
  web.offline.respond = async (path: string) => (path.startsWith('/api/autoplay') ? Response.json(setting) : undefined);
  const songs = new Map([HERON, OTTER, ...downloads].map((one) => [one.id, one]));
  web.downloaded.value = { songs, pages: new Map() };
  web.hidden.value = new Set(['hidden']);
  web.notShuffled.value = new Set(['carol']);
  web.isExplicitOff.value = true;
  web.next();
  await pass();
  return { ...phone, queued: () => web.queue.value.entries.map((entry: any) => entry.song.id) };
}

t.test('autoplay continues with the downloads that are neither hidden, turned off nor played', async (t) => {
  const explicit = { ...song('curse'), explicit: 'explicit' };
  const { queued } = await atLastSong(t, [song('hidden'), song('carol'), explicit, WILLOW]);
  t.strictSame(queued(), ['heron', 'otter', 'willow']);
});

t.test('autoplay stays off for someone who has turned it off', async (t) => {
  const { queued } = await atLastSong(t, [WILLOW], { isOn: false });
  t.strictSame(queued(), ['heron', 'otter']);
});

t.test('downloads that autoplay has only lined up are not sent home', async (t) => {
  const { computer, comeHome } = await atLastSong(t, [WILLOW]);
  await comeHome();
  t.strictSame(computer.sentSongs, []);
});

t.test('the download that autoplay is playing carries on at home', async (t) => {
  const { web, computer, comeHome } = await atLastSong(t, [WILLOW, song('yew')]);
  web.next();
  const playing = web.current.value.id;
  await comeHome();
  t.strictSame(computer.sentSongs, ['heron', 'otter', playing]);
});
