// The answers that are kept between requests: each stays through a like and a play, and follows its own sources.
import t, { type Test } from 'tap';
import { contentId, type PeerId } from '../../../lib/ids.ts';
import { bookProgressOf } from '../../../peer/library/books.ts';
import { loneSongs } from '../../../peer/library/lone-songs.ts';
import { type ViewQuery, viewOf } from '../../../peer/library/playlist-view.ts';
import { recordingOf, saveProgress } from '../../../peer/library/progress.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import type { Playlist } from '../../../peer/user-data/playlists/playlist.ts';
import type { Recording } from '../../../lib/playback/resumable.ts';
import type { Library } from '../../../storage/library/library.ts';
import { deleteSong, file, libraryWith, putFiles } from '../../fixtures/parts/library.ts';
import { peopleInMemory } from '../../fixtures/parts/people.ts';

const anna = profileNamed('Anna');
const ben = profileNamed('Ben');

const peopleOf = (t: Test, library: Library) =>
  peopleInMemory({ knowsSong: () => true, recordings: () => library.recordings, onError: (error) => t.error(error) })
    .people;

t.test("a playlist's view follows its items and their songs", async (t) => {
  const cedar = file('Cedar', { track: 1 });
  const ash = file('Ash', { track: 2 });
  const birch = file('Birch', { track: 3 });
  const library = libraryWith([cedar, ash, birch]);
  const people = peopleOf(t, library);
  const { id } = await people.playlists.create(anna, { name: 'Trees', songs: [cedar.song, ash.song] });
  const sources = { people, catalog: { library: async () => library }, smartLists: { songs: async () => [] } };
  const view = async (query: ViewQuery) => {
    await people.settled();
    return viewOf(people.playlists.find(id) as Playlist, query, sources);
  };
  const shown = async (): Promise<string[]> => {
    const queries: ViewQuery[] = [
      { sort: 'title' },
      { sort: 'title', descending: true },
      { q: 'birch' },
      { inLibrary: true },
    ];
    return Promise.all(queries.map(async (query) => (await view(query)).indexes.join()));
  };

  t.strictSame(await shown(), ['1,0', '0,1', '', '0,1']);
  const { totals } = await view({});
  await people.stars.star(anna, [{ what: 'song', id: ash.song }]);
  t.equal((await view({})).totals, totals, 'a like changes nothing');

  await people.playlists.add(id, { songs: [birch.song], by: ben });
  t.strictSame(await shown(), ['1,2,0', '0,2,1', '2', '0,1,2']);
  t.equal((await view({})).itemAt(2)?.addedBy, 'Ben');

  putFiles(library, ash.song, [file('Ash', { title: 'Silver Birch', track: 2 })]);
  t.strictSame(await shown(), ['2,0,1', '1,0,2', '1,2', '0,1,2']);
  deleteSong(library, cedar.song);
  t.strictSame((await view({ inLibrary: true })).indexes, [1, 2]);
});

t.test("the time left in books follows a person's places and the books' files", async (t) => {
  const part = (track: number) => file(`Part ${track}`, { album: 'Novel', genre: ['Audiobook'], track });
  const library = libraryWith([part(1), part(2)]);
  const stores = { library, people: peopleOf(t, library) };
  const recording = recordingOf(part(1).song, library) as Recording;
  const { durationMs } = recording;
  const timesLeft = async ({ profile } = anna): Promise<number[]> => {
    await stores.people.settled();
    return [...(await bookProgressOf(profile, stores)).values()];
  };

  t.strictSame(await timesLeft(), []);
  await saveProgress(anna, stores, (progress) => progress.add({ recording, positionMs: 20_000 }));
  t.strictSame([await timesLeft(), await timesLeft(ben)], [[2 * durationMs - 20_000], []]);

  const kept = await bookProgressOf(anna.profile, stores);
  await stores.people.stars.star(anna, [{ what: 'song', id: part(1).song }]);
  await stores.people.settled();
  t.equal(await bookProgressOf(anna.profile, stores), kept, 'a like changes nothing');

  await saveProgress(anna, stores, (progress) => progress.addAll([{ recording, positionMs: 0, isFinished: true }]));
  t.strictSame(await timesLeft(), [durationMs]);
  putFiles(library, part(3).song, [part(3)]);
  t.strictSame(await timesLeft(), [2 * durationMs]);
});

t.test('the songs that only one online computer has follow the holders, and who is online', async (t) => {
  const attic = contentId<PeerId>('attic');
  const laptop = contentId<PeerId>('laptop');
  const library = libraryWith([]);
  const put = (name: string, ...origins: PeerId[]): void => {
    const description = file(name, { album: name });
    library.put(
      description.song,
      origins.map((origin) => ({ origin, description })),
    );
    Array.from(library.regroup());
  };
  const count = async (...online: PeerId[]): Promise<number> =>
    (await loneSongs(library, (peer) => online.includes(peer))).count();

  put('Ash', attic);
  put('Birch', attic, laptop);
  t.strictSame([await count(attic), await count(attic, laptop)], [2, 1]);
  put('Ash', attic, laptop);
  t.equal(await count(attic, laptop), 0);
  put('Cedar', laptop);
  t.equal(await count(attic, laptop), 1);
});

t.test('a song that stood alone a moment ago gets the id of an encoding that has just arrived', async (t) => {
  const mp3 = file('reeds');
  const flac = file('reeds as FLAC', { title: 'reeds', codec: 'flac' });
  const library = libraryWith([mp3]);
  t.equal(library.recordings.idOf(mp3.song), mp3.song);
  putFiles(library, flac.song, [flac]);
  t.equal(library.recordings.idOf(mp3.song), flac.song);
});
