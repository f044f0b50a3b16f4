// Making a house private together with its owner, and adding its other computers with that owner's login.
import t from 'tap';
import type { Peer } from '../../../peer/peer.ts';
import { Browser } from '../../fixtures/clients/browser.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { addPeople, asMachine, browserOf, privateHouse, PASSWORD } from '../../fixtures/private-house.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const ANNA = { name: 'Anna', password: PASSWORD };

const close = async (peer: Peer, owner: object): Promise<number> =>
  (await asMachine(peer, '/api/network/close', { owner })).status;

const peopleOf = async (peer: Peer): Promise<string[]> =>
  (await asMachine(peer, '/api/users')).json.map(({ name, rank }: Record<string, string>) => `${name} ${rank}`);

const seesPrivate = (peer: Peer, count: number): Promise<unknown> =>
  until(
    'the private computers are found',
    () => peer.core.network.show(),
    ({ privateNearby }) => privateNearby?.length === count,
  );

t.test('a bad name or password changes nothing, and a good one becomes the owner with their playlists', async (t) => {
  const peer = await settledPeer(t, await home(t));
  await asMachine(peer, '/api/playlists', { profile: 'Ana', name: 'Hers' });
  await asMachine(peer, '/api/profiles/rename', { from: 'Ana', to: 'Anna' });
  t.equal(await close(peer, { ...ANNA, password: 'short' }), 400);
  t.equal(await close(peer, { ...ANNA, name: '  ' }), 400);
  t.equal(await close(peer, { ...ANNA, name: 'Ana' }), 409);
  t.ok(peer.core.open);

  t.equal(await close(peer, ANNA), 200);
  t.match((await (await browserOf(peer, 'Anna')).ask('/api/playlists?profile=Anna')).json, [{ name: 'Hers' }]);
  await close(peer, { name: 'Eve', password: PASSWORD });
  await close(peer, { ...ANNA, password: 'another password' });
  t.strictSame(await peopleOf(peer), ['Anna owner'], 'it adds no second owner');
  t.equal(await new Browser(peer.httpUrl).logIn('Anna', PASSWORD), 200, 'and changes no password');
});

t.test('a house that was left private without an owner gets one, and keeps its join code', async (t) => {
  const peer = await privateHouse(t, {});
  const { code } = await peer.core.network.show();
  t.equal(await close(peer, ANNA), 200);
  t.strictSame([await peopleOf(peer), (await peer.core.network.show()).code], [['Anna owner'], code]);
});

t.test("a computer joins the chosen private one with its own login and an owner's password", async (t) => {
  // A computer that only listens on loopback announces no web port.
  const kitchen = await privateHouse(t, { Anna: 'owner', Ben: 'member' }, undefined, { http: { port: 0 } });
  const neighbour = await settledPeer(t, await home(t));
  await neighbour.core.network.close({ newKey: false });
  await addPeople(neighbour, { Anna: 'owner' });
  const laptop = await settledPeer(t, await home(t));
  await seesPrivate(laptop, 2);
  const path = '/api/network/join-nearby';
  const body = { peer: kitchen.core.id, ...ANNA };
  const refusal = async (change: object): Promise<string> =>
    (await asMachine(laptop, path, { ...body, ...change })).json.error?.code;

  t.equal((await new Browser(laptop.httpUrl).ask(path, body)).status, 403, "it needs the laptop's login");
  t.equal(await refusal({ password: 'a wrong one' }), 'FORBIDDEN');
  t.equal(await refusal({ name: 'Ben' }), 'FORBIDDEN');
  t.equal(await refusal({ peer: '1'.repeat(32) }), 'NOT_FOUND');
  t.equal(await refusal({ host: '127.0.0.1', port: kitchen.httpPort }), 'BAD_USAGE', 'it takes no address');
  t.equal(await refusal({ peer: neighbour.core.id }), 'UNSUPPORTED', 'and tries no other computer');

  const restoreLocation = t.capture(laptop.core.lans, 'locate', () => 'untrusted').restore;
  t.equal(await refusal({}), 'NOT_FOUND', 'no password goes to an untrusted network');
  restoreLocation();
  const theirs = await neighbour.core.network.show();
  const restoreCode = t.capture(kitchen.core.network, 'show', async () => theirs).restore;
  t.equal(await refusal({}), 'UNSUPPORTED', 'the code must be that of the house that was seen');
  restoreCode();
  t.ok(laptop.core.open);

  t.equal((await asMachine(laptop, path, body)).json.code, (await kitchen.core.network.show()).code);
  t.equal(await new Browser(laptop.httpUrl).logIn('Anna', PASSWORD), 200);
  t.equal(await refusal({}), 'BAD_USAGE');
});
