// Who may use the HTTP API: tokens, login links, hosts, origins and rate limits.
import { hostname } from 'node:os';
import t from 'tap';
import { hostName } from '../../../discovery/instance.ts';
import { closeNetwork, codeOf } from '../../../lib/crypto/network-key.ts';
import { HTTP_CHANGES_BURST, HTTP_SESSION_LIFE_MS, LOGIN_LINK_LIFE_MS } from '../../../lib/limits.ts';
import { hostnameOf } from '../../../peer/http/auth/origins.ts';
import { withHostname } from '../../fixtures/faults/hostname.ts';
import { type Answer, askAt, failed, serve } from '../../fixtures/houses/http-server.ts';
import { startLonePeer } from '../../fixtures/houses/lone-peer.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { recordCalls, replace } from '../../fixtures/replace.ts';
import { home, networkNamed } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const { core, ids } = await startLonePeer(t);
const closed = await startLonePeer(t, { open: false });

t.test('on an open network everybody listens, and only the token manages', async (t) => {
  // This test changes the network, so it has a peer of its own.
  const { core, ids } = await startLonePeer(t);
  const { ask, own } = await serve(t, core);
  const [song] = ids;
  const { copiesApi: copies } = await core.session();
  const problems = [
    { path: '/home/nora/Music/notes.txt.mp3', reason: 'no audio in it' },
    { path: '/home/nora/Music/cut.flac', reason: 'it ends in the middle' },
  ];
  replace(t, core, 'files', async () => problems);
  // A real peer forgets only machines that it has met.
  replace(t, core, 'forget', async () => {});
  const changes = [
    recordCalls(t, core, 'forget'),
    ...(['close', 'open', 'join'] as const).map((method) => recordCalls(t, core.network, method)),
    ...(['pin', 'setLeaving', 'setCopies'] as const).map((method) => recordCalls(t, copies, method)),
  ];
  for (const path of [
    '/healthz',
    '/metrics',
    '/',
    '/api/session',
    '/api/status',
    '/api/roles',
    '/api/search',
    `/api/songs/${song}`,
    `/api/songs/${song}/audio`,
    '/api/openapi.json',
  ]) {
    t.equal((await ask(path)).status, 200, path);
  }
  const managing = [
    ['GET', '/api/files'],
    ['GET', '/api/network'],
    ['POST', '/api/network/close'],
    ['POST', '/api/network/open'],
    ['POST', '/api/network/join'],
    ['POST', '/api/forget'],
    ['POST', '/api/login-link'],
    ['GET', '/api/pins'],
    ['POST', '/api/pins'],
    ['GET', '/api/leave'],
    ['POST', '/api/leave'],
    ['POST', '/api/network/set'],
    ['GET', '/api/playlists/files'],
    ['POST', '/api/songs/paths'],
  ] as const;
  for (const [method, path] of managing) {
    t.same(failed(await ask(path, { method })), [403, 'FORBIDDEN'], path);
    t.same(
      failed(
        await ask(path, {
          method,
          headers: { authorization: `Bearer ${core.token.slice(0, -1)}${core.token.endsWith('b') ? 'c' : 'b'}` },
        }),
      ),
      [403, 'FORBIDDEN'],
      `${path}, wrong token`,
    );
  }
  t.same(changes.flat(), [], 'nothing was done');
  t.same((await own('/api/files')).json, problems);
  t.same((await own('/api/forget', { method: 'POST', body: { peer: song } })).json, { ok: true });
  t.equal((await own('/api/network/close', { method: 'POST' })).json.open, false);
  t.same(failed(await ask('/api/search')), [403, 'FORBIDDEN'], 'once closed, it is closed');
  const theirs = closeNetwork(networkNamed('theirs'));
  t.equal((await own('/api/network/join', { method: 'POST', body: { code: codeOf(theirs) } })).json.name, theirs.name);
});

t.test('on a closed network everything takes the token, but for health and login', async (t) => {
  const { core, ids } = closed;
  const { ask, own } = await serve(t, core);
  t.equal((await ask('/healthz')).status, 200);
  t.hasStrict((await ask('/api/session')).json, { open: false, owner: false, user: null });
  for (const path of [
    '/metrics',
    '/api/status',
    '/api/roles',
    '/api/search?q=a',
    `/api/songs/${ids[0]}`,
    `/api/songs/${ids[0]}/audio`,
    '/api/events',
    '/api/log',
    '/api/log/follow',
    '/api/openapi.json',
    '/api/files',
  ]) {
    t.same(failed(await ask(path)), [403, 'FORBIDDEN'], path);
  }
  t.same(failed(await ask('/api/play', { method: 'POST', body: { song: ids[0] } })), [403, 'FORBIDDEN']);
  t.equal((await ask('/')).status, 200, 'the app shows the login');
  t.equal((await own('/api/search')).json.total, 2);
  t.match((await own('/metrics')).text, /^spotify_peer_catalog_songs 2$/m, 'a scraper brings it as its credentials');
});

