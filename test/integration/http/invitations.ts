// Invitations: who may create one, whom it lets in, and everything that ends it.
import { gunzipSync } from 'node:zlib';
import t from 'tap';
import { INVITATION_LIFE_MS } from '../../../lib/limits.ts';
import type { Peer } from '../../../peer/peer.ts';
import { type Asked, Browser } from '../../fixtures/clients/browser.ts';
import { SkippingClock } from '../../fixtures/clocks.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { addPeople, asMachine, browserOf, privateHouse, joined, PASSWORD } from '../../fixtures/private-house.ts';
import { carryOut, type Ended } from '../../fixtures/command.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { expectFixed, expectProblem } from '../../fixtures/problems.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const CHOSEN = 'my own password';
const DAY_MS = 86_400_000;

/** @returns the secret of the link */
async function invite(owner: Browser, name: string, more: object = {}): Promise<string> {
  const { json } = await owner.ask('/api/invitations', { name, ...more });
  return json.path.replace('/invitation#', '');
}

const check = async (peer: Peer, secret: string): Promise<number> =>
  (await new Browser(peer.httpUrl).ask('/api/invitations/check', { secret })).status;

const accept = (peer: Peer, secret: string, password = CHOSEN): Promise<Asked> =>
  new Browser(peer.httpUrl).ask('/api/invitations/accept', { secret, password });

const arrives = (peer: Peer, secret: string): Promise<unknown> =>
  until(
    'the invitation arrives',
    () => check(peer, secret),
    (status) => status === 200,
  );

const namesAt = async (peer: Peer, path: string): Promise<string[]> =>
  (await asMachine(peer, path)).json.map(({ name }: { name: string }) => name);

t.test('an invitation logs in one person, with their own password and their earlier playlists', async (t) => {
  const peer = await privateHouse(t, { Anna: 'owner' });
  await asMachine(peer, '/api/playlists', { profile: 'Ben', name: 'His' });
  const secret = await invite(await browserOf(peer, 'Anna'), 'Ben');
  t.match(secret, /^[0-9a-f]{32}$/);
  t.strictSame(await namesAt(peer, '/api/invitations'), ['Ben']);

  const ben = new Browser(peer.httpUrl);
  t.equal(
    (await ben.ask(`/api/invitations/accept?secret=${secret}&password=12345678`)).status,
    404,
    'GET does nothing',
  );
  t.match((await ben.ask('/api/invitations/check', { secret })).json, { name: 'Ben', invitedBy: 'Anna' });
  t.equal((await accept(peer, secret, 'short')).status, 400);
  for (const wrong of ['', '0'.repeat(32)]) t.equal((await accept(peer, wrong)).status, 404);

  t.equal((await ben.ask('/api/invitations/accept', { secret, password: CHOSEN })).status, 200);
  t.hasStrict((await ben.ask('/api/session')).json, { owner: false, user: { name: 'Ben', rank: 'member' } });
  t.match((await ben.ask('/api/playlists?profile=Ben')).json, [{ name: 'His' }]);
  t.equal((await accept(peer, secret, 'somebody else')).status, 404);
  t.equal(await new Browser(peer.httpUrl).logIn('Ben', CHOSEN), 200);
  t.strictSame(await namesAt(peer, '/api/invitations'), []);
});

