// The profile that commands use, other people's playlists, and edited genres.
import t from 'tap';
import { addPeople } from '../../fixtures/private-house.ts';
import { commandHouse } from '../../fixtures/houses/command-house.ts';
import { quickly } from '../../fixtures/command.ts';
import { until } from '../../lab/until.ts';

t.test('the profile is remembered, and --profile overrides it once', async (t) => {
  const { run, attempt } = await commandHouse(t);
  t.match(JSON.parse(await run('profile', '--json')), { remembered: false });
  await run('like', 'alpha', '--profile', 'Ben');
  t.equal(await run('profile', 'Anna', 'Lee'), 'Commands act as Anna Lee\n');
  t.equal((await attempt('like', 'beta')).stderr, '', 'a chosen profile needs no note');
  t.match(await run('likes', '--profile', 'anna lee'), /Beta/);
  t.notMatch(await run('likes', '--profile', 'Ben'), /Beta/);
  t.match(await attempt('profile', ' '), { code: 2 });
  t.same(JSON.parse(await run('profile', '--json')), { name: 'Anna Lee', remembered: true });
  t.match(await quickly('profile', 'Ida', '--data', `${t.testdir()}/new`), { code: 0 }, 'without a peer');
});

t.test("someone else's playlist is found by a unique name, as far as its owner allows", async (t) => {
  const { peer, run, attempt } = await commandHouse(t);
  const anna = (...args: string[]): Promise<string> => run('playlist', ...args, '--profile', 'Anna');
  await run('profile', 'Ben');
  await anna('create', 'Road trip');
  await anna('create', 'Unheard', '--rule', 'never played');
  await run('playlist', 'add', 'Road', 'trip', 'beta');
  t.match(await run('playlist', 'show', 'road', 'trip'), /Beta/);
  t.match(await run('playlist', 'show', 'unheard'), /Beta/);
  t.match(await attempt('playlist', 'delete', 'road trip'), { code: 4, stderr: /add --profile 'Anna'/ });

  await anna('create', 'Mix');
  await run('playlist', 'create', 'Mix', '--profile', 'Ida');
  t.match(await attempt('playlist', 'show', 'mix'), { code: 4, stderr: /(?=.*'Anna')(?=.*'Ida')/ });
  await run('playlist', 'create', 'Mix');
  t.match(JSON.parse(await run('playlist', 'show', 'mix', '--json')), { owner: 'Ben' }, 'his own comes first');

  await peer.core.network.close({ newKey: false });
  await addPeople(peer, { Anna: 'member', Ben: 'member' });
  await anna('visibility', 'Road trip', 'visible');
  await run('playlist', 'show', 'road trip');
  t.match(await attempt('playlist', 'add', 'road trip', 'alpha'), { code: 4 });
  t.match(await attempt('playlist', 'rename', 'road trip', 'Mine'), { code: 4 });
  await anna('visibility', 'Road trip', 'private');
  for (const name of ['road trip', 'unheard']) {
    const { code, stderr } = await attempt('playlist', 'show', name);
    t.equal(code, 4);
    t.notMatch(stderr, /Anna/, 'the error does not reveal the playlist');
  }
});

t.test('edit --genre changes the genre until it is undone', async (t) => {
  const { run, attempt } = await commandHouse(t);
  const genres = async (): Promise<string> => (await attempt('genres')).stdout;
  t.match(await run('edit', 'beta', '--genre', 'Sea', 'Shanty'), /genre Sea Shanty/);
  await until('the genre is listed', genres, (text) => text.includes('Sea Shanty'));
  t.match(await run('edit'), /Beta: genre Sea Shanty/);
  await run('edit', 'beta', '--undo');
  await until('the genre is gone', genres, (text) => !text.includes('Sea Shanty'));
});
