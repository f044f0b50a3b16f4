// Albums, artists and genres as the library puts them together from the tags of songs.
import t from 'tap';
import { NO_DETAILS } from '../../../../lib/music/file-details.ts';
import { contentId, type PeerId, type SongId } from '../../../../lib/ids.ts';
import { integerBetween, seededRandom } from '../../../../lib/random.ts';
import type { FileDescription, Tags } from '../../../../lib/music/song.ts';
import { LibraryApi } from '../../../../peer/library/browse.ts';
import { Shuffle } from '../../../../storage/library/album-orders.ts';
import type { Library } from '../../../../storage/library/library.ts';
import { matching } from '../../../../storage/library/matching.ts';
import { plainName, sortText, splitDisc } from '../../../../lib/music/names.ts';
import { albumIdOf, albumsOfTags, artistIdOf } from '../../../../storage/library/names.ts';
import { mergeSong, type Song } from '../../../../storage/library/song-view.ts';
import type { Album, LibrarySong } from '../../../../storage/library/album-artist-genre.ts';
import { describeFile } from '../../../fixtures/description.ts';
import { effort } from '../../../fixtures/effort.ts';
import { deleteSong, emptyLibrary, putSong } from '../../../fixtures/parts/library.ts';

const self = contentId<PeerId>('peer');

interface Made extends Partial<Tags> {
  readonly folder?: string;
  readonly durationMs?: number;
  readonly details?: Partial<FileDescription['details']>;
}

function song(name: string, { folder = '', durationMs = 180_000, details = {}, ...tags }: Made = {}): Song {
  const id = contentId<SongId>('song', name);
  const description = {
    ...describeFile({ song: id, title: name, ...tags }),
    durationMs,
    details: { ...NO_DETAILS, folder: folder && contentId<string>(folder), ...details },
  };
  return mergeSong(id, [{ origin: self, description }], { self, copies: new Map() }) as Song;
}

const libraryOf = (songs: Iterable<Song>): Library => {
  const library = emptyLibrary();
  for (const each of songs) putSong(library, each);
  return library;
};

const shown = ({ name, facts: { artist, year } }: Album): string => `${artist}: ${name}${year > 0 ? ` (${year})` : ''}`;
const albumsIn = (...songs: readonly Song[]): string[] =>
  libraryOf(songs)
    .albums('artist')
    .map((album) => `${shown(album)}, ${album.songs.size}`);

t.test(
  'spellings that a listener takes for one name are one album and one artist, under the name that most songs use',
  async (t) => {
    for (const [a, b] of [
      ['Beyoncé', 'BEYONCE'],
      ['The Beatles', 'Beatles'],
      ['AC/DC', 'AC-DC'],
      ['Rock & Rye', 'rock and rye'],
      ['Don’t Wait', "Don't wait"],
    ] as const) {
      t.equal(plainName(a), plainName(b), `${a} and ${b}`);
    }
    for (const [a, b] of [
      ['!!!', '÷'],
      ['Blur', 'Blue'],
      ['The The', 'The Who'],
      ['か', 'が'],
    ] as const)
      t.not(plainName(a), plainName(b), `${a} and ${b}`);
    const library = libraryOf(
      ['Lemonade', 'LEMONADE', 'Lemonade'].map((album, i) =>
        song(`${i}`, { album, artist: i === 1 ? 'BEYONCE' : 'Beyoncé' }),
      ),
    );
    t.same(library.albums('name').map(shown), ['Beyoncé: Lemonade']);
    t.same(
      library.artists.map(({ name }) => name),
      ['Beyoncé'],
    );
    t.has(library.counts, { albums: 1, artists: 1 });
    t.match(albumIdOf('Beyoncé', 'Lemonade'), /^al-[0-9a-f]{32}$/);
  },
);

t.test('guests of single songs, discs and a missing album artist tear no album apart', async (t) => {
  const folder = 'Blue Hour';
  t.same(
    albumsIn(
      song('a', { folder, album: 'Blue Hour', artist: 'Nora Feld', track: 1 }),
      song('b', { folder, album: 'Blue Hour', artist: 'Nora Feld feat. Ben Arlt', track: 2 }),
      song('c', { folder, album: 'Blue Hour', artist: 'Ben Arlt & Nora Feld', track: 3 }),
      song('d', { folder, album: 'Blue Hour (Disc 2)', artist: 'Nora Feld', track: 1 }),
    ),
    ['Nora Feld: Blue Hour, 4'],
  );
});