t.test('only owners create, see and revoke invitations, and only a hash is stored', async (t) => {
  const peer = await privateHouse(t, { Anna: 'owner', Ben: 'member' });
  const anna = await browserOf(peer, 'Anna');
  const ben = await browserOf(peer, 'Ben');
  const replaced = await invite(anna, 'Cleopatra');
  const secret = await invite(anna, 'cleopatra');
  const other = await invite(anna, 'Dora');
  await ben.ask((await asMachine(peer, '/api/login-link', {})).json.url);
  t.equal((await ben.ask('/api/invitations')).status, 403, "not even with the computer's login");
  for (const [path, body] of [
    ['/api/invitations', { name: 'Eve' }],
    ['/api/invitations/revoke', { invitation: 'Dora' }],
  ] as const)
    t.strictSame([(await ben.ask(path, body)).status, (await asMachine(peer, path, body)).status], [403, 403], path);
  t.equal((await anna.ask('/api/invitations', { name: 'Eve', days: 2 })).status, 400);

  for (const path of ['/api/log?limit=1000', '/api/backup', '/api/users', '/api/profiles']) {
    const body = Buffer.from(await (await ben.send(path)).arrayBuffer());
    const text = String(path === '/api/backup' ? gunzipSync(body) : body);
    t.match(text, /Anna/, path);
    t.notMatch(text, /cleopatra|invit/i, path);
  }
  const stored: Buffer[] = [];
  for await (const operations of (await peer.core.session()).store.registers('app-day/'))
    stored.push(...operations.map(({ value }) => Buffer.from(value ?? [])));
  const bytes = Buffer.concat(stored);
  t.strictSame(
    [bytes.includes('Dora'), bytes.includes(other), bytes.includes(Buffer.from(other, 'hex'))],
    [true, false, false],
  );

  t.strictSame([await check(peer, replaced), await check(peer, secret)], [404, 200]);
  t.equal((await anna.ask('/api/invitations/revoke', { invitation: 'Cleopatra' })).status, 200);
  t.strictSame([(await accept(peer, secret)).status, await check(peer, other)], [404, 200]);
  t.equal((await anna.ask('/api/invitations/revoke', { invitation: 'Cleopatra' })).status, 404);
});

t.test('an invitation never opens an account that got its name later', async (t) => {
  const peer = await privateHouse(t, { Anna: 'owner', Cleo: 'member' });
  const anna = await browserOf(peer, 'Anna');
  t.equal((await anna.ask('/api/invitations', { name: 'cleo' })).status, 409);
  const ben = await invite(anna, 'Ben');
  const dora = await invite(anna, 'Dora');
  await addPeople(peer, { Ben: 'member' });
  await anna.ask('/api/profiles/rename', { from: 'Cleo', to: 'Dora' });
  t.equal((await anna.ask('/api/invitations', { name: 'Cleo' })).status, 409, 'a former name is refused too');
  t.strictSame([(await accept(peer, ben)).status, (await accept(peer, dora)).status], [404, 404]);
  for (const name of ['Ben', 'Dora']) {
    t.equal(await new Browser(peer.httpUrl).logIn(name, PASSWORD), 200, `${name} keeps their password`);
    await anna.ask('/api/users/remove', { user: name });
  }
  t.strictSame([(await accept(peer, ben)).status, (await accept(peer, dora)).status], [404, 404], 'nor their data');
  t.equal(
    (await accept(peer, await invite(anna, 'Dora', { samePerson: true }))).json.user.name,
    'Dora',
    'a new invitation does',
  );
});

t.test("an invitation ends after a week, and with its owner; a guest's days start when they accept", async (t) => {
  const clock = new SkippingClock();
  const peer = await privateHouse(t, { Anna: 'owner', Nora: 'owner' }, undefined, { clock });
  const anna = await browserOf(peer, 'Anna');
  const late = await invite(anna, 'Ben');
  const guest = await invite(anna, 'Gil', { rank: 'guest', days: 2 });
  const noras = await invite(await browserOf(peer, 'Nora'), 'Eve', { rank: 'owner' });
  await anna.ask('/api/users/remove', { user: 'Nora' });
  await addPeople(peer, { Nora: 'owner' });
  t.equal((await accept(peer, noras)).status, 404);

  await clock.skip(INVITATION_LIFE_MS - DAY_MS / 2);
  t.equal((await accept(peer, guest)).json.user.rank, 'guest');
  await clock.skip(DAY_MS);
  t.equal((await accept(peer, late)).status, 404);
  t.strictSame(await namesAt(peer, '/api/invitations'), []);
  t.strictSame(await namesAt(peer, '/api/users'), ['Anna', 'Nora', 'Gil']);
  await clock.skip(2 * DAY_MS);
  t.strictSame(await namesAt(peer, '/api/users'), ['Anna', 'Nora']);
});

t.test('an invitation works once among all computers, also while its own is off', async (t) => {
  const here = await privateHouse(t, { Anna: 'owner' });
  const there = await joined(t, here);
  const anna = await browserOf(here, 'Anna');
  const contested = await invite(anna, 'Ben');
  const later = await invite(anna, 'Cleo');
  await arrives(there, later);
  const answers = await Promise.all([here, there, there].map((peer) => accept(peer, contested)));
  t.strictSame(answers.map(({ status }) => status).sort(), [200, 404, 404]);

  await here.stop();
  t.equal((await accept(there, later)).status, 200);
  t.strictSame(await namesAt(there, '/api/users'), ['Anna', 'Ben', 'Cleo']);
  const reset = await asMachine(there, '/api/users/password', { user: 'Cleo', password: PASSWORD });
  t.equal(reset.status, 403, 'opening the link on a computer gives it no right to reset the password');
});

