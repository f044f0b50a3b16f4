// Moving a computer between two open houses of the same name, which stay separate.
import t from 'tap';
import { computer, protectedSongs } from '../../fixtures/computer.ts';
import { settled } from '../../fixtures/settled.ts';
import { inTerminal, terminalMissing } from '../../fixtures/clients/terminal.ts';
import { contentsOf, laptopFromFriend, seesOtherHouse } from '../../fixtures/houses/two-houses.ts';

const AT_HOME = { people: ['Ben'], playlists: ['desk'], songs: ['desk', 'laptop'] };
const WITH_ANNA = { ...AT_HOME, people: ['Anna', 'Ben'], playlists: ['desk', 'laptop'] };
const AT_FRIEND = { people: ['Anna', 'Fay'], playlists: ['friend', 'laptop'], songs: ['friend', 'laptop'] };

t.test('a computer enters with its music alone, and can go back and forth', async (t) => {
  const { desk, friend, id, laptop: first } = await laptopFromFriend(t);
  // Only the friend's house is there to be adopted.
  await desk.peer.stop();
  t.match(await first.run('house', 'join', id, '--alone'), { code: 0, stdout: /None of its.*Left behind/s });
  await first.peer.stop();
  const laptop = await computer(t, 'laptop', first);
  t.same(...(await seesOtherHouse(laptop)));
  const again = await computer(t, 'desk', desk);
  await settled(again, laptop);
  t.strictSame([await contentsOf(again), await contentsOf(friend)], [AT_HOME, AT_FRIEND]);

  await laptop.run('house', 'back');
  await settled(friend, laptop);
  await seesOtherHouse(laptop);
  t.strictSame(await contentsOf(laptop), AT_FRIEND);
  await again.peer.stop();
  await laptop.api.post('network/join', { code: id, alone: true });
  t.strictSame(await contentsOf(laptop), AT_HOME, 'it has kept its data of both houses');
  t.match(await laptop.api.post('network/close', {}), { joining: [{ name: 'desk' }] });
  await laptop.api.post('network/open', {});
  await seesOtherHouse(laptop);
  t.strictSame([await contentsOf(laptop), await contentsOf(friend)], [AT_HOME, AT_FRIEND], 'it opens its own house');
});

t.test('only the named person comes along, and a forgotten computer gets nothing on a visit', async (t) => {
  const { desk, friend, id, laptop } = await laptopFromFriend(t);
  await protectedSongs(laptop, 2);
  await desk.api.post('stars', { profile: 'Anna', starred: true, songs: [(await desk.api.get('songs')).songs[0].id] });
  await friend.peer.stop();
  await laptop.api.post('forget', { peer: friend.peer.core.id });
  const join = (code: string, name: string) =>
    laptop.run('house', 'join', code, '--alone', '--bring', '--profile', name);
  t.match(await join(id, 'Ana'), { code: 4 });
  t.match(await join('0'.repeat(32), 'Anna'), { code: 4 }, 'a mistyped ID is no passphrase');
  t.match(await join(id, 'Anna'), { code: 0 });
  const visitor = await computer(t, 'friend', friend);
  await seesOtherHouse(visitor);
  await settled(desk, laptop);
  t.strictSame([await contentsOf(desk), await contentsOf(visitor)], [WITH_ANNA, AT_FRIEND]);
});

t.test(
  'a terminal lists what a merge would bring, and asks whose data comes alone',
  { skip: terminalMissing },
  async (t) => {
    const { desk, id, laptop } = await laptopFromFriend(t);
    t.match(
      await inTerminal(t, laptop.data, `house join ${id}`, ''),
      /along: laptop, friend\s.*of: Anna, Fay.*--alone.*nothing was changed/s,
    );
    const { people } = await laptop.peer.core.session();
    const answers = people.profiles.all().map(({ name }) => (name === 'Anna' ? 'y' : ''));
    t.match(await inTerminal(t, laptop.data, `house join ${id} --alone`, ...answers), /Bring Fay's.*Copied/s);
    await settled(desk, laptop);
    t.strictSame(await contentsOf(desk), WITH_ANNA);
  },
);
