// People of a closed house: machines that join at once agree on them, their logins outlive the machine that made them, and
// two sides of a cut network agree afterwards.
import { skip } from '../world.ts'; // first: it runs this file again in a world of its own
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { Api, Refusal } from '../api.ts';
import { effort } from '../../fixtures/effort.ts';
import { Lab } from '../lab.ts';
import { musicFolder } from '../music.ts';
import { dataOf, NO_COPIES, programMissing, startPeer } from '../peers.ts';
import { until } from '../until.ts';

interface User {
  readonly id: string;
  readonly name: string;
  readonly rank: string;
}

const HOSTS = effort({ short: 3, long: 10 });
const PASSWORD = 'seven red boats';

t.test('people of a closed house', { skip: skip || programMissing() }, async (t) => {
  const lab = await Lab.create({ name: 'accounts', hosts: HOSTS });
  t.teardown(() => lab.close());
  const peers = await Promise.all(
    lab.hosts.map((host) => startPeer(host, { folders: [musicFolder(host)], args: NO_COPIES })),
  );
  const apis = await Promise.all(
    lab.hosts.map(async (host) =>
      (await Api.open(host)).asOwner(readFileSync(join(dataOf(host), 'token'), 'utf8').trim()),
    ),
  );
  const [first, ...others] = apis as [Api, ...Api[]];

  /** Waits until these machines show the same people. @returns names and ranks */
  const peopleOn = async (machines: readonly Api[], count: number): Promise<readonly string[]> => {
    const look = (api: Api): Promise<string> =>
      api
        .get<User[]>('/api/users')
        .then((users) => users.map(({ id, name, rank }) => `${name} ${rank} ${id}`).join(), String);
    const { value } = await until(
      `all show the same ${count} people`,
      () => Promise.all(machines.map(look)),
      ([one = '', ...more]) => one.split(',').length === count && more.every((other) => other === one),
    );
    return (value[0] as string).split(',').map((user) => user.replace(/ \w+$/, ''));
  };
  const add = (api: Api, name: string, rank: string, password = PASSWORD): Promise<unknown> =>
    api.post('/api/users/add', { name, rank, password });

  await t.test(
    'one machine closes the network and all others join at once: they have one owner and one list of people',
    async (t) => {
      const { code } = await first.post<{ readonly code: string }>('/api/network/close', {});
      await add(first, 'Anna', 'owner');
      // ten machines on two cores may answer too late
      const join = (api: Api): Promise<unknown> =>
        api
          .post('/api/network/join', { code })
          .catch((error: unknown) => error instanceof Refusal && Promise.reject(error));
      await Promise.all(others.map(join));
      t.same(await peopleOn(apis, 1), ['Anna owner']);
    },
  );

  const anna = await first.logIn('Anna', PASSWORD);
  for (const name of ['Ben', 'Cleo']) await add(first.withCookie(anna), name, 'member');
  const cleo = await first.logIn('cleo', PASSWORD);
  await peopleOn(apis, 3);
  const userOn = async (api: Api, cookie: string): Promise<string | undefined> =>
    (await api.withCookie(cookie).get<{ readonly user: User | null }>('/api/session')).user?.name;

  const { password: appPassword } = await first
    .withCookie(anna)
    .post<{ readonly password: string }>('/api/users/app-password', { user: 'Ben', label: 'Phone' });
  const ping = async (api: Api, p: string): Promise<string> => {
    const query = new URLSearchParams({ u: 'ben', p, c: 'test', v: '1.16.1', f: 'json' });
    const { 'subsonic-response': answer } = await api.get<{
      readonly 'subsonic-response': { readonly status: string };
    }>(`/rest/ping?${query}`);
    return answer.status;
  };
  await until(
    'all know the password of an app',
    () => Promise.all(others.map((api) => ping(api, appPassword).catch(String))),
    (answers) => answers.every((answer) => answer === 'ok'),
  );

  await t.test(
    'a login and the password of an app count on all machines while the one that made them is dead',
    async (t) => {
      await peers[0]?.process.kill('SIGKILL');
      for (const api of others) {
        t.same([await userOn(api, anna), await userOn(api, cleo)], ['Anna', 'Cleo']);
        t.same([await ping(api, appPassword), await ping(api, `${appPassword}x`)], ['ok', 'failed']);
      }
    },
  );

  await t.test(
    'two sides add one name, change one password and remove a person, and agree when they meet',
    async (t) => {
      const here = others.slice(0, others.length / 2);
      const there = others.slice(others.length / 2);
      await lab.partition(
        ...([here, there].map((side) => side.map(({ host }) => host)) as [Api['host'][], Api['host'][]]),
      );
      const sides = [here[0] as Api, there[0] as Api].map((api) => api.withCookie(anna)) as [Api, Api];
      await Promise.all(
        sides.map(async (api, i) => {
          await add(api, 'Dora', 'member');
          await api.post('/api/users/password', { user: 'Ben', password: `of side number ${i}` });
        }),
      );
      await sides[0].post('/api/users/remove', { user: 'Cleo' });
      await sides[1].post('/api/users/password', { user: 'Cleo', password: 'cleo wants to stay' });
      await lab.heal();
      t.same(await peopleOn(others, 4), ['Anna owner', 'Ben member', 'Dora member', 'Dora-2 member']);

      const isRight = (api: Api, name: string, password: string): Promise<boolean> =>
        api.logIn(name, password).then(
          () => true,
          () => false,
        );
      const rights = await Promise.all(
        sides.map((api) => Promise.all([0, 1].map((i) => isRight(api, 'Ben', `of side number ${i}`)))),
      );
      t.same(rights[0], rights[1], 'one password of Ben counts');
      t.equal(rights[0]?.filter(Boolean).length, 1);
      for (const api of sides)
        t.same(
          [await userOn(api, cleo), await isRight(api, 'Cleo', 'cleo wants to stay')],
          [undefined, false],
          'Cleo is out',
        );
    },
  );
});
