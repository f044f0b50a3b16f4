// When the web app counts as away, which computer it uses, and what becomes of its requests. The clock and the network
// are simulated.
import { mock } from 'node:test';
import { setImmediate as turn } from 'node:timers/promises';
import t, { type Test } from 'tap';
import { webModules } from '../../fixtures/parts/web-module.ts';

const STEP_MS = 50;
const SESSION = '/api/session';
const POST = { method: 'POST' };

// Other test files may share this process.
for (const name of ['fetch', 'location', 'document', 'addEventListener', 'sessionStorage']) {
  const before = Object.getOwnPropertyDescriptor(globalThis, name);
  t.teardown(
    () => void (before ? Reflect.defineProperty(globalThis, name, before) : Reflect.deleteProperty(globalThis, name)),
  );
}

type Network = (url: string) => Promise<Response>;
const house =
  (tag: string): Network =>
  async (url) =>
    url.endsWith(SESSION) ? Response.json({ open: true, networkTags: [tag] }) : new Response('computer');
const home = house('home');
const hanging: Network = () => new Promise(() => undefined);
const refusing: Network = () => Promise.reject(new TypeError('refused'));
const after =
  (ms: number): Network =>
  (url) =>
    new Promise((resolve) => setTimeout(() => resolve(home(url)), ms));

/** Opens a page that has a stored song, and a stored answer for `/api/albums` and for lyrics. */
async function openPage(t: Test, network: Network, computers = 'a') {
  const window = new EventTarget();
  const document = Object.assign(new EventTarget(), { hidden: false });
  const addEventListener = window.addEventListener.bind(window);
  Object.assign(globalThis, { location: { hostname: 'a', origin: 'http://a' }, document, addEventListener });
  Object.defineProperty(globalThis, 'sessionStorage', { value: undefined, configurable: true });
  const web = await webModules('api/machines.ts', 'api/connection.ts', 'api/offline.ts');
  mock.timers.enable({ apis: ['setTimeout', 'setInterval', 'Date'], now: Date.now() });
  mock.method(performance, 'now', () => Date.now());
  mock.method(AbortSignal, 'timeout', (ms: number) => {
    const end = new AbortController();
    setTimeout(() => end.abort(), ms);
    return end.signal;
  });
  t.teardown(() => mock.reset());
  const page = {
    web,
    window,
    document,
    network,
    needsLogin: false,
    sent: [] as string[],
    states: [] as boolean[],
    ask(path: string, options?: object) {
      const request = { outcome: 'pending' };
      web.fetchWithFailover(path, options).then(
        async (response: Response) => (request.outcome = await response.text()),
        () => (request.outcome = 'failed'),
      );
      return request;
    },
  };
  globalThis.fetch = (url, { signal } = {}) =>
    new Promise((resolve, reject) => {
      page.sent.push(url as string);
      signal?.addEventListener('abort', () => reject(signal.reason));
      page.network(url as string).then(resolve, reject);
    });
  web.learnMachines(computers.split('').map((name) => ({ id: name, name, url: `http://${name}` })));
  web.networkTags.value = ['home'];
  web.offline.audio.set('song', {});
  web.offline.respond = async (path: string) => (/albums|lyrics/.test(path) ? new Response('stored') : undefined);
  web.isConnected.subscribe((state: boolean) => page.states.push(state));
  void web.connection.watch();
  void web.watchOwnComputer({ peek: () => page.needsLogin });
  return page;
}

async function pass(ms: number): Promise<void> {
  for (let left = ms; left > 0; left -= STEP_MS) {
    await turn();
    mock.timers.tick(STEP_MS);
  }
  await turn();
}

t.test('a link that hangs is away within three seconds, however many computers are known', async (t) => {
  const page = await openPage(t, hanging, 'abcdef');
  const albums = page.ask('/api/albums');
  const other = page.ask('/api/status');
  const lyrics = page.ask('/api/songs/song/lyrics');
  await pass(300);
  t.same([lyrics.outcome, albums.outcome], ['stored', 'pending']);
  await pass(2_500);
  t.same([page.states, albums.outcome, other.outcome], [[true, false], 'stored', 'pending']);
  await pass(10_000);
  const late = page.ask('/api/late');
  await pass(STEP_MS);
  t.same([other.outcome, late.outcome], ['failed', 'failed']);
  t.notMatch(page.sent.join(), 'late');
});

