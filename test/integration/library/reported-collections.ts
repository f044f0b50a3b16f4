// Collections with tags and folder layouts that music libraries tend to get wrong. Two computers share each collection,
// and both must show the same, correct library.
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import t, { type Test } from 'tap';
import type { Peer } from '../../../peer/peer.ts';
import * as collections from '../../fixtures/collections/collections.ts';
import { type File, picture, song } from '../../fixtures/collections/files.ts';
import { flac } from '../../fixtures/audio.ts';
import { TESTS_AT_ONCE } from '../../fixtures/concurrency.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

t.jobs = TESTS_AT_ONCE;

interface Viewer {
  readonly peer: Peer;
  readonly songs: any[];
  /** Each album with its tracks. */
  readonly albums: any[];
  get(path: string): Promise<any>;
}

const titles = (songs: any[]): string[] => songs.map(({ title }) => title);
const by = (items: any[], key: string, valueOf: (item: any) => unknown): object =>
  Object.fromEntries(items.map((item) => [item[key], valueOf(item)]));

interface Setup {
  readonly files: () => readonly File[];
  /** The number of songs in the complete library. */
  readonly songs: number;
  /** The folders and files that go to the second computer. */
  readonly elsewhere?: readonly string[];
}

function check(
  title: string,
  { files, songs, elsewhere = [] }: Setup,
  verify: (t: Test, viewer: Viewer) => unknown,
): void {
  t.test(title, { buffered: true }, async (t) => {
    const one = await home(t);
    const two = await home(t);
    for (const [name, bytes] of files()) {
      const { music } = elsewhere.some((moved) => `${name}/`.startsWith(`${moved}/`)) ? two : one;
      const path = join(music, name);
      await mkdir(dirname(path), { recursive: true });
      await writeFile(path, await bytes);
    }
    const peers = [await settledPeer(t, one, { name: 'one' }), await settledPeer(t, two, { name: 'two' })];
    await until(
      'both have scanned and are in sync',
      () => Promise.all(peers.map(({ core }) => core.status())),
      (all) =>
        all.every(
          ({ catalog, replication }) =>
            !catalog.scanning && catalog.songs === songs && replication.digest === all[0]?.replication.digest,
        ),
    );
    for (const peer of peers) {
      const get = async (path: string): Promise<any> => (await fetch(`${peer.httpUrl}/api/${path}`)).json();
      const pages = await Promise.all(
        (await get('albums?order=artist')).albums.map(({ id }: any) => get(`albums/${id}`)),
      );
      const albums = pages.map(({ album, tracks }) => ({ ...album, tracks }));
      await verify(t, { peer, get, albums, songs: [...(await songsOf(peer))] });
    }
  });
}

const tracksByAlbum = (albums: any[]): object => by(albums, 'name', ({ tracks }) => titles(tracks));

check(
  'an album, its deluxe edition and a best-of each list all their songs',
  { files: collections.editions, songs: 12, elsewhere: ['Updraft Deluxe'] },
  (t, { albums }) =>
    t.same(tracksByAlbum(albums), {
      Updraft: ['String', 'Gust', 'Tail', 'Landing'],
      'Updraft (Deluxe Edition)': ['String', 'Gust', 'Tail', 'Landing', 'Spare Reel'],
      'The Best So Far': ['Tail', 'New One', 'String'],
    }),
);

check(
  'tracks are ordered by vinyl sides and by numbers in file names',
  { files: collections.trackNumbers, songs: 7, elsewhere: ['Cylinders'] },
  (t, { albums }) =>
    t.same(tracksByAlbum(albums), {
      Sides: ['Needle', 'Groove', 'Turn Over', 'Dust'],
      Cylinders: ['Wax', 'Horn', 'Crank'],
    }),
);

check(
  'an album in MP3 and FLAC lists each song once, as FLAC',
  { files: collections.twoFormats, songs: 3, elsewhere: ['FLAC'] },
  async (t, { peer, get }) => {
    const { songs } = await get('search?q=kilns');
    t.same(titles(songs), ['Clay', 'Glaze', 'Ember']);
    t.same(
      songs.map(({ codec }: any) => codec),
      ['flac', 'flac', 'flac'],
    );
    const { randomSongs } = await (await MusicApp.of(peer)).ask('getRandomSongs', { size: 50 });
    t.same(titles(randomSongs.song).sort(), ['Clay', 'Ember', 'Glaze']);
  },
);