t.test(
  'a compilation is one album, though nothing says so but its folder; greatest hits of several bands are several',
  async (t) => {
    const artists = ['Ann', 'Ben', 'Cleo', 'Dora'];
    const compiled = artists.map((artist, i) =>
      song(`${i}`, { folder: 'Hits 2011', album: 'Hits 2011', artist, track: i + 1 }),
    );
    t.same(albumsIn(...compiled), ['Various Artists: Hits 2011, 4']);
    const half = compiled.map((each, i) =>
      i < 2
        ? each
        : song(`${i}`, { folder: 'Hits 2011', album: 'Hits 2011', artist: 'Ann', albumArtist: 'VA', track: i + 1 }),
    );
    t.same(albumsIn(...half), ['Various Artists: Hits 2011, 4'], 'some songs say so');
    t.same(albumsIn(...compiled.slice(0, 2)), ['Ann: Hits 2011, 1', 'Ben: Hits 2011, 1'], 'two do not tell');
    const hits = artists.flatMap((artist) =>
      [1, 2].map((track) => song(`${artist} ${track}`, { folder: 'Downloads', album: 'Greatest Hits', artist, track })),
    );
    t.equal(albumsIn(...hits).length, 4);
    const apart = artists.map((artist, i) =>
      song(`${i}`, { folder: artist, album: 'Greatest Hits', artist, track: i + 1 }),
    );
    t.equal(albumsIn(...apart).length, 4);
  },
);

/** Songs of one folder, numbered from 1 on. */
const album = (name: string, artists: readonly string[], more: Made = {}): Song[] =>
  artists.map((artist, i) => {
    const track = i + 1;
    return song(`${name} ${artist} ${track} ${more.details?.addedMs}`, {
      title: `${artist} ${track}`,
      folder: 'Music',
      album: name,
      artist,
      track,
      ...more,
    });
  });

t.test('songs without an album artist go to the album whose other songs name one', (t) => {
  const named = album('Blue Hour', ['Nora', 'Nora', 'Nora', 'Nora'], {
    albumArtist: 'Nora Feld, Ben',
    details: { albumArtists: ['Nora Feld', 'Ben'] },
  });
  const remix = song('remix', { folder: 'Music', album: 'Blue Hour', artist: 'Cleo', track: 5 });
  for (const songs of [
    [...named, remix],
    [remix, ...named],
  ]) {
    const library = libraryOf(songs);
    t.same(
      library.albums('name').map((each) => [shown(each), each.songs.size]),
      [['Nora Feld: Blue Hour', 5]],
    );
    t.same(
      library.artists.map(({ name, albums }) => [name, albums.size]),
      [
        ['Ben', 1],
        ['Cleo', 0],
        ['Nora', 0],
        ['Nora Feld', 1],
      ],
    );
    const now = library.albums('name')[0]?.id ?? '';
    const before = albumIdOf('Cleo', 'Blue Hour');
    t.equal(library.album(before)?.id, now, 'the id that the song alone had leads there');
    t.ok(library.formerIds(now).includes(before), 'and so do its stars');
  }
  t.end();
});

t.test('a song whose album artist was forgotten joins the album that is mostly by its artist', (t) => {
  const by = (albumArtist: string, artists: readonly string[]): Song[] =>
    artists.map((artist, i) =>
      song(`${albumArtist} ${i}`, { folder: 'Music', album: 'Hits', albumArtist, artist, track: i + 1 }),
    );
  const forgotten = song('forgotten', { folder: 'Music', album: 'Hits', artist: 'Nora', track: 3 });
  t.same(albumsIn(...by('Nora & Ben', ['Nora', 'Nora']), ...by('Cleo', ['Cleo']), forgotten), [
    'Cleo: Hits, 1',
    'Nora & Ben: Hits, 3',
  ]);
  const two = [...by('Nora & Ben', ['Nora']), ...by('Nora & Cleo', ['Nora'])];
  t.same(
    albumsIn(...two, forgotten),
    ['Nora: Hits, 1', 'Nora & Ben: Hits, 1', 'Nora & Cleo: Hits, 1'],
    'two albums do not tell',
  );
  const compiled = by('VA', ['Nora', 'Ben', 'Cleo']);
  const own = album('Hits', Array(5).fill('Nora'));
  t.same(albumsIn(...compiled, ...own), ['Nora: Hits, 5', 'Various Artists: Hits, 3'], 'a compilation is by nobody');
  const hers = by('VA', ['Nora', 'Nora', 'Ben']);
  t.same(
    albumsIn(...hers, ...own),
    ['Nora: Hits, 5', 'Various Artists: Hits, 3'],
    'nor one that is mostly hers has her own album',
  );
  t.end();
});

