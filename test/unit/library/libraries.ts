import t, { type Test } from 'tap';
import { contentId, type PeerId, randomEpochId } from '../../../lib/ids.ts';
import { BOOKS, libraryIdOf, MUSIC } from '../../../lib/music/libraries.ts';
import { encodeHolding, type FileDescription, holdingKey } from '../../../lib/music/song.ts';
import { LIBRARY_FILES, LIBRARY_FILES_KEY } from '../../../lib/protocol/folder-registers.ts';
import type { Operation, Value } from '../../../lib/protocol/operation.ts';
import { selectArtists } from '../../../peer/library/artists.ts';
import { listLibraries } from '../../../peer/library/libraries.ts';
import { listedPlays } from '../../../peer/library/listed-plays.ts';
import { drawSongs, selectAlbums } from '../../../peer/library/selections.ts';
import { Unwanted } from '../../../peer/library/unwanted.ts';
import type { Profile } from '../../../peer/user-data/base/profile.ts';
import type { People } from '../../../peer/user-data/user-data.ts';
import type { Viewer } from '../../../peer/user-data/viewer.ts';
import { SOURCE } from '../../../peer/user-data/queues/list-records.ts';
import { NO_SOURCE } from '../../../peer/user-data/queues/queue.ts';
import { Catalog } from '../../../storage/library/catalog.ts';
import type { Library } from '../../../storage/library/library.ts';
import { restore, sectionsOf } from '../../../storage/library/snapshot/archive.ts';
import { OperationStore } from '../../../storage/operation-store.ts';
import { emptyLibrary, file, libraryWith, putFiles } from '../../fixtures/parts/library.ts';
import { openReplica } from '../../fixtures/replica.ts';

const KIDS = libraryIdOf('Kids');
const LAPTOP = contentId<PeerId>('laptop');

const keyOf = (directory: string): string =>
  LIBRARY_FILES_KEY.of({ directory: contentId(directory).slice(0, 16), piece: '0' });
const valueOf = (name: string, files: readonly FileDescription[]): Value =>
  LIBRARY_FILES.encode({ name, files: files.map(({ song, file: id }) => ({ song, file: id })) });

function put(library: Library, directory: string, value: Value | null): void {
  library.putLibraryFiles({ origin: LAPTOP, key: keyOf(directory), value } as Operation);
  Array.from(library.regroup());
}

const albumsIn = (library: Library, id: number): string =>
  selectAlbums(library, 'name', { otherSongs: true, libraries: { ids: [id] } })
    .map(({ name }) => name)
    .join();
const sizesOf = (library: Library): string =>
  listLibraries(library, undefined)
    .map(({ name, songs }) => `${name} ${songs}`)
    .join();

const reeds = file('reeds');
const rhyme = file('rhyme', { album: 'Rhymes', artist: 'Nora Feld' });

t.test('cached lists follow a library that is made, renamed and removed', async (t) => {
  const single = file('single', { album: '', artist: 'Nora Feld' });
  const library = libraryWith([reeds, rhyme, single]);
  const look = (id: number): unknown => [
    albumsIn(library, id),
    selectArtists(library, { libraries: { ids: [id] } }).map(({ name }) => name),
    [...drawSongs(library, { years: {}, libraries: { ids: [id] } })].length,
  ];
  const everything = ['Other songs,Reeds,Rhymes', ['Ida Marsh', 'Nora Feld'], 3];
  const nothing = ['', [], 0];
  t.same([look(MUSIC), look(KIDS)], [everything, nothing]);

  put(library, 'children', valueOf('Kids', [rhyme, single]));
  t.same(look(MUSIC), ['Reeds', ['Ida Marsh'], 1]);
  t.same(look(KIDS), ['Other songs,Rhymes', ['Nora Feld'], 2]);

  put(library, 'children', valueOf('Bedtime', [rhyme]));
  t.same([sizesOf(library), look(KIDS)], ['Music 2,Bedtime 1', nothing]);

  put(library, 'children', null);
  t.same([sizesOf(library), look(MUSIC)], ['Music 3', everything]);
});

