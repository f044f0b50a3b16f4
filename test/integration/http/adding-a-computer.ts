// An owner adds a computer with their password, which no other computer gets to see.
import { once } from 'node:events';
import { request } from 'node:http';
import { type AddressInfo, connect, createServer } from 'node:net';
import t, { type Test } from 'tap';
import { networkFromText } from '../../../lib/crypto/network-key.ts';
import { opaque } from '../../../lib/crypto/opaque.ts';
import { hashPassword } from '../../../lib/crypto/passwords.ts';
import { JOIN_ATTEMPTS } from '../../../lib/limits.ts';
import { fetchCode } from '../../../peer/http/auth/join-nearby.ts';
import type { Peer } from '../../../peer/peer.ts';
import { ACCOUNT_PASSWORD, PASSWORD_KEY } from '../../../peer/user-data/accounts/account-records.ts';
import { asMachine, browserOf, privateHouse, joined, PASSWORD } from '../../fixtures/private-house.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { settled } from '../../fixtures/settled.ts';
import { computerOf, contentsOf } from '../../fixtures/houses/two-houses.ts';
import { networkOf } from '../../fixtures/whole-peer.ts';

const ANNA = { name: 'Anna', password: PASSWORD };
const host = '127.0.0.1';

const codeOf = async ({ core }: Peer) => (await core.network.show()).code!;
const ask = (peer: Peer, change: object = {}) =>
  fetchCode({ host, port: peer.httpPort }, { ...ANNA, ...change }).catch(({ code }) => code);
const setPassword = ({ core }: Peer, password: string) =>
  core.people(({ accounts }) => accounts.setPassword(accounts.named('Anna')!.id, password));

/** Records both directions of everything that is sent to a port through the returned one. */
async function capture(t: Test, port: number) {
  const packets: Buffer[] = [];
  const server = createServer((near) => {
    const far = connect(port, host);
    near.pipe(far).pipe(near);
    for (const socket of [near, far])
      socket
        .unref()
        .on('data', (bytes: Buffer) => packets.push(bytes))
        .on('error', () => near.destroy());
  });
  await once(server.listen(0, host), 'listening');
  t.teardown(() => void server.close());
  const has = (secret: string | Uint8Array) =>
    (['latin1', 'hex', 'base64url'] as const).some((form) =>
      Buffer.concat(packets).includes(Buffer.from(secret).toString(form), 0, 'latin1'),
    );
  return { port: (server.address() as AddressInfo).port, has };
}

t.test('neither the right computer nor a wrong one is sent a secret, and only the owner comes along', async (t) => {
  const kitchen = await privateHouse(t, { Anna: 'owner' });
  const flatmate = await privateHouse(t, { Anna: 'owner' });
  await setPassword(flatmate, 'a guess at hers');
  const laptop = await computerOf(t, 'laptop', 'Anna');
  await laptop.api.post('playlists', { profile: 'Fay', name: 'Not hers' });
  const { nearby } = (await laptop.peer.core.session()).neighbours;
  const find = nearby.find.bind(nearby);
  const code = await codeOf(kitchen);
  const { key } = await networkFromText(code, { name: networkOf(t) });
  for (const [peer, status] of [
    [flatmate, 403],
    [kitchen, 200],
  ] as const) {
    await eventually(async () => find(peer.core.id) !== undefined, true);
    const { port, has } = await capture(t, peer.httpPort);
    nearby.find = (id) => ({ ...find(id)!, httpPort: port });
    t.match(await asMachine(laptop.peer, '/api/network/join-nearby', { peer: peer.core.id, ...ANNA }), { status });
    t.equal(laptop.peer.core.open, peer === flatmate);
    t.strictSame(['Anna', PASSWORD, code.slice(-11), key].map(has), [true, false, false, false]);
  }
  await settled(kitchen, laptop);
  t.strictSame(await contentsOf(laptop), { people: ['Anna'], playlists: ['laptop'], songs: ['laptop'] });
});

t.test('a record works on every computer, but only with its password and its key', async (t) => {
  const kitchen = await privateHouse(t, { Anna: 'owner' });
  const hall = await joined(t, kitchen);
  await setPassword(kitchen, 'a new café'.normalize('NFD'));
  await settled(kitchen, hall);
  const password = 'a new café';
  t.strictSame([await ask(hall), await ask(hall, { password })], ['FORBIDDEN', await codeOf(kitchen)]);

  // An older release changes the password like this.
  const { replica, people } = await kitchen.core.session();
  const value = ACCOUNT_PASSWORD.encode({ hash: await hashPassword(PASSWORD), name: 'Anna' });
  await replica.write([{ key: PASSWORD_KEY.of({ account: people.accounts.named('Anna')!.id }), value }]);
  t.equal(await ask(kitchen, { password }), 'UNSUPPORTED');
  await browserOf(kitchen, 'Anna');
  t.equal(await ask(kitchen), await codeOf(kitchen));

  await kitchen.core.network.close({ newKey: true });
  t.equal(await ask(kitchen), 'UNSUPPORTED');
  await kitchen.core.people(({ accounts }) => accounts.add({ ...ANNA, name: 'Ben', rank: 'owner' }));
  t.equal(await ask(kitchen), 'UNSUPPORTED', "she isn't told that her password is wrong");
  await browserOf(kitchen, 'Anna');
  t.equal(await ask(kitchen), await codeOf(kitchen));
});

t.test('a proof counts once, and only while its password does', async (t) => {
  const kitchen = await privateHouse(t, { Anna: 'owner' });
  async function prepare() {
    const started = await opaque('startClient', ANNA);
    const { json } = await asMachine(kitchen, '/api/join-attempts', {
      name: 'Anna',
      request: started.startLoginRequest,
    });
    const proof = await opaque('finishClient', { ...started, ...ANNA, loginResponse: json.response });
    return { 'join-attempt': json.id, 'join-proof': proof!.finishLoginRequest };
  }
  const isAccepted = (headers: Record<string, string>) =>
    once(
      request({ host, port: kitchen.httpPort, method: 'CONNECT', path: `${host}:1`, headers }).end(),
      'connect',
    ).then(
      ([, socket]) => socket.destroy().destroyed,
      () => false,
    );
  const first = await prepare();
  const second = await prepare();
  const third = await prepare();
  t.strictSame([await isAccepted({}), await isAccepted(first), await isAccepted(first)], [false, true, false]);
  t.notOk(await isAccepted({ ...second, 'join-proof': third['join-proof'] }));
  await setPassword(kitchen, 'another password');
  t.notOk(await isAccepted(third));
});

t.test('attempts are limited, and those that succeed are not counted', async (t) => {
  const kitchen = await privateHouse(t, { Anna: 'owner' });
  t.equal(await ask(kitchen), await codeOf(kitchen));
  for (let i = 0; i < JOIN_ATTEMPTS.perAddress; i++)
    t.match(await asMachine(kitchen, '/api/join-attempts', { name: 'Anna', request: 'nonsense' }), { status: 400 });
  t.equal(await ask(kitchen), 'BUSY');
});
