// The composers and decades that the library's Browse menu leads to.
import t from 'tap';
import { decadesOf } from '../../../lib/music/browsing.ts';
import { BOOKS, MUSIC } from '../../../lib/music/libraries.ts';
import { worksAmong } from '../../../peer/library/composer-works.ts';
import { composersOf, songsBy } from '../../../peer/library/composers.ts';
import type { Library } from '../../../storage/library/library.ts';
import { audioNamed, deleteSong, file, type FileOptions, libraryWith, putFiles } from '../../fixtures/parts/library.ts';

const by = (title: string, composers: string[], tags: FileOptions = {}) => file(title, { ...tags, composers });

const listed = async (library: Library): Promise<string[]> =>
  (await composersOf(library, undefined)).map(
    (one) =>
      `${one.name}: ${songsBy(one, library)
        .map(({ title }) => title)
        .join()}`,
  );

t.test('a composer has their songs in every spelling, album by album, and a narrator is no composer', async (t) => {
  const library = libraryWith([
    by('Finale', ['Zoë Marsh'], { album: 'Late', year: 1990, track: 2 }),
    by('Loose', ['ZOE MARSH', 'Zoë Marsh'], { album: '' }),
    by('Overture', ['Zoë Marsh', 'Abel Finch'], { album: 'Late', year: 1990, track: 1 }),
    by('Study', ['Zoe Marsh'], { album: 'Young', year: 1970 }),
    by('Chapter', ['Nell Reader', 'Abel Finch'], { album: 'Novel', genre: ['Audiobook'] }),
    by('Folk song', [], { album: 'Fields' }),
  ]);
  t.strictSame(await listed(library), ['Abel Finch: Overture', 'Zoë Marsh: Study,Overture,Finale,Loose']);
});

t.test('the composers are cached, and follow songs that are added, retagged and deleted', async (t) => {
  const library = libraryWith([by('One', ['Abel']), by('Two', ['Bea']), by('Three', ['Cy'])]);
  t.equal(await composersOf(library, undefined), await composersOf(library, undefined));

  putFiles(library, audioNamed('One'), [by('One', ['Cy'], { genre: ['Audiobook'] })]);
  putFiles(library, audioNamed('Two'), [by('Two', ['Dora'])]);
  putFiles(library, audioNamed('Four'), [by('Four', ['Abel'])]);
  t.strictSame(await listed(library), ['Abel: Four', 'Cy: Three', 'Dora: Two']);
  deleteSong(library, audioNamed('Three'));
  t.strictSame(await listed(library), ['Abel: Four', 'Dora: Two']);
});

t.test('the composers include what changed while they were being collected', async (t) => {
  const library = libraryWith(
    Array.from({ length: 1_100 }, (_, i) => by(`Song ${i}`, i === 0 ? ['Abel'] : [], { album: `Album ${i}` })),
  );
  const collecting = listed(library);
  putFiles(library, audioNamed('Song 0'), [by('Song 0', ['Bea'])]);
  t.strictSame(await collecting, ['Bea: Song 0']);
});

t.test('works are listed by number, each with its recordings, and other songs apart', async (t) => {
  const recording = (work: string, album: string, year: number, first: number) =>
    [0, 1].map((i) => by(`${album} ${first + i}`, ['Abel'], { works: [work], album, year, track: first + i }));
  const library = libraryWith([
    ...recording('Sonata No. 10', 'Late', 1990, 1),
    ...recording('SONATA no 9', 'Late', 1990, 3),
    ...recording('Sonata No. 9', 'Early', 1970, 1),
    by('Encore', ['Abel'], { album: 'Late', year: 1990, track: 5 }),
  ]);
  const songs = (await composersOf(library, undefined)).flatMap((one) => songsBy(one, library));
  const { works, otherSongs } = worksAmong(songs);
  t.strictSame(
    works.map(({ name, recordings }) => [name, ...recordings.map((one) => `${one.album}: ${one.songs.length}`)]),
    [
      ['Sonata No. 9', 'Early: 2', 'Late: 2'],
      ['Sonata No. 10', 'Late: 2'],
    ],
  );
  t.strictSame(
    otherSongs.map(({ title }) => title),
    ['Encore'],
  );
});

t.test('a library lists only its own composers', async (t) => {
  const library = libraryWith([by('One', ['Abel'])]);
  t.strictSame(
    await Promise.all([MUSIC, BOOKS].map(async (id) => (await composersOf(library, { ids: [id] })).length)),
    [1, 0],
  );
});

t.test('decades count their albums, the latest first, and leave out impossible years', async (t) => {
  const albums = [1979, 1990, 1999, 1994, 1995, 1996, 0, 97, 9999].map((year) => ({ year, cover: `c${year}` }));
  t.strictSame(decadesOf([{ year: 1971, cover: null }, ...albums]), [
    { decade: 1990, albums: 5, covers: ['c1990', 'c1999', 'c1994'] },
    { decade: 1970, albums: 2, covers: ['c1979'] },
  ]);
});
