// Tests which music counts as a computer's own.
import t from 'tap';
import { contentId, type PeerId } from '../../../../lib/ids.ts';
import type { FileDescription } from '../../../../lib/music/song.ts';
import { chartsOf } from '../../../../peer/recommendations/charts.ts';
import type { Profile } from '../../../../peer/user-data/base/profile.ts';
import type { Library } from '../../../../storage/library/library.ts';
import { musicOn } from '../../../../storage/library/originals.ts';
import { audioNamed, emptyLibrary, file } from '../../../fixtures/parts/library.ts';

const desk = contentId<PeerId>('desk');
const laptop = contentId<PeerId>('laptop');

type Owned = readonly [PeerId, FileDescription];

function put(library: Library, ...files: [Owned, ...Owned[]]): void {
  const holdings = files.map(([origin, description]) => ({ origin, description }));
  library.put(files[0][1].song, holdings);
  Array.from(library.regroup());
}

const albumsIn = (library: Library): string[][] =>
  [desk, laptop].map((peer) =>
    musicOn(library, peer)
      .filter(library.albums('name'))
      .map(({ name }) => name),
  );

t.test('a song belongs to each computer that has it in any format', async (t) => {
  const library = emptyLibrary();
  put(library, [desk, file('lossless', { title: 'Heron', codec: 'flac' })]);
  put(library, [laptop, file('lossy', { title: 'Heron' })]);
  t.equal(library.size, 1);
  t.strictSame(albumsIn(library), [['Reeds'], ['Reeds']]);
});

t.test("the same audio on another computer's compilation doesn't bring that album along", async (t) => {
  const library = emptyLibrary();
  put(library, [desk, file('Heron')], [laptop, file('Heron', { album: 'Hits' })]);
  t.strictSame(albumsIn(library), [['Reeds'], ['Hits']]);
});

t.test('lists follow a second computer that gains and loses the same file', async (t) => {
  const library = emptyLibrary();
  put(library, [desk, file('Heron')]);
  t.strictSame(albumsIn(library), [['Reeds'], []]);
  put(library, [desk, file('Heron')], [laptop, file('Heron')]);
  t.strictSame(albumsIn(library), [['Reeds'], ['Reeds']]);
  put(library, [desk, file('Heron')]);
  t.strictSame(albumsIn(library), [['Reeds'], []]);
});

t.test("charts can count only one computer's songs", async (t) => {
  const library = emptyLibrary();
  put(library, [desk, file('Heron')]);
  put(library, [laptop, file('Crane')]);
  const plays = new Map(['Heron', 'Crane'].map((name) => [audioNamed(name), [1]]));
  const query = { from: 0, to: 2, limit: 9, library, computer: laptop };
  const charts = await chartsOf(new Map([['anna' as Profile, plays]]), query);
  t.match(charts, { plays: 1, songs: [{ thing: audioNamed('Crane') }] });
});
