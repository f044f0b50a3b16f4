// Pages of one machine that ask another one: who may read there, and with which login.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { FastifyRequest } from 'fastify';
import t from 'tap';
import { GONE_PAGE_LIFE_MS } from '../../../lib/limits.ts';
import { generateIdentity } from '../../../lib/crypto/identity.ts';
import { type BootId, randomId } from '../../../lib/ids.ts';
import { systemClock } from '../../../lib/time.ts';
import { Origins } from '../../../peer/http/auth/origins.ts';
import type { Peer } from '../../../peer/peer.ts';
import { decodeHello, encodeHello, PROTOCOL_VERSION } from '../../../peer/transport/stream/hello.ts';
import { WebPages } from '../../../peer/transport/http-addresses.ts';
import { OLDEST_RELEASE } from '../../../peer/transport/stream/program-version.ts';
import { wav } from '../../fixtures/audio.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { browserOf, privateHouse, joined, PASSWORD } from '../../fixtures/private-house.ts';
import { home, type Home, networkNamed, songsOf, tags } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

/** A port that is open to the house, which makes the machine one of those that others may go on from. */
const http = { port: 0 };

interface Sent {
  readonly origin?: string;
  readonly pass?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly method?: string;
  readonly body?: object;
}

const send = (peer: Peer, path: string, { origin, pass, headers, method, body }: Sent = {}): Promise<Response> =>
  fetch(`${peer.httpUrl}${path}`, {
    method: method ?? (body ? 'POST' : 'GET'),
    headers: {
      ...(origin && { origin }),
      ...(pass && { authorization: `Bearer ${pass}` }),
      ...(body && { 'content-type': 'application/json' }),
      ...headers,
    },
    ...(body && { body: JSON.stringify(body) }),
  });

/** Origin that a browser would let read this answer. */
const readableBy = ({ headers }: Response): string | null => headers.get('access-control-allow-origin');

const json = async (answer: Response): Promise<any> => answer.json();

/** Until `peer` takes the page of another machine for one of this house. */
const knowsPage = (peer: Peer, origin: string): Promise<unknown> =>
  until(
    'the page is known',
    () => send(peer, '/api/session', { origin }),
    (answer) => readableBy(answer) === origin,
  );

t.test('a page reads another machine of its network in ranges, and no other site does', async (t) => {
  const here = await settledPeer(t, await home(t), { http });
  const music = await home(t);
  await writeFile(join(music.music, 'a.wav'), wav({ seconds: 1, tags: tags('A') }));
  const there = await settledPeer(t, music, { http });
  const stranger = await settledPeer(t, await home(t), { http, network: networkNamed('neighbours') });
  const origin = here.httpUrl;
  await knowsPage(there, origin);
  const { value: songs } = await until(
    'it has a song',
    () => songsOf(there),
    ({ length }) => length > 0,
  );
  const song = `/api/songs/${songs[0]?.id}/audio`;

  const { status, headers } = await send(there, song, { origin, headers: { range: 'bytes=10-19' } });
  t.equal(status, 206);
  t.match(headers.get('access-control-expose-headers'), /ETag.*Content-Range.*Accept-Ranges.*Content-Length/);
  t.equal(headers.get('cross-origin-resource-policy'), 'cross-origin');
  t.equal(headers.get('vary'), 'Origin');
  t.ok(headers.get('etag'));
  t.equal(readableBy(await send(there, '/api/nothing', { origin })), origin, 'also that there is no such thing');

  const asked = { origin, method: 'OPTIONS', headers: { 'access-control-request-method': 'GET' } };
  const preflight = await send(there, song, asked);
  t.same([preflight.status, readableBy(preflight)], [204, origin]);
  t.match(preflight.headers.get('access-control-allow-headers'), /authorization.*content-type.*range.*if-range/);
  t.ok(Number(preflight.headers.get('access-control-max-age')) > 0);
  t.equal((await send(there, '/play/any', asked)).status, 204);

  const port = Number(new URL(origin).port);
  const change = { profile: 'Anna', name: 'Mine' };
  const foreign = {
    'a website': 'http://music.example',
    'the same port elsewhere': `http://192.168.77.7:${port}`,
    'another port of the machine': `http://127.0.0.1:${port === 65_535 ? 1024 : port + 1}`,
    'another protocol': `https://127.0.0.1:${port}`,
    'a machine of another network': stranger.httpUrl,
    'a file': 'null',
    'no origin': `${origin}/page`,
  };
  for (const [what, site] of Object.entries(foreign)) {
    const answer = await send(there, song, { origin: site });
    t.same([readableBy(answer), answer.headers.get('cross-origin-resource-policy')], [null, 'same-origin'], what);
    const may = await send(there, song, { ...asked, origin: site });
    t.same([may.status, readableBy(may)], [403, null], what);
    t.equal((await send(there, '/api/playlists', { origin: site, body: change })).status, 403, what);
  }
  t.equal((await send(there, '/api/playlists', { origin, body: change })).status, 200);
  t.equal(readableBy(await send(there, '/', { origin })), null, 'the page itself is read by nobody');

  await here.stop();
  t.equal(readableBy(await send(there, song, { origin })), origin, 'its page lives on');
});