t.test("a library's part of a history follows plays and the library", async (t) => {
  const library = libraryWith([reeds, rhyme]);
  put(library, 'children', valueOf('Kids', [rhyme]));
  const listed = async (plays: readonly (readonly [FileDescription, number[]])[]): Promise<unknown> => {
    const history = new Map(plays.map(([{ song }, times]) => [song, times]));
    return [...(await listedPlays(library, { ids: [KIDS] }, { name: 'anna', history }))];
  };

  t.strictSame(await listed([[reeds, [1]]]), []);
  t.strictSame(
    await listed([
      [reeds, [1]],
      [rhyme, [2]],
    ]),
    [[rhyme.song, [2]]],
  );
  t.strictSame(
    await listed([
      [reeds, [1]],
      [rhyme, [3]],
    ]),
    [[rhyme.song, [3]]],
    'with the same number of plays',
  );
  put(library, 'children', valueOf('Kids', [reeds]));
  t.strictSame(
    await listed([
      [reeds, [1]],
      [rhyme, [3]],
    ]),
    [[reeds.song, [1]]],
  );
});

t.test('a recording is left out of picks once each of its tracks is hidden or in another library', async (t) => {
  const original = file('heron', { year: 1990, track: 2 });
  const copy = file('heron', { album: 'Bedtime Hits', year: 2020 });
  const library = libraryWith([reeds, original, copy, rhyme]);
  put(library, 'children', valueOf('Kids', [copy, rhyme]));

  const people = { hidden: { songsAndArtistsOf: () => [] }, privacy: { avoidsExplicit: () => false } };
  const unwantedWithout = (...names: string[]): Promise<Unwanted> => {
    const albums = library.albums('name').filter(({ name }) => names.includes(name));
    const hiddenBy = (_: Profile, what: string) => (what === 'album' ? albums.map(({ id }) => ({ what, id })) : []);
    const request = { viewer: { hiddenBy } as unknown as Viewer, libraries: { ids: [KIDS] } };
    return Unwanted.of(people as unknown as People, 'anna' as Profile, library, request);
  };

  t.strictSame((await unwantedWithout('Bedtime Hits')).listRecordings(), new Set([reeds.song, original.song]));
  const unwanted = await unwantedWithout();
  t.strictSame(unwanted.listRecordings(), new Set([reeds.song]), 'and hiding left nothing behind');
  t.strictSame(
    [...(unwanted.recordings.exceptions ?? [])],
    [original.song, rhyme.song],
    'a recording is a candidate under its own id, even if that is of a track in Music',
  );
});

t.test('a file puts only the track on its own album into a library', async (t) => {
  const onCompilation = { album: 'Bedtime Hits', year: 2020 };
  const original = file('reeds', { year: 1990 });
  const copies = [file('reeds', onCompilation), file('reeds', { ...onCompilation, genre: ['Pop'] })];
  for (const copy of copies) {
    const library = libraryWith([original, ...copies]);
    put(library, 'children', valueOf('Kids', [copy]));
    t.same([albumsIn(library, MUSIC), albumsIn(library, KIDS)], ['Reeds', 'Bedtime Hits']);
  }
});

t.test('a file that arrives after its library does, even as a mere copy, takes its track there', async (t) => {
  const fullest = file('reeds', { year: 1990, genre: ['Pop'] });
  const library = libraryWith([fullest]);
  put(library, 'children', valueOf('Kids', [reeds]));
  t.equal(sizesOf(library), 'Music 1,Kids 0');

  putFiles(library, reeds.song, [fullest, reeds]);
  t.equal(sizesOf(library), 'Music 0,Kids 1');
});