t.test('albums with album artists make no compilation of a song beside them', (t) => {
  const named = ['Ann', 'Ben'].map((artist, i) =>
    song(artist, { folder: 'Music', album: 'Live', albumArtist: artist, artist, track: i + 1 }),
  );
  const single = song('single', { folder: 'Music', album: 'Live', artist: 'Cleo', track: 3 });
  t.same(albumsIn(...named, single), ['Ann: Live, 1', 'Ben: Live, 1', 'Cleo: Live, 1']);
  t.end();
});

t.test('albums of one name in one folder stay apart, however many songs each has', (t) => {
  const long = album('Greatest Hits', Array(9).fill('Ann'));
  const short = album('Greatest Hits', Array(4).fill('Ben'));
  t.same(albumsIn(...long, ...short), ['Ann: Greatest Hits, 9', 'Ben: Greatest Hits, 4']);
  const compiled = album('Greatest Hits', ['Cleo', 'Dora', 'Eve', 'Finn']);
  t.same(albumsIn(...long, ...compiled), ['Ann: Greatest Hits, 9', 'Various Artists: Greatest Hits, 4']);
  t.end();
});

t.test('a compilation in two encodings is one album', (t) => {
  const artists = ['Ann', 'Ben', 'Cleo', 'Dora'];
  t.same(albumsIn(...album('Mix', artists), ...album('Mix', artists, { details: { bitsPerSample: 24 } })), [
    'Various Artists: Mix, 4',
  ]);
  t.end();
});

t.test('two artists who share the numbers of an album share the album', (t) => {
  t.same(albumsIn(...album('Split', ['Ann', 'Ben', 'Ann', 'Ben'])), ['Various Artists: Split, 4']);
  const others = album('Split', ['', 'Ann', 'Ben', 'Ann', 'Ben']).slice(1);
  t.equal(albumsIn(...others).length, 2, 'numbers with a gap do not tell');
  t.same(albumsIn(song('one', { folder: 'Music', album: 'Split', albumArtist: 'Ann & Ben', track: 1 }), ...others), [
    'Ann & Ben: Split, 5',
  ]);
  t.end();
});

t.test('one recording in two encodings is one row; songs that only share their title are several', async (t) => {
  const mp3 = song('a', { title: 'Rain' });
  const flac = song('b', { title: 'Rain', durationMs: 180_900 });
  const live = song('c', { title: 'Rain', durationMs: 240_000 });
  t.same(albumsIn(mp3, flac), ['artist: album, 1']);
  t.same(albumsIn(mp3, flac, live), ['artist: album, 2']);
  t.same(albumsIn(mp3, song('b', { title: 'Rain', track: 2 })), ['artist: album, 2']);
});

t.test('an album is found by the ids that it had before its tags were put right', async (t) => {
  const before: Tags = song('a', { album: 'Blue Huor', artist: 'Nora' }).shown.description.tags;
  const library = libraryOf([
    song('a', { album: 'Blue Hour', artist: 'Nora', details: { formerAlbums: albumsOfTags(before) } }),
  ]);
  t.equal(library.album(albumIdOf('Nora', 'Blue Huor'))?.name, 'Blue Hour');
  t.equal(library.album(albumIdOf('Nora', 'Blue')), undefined);
  const hasFormer = (): boolean =>
    library.formerIds(albumIdOf('Nora', 'Blue Hour')).includes(albumIdOf('Nora', 'Blue Huor'));
  t.ok(hasFormer(), 'and names these ids');
  putSong(library, song('b', { album: 'Blue Huor', artist: 'Nora' }));
  t.notOk(hasFormer(), 'unless the id belongs to an album that is there');
});