t.test("the computer's login is never given to a name that moves between computers", async (t) => {
  const { core } = closed;
  const { server, ask } = await serve(t, core);
  const { pathname, search } = new URL(server.loginLink());
  const own = `${hostName(core.id)}:${server.port}`;
  for (const name of ['spotify-peer.local', 'Spotify-Peer-2.local.', 'spotify-peer-attic.local']) {
    const { headers } = await ask(pathname + search, { headers: { host: `${name}:${server.port}` } });
    t.strictSame([headers.location, headers['set-cookie']], [`http://${own}${pathname}${search}`, undefined], name);
  }
  t.ok((await ask(pathname + search, { headers: { host: own } })).headers['set-cookie'], 'its own name gets it');
});

t.test('a login link works once, soon, and earns a cookie that is no token', async (t) => {
  const { core, ids } = closed;
  const { server, ask, own, advance } = await serve(t, core);
  const { json } = await own('/api/login-link', { method: 'POST' });
  t.equal((await ask(json.url, { method: 'HEAD' })).headers['set-cookie'], undefined, 'a preview does not use it up');
  const login = await ask(json.url);
  t.equal(login.status, 303);
  t.equal(login.headers.location, '/');
  const [header] = login.headers['set-cookie'] as [string];
  t.match(header, /HttpOnly/);
  t.match(header, /SameSite=Lax/);
  t.notMatch(header, core.token);
  const cookie = header.split(';')[0] as string;
  t.equal((await ask('/api/search', { headers: { cookie: `other=1; ${cookie}` } })).status, 200);
  t.equal((await ask('/api/session', { headers: { cookie } })).json.owner, true);
  t.equal((await ask('/api/search', { headers: { cookie: `${cookie}0` } })).status, 403, 'a changed cookie is none');
  t.equal(
    (await ask('/api/search', { headers: { cookie: cookie.replace(/=\d+/, '=9999999999999999') } })).status,
    403,
    'nor is one with a longer life',
  );
  t.same(failed(await ask(json.url)), [403, 'FORBIDDEN'], 'the link was used');

  const link = new URL(server.loginLink());
  t.equal(link.port, String(server.port));
  advance(LOGIN_LINK_LIFE_MS + 1_000);
  t.equal((await ask(link.pathname + link.search)).status, 403, 'the link is too old');
  t.equal((await ask('/api/search', { headers: { cookie } })).status, 200, 'the session goes on');
  advance(HTTP_SESSION_LIFE_MS);
  t.equal((await ask('/api/search', { headers: { cookie } })).status, 403, 'until it ends');

  const origin = `http://127.0.0.1:${server.port}`;
  const fresh = (
    (await ask((await own('/api/login-link', { method: 'POST' })).json.url)).headers['set-cookie'] as [string]
  )[0].split(';')[0] as string;
  replace(t, core, 'forget', async () => {});
  const forget = { method: 'POST', body: { peer: ids[0] } };
  t.equal((await ask('/api/forget', { ...forget, headers: { cookie: fresh, origin } })).status, 200);
  t.equal(
    (await ask('/api/forget', { ...forget, headers: { cookie: fresh } })).status,
    403,
    'a cookie without an origin changes nothing',
  );
  t.equal(
    (await ask('/api/forget', { ...forget, headers: { cookie: fresh, origin: 'http://evil.example' } })).status,
    403,
  );
});

t.test('a stranger neither points a name here nor posts from another site', async (t) => {
  const { server, ask } = await serve(t, core);
  const { port } = server;
  const lookAlikes = [
    'spotify-peer',
    'spotify-peer.example',
    'spotify-peer.local.evil.example',
    'spotify-peer.localx',
    'spotify-peerlocal',
    'spotify-peer.local:7700.evil.example',
    'evil.example/spotify-peer.local',
  ];
  for (const host of [
    ...lookAlikes,
    'evil.example',
    `evil.example:${port}`,
    'localhost.evil.example',
    'local',
    'x@127.0.0.1',
    '127.0.0.1.evil.example',
    'a b',
  ]) {
    for (const path of ['/api/status', '/metrics'])
      t.same(failed(await ask(path, { headers: { host } })), [403, 'FORBIDDEN'], `Host '${host}'`);
  }
  const gatewayNames = [
    'spotify-peer.local:7700',
    'spotify-peer.local',
    'Spotify-Peer.local.',
    `spotify-peer-2.local:${port}`,
    'spotify-peer-9.local',
    'spotify-peer-kids.local:7700',
    'spotify-peer-my-flat-3.local',
  ];
  for (const host of [
    `127.0.0.1:${port}`,
    '192.168.1.7',
    `[::1]:${port}`,
    '[fe80::1]',
    'localhost',
    'LOCALHOST.',
    ...gatewayNames,
    hostname(),
    'music.example.org',
  ]) {
    t.equal((await ask('/api/status', { headers: { host } })).status, 200, `Host '${host}'`);
  }
  const play = { method: 'POST', body: { song: ids[0] } };
  for (const origin of [
    'http://evil.example',
    'null',
    `http://127.0.0.1:${port + 1}`,
    'https://localhost.evil.example',
    'nonsense',
  ]) {
    t.same(failed(await ask('/api/play', { ...play, headers: { origin } })), [403, 'FORBIDDEN'], `Origin '${origin}'`);
  }
  t.equal((await ask('/api/play', { ...play, headers: { origin: `http://127.0.0.1:${port}` } })).status, 200);
  t.equal((await ask('/api/play', play)).status, 200, 'a program sends none');
  t.same(
    failed(
      await ask('/api/play', {
        method: 'POST',
        body: JSON.stringify(play.body),
        headers: { 'content-type': 'text/plain' },
      }),
    ),
    [415, 'UNSUPPORTED'],
    'a form of another site',
  );
  t.equal(hostnameOf('[::1]:80'), '::1');
  t.equal(hostnameOf('a:b:c'), undefined);
});

