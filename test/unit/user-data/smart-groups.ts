// Smart rules about a song's album and artists: likes, ratings and the release type.
import t from 'tap';
import { SmartLists } from '../../../peer/library/smart-lists.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { readNsp, toNsp } from '../../../peer/user-data/playlists/smart/nsp.ts';
import { decodeRules } from '../../../peer/user-data/playlists/smart/rules.ts';
import { sourcesOf } from '../../../peer/user-data/playlists/smart/sources.ts';
import { parseCondition } from '../../../peer/user-data/playlists/smart/words.ts';
import { file, libraryWith } from '../../fixtures/parts/library.ts';
import { peopleInMemory } from '../../fixtures/parts/people.ts';

const RULES = ['on a liked album', 'by a liked artist', 'album rating at least 4', 'release type is live'];
const rulesOf = (...words: string[]) => ({ all: words.map(parseCondition), order: [{ by: 'title' }] });

t.test("playlists follow their owner's likes and ratings of albums and artists", async (t) => {
  const duck = file('Duck', { title: 'Duck', album: 'Farmyard', artist: 'Aunt Flo' });
  const frog = file('Frog', { title: 'Frog', album: 'Pond', artist: 'Aunt Flo' });
  const oaths = file('Oaths', { title: 'Oaths', album: 'After Dark', artist: 'Rex Grim' });
  const library = libraryWith([
    duck,
    frog,
    { ...oaths, details: { ...oaths.details, releaseTypes: ['album', 'Live'] } },
  ]);
  const { people } = peopleInMemory({
    knowsSong: () => true,
    library: () => library,
    recordings: () => library.recordings,
    onChange: () => smartLists.changed(),
    onError: (error) => t.error(error),
  });
  const catalog = { library: async () => library };
  const smartLists = new SmartLists({ people, catalog, wall: () => 1e12, patienceMs: 60_000 });

  const ben = profileNamed('Ben');
  const lists = await Array.fromAsync(RULES, (name) => people.playlists.create(ben, { name, rules: rulesOf(name) }));
  const look = (): Promise<string[]> =>
    Array.fromAsync(lists, async ({ id }) =>
      (await smartLists.songs(id)).map((song) => library.song(song)?.tags.title).join(),
    );
  const album = { what: 'album', id: library.song(duck.song)!.album!.of.id } as const;
  const artist = { what: 'artist', id: library.song(duck.song)!.artists[0]!.of.id } as const;

  await people.stars.star(profileNamed('Anna'), [album, artist]);
  t.same(await look(), ['', '', '', 'Oaths']);

  await people.stars.star(ben, [album, artist]);
  await people.ratings.rate(ben, album, 4);
  t.same(await look(), ['Duck', 'Duck,Frog', 'Duck', 'Oaths']);

  await people.stars.unstar(ben, [artist]);
  await people.ratings.rate(ben, album, 3);
  t.same(await look(), ['Duck', '', '', 'Oaths']);
});

t.test("the likes and the rating reveal their owner's listening", async (t) => {
  t.same(
    RULES.map((words) => sourcesOf(rulesOf(words)).usesListening),
    [true, true, true, false],
  );
});

t.test("NSP files have Navidrome's names for them", async (t) => {
  const rules = decodeRules(rulesOf(...RULES));
  const text = toNsp(rules, 'Mine');
  const names = JSON.parse(text).all.flatMap((rule: object) => Object.keys(Object.values(rule)[0]));
  t.same(names, ['albumloved', 'artistloved', 'albumrating', 'releasetype']);
  t.same(readNsp(Buffer.from(text)).rules, rules);
});
