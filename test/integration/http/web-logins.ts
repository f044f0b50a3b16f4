// People of a closed network on the web page and the API: who gets in, and what each rank may do.
import t from 'tap';
import type { Peer } from '../../../peer/peer.ts';
import { Browser } from '../../fixtures/clients/browser.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { asMachine, browserOf, privateHouse, joined, PASSWORD } from '../../fixtures/private-house.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

/** Timers may ring a little early. */
const A_SECOND_MS = 990;

t.test('a login on one machine counts on all, also while that machine is off, until it ends everywhere', async (t) => {
  const here = await privateHouse(t, { Anna: 'owner' });
  const there = await joined(t, here);
  const anna = new Browser(here.httpUrl);
  t.equal((await anna.send('/')).status, 200, 'the app is for everybody, and shows the login');
  t.hasStrict((await anna.ask('/api/session')).json, { open: false, owner: false, user: null });

  const answer = await anna.send('/api/login', { name: 'anna', password: PASSWORD });
  t.match(answer.headers.getSetCookie()[0], /^spotify-peer-login-[0-9a-f]{8}=.*; HttpOnly; SameSite=Lax; Max-Age=\d+$/);
  const elsewhere = anna.at(there.httpUrl);
  const session = { open: false, owner: true, user: { name: 'Anna', rank: 'owner' } };
  t.hasStrict([(await anna.ask('/api/session')).json, (await elsewhere.ask('/api/session')).json], [session, session]);
  await here.stop();
  t.equal((await elsewhere.ask('/')).status, 200);
  t.equal((await elsewhere.ask('/api/search')).status, 200);

  const again = await joined(t, there);
  const stolen = elsewhere.at(again.httpUrl);
  t.equal((await stolen.ask('/api/search')).status, 200);
  t.same((await elsewhere.ask('/api/logout', {})).json, { ok: true });
  t.equal((await elsewhere.ask('/api/search')).status, 403, 'the browser has forgotten the cookie');
  await until(
    'a copy of the cookie is worth nothing',
    () => stolen.ask('/api/search'),
    ({ status }) => status === 403,
  );
});

t.test('wrong passwords are answered late, and lock nobody out', async (t) => {
  const peer = await privateHouse(t, { Anna: 'member' });
  const startedAt = performance.now();
  const wrong = Array.from({ length: 100 }, async (_, i) => {
    // most are too long to be hashed, which keeps the test quick
    const password = i < 4 ? 'seven red boat' : 'x'.repeat(201);
    const status = await new Browser(peer.httpUrl).logIn(i % 2 === 0 ? 'Anna' : 'Ben', password);
    return { status, ms: performance.now() - startedAt };
  });
  const all = await Promise.all(wrong);
  t.same([...new Set(all.map(({ status }) => status))], [403]);
  t.ok(Math.min(...all.map(({ ms }) => ms)) >= A_SECOND_MS);
  t.equal(await new Browser(peer.httpUrl).logIn('Anna', PASSWORD), 200);
});

t.test('guests listen, members change the house, owners do everything, strangers nothing', async (t) => {
  const peer = await privateHouse(t, { Anna: 'owner', Ben: 'member', Gil: 'guest' });
  const cases: readonly (readonly [path: string, body: object | undefined, allowed: string])[] = [
    ['/api/search', undefined, 'Anna Ben Gil'],
    ['/api/status', undefined, 'Anna Ben Gil'],
    [
      '/api/playback-sessions',
      { device: '1'.repeat(32), queue: [], index: 0, positionMs: 0, playing: false },
      'Anna Ben Gil',
    ],
    ['/api/playlists', { name: 'Party' }, 'Anna Ben'],
    ['/api/stars', { songs: ['1'.repeat(32)], starred: false }, 'Anna Ben'],
    ['/api/files', undefined, 'Anna'],
    ['/api/network', undefined, 'Anna'],
    ['/api/network/set', { copies: 3 }, 'Anna'],
    ['/api/users/add', { name: 'Cleo', password: PASSWORD }, 'Anna'],
    ['/api/users/app-password', { user: 'Cleo', label: 'Phone' }, 'Anna'],
    ['/api/users/password', { user: 'Cleo', password: 'eight blue boats' }, 'Anna'],
    ['/api/users/remove', { user: 'Cleo' }, 'Anna'],
  ];
  const browsers = await Promise.all(
    ['Anna', 'Ben', 'Gil'].map(async (name) => ({ name, browser: await browserOf(peer, name) })),
  );
  browsers.push({ name: 'a stranger', browser: new Browser(peer.httpUrl) });
  for (const [path, body, allowed] of cases) {
    const got: string[] = [];
    for (const { name, browser } of browsers) {
      const isOfProfile = /playlists|stars|sessions/.test(path);
      const { status, json } = await browser.ask(path, body && { ...body, ...(isOfProfile && { profile: name }) });
      if (status === 200) got.push(name);
      else t.same([status, json.error.code], [403, 'FORBIDDEN'], `${name}: ${path}`);
    }
    t.equal(got.join(' '), allowed, path);
  }
});

t.test('a person changes nothing under the name of another one, and the machine does', async (t) => {
  const peer = await privateHouse(t, { Anna: 'owner', Ben: 'member' });
  const ben = await browserOf(peer, 'Ben');
  const make = (profile: string, name: string) => ({ profile, name });
  t.equal((await ben.ask('/api/playlists', make('anna', 'Hers'))).status, 403);
  t.equal((await ben.ask('/api/stars', { profile: 'anna', songs: ['1'.repeat(32)], starred: false })).status, 403);
  t.equal((await ben.ask('/api/playlists', make('BEN', 'His'))).status, 200);
  t.equal((await asMachine(peer, '/api/playlists', make('anna', 'Hers'))).status, 200);
  t.same(
    (await ben.ask('/api/playlists?profile=anna')).json.map(({ name }: { name: string }) => name),
    ['Hers'],
    'reading is free',
  );
});