check(
  'albums with the same name stay separate, and an album with several years stays whole',
  { files: collections.sameAlbumNames, songs: 17, elsewhere: ['Tin Orchard/2008', 'Jon Ferris/Decades/2.mp3'] },
  (t, { albums }) => {
    const albumsOf = (artist: string): string[] =>
      albums.filter((album) => album.artist === artist).map(({ tracks }) => titles(tracks).join(' '));
    t.same(albumsOf('Tin Orchard'), ['Pip Graft Windfall', 'Rust Ladder Cider']);
    t.same(albumsOf('Vera Stoll'), ['Curtain Aisle Bow', 'Foyer Balcony Exit']);
    t.same(albumsOf('Jon Ferris'), ['Early Middle Late', 'Wheel Fair']);
  },
);

check(
  'the discs of a double album form one album, in order',
  { files: collections.doubleAlbums, songs: 24, elsewhere: ['Named 2', 'Folders/CD2'] },
  (t, { albums }) => {
    t.same(
      albums.map(({ name }) => name),
      ['Folders', 'Named', 'Tagged', 'Titled'],
    );
    for (const { tracks } of albums)
      t.same(
        titles(tracks).map((title) => title.slice(-3)),
        ['1.1', '1.2', '1.3', '2.1', '2.2', '2.3'],
      );
  },
);

check(
  'albums show their original year, whatever the date format',
  { files: collections.dates, songs: 6 },
  async (t, { peer, albums }) => {
    t.same(
      by(albums, 'name', ({ year }) => year),
      { Debut: 1971, Second: 1975, Third: 1981, Fourth: 1986, Fifth: 1990, Sixth: 1995 },
    );
    const { album } = await (await MusicApp.of(peer)).ask('getAlbum', { id: albums[0].id });
    t.has(album, {
      originalReleaseDate: { year: 1971, month: 11, day: 8 },
      releaseDate: { year: 2015, month: 3, day: 2 },
    });
  },
);

check(
  'the front cover is chosen from several pictures',
  { files: collections.coverNames, songs: 9 },
  async (t, { peer, albums }) => {
    const widths: Record<string, number | null> = {};
    for (const { name, cover } of albums) {
      const png = cover && Buffer.from(await (await fetch(`${peer.httpUrl}/api/covers/${cover}`)).arrayBuffer());
      widths[name] = png && png.readUInt32BE(16);
    }
    t.same(widths, { Plain: 20, Long: 20, Named: 20, Scanned: 20, Windows: 20, Box: 20, Mine: 20, 'Not Mine': null });
  },
);

check(
  'featured artists are listed separately, and band names stay whole',
  { files: collections.featuredArtists, songs: 7 },
  (t, { songs }) =>
    t.same(
      by(songs, 'title', ({ artists }) => artists.map(({ name }: any) => name)),
      {
        Featured: ['Lena Voss', 'Kit Arden'],
        'Old Tag': ['Lena Voss', 'Ray Olm'],
        Whole: ['dot;dash'],
        Listed: ['Lena Voss', 'Bo Tamm'],
        Semicolon: ['Lena Voss', 'Uma Reyl'],
        Slash: ['On/Off Switch'],
        Band: ['Salt, Sand & Stone'],
      },
    ),
);

check(
  'search finds composers, conductors and works',
  { files: collections.classical, songs: 4 },
  async (t, { get }) => {
    for (const [word, count] of Object.entries({ weidlich: 4, quiroga: 4, tragica: 2 }))
      t.equal((await get(`search?q=${word}`)).total, count, word);
  },
);

check(
  'a tag with several genres counts for each of them',
  { files: collections.genreLists, songs: 7 },
  async (t, { get }) =>
    t.same(
      by((await get('genres')).genres, 'name', ({ songs }) => songs),
      { Blues: 2, 'Drum & Bass': 1, Folk: 4, Jazz: 3, Soul: 3 },
    ),
);

check(
  'artists and their albums are ordered by sort name',
  { files: collections.sortNames, songs: 4, elsewhere: ['b'] },
  async (t, { peer, albums, get }) => {
    const order = ['Zora Abel', 'La Quenne', '森ひかり', 'Die Wolkenzaehler'];
    t.same(
      (await get('artists')).artists.map(({ name }: any) => name),
      order,
    );
    t.same(
      albums.map(({ artist }) => artist),
      order,
    );
    const { artists } = await (await MusicApp.of(peer)).ask('getArtists');
    t.has(artists.index[0], { name: 'A', artist: [{ name: 'Zora Abel', sortName: 'Abel, Zora' }] });
  },
);

