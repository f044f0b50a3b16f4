// Collections that users have reported, from ../shared/reports. Each is spread over two computers, and both must show
// the reported right result.
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { mkdir, rename } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import t, { type Test } from 'tap';
import type { Peer } from '../../../peer/peer.ts';
import { MusicApp } from '../../fixtures/music-app.ts';
import { home, SOON_MS, songsOf, startPeerOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const REPORTS = resolve(process.env['SPOTIFY_PEER_SHARED'] ?? '../shared', 'reports');
const skip = existsSync(REPORTS) ? false : `there is no ${REPORTS}; SPOTIFY_PEER_SHARED names the folder`;

t.setTimeout(240_000);
t.jobs = 2;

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

/** @param elsewhere the folders and files that go to the second computer */
function check(
  name: string,
  { songs, elsewhere = [] }: { readonly songs: number; readonly elsewhere?: readonly string[] },
  verify: (t: Test, viewer: Viewer, expected: any) => unknown,
): void {
  t.test(name, { skip, buffered: true }, async (t) => {
    const [one, two] = [await home(t), await home(t)];
    execFileSync('sh', [join(REPORTS, `make-${name}.sh`), one.music]);
    for (const path of elsewhere) {
      await mkdir(join(two.music, path, '..'), { recursive: true });
      await rename(join(one.music, path), join(two.music, path));
    }
    const { expected } = JSON.parse(readFileSync(join(REPORTS, `${name}.json`), 'utf8'));
    const peers = [await startPeerOf(t, one, { name: 'one' }), await startPeerOf(t, two, { name: 'two' })];
    await until(
      'both have scanned and are in sync',
      SOON_MS,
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
      await verify(t, { peer, get, albums, songs: [...(await songsOf(peer))] }, expected);
    }
  });
}

const tracksByAlbum = (t: Test, { albums }: Viewer, { note: _, ...expected }: any): unknown =>
  t.same(
    by(albums, 'name', ({ tracks }) => titles(tracks)),
    expected,
  );

check('two-albums', { songs: 12, elsewhere: ['Updraft Deluxe'] }, tracksByAlbum);
check('track-order', { songs: 7, elsewhere: ['Cylinders'] }, tracksByAlbum);

check('two-formats', { songs: 3, elsewhere: ['two'] }, async (t, { peer, get }, expected) => {
  const { songs } = await get('search?q=kilns');
  t.same(titles(songs), expected['search kilns']);
  t.same(
    songs.map(({ codec }: any) => codec),
    ['flac', 'flac', 'flac'],
  );
  const { randomSongs } = await (await MusicApp.of(peer)).ask('getRandomSongs', { size: 50 });
  t.same(titles(randomSongs.song).sort(), ['Clay', 'Ember', 'Glaze']);
});

check(
  'same-name',
  { songs: 17, elsewhere: ['Tin Orchard/2008', 'Jon Ferris/Decades/2.mp3'] },
  (t, { albums }, expected) => {
    for (const artist of ['Tin Orchard', 'Vera Stoll', 'Jon Ferris'])
      t.same(
        albums.filter((album) => album.artist === artist).map(({ tracks }) => titles(tracks)),
        expected[artist],
      );
  },
);

check('disc-folders', { songs: 24, elsewhere: ['Named 2', 'Folders/CD2'] }, (t, { albums }, expected) => {
  t.same(
    albums.map(({ name }) => name),
    expected.albums,
  );
  for (const { tracks } of albums)
    t.same(
      titles(tracks).map((title) => title.slice(-3)),
      expected['order of each'],
    );
});

check('dates', { songs: 6 }, async (t, { peer, albums }, expected) => {
  t.same(
    by(albums, 'name', ({ year }) => year),
    expected.years,
  );
  const { album } = await (await MusicApp.of(peer)).ask('getAlbum', { id: albums[0].id });
  t.has(album, {
    originalReleaseDate: { year: 1971, month: 11, day: 8 },
    releaseDate: { year: 2015, month: 3, day: 2 },
  });
});

check('cover-names', { songs: 9 }, async (t, { peer, albums }, expected) => {
  const widths: Record<string, number | null> = {};
  for (const { name, cover } of albums) {
    const png = cover && Buffer.from(await (await fetch(`${peer.httpUrl}/api/covers/${cover}`)).arrayBuffer());
    widths[name] = png && png.readUInt32BE(16);
  }
  t.same(widths, expected['width of the cover']);
});

check('guests', { songs: 7 }, (t, { songs }, expected) =>
  t.same(
    by(songs, 'title', ({ artists }) => artists.map(({ name }: any) => name)),
    expected.artists,
  ),
);

check('composer', { songs: 4 }, async (t, { get }, expected) => {
  for (const [word, count] of Object.entries(expected['songs found']))
    t.equal((await get(`search?q=${word}`)).total, count);
});

check('genre-lists', { songs: 7 }, async (t, { get }, expected) =>
  t.same(
    by((await get('genres')).genres, 'name', ({ songs }) => songs),
    expected['songs of each genre'],
  ),
);

check('sort-names', { songs: 4, elsewhere: ['b'] }, async (t, { peer, albums, get }, expected) => {
  const order = expected['artists, and albums by artist'];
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
});

check('gains', { songs: 8 }, (t, { songs }, expected) =>
  t.same(
    by(songs, 'title', ({ trackLoudness }) => trackLoudness?.gainDb),
    expected.trackGain,
  ),
);

check('lrc-forms', { songs: 6 }, async (t, { songs, get }, expected) => {
  for (const { id, title } of songs)
    t.has((await get(`songs/${id}/lyrics`)).lines[0], expected['first line of each'], title);
});

check('cue-forms', { songs: 6, elsewhere: ['Inside'] }, (t, { albums }, expected) => {
  const seconds = ({ durationMs }: any): number => Math.round(durationMs / 100) / 10;
  t.same(
    by(albums, 'name', ({ tracks }) => by(tracks, 'title', seconds)),
    expected['seconds of each song'],
  );
  for (const album of albums.filter(({ name }) => name !== 'Split')) t.has(album, { artist: 'Ripper', year: 1998 });
});

check('dsf', { songs: 2 }, (t, { songs }, expected) => t.same(titles(songs), expected.search));