t.test('machines are listed with the addresses that browsers open, the one that was asked first', async (t) => {
  const here = await settledPeer(t, await home(t), { http, name: 'kitchen' });
  const there = await settledPeer(t, await home(t), { http, name: 'attic' });
  const closed = await settledPeer(t, await home(t), { name: 'for itself' });
  const list = async (peer: Peer): Promise<any> => json(await send(peer, '/api/machines'));
  const kitchen = { id: here.core.id, name: 'kitchen', url: here.httpUrl };
  const attic = { id: there.core.id, name: 'attic', url: there.httpUrl };
  const { value: both } = await until(
    'both are known',
    () => list(here),
    ({ machines }) => machines.length > 1,
  );
  t.same(both, { machines: [kitchen, attic], pass: null });
  await until(
    'both know it',
    () => list(closed),
    ({ machines }) => machines.length === 3,
  );
  t.equal((await list(here)).machines.length, 2, 'a page for one machine alone is no help to others');
  await there.stop();
  await until(
    'it has gone',
    () => list(here),
    ({ machines }) => machines.length === 1,
  );
});

t.test('two networks of one name that are not made one read nothing of each other', async (t) => {
  const homes = [await home(t), await home(t)] as const;
  const withSomething = async (one: Home, name: string): Promise<Peer> => {
    const peer = await settledPeer(t, one, { http });
    await send(peer, '/api/playlists', { body: { profile: 'Anna', name } });
    return peer;
  };
  await (await withSomething(homes[0], 'Ours')).stop();
  const theirs = await withSomething(homes[1], 'Theirs');
  const ours = await settledPeer(t, homes[0], { http });
  await until(
    'they have met',
    () => ours.core.status(),
    ({ members }) => members.some(({ apart }) => apart !== null),
  );
  t.equal(readableBy(await send(ours, '/api/search', { origin: theirs.httpUrl })), null);
  t.equal((await json(await send(ours, '/api/machines'))).machines.length, 1);
});

t.test('a login goes on at another machine when its own is off, and ends everywhere', async (t) => {
  const here = await privateHouse(t, { Anna: 'owner', Gil: 'guest' }, undefined, { http });
  const there = await joined(t, here, { http });
  const origin = here.httpUrl;
  const passOf = async (name: string): Promise<string> =>
    (await (await browserOf(here, name)).ask('/api/machines')).json.pass;
  const anna = await passOf('Anna');
  const gil = await passOf('Gil');
  await knowsPage(there, origin);
  t.equal((await send(here, '/api/machines')).status, 403);
  t.equal(
    (await json(await send(here, '/api/machines', { pass: here.core.token }))).pass,
    null,
    "a machine's own login counts nowhere else",
  );

  await here.stop();
  const statusOf = async (path: string, sent: Sent): Promise<number> =>
    (await send(there, path, { origin, ...sent })).status;
  const playlist = (profile: string) => ({ profile, name: 'Mine' });
  t.equal(await statusOf('/api/search', {}), 403, 'without a login');
  t.equal(await statusOf('/api/search', { pass: gil }), 200);
  t.equal(await statusOf('/api/playlists', { pass: gil, body: playlist('Gil') }), 403, 'a guest stays a guest');
  t.equal(await statusOf('/api/playlists', { pass: anna, body: playlist('Anna') }), 200);
  t.equal(await statusOf('/api/playlists', { pass: anna, body: playlist('Gil') }), 403, 'under another name');

  const cookie = (await there.core.people((people) => there.core.logins.logIn(people, 'Anna', PASSWORD))).token;
  const withCookie = { headers: { cookie: `${there.core.logins.cookieName}=${cookie}` } };
  t.equal((await send(there, '/api/search', withCookie)).status, 200);
  t.equal(await statusOf('/api/search', withCookie), 403, 'cookies count for pages of their own machine');

  t.equal(await statusOf('/api/logout', { pass: anna, body: {} }), 200);
  t.equal(await statusOf('/api/search', { pass: anna }), 403, 'the login is over');
  const again = await json(await send(there, '/api/login', { origin, body: { name: 'Anna', password: PASSWORD } }));
  t.equal(await statusOf('/api/search', { pass: again.pass }), 200, 'a new one needs no cookie');
});

