// A browser that has both an account and the computer's own login.
import { createHmac } from 'node:crypto';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { HTTP_SESSION_LIFE_MS } from '../../../lib/limits.ts';
import { openHttp } from '../../../peer/http/server/server.ts';
import type { Peer } from '../../../peer/peer.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { Browser } from '../../fixtures/clients/browser.ts';
import { ManualClock } from '../../fixtures/clocks.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { asMachine, browserOf, privateHouse, joined, PASSWORD } from '../../fixtures/private-house.ts';
import { computer } from '../../fixtures/computer.ts';
import { NO_FEATURES } from '../../fixtures/houses/http-server.ts';
import { lostHouse } from '../../fixtures/houses/lost-house.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const FAMILY = { Anna: 'owner', Olaf: 'owner', Ben: 'member', Gil: 'guest' } as const;

/** @returns the page that the link leads to */
async function openLink(browser: Browser, link: string): Promise<string | null> {
  const { pathname, search } = new URL(link);
  return (await browser.send(pathname + search)).headers.get('location');
}

/** A browser that opens a login link, after logging in to an account if one is named. */
async function linked(peer: Peer, name?: string): Promise<Browser> {
  const browser = name === undefined ? new Browser(peer.httpUrl) : await browserOf(peer, name);
  await openLink(browser, peer.loginLink());
  return browser;
}

/** The logins that the session reports, which must agree with what the browser may do. */
async function loginsOf(browser: Browser): Promise<string> {
  const getsBackup = (await browser.ask('/api/backup')).status === 200;
  const { user, machine = false } = (await browser.ask('/api/session')).json;
  if (machine !== getsBackup) return 'inconsistent';
  return [user?.name, machine && 'computer'].filter(Boolean).join(' and ') || 'none';
}

t.test('the first owner keeps the computer login, also after a new link and a restart', async (t) => {
  const where = await home(t);
  const peer = await settledPeer(t, where);
  const browser = await linked(peer);
  await browser.ask('/api/network/close', {});
  await browser.ask('/api/users/add', { name: 'Anna', rank: 'owner', password: PASSWORD });
  t.equal((await browser.ask('/api/login', { name: 'Anna', password: PASSWORD })).json.machine, true);
  t.equal(await loginsOf(browser), 'Anna and computer');
  t.equal(await openLink(browser, peer.loginLink()), '/');
  t.equal((await browser.ask('/api/users/add', { name: 'Ben', password: PASSWORD })).status, 200);
  await peer.stop();
  t.equal(await loginsOf(browser.at((await settledPeer(t, where)).httpUrl)), 'Anna and computer');
});

t.test('a browser that has joined a private house sees nothing until a person logs in', async (t) => {
  const house = await privateHouse(t, { Anna: 'owner', Olaf: 'member' });
  await asMachine(house, '/api/playlists', { profile: 'Olaf', name: 'Diary', visibility: 'private' });
  const where = await home(t);
  const peer = await settledPeer(t, where);
  const browser = await linked(peer);
  const otherTab = browser.at(peer.httpUrl);
  const events = await browser.send('/api/events');

  await browser.ask('/api/network/join', { code: (await house.core.network.show()).code });
  let isCutOff = false;
  events.text().catch(() => (isCutOff = true));
  const { value: playlists } = await until(
    "the house's data arrives",
    () => otherTab.ask('/api/playlists'),
    ({ status, json }) => status === 403 || json.length > 0,
  );
  t.equal(playlists.status, 403, 'the cookie from before the switch is no better');
  await until('its events end', () => isCutOff, Boolean);

  await peer.stop();
  const restarted = await settledPeer(t, where);
  const later = browser.at(restarted.httpUrl);
  t.match((await later.ask('/api/playlists')).json, { error: { reason: 'needsLogin' } });
  t.match((await later.ask('/api/session')).json, { needsPerson: true, machine: true });
  t.equal((await later.ask('/api/network')).status, 200, 'it can still bring data along, or go back');

  await later.logIn('Anna', PASSWORD);
  t.equal(await loginsOf(later), 'Anna and computer');
  t.strictSame((await later.ask('/api/playlists')).json, []);
  t.equal((await (await linked(restarted)).ask('/api/playlists')).json.length, 1, 'a new login link is unrestricted');
});