t.test('the login of a machine makes the first owner, and then lets people claim their profiles', async (t) => {
  const peer = await privateHouse(t, {});
  t.equal((await asMachine(peer, '/api/playlists', { profile: 'Ben', name: 'His' })).status, 200);
  const add = async (body: object): Promise<number> =>
    (await asMachine(peer, '/api/users/add', { password: PASSWORD, ...body })).status;
  t.equal(await add({ name: 'Gil', rank: 'guest', days: 2 }), 200, 'it manages people while there is no owner');
  t.equal(await add({ name: 'Anna', rank: 'owner' }), 200);
  t.equal(await add({ name: 'Cleo' }), 403, 'nobody ever listened as Cleo');
  t.equal(await add({ name: 'Ben', rank: 'owner' }), 403);
  t.equal(await add({ name: 'ben' }), 200, 'Ben did');
  t.equal((await asMachine(peer, '/api/users/remove', { user: 'Anna' })).status, 403);
  t.equal((await asMachine(peer, '/api/network/set', { copies: 2 })).status, 200, 'and it still manages the rest');

  const anna = await browserOf(peer, 'Anna');
  t.equal((await anna.ask('/api/users/remove', { user: 'Ben' })).status, 200);
  t.equal(await add({ name: 'Ben' }), 403, 'whoever was removed does not come back by that way');
  t.same(
    (await anna.ask('/api/users')).json.map(({ name, rank }: Record<string, string>) => [name, rank]),
    [
      ['Gil', 'guest'],
      ['Anna', 'owner'],
    ],
  );
});

t.test('only the machine on which an account was made sets a forgotten password anew', async (t) => {
  const here = await privateHouse(t, { Anna: 'owner' });
  const there = await joined(t, here);
  const change = { user: 'Anna', password: 'eight blue boats' };
  const mayChange = async (peer: Peer): Promise<boolean> => (await asMachine(peer, '/api/users')).json[0].changeable;
  t.same([await mayChange(here), await mayChange(there)], [true, false], 'and both say so');
  const refused = await asMachine(there, '/api/users/password', change);
  t.match(refused, { status: 403, json: { error: { message: /--as 'Anna'/ } } });
  t.equal(await new Browser(here.httpUrl).logIn('Anna', PASSWORD), 200);
  t.equal((await asMachine(here, '/api/users/password', change)).status, 200);
  t.equal(await new Browser(here.httpUrl).logIn('Anna', change.password), 200);
});

t.test('a login link of an owner is no login of the machine, and ends with the account', async (t) => {
  const peer = await privateHouse(t, { Anna: 'owner', Ben: 'owner' });
  const { json } = await (await browserOf(peer, 'Ben')).ask('/api/login-link', {});
  const phone = new Browser(peer.httpUrl);
  t.equal((await phone.ask(json.url)).status, 303);
  t.same((await phone.ask('/api/session')).json.user, { name: 'Ben', rank: 'owner' });
  await (await browserOf(peer, 'Anna')).ask('/api/users/remove', { user: 'Ben' });
  t.hasStrict((await phone.ask('/api/session')).json, { open: false, owner: false, user: null });
});

t.test('a change that ends the own login is answered all the same', async (t) => {
  const here = await privateHouse(t, { Anna: 'owner' });
  await joined(t, here);
  const change = { user: 'Anna', password: 'eight blue boats' };
  t.equal((await (await browserOf(here, 'Anna')).ask('/api/users/password', change)).status, 200);
  const again = await browserOf(here, 'Anna', change.password);
  t.equal((await again.ask('/api/users/remove', { user: 'Anna' })).status, 200);
});

t.test('whoever is removed hears no more, on any machine, and a guest until the last day', async (t) => {
  const here = await privateHouse(t, { Anna: 'owner', Ben: 'member' });
  const there = await joined(t, here);
  const ben = await browserOf(there, 'Ben');
  const stream = await ben.send('/api/events');
  const cut = stream.text().catch(() => 'cut');
  await (await browserOf(here, 'Anna')).ask('/api/users/remove', { user: 'Ben' });
  t.equal(await cut, 'cut');
  t.equal((await ben.ask('/api/search')).status, 403);

  const endsAt = Date.now() + 4_000;
  await there.core.people(({ accounts }) => accounts.add({ name: 'Gil', rank: 'guest', password: PASSWORD, endsAt }));
  const gil = await browserOf(there, 'Gil');
  const last = (await gil.send('/api/events')).text().catch(() => 'cut');
  t.equal(await last, 'cut');
  t.ok(Date.now() >= endsAt && Date.now() < endsAt + 5_000);
  t.equal((await gil.ask('/api/search')).status, 403);
});

t.test('an open network has no accounts', async (t) => {
  const peer = await settledPeer(t, await home(t));
  t.same((await asMachine(peer, '/api/users')).json, []);
  const { status, json } = await asMachine(peer, '/api/users/add', { name: 'Anna', password: PASSWORD });
  t.equal(status, 400);
  t.match(json.error.message, /house close/);
  t.equal(await new Browser(peer.httpUrl).logIn('Anna', PASSWORD), 400);
});
