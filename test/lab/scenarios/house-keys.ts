// A house gives its network a key, and takes it away again, machine by machine; one of them still runs release 0.10. What
// people made is there before, all the time, and afterwards, and what they deleted is not.
import { skip } from '../world.ts'; // first: it runs this file again in a world of its own
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { TENTH, releasedMissing, releasedProgram } from '../../fixtures/released.ts';
import { Api } from '../api.ts';
import { type Host, Lab } from '../lab.ts';
import { generate, musicFolder } from '../music.ts';
import { meet } from '../network.ts';
import { command, dataOf, NO_COPIES, type Peer, programMissing, startPeer } from '../peers.ts';
import { until } from '../until.ts';
import { sameDigest, type View, viewOf } from '../views.ts';

const PROFILES = ['ana', 'ben'];

t.test('a house closes and opens its network', { skip: skip || programMissing() || releasedMissing() }, async (t) => {
  const lab = await Lab.create({ name: 'house-keys', hosts: 3 });
  t.teardown(() => lab.close());
  const [attic, hall, cellar] = lab.hosts as [Host, Host, Host];
  generate(lab.hosts, { each: 2, soundBytes: 2_000 });
  const start = (host: Host, program?: string): Promise<Peer> =>
    startPeer(host, { folders: [musicFolder(host)], args: NO_COPIES, ...(program !== undefined && { program }) });
  const peers = (await Promise.all([start(attic), start(hall), start(cellar, releasedProgram(TENTH))])) as [
    Peer,
    Peer,
    Peer,
  ];
  // a closed network answers the owner alone
  const apis = (await Promise.all(
    lab.hosts.map(async (host) =>
      (await Api.open(host)).asOwner(readFileSync(join(dataOf(host), 'token'), 'utf8').trim()),
    ),
  )) as [Api, Api, Api];
  const [first, second, old] = apis;

  const say = async (t: Test, peer: Peer, ...words: string[]): Promise<string> => {
    const { code, stdout, stderr } = await command(peer, ['house', ...words]);
    t.equal(code, 0, stderr);
    t.comment(`house ${words[0]} on ${peer.name}:\n${stdout}`);
    return stdout;
  };
  /** The machine is left behind by the first one, and says where that one is. */
  const tellsOfMove = async (t: Test, peer: Peer, { open }: { readonly open: boolean }): Promise<void> => {
    const isIt = (line: string): boolean => line.includes('"event":"moved"') && line.includes(`"open":${open}`);
    const line = await peer.process.line(isIt, { what: 'word of the move' });
    t.match(JSON.parse(line), { peer: peers[0].id, name: peers[0].name });
  };
  const everywhere = async (t: Test): Promise<View> => {
    await meet(peers);
    await sameDigest(apis);
    const [view, ...others] = (await Promise.all(apis.map((api) => viewOf(api, PROFILES)))) as [View, View, View];
    for (const other of others) t.same(other, view, 'all show the same');
    return view;
  };
  const make = (api: Api, profile: string, name: string): Promise<{ readonly id: string }> =>
    api.post('/api/playlists', { profile, name, songs: [] });

  await meet(peers);
  const { value: songs } = await until(
    'all songs are known',
    () => first.songs(),
    ({ length }) => length === 6,
  );
  const list = await first.post<{ readonly id: string }>('/api/playlists', {
    profile: 'ana',
    name: 'Evening',
    songs,
  });
  await make(old, 'ben', 'Morning');
  const regretted = await make(old, 'ben', 'Regretted');
  await second.post('/api/stars', { profile: 'ben', songs: songs.slice(0, 3), starred: true });
  const before = await everywhere(t);
  t.same([before.playlists.length, before.stars['ben']?.length], [3, 3]);

  await t.test('it is closed: nothing has vanished, and the command says what came along', async (t) => {
    t.match(await say(t, peers[0], 'close'), /Copied 3 playlists and 3 likes by 2 people from the previous house/);
    t.same(await viewOf(first, PROFILES), before);
    await tellsOfMove(t, peers[1], { open: false });
  });

  await t.test('the others follow, also the one of 0.10', async (t) => {
    // what is made outside meanwhile comes along with its machine
    await make(second, 'ana', 'Late');
    await first.post(`/api/playlists/${regretted.id}/delete`, {});
    const { code } = await first.get<{ readonly code: string }>('/api/network');
    t.match(await say(t, peers[1], 'join', code), /Connected to h1[^]*Copied .* from the previous house/);
    await say(t, peers[2], 'join', code);
    const inside = await everywhere(t);
    t.same(
      inside.playlists.map(({ name }) => name).sort(),
      ['Evening', 'Late', 'Morning'],
      'what was deleted inside is revived by nobody',
    );
    t.same(
      inside.playlists.find(({ id }) => id === list.id),
      before.playlists.find(({ id }) => id === list.id),
    );
    t.same(inside.stars, before.stars);
  });

  await t.test('they open it one by one', async (t) => {
    const inside = await viewOf(first, PROFILES);
    for (const [i, peer] of peers.entries()) {
      await say(t, peer, 'open');
      if (i === 0) await tellsOfMove(t, peers[1], { open: true });
      t.same(await viewOf(apis[i] as Api, PROFILES), inside, `${peer.name} shows all of it at once`);
    }
    t.same(await everywhere(t), inside);
    t.same((await first.status()).network.apart, []);
  });

  await t.test('the last machine is updated, and shows the same', async (t) => {
    const inside = await viewOf(first, PROFILES);
    await peers[2].process.kill('SIGKILL');
    peers[2] = await start(cellar);
    t.same(await everywhere(t), inside);
    t.notMatch(await say(t, peers[2], 'show'), /another house/);
  });
});
