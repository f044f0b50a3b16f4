// Accounts of whole peers: while their network is closed, opened and given another key, and while it is cut.
import t, { type Test } from 'tap';
import type { StatusJson } from '../../../lib/api/status.ts';
import { networkFromText } from '../../../lib/crypto/network-key.ts';
import type { PeerOptions } from '../../../peer/core/options.ts';
import type { Peer } from '../../../peer/peer.ts';
import type { Account } from '../../../peer/user-data/accounts/account.ts';
import { Logins } from '../../../peer/user-data/logins.ts';
import type { People } from '../../../peer/user-data/user-data.ts';
import { TESTS_AT_ONCE } from '../../fixtures/concurrency.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home, type Home, networkOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

t.jobs = TESTS_AT_ONCE;

const PASSWORD = 'seven red boats';
const start = (t: Test, home: Home, options: Partial<PeerOptions> = {}): Promise<Peer> =>
  settledPeer(t, home, { roles: [], ...options });
const add = (peer: Peer, name: string, rank: Account['rank'] = 'member', password = PASSWORD): Promise<Account> =>
  peer.core.people(({ accounts }) => accounts.add({ name, rank, password }));
const namesOf = async (peer: Peer): Promise<string> =>
  (await peer.core.people(({ accounts }) => accounts.all())).map(({ name }) => name).join();
const shows = (peer: Peer, names: string): Promise<unknown> =>
  until(
    `${peer.core.name} shows the accounts ${names}`,
    () => namesOf(peer),
    (shown) => shown === names,
  );
const codeOf = async (peer: Peer): Promise<string> => (await peer.core.network.show()).code as string;
const loginsOf = async (t: Test, peer: Peer): Promise<Logins> => {
  const network = await networkFromText(await codeOf(peer), { name: networkOf(t) });
  return new Logins({ network: () => network, wall: Date.now });
};

t.test('accounts stay out of the open network, and are there again when the house closes it', async (t) => {
  const one = await home(t);
  const a = await start(t, one, { name: 'a' });
  await t.rejects(add(a, 'Early'), { code: 'BAD_USAGE' });
  const closed = await a.core.network.close({ newKey: false });
  await add(a, 'Anna', 'owner');
  await add(a, 'Ben');
  const b = await start(t, await home(t), { name: 'b', networkKey: closed.code as string });
  await shows(b, 'Anna,Ben');
  await b.core.people(({ playlists }) => playlists.create({ profile: 'anna' as never, name: 'Anna' }, { name: 'Mix' }));
  await until(
    'it came',
    () => a.core.people(({ playlists }) => playlists.all()),
    ({ length }) => length === 1,
  );

  const { id } = await a.core.network.show();
  t.match(await a.core.network.open(), { open: true, id, came: { playlists: 1 }, accountsStayed: 2 });
  t.equal(await namesOf(a), '');
  const neighbour = await start(t, await home(t), { name: 'neighbour' });
  await until(
    'a neighbour has all of it',
    () => neighbour.core.people(({ playlists }) => playlists.all()),
    ({ length }) => length === 1,
  );
  const kinds = new Set(
    (await neighbour.core.eventLog.read({ kind: 'last', count: 100 })).events.map(({ kind }) => kind),
  );
  t.notOk(
    ['account', 'password'].some((kind) => kinds.has(kind)),
    'and nothing of accounts',
  );

  t.match(await b.core.network.open(), { open: true, accountsStayed: 2 });
  await until(
    'they are one network',
    () => a.core.status(),
    ({ members, network }) => network.apart?.length === 0 && members.filter(({ inSync }) => inSync).length === 2,
  );
  const again = await a.core.network.close({ newKey: false });
  t.equal(await namesOf(a), 'Anna,Ben');
  await b.core.network.join(again.code as string);
  await shows(b, 'Anna,Ben');
  t.ok(await (await loginsOf(t, b)).logIn(await b.core.people((people) => people), 'anna', PASSWORD));
});

t.test(
  'another key keeps people and passwords, and ends logins and passwords of apps, whatever comes along later',
  async (t) => {
    const two = await home(t);
    const a = await start(t, await home(t), { name: 'a' });
    const first = await a.core.network.close({ newKey: false });
    const anna = await add(a, 'Anna', 'owner');
    const ben = await add(a, 'Ben');
    const b = await start(t, two, { name: 'b', networkKey: first.code as string });
    await shows(b, 'Anna,Ben');
    const people = (peer: Peer): Promise<People> => peer.core.people((people) => people);
    const before = await loginsOf(t, a);
    const { token } = await before.logIn(await people(b), 'Anna', PASSWORD);
    const phone = await before.addApp(await people(b), anna.id, 'Phone');
    t.same(
      [before.accountOf(await people(b), token)?.name, before.apps(await people(b)).map(({ password }) => password)],
      ['Anna', [phone]],
    );
    await b.stop();

    t.equal((await a.core.network.close({ newKey: true })).accountsStayed, undefined);
    await a.core.people(({ accounts }) => accounts.remove(ben.id));
    t.equal(await namesOf(a), 'Anna');
    const late = await start(t, two, { name: 'b' });
    const heard = ({ network }: StatusJson): boolean => (network.dropped?.['foreign'] ?? 0) > 3;
    const { value } = await until('the old key hears the new one', () => late.core.status(), heard);
    t.notOk(value.members.some(({ state }) => state === 'alive'));
    t.equal(await namesOf(late), 'Anna,Ben', 'and learns nothing');
    await late.core.network.join(await codeOf(a));
    await Promise.all([a, late].map((peer) => shows(peer, 'Anna')));
    const now = await loginsOf(t, a);
    for (const peer of [a, late]) {
      const all = await people(peer);
      t.same([now.accountOf(all, token), now.apps(all)], [undefined, []]);
      t.equal((await now.logIn(all, 'Anna', PASSWORD)).account.name, 'Anna');
    }
  },
);

t.test("accounts of one house never go to another one's", async (t) => {
  const a = await start(t, await home(t), { name: 'a' });
  await a.core.network.close({ newKey: false });
  await add(a, 'Anna', 'owner');
  await a.core.people(({ playlists }) => playlists.create({ profile: 'anna' as never, name: 'Anna' }, { name: 'Mix' }));
  const friend = await start(t, await home(t), { name: 'friend', networkKey: 'four candles and a fork handle' });
  await add(friend, 'Fred', 'owner');
  t.match(await a.core.network.join(await codeOf(friend), { bring: true }), {
    came: { playlists: 1 },
    accountsStayed: 1,
  });
  await Promise.all([a, friend].map((peer) => shows(peer, 'Fred')));
  const playlists = () => friend.core.people((people) => people.playlists.all());
  await until('the playlist came', playlists, ({ length }) => length === 1);
});