t.test('asking for the session in the middle of joining gives no cookie that sees more', async (t) => {
  const house = await privateHouse(t, { Anna: 'owner' });
  const peer = await settledPeer(t, await home(t));
  const browser = await linked(peer);
  const otherTab = browser.at(peer.httpUrl);

  // The login salt is new by now, and the network is still the old one.
  const { core } = peer;
  const session = await core.session();
  const stop = session.stop.bind(session);
  let asked: Promise<unknown> | undefined;
  session.stop = async () => {
    const waits = t.capture(core, 'session', core.session);
    asked = otherTab.ask('/api/session');
    await until('the request waits for the new session', () => waits.calls.length, Boolean);
    return stop();
  };
  await browser.ask('/api/network/join', { code: (await house.core.network.show()).code });
  await asked;

  await until(
    "the house's people arrive",
    () => browser.ask('/api/playlists'),
    ({ status }) => status === 403,
  );
  t.equal((await otherTab.ask('/api/playlists')).status, 403);
});

t.test('with both logins, a browser manages the computer but sees and acts only as the account', async (t) => {
  const peer = await privateHouse(t, FAMILY);
  await asMachine(peer, '/api/playlists', { profile: 'Olaf', name: 'Diary', visibility: 'private' });
  t.equal((await (await linked(peer)).ask('/api/playlists')).json.length, 1);
  const ben = await browserOf(peer, 'Ben');
  t.equal(await openLink(ben, peer.loginLink()), '/house/this-computer#logins', 'a member does not get it unnoticed');
  t.equal(await openLink(ben, peer.loginLink()), '/');
  for (const browser of [ben, await linked(peer, 'Anna')]) {
    t.strictSame((await browser.ask('/api/playlists')).json, []);
    t.equal((await browser.ask('/api/playlists', { profile: 'Olaf', name: 'His' })).status, 403);
    t.equal((await browser.ask('/api/computer')).status, 200);
    const phone = new Browser(peer.httpUrl);
    await phone.send((await browser.ask('/api/login-link', {})).json.url);
    t.match(await loginsOf(phone), /^(Anna|Ben)$/, 'its own links pass on only the account');
  }
  t.equal((await ben.ask('/api/users/password', { user: 'Anna', password: PASSWORD })).status, 403);
});

t.test('the next person to log in does not inherit the computer login', async (t) => {
  const peer = await privateHouse(t, FAMILY);
  for (const [first, next] of [
    [undefined, 'Ben'],
    [undefined, 'Gil'],
    ['Anna', 'Ben'],
    ['Anna', 'Olaf'],
  ] as const) {
    const browser = await linked(peer, first);
    await browser.logIn(next, PASSWORD);
    t.equal(await loginsOf(browser), next);
  }
  const browser = await linked(peer, 'Anna');
  await browser.logIn('Ben', 'a wrong password');
  t.equal(await loginsOf(browser), 'Anna and computer', 'a failed attempt changes nothing');
  await browser.send((await (await browserOf(peer, 'Ben')).ask('/api/login-link/own', {})).json.url);
  t.equal(await loginsOf(browser), 'Ben', 'nor does someone who arrives from another computer');
});

t.test('the computer login stops working when the login of its account ends', async (t) => {
  const peer = await privateHouse(t, FAMILY);
  const anna = await linked(peer, 'Anna');
  t.equal(await loginsOf(anna.without(peer.core.logins.cookieName)), 'none', 'expired');
  await asMachine(peer, '/api/users/password', { user: 'Anna', password: 'eight blue boats' });
  t.equal(await loginsOf(anna), 'none', 'revoked');
  t.equal((await anna.ask('/api/playlists')).status, 403);
  await anna.logIn('Anna', 'eight blue boats');
  t.equal(await loginsOf(anna), 'Anna and computer', 'it returns with the same account');

  const ben = await linked(peer, 'Ben');
  await anna.ask('/api/users/remove', { user: 'Ben' });
  t.equal(await loginsOf(ben), 'none', 'removed');
  await openLink(ben, peer.loginLink());
  t.equal(await loginsOf(ben), 'computer', 'a new link still works');

  await anna.ask('/api/logout', {});
  t.equal(await loginsOf(anna), 'none');
  await anna.logIn('Anna', 'eight blue boats');
  t.equal(await loginsOf(anna), 'Anna', 'logging out ends it for good');

  const olaf = await linked(peer, 'Olaf');
  await olaf.ask('/api/logout?only=computer', {});
  t.equal(await loginsOf(olaf), 'Olaf');
});

t.test('other computers accept only the account, and logins made there follow the same rules', async (t) => {
  const here = await privateHouse(t, FAMILY);
  const there = await joined(t, here);
  const { pass } = (await (await linked(here, 'Anna')).ask('/api/machines')).json;
  const response = await fetch(`${there.httpUrl}/api/session`, { headers: { authorization: `Bearer ${pass}` } });
  t.match(await response.json(), { user: { name: 'Anna' }, machine: undefined });

  for (const [name, expected] of Object.entries({ Ben: 'Ben', Anna: 'Anna and computer' })) {
    const away = (await linked(here)).at(there.httpUrl);
    await away.logIn(name, PASSWORD);
    const back = away.at(here.httpUrl);
    t.equal(await loginsOf(back), expected);
    t.equal(await loginsOf(back.without(here.core.logins.cookieName)), 'none');
  }
});

