// Tests the lists of one computer's music in a house of three.
import t from 'tap';
import { type Computer, computer, protectedSongs } from '../../fixtures/computer.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { settled } from '../../fixtures/settled.ts';
import { replaceComputer, twoCollections } from '../../fixtures/houses/two-collections.ts';

const namesOf = (items: readonly { name?: string; title?: string }[]): unknown[] =>
  items.map(({ name, title }) => name ?? title).sort();

async function listsOn({ api }: Computer, owner: Computer): Promise<object> {
  const filter = `computer=${owner.peer.core.id}`;
  return {
    albums: namesOf((await api.get(`albums?${filter}`)).albums),
    random: namesOf((await api.get(`albums?order=random&${filter}`)).albums),
    artists: namesOf((await api.get(`artists?${filter}`)).artists),
    songs: namesOf((await api.get(`songs?${filter}`)).songs),
    queued: (await api.get(`songs/ids?order=added&${filter}`)).total,
  };
}

const listsOf = (...albums: string[]): object => ({
  albums,
  random: albums,
  artists: albums.map((album) => `${album} Band`),
  songs: albums.flatMap((album) => [`${album} one`, `${album} two`]),
  queued: 2 * albums.length,
});

async function switchOff({ peer }: Computer, witness: Computer): Promise<void> {
  await peer.stop();
  await eventually(async () => (await witness.peer.core.session()).members.isOnline(peer.core.id), false);
}

t.test('filtered lists stay the same after copying, switching off and replacing a computer', async (t) => {
  const { desk, laptop } = await twoCollections(t, 1);
  const hall = await computer(t, 'hall');
  await eventually(async () => (await hall.api.get('songs')).total, 6);
  await settled(desk.peer, laptop.peer, hall.peer);
  const check = async (when: string, ...viewers: Computer[]): Promise<void> => {
    for (const viewer of viewers) {
      const lists = await Promise.all([desk, laptop, hall].map((owner) => listsOn(viewer, owner)));
      t.strictSame(lists, [listsOf('Both', 'Waltz'), listsOf('Both', 'Punk'), listsOf()], when);
    }
  };
  const printed = async (list: string, name: string): Promise<unknown> =>
    namesOf(JSON.parse((await hall.run(list, '--computer', name, '--json')).stdout));
  await check('at first', desk, laptop);
  await desk.api.post('network/set', { copies: 3 });
  await settled(desk.peer, laptop.peer, hall.peer);
  await protectedSongs(hall, 6);
  await check('after copying', desk, laptop, hall);
  await switchOff(laptop, desk);
  await check('while the laptop is off', desk, hall);
  t.strictSame(await printed('albums', 'laptop'), ['Both', 'Punk']);
  t.strictSame(await printed('artists', 'desk'), ['Both Band', 'Waltz Band']);
  t.match(await hall.run('albums', '--computer', 'shed'), { code: 4, stderr: /choose from/ });

  const fresh = await replaceComputer(t, laptop, [desk, hall]);
  await check('after replacing it', desk, hall, fresh);
  await fresh.peer.core.forget(laptop.peer.core.id);
  await check('after forgetting it again', fresh);

  await switchOff(fresh, desk);
  const newest = await computer(t, 'newest');
  await eventually(async () => (await newest.api.get('replacement'))?.name, 'fresh');
  await settled(desk.peer, hall.peer, newest.peer);
  t.match(await newest.run('restore', '--computer', 'fresh', '--to', newest.music, '--original-names'), { code: 0 });
  await eventually(async () => (await newest.peer.core.session()).catalog.counts.ownSongs, 4);
  t.match(await newest.run('forget', 'fresh'), { code: 0 });
  await settled(desk.peer, hall.peer, newest.peer);
  await check('after replacing its replacement with commands', hall, newest);

  await switchOff(desk, hall);
  await hall.peer.core.forget(desk.peer.core.id);
  t.strictSame(await listsOn(hall, desk), listsOf('Both', 'Punk', 'Waltz'), 'a forgotten computer is ignored');
  t.match(await hall.run('albums', '--computer', 'desk'), { code: 4, stderr: /was forgotten/ });
});