t.test('a computer that is busy for six seconds loses no request', async (t) => {
  const page = await openPage(t, hanging);
  const free = new Promise((resolve) => setTimeout(resolve, 6_000));
  page.network = (url) => free.then(() => home(url));
  const requests = [page.ask('/api/first', POST)];
  await pass(4_000);
  requests.push(page.ask('/api/second', POST), page.ask('/api/albums', { needsComputer: true }));
  await pass(2_500);
  for (const { outcome } of requests) t.equal(outcome, 'computer');
  t.same(
    page.sent.filter((url) => !url.endsWith(SESSION)),
    ['/api/first', '/api/second', '/api/albums'],
  );
  t.same(page.states, [true, false, true]);
});

t.test('a very slow link raises one false alarm, and none without stored songs', async (t) => {
  const page = await openPage(t, after(3_500));
  for (const _ of [1, 2, 3]) {
    page.ask('/api/albums');
    await pass(9_000);
  }
  t.same(page.states, [true, false, true]);
  page.web.connection.hear(0);
  page.web.offline.audio.clear();
  const albums = page.ask('/api/albums');
  await pass(4_000);
  t.same([albums.outcome, page.states.length], ['computer', 3]);
});

for (const [what, network, outcome] of [
  ['a slow request', (url) => (url.endsWith(SESSION) ? home : after(9_000))(url), 'computer'],
  ['a request that breaks', (url) => (url.endsWith(SESSION) ? home : refusing)(url), 'failed'],
  ['a failover', (url) => (url.startsWith('http://c') ? home : hanging)(url), 'computer'],
] satisfies [string, Network, string][])
  t.test(`${what} doesn't count as away`, async (t) => {
    const page = await openPage(t, network, 'abc');
    const albums = page.ask('/api/albums');
    await pass(10_000);
    t.same([albums.outcome, page.states], [outcome, [true]]);
  });

for (const status of [200, 502, 511])
  t.test(`a login page or a proxy that responds with ${status} counts as away`, async (t) => {
    const page = await openPage(
      t,
      async () => new Response('<p>', { status, headers: { 'content-type': 'text/html' } }),
    );
    const albums = page.ask('/api/albums');
    await pass(5_000);
    t.same([albums.outcome, page.states], ['stored', [true, false]]);
  });

for (const hasSlept of [false, true])
  t.test(`another house at the same address is only probed, after ${hasSlept ? 'a sleep' : 'a hang'}`, async (t) => {
    const page = await openPage(t, hanging);
    if (!hasSlept) page.ask('/api/albums');
    await pass(hasSlept ? 60_000 : 3_000);
    [page.network, page.sent] = [house('other'), []];
    const like = page.ask('/api/stars', POST);
    await pass(10_000);
    t.same([like.outcome, page.states], ['failed', [true, false]]);
    t.same(
      page.sent.filter((url) => !url.endsWith(SESSION)),
      [],
    );
    page.network = home;
    await pass(2_000);
    t.same(page.states, [true, false, true]);
  });

t.test('a hidden page probes seldom, and at once when the network returns', async (t) => {
  const page = await openPage(t, refusing);
  page.document.hidden = true;
  await pass(10_000);
  t.same(page.sent, []);
  page.window.dispatchEvent(new Event('offline'));
  await pass(600_000);
  t.ok(page.sent.length < 30);
  page.network = home;
  page.window.dispatchEvent(new Event('online'));
  await pass(STEP_MS);
  t.same(page.states, [true, false, true]);
});

const MACHINES = '/api/machines';

/** A computer of this network at the page's own address. */
const computer =
  (id: string, session: object = { networkTags: ['home'] }, others = ['b']): Network =>
  async (url) => {
    if (url.endsWith(SESSION)) return Response.json({ open: true, ...session });
    const machines = [{ id, name: id, url: 'http://a' }, ...others.map((id) => ({ id, url: `http://${id}` }))];
    return url === MACHINES ? Response.json({ machines }) : new Response(id);
  };