t.test('only the browser that switches networks keeps the computer login', async (t) => {
  const peer = await privateHouse(t, { Anna: 'owner' });
  const anna = await linked(peer, 'Anna');
  const other = await linked(peer, 'Anna');
  await anna.ask('/api/network/set', { copies: 3 });
  t.equal(await loginsOf(anna.without(peer.core.logins.cookieName)), 'none', 'other changes leave it bound');
  await anna.ask('/api/network/open', {});
  t.strictSame([await loginsOf(anna), await loginsOf(other)], ['computer', 'none']);
  await anna.ask('/api/network/back', {});
  t.equal(await loginsOf(anna), 'Anna and computer');
  await anna.ask('/api/network/close', { newKey: true });
  t.strictSame([await loginsOf(anna), await loginsOf(other)], ['computer', 'none']);
});

t.test('a cookie from release 0.3 still works, and logging in does not extend it', async (t) => {
  const where = await home(t);
  await (await privateHouse(t, { Anna: 'owner' }, where)).stop();
  // Earlier releases made a house private without setting a salt.
  const path = join(where.data, 'settings.json');
  await writeFile(path, JSON.stringify({ ...JSON.parse(await readFile(path, 'utf8')), loginSalt: undefined }));
  const { core } = await settledPeer(t, where);
  const clock = new ManualClock();
  const server = await openHttp({
    core,
    features: NO_FEATURES,
    clock,
    address: { host: '127.0.0.1', port: 0 },
    version: 'test',
  });
  t.teardown(() => server.close());
  const sign = (text: string) => createHmac('sha256', core.token).update(`spotify-peer http ${text}`).digest('hex');
  const cookie = `${HTTP_SESSION_LIFE_MS}.${sign(`session ${HTTP_SESSION_LIFE_MS}`)}`;
  const browser = new Browser(server.url, new Map([[`spotify-peer-${sign('cookie').slice(0, 8)}`, cookie]]));
  await clock.skip(HTTP_SESSION_LIFE_MS - 60_000);
  await browser.logIn('Anna', PASSWORD);
  t.equal(await loginsOf(browser), 'Anna and computer');
  await clock.skip(60_000);
  t.equal(await loginsOf(browser), 'Anna');
});

const codeOf = async (browser: Browser): Promise<string> =>
  (await browser.ask('/api/login-link/computer', {})).json.url;

async function scanned(peer: Peer, code: string): Promise<Browser> {
  const phone = new Browser(peer.httpUrl);
  await phone.send(code);
  return phone;
}

t.test('a code gives one phone the logins of the browser that shows it, and no more', async (t) => {
  const peer = await privateHouse(t, FAMILY);
  t.equal(await loginsOf(await scanned(peer, await codeOf(await linked(peer)))), 'computer');
  const ben = await linked(peer, 'Ben');
  const code = await codeOf(ben);
  const unused = await codeOf(ben);
  const phone = await scanned(peer, code);
  t.equal(await loginsOf(phone), 'Ben and computer');
  t.equal(await loginsOf(await scanned(peer, code)), 'none');
  await ben.ask('/api/logout', {});
  t.equal(await loginsOf(phone), 'Ben and computer');
  t.equal(await loginsOf(await scanned(peer, unused)), 'none');
});

t.test('logging out other browsers ends their logins, streams and codes, also after a restart', async (t) => {
  const where = await home(t);
  const peer = await privateHouse(t, FAMILY, where);
  const browsers = [await linked(peer, 'Anna'), await linked(peer), await linked(peer, 'Ben')] as const;
  const unused = await codeOf(browsers[1]);
  const ended = t.rejects((await browsers[1].send('/api/events')).text());
  await browsers[0].ask('/api/logout/others', {});
  await ended;
  const expected = ['Anna and computer', 'none', 'Ben'];
  t.strictSame(await Promise.all(browsers.map(loginsOf)), expected);
  t.equal(await loginsOf(await scanned(peer, unused)), 'none');
  t.equal((await asMachine(peer, '/api/folders')).status, 200);
  await peer.stop();
  const { httpUrl } = await settledPeer(t, where);
  t.strictSame(await Promise.all(browsers.map((browser) => loginsOf(browser.at(httpUrl)))), expected);
});