t.test('the page of a machine that has gone counts for a day', (t) => {
  let now = 1;
  let gateway: string | undefined = 'spotify-peer.local';
  const clock = { ...systemClock, now: () => now, wall: () => now };
  const pages = new WebPages({ clock, isOpen: true, gatewayName: () => gateway });
  const { peer } = generateIdentity();
  const hello = {
    peer,
    bootId: randomId<BootId>(),
    name: 'kitchen',
    port: 17_784,
    httpPort: 7700,
    version: PROTOCOL_VERSION,
    programVersion: OLDEST_RELEASE,
  };
  const [cable, radio] = ['10.0.0.7', '10.0.0.8'].map((host) => ({ host, port: 7700 }));
  const name = { host: 'spotify-peer.local', port: 7700 };
  const known = (): boolean[] => [cable, radio, name].map((address) => pages.has(address as typeof name));
  pages.linked({ ...hello, hosts: ['10.0.0.8'] }, { host: '10.0.0.7', route: 'lan', distant: false, dialled: true });
  t.same(known(), [false, false, false], 'nobody knows yet whether it is in this network');
  pages.heardFrom(peer);
  t.same(known(), [true, true, true]);
  t.notOk(pages.has({ host: '10.0.0.7', port: 7701 }));
  t.notOk(pages.has({ host: 'spotify-peer.local', port: 80 }));
  now += GONE_PAGE_LIFE_MS - 1;
  pages.heardFrom(peer);
  gateway = undefined;
  now += GONE_PAGE_LIFE_MS - 1;
  t.same(known(), [true, true, true], 'counted from when it was heard last');
  const restarted = new WebPages({ clock, isOpen: true, gatewayName: () => gateway });
  restarted.recall(pages.remember());
  t.ok(restarted.has(cable as typeof name), 'also by a machine that was started anew');
  now += 2;
  t.same(known(), [false, false, false]);
  t.notOk(restarted.has(cable as typeof name));
  for (const damaged of [undefined, 7, [7, [8], ['10.0.0.9:7700', 'soon'], ['10.0.0.9:7700', NaN]]])
    restarted.recall(damaged);
  t.notOk(restarted.has({ host: '10.0.0.9', port: 7700 }));
  t.end();
});

/** A request as the server sees it, from an address that no test could use. */
const requestOf = (client: string, headers: object, localPort = 7700): FastifyRequest =>
  ({ url: '/api/search', headers, socket: { remoteAddress: client, localPort } }) as unknown as FastifyRequest;

const originsAt = (...pages: readonly string[]): Origins =>
  new Origins({
    servesPageAt: async ({ host, port }) => pages.includes(`${host}:${port}`),
    names: () => ['198.51.100.20', 'music.example'],
  });

t.test('a public address is a Host of this machine only if it has it, or the visitor is outside too', (t) => {
  const origins = originsAt();
  const knows = (host: string, client = '10.0.0.5'): boolean => origins.knowsHost(requestOf(client, { host }));
  for (const host of ['203.0.113.7', '203.0.113.7:7700', '[2001:db8::7]:7700', '172.32.0.1', '100.128.0.1', ''])
    t.notOk(knows(host), host);
  const house = [
    '10.0.0.7:7700',
    '172.17.0.2',
    '192.168.1.7:80',
    '169.254.3.4',
    '100.101.2.3',
    '127.0.0.1',
    '[fd00::7]',
    '[fe80::1]',
  ];
  for (const host of house) t.ok(knows(host), `${host}, or the host of a container`);
  for (const host of ['198.51.100.20:7700', 'music.example', 'localhost:8080', 'nas.local']) t.ok(knows(host), host);
  t.ok(knows('203.0.113.7:7700', '198.51.100.9'), 'a port that a router forwards');
  t.notOk(knows('evil.example', '198.51.100.9'));
  t.end();
});

t.test('a page opened as localhost counts as one of the machine where the browser is', async (t) => {
  const origins = originsAt('10.0.0.5:7700', 'spotify-peer.local:7700');
  const pageOf = (origin: string, client: string): Promise<string> =>
    origins.pageOf(requestOf(client, { host: '10.0.0.7:7701', origin }, 7701));
  t.equal(await pageOf('http://localhost:7700', '10.0.0.5'), 'house');
  t.equal(await pageOf('http://[::1]:7700', '::ffff:10.0.0.5'), 'house');
  t.equal(await pageOf('http://localhost:7700', '10.0.0.6'), 'foreign');
  t.equal(await pageOf('http://localhost:8080', '10.0.0.5'), 'foreign');
  t.equal(await pageOf('http://spotify-peer.local:7700', '10.0.0.6'), 'house');
  t.equal(await pageOf('http://spotify-peer.local', '10.0.0.6'), 'foreign');
  t.equal(await pageOf('http://10.0.0.7:7701', '10.0.0.6'), 'here');
  t.equal(await pageOf('http://localhost:7701', '127.0.0.1'), 'house', 'another name of this machine');
  t.equal(await pageOf('http://music.example:7701', '10.0.0.6'), 'house', 'its advertised name');
  t.equal(await pageOf('http://music.example:8080', '10.0.0.6'), 'foreign');
});

t.test('a member cannot make pages go on from a public address or name', async (t) => {
  const identity = generateIdentity();
  const end = { side: 'client', binding: new Uint8Array(32) } as const;
  const own = {
    peer: identity.peer,
    bootId: randomId<BootId>(),
    name: 'x',
    port: 1,
    httpPort: 7700,
    version: PROTOCOL_VERSION,
    programVersion: OLDEST_RELEASE,
  };
  const hello = { ...own, hosts: ['203.0.113.9', 'music.example', '10.0.0.8'] };
  t.same(decodeHello(encodeHello({ hello, purpose: 'control' }, identity, end), end).hello.hosts, ['10.0.0.8']);
});
