// Accounts of a closed network: who gets in, and what machines agree on that changed them apart.
import t from 'tap';
import type { PeerId } from '../../../lib/ids.ts';
import { closeNetwork } from '../../../lib/crypto/network-key.ts';
import { Logins } from '../../../peer/user-data/logins.ts';
import type { AccountId } from '../../../peer/user-data/accounts/account-records.ts';
import type { People } from '../../../peer/user-data/user-data.ts';
import { HERE, peopleInMemory, type PeopleInMemory, type PeopleInMemoryOptions } from '../../fixtures/parts/people.ts';

const fail = (error: unknown): never => {
  throw error;
};
const machine = (options: Partial<PeopleInMemoryOptions> = {}): PeopleInMemory =>
  peopleInMemory({ knowsSong: () => false, onError: fail, ...options });
const THERE = 'b'.repeat(32) as PeerId;
const PASSWORD = 'seven red boats';

/** Brings what one machine wrote to another, as the replication does. */
async function heal(from: PeopleInMemory, to: PeopleInMemory, origin: PeerId): Promise<void> {
  for (const changes of from.written.splice(0)) for (const { key, value } of changes) to.says(origin, key, value);
  await to.people.settled();
}

const logins = (network = closeNetwork('home')): Logins => new Logins({ network: () => network, wall: () => 1e12 });
const isIn = (who: Logins, people: People, token: string): string | undefined => who.accountOf(people, token)?.name;

t.test('a login on one machine counts on all, until its password, its account or the key changes', async (t) => {
  const here = machine();
  const there = machine();
  const anna = await here.people.accounts.add({ name: 'Anna', rank: 'owner', password: PASSWORD });
  await heal(here, there, HERE);
  const network = closeNetwork('home');
  const one = logins(network);
  const other = logins(network);
  const { token } = await one.logIn(here.people, ' anna', PASSWORD);
  t.equal(isIn(other, there.people, token), 'Anna');
  t.equal(isIn(logins(), there.people, token), undefined, 'under another key');
  const longer = token.split('.').map((part, i) => (i === 2 ? `${part}0` : part));
  t.equal(isIn(other, there.people, longer.join('.')), undefined, 'with a later end');
  await t.rejects(one.logIn(here.people, 'anna', 'seven red boat'), { code: 'FORBIDDEN' });
  await t.rejects(one.logIn(here.people, 'ben', PASSWORD), { code: 'FORBIDDEN' });

  const second = await one.logIn(here.people, 'Anna', PASSWORD);
  await one.logOut(here.people, second.token);
  await heal(here, there, HERE);
  t.same(
    [token, second.token].map((each) => isIn(other, there.people, each)),
    ['Anna', undefined],
    'one login ends alone',
  );
  await here.people.accounts.setPassword(anna.id, 'eight blue boats');
  await heal(here, there, HERE);
  t.equal(isIn(other, there.people, token), undefined, 'another password ends all');
});

t.test('two sides of a cut give out one name, change one password and remove one person', async (t) => {
  const here = machine();
  const there = machine();
  const anna = await here.people.accounts.add({ name: 'Anna', rank: 'owner', password: PASSWORD });
  const ben = await here.people.accounts.add({ name: 'Ben', rank: 'member', password: PASSWORD });
  await heal(here, there, HERE);
  await here.people.accounts.add({ name: 'Cleo', rank: 'member', password: 'of this side' });
  await there.people.accounts.add({ name: 'cleo', rank: 'member', password: 'of that side' });
  await here.people.accounts.setPassword(anna.id, 'changed here');
  await there.people.accounts.setPassword(anna.id, 'changed there');
  await here.people.accounts.remove(ben.id);
  await there.people.accounts.setPassword(ben.id, 'ben wants to stay');
  const fromHere = here.written.splice(0);
  const fromThere = there.written.splice(0);
  for (const [changes, to, origin] of [
    [fromHere, there, HERE],
    [fromThere, here, THERE],
  ] as const)
    for (const some of changes) for (const { key, value } of some) to.says(origin, key, value);
  await Promise.all([here.people.settled(), there.people.settled()]);
  const [one, other] = [here, there].map(({ people }) =>
    people.accounts.all().map(({ id, name, wanted }) => [id, name, wanted]),
  );
  t.same(one, other);
  t.same(new Set(one?.map(([, name]) => name)).size, 3, 'Anna, and two people with names of their own');
  t.notOk(
    one?.some(([id]) => id === ben.id),
    'who was removed is out',
  );
  const cleos = ['of this side', 'of that side'].map((password) => here.people.accounts.logIn('Cleo', password));
  t.same((await Promise.all(cleos)).map((cleo) => cleo?.profile).sort(), ['cleo', 'cleo-2'], 'both log in as before');
});

