// The rules for who sees private data, on user data in memory. http/privacy.ts checks that the routes apply them.
import t, { type Test } from 'tap';
import { contentId, type SongId } from '../../../lib/ids.ts';
import { archiveOf } from '../../../peer/recommendations/sittings.ts';
import { CooccurrenceModel } from '../../../peer/recommendations/cooccurrence-model.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { Viewer } from '../../../peer/user-data/viewer.ts';
import { peopleInMemory } from '../../fixtures/parts/people.ts';

const anna = profileNamed('Anna');
const ben = profileNamed('Ben');
const heron = contentId<SongId>('heron');
const punt = contentId<SongId>('punt');

async function household(t: Test) {
  const { people } = peopleInMemory({ knowsSong: () => true, onError: (error) => t.error(error) });
  await people.accounts.add({ name: 'Ben', rank: 'owner', password: 'seven red boats' });
  const everyone = () => ({
    anna: new Viewer(people, { kind: 'member', profile: anna.profile }),
    ben: new Viewer(people, { kind: 'member', profile: ben.profile }),
    guest: new Viewer(people, { kind: 'guest', profile: undefined }),
  });
  const who = async (may: (viewer: Viewer) => boolean): Promise<string[]> => {
    await people.settled();
    return Object.entries(everyone()).flatMap(([name, viewer]) => (may(viewer) ? name : []));
  };
  return { people, who };
}

t.test('only its owner sees a private playlist', async (t) => {
  const { people, who } = await household(t);
  const { id } = await people.playlists.create(anna, { name: 'Surprise', visibility: 'visible' });
  const viewers = (): Promise<string[]> => who((viewer) => viewer.playlists().length > 0);
  t.strictSame(await viewers(), ['anna', 'ben', 'guest']);
  await people.playlists.changeDetails(id, { visibility: 'private' });
  t.strictSame(await viewers(), ['anna']);
});

t.test('only the listener sees private listening', async (t) => {
  const { people, who } = await household(t);
  const viewers = (): Promise<string[]> => who((viewer) => viewer.seesListeningOf('Anna'));
  t.strictSame(await viewers(), ['anna', 'ben']);
  await people.privacy.setListeningPrivate(anna, true);
  t.strictSame(await viewers(), ['anna']);
});

t.test('members and guests see no events of an undeclared kind, or with an unreadable key', async (t) => {
  const { people, who } = await household(t);
  const viewers = (kind: string, parts = {}): Promise<string[]> =>
    who((viewer) => viewer.seesEvent({ kind, ...parts }));
  t.strictSame(await viewers('diary', { profile: anna.profile }), []);
  for (const kind of ['playlist', 'item', 'star']) t.strictSame(await viewers(kind), [], kind);
  for (const kind of ['election', 'handover', 'forget', 'setting', 'correction', 'profile', 'account'])
    t.strictSame(await viewers(kind), ['anna', 'ben', 'guest'], kind);
  t.ok(new Viewer(people, { kind: 'unrestricted' }).seesEvent({ kind: 'diary' }));
});

t.test("private plays are left out of the household's play counts", async (t) => {
  const { people } = await household(t);
  for (const listener of [anna, ben]) await people.plays.played(listener, heron, { listenedMs: 60_000 });
  await people.settled();
  t.equal(people.plays.times().get(heron), 2);
  await people.privacy.setListeningPrivate(anna, true);
  await people.settled();
  t.equal(people.plays.times().get(heron), 1);
});

t.test("private likes and playlists don't shape recommendations", async (t) => {
  const { people } = await household(t);
  const links = async (): Promise<string[]> => {
    const model = new CooccurrenceModel({
      people,
      fetch: async () => undefined,
      build: async (times) => archiveOf(times),
    });
    const groups = (await model.current()).with(heron).get(punt)?.groups ?? [];
    return groups.map(({ way }) => way).sort();
  };
  for (const id of [heron, punt]) await people.stars.star(anna, [{ what: 'song', id }]);
  const { id } = await people.playlists.create(anna, { name: 'Surprise', songs: [heron, punt] });
  t.strictSame(await links(), ['loved', 'playlists']);
  await people.privacy.setListeningPrivate(anna, true);
  t.strictSame(await links(), ['playlists']);
  await people.playlists.changeDetails(id, { visibility: 'private' });
  t.strictSame(await links(), []);
});