t.test('a link starts its own session, unless the page is only moving to another address', async (t) => {
  const peer = await privateHouse(t, { Anna: 'owner' });
  const desktop = await linked(peer, 'Anna');
  async function logOutThrough(route: string): Promise<string> {
    const phone = await scanned(peer, (await desktop.ask(`/api/login-link${route}`, {})).json.url);
    t.match(await loginsOf(phone), /^Anna/);
    await phone.at(peer.httpUrl).ask('/api/logout', {});
    t.equal(await loginsOf(phone), 'none');
    return loginsOf(desktop);
  }
  for (const route of ['', '/computer', '/own']) t.equal(await logOutThrough(route), 'Anna and computer');
  t.equal(await logOutThrough('/own?sameBrowser=true'), 'none');
});

t.test('going private ends the logins, streams and codes of other browsers, also after a restart', async (t) => {
  const where = await home(t);
  const peer = await settledPeer(t, where);
  const desktop = await linked(peer);
  const phone = await linked(peer);
  const reloaded = desktop.at(peer.httpUrl);
  const unused = await codeOf(phone);
  t.equal((await phone.ask('/api/network/join', { code: 'typo' })).status, 400);
  t.equal(await loginsOf(desktop), 'computer', 'a refused request logs nobody out');
  const ended = t.rejects((await phone.send('/api/events')).text());
  await desktop.ask('/api/network/close', {});
  await ended;
  t.equal(await loginsOf(phone), 'none');
  t.equal(await loginsOf(await scanned(peer, unused)), 'none');
  t.equal(await loginsOf(reloaded), 'computer', 'the browser that asked may have missed the response');
  t.equal((await asMachine(peer, '/api/network/close', {})).status, 200);
  await peer.stop();
  const { httpUrl } = await settledPeer(t, where);
  const logins = await Promise.all([desktop, reloaded, phone].map((browser) => loginsOf(browser.at(httpUrl))));
  t.strictSame(logins, ['computer', 'computer', 'none']);
});

t.test('commands that enter a private house log browsers out, and say how to log in again', async (t) => {
  const attic = await computer(t, 'attic');
  const porch = await computer(t, 'porch');
  const browsers = [await linked(attic.peer), await linked(porch.peer)];
  const advice = /To log in again, run: .* login\n/;
  t.match((await attic.run('house', 'close')).stdout, advice);
  t.strictSame(await Promise.all(browsers.map(loginsOf)), ['none', 'computer']);
  t.notMatch((await attic.run('house', 'close')).stdout, advice);
  t.match((await porch.run('house', 'join', (await attic.api.get('network')).code)).stdout, advice);
  t.strictSame(await Promise.all(browsers.map(loginsOf)), ['none', 'none']);
});

t.test('starting with a join code logs browsers out only the first time', async (t) => {
  const where = await home(t);
  const networkKey = (await (await privateHouse(t, {})).core.network.show()).code as string;
  let peer = await settledPeer(t, where);
  for (const expected of ['none', 'computer']) {
    const browser = await linked(peer);
    await peer.stop();
    peer = await settledPeer(t, where, { networkKey });
    t.equal(await loginsOf(browser.at(peer.httpUrl)), expected);
  }
});

t.test('the browser that restores a private house keeps its login throughout, even if a step fails', async (t) => {
  const { disk: from } = await lostHouse(t, { songs: 12, isPrivate: true });
  const where = await home(t);
  const peer = await settledPeer(t, where);
  const desktop = await linked(peer);
  const phone = await linked(peer);
  let meanwhile: string[] = [];
  peer.core.backups.merge = async () => {
    meanwhile = [await loginsOf(desktop.at(peer.httpUrl)), await loginsOf(phone)];
    throw new Error('the disk was unplugged');
  };
  const backup = (await desktop.ask('/api/backup-disk/list', { from })).json.backups[0].path;
  const passwords = ['Anna', 'Benji'].map((name) => ({ name, password: PASSWORD }));
  t.equal((await desktop.ask('/api/backup-disk/setup', { from, to: where.music, backup, passwords })).status, 500);
  t.strictSame(meanwhile, ['computer', 'none']);
  await peer.stop();
  t.equal(await loginsOf(desktop.at((await settledPeer(t, where)).httpUrl)), 'computer');
});

t.test("in an open house, clearing a history needs the computer's login", async (t) => {
  const peer = await settledPeer(t, await home(t));
  const browser = new Browser(peer.httpUrl);
  const clearedAt = () => peer.core.people(({ plays }) => plays.historyOf(profileNamed('Anna').profile).clearedAt);
  const refused = await browser.ask('/api/history/forget', { profile: 'Anna' });
  t.match(refused, { status: 403, json: { error: { reason: 'needsComputerLogin' } } });
  t.equal(await clearedAt(), 0);

  await browser.ask((await asMachine(peer, '/api/login-link', {})).json.url);
  t.equal((await browser.ask('/api/history/forget', { profile: 'Anna' })).status, 200);
  t.not(await clearedAt(), 0);
});