t.test(
  'whoever outlives a namesake keeps the name, playlists and stars; a later account gets the free name',
  async (t) => {
    const here = machine();
    const there = machine();
    const cleo = { name: 'Cleo', rank: 'member', password: PASSWORD } as const;
    const first = await here.people.accounts.add(cleo);
    await there.people.accounts.add({ ...cleo, name: 'Anna' });
    await there.people.accounts.add({ ...cleo, name: 'cleo' });
    await heal(there, here, THERE);
    const shown = () =>
      here.people.accounts
        .all()
        .map(({ name, profile, wanted }) => [profile, name, wanted])
        .sort();
    const second = ['cleo-2', 'cleo-2', 'cleo'];
    t.same(shown(), [['anna', 'Anna', undefined], ['cleo', 'Cleo', undefined], second]);
    await here.people.accounts.remove(first.id);
    await here.people.settled();
    t.same(shown(), [['anna', 'Anna', undefined], second]);
    t.equal((await here.people.accounts.add(cleo)).profile, 'cleo');
    t.same(
      shown().map(([, name]) => name),
      ['Anna', 'Cleo', 'cleo-2'],
    );
  },
);

t.test('two people may both have the longest name there is', async (t) => {
  const here = machine();
  const there = machine();
  for (const letter of ['a', '😀', 'İ']) {
    const length = 32 / letter.toLowerCase().length;
    const longest = { name: letter.repeat(length), rank: 'member', password: PASSWORD } as const;
    await here.people.accounts.add(longest);
    await there.people.accounts.add(longest);
  }
  await heal(there, here, THERE);
  const names = here.people.accounts.all().map(({ profile }) => profile);
  t.equal(new Set(names).size, 6);
});

t.test('who gives out names keeps two machines from giving one name in the same moment', async (t) => {
  const taken = new Map<string, string>();
  const takeName = async (name: string, account: string): Promise<string> => {
    taken.set(name, taken.get(name) ?? account);
    return taken.get(name) as string;
  };
  const here = machine({ takeName });
  const there = machine({ takeName });
  const anna = { name: 'Anna', rank: 'member', password: PASSWORD } as const;
  const both = await Promise.allSettled([here, there].map(({ people }) => people.accounts.add(anna)));
  t.same(both.map(({ status }) => status).sort(), ['fulfilled', 'rejected']);
  const [winner, loser] = both[0]?.status === 'fulfilled' ? [here, there] : [there, here];
  await winner.people.accounts.remove(winner.people.accounts.all()[0]?.id as AccountId);
  await heal(winner, loser, THERE);
  t.equal((await loser.people.accounts.add(anna)).name, 'Anna', 'whose account was removed can have another at once');
});

t.test('a guest whose account ended gets another one of the same name', async (t) => {
  const { people } = machine();
  const tom = { name: 'Tom', rank: 'guest', password: PASSWORD } as const;
  await people.accounts.add({ ...tom, endsAt: 5 });
  t.equal((await people.accounts.add(tom)).name, 'Tom');
  t.ok(await people.accounts.logIn('tom', PASSWORD));
});

t.test('an open network shows no accounts, whatever a neighbour wrote there', async (t) => {
  const here = machine();
  const there = machine({ open: true });
  await here.people.accounts.add({ name: 'Anna', rank: 'owner', password: PASSWORD });
  await heal(here, there, HERE);
  t.same([there.people.accounts.all(), there.people.profiles.all().length], [[], 1]);
  await t.rejects(logins().logIn(there.people, 'Anna', PASSWORD), { code: 'FORBIDDEN' });
});

t.test('each music app has a password of its own, which ends alone and with the key', async (t) => {
  const { people } = machine();
  const anna = await people.accounts.add({ name: 'Anna', rank: 'member', password: PASSWORD });
  const who = logins();
  const password = await who.addApp(people, anna.id, 'Phone');
  await who.addApp(people, anna.id, 'Car');
  await people.settled();
  const phone = who.apps(people).find((app) => app.password === password);
  t.equal(phone?.account.name, 'Anna');
  t.equal(who.apps(people).length, 2);
  t.same(logins().apps(people), [], 'with another key none counts');
  await people.accounts.removeApp(anna.id, phone?.app as NonNullable<typeof phone>['app']);
  await people.settled();
  t.same(
    people.accounts.apps(anna.id).map(({ label }) => label),
    ['Car'],
  );
});