t.test('a compilation keeps the ids that it had while fewer of its songs were known', async (t) => {
  const songs = ['Ann', 'Ben', 'Cleo', 'Ann', 'Ann', 'Ann', 'Ann'].map((artist, i) =>
    song(`${i}`, { folder: 'Mix', album: 'Mix', artist, track: i + 1 }),
  );
  const library = emptyLibrary();
  const ids = new Set<string>();
  for (const each of songs) {
    putSong(library, each);
    for (const { id } of library.albums('name')) ids.add(id);
  }
  t.ok(ids.size > 1);
  t.same(
    [...ids].map((id) => library.album(id)?.name),
    [...ids].map(() => 'Mix'),
  );
});

t.test('discs that only the names of albums tell apart play one after the other', async (t) => {
  const songs = ['Live (Disc 2)', 'Live (Disc 1)'].flatMap((album) =>
    [2, 1].map((track) => song(`${album} ${track}`, { album, track, disc: 1 })),
  );
  const library = libraryOf(songs);
  const songOf = (id: SongId) => songs.find((each) => each.id === id);
  const catalog = { soFar: async () => library, songs: async (ids: readonly SongId[]) => ids.map(songOf) };
  const people = {} as never;
  const api = new LibraryApi({
    catalog: { ...catalog, currentComputer: (peer) => peer },
    people,
    isOnline: () => true,
  });
  const page = await api.album(library.albums('name')[0]?.id as string);
  const tracks = await page?.tracks.toArray();
  t.same(
    tracks?.map(({ title }) => title),
    ['Live (Disc 1) 1', 'Live (Disc 1) 2', 'Live (Disc 2) 1', 'Live (Disc 2) 2'],
  );
  t.same(
    tracks?.map(({ disc, track }) => [disc, track]),
    [
      [1, 1],
      [1, 2],
      [2, 1],
      [2, 2],
    ],
  );
});

t.test('only discs are taken off the names of albums', async (t) => {
  const cases = {
    'Blue Hour (Disc 2)': 2,
    'Blue Hour CD2': 2,
    'Blue Hour [disco 1]': 1,
    'Pure Disco 2': 0,
    'Disc 1': 0,
    'Vol. 2': 0,
  };
  for (const [album, disc] of Object.entries(cases))
    t.same(splitDisc(album), { album: disc > 0 ? 'Blue Hour' : album, disc });
});

t.test('names are found as people type them, the very name first', async (t) => {
  const library = libraryOf(
    ['R.E.M.', 'AC/DC', 'Simon & Garfunkel', 'P!nk', 'Remy', 'Remy Zero'].map((artist, i) =>
      song(`${i}`, { artist, album: '' }),
    ),
  );
  const found = (words: string): string[] => matching(library.artists, words, library.version).map(({ name }) => name);
  t.same(['acdc', 'ac/dc', 'simon and garfunkel', 'garfunkel', 'pink', 'zz'].map(found), [
    ['AC/DC'],
    ['AC/DC'],
    ['Simon & Garfunkel'],
    ['Simon & Garfunkel'],
    ['P!nk'],
    [],
  ]);
  t.same(
    [found('rem'), found('remy')],
    [
      ['R.E.M.', 'Remy', 'Remy Zero'],
      ['Remy', 'Remy Zero'],
    ],
  );
});