t.test('two people who used one invitation on separated computers keep their own private data', async (t) => {
  const homes = [await home(t), await home(t)] as const;
  const maker = await privateHouse(t, { Anna: 'owner' }, homes[0]);
  await asMachine(maker, '/api/playlists', { profile: 'Ben', name: 'His' });
  const anna = await browserOf(maker, 'Anna');
  const bens = await invite(anna, 'Ben');
  const secret = await invite(anna, 'Ivy');
  const other = await settledPeer(t, homes[1], { networkKey: (await maker.core.network.show()).code as string });
  await arrives(other, secret);
  const logIn = async (peer: Peer, password: string): Promise<Browser> => {
    const browser = new Browser(peer.httpUrl);
    t.equal(await browser.logIn('Ivy', password), 200);
    return browser;
  };
  /** Each Ivy names her private playlist after her password. */
  const use = async (peer: Peer, name: string): Promise<void> => {
    t.equal((await accept(peer, secret, name)).json.user.name, 'Ivy');
    await (await logIn(peer, name)).ask('/api/playlists', { profile: 'Ivy', name, visibility: 'private' });
    await peer.stop();
  };
  await maker.stop();
  await eventually(async () => (await other.core.session()).members.isOnline(maker.core.id), false);
  await use(other, 'the first Ivy');
  await use(await settledPeer(t, homes[0]), 'the second Ivy');

  for (const peer of await Promise.all(homes.map((where) => settledPeer(t, where)))) {
    await eventually(() => peer.core.people(({ playlists }) => playlists.all().length), 3);
    t.equal(await check(peer, bens), 200);
    for (const own of ['the first Ivy', 'the second Ivy']) {
      const { json } = await (await logIn(peer, own)).ask('/api/playlists');
      t.strictSame(json.map(({ name }: { name: string }) => name).sort(), ['His', own]);
    }
  }
});