check('ReplayGain is read in each notation', { files: collections.gains, songs: 8 }, (t, { songs }) =>
  t.same(
    by(songs, 'title', ({ trackLoudness }) => trackLoudness?.gainDb),
    { Usual: -7.25, Lower: -7.25, Bare: -7.25, Tight: -7.25, Comma: -7.25, LU: -7.25, Plus: 2.5, 'Bare Plus': 2.5 },
  ),
);

check('lyrics are read in each LRC dialect', { files: collections.lyrics, songs: 6 }, async (t, { songs, get }) => {
  for (const { id, title } of songs)
    t.has((await get(`songs/${id}/lyrics`)).lines[0], { startMs: 1_000, text: 'over the hill' }, title);
});

check(
  'cue sheets split album images, and leave split files alone',
  { files: collections.cueSheets, songs: 6, elsewhere: ['Inside'] },
  (t, { albums }) => {
    const seconds = ({ durationMs }: any): number => Math.round(durationMs / 100) / 10;
    t.same(
      by(albums, 'name', ({ tracks }) => by(tracks, 'title', seconds)),
      {
        Renamed: { Café: 12.4, Straße: 17.6 },
        Inside: { Shell: 20, Kernel: 10 },
        Split: { Left: 10, Right: 10 },
      },
    );
    for (const album of albums.filter(({ name }) => name !== 'Split')) t.has(album, { artist: 'Ripper', year: 1998 });
  },
);

check('a DSF song is listed with the rest of its album', { files: collections.dsfAndFlac, songs: 2 }, (t, { songs }) =>
  t.same(titles(songs), ['One Bit', 'Sixteen Bits']),
);

const roadMix = (): File[] => [
  ...['Ada Reed', 'Ben Moss', 'Cy Heath'].map((artist, i): File => {
    const cover = picture('', 20 + i)[1] as Buffer;
    const tags = {
      title: `Mile ${i + 1}`,
      artist,
      albumArtist: 'Various Artists',
      album: 'Road Mix',
      track: i + 1,
      cover,
    };
    return [`Road Mix/0${i + 1}.flac`, flac({ seconds: 1, frequency: 300 + 20 * i, tags })];
  }),
  picture('Road Mix/cover.png', 60),
];

const symphony = (): File[] =>
  ['1. Allegro', '2. Adagio', '3. Menuetto'].map((PART, i) => {
    const tags = { TITLE: 'Symphony No. 4', ALBUM: 'Symphony No. 4', ENSEMBLE: 'Weser Players', PART };
    return song(`Reinholt/0${i + 1}.flac`, tags, { sound: PART });
  });

const hedgeTales = (): File[] =>
  ['Yarrow', 'Briar'].map((TITLE, i) =>
    song(`Audiobooks/Una Brook/Hedge Tales/Book ${i + 1} - ${TITLE}/a.mp3`, {
      TITLE,
      ALBUM: TITLE,
      ARTIST: 'Una Brook',
    }),
  );

check(
  "a compilation's cover file, a symphony's movements and the series in a folder's name reach every computer",
  { files: () => [...roadMix(), ...symphony(), ...hedgeTales()], songs: 8 },
  async (t, { peer, get, albums }) => {
    const widthOf = async ({ cover }: any): Promise<number> =>
      Buffer.from(await (await fetch(`${peer.httpUrl}/api/covers/${cover}`)).arrayBuffer()).readUInt32BE(16);
    const mix = albums.find(({ name }) => name === 'Road Mix');
    t.same(await Promise.all([mix, ...mix.tracks].map(widthOf)), [60, 20, 21, 22]);

    t.same(titles((await get('search?q=Menuetto')).songs), ['Symphony No. 4: 3. Menuetto']);
    t.equal((await get('search?q=Weser+Players')).songs.length, 3);

    const books = (await get('search?q=Hedge+Tales&groups=true')).albums;
    t.same(
      books.map(({ name, series }: any) => `${series.part} ${name}`),
      ['1 Yarrow', '2 Briar'],
    );
  },
);
