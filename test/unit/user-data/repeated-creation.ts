// A phone that gets no response repeats a playlist change, on whichever computer it reaches next.
import t, { type Test } from 'tap';
import { contentId, type PeerId, type SongId } from '../../../lib/ids.ts';
import { TRASH_KEPT_MS } from '../../../lib/limits.ts';
import type { Profile } from '../../../peer/user-data/base/profile.ts';
import { movedId, requestedId } from '../../../peer/user-data/playlists/derived-ids.ts';
import { peopleInMemory } from '../../fixtures/parts/people.ts';

const ANNA = { profile: 'anna' as Profile, name: 'Anna' };
const PICNIC = { name: 'Picnic', clientId: contentId('picnic'), songs: [contentId<SongId>('heron')] };

async function twoComputers(t: Test) {
  const clock = { now: 1e12 };
  const open = (name: string) =>
    peopleInMemory({ self: contentId<PeerId>(name), knowsSong: () => true, wall: () => clock.now, onError: t.error });
  const attic = open('attic');
  const den = open('den');
  const sync = async (): Promise<void> => {
    den.receive(attic.store.all());
    await den.people.settled();
  };
  const created = await attic.people.playlists.create(ANNA, PICNIC);
  return { first: attic.people.playlists, second: den.people.playlists, written: den.written, created, sync, clock };
}

t.test('a repeat on another computer writes nothing after an edit, a deletion or a purge', async (t) => {
  const { first, second, written, created, sync, clock } = await twoComputers(t);
  for (const change of [
    () => first.rename(created.id, 'Beach'),
    () => first.remove(created.id, created.items),
    () => first.delete(created.id),
    async () => (clock.now += 2 * TRASH_KEPT_MS),
  ]) {
    await change();
    await sync();
    written.length = 0;
    t.strictSame(await second.create(ANNA, PICNIC), created);
    t.strictSame(written.flat(), []);
  }
  t.strictSame([second.all(), await second.recentlyDeleted()], [[], []]);
});

t.test('a repeat on a computer that has not synced doubles neither the playlist nor its songs', async (t) => {
  const { second, sync } = await twoComputers(t);
  await second.create(ANNA, PICNIC);
  await sync();
  t.strictSame(
    second.all().map(({ songs }) => songs),
    [1],
  );
});

t.test('a repeat on a computer that has not synced revives no deleted playlist', async (t) => {
  const { first, second, created, sync } = await twoComputers(t);
  await first.delete(created.id);
  await second.create(ANNA, PICNIC);
  await sync();
  t.strictSame(second.all(), []);
});

t.test('a late removal applies to an item that reaches the computer afterwards', async (t) => {
  const { first, second, created, sync } = await twoComputers(t);
  await sync();
  const { items } = await first.add(created.id, { songs: PICNIC.songs });
  await second.removeOnce(created.id, items);
  await sync();
  t.strictSame(
    second.storedItems(created.id).map(({ id }) => id),
    created.items,
  );
});

t.test('a client id still leads to its playlist after a move gives the owner another profile', async (t) => {
  const before = ANNA.profile;
  const after = 'anna b' as Profile;
  t.equal(movedId(requestedId(before, PICNIC.clientId), [before, after]), requestedId(after, PICNIC.clientId));
});