t.test("a router's name opens its own computer and may call the others, and similar names may not", async (t) => {
  const start = async (name: string) => settledPeer(t, await home(t), { http: { port: 0 }, name });
  const nas = await withHostname('NAS.example.com', () => start('cellar'));
  const desk = await withHostname('desk', () => start('study'));
  const nasPort = Number(new URL(nas.httpUrl).port);
  const deskPort = Number(new URL(desk.httpUrl).port);
  const open = (port: number, name: string) => askAt(port)('/api/status', { headers: { host: `${name}:${port}` } });
  /** The status of a change that a page sends to the desk, and the origin that may read the response. */
  const callDesk = async (origin: string): Promise<unknown[]> => {
    const body = { profile: 'Anna', name: origin };
    const { status, headers } = await askAt(deskPort)('/api/playlists', { method: 'POST', body, headers: { origin } });
    return [status, headers['access-control-allow-origin']];
  };
  await until(
    'the desk knows the NAS',
    () => askAt(deskPort)('/api/session', { headers: { origin: nas.httpUrl } }),
    ({ headers }) => headers['access-control-allow-origin'] !== undefined,
  );

  for (const name of ['nas', 'nas.fritz.box', 'nas.lan', 'nas.speedport.ip', 'nas.home.arpa', 'nas.private']) {
    const origin = `http://${name}:${nasPort}`;
    t.equal((await open(nasPort, name)).status, 200, `Host ${name}`);
    t.strictSame(await callDesk(origin), [200, origin], `Origin ${name}`);
  }
  t.equal((await open(nasPort, 'NAS.Fritz.Box.')).status, 200);

  const strangers = ['nas.fritz.box.example.com', 'evil.fritz.box', 'evil.nas.lan', 'fritz.box', 'cellar.fritz.box'];
  for (const name of strangers) {
    t.same(failed(await open(nasPort, name)), [403, 'FORBIDDEN'], `Host ${name}`);
    t.strictSame(await callDesk(`http://${name}:${nasPort}`), [403, undefined], `Origin ${name}`);
  }
  for (const name of ['nas.example.com', 'desk.example.com', 'nas.fritz.box'])
    t.same(failed(await open(deskPort, name)), [403, 'FORBIDDEN'], `Host ${name}, at the desk`);
  for (const origin of [`http://nas.example.com:${nasPort}`, `http://nas.lan:${deskPort}`, 'http://nas.lan'])
    t.strictSame(await callDesk(origin), [403, undefined], origin);
});

t.test('a browser that uses an unknown name gets a page with a link to the address that it reached', async (t) => {
  const { server, ask } = await serve(t, core);
  const browser = { host: 'nas.example.com:7700', accept: 'text/html,*/*;q=0.8' };
  const page = await ask('/albums', { headers: browser });
  t.strictSame([page.status, page.headers['content-type']], [403, 'text/html; charset=utf-8']);
  t.match(page.text, 'nas.example.com');
  t.match(page.text, `<a href="${server.url}/">`);

  const markup = await ask('/', { headers: { ...browser, host: '<b>&"x' } });
  t.match(markup.text, '&#60;b&#62;&#38;&#34;x', 'the name stays text');
  const proxied = await ask('/', { headers: { ...browser, 'x-forwarded-for': '203.0.113.9' } });
  t.equal(proxied.status, 403);
  t.notMatch(proxied.text, '127.0.0.1', "a proxy's client doesn't learn the address behind it");
  const program = await ask('/', { headers: { host: browser.host } });
  t.same(failed(program), [403, 'FORBIDDEN']);
  t.notMatch(page.text + program.text, 'advertise');
});

t.test('changes of one address are limited, and the limit wears off', async (t) => {
  const { own, advance } = await serve(t, core);
  const link = (): Promise<Answer> => own('/api/login-link', { method: 'POST' });
  for (let i = 0; i < HTTP_CHANGES_BURST; i++) t.equal((await link()).status, 200);
  let refused = await link();
  // some wear off while this runs
  while (refused.status === 200) refused = await link();
  t.same(failed(refused), [429, 'BUSY']);
  advance(5_000);
  t.equal((await link()).status, 200);
});
