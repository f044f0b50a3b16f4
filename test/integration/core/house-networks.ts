// What people made while their network is closed, joined and opened: whole peers in this process, on the loopback interface.
import t, { type Test } from 'tap';
import type { PlaylistId } from '../../../lib/ids.ts';
import type { PeerOptions } from '../../../peer/core/options.ts';
import type { Peer } from '../../../peer/peer.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { PROGRAM, quickly } from '../../fixtures/command.ts';
import { TESTS_AT_ONCE } from '../../fixtures/concurrency.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { FIRST, releasedMissing, releasedProgram, runReleased, startProgram } from '../../fixtures/released.ts';
import { GROUP, home, type Home, networkOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

t.jobs = TESTS_AT_ONCE;

const start = (t: Test, home: Home, options: Partial<PeerOptions> = {}): Promise<Peer> =>
  settledPeer(t, home, { roles: [], ...options });
const make = async (peer: Peer, name: string, profile = 'Nora'): Promise<PlaylistId> =>
  (await peer.core.people(({ playlists }) => playlists.create(profileNamed(profile), { name }))).id;
const listsOf = async (peer: Peer): Promise<string> =>
  (await peer.core.people(({ playlists }) => playlists.all()))
    .map(({ name }) => name)
    .sort()
    .join();
const shows = (peer: Peer, ...names: string[]): Promise<unknown> =>
  until(
    `${peer.core.name} shows ${names.join(' and ')}`,
    () => listsOf(peer),
    (lists) => lists === [...names].sort().join(),
  );
const codeOf = async (peer: Peer): Promise<string> => (await peer.core.network.show()).code as string;

t.test(
  'a house closes its network, is joined and opened again machine by machine, and everybody sees everything all the time',
  async (t) => {
    const one = await home(t);
    const two = await home(t);
    const a = await start(t, one, { name: 'a' });
    const b = await start(t, two, { name: 'b' });
    const gone = await make(a, 'Gone');
    await make(b, 'Road', 'Ben');
    await Promise.all([a, b].map((peer) => shows(peer, 'Gone', 'Road')));
    const { id } = await a.core.network.show();

    await b.stop();
    await a.core.people(({ playlists }) => playlists.delete(gone));
    await make(a, 'Mix');
    const closed = await a.core.network.close({ newKey: false });
    t.match(closed, { open: false, id, came: { playlists: 2, people: 2 }, stayed: undefined });
    t.equal(await listsOf(a), 'Mix,Road');

    const again = await start(t, two, { name: 'b' });
    await make(again, 'Alone');
    t.equal(await listsOf(again), 'Alone,Gone,Road', 'who was away knows nothing of it');
    await again.core.network.join(await codeOf(a));
    await Promise.all([a, again].map((peer) => shows(peer, 'Alone', 'Mix', 'Road')));
    await until(
      'it says what came along',
      () => again.core.network.show(),
      ({ came }) => came?.playlists === 3,
    );

    for (const peer of [again, a]) {
      t.match(await peer.core.network.open(), { open: true, id, came: { playlists: 3 } });
      t.equal(await listsOf(peer), 'Alone,Mix,Road');
    }
    await until(
      'they are one network',
      () => a.core.status(),
      ({ members, network }) => network.apart?.length === 0 && members.some(({ inSync }) => inSync),
    );
  },
);

t.test('who joins while the others are off, and makes things, is one with them as soon as they meet', async (t) => {
  const one = await home(t);
  const a = await start(t, one, { name: 'a' });
  await make(a, 'Mix');
  const networkKey = (await a.core.network.close({ newKey: false })).code as string;
  await a.stop();
  const b = await start(t, await home(t), { name: 'b', networkKey });
  await make(b, 'Alone');
  const c = await start(t, await home(t), { name: 'c', networkKey });
  await shows(c, 'Alone');
  const again = await start(t, one, { name: 'a' });
  await Promise.all([again, b, c].map((peer) => shows(peer, 'Alone', 'Mix')));
  t.equal(new Set(await Promise.all([again, b, c].map(async (peer) => (await peer.core.network.show()).id))).size, 1);
});

t.test(
  'a machine that had things of its own before it joined is one with the house again when both have opened',
  async (t) => {
    const moved: object[] = [];
    const a = await start(t, await home(t), {
      name: 'a',
      log: (event, facts) => event === 'moved' && moved.push(facts),
    });
    await make(a, 'Mix');
    const code = (await a.core.network.close({ newKey: false })).code as string;
    const b = await start(t, await home(t), { name: 'b' });
    await make(b, 'Own');
    await b.core.network.join(code);
    await shows(b, 'Mix');
    await b.core.network.open();
    await until(
      'the one left behind knows where the other is',
      () => moved,
      ({ length }) => length > 0,
    );
    t.same(moved, [{ peer: b.core.id, name: 'b', open: true }]);
    await a.core.network.open();
    await Promise.all([a, b].map((peer) => shows(peer, 'Mix', 'Own')));
  },
);

t.test(
  'a guest goes back to its own network and takes nothing there, nor anything along but when a person says so',
  async (t) => {
    const guest = await start(t, await home(t), { name: 'guest' });
    const friend = await start(t, await home(t), { name: 'friend', networkKey: 'four candles and a fork handle' });
    await make(guest, 'Home');
    await make(friend, 'Party');
    const code = await codeOf(friend);
    await guest.core.network.join(code);
    await shows(guest, 'Party');
    const own = await guest.core.network.open();
    t.match(
      [await listsOf(guest), own.came, own.stayed],
      ['Home', undefined, { playlists: 1 }],
      'and says that there is more',
    );
    await guest.core.network.join(code);
    await shows(guest, 'Party');
    t.match(await guest.core.network.join(undefined, { bring: true }), { came: { playlists: 1 } });
    await Promise.all([guest, friend].map((peer) => shows(peer, 'Home', 'Party')));
  },
);

t.test("a guest whose own house is closed publishes nothing of their friends', and finds the way back", async (t) => {
  const guest = await start(t, await home(t), { name: 'guest' });
  await make(guest, 'Diary');
  const own = (await guest.core.network.close({ newKey: false })).code as string;
  const friend = await start(t, await home(t), { name: 'friend', networkKey: 'four candles and a fork handle' });
  await make(friend, 'Party');
  await guest.core.network.join(await codeOf(friend));
  await shows(guest, 'Party');
  t.match(await guest.core.network.open(), { open: true, came: undefined, stayed: { playlists: 1 } });
  t.equal(await listsOf(guest), '');
  t.match(await guest.core.network.back(), { open: false });
  await shows(guest, 'Party');
  await guest.core.network.join(own);
  await shows(guest, 'Diary');
  await t.rejects((await start(t, await home(t), { name: 'new' })).core.network.back(), { code: 'NOT_FOUND' });
});

t.test(
  'a house takes everything along to a passphrase, back into the open, and in again by its old code',
  async (t) => {
    const a = await start(t, await home(t), { name: 'a' });
    const b = await start(t, await home(t), { name: 'b' });
    await make(a, 'Mix');
    await shows(b, 'Mix');
    const passphrase = 'a lantern in the kitchen window';
    t.match(await a.core.network.close({ newKey: false, passphrase }), { open: false, came: { playlists: 1 } });
    const code = await codeOf(a);
    await b.core.network.join(passphrase);
    await make(b, 'Inside');
    await Promise.all([a, b].map((peer) => shows(peer, 'Inside', 'Mix')));
    for (const peer of [b, a]) await peer.core.network.open();
    await Promise.all([a, b].map((peer) => shows(peer, 'Inside', 'Mix')));
    t.match(await a.core.network.join(code), { open: false, came: { playlists: 2 } });
    await shows(a, 'Inside', 'Mix');
  },
);

t.test(
  'a network that was closed with the first version is whole again after the update',
  { skip: releasedMissing() },
  async (t) => {
    const one = await home(t);
    const options = ['--network', networkOf(t), '--group', `${GROUP.host}:${GROUP.port}`, '--cache', '0'];
    const released = releasedProgram(FIRST);
    const before = await startProgram(t, released, [one.music, '--data', one.data, ...options]);
    const sayBefore = (...words: string[]): Promise<string> => runReleased(...words, '--data', one.data);
    const say = async (...words: string[]): Promise<string> => (await quickly(...words, '--data', one.data)).stdout;
    await sayBefore('playlist', 'create', 'Evening');
    await sayBefore('network', 'close');
    t.notMatch(await sayBefore('playlist', 'list'), /Evening/, 'it vanished');
    await sayBefore('playlist', 'create', 'Morning');
    await before.stop();
    const after = await startProgram(t, PROGRAM, [one.music, '--data', one.data, ...options]);
    t.match(await say('playlist', 'list'), /Evening[^]*Morning/);
    await say('playlist', 'delete', 'Evening');
    await after.stop();
    await startProgram(t, PROGRAM, [one.music, '--data', one.data, ...options]);
    t.notMatch(await say('playlist', 'list'), /Evening/, 'once');
  },
);