t.test('two accounts that got one profile are locked, and a new invitation gets all its data', async (t) => {
  const homes = [await home(t), await home(t)] as const;
  const maker = await privateHouse(t, { Anna: 'owner' }, homes[0]);
  for (const profile of ['Ben', 'Cleo', 'Dora'])
    await asMachine(maker, '/api/playlists', { profile, name: 'Earlier', visibility: 'private' });
  const anna = await browserOf(maker, 'Anna');
  const bens = await invite(anna, 'Ben', { rank: 'owner' });
  const cleos = await invite(anna, 'Cleo');
  const doras = await invite(anna, 'Dora');
  const other = await settledPeer(t, homes[1], { networkKey: (await maker.core.network.show()).code as string });
  await arrives(other, doras);

  const playlistsOf = async (browser: Browser): Promise<string[]> =>
    (await browser.ask('/api/playlists')).json.map(({ name }: { name: string }) => name).sort();
  /** @returns a check of whether this Ben's password, login, music app and right to add a computer work */
  const use = async (peer: Peer, password: string): Promise<(at: Peer) => Promise<boolean[]>> => {
    for (const secret of [bens, cleos]) t.equal((await accept(peer, secret, password)).status, 200);
    const ben = await browserOf(peer, 'Ben', password);
    t.strictSame(await playlistsOf(ben), ['Earlier']);
    await ben.ask('/api/playlists', { profile: 'Ben', name: password, visibility: 'private' });
    const app = (await ben.ask('/api/users/app-password', { user: 'Ben', label: 'Phone' })).json.password;
    const { token, account } = await peer.core.people((people) => peer.core.logins.logIn(people, 'Ben', password));
    const waysIn = async ({ httpUrl, core }: Peer): Promise<boolean[]> => [
      (await new Browser(httpUrl).logIn('Ben', password)) === 200,
      (await fetch(`${httpUrl}/api/playlists`, { headers: { cookie: `${core.logins.cookieName}=${token}` } })).ok,
      (await new Browser(httpUrl).ask(`/rest/ping?f=json&apiKey=${app}`)).json['subsonic-response'].status === 'ok',
      await core.people(({ accounts }) => accounts.joinRecordOf(account.id) !== undefined),
    ];
    t.strictSame(await waysIn(peer), [true, true, true, true]);
    await peer.stop();
    return waysIn;
  };
  await maker.stop();
  await eventually(async () => (await other.core.session()).members.isOnline(maker.core.id), false);
  await accept(other, doras);
  const uses = [await use(other, 'the first Ben'), await use(await settledPeer(t, homes[0]), 'the second Ben')];

  const [here, there] = await Promise.all([settledPeer(t, homes[0]), settledPeer(t, homes[1])]);
  for (const peer of [here, there]) {
    await eventually(() => peer.core.people(({ playlists }) => playlists.all().length), 5);
    t.strictSame(await namesAt(peer, '/api/users'), ['Anna', 'Dora']);
    for (const waysIn of uses) t.strictSame(await waysIn(peer), [false, false, false, false]);
  }
  const warnings = async (...args: string[]): Promise<string> =>
    (await carryOut({ args: [...args, '--data', homes[0].data], input: '' })).stderr;
  t.match(await warnings('status'), /Ben is locked out.*user invite/);
  t.match(await warnings('user', 'list'), /Cleo is locked out/);
  await expectProblem(t, here, 'locked-out', { person: { name: 'Ben' } });
  t.equal((await asMachine(here, '/api/users/add', { name: 'Ben', password: CHOSEN })).status, 403);
  t.equal((await asMachine(here, '/api/users/remove', { user: 'Cleo' })).status, 403);

  const owner = await browserOf(here, 'Anna');
  t.equal((await owner.ask('/api/users/remove', { user: 'Cleo' })).status, 200);
  const again = await invite(owner, 'Ben', { samePerson: true });
  t.equal(await warnings('user', 'list'), '');
  await expectFixed(t, here, 'locked-out', 'invite');
  await arrives(there, again);
  t.equal((await accept(there, again)).status, 200);
  t.strictSame(await playlistsOf(await browserOf(there, 'Ben', CHOSEN)), [
    'Earlier',
    'the first Ben',
    'the second Ben',
  ]);
  t.strictSame(await namesAt(there, '/api/users'), ['Anna', 'Dora', 'Ben']);
  for (const waysIn of uses) t.strictSame(await waysIn(there), [false, false, false, false]);
});

t.test('an invitation survives a restart, and stays out of an open house and of a new key', async (t) => {
  const where = await home(t);
  const before = await privateHouse(t, { Anna: 'owner' }, where);
  const secret = await invite(await browserOf(before, 'Anna'), 'Ben');
  await before.stop();
  const peer = await settledPeer(t, where);
  t.equal(await check(peer, secret), 200);
  await peer.core.network.open();
  t.equal(await check(peer, secret), 404);
  for await (const operations of (await peer.core.session()).store.registers('app-day/')) t.strictSame(operations, []);
  await peer.core.network.back();
  t.equal(await check(peer, secret), 200);
  await peer.core.network.close({ newKey: true });
  t.strictSame(await namesAt(peer, '/api/users'), ['Anna']);
  t.strictSame([(await accept(peer, secret)).status, await namesAt(peer, '/api/invitations')], [404, []]);
});

t.test('the commands print a link, warn about existing data, list and revoke', async (t) => {
  const where = await home(t);
  const peer = await privateHouse(t, { Anna: 'owner' }, where);
  await asMachine(peer, '/api/playlists', { profile: 'Ben', name: 'His' });
  const user = (...args: string[]): Promise<Ended> =>
    carryOut({ args: ['user', ...args, '--data', where.data], input: `${PASSWORD}\n` });
  const asAnna = ['--as', 'Anna', '--password-stdin'];
  t.match(await user('invite', 'Cleo'), { code: 1, stderr: /only owners.*--as 'Anna'/ });
  const invited = await user('invite', 'ben', ...asAnna);
  t.match(invited, { code: 0, stderr: /^Warning: .* playlists, .* of Ben/ });
  const [, secret = ''] = /http:\S+\/invitation#(\w+)$/m.exec(invited.stdout) ?? [];
  t.equal(await check(peer, secret), 200);
  t.match((await user('invitations')).stdout, /ben +member +Anna/i);
  t.match(await user('uninvite', 'Ben', ...asAnna), { code: 0 });
  t.equal(await check(peer, secret), 404);
});
