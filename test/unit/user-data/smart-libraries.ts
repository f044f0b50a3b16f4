// Smart playlists follow changes of their owner's limit, and of the libraries that a song is in.
import t, { type Test } from 'tap';
import type { PlaylistId } from '../../../lib/ids.ts';
import type { FileDescription } from '../../../lib/music/song.ts';
import { LIBRARY_FILES, LIBRARY_FILES_KEY } from '../../../lib/protocol/folder-registers.ts';
import type { Operation } from '../../../lib/protocol/operation.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { parseCondition } from '../../../peer/user-data/playlists/smart/words.ts';
import { SmartLists } from '../../../peer/library/smart-lists.ts';
import { VisibleChanges } from '../../../peer/user-data/visible-changes.ts';
import { file, libraryWith, putFiles } from '../../fixtures/parts/library.ts';
import { HERE, peopleInMemory } from '../../fixtures/parts/people.ts';

const ben = profileNamed('Ben');
const duck = file('Duck', { title: 'Duck', album: 'Farmyard', artist: 'Aunt Flo' });
const frog = file('Frog', { title: 'Frog', album: 'Farmyard', artist: 'Aunt Flo' });
const oaths = file('Oaths', { title: 'Oaths', album: 'After Dark', artist: 'Rex Grim' });

function house(t: Test, files: readonly FileDescription[], patienceMs = 60_000) {
  const library = libraryWith(files);
  const { people } = peopleInMemory({
    knowsSong: () => true,
    recordings: () => library.recordings,
    onChange: () => smartLists.changed(),
    onError: (error) => t.error(error),
  });
  const catalog = { library: async () => library };
  const smartLists = new SmartLists({ people, catalog, wall: () => 1e12, patienceMs });

  const putInKids = (...some: FileDescription[]): void => {
    const key = LIBRARY_FILES_KEY.of({ directory: '0'.repeat(16), piece: '0' });
    const value = some.length > 0 ? LIBRARY_FILES.encode({ name: 'Kids', files: some }) : null;
    library.putLibraryFiles({ origin: HERE, key, value } as Operation);
    Array.from(library.regroup());
    smartLists.changed();
  };
  const create = async (words: string, limit?: object): Promise<PlaylistId> => {
    const rules = { all: [parseCondition(words)], order: [{ by: 'title' }], ...(limit && { limit }) };
    return (await people.playlists.create(ben, { name: words, rules })).id;
  };
  const titlesIn = async (id: PlaylistId): Promise<string> =>
    (await smartLists.songs(id)).map((song) => library.song(song)?.tags.title).join();
  return { library, people, catalog, smartLists, putInKids, create, titlesIn };
}

t.test('a library rule follows songs in and out, and a library that ends and returns', async (t) => {
  const { putInKids, create, titlesIn } = house(t, [duck, frog, oaths]);
  const lists = [await create('library is kids'), await create('library is not Kids')];
  const look = (): Promise<string[]> => Promise.all(lists.map(titlesIn));

  putInKids(duck, frog);
  t.same(await look(), ['Duck,Frog', 'Oaths']);
  putInKids(frog);
  t.same(await look(), ['Frog', 'Duck,Oaths']);
  putInKids();
  t.same(await look(), ['', 'Duck,Frog,Oaths']);
  putInKids(duck);
  t.same(await look(), ['Duck', 'Frog,Oaths']);
});

t.test('a part leaves Books when other songs turn its album into music', async (t) => {
  const onAlbum = (title: string, genre: string) => file(title, { title, album: 'Tales', genre: [genre] });
  const { library, smartLists, create, titlesIn } = house(t, [onAlbum('Intro', 'Audiobook')]);
  const byRule = await create('library is Books');
  t.equal(await titlesIn(byRule), 'Intro');

  for (const song of ['Reel', 'Jig', 'Air'].map((title) => onAlbum(title, 'Folk')))
    putFiles(library, song.song, [song]);
  smartLists.changed();
  t.equal(await titlesIn(byRule), '');
});

t.test("a playlist picks within its owner's limit, whatever its rules name", async (t) => {
  const { people, putInKids, create, titlesIn } = house(t, [duck, frog, oaths]);
  putInKids(duck, frog);
  await people.playlists.create(ben, { name: 'Family', songs: [oaths.song, frog.song] });
  const lists = [
    await create('every song'),
    await create('never played', { percent: 67 }),
    await create('in playlist Family'),
    await create('library is Music'),
  ];
  const look = (): Promise<string[]> => Promise.all(lists.map(titlesIn));
  const unlimited = ['Duck,Frog,Oaths', 'Duck,Frog', 'Frog,Oaths', 'Oaths'];
  t.same(await look(), unlimited);

  await people.privacy.limitToLibraries(ben, ['Kids']);
  t.same(await look(), ['Duck,Frog', 'Duck', 'Frog', '']);
  putInKids(oaths);
  t.same(await look(), ['Oaths', 'Oaths', 'Oaths', '']);
  putInKids();
  t.same(await look(), ['', '', '', '']);

  putInKids(duck, frog);
  await people.privacy.limitToLibraries(ben, undefined);
  t.same(await look(), unlimited);
});

t.test('a slow search never shows the songs from before a limit', async (t) => {
  const { library, people, catalog, putInKids, create, titlesIn } = house(t, [duck, oaths], 0);
  putInKids(duck);
  const id = await create('every song');
  t.equal(await titlesIn(id), 'Duck,Oaths');

  // Timers fire in order, so this search outlasts a patience of 0.
  catalog.library = () => new Promise((resolve) => setTimeout(resolve, 2, library));
  await people.privacy.limitToLibraries(ben, ['Kids']);
  t.equal(await titlesIn(id), 'Duck');
});

t.test('open pages are told that a limit may have changed the songs', async (t) => {
  const { people, create } = house(t, [duck]);
  const playlist = await create('every song');
  await people.settled();
  const changes = new VisibleChanges({ kind: 'unrestricted' });
  changes.start(people);
  t.same(changes.of([{ kind: 'privacy' }], people), [{ kind: 'privacy' }, { kind: 'smartSongs', playlist }]);
});