/** Opens a page whose computer `a` has gone off, so that it uses `b`. */
async function openAfterFailover(t: Test) {
  const page = await openPage(t, (url) => (url.startsWith('http://b') ? home : own.network)(url), 'ab');
  const own = { network: refusing };
  const used: string[] = [];
  page.web.isAtOwnAddress.subscribe((isOwn: boolean) => used.push(isOwn ? 'a' : 'b'));
  async function turnOff(): Promise<void> {
    own.network = refusing;
    page.ask('/api/status');
    await pass(STEP_MS);
  }
  await turnOff();
  return { page, own, used, turnOff };
}

t.test('a page returns within 30 seconds of a restart, and its open requests carry on', async (t) => {
  const { page, own, used, turnOff } = await openAfterFailover(t);
  t.equal(page.web.ownAddressState.value, 'offline');
  own.network = hanging;
  await pass(60_000);
  const { network } = page;
  page.network = (url) => (url.endsWith('/audio') ? after(25_000) : network)(url);
  const song = page.ask('/api/songs/other/audio');
  own.network = computer('a');
  await pass(30_000);
  const next = page.ask('/api/status');
  await pass(STEP_MS);
  t.same([used, song.outcome, next.outcome, page.states], [['a', 'b', 'a'], 'computer', 'a', [true]]);

  await turnOff();
  own.network = computer('a');
  await pass(30_000);
  t.same(used, ['a', 'b', 'a', 'b', 'a'], 'also after a second restart');
  page.sent = [];
  await pass(60_000);
  t.same(page.sent, [], 'then the checks end');
});

for (const [what, network] of [
  ['another house', computer('a', { networkTags: ['other'] })],
  ['a computer that hides its network', computer('a', {})],
  ['a computer that is still indexing', computer('a', { networkTags: ['home'], indexingPercent: 0 })],
  ['a login page', async () => new Response('<p>')],
] satisfies [string, Network][])
  t.test(`${what} at the page's address is only probed`, async (t) => {
    const { page, own, used } = await openAfterFailover(t);
    own.network = network;
    page.sent = [];
    await pass(60_000);
    t.same([used, page.web.ownAddressState.value], [['a', 'b'], 'offline']);
    t.same(new Set(page.sent), new Set([`http://a${SESSION}`]));
  });

t.test("a page doesn't return to another computer that has taken its address", async (t) => {
  const { page, own, used } = await openAfterFailover(t);
  page.web.learnMachines([
    { id: 'b', name: 'b', url: 'http://b' },
    { id: 'c', name: 'c', url: 'http://a' },
  ]);
  own.network = computer('c');
  await pass(60_000);
  t.same([used, page.web.ownAddressState.value], [['a', 'b'], 'online']);
  own.network = computer('a');
  await pass(30_000);
  t.same(used, ['a', 'b', 'a']);
});

t.test('a page only returns to its computer once that has found the one in use', async (t) => {
  const { own, used } = await openAfterFailover(t);
  own.network = computer('a', undefined, []);
  await pass(60_000);
  t.same(used, ['a', 'b']);
  own.network = computer('a');
  await pass(30_000);
  t.same(used, ['a', 'b', 'a']);
});

t.test('a page only returns to a computer that refuses its login if it has to log in anyway', async (t) => {
  const { page, own, used } = await openAfterFailover(t);
  own.network = async (url) => (url === MACHINES ? Response.json({}, { status: 403 }) : home(url));
  await pass(60_000);
  t.same(used, ['a', 'b']);
  page.needsLogin = true;
  await pass(30_000);
  t.same(used, ['a', 'b', 'a']);
});

for (const [onMs, returns] of [
  [8_000, 0],
  [18_000, 1],
  [60_000, 3],
] as const)
  t.test(`a computer that keeps failing after ${onMs / 1_000} seconds doesn't make the page flap`, async (t) => {
    const { own, used, turnOff } = await openAfterFailover(t);
    for (let round = 0; round < 10; round += 1) {
      own.network = computer('a');
      await pass(onMs);
      await turnOff();
      await pass(6_000);
    }
    t.equal(used.lastIndexOf('a') / 2, returns);

    own.network = computer('a');
    await pass(11 * 60_000);
    await turnOff();
    own.network = computer('a');
    await pass(20_000);
    t.same(used.slice(-3), ['a', 'b', 'a'], 'once it has stayed on, the next return is quick again');
  });