t.test('any encoding puts a track into a library, and a track can be in several', async (t) => {
  const flac = file('reeds as FLAC', { title: 'reeds', codec: 'flac' });
  const library = libraryWith([reeds, flac]);
  put(library, 'children', valueOf('Kids', [reeds]));
  put(library, 'winter', valueOf('Christmas', [flac]));
  t.equal(sizesOf(library), 'Music 0,Christmas 1,Kids 1');
});

t.test('names that differ in case or accents are one library, and reserved or unreadable ones none', async (t) => {
  const library = libraryWith([reeds, rhyme]);
  put(library, 'a', valueOf('niños', [reeds]));
  put(library, 'b', valueOf('Ninos', [rhyme]));
  put(library, 'c', valueOf('Books', [reeds]));
  put(library, 'd', Uint8Array.of(0xf5));
  t.equal(sizesOf(library), 'Music 0,Ninos 2');
});

t.test('Books has the books that are in no named library, and no spoken interlude', async (t) => {
  const genre = ['Audiobook'];
  const tale = file('tale', { album: 'Tales', genre });
  const library = libraryWith([reeds, file('interlude', { track: 2, genre }), tale]);
  t.same([sizesOf(library), albumsIn(library, BOOKS)], ['Music 2,Books 1', 'Tales']);

  put(library, 'children', valueOf('Kids', [tale]));
  t.equal(sizesOf(library), 'Music 2,Kids 1');
  t.same([...drawSongs(library, { years: {}, libraries: { ids: [KIDS] } })], [tale.song], 'it has nothing else');

  putFiles(library, reeds.song, []);
  t.equal(sizesOf(library), 'Music 0,Books 1,Kids 1', 'the interlude is all that is left of its album');
});

t.test('a snapshot has the libraries, and they can change afterwards', async (t) => {
  const library = libraryWith([reeds, rhyme]);
  put(library, 'children', valueOf('Kids', [rhyme]));
  const restored = emptyLibrary();
  restore(restored, structuredClone(sectionsOf(library)));
  t.equal(albumsIn(restored, KIDS), 'Rhymes');

  put(restored, 'children', null);
  t.equal(sizesOf(restored), 'Music 2');
});

async function openCatalog(t: Test) {
  const { self, store, replica } = await openReplica(t, OperationStore);
  const start = (): Catalog => {
    const catalog = new Catalog({ store, self, onError: (error) => t.fail(String(error)) });
    replica.listen({ changed: (changes) => catalog.refresh(changes.map(({ after }) => after)) });
    t.teardown(() => catalog.settled());
    catalog.load();
    return catalog;
  };
  return { replica, start };
}

t.test('the catalog reports a library, has it at its start, and drops that of a forgotten computer', async (t) => {
  const { replica, start } = await openCatalog(t);
  const catalog = start();
  await replica.write(
    [reeds, rhyme].map((one) => ({ key: holdingKey(one.song, one.file), value: encodeHolding(one) })),
  );
  await catalog.settled();

  let changes = 0;
  catalog.onChange(() => (changes += 1));
  const operation = { origin: LAPTOP, epoch: randomEpochId(), seq: 1, lamport: 1 };
  await replica.append([{ ...operation, key: keyOf('children'), value: valueOf('Kids', [rhyme]) }]);
  t.same([sizesOf(await catalog.soFar()), changes], ['Music 1,Kids 1', 1]);
  t.equal(sizesOf(await start().soFar()), 'Music 1,Kids 1');

  await replica.write([{ key: `forget/${LAPTOP}`, value: Uint8Array.of(0xf5) }]);
  t.equal(sizesOf(await catalog.soFar()), 'Music 2');
});

t.test('a queue stores the library that it shuffles, so that another computer can carry on', async (t) => {
  const source = { ...NO_SOURCE, library: { seed: 7, last: undefined, library: KIDS } };
  t.match(SOURCE.decode(SOURCE.encode({ list: 1, source })).source.library, { seed: 7, library: KIDS });
});
