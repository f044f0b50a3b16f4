// Privacy settings that computers change while they are out of each other's reach.
import t from 'tap';
import type { Visibility } from '../../../lib/api/playlists.ts';
import { encode } from '../../../lib/codec.ts';
import type { PeerId } from '../../../lib/ids.ts';
import { newest } from '../../../peer/user-data/base/merge.ts';
import { elementsOf } from '../../../peer/user-data/base/move.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { VISIBILITY_SCALE } from '../../../peer/user-data/playlists/playlist-details.ts';
import { peopleInMemory, type PeopleInMemory } from '../../fixtures/parts/people.ts';

const ANNA = profileNamed('Anna');
const BEN = profileNamed('Ben');
const idOf = (letter: string) => letter.repeat(32) as PeerId;
const computer = (letter: string) =>
  peopleInMemory({ self: idOf(letter), knowsSong: () => true, onError: (error) => t.fail(String(error)) });

async function sync(...all: PeopleInMemory[]): Promise<void> {
  for (const to of all) for (const from of all) to.receive(from.store.all());
  for (const { people } of all) await people.settled();
}

async function house() {
  const busy = computer('a');
  const quiet = computer('b');
  const { id } = await busy.people.playlists.create(ANNA, { name: 'Diary' });
  const other = await busy.people.playlists.create(BEN, { name: 'Party' });
  await sync(busy, quiet);
  for (let i = 0; i < 20; i++) await busy.people.playlists.rename(other.id, `Party ${i}`);
  const key = `visibility/${id}`;
  const inOlderRelease = ({ store }: PeopleInMemory) => newest(store.winners(key), elementsOf)?.record ?? [];
  return {
    busy,
    quiet,
    other: other.id,
    key,
    set: ({ people }: PeopleInMemory, visibility: Visibility) => people.playlists.changeDetails(id, { visibility }),
    setInOlderRelease: (one: PeopleInMemory, letter: string, visibility: Visibility) =>
      one.says(idOf(letter), key, encode([visibility, ...inOlderRelease(one).slice(1)])),
    async synced() {
      await sync(busy, quiet);
      return [...new Set([busy, quiet].map(({ people }) => people.playlists.visibilityOf(id)))].join();
    },
  };
}

t.test('the stricter of two choices made apart wins, until someone who has seen it chooses again', async (t) => {
  const { busy, quiet, other, set, synced } = await house();
  const listening = () => [ANNA, BEN].map(({ profile }) => quiet.people.privacy.isListeningPrivate(profile));
  await set(busy, 'visible');
  await busy.people.privacy.setListeningPrivate(ANNA, false);
  await set(quiet, 'private');
  await quiet.people.privacy.setListeningPrivate(ANNA, true);
  t.equal(await synced(), 'private');
  t.strictSame(listening(), [true, false]);
  t.equal(busy.people.playlists.visibilityOf(other), 'collaborative');

  await set(busy, 'visible');
  await busy.people.privacy.setListeningPrivate(ANNA, false);
  t.equal(await synced(), 'visible');
  t.strictSame(listening(), [false, false]);
});

t.test('an older release can loosen a setting, also after a downgrade', async (t) => {
  for (const letter of ['c', 'b']) {
    const { quiet, set, setInOlderRelease, synced } = await house();
    await set(quiet, 'private');
    setInOlderRelease(quiet, letter, 'visible');
    t.equal(await synced(), 'visible');
  }
});

t.test('in existing data the last write wins', async (t) => {
  const { busy, quiet, setInOlderRelease, synced } = await house();
  setInOlderRelease(quiet, 'b', 'private');
  setInOlderRelease(busy, 'a', 'collaborative');
  t.equal(await synced(), 'collaborative');
});

t.test('a winner that release 0.9 wrote again does not undo a choice made meanwhile', async (t) => {
  const { busy, quiet, key, set, setInOlderRelease, synced } = await house();
  await set(busy, 'visible');
  const { lamport, value } = busy.store.winners(key)[0]!;
  setInOlderRelease(quiet, 'c', 'private');
  t.equal(await synced(), 'private');

  // The value shows the winner, and its choice keeps the level and the time that it had.
  const [, note, choice] = elementsOf(value!);
  const [author, , level, , seen] = choice as unknown[];
  const shownLevel = VISIBILITY_SCALE.indexOf('private');
  busy.says(idOf('a'), key, encode(['private', note, [author, shownLevel, level, lamport, seen]]));
  await set(quiet, 'collaborative');
  t.equal(await synced(), 'collaborative');
});