t.test('lists stand in their order, without regard to articles', async (t) => {
  const library = libraryOf([
    song('a', { album: 'The Zoo', artist: 'Ann', year: 2001, details: { addedMs: 3_000 } }),
    song('b', { album: 'La Luna', artist: 'The Cure', year: 1999, details: { addedMs: 9_000 } }),
    song('c', { album: 'Aria', artist: 'Zed', year: 2010, details: { addedMs: 6_000 } }),
  ]);
  const names = (order: 'artist' | 'name' | 'newest' | 'year'): string[] =>
    library.albums(order).map(({ name }) => name);
  t.same(
    [names('name'), names('artist'), names('newest'), names('year')],
    [
      ['Aria', 'La Luna', 'The Zoo'],
      ['The Zoo', 'La Luna', 'Aria'],
      ['La Luna', 'Aria', 'The Zoo'],
      ['Aria', 'The Zoo', 'La Luna'],
    ],
  );
  t.same(
    library.artists.map(({ name }) => name),
    ['Ann', 'The Cure', 'Zed'],
  );
  t.equal(sortText('The Beatles', 'Beatles, The'), 'beatles, the');
  const albums = library.albums('name');
  const shuffled = (some: readonly Album[], seed: number): Album[] => new Shuffle(some).first(Infinity, seed);
  t.same(new Set(shuffled(albums, 7)), new Set(albums));
  t.same(shuffled(albums, 7), shuffled([...albums].reverse(), 7), 'one seed, one order');
  t.ok(
    Array.from({ length: 20 }, (_, seed) => shuffled(albums, seed)[0]).some(
      (first) => first !== shuffled(albums, 7)[0],
    ),
  );
});

/** Everything that lists and pages show. */
function whole(library: Library): unknown {
  const ids = (songs: Iterable<LibrarySong>): string[] => [...songs].map(({ id }) => id).sort();
  return {
    albums: (['artist', 'name', 'newest', 'year'] as const).map((order) =>
      library
        .albums(order)
        .map((album) => [
          album.id,
          shown(album),
          { ...album.facts, mainArtist: album.facts.mainArtist?.id },
          ids(album.songs),
        ]),
    ),
    artists: library.artists.map((artist) => [
      artist.id,
      artist.name,
      ids(artist.songs),
      [...artist.albums].map(([{ id }, songs]) => `${id} ${songs}`).sort(),
    ]),
    genres: library.genres.map((genre) => [
      genre.id,
      genre.name,
      genre.songs,
      library.albums('name').filter((album) => album.has(genre)).length,
    ]),
    former: ['One', 'Two'].map((name) => library.album(albumIdOf('Ann', name))?.id),
    covers: ['x', 'y'].map((name) => library.songsWithCover(contentId(name)).sort()),
  };
}

t.test('after any change the lists are those that are built anew', async (t) => {
  const seed = Number(process.env['SEED'] ?? 15);
  const random = seededRandom(seed);
  const one = <T>(of: readonly T[]): T => of[integerBetween(random, 0, of.length - 1)] as T;
  const some = (): Song =>
    song(one(Array.from({ length: 25 }, (_, i) => `${i}`)), {
      title: one(['Rain', 'Sun', 'Snow']),
      artist: one(['Ann', 'ANN', 'The Ann', 'Ben', 'Ben feat. Ann', 'Cleo', 'Dora', '']),
      albumArtist: one(['', '', '', 'Ann', 'Various Artists', 'VA']),
      album: one(['One', 'one', 'Two', 'One (Disc 2)', '']),
      genre: one([[], [], ['Rock'], ['ROCK'], ['Rock', 'ROCK'], ['Pop']]),
      track: integerBetween(random, 0, 5),
      year: one([0, 1999, 2001]),
      folder: one(['', 'a', 'b']),
      details: {
        addedMs: integerBetween(random, 0, 9) * 1_000,
        artists: one([[], ['Ann', 'Ben'], ['Ann', 'ann']]),
        cover: one([null, { id: contentId('x'), place: 'tags' }, { id: contentId('y'), place: 'folder' }]),
        formerAlbums: one([[], [albumIdOf('Ann', 'Two').slice(3)]]),
        sort: { title: '', artist: one(['', 'Z']), album: one(['', 'A']), albumArtist: '' },
      },
    });
  const songs = new Map<SongId, Song>();
  const kept = emptyLibrary();
  const changes = effort({ short: 80, long: 5_000 });
  for (let change = 0; change < changes; change++) {
    const next = some();
    if (random() < 0.3) {
      songs.delete(next.id);
      deleteSong(kept, next.id);
    } else {
      songs.set(next.id, next);
      putSong(kept, next);
    }
    if (JSON.stringify(whole(kept)) === JSON.stringify(whole(libraryOf(songs.values())))) continue;
    t.same(whole(kept), whole(libraryOf(songs.values())), `seed ${seed}, change ${change}`);
    return;
  }
  t.equal(artistIdOf('ANN'), artistIdOf('the ann'));
  t.ok(songs.size > 10);
});
